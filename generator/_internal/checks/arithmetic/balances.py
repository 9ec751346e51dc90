"""Computes opening, income, expense and closing for each series (account) of a money table."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import pairwise
from operator import add, itemgetter, sub
from typing import Any

from generator._internal.messages import _
from generator._internal.model.item import TableSchema
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO, Table

Series = tuple[Any, ...]


@dataclass(frozen=True, slots=True)
class PeriodBalance:
    """One series in one period: opening + income − expense + moved = closing, in the unit of the columns.

    ``moved`` is what internal transfers brought in, less what they took out; they are neither income nor
    expense. ``line`` is where the closing stands; ``is_declared`` tells that the opening has its own row.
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


_CACHE_SIZE = 256  # tables of one village that have balances, and then some
_FLOWS: dict[int, tuple[Table, Mapping[str, Mapping[str, Any]], Sequence[PeriodBalance]]] = {}


def flows_of(resource: Resource) -> Sequence[PeriodBalance]:
    """Return the balances of a resource whose item has a balance check, in order of first appearance."""
    # Cached for three checks and the pages. The key is the table's id, so the entry keeps the table alive.
    table, checks = resource.table, resource.item.laws
    cached = _FLOWS.get(id(table))
    if cached is None or cached[0] is not table or cached[1] is not checks:
        if len(_FLOWS) >= _CACHE_SIZE:
            _FLOWS.clear()
        cached = _FLOWS[id(table)] = (table, checks, _flows_by(table, checks))
    return cached[2]


def carried_flows(resource: Resource) -> Sequence[PeriodBalance]:
    """Return the opening and closing of each series, for the continuity check.

    If that check names columns, each row is a series; otherwise the item's balance check defines the series.
    """
    table, options = resource.table, resource.item.laws["continuity"]
    if "opening" not in options:
        return flows_of(resource)
    keys = table.keys(tuple(options.get("by", ())))
    opened, closed = table.amounts(options["opening"]), table.amounts(options["closing"])
    return [
        PeriodBalance(series, opening, ZERO, ZERO, closing, line, line, is_declared=True)
        for series, opening, closing, line in zip(keys, opened, closed, table.lines, strict=True)
    ]


def clear_balance_cache() -> None:
    """Drop the cached balances of a finished village, and with them its tables."""
    _FLOWS.clear()
    _BOOKS.clear()


def _flows_by(table: Table, checks: Mapping[str, Mapping[str, Any]]) -> Sequence[PeriodBalance]:
    if "running_balance" in checks:
        return ledger_flows(table, checks["running_balance"])
    if "period_balance" in checks:
        return statement_flows(table, checks["period_balance"])
    return ()


@dataclass(frozen=True, slots=True)
class LedgerSeries:
    """A ledger by series: its amounts row by row, and the ``rows`` of each series, in order of appearance."""

    income: Sequence[Decimal]
    expense: Sequence[Decimal]
    balance: Sequence[Decimal]
    rows: Mapping[Series, Sequence[int]]

    def breaks(self) -> Iterator[tuple[Series, int, int]]:
        """Yield series, row and the row before it, wherever a balance does not follow from the last one."""
        found = []
        for series, rows in self.rows.items():
            income, expense, balance = (
                [column[row] for row in rows] for column in (self.income, self.expense, self.balance)
            )
            computed = list(map(sub, map(add, balance, income[1:]), expense[1:]))
            if computed == balance[1:]:
                continue
            found += [
                (row, before, series)
                for (before, row), sum_, stated in zip(pairwise(rows), computed, balance[1:], strict=True)
                if sum_ != stated
            ]
        for row, before, series in sorted(found, key=itemgetter(0)):
            yield series, row, before


_BOOKS: dict[int, tuple[Table, Mapping[str, Any], LedgerSeries]] = {}


def books_of(table: Table, options: Mapping[str, Any]) -> LedgerSeries:
    """Return ``table`` as a ledger, grouped into series by ``options["by"]``."""
    # Cached like the period balances: the row check and the table checks both need it.
    cached = _BOOKS.get(id(table))
    if cached is None or cached[0] is not table or cached[1] is not options:
        if len(_BOOKS) >= _CACHE_SIZE:
            _BOOKS.clear()
        cached = _BOOKS[id(table)] = (table, options, _books(table, options))
    return cached[2]


def _books(table: Table, options: Mapping[str, Any]) -> LedgerSeries:
    income, expense = _amounts(table, "income"), _amounts(table, "expense")
    keys = table.keys(tuple(options.get("by", ())))
    rows: dict[Series, list[int]] = {series: [] for series in keys}
    for index, series in enumerate(keys):
        rows[series].append(index)
    return LedgerSeries(income, expense, _carried(table, income, expense, rows), rows)


