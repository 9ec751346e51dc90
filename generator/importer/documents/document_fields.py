"""Normalises typed or pasted field values into the form that a document's file stores."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from generator.core.values.item import DisclosureItem, Field
from generator.read.documents.document_yaml import field_name, rows_of, tidy_text
from generator.read.formats.cells.amounts import is_plain_decimal, read_amount, written
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.normalise_label import normalise_label

# A field that allows at most this many characters is a single line.
_ONE_LINE_LENGTH = 200


def tidy_fields(item: DisclosureItem, typed: Mapping[str, str]) -> dict[str, str]:
    """Return the normalised fields of a document, without empty fields and empty rows.

    An invalid date, number or enum value stays as it was typed, so that the check reports it.
    """
    fields = {}
    for field in item.schema.fields:
        text = tidy_cell(field, typed.get(field.name, ""))
        if text:
            fields[field.name] = text
    for list_name, schema in item.parts.items():
        numbered = next((column.name for column in schema.fields if column.role == "number"), None)
        last = 0
        for number, row in enumerate(rows_of(typed, list_name)):
            cells = {column.name: tidy_cell(column, row.get(column.name, "")) for column in schema.fields}
            if numbered and not cells[numbered] and any(cells.values()):
                cells[numbered] = str(last + 1)
            last = int(cells[numbered]) if numbered and cells[numbered].isdecimal() else last + 1
            fields |= {field_name(list_name, number, name): text for name, text in cells.items() if text}
    return fields


def with_fields(
    item: DisclosureItem, typed: Mapping[str, str], recognised: Mapping[str, str]
) -> dict[str, str]:
    """Return the ``typed`` fields with gaps filled from ``recognised``; new rows and text are appended."""
    fields = {**{field.name: recognised.get(field.name, "") for field in item.schema.fields}, **typed}
    for column in item.schema.fields:
        old = typed.get(column.name, "")
        new = recognised.get(column.name, "")
        if column.role == "text" and old and new not in old:
            fields[column.name] = f"{old}\n{new}"
    for list_name in item.parts:
        typed_rows = rows_of(typed, list_name)
        added = [row for row in rows_of(recognised, list_name) if row not in typed_rows]
        for number, row in enumerate(added, start=len(typed_rows)):
            fields |= {field_name(list_name, number, name): text for name, text in row.items()}
    return {name: text for name, text in fields.items() if text}


def tidy_cell(field: Field, text: str) -> str:
    """Return ``text`` normalised for the field's type, or unchanged where it does not parse."""
    text = tidy_text(text)
    if not is_long(field):
        text = " ".join(text.split("\n"))
    if field.type == "date" and text:
        try:
            return read_day(text, None).isoformat()
        except ValueError:
            return text
    if field.is_numeric and text and not is_plain_decimal(text):
        plain = normalise_label(text).removesuffix(field.unit or "\n")
        amount = read_amount(plain)
        return (written(amount.number, field) if amount else None) or text
    if "enum" in field.constraints:
        return next((str(word) for word in field.constraints["enum"] if normalise_label(text) == word), text)
    return text


def is_long(field: Field) -> bool:
    """Return whether a field holds a text of several lines."""
    if field.type != "string" or "enum" in field.constraints:
        return False
    return field.role == "text" or int(field.constraints.get("maxLength", 0)) > _ONE_LINE_LENGTH


def day_of(item: DisclosureItem, fields: Mapping[str, str]) -> date | None:
    """Return the day by which a document is filed, None while it is not filled in."""
    name = item.schema.name_of("date")
    try:
        return date.fromisoformat(fields.get(name or "", ""))
    except ValueError:
        return None
