"""Measures text in the columns of a terminal."""

from __future__ import annotations

import unicodedata


def text_width(text: str) -> int:
    """Return the number of columns that ``text`` takes; a Chinese character takes two."""
    if text.isascii():
        return len(text)
    letters = (char for char in text if unicodedata.category(char) != "Mn")
    return sum(2 if unicodedata.east_asian_width(char) in "WF" else 1 for char in letters)
