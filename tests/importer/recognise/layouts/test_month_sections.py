"""A ledger of several months is published in the months that the sheet itself makes, or not at all."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from generator.read.formats.cells.row_words import Role
from tests.support.importer.cash_books import lines
from tests.support.importer.outcomes import errors
from tests.support.importer.sheets import LIST, column, sheet

BOOK = ("石桥村村集体2023年10-11月现金日记账", "日期|摘要|收入|支出", "10月1日|上月结转|9000|")
OCTOBER = ("10月3日|收租金|5000|", "10月9日|付电费||800")
NOVEMBER = ("11月3日|收摊位费|2000|", "11月9日|付水费||300")
QUESTION = "sheet-month-differs"


def months(report: ImportReport) -> dict[str, int]:
    assert errors(report) == []
    return {
        imported.draft.period.text: sum(bool(row["收入"] or row["支出"]) for row in imported.rows())
        for imported in report.placed
    }


def test_an_entry_below_october_s_total_does_not_slip_into_october():
    day = ""
    words = ("本月合计", "本月合计")
    late = f"{day}|付清运费||1200"
    report = sheet(*BOOK, *OCTOBER, f"|{words[0]}|5000|800", late, *NOVEMBER, f"|{words[1]}|2000|1500")

    assert lines(report, QUESTION) == [7]


def test_an_entry_below_october_s_closing_does_not_slip_into_october():
    report = sheet(*BOOK, *OCTOBER, "|本月结余|13200|", "10月28日|付清运费||1200", *NOVEMBER)

    assert lines(report, QUESTION) == [7]


@pytest.mark.parametrize("period", ["202311", "11月"])
def test_a_column_of_accounting_periods_is_held_against_the_dates(period: str):
    rows = ("10月1日|上月结转|9000||", "10月3日|收租金|5000||", f"10月28日|付清运费||1200|{period}")

    assert lines(sheet(BOOK[0], f"{BOOK[1]}|会计期间", *rows), QUESTION) == [5]


def test_a_month_without_a_day_is_not_the_month_above():
    rows = ("月|日|摘要|收入|支出", "10|1|上月结转|9000|", "|3|收租金|5000|", "11||付水费||300")

    assert lines(sheet(BOOK[0], *rows), QUESTION) == [5]


def test_the_clerk_may_have_the_dates_decide():
    rows = (*BOOK, *OCTOBER, "|本月合计|5000|800", "10月28日|付清运费||1200", *NOVEMBER)
    report = sheet(*rows, "|本月合计|2000|1500", rows={("表.xlsx", "", "A7"): Role.ENTRY})

    assert months(report) == {"2023-10": 3, "2023-11": 2}


def test_totals_of_whole_months_sides_and_pages_raise_no_question():
    rows = (*OCTOBER, "|本月合计|5000|800", *NOVEMBER, "|本月合计|2000|300", "|10-11月合计|7000|1100")
    assert months(sheet(*BOOK, *rows)) == {"2023-10": 2, "2023-11": 2}


def test_a_title_over_the_new_year_gives_each_date_its_year():
    rows = ("|上月结转|9000|", "12月3日|收租金|5000|", "1月15日|付电费||800")
    report = sheet("石桥村村集体2022年12月至2023年1月现金日记账", BOOK[1], *rows)

    assert months(report) == {"2022-12": 1, "2023-01": 1}


def test_the_collective_in_a_list_of_households_is_asked_about():
    name = "石桥村股份经济合作社"
    report = sheet(LIST, "序号|组|户主|金额", "1|一组|田某明|550", "2|一组|王某顺|660", f"3|一组|{name}|8000")

    assert lines(report, "sheet-not-household") == [5]


def test_a_row_of_no_money_is_no_household_and_is_reported():
    report = sheet(LIST, "序号|组|户主|金额", "1|一组|田某明|550", "2|一组|孙某英|0", "3|二组|王某顺|660")

    assert column(report, "户主") == ["田某明", "王某顺"]
    assert lines(report, "sheet-unpaid-row") == [4]
