"""Keeps each use of a meeting's words for a row, since a person has to read them again."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books


class LaterMeeting(NamedTuple):
    """The minutes ``meeting`` of ``day``, whose ``text`` speaks again of what an earlier meeting approved.

    ``left`` is what they plainly leave of the approval before the row's day: 0, or a lower sum.
    Minutes that read as an approval may be of a motion that ``is_lost``.
    """

    meeting: Row
    day: date
    text: str
    is_lost: bool
    left: Decimal | None


class Reading(NamedTuple):
    """The minutes ``meeting`` of ``day`` were taken to speak of ``amount`` 元 in ``row``.

    ``text`` is all that they say, also what they refuse, and ``sums`` are those read from them for the row.
    A row that ``is_inferred`` only cites them, or is like a payment of which they speak.
    ``aside`` is a sentence on what else the reader should hold against them.
    ``stating`` are the words with the sums, which tell matters of equal sums apart.
    """

    row: Row
    amount: Decimal | None
    meeting: Row
    day: date
    text: str
    sums: tuple[Decimal, ...]
    is_inferred: bool = False
    aside: str = ""
    stating: str = ""
    later: tuple[LaterMeeting, ...] = ()


def last_change(later: Sequence[LaterMeeting]) -> LaterMeeting | None:
    """Return the last of the meetings that took an approval back or lowered its sum."""
    return next((one for one in reversed(later) if one.left is not None), None)


def readings_of(_books: Books) -> list[Reading]:
    """Return the list to which every look into the minutes adds; ask through ``books.once``."""
    return []


def take_readings(books: Books) -> list[Reading]:
    """Return the readings so far and forget them: who takes them must list those that let a row off."""
    kept = books.once(readings_of)
    taken, kept[:] = kept[:], []
    return taken
