"""Finds the rows whose balance comes from no earlier table, or goes into no later one.

The columns used are 对方 (other party), 期初余额 (opening balance), 应收 (due), 尚欠 (still owed) and 种类
(kind).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby, pairwise
from typing import NamedTuple

from generator.check.arithmetic.continuity import carried_flows
from generator.check.cross_checks.sameness import same_party
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.subjects.finance.rows import Row

# The tables of money on which ``check`` reports a broken chain of balances.
CARRIED = ("debts", "special_funds", "donations", "relief_funds", "operating_funds", "assist_government")


class Dropped(NamedTuple):
    """The ``balance`` in yuan with which ``row`` closed, and the later ``table`` that omits it."""

    row: Row
    balance: Decimal
    table: Resource


def appeared(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield each row whose opening the table before lacks, with that opening."""
    for table, finding in _findings(books, "balance-unknown"):
        for flow in carried_flows(table):
            if flow.opening_line == finding.place.line:
                yield from _in_yuan(books, table, flow.line, flow.opening)


def dropped(books: Books) -> Iterator[Dropped]:
    """Yield each balance that the next table lacks, once."""
    seen: set[Row] = set()
    for table, finding in _findings(books, "balance-missing"):
        meant = (
            (resource, flow)
            for resource in reversed(books.resources(table.item.name))
            if resource.period < table.period
            for flow in carried_flows(resource)
            if (flow.line, money(flow.closing)) == (finding.facts["line"], finding.facts["closing"])
        )
        if continuation := next(meant, None):
            earlier_table, flow = continuation
            for row, balance in _in_yuan(books, earlier_table, flow.line, flow.closing):
                if row not in seen:
                    seen.add(row)
                    yield Dropped(row, balance, table)
    # Receivables have no opening, so ``check`` cannot follow them.
    for before, after in _neighbours(books, "receivables"):
        for row in before:
            owed = row.number("尚欠")
            if owed and not any(is_same_balance(row, later_row) for later_row in after):
                yield Dropped(row, owed, after[0].resource)


def is_same_balance(first: Row, second: Row) -> bool:
    """Return whether two rows have the same subject and, if the first names a party, the same party."""
    return first.role("lead") == second.role("lead") and (
        not first.text("对方") or _has_party_of(first, second)
    )


def _has_party_of(first: Row, second: Row) -> bool:
    """Return whether two rows name the same creditor or debtor."""
    party = first.text("对方")
    other_party = second.text("对方")
    if not party or not other_party:
        return False
    return party == other_party or same_party(party, other_party)


def goes_on(books: Books, gone: Dropped) -> bool:
    """Return whether a later table has the balance, under the same subject or the same party and amount."""
    row = gone.row
    items = ("debts", "receivables") if row.text("对方") else (row.resource.item.name,)
    for item in items:
        for later_row in books.rows(item):
            if later_row.resource.period.end <= row.resource.period.end:
                continue
            if is_same_balance(row, later_row):
                return True
            amounts = map(later_row.number, ("期初余额", "应收", "尚欠"))
            if _has_party_of(row, later_row) and gone.balance in amounts:
                return True
    return False


def _neighbours(books: Books, item: str) -> Iterator[tuple[Sequence[Row], Sequence[Row]]]:
    """Yield the rows of each two consecutive periods in which no table is withheld."""
    unusable = {resource.period for resource in books.unusable(item)}
    runs = groupby(books.rows(item), key=lambda row: row.resource.period)
    periods = [(period, list(rows)) for period, rows in runs if period not in unusable]
    return (
        (before, after) for (period, before), (other, after) in pairwise(periods) if period.leads_to(other)
    )


def _findings(books: Books, code: str) -> Iterator[tuple[Resource, Finding]]:
    tables = (table for item in CARRIED for table in books.resources(item))
    return ((table, finding) for table in tables for finding in table.findings if finding.code == code)


def _in_yuan(books: Books, table: Resource, line: int, amount: Decimal) -> Iterator[tuple[Row, Decimal]]:
    """Yield the row at ``line`` with ``amount`` in 元, unless it counts goods."""
    for row in books.rows(table.item.name):
        if row.resource is table and row.line == line and row.text("种类") != "物资":
            unit = row.text("计量单位") or row.text("单位")
            if unit in ("元", "万元") or not (unit or table.item.name == "donations"):
                yield row, amount * (10_000 if unit == "万元" else 1)
