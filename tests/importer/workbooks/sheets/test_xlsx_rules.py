"""The cells of an .xlsx file that a conditional format may strike out or show in red."""

from __future__ import annotations

from itertools import product

import pytest
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font

from generator.importer.workbooks.open_file import open_workbook
from generator.read.formats.cells.grid import Grid, cell_name
from tests.support.importer.making import repacked, xlsx

ROWS = [[1, 2], [3, 4], [5, 6]]
EVERY_CELL = "A1 B1 A2 B2 A3 B3"
STRUCK = "<font><strike/></font>"
RED = '<font><color rgb="FFFF0000"/></font>'


def grid_of(content: bytes, old: str, new: str) -> Grid:
    edited = repacked(content, lambda _name, part: part.replace(old.encode(), new.encode()))
    workbook, _findings = open_workbook(edited, "list.xlsx")
    return workbook.grids[0]


def cells_in(grid: Grid, ranges: tuple[str, ...]) -> str:
    cells = product(range(3), range(2))
    return " ".join(cell_name(row, column) for row, column in cells if row in grid.rows_in(ranges, column))


def extension_rule(style: str, ranges: str, kind: str = "expression") -> str:
    """Return a rule as Excel saves one that refers to another sheet."""
    return (
        f'<x14:conditionalFormatting><x14:cfRule type="{kind}"><xm:f>Lookup!$A$1</xm:f>'
        f"<x14:dxf>{style}</x14:dxf></x14:cfRule><xm:sqref>{ranges}</xm:sqref></x14:conditionalFormatting>"
    )


def grid_with_extension(*rules: str) -> Grid:
    extension = (
        '<extLst><ext xmlns:x14="urn:x14" xmlns:xm="urn:xm">'
        f"<x14:conditionalFormattings>{''.join(rules)}</x14:conditionalFormattings></ext></extLst>"
    )
    return grid_of(xlsx(ROWS), "</worksheet>", f"{extension}</worksheet>")


@pytest.mark.parametrize(
    ("ranges", "covered"),
    [
        ("$A$2:$B$2", "A2 B2"),
        ("$2:$3", "A2 B2 A3 B3"),
        ("$B:$B", "B1 B2 B3"),
        ("A1:A3 A2 B3", "A1 A2 A3 B3"),
        ("", EVERY_CELL),
    ],
)
def test_a_rule_covers_its_ranges_or_the_whole_sheet_if_they_cannot_be_read(ranges: str, covered: str):
    rule = FormulaRule(formula=["$A1>2"], font=Font(strike=True))
    content = xlsx(ROWS, after=lambda book: book.active.conditional_formatting.add("A1", rule))

    grid = grid_of(content, 'sqref="A1"><cfRule', f'sqref="{ranges}"><cfRule')

    assert cells_in(grid, grid.struck_by_rule) == covered


def test_each_rule_in_an_extension_has_its_own_style_and_ranges():
    grid = grid_with_extension(extension_rule(STRUCK, "A1 B2"), extension_rule(RED, "A3:B3"))

    assert cells_in(grid, grid.struck_by_rule) == "A1 B2"
    assert cells_in(grid, grid.red_by_rule) == "A3 B3"


@pytest.mark.parametrize(
    ("style", "kind"),
    [('<font><strike val="0"/></font>', "expression"), (RED, "cellIs")],
)
def test_other_rules_in_an_extension_are_ignored(style: str, kind: str):
    grid = grid_with_extension(extension_rule(style, "A1:B3", kind))

    assert grid.struck_by_rule == grid.red_by_rule == ()


def test_a_zero_is_blank_in_a_sheet_that_hides_zeros():
    grid = grid_of(xlsx([["甲", 0, 5]]), "<sheetView ", '<sheetView showZeros="0" ')

    assert [cell.text for cell in grid.rows[0]] == ["甲", "", "5"]
