"""Gives English text the punctuation of English."""

from __future__ import annotations

# "Narrow" marks are the ASCII ones, as opposed to the full-width marks of Chinese.
_NARROW_MARKS = str.maketrans({"：": ": ", "；": "; ", "、": ", "})


def is_without_chinese(text: str) -> bool:
    """Return whether all the letters of a text are ASCII. A dash or a currency sign may be any."""
    return all(letter.isascii() for letter in text if letter.isalpha())


def with_narrow_marks(text: str) -> str:
    """Return a note with narrow punctuation, if all of its words are English.

    The readers of documents join the parts of a note with full-width marks, whatever the file's language.
    """
    return text.translate(_NARROW_MARKS) if is_without_chinese(text) else text
