"""Describes a table as a plain Table Schema, with the names that its download has."""

from __future__ import annotations

import json
from dataclasses import replace
from functools import lru_cache
from typing import Any

from generator.core.language import translate_term
from generator.core.values.english_examples import english_example
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.names import Names, names_in
from generator.core.values.table import Table
from generator.read.tables.frictionless_adapter import table_schema_descriptor

_SCHEMA_JSON: dict[tuple[int, tuple[str, ...], str], tuple[TableSchema, str]] = {}


def schema_text(schema: object) -> str:
    """Return a Table Schema as compact JSON."""
    return json.dumps(schema, ensure_ascii=False, separators=(",", ":"))


def schema_of(table: Table, language: str) -> str:
    """Return the Table Schema of a table's download in ``language``, as JSON."""
    schema = table.schema
    header = tuple(table.texts)
    # Keyed by identity, with the schema kept alive beside it: schemas live as long as the process.
    key = (id(schema), header, language)
    cached = _SCHEMA_JSON.get(key)
    if cached is None or cached[0] is not schema:
        descriptor = _descriptor(
            replace(schema, fields=schema.columns_of(header)), names_in(language, schema)
        )
        cached = _SCHEMA_JSON[key] = (schema, schema_text(descriptor))
    if unknown := table.unknown_columns:
        optional = map(names_in(language, schema).column, (*unknown, *schema.short.may_lack))
        return _with_optional(cached[1], tuple(optional))
    return cached[1]


def item_descriptor(item: DisclosureItem, language: str) -> dict[str, object]:
    """Return the schema of a whole item, its parts included, for the data dictionary."""
    names = names_in(language, item.schema)
    title = translate_term(item.title) if names.is_english else item.title
    descriptor: dict[str, object] = {"name": item.name, "title": title, **_descriptor(item.schema, names)}
    if item.parts:
        descriptor["parts"] = {
            names_in(language).column(part): _descriptor(schema, names_in(language, schema))
            for part, schema in item.parts.items()
        }
    return descriptor


def _descriptor(schema: TableSchema, names: Names) -> dict[str, Any]:
    """Return the descriptor of a table that is written with ``names``."""
    descriptor = table_schema_descriptor(schema)
    if not names.is_english:
        return descriptor
    descriptor["fields"] = [_english_field(field, names) for field in schema.fields]
    if schema.primary_key:
        descriptor["primaryKey"] = [names.column(name) for name in schema.primary_key]
    return descriptor


def _english_field(field: Field, names: Names) -> dict[str, Any]:
    """Return a field's descriptor with English names. Its notes are in the current language."""
    descriptor = {**field.descriptor, "name": names.column(field.name)}
    for key in ("title", "description", "unit"):
        if key in descriptor:
            descriptor[key] = translate_term(descriptor[key])
    for key in ("trueValues", "falseValues"):
        if key in descriptor:
            descriptor[key] = [names.cell(field.name, word) for word in descriptor[key]]
    if "constraints" in descriptor:
        descriptor["constraints"] = _english_constraints(field, names)
    if "example" in descriptor:
        descriptor["example"] = english_example(names.cell(field.name, field.example))
        if not descriptor["example"]:
            del descriptor["example"]
    return descriptor


def _english_constraints(field: Field, names: Names) -> dict[str, Any]:
    constraints = dict(field.descriptor["constraints"])
    if "enum" in constraints:
        constraints["enum"] = [names.cell(field.name, word) for word in constraints["enum"]]
    choices = (*field.constraints.get("enum", ()), field.default)
    if any(names.cell(field.name, word) != word for word in choices):
        # These limits were set for the schema's own words, and the English names need not meet them.
        for key in ("minLength", "maxLength", "pattern"):
            constraints.pop(key, None)
    if not constraints.get("pattern", "").isascii():
        # Like a Chinese example, such a pattern tells a reader of English nothing.
        del constraints["pattern"]
    return constraints


@lru_cache(maxsize=256)
def _with_optional(schema_json: str, names: tuple[str, ...]) -> str:
    """Return a Table Schema in which the columns ``names`` are not required."""
    descriptor = json.loads(schema_json)
    for field in descriptor["fields"]:
        if field["name"] in names:
            field.get("constraints", {}).pop("required", None)
    return schema_text(descriptor)
