"""Pairs the rows of two lists of persons by household, since rows are renumbered whenever somebody leaves."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from generator.check.phrases.household_names import group_of, head_of
from generator.compare.changes.rows.running_numbers import has_running_number
from generator.compare.changes.rows.text_table import Row, TextTable, normalise_number
from generator.core.values.item import Field, TableSchema


class HouseholdRow(NamedTuple):
    """A row of a list. ``values`` are its ``cells`` as they are compared, and ``payment`` omits the group."""

    line: int
    cells: Row
    values: Row
    payment: Row
    household: Row


class HouseholdPairs(NamedTuple):
    """The rows that ``left``, both versions of those that ``stayed``, and those that ``joined``."""

    left: list[HouseholdRow]
    stayed: list[tuple[HouseholdRow, HouseholdRow]]
    joined: list[HouseholdRow]

    @property
    def changed(self) -> list[tuple[HouseholdRow, HouseholdRow]]:
        """Return the households that stayed, and have other values."""
        return [(old, new) for old, new in self.stayed if old.values != new.values]


# Identical rows are paired first, so that namesakes and a household's several rows are not mixed up. A name
# in another group is taken for the same household only if everything else agrees.
_PAIRED_BY = tuple(map(attrgetter, ("values", "household", "payment")))


def compared_fields(schema: TableSchema) -> list[Field]:
    """Return the columns that an entry has: all but the running number."""
    numbering = schema.primary_key if has_running_number(schema, None) else ()
    return [field for field in schema.fields if field.name not in numbering]


def pair_households(before: TextTable, after: TextTable, schema: TableSchema) -> HouseholdPairs:
    """Return who left, stayed and joined between two lists that have the schema's headings."""
    fields = compared_fields(schema)
    old = list(_entries(before, fields))
    new = list(_entries(after, fields))
    pairs = []
    for key in _PAIRED_BY:
        waiting: dict[Row, deque[HouseholdRow]] = defaultdict(deque)
        for entry in old:
            waiting[key(entry)].append(entry)
        unpaired = []
        for entry in new:
            if candidates := waiting.get(key(entry)):
                pairs.append((candidates.popleft(), entry))
            else:
                unpaired.append(entry)
        old = sorted(entry for entries in waiting.values() for entry in entries)
        new = unpaired
    return HouseholdPairs(old, sorted(pairs, key=lambda pair: pair[1].line), new)


def _entries(table: TextTable, fields: Sequence[Field]) -> Iterator[HouseholdRow]:
    has_persons = any(field.role == "person" for field in fields)
    for line, row in zip(table.lines, table.rows(), strict=True):
        by_column = dict(zip(table.columns, row, strict=True))
        cells = tuple(by_column.get(field.name, "") for field in fields)
        values = tuple(map(_comparable, fields, cells))
        roles = [(field.role, value) for field, value in zip(fields, values, strict=True)]
        payment = tuple(value for role, value in roles if role != "group")
        household = tuple(value for role, value in roles if role in ("group", "person"))
        yield HouseholdRow(line, cells, values, payment, household if has_persons else values)


def _comparable(field: Field, text: str) -> str:
    if text and field.role == "person":
        return head_of(text)
    if field.role == "group":
        return group_of(text)
    return normalise_number(text) if field.is_numeric else text
