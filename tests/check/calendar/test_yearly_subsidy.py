"""What a subsidy list of a whole year does to the calendar of an item that is owed by the quarter."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.calendar.obligations import missing_periods
from tests.support.pages.drawing import SmallCounty

LIST = "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田某甲,5.00,亩,100.00,500.00,\n"
AFTER_THE_YEAR = date(2027, 3, 1)


@pytest.mark.parametrize(
    ("stems", "missing"),
    [
        ((), ["2026Q3", "2026Q4"]),
        (("2026--farmland",), []),
        (("2025--farmland",), ["2026Q3", "2026Q4"]),
        (("2026--farmland", "2026Q3--elderly"), ["2026Q4"]),
    ],
    ids=["no list", "yearly", "of another year", "beside quarterly lists"],
)
def test_a_yearly_list_covers_quarters_unless_quarterly_lists_exist(
    tmp_path: Path, stems: tuple[str, ...], missing: list[str]
):
    county = SmallCounty(tmp_path)
    for stem in stems:
        county.put_private(f"subsidy/{stem}.csv", LIST)
    book = county.book(AFTER_THE_YEAR)
    package = book.checked_village.package
    duties = [
        obligation for obligation in book.checked_village.obligations if obligation.item.name == "subsidy"
    ]
    since_july = {"2026Q3", "2026Q4"}

    assert {duty.resource.stem for duty in duties if duty.resource} == set(stems)
    assert "period-kind" not in {
        finding.code for resource in package.resources for finding in resource.findings
    }
    assert sorted(since_july & {duty.period.text for duty in duties if not duty.resource}) == missing
    overdue = missing_periods(package, book.config, AFTER_THE_YEAR, {"subsidy"})
    assert sorted(since_july & {period.text for _item, period in overdue}) == missing
