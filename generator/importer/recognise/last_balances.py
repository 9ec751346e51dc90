"""Looks up a village's closing balances and rows of earlier periods.

A series identifies one running balance, such as the collective's bank account. A draft (``ParsedTable``) is
an imported table that is not saved yet.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.village_balance import balance_on
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Package, RegisterKind
from generator.core.values.village import Village
from generator.importer.recognise.parsed_table import EarlierRows, ParsedTable
from generator.read.grids.answers import Series

# Returns each account's balance before a period, given village, ledger and period.
Closings = Callable[[Village, DisclosureItem, Period], Mapping[Series, Decimal]]


def series_columns(item: DisclosureItem) -> tuple[str, ...]:
    """Return the columns by which a ledger keeps its balances apart."""
    check = item.check(RunningBalance)
    return check.by if check else ()


def closings_after(drafts: Sequence[tuple[str, ParsedTable]], closings: Closings) -> Closings:
    """Return a lookup like ``closings`` that includes the tables ``drafts`` so far for the same period."""

    def after(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        balances = dict(closings(village, item, period))
        for _file, draft in drafts:
            if (draft.village, draft.item.name, draft.period) == (village, item.name, period):
                balances |= _last_balances(draft)
        return balances

    return after


def closings_of(finished: Sequence[ParsedTable], closings: Closings) -> Closings:
    """Return a lookup like ``closings`` that prefers a table of this import for the period just before."""

    def latest(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        by_book: dict[Series, Decimal] = {}
        for draft in finished:
            is_same_ledger = (draft.village, draft.item.name) == (village, item.name)
            if series_columns(item) and is_same_ledger and (period.start - draft.period.end).days == 1:
                by_book |= _last_balances(draft)
        return by_book or closings(village, item, period)

    return latest


def _last_balances(draft: ParsedTable) -> dict[Series, Decimal]:
    """Return the last balance of each book of ``draft`` that has one."""
    return {record.book: record.balance for record in draft.records if record.balance is not None}


def period_before(period: Period) -> Period:
    """Return the period of the same kind that ends the day before ``period`` begins."""
    return Period.holding(period.start - timedelta(days=1), period.kind)


def carried_over(finished: Sequence[ParsedTable], read: Callable[[Village], Package]) -> Closings:
    """Return a lookup of the balances that a period may open with: none where a period before is missing.

    Periods declared 本期无, in the register or among the ``finished`` tables, leave them as they are.
    """

    def stored(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        ends = {resource.period.end for resource in read(village).of_item(item.name)}
        return closings_in(read)(village, item, period) if period_before(period).end in ends else {}

    def carried(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        drafts = [draft for draft in finished if (draft.village, draft.item.name) == (village, item.name)]
        lines = [line for line in read(village).publications if line.item in (item.name, item.title)]
        empty = {line.stem for line in lines if line.kind == RegisterKind.NOTHING_TO_REPORT}
        empty |= {draft.stem for draft in drafts if draft.says_nothing}
        while not (closings := closings_of(drafts, stored)(village, item, period)):
            period = period_before(period)
            if period.text not in empty:
                break
        return closings

    return carried


def rows_in(read: Callable[[Village], Package]) -> EarlierRows:
    """Return a lookup of an item's existing rows up to and including a period.

    Ledgers and lists of persons have no such rows: only balances are carried over.
    """

    def rows(village: Village, item: DisclosureItem, period: Period) -> list[Mapping[str, str]]:
        if item.is_private or item.has_check(RunningBalance):
            return []
        tables = [
            existing.table
            for existing in read(village).of_item(item.name)
            if existing.period.end <= period.end
        ]
        return [
            {name: str(texts[row]) for name, texts in table.texts.items()}
            for table in tables
            for row in range(len(table))
        ]

    return rows


def closings_in(read: Callable[[Village], Package]) -> Closings:
    """Return a lookup of the closing balances of the latest existing period before a given one."""

    def closings(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        balances: dict[Series, Decimal] = {}
        if not series_columns(item) or item.is_private:
            return balances
        earlier = [
            existing for existing in read(village).of_item(item.name) if existing.period.end < period.start
        ]
        day = max((resource.period.end for resource in earlier), default=period.start)
        ledgers = [
            resource
            for resource in earlier
            if resource.period.end == day and resource.item.has_check(RunningBalance)
        ]
        for account in balance_on(day, ledgers).listed:
            if account.closing is not None:
                balances[account.series] = balances.get(account.series, Decimal(0)) + account.closing
        return balances

    return closings
