"""Parses sequential row numbers, and distinguishes them from identifiers that other records refer to."""

from __future__ import annotations

from typing import NamedTuple

from generator.check.arithmetic.derived_amounts import series_columns
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, TableSchema
from generator.read.formats.cells.header_names import SERIAL

# A prefix, the digits and a short suffix, as in "No-", "007" and "a".
_NUMBER = lazy_regex(r"(.{0,20}?)([0-9]{1,9})([^0-9]{0,2})")


class RunningNumber(NamedTuple):
    """A serial number such as "No-007a": its ``value``, and the text ``before`` and ``after`` the digits."""

    before: str
    value: int
    after: str

    def plus(self, step: int) -> RunningNumber:
        """Return this number increased by ``step``, with the same prefix and suffix."""
        return RunningNumber(self.before, self.value + step, self.after)


def read_running_number(text: str) -> RunningNumber | None:
    """Split a cell at its last number; None if it has none, or more than two characters follow it."""
    match = _NUMBER.fullmatch(text)
    return RunningNumber(match[1], int(match[2]), match[3]) if match else None


def step_between(first: str, second: str) -> int | None:
    """Return ``second`` minus ``first``; None unless both are numbers with the same prefix and suffix."""
    number = read_running_number(first)
    other = read_running_number(second)
    if number is None or other is None:
        return None
    step = other.value - number.value
    return step if number.plus(step) == other else None


def is_cited(item: DisclosureItem, column: str) -> bool:
    """Return whether other tables or periods refer to this item's rows by ``column``."""
    return column in series_columns(item) or (item.things is not None and item.things.key == column)


def has_running_number(schema: TableSchema, item: DisclosureItem | None) -> bool:
    """Return whether the table's primary key is only a row number, rather than a stable identifier."""
    key = schema.primary_key
    if key == (schema.name_of("number"),) and schema.name_of("text"):
        return True  # The articles of village rules are numbered sequentially.
    return len(key) == 1 and key[0] in SERIAL and not (item is not None and is_cited(item, key[0]))
