"""Chooses the language of stored text: commit messages, notes, reasons and roles.

Stored text is English in an English county, and simplified Chinese in every other. It never follows --lang,
or the language in which somebody reads the desk.
"""

from __future__ import annotations

from contextlib import AbstractContextManager
from pathlib import Path

from generator.core.config.staff_language import staff_language
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language, translate_again, use_language


def county_language(root: Path, setting: str = "") -> AbstractContextManager[None]:
    """Within the block, word messages as the county at ``root`` stores them.

    Give the county's language ``setting`` if its settings are not in ``root``. Only word text in the block:
    an error that is raised there would not be in the user's language.
    """
    if (setting or staff_language(root)) != ENGLISH:
        return use_language(None)
    from generator.core.config.translations import load_language

    return use_language(load_language(root, ENGLISH))


def in_county_language(root: Path, message: str) -> str:
    """Return a message that was made outside ``county_language``, as the county at ``root`` stores it."""
    with county_language(root):
        if current_language() is None:
            return str(message)
        return str(translate_again(message))
