"""Applies a clerk's corrections to the cells of a workbook, as if they had been typed there."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.importer.read.recalculate import following_cells
from generator.readers.grid import Cell, Grid, Workbook, parse_cell_name, text_cell


def with_edits(book: Workbook, edits: Mapping[tuple[str, str], str]) -> Workbook:
    """Return ``book`` with the texts in ``edits``, by sheet and cell.

    Edits right of a sheet are kept for the columns added there; edits below a sheet are ignored. The
    formulas that read an edited cell follow.
    """
    grids = []
    for grid in with_following(book, edits).grids:
        sheet_edits = {cell: text for (sheet, cell), text in edits.items() if sheet == grid.name}
        grids.append(_edit_grid(grid, sheet_edits) if sheet_edits else grid)
    return replace(book, grids=tuple(grids))


def with_following(book: Workbook, edits: Mapping[tuple[str, str], str]) -> Workbook:
    """Return ``book`` with the results that its formulas have after ``edits``, but without the edits."""
    typed = {
        (sheet, *place): text for (sheet, cell), text in edits.items() if (place := parse_cell_name(cell))
    }
    by_sheet: dict[str, dict[tuple[int, int], Cell]] = {}
    for (sheet, row, column), cell in following_cells(book, typed).items() if typed else ():
        by_sheet.setdefault(sheet, {})[row, column] = cell
    return replace(book, grids=tuple(grid.with_cells(by_sheet.get(grid.name, {})) for grid in book.grids))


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
    typed = frozenset(place for name in edits if (place := parse_cell_name(name)) and place[0] < len(rows))
    seen = {place: cell for place, cell in grid.seen.items() if place not in typed}
    grid = replace(grid, typed=typed, red=grid.red - typed)
    return replace(grid, rows=rows, widths=tuple(widths), beyond=beyond, seen=seen)
