"""Extracts the bank accounts' rows and balances from the ledger, by accounting entity and month."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal

from generator._internal.checks.arithmetic.balances import RunningBalance, unknown_series
from generator._internal.checks.arithmetic.village_balance import balance_on, by_entity
from generator._internal.checks.bank_marks.lines import Line, LineKind, kind_of, total
from generator._internal.checks.books.village_books import LEDGER, Books, months_between
from generator._internal.model.period import Period
from generator._internal.model.receipt import ROLE
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO, known_sum
from generator._internal.subjects.finance.rows import Row
from generator._internal.system.lazy_regex import lazy_regex

_BANK = lazy_regex("银行|存款|信用社")


@dataclass(slots=True)
class LedgerMonth:
    """One accounting entity's bank transactions in one month, as the ledger records them.

    Transfers and reversals are included. ``paths`` are the ledger files that they come from.
    """

    opening: Decimal = ZERO
    lines: list[Line] = field(default_factory=list)
    paths: set[str] = field(default_factory=set)

    @property
    def closing(self) -> Decimal:
        """Return the balance at the month's end."""
        return self.opening + total(self.lines)

    @property
    def digest(self) -> str:
        """Return a hash of the opening balance and rows, without row numbers, receipts or derived cells."""
        rows = sorted("\x1f".join(_entered(line.row)) for line in self.lines if line.row)
        return hashlib.sha256("\n".join((f"{self.opening:.2f}", *rows)).encode()).hexdigest()


def _entered(row: Row) -> Iterator[str]:
    schema = row.table.schema
    for column in schema.fields:
        if not column.is_derived and column.role != ROLE and column.name not in schema.primary_key:
            number = row.number(column.name)
            if text := row.text(column.name) if number is None else f"{number:.2f}" if number else "":
                yield f"{column.name}={text}"


def undivided_months(books: Books) -> frozenset[Period]:
    """Return the months whose ledger does not separate cash from bank. Call it through ``books.once``."""
    return frozenset(
        month
        for resource in books.resources(LEDGER)
        if resource.table.has_default(resource.table.schema.name_of("account"))
        for month in months_between(resource.period.start, resource.period.end)
    )


def bank_months(books: Books) -> frozenset[Period]:
    """Return the months for which the ledger can be compared with a bank statement."""
    unknown = {
        month
        for resource in filter(unknown_series, books.resources(LEDGER))
        if not resource.table.lines
        or any(opening is None for _entity, opening, _lines in _accounts(resource))
        for month in months_between(resource.period.start, resource.period.end)
    }
    return books.months - books.once(undivided_months) - unknown


def bank_ledger(books: Books) -> dict[str, dict[Period, LedgerMonth]]:
    """Return the ledger's bank transactions by entity and month. Call it through ``books.once``."""
    found: dict[str, dict[Period, LedgerMonth]] = {}
    for resource in books.resources(LEDGER):
        for entity, opening, lines in _accounts(resource):
            if opening is None:
                continue
            balance = opening
            for period in months_between(resource.period.start, resource.period.end):
                month = found.setdefault(entity, {}).setdefault(period, LedgerMonth())
                own = [line for line in lines if period.start <= line.day <= period.end]
                month.opening += balance
                month.lines += own
                month.paths.add(resource.path)
                balance += total(own)
    for entity, months in found.items():
        found[entity] = {}
        for period in sorted(bank_months(books)):
            month = months.get(period) or LedgerMonth(_resting_balance(books, entity, period))
            month.lines.sort(key=lambda line: line.day)
            found[entity][period] = month
    return found


def _resting_balance(books: Books, entity: str, month: Period) -> Decimal:
    """Return what an entity has in the bank during a month for which the ledger has no bank rows."""
    ledgers = [one for one in books.resources(LEDGER) if one.period.start <= month.start]
    day = max((one.period.end for one in ledgers), default=month.end)
    in_bank = (one for one in balance_on(day, ledgers).accounts if _BANK.search(one.name("account")))
    return by_entity(in_bank).get(entity) or ZERO


def _accounts(resource: Resource) -> Iterator[tuple[str, Decimal | None, list[Line]]]:
    table = resource.table
    check = resource.item.check(RunningBalance)
    period = resource.period
    if check is None:
        return
    ledger = check.series(table)
    days = table.schema.name_of("date")
    tills = (
        own for own in ledger.rows.values() if not _BANK.search(Row(resource, table, own[0]).role("account"))
    )
    drawn = {(Row(resource, table, at).day(days), -ledger.income[at]) for own in tills for at in own}
    closings = {one.series: one.closing for one in balance_on(period.end, [resource]).listed}
    for series, indexes in ledger.rows.items():
        first = Row(resource, table, indexes[0])
        lines = []
        if not _BANK.search(first.role("account")):
            continue
        for index in indexes:
            if amount := ledger.income[index] - ledger.expense[index]:
                row = Row(resource, table, index)
                day = min(max(row.day(days) or period.end, period.start), period.end)
                text = row.role("lead")
                is_reversal = min(ledger.income[index], ledger.expense[index]) < 0
                kind = LineKind.REVERSAL if is_reversal else kind_of(text, amount)
                kind = kind or (LineKind.CASH if (day, amount) in drawn else kind)
                lines.append(Line(day, amount, text, "", kind, row, line=row.line))
        yield first.role("entity"), known_sum((closings[series], -total(lines))), lines
