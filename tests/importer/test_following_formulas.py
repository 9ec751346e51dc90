"""After an edit, the formulas that read the cell follow as they would in the clerk's own program."""

from __future__ import annotations

import struct
from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal

import pytest
import xlwt

from generator.importer.read.cell_edits import with_edits
from generator.importer.workbooks.open_file import open_workbook
from generator.importer.workbooks.sheets.xls_formulas import formula_texts
from generator.read.formats.cells.grid import BLANK, Grid, Workbook, number_cell, parse_cell_name
from tests.support.importer.making import xls


def sheet(rows: list[list[float | None]], formulas: Mapping[str, str], name: str = "账") -> Grid:
    cells = [[BLANK if value is None else number_cell(value) for value in row] for row in rows]
    places = {place: text for cell, text in formulas.items() if (place := parse_cell_name(cell))}
    return replace(Grid(name, cells), formulas=places)


def edited(*grids: Grid, **cells: str) -> Workbook:
    return with_edits(
        Workbook("账.xlsx", "xlsx", grids), {("账", cell): text for cell, text in cells.items()}
    )


@pytest.mark.parametrize(
    ("formula", "saved", "expected"),
    [
        ("A1-B1+C1", 97, "1197.5"),
        ("SUM($A$1:C1)", 103, "1203.5"),
        ("ROUND(A1/B1,2)", 33.33, "400.17"),
        ("-(A1+B1)*10%", -10.3, "-120.35"),
        ('IF(AND(B1="",C1=""),"",A1+N(C1)-B1)', 97, "1197.5"),
        ("A1-B1", 55, "55"),  # the file's own result differs, so the formula was not understood
        ("VLOOKUP(A1,B1:C1,2)", 7, "7"),
        ("A1/C1", 7, "7"),
        ("D1+A1", 7, "7"),
        ("SUM(A1:XFD1048576)", 7, "7"),
        ("(" * 900 + "A1" + ")" * 900, 100, "100"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_a_formula_follows_only_where_it_is_understood(formula, saved, expected):
    workbook = edited(sheet([[100, 3, None, saved]], {"D1": formula}), A1="1,200.50")

    assert workbook.grids[0].rows[0][3].number == Decimal(expected)


def test_a_long_chain_of_balances_follows_whichever_way_it_runs():
    rows: list[list[float | None]] = [[1, 5_000 - row] for row in range(5_000)]
    formulas = {f"B{row}": f"B{row + 1}+A{row}" for row in range(1, 5_000)}

    assert edited(sheet(rows, formulas), B5000="11").grids[0].rows[0][1].number == 5_010


def test_a_formula_that_was_typed_over_keeps_what_was_typed():
    workbook = edited(sheet([[1, 2, 3]], {"B1": "A1+1", "C1": "B1+1"}), A1="5", B1="20")

    assert [cell.text for cell in workbook.grids[0].rows[0]] == ["5", "20", "21"]


def test_the_next_months_sheet_follows():
    workbook = edited(sheet([[100]], {}), sheet([[100]], {"A1": "'账'!A1"}, "10月"), A1="90")

    assert workbook.grids[1].rows[0][0].number == 90


@pytest.mark.parametrize(
    "formula", ["A1-B1*2.5", "ROUND(SUM(A1:B1),2)", 'IF(A1="","无",-(A1+B1))', "'Sheet1'!A1"]
)
def test_an_old_workbook_tells_its_formulas(formula):
    content = xls([[1, 2]], after=lambda book: book.get_sheet(0).write(0, 2, xlwt.Formula(formula)))

    assert open_workbook(content, "账.xls")[0].grids[0].formulas == {(0, 2): formula}


def test_a_formula_that_an_old_workbook_stores_once_is_reported_for_each_cell():
    def record(number: int, content: bytes = b"") -> bytes:
        return struct.pack("<2H", number, len(content)) + content

    def repeating(row: int) -> bytes:
        return record(0x0006, struct.pack("<2H16xHB2H", row, 2, 5, 0x01, 1, 2))

    # The cell above, plus the cell to the left.
    tokens = struct.pack("<B2HB2HB", 0x4C, 0xFFFF, 0xC000, 0x4C, 0, 0xC0FF, 0x03)
    shared = record(0x04BC, struct.pack("<8xH", len(tokens)) + tokens)
    stream = record(0x0809) + repeating(1) + shared + repeating(2) + record(0x000A)

    assert formula_texts(stream, 0, ()) == {(1, 2): "C1+B2", (2, 2): "C2+B3"}
