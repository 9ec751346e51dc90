"""Recognises the sheet that only sums up, group by group, the lists on the other sheets of its workbook."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from generator.importer.recognise.columns.column_contents import figure_in
from generator.importer.recognise.recognise_item import TITLE_ROWS
from generator.importer.recognise.rows.row_kinds import total_word
from generator.readers.grid import Grid
from generator.readers.normalise_label import normalise_label

_AMOUNT = re.compile(r"(?:补贴|补助|发放|实发)?金额(?:\(元\))?")
_PERSON = re.compile(".*姓名|户主|农户")
_COUNT = re.compile(".{0,2}[户人]数(?:\\(.\\))?")


def sums_up(grid: Grid, others: Sequence[Grid]) -> bool:
    """Return whether a sheet counts households, names none, and has the same total as the other lists."""
    if _heading(grid, _COUNT) is None or _heading(grid, _PERSON) is not None:
        return False
    lists = [other for other in others if _heading(other, _PERSON) is not None]
    return bool(total := _total(grid)) and total == sum(map(_total, lists))


def _heading(grid: Grid, words: re.Pattern[str]) -> tuple[int, int] | None:
    """Return the row and column of the first heading that is ``words``, or None."""
    for row, cells in enumerate(grid.rows[: TITLE_ROWS + 1]):
        for column, cell in enumerate(cells):
            if words.fullmatch(normalise_label(cell.text)):
                return row, column
    return None


def _total(grid: Grid) -> Decimal:
    """Return the sum of a sheet's amounts, leaving out the rows that are called totals."""
    if (place := _heading(grid, _AMOUNT)) is None:
        return Decimal(0)
    rows = (cells for cells in grid.rows[place[0] + 1 :] if not total_word(cells))
    return sum((figure_in(cells[place[1]]) or Decimal(0) for cells in rows), Decimal(0))
