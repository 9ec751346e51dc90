"""Converts between rows and the bytes of a record file, and compares two versions of the rows."""

from __future__ import annotations

import csv
import io
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace

from generator.check.arithmetic.balances import RunningBalance
from generator.compare.changes.rows.manual_changes import MONEY_ROLES, find_manual_changes
from generator.compare.changes.rows.table_diff import CellChange, TableDiff, compare_tables
from generator.compare.changes.rows.text_table import CompareProblem, TextTable, table_of
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem, TableSchema
from generator.read.formats.csv_text import format_csv
from generator.read.formats.yaml_table import as_csv
from generator.read.tables.canonical_rows import read_rows

Row = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class RowsDiff:
    """The difference of two versions: added and removed rows, changed pairs, or only a new order.

    In the pairs that ``followed`` only a balance or a total differs, as a result of other rows.
    ``changed_cells`` has the edits of each ``changed`` row. Filling in a derived cell is not an edit.
    """

    added: tuple[Row, ...] = ()
    removed: tuple[Row, ...] = ()
    changed: tuple[tuple[Row, Row], ...] = ()
    is_reordered: bool = False
    followed: tuple[tuple[Row, Row], ...] = ()
    changed_cells: tuple[Sequence[CellChange], ...] = ()

    def __bool__(self) -> bool:
        return bool(self.added or self.removed or self.changed or self.followed or self.is_reordered)


NO_DIFFERENCE = RowsDiff()


def csv_content(schema: TableSchema, rows: Sequence[Row], header: Container[str] = ()) -> bytes:
    """Return the bytes of a table: UTF-8, LF, the schema's columns, minimal quoting.

    ``rows`` have a cell for each column of the schema. An optional column is written when ``header`` names it
    or any row fills it.
    """
    indexes = []
    for index, column in enumerate(schema.fields):
        if not column.is_optional or column.name in header or any(row[index] for row in rows):
            indexes.append(index)
    names = [schema.fields[index].name for index in indexes]
    if len(indexes) == len(schema.fields):
        return format_csv([names, *rows]).encode()
    shortened = ([row[index] for index in indexes] for row in rows)
    return format_csv([names, *shortened]).encode()


def parse_table_rows(
    content: bytes, schema: TableSchema, file: str = "", mappings: Sequence[ColumnMapping] = ()
) -> list[Row] | None:
    """Return the rows that a table's bytes hold, or None when it is no readable table of ``schema``.

    A row has a cell for each column of the schema, an empty one for those that the table does not have.
    The name of the ``file`` gives the year to dates that lack it.
    """
    table = read_rows(content, schema, file, mappings)
    if table is None:
        return None
    header = table.header
    rows = list(table.rows)
    if len(header) == len(schema.fields):
        return rows
    indexes = [header.index(column.name) if column.name in header else None for column in schema.fields]
    return [tuple("" if index is None else row[index] for index in indexes) for row in rows]


def header_of(content: bytes) -> Row:
    """Return the first row of a table's bytes, () where it cannot be read."""
    try:
        return tuple(next(csv.reader(io.StringIO(as_csv(content.decode("utf-8-sig")), newline="")), ()))
    except (UnicodeDecodeError, csv.Error):
        return ()


def difference(
    schema: TableSchema, before: Sequence[Row], after: Sequence[Row], item: DisclosureItem | None = None
) -> RowsDiff:
    """Return the difference of two versions; 8 equals 8.00, and a new order of rows is a change.

    If a key occurs twice, whole rows are compared: pairing them by key would be a guess. The checks of
    ``item`` say which cells are derived from others.
    """
    names = [column.name for column in schema.fields]
    old = table_of(names, before)
    new = table_of(names, after)
    table_diff = compare_tables(old, new, schema)
    if isinstance(table_diff, CompareProblem):
        table_diff = compare_tables(old, new, schema, key=())
    assert not isinstance(table_diff, CompareProblem), "a schema names each column once"
    followed_lines: set[int] = set()
    if item is not None and table_diff.changed:
        followed_lines = _derived_change_lines(table_diff, old, new, item)
    edited = []
    edited_cells = []
    followed = []
    for row in table_diff.changed:
        versions = (row.before.cells, row.after.cells)
        if row.after.line in followed_lines:
            followed.append(versions)
        else:
            edited.append(versions)
            edited_cells.append(row.cells)
    changes = RowsDiff(
        added=tuple(row.cells for row in table_diff.added),
        removed=tuple(row.cells for row in table_diff.removed),
        changed=tuple(edited),
        changed_cells=tuple(edited_cells),
        followed=tuple(followed),
    )
    return replace(changes, is_reordered=table_diff.is_reordered and not changes)


def _derived_change_lines(
    table_diff: TableDiff, old: TextTable, new: TextTable, item: DisclosureItem
) -> set[int]:
    """Return the lines of the rows that differ only as a result of others; a new opening is a change."""
    manual_changes = find_manual_changes(table_diff, old, new, item.schema, item)
    reported = {row.after.line for row in manual_changes.changed}
    if item.has_check(RunningBalance):
        flows = [index for index, column in enumerate(item.schema.fields) if column.role in MONEY_ROLES]
        reported |= {
            row.after.line for row in table_diff.changed if not any(row.after.cells[index] for index in flows)
        }
    if not reported and not manual_changes:
        reported = {table_diff.changed[0].after.line}
    return {row.after.line for row in table_diff.changed} - reported
