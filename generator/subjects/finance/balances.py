"""Computes each account's balances, income and expense from the columns of a ledger."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import pairwise
from operator import add, itemgetter, sub
from typing import Any, ClassVar, NamedTuple, Self

from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.running_balance import filled_balances
from generator.core.values.table import ZERO, Table

# A series identifies one account: it is a row's values in the ``by`` columns of a check.
Series = tuple[Any, ...]


class Flow(NamedTuple):
    """One account's figures for one period: opening + income − expense + moved = closing.

    Amounts are in the unit of the table's columns. ``moved`` is the net amount of internal transfers, which
    are neither income nor expense. ``line`` is the line number of the closing balance. ``is_declared`` means
    that the opening balance has a row of its own.
    """

    series: Series
    opening: Decimal
    income: Decimal
    expense: Decimal
    closing: Decimal
    line: int
    opening_line: int
    is_declared: bool
    moved: Decimal = ZERO


class Turnover(NamedTuple):
    """One account's income and expense for one period. Used instead of ``Flow`` if its balance is unknown."""

    series: Series
    income: Decimal = ZERO
    expense: Decimal = ZERO
    moved: Decimal = ZERO
    opening: None = None
    closing: None = None


class LedgerSeries(NamedTuple):
    """A ledger's amount columns, and the indexes of each account's ``rows`` in order of appearance.

    An account has a ``balance`` either in all of its rows or in none.
    """

    income: Sequence[Decimal]
    expense: Sequence[Decimal]
    balance: Sequence[Decimal | None]
    rows: Mapping[Series, Sequence[int]]

    def breaks(self) -> Iterator[tuple[Series, int, int]]:
        """Yield the account, the row and the account's previous row wherever a running balance is wrong."""
        mismatches = []
        for series, rows in self.rows.items():
            if self.balance[rows[0]] is None:
                continue
            income, expense, balance = (
                [column[row] for row in rows] for column in (self.income, self.expense, self.balance)
            )
            # Each row's expected balance is the previous row's, plus its own income, minus its own expense.
            computed = list(map(sub, map(add, balance, income[1:]), expense[1:]))
            if computed == balance[1:]:
                continue
            mismatches += [
                (row, before, series)
                for (before, row), sum_, stated in zip(pairwise(rows), computed, balance[1:], strict=True)
                if sum_ != stated
            ]
        for row, before, series in sorted(mismatches, key=itemgetter(0)):
            yield series, row, before


@dataclass(frozen=True)
class Bookkeeping:
    """How a schema's ledger is kept: the columns that name an account, and the words that mark a transfer.

    These are the options of the check ``running_balance``, which validates them.
    """

    name: ClassVar[str] = "running_balance"

    by: tuple[str, ...] = ()
    transfers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)

    @classmethod
    def parse(cls, item: DisclosureItem) -> tuple[Self, ...]:
        """Return the options that ``item`` states. ``item.check(Bookkeeping)`` caches the result."""
        written: Mapping[str, Any] = item.written_checks[cls.name]
        transfers = {column: tuple(words) for column, words in written.get("transfers", {}).items()}
        return (cls(tuple(written.get("by", ())), transfers),)

    def series(self, table: Table) -> LedgerSeries:
        """Return the table's amounts, with its rows grouped by account."""
        return _grouped(table, self.by)

    def transfer_rows(self, table: Table) -> list[bool]:
        """Return for each row whether it only moves money between accounts."""
        is_transfer = [False] * len(table)
        for name, words in self.transfers.items():
            cells = zip(is_transfer, table.column(name), strict=True)
            is_transfer = [matched or cell in words for matched, cell in cells]
        return is_transfer

    def flows(self, table: Table) -> list[Flow | Turnover]:
        """Return the opening, income, expense and closing of each account in a ledger.

        Transfers between accounts are counted separately. An account whose balance is unknown gets a
        ``Turnover``.
        """
        ledger = self.series(table)
        is_transfer = self.transfer_rows(table)
        income = ledger.income
        expense = ledger.expense
        balance = ledger.balance
        flows: list[Flow | Turnover] = []
        # These accounts have no row in the file, so their balances do not change.
        for series, held in table.standing.items():
            if held is None:
                flows.append(Turnover(series))
                continue
            flows.append(
                Flow(
                    series=series,
                    opening=held,
                    income=ZERO,
                    expense=ZERO,
                    closing=held,
                    line=1,
                    opening_line=1,
                    is_declared=True,
                )
            )
        for series, rows in ledger.rows.items():
            first, last = rows[0], rows[-1]
            external_rows = [row for row in rows if not is_transfer[row]]
            moved = sum((income[row] - expense[row] for row in rows if is_transfer[row]), ZERO)
            money_in = sum([income[row] for row in external_rows], ZERO)
            money_out = sum([expense[row] for row in external_rows], ZERO)
            after_first, closing = balance[first], balance[last]
            if after_first is None or closing is None:
                flows.append(Turnover(series, money_in, money_out, moved))
                continue
            flows.append(
                Flow(
                    series=series,
                    opening=after_first - income[first] + expense[first],
                    income=money_in,
                    expense=money_out,
                    closing=closing,
                    line=table.lines[last],
                    opening_line=table.lines[first],
                    is_declared=not income[first] and not expense[first],
                    moved=moved,
                )
            )
        return flows


@per_village
def _grouped(table: Table, by: tuple[str, ...]) -> LedgerSeries:
    income = amounts_of(table, "income")
    expense = amounts_of(table, "expense")
    keys = table.keys(by)
    rows: dict[Series, list[int]] = {series: [] for series in keys}
    for index, series in enumerate(keys):
        rows[series].append(index)
    return LedgerSeries(income, expense, _filled_balances(table, income, expense, rows), rows)


def _filled_balances(
    table: Table,
    income: Sequence[Decimal],
    expense: Sequence[Decimal],
    series: Mapping[Series, Sequence[int]],
) -> Sequence[Decimal | None]:
    """Return each row's balance. Empty cells are computed if the account states a balance in any row."""
    name = table.schema.name_of("balance") or ""
    stated = table.column(name)
    # Looking for the empty text is quick; looking for None compares every Decimal with it.
    if "" not in table.texts.get(name, ("",)):
        return stated
    balance = list(stated)
    for rows in series.values():
        net_amounts = [income[row] - expense[row] for row in rows]
        filled = filled_balances(net_amounts, [stated[row] for row in rows])
        for row, amount in zip(rows, filled, strict=True):
            balance[row] = amount
    return balance


def amounts_of(table: Table, role: str) -> list[Decimal]:
    """Return the numbers in the column that plays ``role``. An empty or missing cell counts as zero."""
    name = table.schema.name_of(role)
    return table.amounts(name) if name is not None else [ZERO] * len(table)


def unit_of(resource: Resource) -> str:
    """Return the unit of the amounts of a money table: 元, 小时, …"""
    schema = resource.item.schema
    for role in ("balance", "closing", "amount", "income"):
        name = schema.name_of(role)
        if name is not None and (unit := schema.field_named(name).unit):
            return unit
    return ""
