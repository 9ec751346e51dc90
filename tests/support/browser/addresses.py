"""The pages that stand for each template, and their addresses."""

from __future__ import annotations

from tests.support.soak import with_soak

PREFIX = "a/b/"  # a site is put where its owner likes, so no link may lean on the root
# One page of each kind.
KINDS = (
    "",
    "dictionary/",
    "dictionary/finance/",
    "dictionary/how-to/",
    "dictionary/how-to-read/",
    "404.html",
    "county/",
    "county/subsidy_standard/2026/",
    "qingxi/",
    "qingshi/contracts/2026/",
    "hexin/",
    "qingshi/",
    "qingshi/topics/finance/",
    "qingshi/finance/",
    "qingshi/finance/2026-09/",
    "qingshi/finance/2026-05/",
    "qingshi/year/",
    "qingshi/year/out-weixiuyanghu/",
    "qingshi/year/2026/payments/",
    "qingshi/finance_summary/2026Q3/",
    "qingshi/subsidy/2026Q3--elderly/",
    "qingshi/subsidy/2026Q1--farmland/",
    "qingshi/election/2026-04-18/",
    "qingshi/village_rules/2026/",
    "qingshi/topics/rules/",
    "qingshi/projects/no-2026-02/",
    "qingshi/notice/2026-08-03--water/",
    "zhuyuan/finance/",
)
# Every run checks the home pages and a page of each subject. The soak checks the other kinds too.
_MAIN = (
    "",
    "qingxi/",
    "qingshi/",
    "qingshi/finance/2026-09/",
    "qingshi/year/",
    "qingshi/subsidy/2026Q3--elderly/",
    "qingshi/election/2026-04-18/",
    "qingshi/village_rules/2026/",
    "qingshi/notice/2026-08-03--water/",
)
FURTHER_KINDS = tuple(url for url in KINDS if url not in _MAIN)
PER_TEMPLATE = with_soak(KINDS, *FURTHER_KINDS)
