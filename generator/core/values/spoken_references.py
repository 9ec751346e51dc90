"""Permanent references to pages and rows, short enough to say on the telephone."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from generator.core.values.item import TableSchema
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.table import Table

# A key that can be spoken and used in a URL; names and amounts do not match.
_KEY = "[A-Za-z0-9]{1,12}+(?:-[A-Za-z0-9]{1,12}+){0,3}+"
_KEYS = re.compile(rf"{_KEY}(?:\n{_KEY})*+")
_NUMBERS = list(map(str, range(1, 1001)))
# A finding's fact ``line`` cites a line of a file. If that line is in another table, this fact has the row's
# number, which pages print instead.
ENTRY = "entry"


def reference_of(resource: Resource) -> str:
    """Return the reference of a resource: village, item and stem, as its address has them, in one word."""
    return reference_in(resource.village.slug, resource.item.name, resource.stem)


def reference_in(village: str, item: str, file_stem: str = "") -> str:
    """Return the reference of a file of an item, or of the item itself."""
    words = [village, item, file_stem] if file_stem else [village, item]
    return "-".join(words).replace("_", "-").replace("--", "-")


@per_village
def key_column(table: Table, schema: TableSchema) -> str:
    """Return the table's key if that is one short column and not about persons, else ""."""
    return _key_column(table.texts, schema)


def _key_column(columns: Mapping[str, Sequence[str]], schema: TableSchema) -> str:
    if len(schema.primary_key) != 1 or schema.primary_key[0] not in columns:
        return ""
    field = schema.field_named(schema.primary_key[0])
    keys = columns[field.name]
    is_sayable = not field.privacy and field.role != "person" and _are_sayable(keys)
    return field.name if is_sayable and len(set(keys)) == len(keys) else ""


def row_keys(table: Table, schema: TableSchema) -> Sequence[str]:
    """Return each row's number today: its cell in the key column, else its position from 1."""
    column = key_column(table, schema)
    return table.texts[column] if column else _positions(len(table))


def row_references(table: Table) -> Sequence[str]:
    """Return what each row's link and inquiry number end in. A correction changes none of them."""
    return table.references or row_keys(table, table.schema)


def keys_of_cells(columns: Mapping[str, Sequence[str]], count: int, schema: TableSchema) -> Sequence[str]:
    """Return ``row_keys`` for the ``columns`` of a table of ``count`` rows."""
    if column := _key_column(columns, schema):
        return columns[column]
    return _positions(count)


def _positions(count: int) -> list[str]:
    if count <= len(_NUMBERS):
        return _NUMBERS[:count]
    return list(map(str, range(1, count + 1)))


def key_at(table: Table, line: int) -> str:
    """Return the number of the row on a line of its file; "" if no row is on that line."""
    if line not in table.lines:
        return ""
    return row_keys(table, table.schema)[table.lines.index(line)]


def spoken_row(key: str) -> str:
    """Return the number of a row as one says it: 42 for 042."""
    return key.lstrip("0") if key.strip("0").isdecimal() else key


def comparable_key(key: str) -> str:
    """Return a row's number or reference without its case and leading zeros, which people do not repeat."""
    return key.lower().lstrip("0")


def is_sayable(key: str) -> bool:
    """Return whether a key can be said on the telephone and used in a URL."""
    return re.fullmatch(_KEY, key) is not None


def _are_sayable(keys: Sequence[str]) -> bool:
    lines = "\n".join(keys)
    return not keys or (lines.count("\n") == len(keys) - 1 and _KEYS.fullmatch(lines) is not None)
