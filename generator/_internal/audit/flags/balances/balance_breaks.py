"""Finds the rows whose balance comes from no earlier table, or goes into no later one."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby, pairwise
from typing import NamedTuple

from generator._internal.checks.arithmetic.continuity import carried_flows
from generator._internal.checks.books.newest_rows import current_rows, newest_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of
from generator._internal.checks.figures import money
from generator._internal.model.finding import Finding
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO

# The tables of money on which ``check`` reports a broken chain of balances.
CARRIED = ("debts", "special_funds", "donations", "relief_funds", "operating_funds", "assist_government")


class Dropped(NamedTuple):
    """The ``balance`` in 元 with which ``row`` closed, and the ``table`` that does not go on with it."""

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
            (one, flow)
            for one in reversed(books.resources(table.item.name))
            if one.period < table.period
            for flow in carried_flows(one)
            if (flow.line, money(flow.closing)) == (finding.facts["line"], finding.facts["closing"])
        )
        if found := next(meant, None):
            for row, balance in _in_yuan(books, found[0], found[1].line, found[1].closing):
                if row not in seen:
                    seen.add(row)
                    yield Dropped(row, balance, table)
    # Receivables have no opening, so ``check`` cannot follow them.
    for before, after in _neighbours(books, "receivables"):
        for row in before:
            if (owed := row.number("尚欠")) and not any(is_same_balance(row, one) for one in after):
                yield Dropped(row, owed, after[0].resource)


def is_same_balance(first: Row, second: Row) -> bool:
    """Return whether two rows have one matter and, where tables name it, one party."""
    return first.role("lead") == second.role("lead") and (
        not first.text("对方") or has_party_of(first, second)
    )


def has_party_of(first: Row, second: Row) -> bool:
    """Return whether two rows name the same creditor or debtor."""
    ours, theirs = first.text("对方"), second.text("对方")
    return bool(ours and theirs) and (ours == theirs or same_party(ours, theirs))


def handed_over(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield each debt that opens with a balance which the table before has only under other parties."""
    for before, after in _neighbours(books, "debts"):
        closed: dict[Decimal | None, list[Row]] = {}
        for row in before:
            closed.setdefault(row.number("期末余额"), []).append(row)
        for row in after:
            opening = row.number("期初余额")
            if opening and opening in closed and not any(has_party_of(row, one) for one in closed[opening]):
                yield row, opening


def twin_debts(books: Books) -> Iterator[tuple[list[Row], Decimal]]:
    """Yield the rows of one table that are alike in party, matter and sum, in the first that has them."""
    tables: dict[tuple[object, ...], dict[str, list[Row]]] = {}
    for row in books.rows("debts"):
        key = row.text("主体"), party_of(row.text("对方")), row.role("lead")
        tables.setdefault(key, {}).setdefault(row.resource.path, []).append(row)
    for own in tables.values():
        alike: dict[tuple[str, Decimal], list[Row]] = {}
        for row in (row for rows in own.values() for row in rows):
            owed = (row.number("期初余额") or ZERO) + (row.number("本期增加") or ZERO)
            alike.setdefault((row.resource.path, owed), []).append(row)
        twins = ((rows, owed * (len(rows) - 1)) for (_path, owed), rows in alike.items() if owed and rows[1:])
        if first := next(twins, None):
            yield first


def dropped_projects(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield each project that the newest table lacks, with what was not paid of its price."""
    current = {row.resource.period for row in current_rows(books, "projects")}
    for row in newest_rows(books, "projects") if current else ():
        if row.resource.period not in current:
            yield row, (row.number("结算价") or row.number("合同价") or ZERO) - (row.number("已付") or ZERO)


def late_projects(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield each project that began in the period of a table which lacks it, with what it was paid."""
    for before, after in _neighbours(books, "projects"):
        keys = {row.text(column) for row in before for column in ("项目号", "项目")}
        for row in (one for one in after if keys.isdisjoint(map(one.text, ("项目号", "项目")))):
            if (begun := row.day("开工日")) and begun <= before[0].resource.period.end:
                yield row, row.number("已付") or ZERO


def _neighbours(books: Books, item: str) -> Iterator[tuple[Sequence[Row], Sequence[Row]]]:
    """Yield the rows of each two periods that follow each other and of which nothing is held back."""
    unusable = {one.period for one in books.unusable(item)}
    runs = groupby(books.rows(item), key=lambda row: row.resource.period)
    periods = [(period, list(rows)) for period, rows in runs if period not in unusable]
    return ((before, after) for (one, before), (other, after) in pairwise(periods) if one.following == other)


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
