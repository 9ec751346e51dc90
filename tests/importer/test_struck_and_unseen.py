"""What is struck out or written in white is read all the same, and that is told."""

from __future__ import annotations

from typing import Any

import xlwt
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

from tests.support.importer.making import ENTRIES, HEADING, TITLE, changed, xls, xlsx
from tests.support.importer.reading import read

TABLE = [TITLE, HEADING, *ENTRIES]


def date_mentions_in(content: bytes) -> list[tuple[str, str]]:
    """Return code and message of what is told of struck and unseen cells."""
    found = read(content).understanding.findings
    codes = ("sheet-struck", "sheet-unseen")
    return [(r.finding.code, r.finding.message) for r in found if r.finding.code.startswith(codes)]


def with_fonts(places: str, **font: Any) -> bytes:
    def after(book: Any) -> None:
        for row in book.active[places]:
            for cell in row:
                cell.font = Font(**font)

    return xlsx(TABLE, after=after)


def test_a_row_that_is_struck_out_is_named():
    assert date_mentions_in(with_fonts("A5:K5", strike=True)) == [
        ("sheet-struck-rows", "第 5 行是划掉的，也读了"),
    ]


def test_a_single_cell_that_is_struck_out_is_named():
    assert date_mentions_in(with_fonts("D5:D5", strike=True)) == [
        ("sheet-struck-cells", "D5 里有划掉的字，也读了")
    ]


def test_a_word_that_is_struck_out_within_a_cell_is_reported():
    struck = TextBlock(InlineFont(strike=True), "修路")

    def after(book: Any) -> None:
        book.active["D5"] = CellRichText("修水渠", struck)

    assert date_mentions_in(xlsx(TABLE, after=after)) == [("sheet-struck-cells", "D5 里有划掉的字，也读了")]


def test_a_row_of_an_old_workbook_that_is_struck_out_is_named():
    style = xlwt.easyxf("font: struck_out on")

    def after(book: Any) -> None:
        for column, value in enumerate(TABLE[4]):
            if value is not None:
                book.get_sheet(0).write(4, column, value, style)

    content = xls([*TABLE[:4], []], after=after)

    assert date_mentions_in(content) == [("sheet-struck-rows", "第 5 行是划掉的，也读了")]


def test_a_conditional_format_that_strikes_out_is_reported_with_its_range():
    def after(book: Any) -> None:
        rule = FormulaRule(formula=['$K3="作废"'], font=Font(strike=True))
        book.active.conditional_formatting.add("A3:K5", rule)

    assert [code for code, _message in date_mentions_in(xlsx(TABLE, after=after))] == ["sheet-struck-by-rule"]


def test_white_letters_are_reported_where_nothing_dark_is_behind_them():
    assert date_mentions_in(with_fonts("D5:D5", color="FFFFFFFF")) == [
        ("sheet-unseen-cells", "D5 的字是白色的，看不见，也读了")
    ]


def test_white_letters_of_a_dark_heading_are_seen():
    def after(book: Any) -> None:
        for cell in book.active[2]:
            cell.font, cell.fill = Font(color="FFFFFFFF"), PatternFill("solid", fgColor="FF003366")

    assert date_mentions_in(xlsx(changed(TABLE, 0, 0, TITLE[0]), after=after)) == []
