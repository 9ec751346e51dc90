"""Replaces the ditto marks 〃 and 同上 by the value in the row above."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.formats.cells.grid import Cell, Grid
from generator._internal.tables.heading.header_rows import TableBlock

DITTO_MARKS = frozenset({"〃", "″", '"', "”", "“", "''", "同上", "々"})


def without_ditto_marks(grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock]) -> Grid:
    """Return ``grid`` with ditto marks resolved, except in columns of money."""
    indexes = [c.index for block in blocks for c in block.columns if c.field.unit != "元"]
    changed: dict[tuple[int, int], Cell] = {}
    for index in indexes:
        above: Cell | None = None
        for row in rows:
            cell = grid.rows[row][index]
            if above is not None and cell.text.strip() in DITTO_MARKS:
                changed[row, index] = above
            elif not cell.is_blank:
                above = cell
    return grid.with_cells(changed)
