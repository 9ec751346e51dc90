"""The pages that stand for each template, and their addresses."""

from __future__ import annotations

PREFIX = "a/b/"  # a site is put where its owner likes, so no link may lean on the root
# One page of each kind.
KINDS = (
    "",
    "dictionary/",
    "dictionary/finance/",
    "dictionary/how-to/",
    "dictionary/how-to-read/",
    "404.html",
    "qingxi/",
    "qingshi/contracts/2026/",
    "qingshi/",
    "qingshi/search/",
    "qingshi/calendar/",
    "qingshi/topics/finance/",
    "qingshi/finance/",
    "qingshi/finance/2026-09/",
    "qingshi/year/",
    "qingshi/year/out-weixiuyanghu/",
    "qingshi/year/2026/payments/",
    "qingshi/finance_summary/2026Q3/",
    "qingshi/subsidy/2026Q3--elderly/",
    "qingshi/subsidy/2026Q1--farmland/",
    "qingshi/election/2026-04-18/",
    "qingshi/village_rules/2026/",
    "qingshi/projects/no-2026-02/",
    "qingshi/notice/2026-08-03--water/",
)
