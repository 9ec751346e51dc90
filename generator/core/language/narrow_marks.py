"""Gives English text the punctuation of English."""

from __future__ import annotations

import re

# "Narrow" marks are the ASCII ones, as opposed to the full-width marks of Chinese.
_NARROW_MARKS = str.maketrans({"：": ": ", "；": "; ", "、": ", "})
_WIDE_MARK = re.compile("[：；、]")


def is_without_chinese(text: str) -> bool:
    """Return whether all the letters of a text are ASCII. A dash or a currency sign may be any."""
    return all(letter.isascii() for letter in text if letter.isalpha())


def with_narrow_marks(text: str) -> str:
    """Return a text with narrow punctuation in each line whose words are all English.

    The readers of documents join values with full-width marks, whatever the file's language.
    """
    if not _WIDE_MARK.search(text):
        return text
    narrowed = "\n".join(map(_narrow_line, text.split("\n")))
    # An unchanged text may be a lazy message, which must keep its template.
    return text if narrowed == text else narrowed


def _narrow_line(line: str) -> str:
    is_english = is_without_chinese(line) and any(map(str.isalpha, line))
    return line.translate(_NARROW_MARKS).rstrip() if is_english else line
