"""Replaces the ditto marks 〃 and 同上 by the value in the row above."""

from __future__ import annotations

from collections.abc import Sequence

from generator.read.formats.cells.grid import Cell, Grid
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.schema_roles import is_free_text

DITTO_MARKS = frozenset({"〃", "″", '"', "”", "“", "''", "同上", "々"})


def without_ditto_marks(
    grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock], *, keeps_text: bool = False
) -> Grid:
    """Return a copy of ``grid`` with each ditto mark replaced by the nearest value above it.

    Money columns are left unchanged and, with ``keeps_text``, so are free-text columns.
    """
    indexes = []
    for block in blocks:
        for column in block.columns:
            is_money = column.field.unit == "元" or column.field.is_foreign_money
            if not is_money and not (keeps_text and is_free_text(column.field)):
                indexes.append(column.index)
    return with_dittos_resolved(grid, rows, indexes)


def with_dittos_resolved(grid: Grid, rows: Sequence[int], indexes: Sequence[int]) -> Grid:
    """Return ``grid`` with the ditto marks resolved in the columns at ``indexes``."""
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
