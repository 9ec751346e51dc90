"""Years, charts and comparisons depend on the days that the books cover, and not on how they are filed."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.values.period import Period
from generator.render.village.kinds.kind_page import kind_view
from generator.render.village.year.ledger_year import ledger_years
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village.year.payment_pages import year_payments
from generator.render.village.year.year_page import YearView, year_view
from tests.support.pages.drawing import SmallCounty

HEADER = "日期,摘要,类别,收入,支出,余额\n"


def file_rents(county: SmallCounty, stems: str, empty: str = "") -> None:
    """File books that open with 1,000. A month's rent is its number, times 10 in 2025 and 100 in 2026."""
    balance = 1000
    for stem in stems.split():
        period = Period.parse(stem)
        rows = f"{period.start},上期结转,,,,{balance}\n"
        for month in period.parts("month"):
            rent = month.start.month * {2025: 10, 2026: 100}[month.start.year]
            balance += rent
            rows += f"{month.text}-12,收租金,租赁收入,{rent},,{balance}\n"
        county.put(f"finance/{stem}.csv", HEADER + rows)
    county.register(*(f"finance,{stem},1,本期无,会计,监委会,,,,," for stem in empty.split()))


def newest_year(county: SmallCounty, as_of: date = date(2026, 10, 20)) -> YearView:
    village = county.book(as_of)
    years = ledger_years(village)
    return year_view(village, years[0], years, year_payments(village, years[0].year))


def test_empty_periods_at_either_end_and_in_between_complete_a_year(county):
    file_rents(county, "2025Q2 2025-10 2025-11", empty="2025Q1 2025Q3 2025-12")

    year = newest_year(county)

    assert (year.span, year.remarks) == ("2025年全年", ())
    assert [line.value for line in year.lines if line.value] == [1000, 360, 1360]
    assert "12月31日" in year.lines[-1].label


@pytest.mark.parametrize("empty", ["2026-02--2", "2026-11"])
def test_a_declaration_for_another_book_or_for_the_future_covers_nothing(county, empty):
    file_rents(county, "2026-01 2026-03", empty)

    assert newest_year(county).span == "2026年1月、3月，未满一年"


@pytest.mark.parametrize("last_year", ["2025", "2025H1 2025H2"])
def test_every_comparison_has_the_same_months_however_last_year_was_filed(county, last_year):
    file_rents(county, f"{last_year} 2026Q1 2026-05", empty="2026-04")
    village = county.book()
    (rent,) = money_kinds(village)

    year = newest_year(county)

    assert "收入多 950 元" in year.answer.with_details
    assert year.last_year.findings[:2] == ("只比两年都有账的1至5月。", "收入多了 950 元。")
    assert kind_view(village, rent).years.title == "比2025年同期多 950 元"


def test_the_months_that_a_running_year_has_not_reached_are_not_zero(county):
    rows = "2026-01-01,上年结转,,,,1000\n2026-03-12,收租金,租赁收入,300,,1300\n"
    county.put("finance/2026.csv", HEADER + rows)

    assert [column.income for column in newest_year(county).flows.columns] == ["0.00", "0.00", "300.00"]


def test_the_months_with_a_group_that_last_year_lacked_are_not_compared(county):
    file_rents(county, "2025 2026Q1 2026Q2")
    rows = "一组,2026-04-01,上期结转,,,,0\n一组,2026-04-09,收承包款,发包收入,70,,70\n"
    county.put("finance/2026Q2--2.csv", "主体," + HEADER + rows)

    assert newest_year(county).last_year.findings[:2] == ("只比两年的账都齐全的1至3月。", "收入多了 540 元。")
