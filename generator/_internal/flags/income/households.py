"""Tells how much compensation the tables give to households, and which payments hand it on."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books

_TO_HOUSEHOLDS = affirmed("兑[付现]|分配|发|[农到各]户|村民")


def household_payouts(books: Books) -> set[LedgerEntry]:
    """Return the payouts of compensation, as far as 分配到户 covers them; ask through ``books.once``."""
    left, found = _shares(books), set()
    for entry in books.payments if left else ():
        text = entry.summary
        if entry.amount <= left and kinds.COMPENSATION.words.search(text) and _TO_HOUSEHOLDS.search(text):
            left -= entry.amount
            found.add(entry)
    return found


def _shares(books: Books) -> Decimal:
    """Return the compensation that goes to households; a later table may list the same payment again."""
    tables: dict[object, dict[str, Decimal]] = {}
    for row in books.rows("land_compensation"):
        own = tables.setdefault(tuple(map(row.text, ("主体", "项目", "补偿种类", "收到"))), {})
        own[row.resource.path] = own.get(row.resource.path, 0) + (row.number("分配到户") or kinds.ZERO)
    return sum((max(own.values()) for own in tables.values()), kinds.ZERO)
