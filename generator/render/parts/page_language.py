"""Tells which names the readers of a page can read, so that the page can lead with those."""

from __future__ import annotations

from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language


def is_in_page_language(name: str) -> bool:
    """Return whether a name is in Latin letters on an English page, or in another script on any other."""
    return name.isascii() == is_english_page()


def is_english_page() -> bool:
    """Return whether the page that is being made is in English."""
    language = current_language()
    return language is not None and language.code == ENGLISH
