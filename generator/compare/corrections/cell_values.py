"""Formats the cells and headings that a correction quotes.

``offices`` are the village's public phone numbers, which are not hidden as personal data.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.text_table import is_number
from generator.core.language import _, pgettext, translate_term
from generator.core.language.translate import current_language
from generator.core.values.item import Field
from generator.read.formats.cells.units import money_factor


class ComparedValue(NamedTuple):
    """One line of a table of old and new values. ``column`` is "" if the row's name is enough."""

    row: str
    column: str
    before: str
    after: str


def value_text(text: str, column: str, fields: Mapping[str, Field], offices: frozenset[str]) -> str:
    """Format a cell for a sentence, hiding personal data."""
    text = redact_text(text, column, offices)
    field = fields.get(column)
    if current_language() and field is not None and text in field.constraints.get("enum", ()):
        return translate_term(text)
    if field is None or not field.unit or not is_number(text):
        return text or _("(empty)")
    return figure_text(Decimal(text), field.unit)


def figure_text(value: Decimal, unit: str) -> str:
    """Return a figure with its unit, and with decimals only if they are not zero: ¥1,850, but ¥304.50."""
    whole, _point, decimals = f"{value:,f}".partition(".")
    figure = f"{whole}.{decimals}" if decimals.strip("0") else whole
    # 元 is yuan.
    wording = pgettext("unspaced", "¥{figure}") if unit == "元" else pgettext("unspaced", "{figure} {unit}")
    return wording.format(figure=figure, unit=translate_term(unit, figure))


def values_text(
    texts: Sequence[str], column: str, fields: Mapping[str, Field], offices: frozenset[str]
) -> str:
    """Return a cell's values as old → new. A count names its unit once: 421 → 412 votes."""
    values = [value_text(text, column, fields, offices) for text in texts]
    field = fields.get(column)
    is_count = field is not None and field.type == "integer" and field.unit and not money_factor(field.unit)
    if is_count and all(redact_text(text, column, offices).isdecimal() for text in texts):
        values[:-1] = [f"{Decimal(text):,}" for text in texts[:-1]]
    return " → ".join(values)


def heading_text(column: str, offices: frozenset[str]) -> str:
    """Return the name of a column or a table, in the singular."""
    # The count "1" selects the singular of a term that is also a unit, such as "household".
    return column and translate_term(redact_text(column, "", offices), "1")
