"""Checks that a book's name means the same account number in every file.

Numbers are never published, so each file calls its numbered accounts "Bank", "Bank(2)" and so on. A file that
lists only some of the accounts may therefore give one of them the name of another. An import stores no
number, so an earlier "Bank" may have had any.

A book's "namesakes" are the earlier books that differ from it only in such a counter: "Bank(2)" is a
namesake of "Bank".
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from decimal import Decimal

from generator.core.language import join_list
from generator.core.values.book_names import book_name
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource, in_order_of_parts
from generator.core.values.table import BookNumber
from generator.subjects.finance.balances import Series
from generator.subjects.finance.ledger_file import ledger_file


def mixed_up_numbers(ledgers: Sequence[Resource], shown: Container[Resource]) -> Iterator[Finding]:
    """Yield an error at the first row of a file whose numbered book may be taken for another."""
    if not any(ledger.table.book_numbers for ledger in ledgers):
        return
    books = _EarlierBooks()
    # Within a period, a new file is compared with the published ones, and not the other way round.
    ordered = sorted(in_order_of_parts(ledgers), key=lambda ledger: (ledger.period.end, ledger not in shown))
    for ledger in ordered:
        if not ledger.is_held_back:
            yield from books.check(ledger)
            books.add(ledger)


class _EarlierBooks:
    """The books of the files so far, with their last balances and the numbers that those files gave them."""

    def __init__(self) -> None:
        self._closings: dict[Series, Decimal | None] = {}
        self._digits: dict[tuple[Series, str], str] = {}

    def add(self, ledger: Resource) -> None:
        self._closings |= {account.series: account.closing for account in ledger_file(ledger).accounts}

    def check(self, ledger: Resource) -> Iterator[Finding]:
        """Yield the ledger's finding, if it has one, and remember the numbers before that row."""
        table = ledger.table
        columns = table.schema.ledger_columns.book
        keys = table.keys(columns)
        stating = {keys[number.row] for number in table.book_numbers if number.has_balance}
        accounts = ledger_file(ledger).accounts
        openings = {account.series: account.opening for account in accounts if account.series in stating}
        for number in table.book_numbers:
            series = keys[number.row]
            position = columns.index(number.column)
            if self._is_in_doubt(series, position, number, openings.get(series)):
                yield self._finding(ledger, series, position, number)
                return
            self._digits[series, number.column] = number.digits
            # An opening balance identifies a book only for the first number under the book's name.
            openings.pop(series, None)

    def _is_in_doubt(
        self, series: Series, position: int, number: BookNumber, opening: Decimal | None
    ) -> bool:
        digits = self._digits.get((series, number.column))
        if digits is not None and _is_same_number(digits, number.digits):
            return False
        others = self._namesakes(series, position, number)
        if any(_is_same_number(self._digits.get((other, number.column)), number.digits) for other in others):
            return True
        if digits is None and (series not in self._closings or (number.is_code and not others)):
            return False
        balances = [self._closings[other] for other in others]
        # The book is in doubt unless it opens with its own last balance, which no namesake shares.
        return not opening or opening != self._closings.get(series) or opening in balances

    def _namesakes(self, series: Series, position: int, number: BookNumber) -> list[Series]:
        """Return the earlier books, other than ``series``, that a file has counted under the same name."""
        others = (
            other for other in self._closings if _without(other, position) == _without(series, position)
        )
        return [
            other
            for other in others
            if other != series and str(other[position]).startswith(f"{number.stem}(")
        ]

    def _finding(self, ledger: Resource, series: Series, position: int, number: BookNumber) -> Finding:
        names = [
            book_name(str(book[position])) for book in (series, *self._namesakes(series, position, number))
        ]
        return Finding.of(
            "book-numbered",
            Place(ledger.path, ledger.table.lines[number.row], number.column),
            books=join_list(names),
        )


def _without(series: Series, position: int) -> Series:
    return series[:position] + series[position + 1 :]


def _is_same_number(digits: str | None, other: str) -> bool:
    """Return whether two numbers are equal, or one is only the last digits of the other."""
    return digits is not None and (digits.endswith(other) or other.endswith(digits))
