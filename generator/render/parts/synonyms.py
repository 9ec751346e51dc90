"""The synonyms that search treats as equal in any sentence.

Each line of search/synonyms.txt lists words of one meaning. A "marked" line begins with a sign instead of a
word.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

_SOURCE = Path(__file__).parents[1] / "search" / "synonyms.txt"
_COMMENT = "#"


def synonym_lines() -> list[str]:
    """Return the lines of the list, with their marks."""
    return [line for line in _SOURCE.read_text(encoding="utf-8").splitlines() if line[0] != _COMMENT]


@cache
def _names() -> tuple[dict[str, list[str]], re.Pattern[str]]:
    """Return each word's line of synonyms, and a pattern for the words. Marked lines are left out."""
    lines = (
        [word for word in line.split() if len(word) > 1] for line in synonym_lines() if line[0].isalpha()
    )
    names = {word: words for words in lines for word in words}
    return names, re.compile("|".join(sorted(names, key=len, reverse=True)))


def in_plain_words(text: str) -> str:
    """Return ``text`` with each synonym replaced by the first word of its line: 书记 for 村支书."""
    names, pattern = _names()
    return pattern.sub(lambda match: names[match[0]][0], text)
