"""Mending: what a person puts into cells is read as if it had been typed there, and nowhere else."""

from __future__ import annotations

import pytest

from generator.importer.read.cell_edits import parse_cell_name, with_edits
from generator.read.formats.cells.grid import Grid, Kind, Workbook
from generator.read.formats.cells.text_file import read_text_grid


def book(text: str) -> Workbook:
    grid = read_text_grid(text, "账")
    return Workbook("账.csv", "utf-8", (grid,))


def texts(grid: Grid) -> list[list[str]]:
    return [[cell.text for cell in row] for row in grid.rows]


@pytest.mark.parametrize(
    ("name", "place"),
    [
        ("A1", (0, 0)),
        ("C14", (13, 2)),
        ("AA3", (2, 26)),
        ("A0", None),
        ("14", None),
        ("a1", None),
        ("", None),
    ],
)
def test_a_cell_is_known_by_its_letters_and_its_row(name: str, place: tuple[int, int] | None):
    assert parse_cell_name(name) == place


def test_a_text_takes_the_place_of_what_stood_there():
    before = book("甲,乙\n1,2\n")
    after = with_edits(before, {("账", "B2"): "3"})

    assert texts(after.grids[0]) == [["甲", "乙"], ["1", "3"]]
    assert texts(before.grids[0]) == [["甲", "乙"], ["1", "2"]]


def test_nothing_typed_empties_the_cell():
    after = with_edits(book("甲,乙\n1,2\n"), {("账", "B2"): ""})

    assert after.grids[0].rows[1][1].kind is Kind.BLANK


def test_other_sheets_and_cells_below_are_left_alone():
    before = book("甲,乙\n1,2\n")

    assert with_edits(before, {("别的", "A1"): "x", ("账", "A9"): "x", ("账", "x"): "x"}) == before


def test_a_text_right_of_a_sheet_waits_for_the_column_that_is_added_there():
    after = with_edits(book("甲,乙\n1,2\n"), {("账", "C2"): "x"}).grids[0]

    assert after.width == 2
    assert after.beyond == {(1, 2): "x"}


def test_a_line_that_was_too_short_is_whole_once_its_last_cell_is_filled_in():
    before = book("甲,乙,丙\n1,2\n3,4,5\n")

    assert before.grids[0].widths == (3, 2, 3)
    assert with_edits(before, {("账", "A2"): "9"}).grids[0].widths == (3, 2, 3)
    assert with_edits(before, {("账", "C2"): "9"}).grids[0].widths == (3, 3, 3)
