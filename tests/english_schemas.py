"""Converts an item's schema to the plain English schemas in schemas/en/, which stock validators run."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import yaml

from generator.core.values.english_names import english_columns, english_name, english_word, offered_choice
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.read.documents.document_keys import main_list

_Json = dict[str, Any]
# Table Schema has no aliases. These are the headings of the manual and the sample where they differ from a
# column's English name. Each becomes a field, so a required column can have only one.
HEADINGS = {
    ("subsidy", "head_of_household"): ["name"],
    ("subsidy", "quantity"): ["quantity", "area_mu"],
    ("subsidy", "standard"): ["rate", "standard"],
    ("subsidy_totals", "number_of_households"): ["households", "number_of_households"],
    ("subsidy_totals", "number_of_people"): ["people", "number_of_people"],
    ("subsidy_totals", "standard"): ["rate", "standard"],
    ("election", "voted"): ["turnout", "voted"],
    ("village_rules", "article"): ["number", "article"],
    ("village_rules", "content"): ["text"],
}
# The manual's keys for a document's top-level fields, which are accepted beside their English names.
HEAD_KEYS = {
    "name": "title",
    "election_date": "date",
    "voted": "turnout",
    "ballots_issued": "issued",
    "ballots_returned": "returned",
    "valid_ballots": "valid",
    "spoilt_ballots": "invalid",
    "date_adopted": "adopted",
    "effective_date": "effective",
}
# A document needs its main list or one of these keys: winners without votes, or an amendment's edition.
_INSTEAD_OF_LIST = {"election": "winners", "village_rules": "amends"}
_LIMITS = ("maxLength", "minimum", "maximum")


def table_schema(item: DisclosureItem, english: Mapping[str, str]) -> str:
    """Return the Table Schema of an item's CSV files. That of a document describes its main list."""
    schema = item.parts[main_list(item.parts)] if item.is_document else item.schema
    fields = [_plain_field(field, name, schema) for name, field in _named_fields(item, schema)]
    if item.layout == "election":
        # A tally may have the counts of its round in further columns.
        (rounds,) = (part for part in item.parts.values() if part.short.in_head)
        counts = ((name, field) for name, field in _named_fields(item, rounds) if field.is_numeric)
        fields += (_plain_field(field, name, rounds) for name, field in counts)
    elif item.is_document:
        fields.append({"name": "status", "title": "Status", "type": "string"})
    descriptor = {
        "name": item.name,
        "title": english[item.title],
        "fieldsMatch": "superset",
        "fields": fields,
    }
    return _file_text(descriptor, "A plain Table Schema", item, english)


def json_schema(item: DisclosureItem, english: Mapping[str, str]) -> str:
    """Return the JSON Schema of an item's YAML documents, in the layout that the manual shows."""
    properties = {}
    for schema in (*(part for part in item.parts.values() if part.short.in_head), item.schema):
        for field in schema.fields:
            name = english_name(field.name)
            properties[name] = _json_value(field)
            if name in HEAD_KEYS:
                properties[HEAD_KEYS[name]] = {"$ref": f"#/properties/{name}"}
    main = main_list(item.parts)
    row = _json_row(item, item.parts[main])
    properties[english_name(main)] = {"type": "array", "minItems": 1, "items": row}
    descriptor = {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": english[item.title],
        "type": "object",
        "anyOf": [{"required": [key]} for key in (english_name(main), _INSTEAD_OF_LIST[item.name])],
        "properties": properties,
    }
    return _file_text(descriptor, "A JSON Schema for YAML files", item, english)


def _file_text(descriptor: _Json, kind: str, item: DisclosureItem, english: Mapping[str, str]) -> str:
    return (
        f"# {english[item.description]}.\n"
        f"# {kind}, generated from the shipped ../{item.name}.yaml. cunwu does not read it.\n"
    ) + yaml.safe_dump(descriptor, allow_unicode=True, sort_keys=False, default_flow_style=None, width=100)


def _named_fields(item: DisclosureItem, schema: TableSchema) -> list[tuple[str, Field]]:
    return [
        (heading, schema.field_named(column))
        for column, name in english_columns(schema).items()
        for heading in HEADINGS.get((item.name, name), [name])
    ]


def _is_required(field: Field, schema: TableSchema) -> bool:
    """Return whether a file must have a cell. cunwu fills in defaults, derived cells and row numbers."""
    if field.default or field.is_derived or field.name in schema.short.defaults:
        return False
    is_key = schema.primary_key == (field.name,)
    if is_key and (field.role == "number" or "pattern" in field.descriptor.get("constraints", {})):
        return False
    # Winners without votes are written under their own key.
    return field.is_required and (field.role == "votes" or field.name not in schema.short.may_lack)


def _plain_field(field: Field, name: str, schema: TableSchema) -> _Json:
    plain: _Json = {"name": name, "title": english_word(field.name), "type": field.type}
    if schema.is_rule_book and field.role == "number":
        # A CSV file may number its articles as 1.1 or 2a.
        return plain | {"type": "string"}
    constraints = dict(field.descriptor.get("constraints", {}))
    if not _is_required(field, schema):
        constraints.pop("required", None)
    if "enum" in constraints:
        constraints["enum"] = _english_choices(field)
    if "pattern" in constraints:
        # A pattern may also allow Chinese punctuation, which an English file does not use.
        constraints["pattern"] = "".join(filter(str.isascii, constraints["pattern"]))
    if constraints:
        plain["constraints"] = constraints
    return plain


def _english_choices(field: Field) -> list[str]:
    choices = field.descriptor["constraints"]["enum"]
    words = [
        *map(offered_choice, choices),
        *map(english_word, choices),
        *(text for text, _word in field.spellings),
    ]
    cases = (text for word in words if word.isascii() for text in (word.capitalize(), word, word.lower()))
    return list(dict.fromkeys(cases))


def _json_row(item: DisclosureItem, schema: TableSchema) -> _Json:
    fields = _named_fields(item, schema)
    row: _Json = {
        "type": "object",
        "required": [name for name, field in fields if _is_required(field, schema)],
        "properties": {name: _json_value(field) for name, field in fields},
    }
    if schema.is_rule_book:
        # An article may be only its text.
        row.update(type=["string", "object"], minLength=1)
    return row


def _json_value(field: Field) -> _Json:
    constraints = field.descriptor.get("constraints", {})
    value: _Json = {"title": english_word(field.name)}
    if "enum" in constraints:
        choices = _english_choices(field)
        # YAML reads the 2 in "round: 2" as a number.
        return value | {"enum": [int(choice) if choice.isdecimal() else choice for choice in choices]}
    if field.type == "date":
        return value | {"type": "string", "format": "date"}
    if field.is_numeric or field.role in ("text", "candidate"):
        value["type"] = field.type
    return value | {limit: int(constraints[limit]) for limit in _LIMITS if limit in constraints}
