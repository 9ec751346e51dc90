"""Decides whether two tables of one period hold the same money, whatever they call their books."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.book_kinds import AccountKind, owner_identity
from generator.subjects.finance.books import Book, MoneyAccount, Owner


class BookFigures(NamedTuple):
    """A book as one table has it. ``entries`` counts each date with an amount; money out is negative."""

    book: Book
    opening: Decimal | None
    entries: Counter[tuple[Hashable, Decimal]]


def may_be_one_book(first: Book, other: Book) -> bool:
    """Return whether the names leave open that two books are the same."""
    return _may_be_one_owner(first.owner, other.owner) and _may_be_one_account(first.account, other.account)


def repeats(first: BookFigures, other: BookFigures) -> bool:
    """Return whether adding up two books would count money twice."""
    if not _may_be_one_owner(first.book.owner, other.book.owner):
        return False
    is_one_account = _may_be_one_account(first.book.account, other.book.account)
    shared = (first.entries & other.entries).total()
    fewest = min(first.entries.total(), other.entries.total())
    # ``2 * shared > fewest`` means that more than half of the shorter book's entries are in both.
    if first.opening and first.opening == other.opening:
        return 2 * shared > fewest or (is_one_account and not fewest)
    # Two accounts with balances of their own may be charged the same fees on the same dates.
    if not is_one_account and None not in (first.opening, other.opening) and first.opening != other.opening:
        return False
    return shared > 1 and 2 * shared > fewest


def _may_be_one_owner(first: Owner, other: Owner) -> bool:
    if not first.name or not other.name or owner_identity(first.name) == owner_identity(other.name):
        return True
    return first.kind is other.kind and first.kind.value in (first.name, other.name)


def _may_be_one_account(first: MoneyAccount, other: MoneyAccount) -> bool:
    # A kind's ``value`` is its standard word, such as that for a bank, which may mean any account of the
    # kind.
    if AccountKind.UNKNOWN in (first.kind, other.kind) or first == other:
        return True
    return first.kind is other.kind and first.kind.value in (first.name, other.name)
