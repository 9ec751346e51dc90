"""Rejects regular expressions in schemas that could backtrack catastrophically.

The argument of a repeat is (least, most, pattern), that of a "BRANCH" is (None, alternatives), and that of
a "SUBPATTERN" ends with its pattern. "IN" is a character class, and "AT" is an anchor. Sets of characters
are compared on a sample, the ``alphabet``.
"""

from __future__ import annotations

import re
import string
from collections.abc import Iterator, Sequence
from importlib import import_module
from typing import Any

from generator.core.config.catalogue.regex_words import is_unambiguous_choice
from generator.core.language import _

# Python's own regex parser, which returns a tree of (name, argument).
_parser: Any = import_module("re._parser")
_REPEATS = frozenset(("MAX_REPEAT", "MIN_REPEAT"))
_LEAVES = frozenset(("LITERAL", "NOT_LITERAL", "IN", "ANY"))
# Two adjacent repeats that are bounded below this count backtrack quickly enough.
_LONG_REPEAT = 100
_SAMPLE_CHARS = string.printable + "中村〔〕（）、，。·—０Ａａ"


def pattern_problem(pattern: str) -> str:
    """Return why ``pattern`` is not allowed in a schema, or "" if it is."""
    try:
        re.compile(pattern)
    except re.error:
        return _("Not a regular expression")
    if is_quick(pattern):
        return ""
    return _("this regular expression is very slow on some input; simplify it by removing nested repetition")


def is_quick(pattern: str) -> bool:
    """Return whether the valid regular expression ``pattern`` matches any text quickly.

    Three forms take exponential or high polynomial time and are refused: lookarounds and backreferences; a
    repeated group that can divide the same text in several ways, as in ``(a+)+``; and two long
    repeats of the same characters, as in ``a+a+``.
    """
    tree = _parser.parse(pattern)
    alphabet = frozenset(_SAMPLE_CHARS + pattern)
    try:
        return _is_quick(_without_open_end(_items(tree)), alphabet)
    except _UnknownPatternError:
        return False


class _UnknownPatternError(Exception):
    pass


def _items(tree: Any) -> list[tuple[str, Any]]:
    """Return the parts of a sequence, with groups flattened and anchors left out."""
    items: list[tuple[str, Any]] = []
    for code, argument in tree:
        name = str(code)
        if name == "SUBPATTERN":
            items += _items(argument[3])
        elif name in _REPEATS or name in _LEAVES or name == "BRANCH":
            items.append((name, argument))
        elif name != "AT":
            raise _UnknownPatternError
    return items


def _without_open_end(items: list[tuple[str, Any]]) -> list[tuple[str, Any]]:
    """Drop a final ``.*``, which takes the rest of a line at once, wherever the parts before it end."""
    if items and items[-1][0] in _REPEATS:
        _least, most, inner = items[-1][1]
        if most == _parser.MAXREPEAT and _items(inner) == [("ANY", None)]:
            return items[:-1]
    return items


def _is_quick(items: Sequence[tuple[str, Any]], alphabet: frozenset[str]) -> bool:
    previous_repeat: frozenset[str] | None = None
    for name, argument in items:
        if name == "BRANCH":
            if not all(_is_quick(_items(branch), alphabet) for branch in argument[1]):
                return False
        elif name in _REPEATS:
            inner = _items(argument[2])
            is_simple = int(argument[1]) <= 1 or _is_plain(inner) or _has_distinct_start(inner, alphabet)
            if not is_simple and not is_unambiguous_choice(argument[2]):
                return False
            if not _is_quick(inner, alphabet):
                return False
        chars = _chars([(name, argument)], alphabet)
        if name in _REPEATS and int(argument[1]) >= _LONG_REPEAT:
            inner = _items(argument[2])
            start = (
                _chars(inner[:1], alphabet)
                if _has_distinct_start(inner, alphabet) and len(inner) > 1
                else chars
            )
            if previous_repeat is not None and previous_repeat & start:
                return False
            previous_repeat = chars
        elif (
            previous_repeat is not None and not previous_repeat & chars and not _may_be_empty(name, argument)
        ):
            previous_repeat = None
    return True


def _is_plain(items: Sequence[tuple[str, Any]]) -> bool:
    """Return whether nothing varies within a part that is repeated."""
    return all(name in _LEAVES for name, _argument in items)


def _has_distinct_start(items: Sequence[tuple[str, Any]], alphabet: frozenset[str]) -> bool:
    """Return whether a part begins with a character that occurs nowhere else in it."""
    if not items or items[0][0] not in _LEAVES:
        return False
    return not _chars(items[:1], alphabet) & _chars(items[1:], alphabet)


def _may_be_empty(name: str, argument: Any) -> bool:
    if name == "BRANCH":
        return True
    return name in _REPEATS and int(argument[0]) == 0


def _chars(items: Sequence[tuple[str, Any]], alphabet: frozenset[str]) -> frozenset[str]:
    return frozenset(char for name, argument in items for char in _chars_of(name, argument, alphabet))


def _chars_of(name: str, argument: Any, alphabet: frozenset[str]) -> Iterator[str]:
    if name == "BRANCH":
        for branch in argument[1]:
            yield from _chars(_items(branch), alphabet)
    elif name in _REPEATS:
        yield from _chars(_items(argument[2]), alphabet)
    elif name == "ANY":
        yield from alphabet
    elif name == "LITERAL":
        yield chr(argument)
    elif name == "NOT_LITERAL":
        yield from alphabet - {chr(argument)}
    else:
        is_negated = str(argument[0][0]) == "NEGATE"
        parts = argument[is_negated:]
        matched = {char for code, value in parts for char in _class_members(code, value, alphabet)}
        yield from alphabet - matched if is_negated else matched


def _class_members(code: Any, argument: Any, alphabet: frozenset[str]) -> frozenset[str]:
    """Return the characters of ``alphabet`` that one part of a character class matches."""
    name = str(code)
    if name == "LITERAL":
        return alphabet & {chr(argument)}
    if name == "RANGE":
        first, last = map(chr, argument)
        return frozenset(char for char in alphabet if first <= char <= last)
    kind = str(argument).removeprefix("CATEGORY_")
    short = {"DIGIT": r"\d", "SPACE": r"\s", "WORD": r"\w"}.get(kind.removeprefix("NOT_"))
    if short is None:
        raise _UnknownPatternError
    matched = frozenset(re.findall(short, "".join(alphabet)))
    return alphabet - matched if kind.startswith("NOT_") else matched
