"""Tells which names the readers of a page can read, so that the page can lead with those."""

from __future__ import annotations

from generator.core.config.settings import Settings
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language
from generator.core.values.item import TableSchema
from generator.core.values.names import Names, names_in


def is_in_page_language(name: str) -> bool:
    """Return whether a name is in Latin letters on an English page, or in another script on any other."""
    return name.isascii() == is_english_page()


def is_english_page() -> bool:
    """Return whether the page that is being made is in English."""
    language = current_language()
    return language is not None and language.code == ENGLISH


def is_english_throughout(county_language: str) -> bool:
    """Return whether the page and its county are both English, so that its readers type no Chinese."""
    return county_language == ENGLISH and is_english_page()


def is_english_only(settings: Settings) -> bool:
    """Return whether an English county's site has no edition in another language."""
    return settings.language == ENGLISH and settings.languages == (ENGLISH,)


def page_names(schema: TableSchema | None = None) -> Names:
    """Return the names of columns and choices in the language of the page that is being made."""
    return names_in(ENGLISH if is_english_page() else "", schema)
