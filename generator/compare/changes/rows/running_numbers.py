"""Parses sequential row numbers, and distinguishes them from identifiers that other records refer to."""

from __future__ import annotations

from generator.check.arithmetic.derived_amounts import series_columns
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, TableSchema
from generator.read.formats.cells.header_names import SERIAL

# A prefix, the digits and a short suffix, as in "No-", "007" and "a".
_NUMBER = lazy_regex(r"(.{0,20}?)([0-9]{1,9})([^0-9]{0,2})")


def step_between(first: str, second: str) -> int | None:
    """Return ``second`` minus ``first``; None unless both are numbers with the same prefix and suffix."""
    number = _NUMBER.fullmatch(first)
    other = _NUMBER.fullmatch(second)
    if number is None or other is None or number.group(1, 3) != other.group(1, 3):
        return None
    return int(other[2]) - int(number[2])


def is_cited(item: DisclosureItem, column: str) -> bool:
    """Return whether other tables or periods refer to this item's rows by ``column``."""
    return column in series_columns(item) or (item.things is not None and item.things.key == column)


def has_running_number(schema: TableSchema, item: DisclosureItem | None) -> bool:
    """Return whether the table's primary key is only a row number, rather than a stable identifier."""
    key = schema.primary_key
    if key == (schema.name_of("number"),) and schema.name_of("text"):
        return True  # The articles of village rules are numbered sequentially.
    return len(key) == 1 and key[0] in SERIAL and not (item is not None and is_cited(item, key[0]))
