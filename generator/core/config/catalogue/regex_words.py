"""Recognises a repeated choice of words in a regular expression, such as ``(,(red|green))*``.

The "tree" comes from Python's own parser; ``regex_safety`` describes its nodes.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import permutations
from typing import Any

_MOST_WORDS = 500
_LONGEST_WORD = 200
# Stands for the dot of a pattern, which matches any character.
_ANY = "\0"


def is_unambiguous_choice(tree: Any) -> bool:
    """Return whether a parsed pattern matches a few fixed words, whose sequences split in only one way.

    Repeating such a pattern cannot cause exponential backtracking. This is the Sardinas-Patterson test.
    """
    words = _words(tree)
    if not words or "" in words:
        return False
    seen: set[str] = set()
    rests = {word[len(start) :] for word, start in permutations(words, 2) if _may_begin(word, start)}
    while rests:
        seen |= rests
        if len(seen) > _MOST_WORDS or "" in rests:
            return False
        rests = (_rests(words, rests) | _rests(rests, words)) - seen
    return True


def _rests(words: Iterable[str], starts: Iterable[str]) -> set[str]:
    """Return what remains of each word after each of the ``starts`` with which it begins."""
    return {word[len(start) :] for word in words for start in starts if _may_begin(word, start)}


def _may_begin(word: str, start: str) -> bool:
    if len(start) > len(word):
        return False
    return all(letter == other or _ANY in (letter, other) for letter, other in zip(word, start, strict=False))


def _words(tree: Any) -> list[str]:
    """Return one text for each way in which a parsed pattern can match; none if there are too many."""
    words = [""]
    for code, argument in tree:
        endings = _words_of_part(str(code), argument)
        if len(words) * len(endings) > _MOST_WORDS:
            return []
        words = [word + ending for word in words for ending in endings]
    return words if all(len(word) <= _LONGEST_WORD for word in words) else []


def _words_of_part(name: str, argument: Any) -> list[str]:
    match name:
        case "LITERAL":
            # The pattern may ignore case, and then "a" and "A" are two ways to match the same text.
            return [chr(argument).upper().casefold()[0]]
        case "ANY":
            return [_ANY]
        case "AT":
            return [""]
        case "SUBPATTERN":
            return _words(argument[3])
        case "BRANCH":
            choices = [_words(branch) for branch in argument[1]]
        case "IN":
            choices = [_words([member]) for member in argument]
        case "MAX_REPEAT" if argument[:2] == (0, 1):
            choices = [[""], _words(argument[2])]
        case _:
            return []
    return [word for choice in choices for word in choice] if all(choices) else []
