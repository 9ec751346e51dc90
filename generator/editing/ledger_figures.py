"""The amounts and running balances of a ledger's rows, from their canonical cells."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from generator.core.values.item import TableSchema
from generator.core.values.running_balance import filled_balances
from generator.core.values.table import ZERO
from generator.editing.own_notation import number_in
from generator.editing.pairing import Cells, meaning
from generator.read.grids.schema_roles import ledger_sides

Book = tuple[str | Decimal, ...]


class LedgerFigures:
    """The balance after each of ``rows``, and each book's opening and closing; nothing for other tables.

    A book that states no balance starts from its entry in ``carried``, or else has no balances.
    """

    def __init__(
        self, schema: TableSchema, rows: Sequence[Cells], carried: Mapping[Book, Decimal] | None = None
    ) -> None:
        self._sides = ledger_sides(schema)
        self.column = schema.ledger_columns.balance if self._sides else ""
        fields = [schema.field_named(name) for name in schema.ledger_columns.book] if self._sides else []
        self.books = [tuple(meaning(field, row.get(field.name, "")) for field in fields) for row in rows]
        self.balances: list[Decimal | None] = [None] * len(rows)
        self.openings: dict[Book, Decimal] = {}
        self.closings: dict[Book, Decimal] = {}
        indexes: dict[Book, list[int]] = {}
        for index, book in enumerate(self.books if self._sides else ()):
            indexes.setdefault(book, []).append(index)
        self.last_rows = {book_indexes[-1] for book_indexes in indexes.values()}
        for book, book_indexes in indexes.items():
            amounts = [self.net_amount(rows[index]) for index in book_indexes]
            stated = [number_in(rows[index].get(self.column, "")) for index in book_indexes]
            balances = filled_balances(amounts, stated, (carried or {}).get(book))
            for index, balance in zip(book_indexes, balances, strict=True):
                self.balances[index] = balance
            if balances[0] is not None and balances[-1] is not None:
                self.openings[book] = balances[0] - amounts[0]
                self.closings[book] = balances[-1]

    def net_amount(self, row: Cells) -> Decimal:
        """Return a row's money in minus its money out."""
        if self._sides is None:
            return ZERO
        income, expense = (number_in(row.get(name, "")) or ZERO for name in self._sides)
        return income - expense

    def sides_of(self, row: Cells) -> tuple[str, ...]:
        """Return those of the columns of income and expense that a row fills."""
        return tuple(name for name in self._sides or () if number_in(row.get(name, "")))
