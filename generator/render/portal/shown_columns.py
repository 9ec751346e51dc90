"""A column's name, example and other headings, as the dictionary and the filing guides show them."""

from __future__ import annotations

from generator.core.language import translate_term
from generator.core.values.english_examples import english_example
from generator.core.values.item import Field, TableSchema
from generator.render.parts.page_language import is_english_page, page_names


def shown_name(field: Field, schema: TableSchema) -> str:
    """Return a column's name. An English page gives the heading that files and downloads have."""
    name = page_names(schema).column(field.name)
    return translate_term(name) if name == field.name else name


def shown_example(field: Field, schema: TableSchema, example: str) -> str:
    """Return an ``example`` of a column's cell. An English page has no example that is only in Chinese."""
    if not is_english_page():
        return example
    return english_example(page_names(schema).cell(field.name, example))


def shown_aliases(field: Field) -> list[str]:
    """Return the other headings that a column accepts. An English page lists only the English ones."""
    return [alias for alias in field.aliases if alias.isascii() or not is_english_page()]
