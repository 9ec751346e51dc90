"""The name that is suggested for a misnamed file has the period that the file states, or a placeholder."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.counties import verdict_on
from tests.support.pages.drawing import SmallCounty

TALLY = "name,post,votes,result\nAnn,Chair,421,elected\n"


@pytest.mark.parametrize(
    ("path", "text", "suggested"),
    [
        ("election/tally.csv", f"Exported: 2026-09-28\nDate: 2026-09-20\n{TALLY}", "2026-09-20.csv"),
        ("village_rules/规约.md", "第一条 2030年1月1日前拆完围墙。\n\n第二条 扫路。\n", "YYYY-MM-DD.md"),
        ("village_rules/rules.yaml", "adopted: 2025-03-01\narticles: [Be kind.]", "2025.yaml"),
        ("finance/book.csv", "description,income,expense\nRent,10,\n", "YYYY-MM.csv"),
        (
            "finance/book.csv",
            "Exported: 2026-11-03\ndate,description,income\n2026-10-02,Rent,10\n",
            "2026-10.csv",
        ),
    ],
)
def test_the_advice_invents_no_period(tmp_path: Path, path: str, text: str, suggested: str):
    county = SmallCounty(tmp_path)
    county.put(path, text)

    (finding,) = (finding for finding in verdict_on(tmp_path).findings if finding.code == "period-unknown")

    assert finding.hint.endswith(f"/{suggested}")


@pytest.mark.parametrize(
    ("name", "suggested"), [("2026-03-05.csv", "2026Q1.csv"), ("2026.csv", "YYYYQn.csv")]
)
def test_a_period_of_the_wrong_kind_is_never_narrowed(tmp_path: Path, name: str, suggested: str):
    SmallCounty(tmp_path).put(f"debts/{name}", "")

    (finding,) = (finding for finding in verdict_on(tmp_path).findings if finding.code == "period-kind")

    assert finding.facts["example"] == suggested
