"""The word lists of ``words.txt``, and the words of a text."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex

_LETTER = "[A-Za-zÀ-ÖØ-öø-ɏḀ-ỿ]"
_WORD = lazy_regex(
    rf"(?P<word>(?:[OD]['’])?{_LETTER}++|[0-9]++(?:[.,][0-9]++)*)(?P<possessive>['’][sS](?!{_LETTER}))?"
)
# A file's name has hyphens or underscores in the place of spaces.
_JOINT = lazy_regex(r"[ \t\u00a0]*+(?:\r?\n[ \t]*+)?|[-_\u2010\u2011]")
# Maps ASCII letters to lower case, and all other bytes to spaces.
_ONLY_LETTERS = bytes(code | 32 if bytes([code]).isalpha() else 32 for code in range(256))


class Word(NamedTuple):
    """A word or number of a text."""

    text: str  # in lower case
    start: int
    end: int
    gap: str  # the text between the previous word and this one
    is_joined: bool  # whether no punctuation separates it from the previous word
    is_capitalised: bool
    is_in_capitals: bool
    is_possessive: bool


def words_of(text: str) -> list[Word]:
    """Return the words in Latin letters, and the numbers. A word in capitals is not ``is_capitalised``."""
    words: list[Word] = []
    end = 0
    for match in _WORD.finditer(text):
        written = match["word"]
        gap = text[end : match.start()]
        is_in_capitals = len(written) > 1 and written.isupper()
        word = Word(
            written.lower(),
            match.start(),
            match.end("word"),
            gap,
            is_joined=bool(words) and _JOINT.fullmatch(gap) is not None,
            is_capitalised=written[0].isupper() and not is_in_capitals,
            is_in_capitals=is_in_capitals,
            is_possessive=match["possessive"] is not None,
        )
        words.append(word)
        end = match.end()
    return words


@lru_cache(maxsize=8)
def distinct_words(text: str) -> frozenset[str]:
    """Return the runs of ASCII letters in lower case. This is fast enough for a whole file."""
    letters = text.encode("ascii", "replace").translate(_ONLY_LETTERS)
    return frozenset(letters.decode().split())


@cache
def listed(section: str) -> frozenset[str]:
    """Return the entries of one section of ``words.txt``."""
    lines = (line for line in _sections()[section].splitlines() if not line.startswith("#"))
    entries = " ".join(lines).split(",")
    return frozenset(map(str.strip, entries))


def is_listed(word: str, section: str) -> bool:
    """Return whether a section has a word, or its singular."""
    entries = listed(section)
    return word in entries or word.removesuffix("s") in entries


@cache
def _sections() -> Mapping[str, str]:
    text = Path(__file__).with_suffix(".txt").read_text(encoding="utf-8")
    sections: dict[str, str] = {}
    for block in text.split("\n[")[1:]:
        names, _bracket, entries = block.partition("]\n")
        for name in names.split(", "):
            sections[name] = f"{sections[name]}\n,{entries}" if name in sections else entries
    return sections
