"""Labels the amounts of a published table that turned out to be in another currency."""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.table import Table
from generator.read.formats.money.currencies import currency_code


def in_stated_currency(table: Table) -> Table:
    """Return ``table`` with its ``other_currency``, if it has one, as the unit of its money."""
    if not table.money.other_currency:
        return table
    unit = currency_code(table.money.other_currency) or table.money.other_currency
    fields = tuple(
        replace(field, unit=unit, is_foreign_money=True) if field.holds_money else field
        for field in table.schema.fields
    )
    return replace(table, schema=replace(table.schema, fields=fields))
