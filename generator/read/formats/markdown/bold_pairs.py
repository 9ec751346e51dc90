"""Decides which runs of asterisks in a paragraph enclose bold text, and which mask a name or a number.

One run alone cannot show this: in 关于**卫生**的 and 王**和李**, the first run follows a surname. So the
runs are paired in the way that leaves the fewest of them unexplained.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from enum import Enum, auto
from unicodedata import category

from generator.core.values.surnames import SURNAMES

_RUNS = (re.compile(r"(?<![*\\])\*\*(?!\*)"), re.compile(r"(?<![*\\])\*\*\*(?!\*)"))
_CLAUSE_ENDS = "，。；！？\n"
_PAUSES = f"{_CLAUSE_ENDS}、：,.;:!?"
# The Unicode categories of brackets and quotation marks.
_OPENING = ("Ps", "Pi")
_CLOSING = ("Pe", "Pf")
# How unlikely each reading is. Two masks are more likely than a doubtful pair, and lose a tie with any other.
_BRACKETED_PAIR_COST = 0
_MASK_COST = 1
_PAIR_COST = 2
_DOUBTFUL_PAIR_COST = 4
_STRAY_COST = 10


class AsteriskRole(Enum):
    """What a run of asterisks does."""

    OPENS = auto()
    CLOSES = auto()
    MASKS = auto()


def bold_roles(text: str) -> dict[int, AsteriskRole]:
    """Return the roles of the runs of two or three asterisks by position. A run that has none is left out."""
    roles: dict[int, AsteriskRole] = {}
    for pattern in _RUNS:
        roles |= _likeliest_roles(text, list(pattern.finditer(text)))
    return roles


def _likeliest_roles(text: str, runs: Sequence[re.Match[str]]) -> dict[int, AsteriskRole]:
    openers = _openers(text, runs)
    roles = {}
    index = 0
    while index < len(runs):
        run = runs[index]
        if index in openers:
            roles[run.start()] = AsteriskRole.OPENS
            roles[runs[index + 1].start()] = AsteriskRole.CLOSES
            index += 1
        elif _masked_kind(text, run):
            roles[run.start()] = AsteriskRole.MASKS
        index += 1
    return roles


def _openers(text: str, runs: Sequence[re.Match[str]]) -> set[int]:
    """Return the indexes of the runs that are best paired with the next, unless they close a pair."""
    # Each entry is the cost of the best reading of the runs from its index on.
    costs = [0] * (len(runs) + 1)
    openers = set()
    for index in reversed(range(len(runs))):
        run = runs[index]
        costs[index] = costs[index + 1] + (_MASK_COST if _masked_kind(text, run) else _STRAY_COST)
        if index + 1 == len(runs) or not _can_enclose(text, run, runs[index + 1]):
            continue
        paired = costs[index + 2] + _pair_cost(text, run, runs[index + 1])
        if paired <= costs[index]:
            costs[index] = paired
            openers.add(index)
    return openers


def _masked_kind(text: str, run: re.Match[str]) -> str:
    """Return what a run could be a part of: a "name", a "code" such as 138** or (1+2)**2, or nothing."""
    before = _before(text, run)
    if before in SURNAMES:
        return "name"
    if before.isascii() and (before.isalnum() or before in ")%"):
        return "code"
    return ""


def _pair_cost(text: str, first: re.Match[str], second: re.Match[str]) -> int:
    """Return how unlikely it is that the text between two runs is bold."""
    enclosed = text[first.end() : second.start()]
    kind = _masked_kind(text, first)
    if kind and kind == _masked_kind(text, second):
        return _DOUBTFUL_PAIR_COST
    if kind and any(sign in enclosed for sign in _CLAUSE_ENDS):
        return _DOUBTFUL_PAIR_COST
    if category(enclosed[0]) in _OPENING and category(enclosed[-1]) in _CLOSING:
        return _BRACKETED_PAIR_COST
    return _PAIR_COST


def _can_enclose(text: str, first: re.Match[str], second: re.Match[str]) -> bool:
    """Return whether bold text can begin and end with the characters between two runs.

    Unlike CommonMark, this needs no space outside a bracket or a quotation mark, because Chinese has none.
    """
    start = text[first.end()]
    end = _before(text, second)
    if start.isspace() or end.isspace() or category(end) in _OPENING:
        return False
    ends_phrase = start in _PAUSES or category(start) in _CLOSING
    return not ends_phrase or _before(text, first).isspace()


def _before(text: str, run: re.Match[str]) -> str:
    return text[run.start() - 1] if run.start() else " "
