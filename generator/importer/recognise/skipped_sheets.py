"""Decides which sheets of a workbook are skipped, and why.

``given`` is what the caller specified, such as the one sheet to import.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from generator.core.language import _
from generator.importer.recognise.identity.recognise_item import TITLE_ROWS
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.workbooks.open_file import holds_anything
from generator.read.formats.cells.grid import Grid, Workbook
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import TO_CORRECT
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.row_kinds import is_empty, says_nothing, total_word
from generator.read.grids.heading.split_tables import row_texts

_AMOUNT = re.compile(r"(?:补贴|补助|发放|实发)?金额(?:\(元\))?")
_PERSON = re.compile(".*姓名|户主|农户")
_COUNT = re.compile(".{0,2}[户人]数(?:\\(.\\))?")


def reason_to_pass(workbook: Workbook, grid: Grid, given: GivenIdentity) -> str:
    """Return why a sheet is skipped, or ""; a sheet of plain text beside others only explains them."""
    if reason := _reason_from_sheet_alone(grid, given):
        return reason
    others = [
        other for other in workbook.grids if other is not grid and not _reason_from_sheet_alone(other, given)
    ]
    if others and sums_up(grid, others):
        return _("a summary of the groups, whose amount agrees with their lists")
    is_table = any(len(row_texts(grid, row)) > 1 for row in range(len(grid.rows)))
    if is_table or row_of_nothing(grid) is not None:
        return ""
    return _("explanatory text only, with no table") if others else ""


def _reason_from_sheet_alone(grid: Grid, given: GivenIdentity) -> str:
    if given.sheet and grid.name != given.sheet:
        return _("this sheet was not chosen")
    if not holds_anything(grid):
        return _("empty sheet")
    if grid.name in TO_CORRECT.values():
        return _("list from the last import, not a table")
    return _("hidden sheet") if grid.is_hidden and not given.sheet else ""


def row_of_nothing(grid: Grid) -> int | None:
    """Return the row that says 本月无收支 (no transactions this month) below only titles, else None."""
    rows = [number for number, row in enumerate(grid.rows) if not is_empty(row)]
    return next((number for number in rows[1 : TITLE_ROWS + 1] if says_nothing(grid.rows[number])), None)


def sums_up(grid: Grid, others: Sequence[Grid]) -> bool:
    """Return whether a sheet counts households, names none, and has the same total as the other lists."""
    if _find_heading(grid, _COUNT) is None or _find_heading(grid, _PERSON) is not None:
        return False
    lists = [other for other in others if _find_heading(other, _PERSON) is not None]
    return bool(total := _total(grid)) and total == sum(map(_total, lists))


def _find_heading(grid: Grid, words: re.Pattern[str]) -> tuple[int, int] | None:
    """Return the row and column of the first heading that is ``words``, or None."""
    for row, cells in enumerate(grid.rows[: TITLE_ROWS + 1]):
        for column, cell in enumerate(cells):
            if words.fullmatch(normalise_label(cell.text)):
                return row, column
    return None


def _total(grid: Grid) -> Decimal:
    """Return the sum of a sheet's amounts, leaving out the rows that are called totals."""
    if (position := _find_heading(grid, _AMOUNT)) is None:
        return Decimal(0)
    rows = (cells for cells in grid.rows[position[0] + 1 :] if not total_word(cells))
    return sum((figure_in(cells[position[1]]) or Decimal(0) for cells in rows), Decimal(0))
