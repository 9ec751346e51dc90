"""A debt whose other party is the village itself is doubted until the clerk marks its row."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from tests.support.pages.drawing import SmallCounty

DEBTS = """\
编号,主体,种类,对方,事由,期末余额,备注
Z01,村集体,应付款,柳河村,工程款,5000,
Z02,村集体,应付款,柳河村,电费,300,[单独一笔]
"""


def test_only_an_unmarked_row_is_reported_for_naming_the_village_as_the_other_party(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("debts/2026Q3.csv", DEBTS)

    (debts,) = county.book(date(2026, 10, 20)).items["debts"]

    assert [(finding.place.line, finding.code) for finding in debts.findings] == [(2, "party-is-village")]
