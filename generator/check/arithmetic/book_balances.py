"""Passes the balance of each book from one table of an item to the next.

A book is the money of one owner in one account, and its ``Key`` is the cells that name both.
``core.values.resource`` explains "book set" and "split".
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from generator.check.arithmetic.continuity import Nil, first_gap
from generator.check.arithmetic.derived_amounts import Key, series_columns
from generator.core.values.period import Period
from generator.core.values.resource import Resource


class BookBalances:
    """The balances that an item's tables have left so far. Tables must come ``in_order_of_parts``."""

    def __init__(self, nil: Nil) -> None:
        self._nil = nil
        self._by_book_set: dict[str, tuple[Period, dict[Key, Decimal]]] = {}

    def gap_before(self, table: Resource) -> Period | None:
        """Return the first period that is missing between a table and the last one of its book set."""
        return self._gap(table.book_set, table.period)

    def openings(self, table: Resource) -> dict[Key, Decimal]:
        """Return the known balances with which a table opens, also of books that it takes from other sets."""
        openings = dict(self._balances(table.book_set, table.period))
        for book, former_set in table.filing.taken_over.items():
            openings.pop(book, None)
            former = self._balances(former_set, table.period)
            if book in former:
                openings[book] = former[book]
        return openings

    def close(
        self, table: Resource, openings: Mapping[Key, Decimal], closings: Mapping[Key, Decimal]
    ) -> None:
        """Record a table's closing balances. A book that the table omits keeps its balance."""
        self._by_book_set[table.book_set] = table.period, {**openings, **closings}

    def lose(self, table: Resource, openings: Mapping[Key, Decimal], files: Sequence[Resource]) -> None:
        """Forget the balances that an unreliable table may have changed. ``files`` are all of its period."""
        others = (file for file in files if file is not table and file.book_set == table.book_set)
        books = {key for file in others for key in file.table.keys(series_columns(file.item))}
        if table.filing.split:
            books.difference_update(table.table.keys(series_columns(table.item)))
        kept = {key: amount for key, amount in openings.items() if key in books}
        self._by_book_set[table.book_set] = table.period, kept

    def _gap(self, book_set: str, period: Period) -> Period | None:
        if book_set not in self._by_book_set:
            return None
        return first_gap(self._by_book_set[book_set][0], period, self._nil, book_set)

    def _balances(self, book_set: str, period: Period) -> Mapping[Key, Decimal]:
        if book_set not in self._by_book_set or self._gap(book_set, period):
            return {}
        return self._by_book_set[book_set][1]
