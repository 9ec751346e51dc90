"""Empties the cells in which WPS or Excel shows a picture, and a file holds a formula."""

from __future__ import annotations

import re
from dataclasses import replace

from generator.importer.cell_findings import CellFinding
from generator.model.finding import Finding, Place
from generator.readers.grid import BLANK, Grid, Kind, Workbook, cell_name
from generator.system.lazy_regex import lazy_regex

_PICTURE = lazy_regex(r"=?@?(?:_xlfn\.)?(?:DISPIMG|IMAGE)\(", re.IGNORECASE)


def without_cell_pictures(book: Workbook) -> tuple[Workbook, list[CellFinding]]:
    """Return ``book`` without the pictures in its cells, and one finding for each sheet that had any."""
    grids, findings = [], []
    for grid in book.grids:
        places = _picture_places(grid)
        grids.append(grid.with_cells(dict.fromkeys(places, BLANK)))
        if places:
            finding = Finding.of("sheet-cell-picture", Place(book.file, places[0][0] + 1), count=len(places))
            findings.append(CellFinding(finding, grid.name, cell_name(*places[0])))
    return replace(book, grids=tuple(grids)), findings


def _picture_places(grid: Grid) -> list[tuple[int, int]]:
    return [
        (row, column)
        for row, cells in enumerate(grid.rows)
        for column, cell in enumerate(cells)
        if (cell.kind in (Kind.ERROR, Kind.UNCOUNTED) or "(" in cell.text)
        and _PICTURE.match(grid.formulas.get((row, column)) or cell.text)
    ]
