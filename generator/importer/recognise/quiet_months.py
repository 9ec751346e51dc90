"""Carries balances through the months of a long sheet in which an account has no entries.

The importer splits such a sheet into one draft for each month. Without a row of its own, an idle account
would be missing from that month, and so would a month without any entry. This includes the months between
the start of the time that the sheet states and an account's first entry, and those after the last entry that
the closing balance proves.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from generator.check.calendar.obligations import nil_lines
from generator.check.cross_checks.village_books import months_between
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Package, Resource
from generator.core.values.table import ZERO
from generator.core.values.village import Village
from generator.importer.recognise.last_balances import period_before
from generator.importer.recognise.opening_rows import with_balance, with_opening_rows
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.stated_time import (
    is_contradicted,
    lists_all_entries,
    stated_end,
    stated_start,
)
from generator.read.formats.cells.row_words import Role
from generator.read.grids.answers import Series
from generator.read.grids.row_data.book_balances import by_account, fill_balances
from generator.read.grids.row_data.row_records import Record
from generator.subjects.finance.ledger_file import LedgerFile


class _Account(NamedTuple):
    """An account's last row in each month that has one, with its balance filled in.

    ``stated`` are the months for which the sheet itself states or proves a balance.
    """

    first_month: Period
    first_row: Record
    last_rows: Mapping[Period, Record]
    stated: Sequence[Period]
    opening: Decimal
    closing: Decimal
    has_opening_row: bool


class _LongTable:
    """The monthly drafts of one table. It has no ``accounts`` if its balances cannot be relied on."""

    def __init__(self, file: str, drafts: Sequence[ParsedTable], package: Package, as_of: date) -> None:
        self.file = file
        ordered = sorted(drafts, key=lambda draft: draft.period)
        self.first = ordered[0]
        self.by_month = {draft.period: draft for draft in ordered}
        accounts = _accounts(ordered) if all(draft.is_sound for draft in drafts) else {}
        stored = package.of_item(self.first.item.name)
        self.accounts = {series: _since_start(series, accounts, ordered, stored) for series in accounts}
        self.accounts = _until_end(self.accounts, ordered, stored, as_of)
        # The accounts whose first rows are on record already, so that the sheet is being imported again.
        self.reimported = {
            series
            for series, account in accounts.items()
            if _lists(
                series, [resource for resource in stored if resource.period.overlaps(account.first_month)]
            )
        }

    @cached_property
    def months(self) -> set[Period]:
        """Return the months that have rows, or lie between two stated balances of one account."""
        spans = {(min(account.stated).start, max(account.stated).end) for account in self.accounts.values()}
        return set(self.by_month).union(*(months_between(*span) for span in spans))

    def is_beside(self, other: _LongTable) -> bool:
        """Return whether two tables of a village state the same time, or begin together in one workbook."""
        first = self.first
        span = first.coverage.stated_span
        if not _is_same_ledger(first, other.first) or span != other.first.coverage.stated_span:
            return False
        return span is not None or (self.file, first.period) == (other.file, other.first.period)


def with_quiet_months(
    file_drafts: Sequence[tuple[str, ParsedTable]], read: Callable[[Village], Package], as_of: date
) -> list[tuple[str, ParsedTable]]:
    """Return the drafts and their files, with a balance brought forward wherever an account was idle."""
    parts: dict[tuple[str, object], list[ParsedTable]] = {}
    for position, (file, draft) in enumerate(file_drafts):
        table = (draft.sheet, draft.split_from, draft.village) if _is_split(draft) else position
        parts.setdefault((file, table), []).append(draft)
    tables = {
        key: _LongTable(key[0], drafts, read(drafts[0].village), as_of)
        for key, drafts in parts.items()
        if _is_split(drafts[0])
    }
    completed = []
    for key, drafts in parts.items():
        long_table = tables.get(key)
        months: Iterable[ParsedTable] = drafts
        if long_table is not None and long_table.accounts:
            beside = [
                other for other in tables.values() if other is long_table or long_table.is_beside(other)
            ]
            others = [
                other
                for other_key, other_drafts in parts.items()
                if other_key != key
                for other in other_drafts
                if _is_same_ledger(other, long_table.first)
            ]
            months = _completed(long_table, beside, others, read(long_table.first.village))
        completed += [(key[0], draft) for draft in months]
    return completed


def _is_split(draft: ParsedTable) -> bool:
    return draft.split_from is not None and draft.item.is_ledger and draft.period.kind == "month"


def _is_same_ledger(draft: ParsedTable, other: ParsedTable) -> bool:
    return (draft.village.slug, draft.item.name) == (other.village.slug, other.item.name)


def _completed(
    table: _LongTable, beside: Sequence[_LongTable], others: Sequence[ParsedTable], package: Package
) -> Iterator[ParsedTable]:
    """Yield a table's drafts for all months that the tables ``beside`` it cover, of which it is one.

    ``others`` are the drafts of all other tables of the village's ledger in this import.
    """
    months = sorted({month for long_table in beside for month in long_table.months})
    all_accounts = [account for long_table in beside for account in long_table.accounts.values()]
    overlapping = [other for other in others if any(map(other.period.overlaps, months))]
    # This table alone does not give the balance of an account that also has rows in another table.
    shared = {series for other in overlapping for series in by_account(other.records)}
    declared = [other.period for other in overlapping if other.says_nothing]
    declared += [read_stem(line.stem)[0] for line in nil_lines(package, table.first.item.name)]
    blank = replace(table.first, records=(), claims=(), skipped=(), opening=None)
    for month in months:
        draft = table.by_month.get(month) or replace(blank, period=month)
        idle = [
            account
            for series, account in table.accounts.items()
            if series not in shared
            and _is_idle(account, all_accounts, month)
            and not _is_stored_without(series, draft, package, is_reimported=series in table.reimported)
        ]
        if idle and not any(map(month.overlaps, declared)):
            yield _with_openings(draft, idle)
        elif draft.records:
            yield draft


def _accounts(drafts: Sequence[ParsedTable]) -> dict[Series, _Account]:
    """Return a table's accounts; none unless each has a balance, and its balances follow from its rows."""
    schema = drafts[0].item.schema
    rows: dict[Series, list[tuple[Period, Record]]] = {}
    for draft in drafts:
        for series, records in by_account(draft.records).items():
            copies = (replace(record, cells=dict(record.cells)) for record in records)
            rows.setdefault(series, []).extend((draft.period, record) for record in copies)
    opening = drafts[0].opening if len(rows) == 1 else None
    accounts = {}
    for series, account_rows in rows.items():
        stated = [] if opening is None else [drafts[0].period]
        stated += [month for month, record in account_rows if record.balance is not None]
        records = [record for _month, record in account_rows]
        if not stated or not fill_balances(records, schema, opening):
            return {}
        if any(record.balance != after.balance_before for record, after in pairwise(records)):
            return {}
        accounts[series] = _Account(
            first_month=account_rows[0][0],
            first_row=records[0],
            last_rows=dict(account_rows),
            stated=stated,
            opening=records[0].balance_before or ZERO,
            closing=records[-1].balance or ZERO,
            has_opening_row=records[0].is_opening,
        )
    total = sum(account.closing for account in accounts.values())
    is_closed = any(claim.role is Role.CLOSING and claim.amount == total for claim in drafts[-1].claims)
    if is_closed or lists_all_entries(drafts):
        return _stated_in(drafts[-1].period, accounts)
    return accounts


