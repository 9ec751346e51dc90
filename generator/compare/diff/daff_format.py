"""Writes a diff in the tabular "highlighter" format that daff reads and applies."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.compare.changes.rows.table_diff import RowChange, TableDiff
from generator.compare.changes.rows.text_table import Row, TextTable
from generator.compare.diff.table_names import TableNames
from generator.read.formats.cells.damaged_text import harmless
from generator.read.formats.csv_text import format_csv

HEADER = "@@"
ADDED = "+++"
REMOVED = "---"
FILLED = "+"
SKIPPED = "..."
SCHEMA = "!"


def highlight(difference: TableDiff, after: TextTable, names: TableNames | None = None) -> str:
    """Return ``difference`` as CSV, with "..." in place of unchanged rows.

    ``after`` is the later version, which supplies the cells of added columns. Without ``names``, columns
    and choices are named as in the schema.
    """
    written: list[Sequence[str]] = []
    columns = difference.columns
    tags = tuple(_tag(name, difference, names) for name in columns.names)
    if any(tags):
        written.append((SCHEMA, *tags))
    written.append((HEADER, *map(harmless, names.headings if names else columns.names)))
    last = 1
    for line, cells in _rows(difference, after, names):
        if line > last + 1:
            written.append([SKIPPED] * (len(columns.names) + 1))
        # Neutralise spreadsheet formulas: an old version may contain cells that validation would reject.
        written.append((cells[0], *map(harmless, cells[1:])))
        last = max(last, line)
    if difference and last < _end(after):
        written.append([SKIPPED] * (len(columns.names) + 1))
    return format_csv(written)


def _end(after: TextTable) -> int:
    return after.lines[-1] if len(after) else 1


def _tag(name: str, difference: TableDiff, names: TableNames | None) -> str:
    columns = difference.columns
    if name in columns.added:
        return ADDED
    if name in columns.removed:
        return REMOVED
    renamed = {_current_name(pair, difference): pair[0] for pair in columns.renamed}
    if name not in renamed:
        return ""
    former = names.names.column(renamed[name]) if names else renamed[name]
    return f"({former})"


def _current_name(pair: tuple[str, str], difference: TableDiff) -> str:
    """Return the name that a renamed column has in ``columns.names``."""
    names = difference.columns.names
    return next(name for name in names if name in pair) if set(pair) & set(names) else pair[1]


def _rows(difference: TableDiff, after: TextTable, names: TableNames | None) -> Iterator[tuple[int, Row]]:
    """Yield the output rows in order, each with the line of the later version at which it belongs."""
    # The second number sorts a removed row before another row of the same line.
    rows: list[tuple[int, int, Row]] = []
    for removed in difference.removed:
        rows.append((removed.line, 0, (REMOVED, *_named(removed.cells, names))))
    for row in difference.changed:
        rows.append((row.after.line, 1, _changed(row, difference.columns.names, names)))
    for new in difference.added:
        rows.append((new.line, 1, (ADDED, *_named(new.cells, names))))
    for line, cells in _filled(difference, after):
        rows.append((line, 1, (FILLED, *_named(cells, names))))
    rows.sort(key=lambda entry: entry[:2])
    for line, _order, cells in rows:
        yield line, cells


def _named(cells: Sequence[str], names: TableNames | None) -> Sequence[str]:
    return names.cells(cells) if names else cells


def _changed(row: RowChange, columns: Sequence[str], names: TableNames | None) -> Row:
    former = {cell.column: cell.before for cell in row.cells}
    if names:
        former = {column: names.cell(row.after.cells, column, text) for column, text in former.items()}
    current = _named(row.after.cells, names)
    everything = (*current, *former.values())
    arrow = "->"
    # The format needs a separator that no cell contains, so "->" becomes "-->" and so on.
    while any(arrow in cell for cell in everything):
        arrow = f"-{arrow}"
    cells = (
        f"{former[name]}{arrow}{cell}" if name in former else cell
        for name, cell in zip(columns, current, strict=True)
    )
    return (arrow, *cells)


def _filled(difference: TableDiff, after: TextTable) -> Iterator[tuple[int, Row]]:
    """Yield the line and the cells of each row whose only change is the cells of an added column."""
    columns = difference.columns
    if not columns.added:
        return
    written = {row.line for row in difference.added} | {row.after.line for row in difference.changed}
    indexes = columns.positions[1]
    for cells, line in zip(after.rows(), after.lines, strict=True):
        if line not in written:
            yield line, tuple(cells[index] if index is not None else "" for index in indexes)
