"""Cells: typed values as people read them."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator.core.values.item import Field
from generator.render.parts.html_tables import format_cell, format_column


def field(kind: str, **more) -> Field:
    return Field("列", kind, {}, **more)


@pytest.mark.parametrize(
    ("column", "value", "text"),
    [
        (field("number", step=Decimal("0.01")), Decimal("18000"), "18,000.00"),
        (field("number", step=Decimal("0.5")), Decimal("2.5"), "2.5"),
        (field("number", step=Decimal("1")), Decimal("1234"), "1,234"),
        (field("number"), Decimal("1234.5000"), "1,234.5000"),
        (field("number", step=Decimal("0.01")), Decimal("-72"), "-72.00"),
        (field("integer", unit="人"), 1812, "1,812"),
        (field("integer"), 2026, "2026"),
        (field("date"), date(2026, 9, 3), "2026年9月3日"),
        (field("string"), "记-001", "记-001"),
        (field("string"), None, ""),
        (field("number"), None, ""),
    ],
)
def test_a_cell_is_shown_as_its_column_says(column, value, text):
    assert format_cell(column, value) == text
    assert format_column(column, [value]) == [text]


@pytest.mark.parametrize("texts", [["1234.50", "", "999999.99", "0.00"], ["123.45"], ["1000000.00", "7"]])
def test_numbers_with_all_their_places_have_thousands_marks(texts):
    values = [Decimal(text) if text else None for text in texts]

    cells = format_column(field("number", step=Decimal("0.01")), values, texts)

    assert cells == ["" if value is None else f"{value:,.2f}" for value in values]


def test_an_unreadable_number_is_not_printed():
    assert format_column(field("number"), [None, Decimal(2)], ["1", "2"]) == ["", "2"]
