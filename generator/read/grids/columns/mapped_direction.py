"""The direction that a mapping gives to a ledger's single amount column."""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TableSchema
from generator.read.formats.cells.header_names import SINGLE_AMOUNT, Vocabulary


def direction_of(mapping: ColumnMapping, schema: TableSchema) -> str:
    """Return "income" or "expense" if only ``mapping`` says which way the amounts run, and otherwise ""."""
    vocabulary = Vocabulary(schema, mapping.columns)
    fields = filter(None, map(vocabulary.field_called, mapping.headings))
    money = [field for field in fields if field.role in ("income", "expense", "balance")]
    if len(money) != 1 or money[0].role == "balance":
        return ""
    return str(money[0].role) if money[0].name in mapping.columns.values() else ""


def without_direction(mapping: ColumnMapping, schema: TableSchema) -> ColumnMapping:
    """Return a mapping that leaves the direction of its single amount to each sheet."""
    direction = direction_of(mapping, schema)
    if not direction:
        return mapping
    side = schema.name_of(direction)
    columns = {heading: SINGLE_AMOUNT if name == side else name for heading, name in mapping.columns.items()}
    return replace(mapping, columns=columns)


def contradicts(mapping: ColumnMapping, saved: ColumnMapping, schema: TableSchema) -> bool:
    """Return whether ``mapping`` gives the single amount of ``saved`` a direction that it does not have."""
    direction = direction_of(mapping, schema)
    has_single_amount = SINGLE_AMOUNT in without_direction(saved, schema).columns.values()
    return bool(direction) and has_single_amount and direction != direction_of(saved, schema)
