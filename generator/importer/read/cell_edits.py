"""Applies a clerk's corrections to the cells of a workbook, as if they had been typed there."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.readers.grid import Grid, Workbook, parse_cell_name, text_cell


def with_edits(book: Workbook, edits: Mapping[tuple[str, str], str]) -> Workbook:
    """Return ``book`` with the texts in ``edits``, by sheet and cell.

    Edits right of a sheet are kept for the columns added there; edits below a sheet are ignored.
    """
    grids = []
    for grid in book.grids:
        sheet_edits = {cell: text for (sheet, cell), text in edits.items() if sheet == grid.name}
        grids.append(_edit_grid(grid, sheet_edits) if sheet_edits else grid)
    return replace(book, grids=tuple(grids))


def _edit_grid(grid: Grid, edits: Mapping[str, str]) -> Grid:
    rows = list(grid.rows)
    widths = list(grid.widths)
    beyond = dict(grid.beyond)
    for name, text in edits.items():
        place = parse_cell_name(name)
        if place is None or place[0] >= len(rows):
            continue
        if place[1] >= grid.width:
            beyond[place] = text
            continue
        row, column = place
        cells = list(rows[row])
        cells[column] = text_cell(text)
        rows[row] = cells
        # A clerk who fills a missing cell of a short CSV line has checked that line: count it as complete.
        if widths and column >= widths[row]:
            widths[row] = grid.width
    typed = set(map(parse_cell_name, edits))
    seen = {place: cell for place, cell in grid.seen.items() if place not in typed}
    return replace(grid, rows=rows, widths=tuple(widths), beyond=beyond, seen=seen)