def _stated_in(month: Period, accounts: Mapping[Series, _Account]) -> dict[Series, _Account]:
    return {series: account._replace(stated=[*account.stated, month]) for series, account in accounts.items()}


def _until_end(
    accounts: dict[Series, _Account], drafts: Sequence[ParsedTable], stored: Sequence[Resource], as_of: date
) -> dict[Series, _Account]:
    """Return accounts that hold their closing balances until the end of the time that their sheet states."""
    end = stated_end(drafts, sum((account.closing for account in accounts.values()), ZERO), as_of)
    if end is None:
        return accounts
    later = [resource for resource in stored if drafts[-1].period.end < resource.period.start <= end.end]
    if any(is_contradicted(series, account.closing, later) for series, account in accounts.items()):
        return accounts
    return _stated_in(end, accounts)


def _since_start(
    series: Series,
    accounts: Mapping[Series, _Account],
    drafts: Sequence[ParsedTable],
    stored: Sequence[Resource],
) -> _Account:
    """Return an account that holds its opening balance from the start of the time that its sheet states."""
    account = accounts[series]
    start = stated_start(drafts, account.first_row)
    if start is None or start >= account.first_month or not account.opening:
        return account
    # The account may be another one of the sheet under a new name.
    for other in accounts.values():
        has_ended = other is not account and max(other.last_rows) <= account.first_month
        if has_ended and other.closing == account.opening:
            return account
    earlier = [
        resource for resource in stored if start.start <= resource.period.end < account.first_month.start
    ]
    if is_contradicted(series, account.opening, earlier):
        return account
    opening_row = with_balance(account.first_row, account.opening, drafts[0].item.schema)
    return account._replace(
        first_month=start,
        last_rows={period_before(start): opening_row, **account.last_rows},
        stated=[start, *account.stated],
    )


def _is_idle(account: _Account, all_accounts: Sequence[_Account], month: Period) -> bool:
    """Return whether an account exists in a month, and has no row in it."""
    if month in account.last_rows or month < account.first_month:
        return False
    last = max(account.last_rows)
    if month < last:
        return True
    # After its last row, an account may have been emptied, or have gone on under another name.
    start = min(other.first_month for other in all_accounts)
    for other in all_accounts:
        if other is account or not other.opening or not last <= other.first_month <= month:
            continue
        if other.first_month > start or (other.opening == account.closing and not other.has_opening_row):
            return False
    return bool(account.closing)


def _is_stored_without(series: Series, draft: ParsedTable, package: Package, *, is_reimported: bool) -> bool:
    """Return whether a month is on record without an account, and must stay so.

    A sheet that is imported for the first time may add a file beside the month's others, but replaces none.
    """
    stored = [
        resource for resource in package.of_item(draft.item.name) if resource.period.overlaps(draft.period)
    ]
    if not is_reimported and all(resource.slug != draft.slug for resource in stored):
        return False
    return bool(stored) and not _lists(series, stored)


def _lists(series: Series, stored: Sequence[Resource]) -> bool:
    return any(series in LedgerFile(resource).series.rows for resource in stored if len(resource.table))


def _with_openings(draft: ParsedTable, idle: Sequence[_Account]) -> ParsedTable:
    sources = (
        account.last_rows[max(month for month in account.last_rows if month < draft.period)]
        for account in idle
    )
    return with_opening_rows(draft, sources)
