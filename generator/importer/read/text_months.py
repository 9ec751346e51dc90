"""Marks the months of a text file that a spreadsheet may have cut short before saving it."""

from __future__ import annotations

from generator.readers.grid import Grid, number_cell
from generator.system.lazy_regex import lazy_regex

_FIRST_OR_TENTH = lazy_regex(r"[12][0-9]{3}\.10?")


def with_doubtful_months(grid: Grid) -> Grid:
    """Return ``grid`` with 2024.1 as a number, of which a column of months asks whether it was 2024.10.

    Where a 2024.10 has kept its zero, the others in its column have too.
    """
    found = {
        (row, column): cell.text
        for row, cells in enumerate(grid.rows)
        for column, cell in enumerate(cells)
        if ".1" in cell.text and _FIRST_OR_TENTH.fullmatch(cell.text)
    }
    whole = {column for (_row, column), text in found.items() if text.endswith("0")}
    doubtful = {place: number_cell(float(text)) for place, text in found.items() if place[1] not in whole}
    return grid.with_cells(doubtful)
