"""Follows the balances of a village's books while its ledgers are still being read."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from generator.core.values.running_balance import filled_balances, implied_opening
from generator.core.values.table import Table

_Series = tuple[Any, ...]


class ClosingBalances:
    """The last balance of each book in the ledgers that were added, which must come oldest first.

    Few ledgers need these balances to identify their books, so they are computed only on request.
    """

    def __init__(self) -> None:
        self._pending: list[Table] = []
        self._closings: dict[_Series, Decimal | None] = {}

    def add(self, ledger: Table) -> None:
        """Remember the next ledger."""
        self._pending.append(ledger)

    def of(self, book: _Series) -> Decimal | None:
        """Return the last balance of ``book``; None if it is unknown."""
        for ledger in self._pending:
            rows_by_book = rows_by_key(ledger.keys(ledger.schema.ledger_columns.book))
            for row_book, rows in rows_by_book.items():
                amounts, stated = _figures(ledger, rows)
                balances = filled_balances(amounts, stated, self._closings.get(row_book))
                self._closings[row_book] = balances[-1]
        self._pending.clear()
        return self._closings.get(book)


def rows_by_key(keys: Sequence[_Series]) -> dict[_Series, list[int]]:
    """Return the indexes of the rows that have each key."""
    rows: dict[_Series, list[int]] = {}
    for row, key in enumerate(keys):
        rows.setdefault(key, []).append(row)
    return rows


def opening_of(ledger: Table, rows: Sequence[int]) -> Decimal | None:
    """Return the opening balance that ``rows`` state; None if they state none, or open several books."""
    categories = ledger.values.get(ledger.schema.ledger_columns.category)
    if categories and sum(categories[row] in ledger.schema.rows.openings for row in rows) > 1:
        return None
    return implied_opening(*_figures(ledger, rows))


def _figures(ledger: Table, rows: Sequence[int]) -> tuple[list[Decimal], list[Decimal | None]]:
    """Return the net amounts and the stated balances of ``rows``."""
    columns = ledger.schema.ledger_columns
    income = ledger.amounts(columns.income)
    expense = ledger.amounts(columns.expense)
    balances = ledger.column(columns.balance)
    return [income[row] - expense[row] for row in rows], [balances[row] for row in rows]
