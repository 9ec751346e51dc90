"""Finds the people of a list in other texts, such as a remark or the name of a scheme."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable

# A Latin name is found only as a whole word, so that "Li" is not found in "relief".
_LATIN = "a-zA-ZÀ-ɏ"


def letters_of(text: str) -> str:
    """Return the letters of ``text`` in lower case, which all spellings of one name have in common."""
    return "".join(filter(str.isalpha, unicodedata.normalize("NFKC", text))).casefold()


def name_pattern(name: str) -> str:
    """Return a pattern that matches ``name`` with any spaces or punctuation between its characters."""
    characters = [re.escape(character) for character in name if character.isalnum()]
    pattern = r"[\W_]{0,3}".join(characters)
    if re.search(f"[{_LATIN}]", name):
        return f"(?<![{_LATIN}]){pattern}(?![{_LATIN}])"
    return pattern


def mentions_any(text: str, names: Iterable[str]) -> bool:
    """Return whether ``text`` contains one of ``names``, in any case and spacing."""
    letters = letters_of(text)
    candidates = (name for name in names if letters_of(name) and letters_of(name) in letters)
    return any(re.search(name_pattern(name), text, re.IGNORECASE) for name in candidates)
