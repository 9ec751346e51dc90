"""Shown values: what a clerk sees in a cell is what is read, or the table is held back at that cell."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal
from typing import Any

import pytest
import xlwt

from generator.read.formats.cells.number_format import shown_number, shown_text
from tests.support.importer.making import ENTRIES, HEADING, TITLE, changed, xls, xlsx
from tests.support.importer.reading import read

TABLE = [TITLE, HEADING, *ENTRIES]
LEDGER = "qingshi/finance/2026-03"
INCOME, VOUCHER = 7, 2
# A number, its format, and what a column of money holds then.
AMOUNTS = [
    (234.5, '_ ¥* #,##0.00_ ;_ ¥* -#,##0.00_ ;_ ¥* "-"??_ ;_ @_ ', "234.50"),
    (312345, '0!.0,"万元"', "312345.00"),
    (1.5, "# ?/?", "1.50"),
    (0, '#,##0.00;-#,##0.00;"-"', "0.00"),
]
# And where no amount can be told from it.
UNCLEAR = [(30, "[$$-409]#,##0.00", "sheet-cell-unit"), (300000, "#,##0,", "sheet-shown-otherwise")]
# In a column of text stands what is shown.
TEXTS = [(0.5, "?/?", "1/2")]


def new_book(value: Any, code: str, column: int) -> bytes:
    """Return the ledger as an .xlsx whose cell in the fourth row has a format."""

    def formatted(book: Any) -> None:
        cell = book.active.cell(4, column + 1)
        cell.value, cell.number_format = value, code

    return xlsx(TABLE, after=formatted)


def old_book(value: Any, code: str, column: int) -> bytes:
    """Return the same as an .xls."""
    style = xlwt.easyxf(num_format_str=code)

    return xls(
        changed(TABLE, 3, column, None), after=lambda book: book.get_sheet(0).write(3, column, value, style)
    )


BOOKS = pytest.mark.parametrize("book", [new_book, old_book])


def cell_of(content: bytes, column: int) -> str:
    reading = read(content)
    assert LEDGER in reading.tables, reading.findings
    return reading.tables[LEDGER][1].split(",")[column]


@BOOKS
@pytest.mark.parametrize(("value", "code", "amount"), AMOUNTS)
def test_an_amount_is_worth_what_its_cell_shows(book: Any, value: float, code: str, amount: str):
    assert cell_of(book(value, code, INCOME), INCOME) == amount


@BOOKS
@pytest.mark.parametrize(("value", "code", "remark"), UNCLEAR)
def test_a_cell_that_shows_no_clear_amount_holds_its_table_back(
    book: Any, value: float, code: str, remark: str
):
    reading = read(book(value, code, INCOME))

    assert f"H4:{remark}" in reading.findings
    assert not reading.tables


@BOOKS
@pytest.mark.parametrize(("value", "code", "text"), TEXTS)
def test_a_number_in_a_column_of_text_is_read_as_it_is_shown(book: Any, value: float, code: str, text: str):
    assert cell_of(book(value, code, VOUCHER), VOUCHER) == text


def test_a_title_in_ten_thousands_over_cells_in_yuan_is_a_contradiction():
    titled = changed(TABLE, 0, 8, "单位：万元")
    content = xlsx(titled, after=lambda b: _set(b.active["H4"], 30, '0.00"元"'))

    assert "H4:sheet-cell-unit" in read(content).findings


@BOOKS
def test_a_day_whose_year_is_not_shown_must_be_of_the_year_in_the_title(book: Any):
    # Excel takes 3-5, typed in January for the year before, for a day of this year.
    assert "B4:sheet-year-unseen" in read(book(date(2027, 3, 5), 'm"月"d"日"', 1)).findings
    assert cell_of(book(date(2026, 3, 5), 'm"月"d"日"', 1), 1) == "2026-03-05"


@BOOKS
def test_a_time_of_day_is_read_as_it_is_shown(book: Any):
    assert cell_of(book(time(8, 30), "h:mm", 10), 10) == "8:30"


SUBSIDY = [
    ["青石村2026年第一季度耕地地力保护补贴公示表"],
    ["编号", "组", "户主", "数量", "单位", "标准", "金额"],
    ["001", "一组", "田某甲", 5.2, "亩", 110, 572],
]


def test_a_quantity_may_show_the_unit_that_its_row_states():
    shown = xlsx(SUBSIDY, after=lambda b: _set(b.active["D3"], 5.2, '0.00"亩"'))
    other = xlsx(SUBSIDY, after=lambda b: _set(b.active["D3"], 5.2, '0.00"户"'))

    assert list(read(shown).tables.values()) == [["001,一组,田某甲,5.2,亩,110.00,572.00,"]]
    assert "D3:sheet-cell-unit" in read(other).findings


def _set(cell: Any, value: Any, code: str) -> None:
    cell.value, cell.number_format = value, code


@BOOKS
def test_an_amount_that_shows_less_than_it_holds_is_read_whole_and_reported(book: Any):
    reading = read(book(234.5, "0", INCOME))

    assert reading.tables[LEDGER][1].split(",")[INCOME] == "234.50"
    assert "H4:sheet-rounded" in reading.findings


@pytest.mark.parametrize(
    ("number", "code", "shown"),
    [
        ("1234567", "0000-0000", "0123-4567"),
        ("35", "0角0分", "3角5分"),
        ("1234567", '0.0,,"百万"', "1.2百万"),
        ("-3", '0.0"元";[Red]"欠"0.0"元"', "欠3.0元"),
        ("-3", "0.0;[Red]0.0", "-3.0"),
        ("2", '[=1]"是";[=2]"否";General', "否"),
        ("120000034", "[DBNum2]General", "壹亿贰仟万零叁拾肆"),
        ("100203", "[DBNum1]General", "一十万〇二百〇三"),
        ("10.5", "[DBNum2]General", "壹拾.伍"),
        ("0.5", "#.00", ".50"),
    ],
)
def test_numbers_are_shown_as_a_spreadsheet_shows_them(number: str, code: str, shown: str):
    assert shown_number(Decimal(number), code).text == shown


def test_a_format_may_add_words_to_a_text():
    assert shown_text("青石", '@"村"') == "青石村"
    assert shown_text("青石", '0.00"元"') == "青石"
