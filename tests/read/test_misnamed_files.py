"""The name that is suggested for a misnamed file has the period that the file states, or a placeholder."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.counties import verdict_on
from tests.support.pages.drawing import SmallCounty


@pytest.mark.parametrize(
    ("path", "text", "suggested"),
    [
        ("village_rules/规约.md", "第一条 2030年1月1日前拆完围墙。\n\n第二条 扫路。\n", "YYYY-MM-DD.md"),
        ("finance/book.csv", "description,income,expense\nRent,10,\n", "YYYY-MM.csv"),
        (
            "finance/cash.csv",
            "Exported: 2026-11-03\ndate,description,income\n2026-10-02,Rent,10\n",
            "2026-10-cash.csv",
        ),
        ("finance/book.csv", "date,description,income\n2026-10-02,Rent,1\n2026-11-02,Rent,1\n", "2026Q4.csv"),
    ],
)
def test_the_advice_invents_no_period(tmp_path: Path, path: str, text: str, suggested: str):
    county = SmallCounty(tmp_path)
    county.put(path, text)

    (finding,) = (finding for finding in verdict_on(tmp_path).findings if finding.code == "period-unknown")

    assert finding.hint.endswith((f"/{suggested}", f" {suggested}"))
    assert ("git mv" in finding.hint) is ("YYYY" not in suggested)


@pytest.mark.parametrize(
    ("name", "suggested"), [("2026-03-05.csv", "2026Q1.csv"), ("2026.csv", "YYYYQn.csv")]
)
def test_a_period_of_the_wrong_kind_is_never_narrowed(tmp_path: Path, name: str, suggested: str):
    SmallCounty(tmp_path).put(f"debts/{name}", "")

    (finding,) = (finding for finding in verdict_on(tmp_path).findings if finding.code == "period-kind")

    assert finding.facts["example"] == suggested


@pytest.mark.parametrize(
    ("path", "endings"),
    [
        ("election/2026-09-20.md", "yaml 或 .csv"),
        ("finance/2026-09.md", "csv 或 .yaml"),
        ("notice/2026-09-20.md", "yaml"),
    ],
)
def test_a_wrong_format_is_told_every_format_of_its_item(tmp_path: Path, path: str, endings: str):
    SmallCounty(tmp_path).put(path, "text\n")

    (finding,) = (finding for finding in verdict_on(tmp_path).findings if finding.code == "file-type")

    assert finding.facts["suffix"] == endings
