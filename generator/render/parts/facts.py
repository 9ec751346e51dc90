"""Words some cells of a row as labelled plain text."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date

from generator.core.language import translate_term
from generator.core.values.item import Field, TableSchema
from generator.render.parts.number_text import day, in_unit


def facts_of(
    schema: TableSchema, record: Mapping[str, object], columns: Iterable[str]
) -> tuple[tuple[str, str], ...]:
    """Return label and text of each of ``columns`` that is filled in."""
    return tuple(
        (translate_term(name), _text(schema.field_named(name), record[name]))
        for name in columns
        if record.get(name) is not None
    )


def _text(field: Field, value: object) -> str:
    if isinstance(value, date):
        return day(value)
    if field.is_numeric:
        return in_unit(f"{value:,}", field.unit).strip()
    return translate_term(str(value)) if "enum" in field.constraints else str(value)
