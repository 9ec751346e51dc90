"""An import knows the rows that are already stored."""

from __future__ import annotations

from pathlib import Path

from generator.importer.recognise.last_balances import rows_in
from tests.support.pages.drawing import SmallCounty


def test_known_rows_include_the_same_period_but_no_later_one(tmp_path: Path):
    county = SmallCounty(tmp_path)
    for year in (2024, 2025, 2026):
        county.put(
            f"projects/{year}.csv",
            f"项目号,主体,项目,预算,资金来源,进度\n{year}-01,村集体,修路,5000,自筹,已完工\n",
        )
    package = county.book().checked_village.package
    _earlier, same, _later = package.of_item("projects")

    rows = rows_in(lambda _village: package)(package.village, same.item, same.period)

    assert [row["项目号"] for row in rows] == ["2024-01", "2025-01"]
