"""Gives a ledger's item the currency and the optional cells that a village's mappings state.

These answers apply to all of the village's ledgers, because an imported file no longer has its sheet's
headings, and because one balance runs through all months.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.core.values.column_mapping import OPTIONAL_ROLES, ColumnMapping, shared_answers
from generator.core.values.item import DisclosureItem, Field, TableSchema

# Other caches are keyed by the identity of an item or schema, so each variant is made once. The original is
# kept beside it, so that its id is not reused.
_SCHEMAS: dict[tuple[int, str], tuple[TableSchema, TableSchema]] = {}
_ITEMS: dict[tuple[int, int], tuple[DisclosureItem, DisclosureItem]] = {}


def mapped_item(item: DisclosureItem, mappings: Sequence[ColumnMapping]) -> DisclosureItem:
    """Return ``item`` with its ``mapped_schema``."""
    schema = mapped_schema(item.schema, mappings)
    if schema is item.schema:
        return item
    key = (id(item), id(schema))
    if key not in _ITEMS:
        _ITEMS[key] = (item, replace(item, schema=schema))
    return _ITEMS[key][1]


def mapped_schema(schema: TableSchema, mappings: Sequence[ColumnMapping]) -> TableSchema:
    """Return a ledger's schema as ``mappings`` amend it; the same object if they change nothing."""
    answers = shared_answers(mappings) if mappings and schema.name_of("income") else None
    if answers is None:
        return schema
    key = (id(schema), answers.digest)
    if key not in _SCHEMAS:
        fields = tuple(_mapped_field(field, answers) for field in schema.fields)
        _SCHEMAS[key] = (schema, schema if fields == schema.fields else replace(schema, fields=fields))
    return _SCHEMAS[key][1]


def _mapped_field(field: Field, answers: ColumnMapping) -> Field:
    if answers.currency and field.holds_money:
        is_yuan = answers.currency == "CNY"
        return replace(field, unit="元" if is_yuan else answers.currency, is_foreign_money=not is_yuan)
    if field.is_required and field.role in map(OPTIONAL_ROLES.get, answers.optional):
        stated = {**field.descriptor.get("constraints", {}), "required": False}
        return replace(
            field,
            descriptor={**field.descriptor, "constraints": stated},
            constraints={**field.constraints, "required": False},
            is_waived=True,
        )
    return field
