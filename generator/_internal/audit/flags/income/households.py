"""Tells how much compensation the tables give to households, and which payments hand it on."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.audit.flags.income.household_payees import is_to_business
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import subject_of
from generator._internal.system.lazy_regex import lazy_regex

TO_HOUSEHOLDS = affirmed("兑[付现]|分配|发|[农到各]户|村民")
# All that the last payout may say, if it does not name the compensation again.
_THE_REST = lazy_regex("兑[付现]|补?发放?|[剩其]余|余下|最后|[农到各]?户|给")


def household_payouts(books: Books) -> set[LedgerEntry]:
    """Return the payouts of compensation, as far as 分配到户 covers them; ask through ``books.once``."""
    left, found = _shares(compensation_rows(books)), set[LedgerEntry]()
    for entry in books.payments if left else ():
        text = entry.summary
        is_rest = bool(found) and entry.amount == left and not _THE_REST.sub("", subject_of(text))
        is_named = is_rest or kinds.COMPENSATION.words.search(text)
        if entry.amount <= left and is_named and TO_HOUSEHOLDS.search(text):
            left -= entry.amount
            found.update(() if is_to_business(books, entry) else [entry])
    return found


def compensation_rows(books: Books) -> list[Row]:
    """Return each payment's rows. Of the tables that list it, the first that has divided most counts."""
    tables: dict[object, dict[str, list[Row]]] = {}
    for row in books.rows("land_compensation"):
        own = tables.setdefault(tuple(map(row.text, ("主体", "项目", "补偿种类", "收到"))), {})
        own.setdefault(row.resource.path, []).append(row)
    return [row for own in tables.values() for row in max(own.values(), key=_divided)]


def _divided(rows: list[Row]) -> tuple[Decimal, Decimal]:
    return _shares(rows), sum((row.number("集体留用") or kinds.ZERO for row in rows), kinds.ZERO)


def _shares(rows: list[Row]) -> Decimal:
    return sum((row.number("分配到户") or kinds.ZERO for row in rows), kinds.ZERO)
