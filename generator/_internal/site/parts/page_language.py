"""Tells which names the readers of a page can read, so that the page can lead with those."""

from __future__ import annotations

from generator._internal.messages.languages import ENGLISH
from generator._internal.messages.translate import current_language


def is_in_page_language(name: str) -> bool:
    """Return whether a name is in Latin letters on an English page, or in another script on any other."""
    language = current_language()
    return name.isascii() == (language is not None and language.code == ENGLISH)
