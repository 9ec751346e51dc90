"""Decides which book a ledger continues if it does not name its owner or its account.

A *book* is one account of one owner, such as the committee's cash, and has its own running balance.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from generator.core.values.book_kinds import OwnerKind, owner_kind

# A book's names, in the order of the ledger's columns. An omitted name is "".
Book = tuple[str, ...]


class Evidence(Enum):
    """What an omitted name was taken from."""

    # The rows continue the balance of one earlier book.
    BALANCE = auto()
    TITLE = auto()
    # All the earlier books that come into question have this name.
    EARLIER_BOOKS = auto()


class FoundName(NamedTuple):
    """An omitted name, and the reason for it."""

    name: str
    evidence: Evidence


def omitted_names(
    stated: Book, opening: Decimal | None, titled: Book, closings: Mapping[Book, Decimal | None]
) -> dict[int, FoundName]:
    """Return the names that the book ``stated`` omits, by position. A name that is in doubt is left out.

    ``opening`` is the book's opening balance, if it states one. ``titled`` are the names that the titles
    suggest, and ``closings`` are the previous period's books with their closing balances.
    """
    omitted = [index for index, name in enumerate(stated) if not name]
    fitting = fitting_books(stated, list(closings))
    if continued := _continued_book(fitting, opening, titled, closings):
        return {index: FoundName(continued[index], Evidence.BALANCE) for index in omitted}
    names = {}
    for index in omitted:
        earlier_names = {book[index] for book in fitting or closings}
        if titled[index]:
            names[index] = FoundName(titled[index], Evidence.TITLE)
        elif len(earlier_names) == 1:
            names[index] = FoundName(earlier_names.pop(), Evidence.EARLIER_BOOKS)
    return names


def fitting_books(stated: Book, books: Sequence[Book]) -> list[Book]:
    """Return the ``books`` that have all the names in ``stated``."""
    return [
        book
        for book in books
        if all(stated_name in ("", name) for stated_name, name in zip(stated, book, strict=True))
    ]


def _continued_book(
    fitting: Sequence[Book], opening: Decimal | None, titled: Book, closings: Mapping[Book, Decimal | None]
) -> Book | None:
    """Return the only book that closed with ``opening``, or the only one at all if no opening is stated."""
    if opening is not None:
        # Many books are empty, so an opening balance of 0 identifies none.
        candidates = [book for book in fitting if opening and closings[book] == opening]
    elif _is_of_group(titled):
        # The committee posts the collective's ledger under its own name, but never under a group's.
        candidates = list(filter(_is_of_group, fitting))
    else:
        candidates = list(fitting)
    return candidates[0] if len(candidates) == 1 else None


def _is_of_group(book: Book) -> bool:
    return OwnerKind.GROUP in map(owner_kind, book)