def ledger_flows(table: Table, options: Mapping[str, Any]) -> list[PeriodBalance]:
    """Return the flows of a ledger, whose rows each state the balance of their own series."""
    books = books_of(table, options)
    income, expense, balance = books.income, books.expense, books.balance
    is_transfer = transfer_rows(table, options)
    flows = []
    for series, rows in books.rows.items():
        first, last = rows[0], rows[-1]
        external_rows = [row for row in rows if not is_transfer[row]]
        moves = (income[row] - expense[row] for row in rows if is_transfer[row])
        flows.append(
            PeriodBalance(
                series=series,
                opening=balance[first] - income[first] + expense[first],
                income=sum([income[row] for row in external_rows], ZERO),
                expense=sum([expense[row] for row in external_rows], ZERO),
                closing=balance[last],
                line=table.lines[last],
                opening_line=table.lines[first],
                is_declared=not income[first] and not expense[first],
                moved=sum(moves, ZERO),
            )
        )
    return flows


def _carried(
    table: Table,
    income: Sequence[Decimal],
    expense: Sequence[Decimal],
    series: Mapping[Series, Sequence[int]],
) -> Sequence[Decimal]:
    """Return each row's balance; a cell left empty follows from the row before it in its series."""
    name = table.schema.name_of("balance") or ""
    stated = table.column(name)
    # Looking for the empty text is quick; looking for None compares every Decimal with it.
    if "" not in table.texts.get(name, ("",)):
        return stated
    balance = [ZERO] * len(table)
    for rows in series.values():
        last = ZERO
        for row in rows:
            last = last + income[row] - expense[row] if stated[row] is None else stated[row]
            balance[row] = last
    return balance


def transfer_rows(table: Table, options: Mapping[str, Any]) -> list[bool]:
    """Return for each row whether it only moves money between accounts (the option ``transfers``)."""
    transfers = options.get("transfers", {})
    is_transfer = [False] * len(table)
    for name, words in transfers.items():
        is_transfer = [
            matched or cell in words for matched, cell in zip(is_transfer, table.column(name), strict=True)
        ]
    return is_transfer


def statement_flows(table: Table, options: Mapping[str, Any]) -> list[PeriodBalance]:
    """Return the flows of a statement: from total rows where it has a kind column, else row by row."""
    by = tuple(options.get("by", ()))
    if "kind" not in options:
        opening, income, expense, closing = (
            _amounts(table, role) for role in ("opening", "income", "expense", "closing")
        )
        return [
            PeriodBalance(
                series, opening[i], income[i], expense[i], closing[i], table.lines[i], table.lines[i], True
            )
            for i, series in enumerate(table.keys(by))
        ]
    sums: dict[Series, dict[str, tuple[Decimal, int]]] = {}
    rows = zip(
        table.keys(by),
        table.column(options["kind"]),
        table.column(options["label"]),
        table.amounts(options["amount"]),
        table.lines,
        strict=True,
    )
    for series, kind, label, amount, line in rows:
        if label == options["total"]:
            sums.setdefault(series, {})[kind] = (amount, line)
    none = (ZERO, 1)
    return [
        PeriodBalance(
            series=series,
            opening=found.get(options["opening"], none)[0],
            income=found.get(options["income"], none)[0],
            expense=found.get(options["expense"], none)[0],
            closing=found.get(options["closing"], none)[0],
            line=found.get(options["closing"], none)[1],
            opening_line=found.get(options["opening"], none)[1],
            is_declared=True,
        )
        for series, found in sums.items()
    ]


def _amounts(table: Table, role: str) -> list[Decimal]:
    name = table.schema.name_of(role)
    return table.amounts(name) if name is not None else [ZERO] * len(table)


def series_title(series: Series) -> str:
    """Return the series as a person reads it."""
    return " ".join(str(part) for part in series if part is not None)


def series_prefix(series: Series, schema: TableSchema, options: Mapping[str, Any]) -> str:
    """Return the prefix of a finding about ``series``: "村集体 银行：", or "" for a table of one series.

    Personal columns are left out, so a person's series is identified only by the finding's line.
    """
    names = tuple(options.get("by", ()))
    shown = [cell for name, cell in zip(names, series, strict=False) if not schema.field_named(name).privacy]
    title = series_title(tuple(shown))
    return _("{series}：").format(series=title) if title else ""
