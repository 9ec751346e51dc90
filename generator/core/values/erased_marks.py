"""The marks that a purge leaves in place of a value. A county writes one of them, and reads both."""

from __future__ import annotations

from generator.core.language import stored_word
from generator.core.language.languages import ENGLISH

ERASED = stored_word("【已清除】", "(erased)")
# Square brackets would begin a list in YAML.
ENGLISH_ERASED = "(erased)"


def erased_mark(language: str) -> str:
    """Return the mark that a purge writes in a county with this ``language`` setting."""
    return ENGLISH_ERASED if language == ENGLISH else ERASED


def has_erased_mark(text: str) -> bool:
    """Return whether a purge has erased all or part of ``text``."""
    return ERASED in text or ENGLISH_ERASED in text


def split_at_erased_marks(text: str) -> list[str]:
    """Return the parts of ``text`` before, between and after its erased values."""
    return text.replace(ENGLISH_ERASED, ERASED).split(ERASED)
