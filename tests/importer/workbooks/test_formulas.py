"""The formulas of a sheet, and amounts that only look like formulas."""

from __future__ import annotations

import io
from decimal import Decimal

import openpyxl
import pytest
import xlwt

from generator.core.values.item import Field
from generator.importer.workbooks.open_file import open_workbook
from generator.importer.workbooks.sheets.shared_formulas import SheetFormulas, in_a1_notation
from generator.read.formats.cells.cell_parser import CellProblem, ParseOptions, read_cell
from generator.read.formats.cells.grid import text_cell

MONEY = Field("金额", "number", {}, unit="元", step=Decimal("0.01"))


def test_a_new_workbook_tells_its_formulas():
    workbook, content = openpyxl.Workbook(), io.BytesIO()
    workbook.active.append([1, 2, "=SUM(A1:B1)"])
    workbook.save(content)

    assert dict(open_workbook(content.getvalue(), "a.xlsx")[0].grids[0].formulas) == {(0, 2): "SUM(A1:B1)"}


def test_an_old_workbook_tells_where_each_sheet_has_formulas():
    book, content = xlwt.Workbook(), io.BytesIO()
    for row, name in enumerate("ab"):
        sheet = book.add_sheet(name)
        sheet.write(0, 0, 1)
        sheet.write(row, 1, xlwt.Formula("A1*2"))
    book.save(content)

    grids = open_workbook(content.getvalue(), "a.xls")[0].grids

    assert [grid.formulas for grid in grids] == [{(0, 1): "A1*2"}, {(1, 1): "A1*2"}]


def test_an_empty_text_in_an_old_workbook_is_blank_unless_a_formula_left_it():
    book, content = xlwt.Workbook(), io.BytesIO()
    sheet = book.add_sheet("a")
    sheet.write(0, 0, 1)
    sheet.row(0).set_cell_text(1, "")
    sheet.write(0, 2, xlwt.Formula("A1*2"))
    book.save(content)

    row = open_workbook(content.getvalue(), "a.xls")[0].grids[0].rows[0]

    assert [cell.kind for cell in row] == ["number", "blank", "uncounted"]


def test_a_formula_that_was_filled_down_moves_its_free_references():
    formulas = SheetFormulas()
    formulas.add((2, 5), 'F2+LOG10($D$3)-$E3&"A1"', "0")
    formulas.add((4, 6), "", "0")

    assert formulas[4, 6] == 'G4+LOG10($D$3)-$E5&"A1"'


def test_a_formula_of_libreoffice_is_reported_in_a1_notation():
    assert in_a1_notation("of:=ROUND(SUM([.D3:.$D$9];[$上月.F2]);2)") == "ROUND(SUM(D3:$D$9,上月!F2),2)"


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("+6000.00", "6000.00"),
        ("＋6,000", "6000.00"),
        ("+¥12.5", "12.50"),
        ("4.362781E+04", "43627.81"),
        ("-1.2050E+02", "-120.50"),
        ("4.36E+04", "sheet-cell-damaged"),
        ("5.1012319900101123E+17", "sheet-cell-damaged"),
        ("+6000+20", "cell-formula"),
        ("+-6000", "cell-formula"),
    ],
)
def test_a_sign_or_an_exponent_is_read_where_no_digit_is_lost(text, read):
    answer = read_cell(text_cell(text), MONEY, ParseOptions())

    assert (answer.code if isinstance(answer, CellProblem) else answer) == read
