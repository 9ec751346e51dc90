"""Decides by their figures which of the ledger's books a bank statement belongs to.

A *book* is one account of one owner. A month is *undivided* if its ledger does not separate cash from bank
deposits.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate

from generator.check.bank_marks.bank_ledger import LedgerMonth
from generator.check.bank_marks.lines import Statement
from generator.core.values.period import Period


def fit_of(opening: Decimal, amounts: Sequence[Decimal], months: Sequence[LedgerMonth]) -> int:
    """Return a score for how well a statement fits a book, or 0 if it does not fit.

    The book must share a balance or at least half of the amounts. A book that may include cash contains the
    bank's amounts in any case, so it must share a balance.
    """
    booked = [line.amount for month in months for line in month.lines]
    balances = set(accumulate(booked, initial=months[0].opening))
    shared = (Counter(booked) & Counter(amounts)).total()
    if {opening, opening + sum(amounts)} & balances - {0}:
        return 1 + shared
    if any(month.is_undivided for month in months) or 2 * shared < len(amounts):
        return 0
    return shared


def best_fits(fits: Mapping[str, int]) -> list[str]:
    """Return the keys of the books that fit best; none if no book fits."""
    best = max(fits.values(), default=0)
    return [key for key, fit in fits.items() if fit == best > 0]


def with_current_books(
    statements: Iterable[Statement], ledgers: Mapping[str, Mapping[Period, LedgerMonth]]
) -> Iterator[Statement]:
    """Yield the statements by month, each with the key of the book that has its money in that month.

    That is the stored key, unless the village has since divided the book or corrected its name.
    """
    keys: dict[int, str] = {}
    for statement in sorted(statements, key=lambda statement: statement.month):
        account = statement.account
        key = keys.get(account.number, account.entity)
        if not ledgers.get(key, {}).get(statement.month, LedgerMonth()).book:
            key = _successor(statement, ledgers) or key
        keys[account.number] = key
        yield statement._replace(account=account._replace(entity=key))


def _successor(statement: Statement, ledgers: Mapping[str, Mapping[Period, LedgerMonth]]) -> str:
    """Return the only book that opens or closes with the statement's balance, or ""."""
    months = {key: months[statement.month] for key, months in ledgers.items() if statement.month in months}
    same = [
        key
        for key, month in months.items()
        if month.opening == statement.opening != 0 or month.closing == statement.closing != 0
    ]
    return same[0] if len(same) == 1 else ""
