"""Warns about hidden or struck-out cells, which are still imported."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from generator.core.language import _
from generator.read.formats.cells.grid import Grid, cell_name, column_name
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.heading.split_tables import row_texts

_MAX_LISTED = 6


def hidden_parts(grid: Grid, reporter: FindingFactory) -> Iterator[CellFinding]:
    """Yield findings for hidden rows and columns, and for cells that are struck out or invisible."""
    rows = [row for row in sorted(grid.hidden_rows) if row < len(grid.rows)]
    rows = [row for row in rows if row_texts(grid, row)]
    if rows:
        listed = _abbreviated_list([str(row + 1) for row in rows])
        yield reporter.finding("sheet-filtered" if grid.is_filtered else "sheet-hidden-rows", rows=listed)
    columns = [column for column in sorted(grid.hidden_columns) if column < grid.width]
    columns = [column for column in columns if any(not row[column].is_blank for row in grid.rows)]
    if columns:
        yield reporter.finding(
            "sheet-hidden-columns", columns=_abbreviated_list(list(map(column_name, columns)))
        )
    yield from _strikeout_findings(grid, reporter)


def _strikeout_findings(grid: Grid, reporter: FindingFactory) -> Iterator[CellFinding]:
    """Yield findings for struck-out rows, struck-out single cells and invisible cells."""
    struck = _filled_cells(grid, grid.struck)
    rows = {row for row, _column in struck}
    struck_rows = {row for row in rows if _is_struck(grid, row)}
    if struck_rows:
        yield reporter.finding(
            "sheet-struck-rows", rows=_abbreviated_list([str(row + 1) for row in sorted(struck_rows)])
        )
    cells = [cell_name(*position) for position in struck if position[0] not in struck_rows]
    if cells:
        yield reporter.finding("sheet-struck-cells", cells=_abbreviated_list(cells))
    if grid.struck_by_rule:
        yield reporter.finding("sheet-struck-by-rule", cells=_abbreviated_list(grid.struck_by_rule))
    unseen = [cell_name(*position) for position in _filled_cells(grid, grid.unseen)]
    if unseen:
        yield reporter.finding("sheet-unseen-cells", cells=_abbreviated_list(unseen))


def _filled_cells(grid: Grid, positions: Collection[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return those of ``positions`` that hold anything, in reading order."""
    return [(row, column) for row, column in sorted(positions) if not grid.rows[row][column].is_blank]


def _is_struck(grid: Grid, row: int) -> bool:
    """Return whether more than half of a row's filled cells are struck out."""
    filled = [column for column, cell in enumerate(grid.rows[row]) if not cell.is_blank]
    return 2 * sum((row, column) in grid.struck for column in filled) > len(filled)


def _abbreviated_list(words: Sequence[str]) -> str:
    listed = _(", ").join(words[:_MAX_LISTED])
    if len(words) <= _MAX_LISTED:
        return listed
    return _("{shown} and others ({count} in total)").format(shown=listed, count=len(words))
