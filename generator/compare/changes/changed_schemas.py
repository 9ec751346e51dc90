"""Finds what an edit of a schema did to a record, and to the columns that it fills."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.amounts import amount_of
from generator.compare.changes.meanings import ColumnRecounted, ColumnRedefined, Meaning, RefusedBySchema
from generator.compare.changes.rows.file_diff import compare_read
from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.changes.rows.text_table import TextTable, is_number, normalise_number
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.item import Field, TableSchema
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor


class _Column(NamedTuple):
    """A column of one table under both schemas. A side is None if that schema lacks the column."""

    old: Field | None
    new: Field | None


def in_later_terms(old: RecordVersion, new: RecordVersion) -> RecordVersion:
    """Return ``old`` with the later schema's column names and money units, so that cells can be compared."""
    tables = dict(old.readable_tables)
    for part in old.readable_tables:
        has_fields = _has_fields(old, part)
        for column in _columns(old, new, part):
            if column.old and column.new and _is_redefined(column):
                tables[part] = _converted(tables[part], column.old, column.new, has_fields=has_fields)
    return old.with_tables(tables) if tables else old


def column_meanings(old: RecordVersion, new: RecordVersion) -> Iterator[Meaning]:
    """Yield a meaning for each filled column that has another name, unit or part in the totals."""
    for part in old.readable_tables:
        for column in _columns(old, new, part) if part in new.readable_tables else ():
            version, field = (old, column.old) if column.old else (new, column.new)
            assert field is not None
            table = version.readable_tables[part]
            cells = list(filter(None, _cells(table, field.name, has_fields=_has_fields(version, part))))
            if not cells:
                continue
            if column.old and column.new and _is_redefined(column):
                yield ColumnRedefined((column.old.name, column.old.unit, column.new.name, column.new.unit))
            if _money_role(column.old) != _money_role(column.new):
                total = sum((abs(Decimal(cell)) for cell in cells if is_number(cell)), ZERO)
                yield ColumnRecounted((field.name,), (money_factor(field.unit) or ZERO) * total)


def refusal(
    old: RecordVersion, new: RecordVersion, before: VillageState, after: VillageState
) -> RefusedBySchema | None:
    """Return the meaning for a file that only the later schema refuses, or else None."""
    if before.reader is None or after.reader is None or before.resource(old) is None:
        return None
    if after.resource(new) is not None:
        errors = after.reader.error_codes(new, after.day)
        if not errors or errors <= before.reader.error_codes(old, after.day):
            return None
    gone = compare_read(old.tables, {}, old.subject)
    return RefusedBySchema(amount_of(old.subject.item, gone.tables))


def adds_or_drops_column(old: RecordVersion, new: RecordVersion) -> bool:
    """Return whether either version's schema has a column that the other's lacks."""
    parts = {*old.readable_tables, *new.readable_tables}
    # Either half of a ``_Column`` is None if that schema lacks the column.
    return any(None in column for part in parts for column in _columns(old, new, part))


def _columns(old: RecordVersion, new: RecordVersion, part: str) -> Iterator[_Column]:
    """Pair the columns by name. Then pair each removed column with an added one that has the same role."""
    earlier = _schema(old, part).fields
    later = {field.name: field for field in _schema(new, part).fields}
    names = {field.name for field in earlier}
    added = [field for field in later.values() if field.name not in names]
    for field in earlier:
        successor = later.get(field.name)
        if successor is None and field.role:
            successor = next((other for other in added if other.role == field.role), None)
            added = [other for other in added if other is not successor]
        yield _Column(field, successor)
    yield from (_Column(None, field) for field in added)


def _schema(version: RecordVersion, part: str) -> TableSchema:
    item = version.subject.item
    assert item is not None
    return item.parts.get(part, TableSchema(())) if part else item.schema


def _has_fields(version: RecordVersion, part: str) -> bool:
    """Return whether a table is a document's top-level fields, with a row for each name and value."""
    item = version.subject.item
    return item is not None and item.is_document and not part


def _is_redefined(column: _Column) -> bool:
    return len({(field.name, field.unit) for field in column if field}) > 1


def _money_role(field: Field | None) -> str:
    is_counted = field is not None and field.role in MONEY_ROLES and money_factor(field.unit)
    return field.role if field and is_counted else ""


def _cells(table: TextTable, name: str, *, has_fields: bool) -> list[str]:
    if has_fields:
        return [value for key, value in table.rows() if key == name]
    return [row[table.columns.index(name)] for row in table.rows()] if name in table.columns else []


def _converted(table: TextTable, old: Field, new: Field, *, has_fields: bool) -> TextTable:
    old_factor = money_factor(old.unit)
    new_factor = money_factor(new.unit)

    def convert(cell: str) -> str:
        if not (old_factor and new_factor and is_number(cell)):
            return cell
        return normalise_number(f"{Decimal(cell) * old_factor / new_factor:f}")

    rows: list[tuple[str, ...]]
    if has_fields:
        rows = [(new.name, convert(cell)) if key == old.name else (key, cell) for key, cell in table.rows()]
        return replace(table, atoms=rows)
    rows = []
    for row in table.rows():
        cells = zip(table.columns, row, strict=False)
        rows.append(tuple(convert(cell) if name == old.name else cell for name, cell in cells))
    columns = tuple(new.name if name == old.name else name for name in table.columns)
    return replace(table, columns=columns, atoms=rows)
