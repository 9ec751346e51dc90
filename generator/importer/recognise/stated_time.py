"""Decides whether a sheet's balances belong to months before its first entry, or after its last."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.row_words import Role, period_kind_in
from generator.read.grids.answers import Series
from generator.read.grids.row_data.row_records import Record
from generator.subjects.finance.ledger_file import LedgerFile


def stated_start(drafts: Sequence[ParsedTable], first_row: Record) -> Period | None:
    """Return the first month of the time that a sheet states, if an account's opening belongs to it.

    ``drafts`` are the sheet's months, oldest first, and ``first_row`` is the account's. An opening that the
    clerk has dated keeps its date.
    """
    first = drafts[0]
    if first.coverage.stated_span is None:
        return None
    schema = first.item.schema
    label = ""
    if first_row.is_opening:
        if schema.name_of("date") not in first_row.inferred:
            return None
        label = first_row.cells.get(schema.name_of("lead") or "", "")
    elif first.opening is None:
        return None
    start, _end = first.coverage.stated_span
    if _states_only_year(first):
        # A title often names only the year, although the sheet has one month or the last few.
        brought_from = period_kind_in(label) or ("year" if len(drafts) > 1 else "month")
        if brought_from != "year":
            return None
    return Period.holding(start, "month")


def stated_end(drafts: Sequence[ParsedTable], closing: Decimal, as_of: date) -> Period | None:
    """Return the last month of the time that a sheet states, if its ``closing`` balance belongs to it.

    A sheet that is titled with a year, or with a time that is not over, shows only the balance so far.
    """
    last = drafts[-1]
    if last.coverage.stated_span is None or _states_only_year(last):
        return None
    _start, end = last.coverage.stated_span
    month = Period.holding(end, "month")
    own_sheets = {(record.file, record.sheet) for record in last.records}
    closings = [claim for claim in last.claims if claim.role is Role.CLOSING and claim.amount == closing]
    is_stated = any(
        (claim.file, claim.sheet) in own_sheets and period_kind_in(claim.label) != "month"
        for claim in closings
    )
    return month if is_stated and end == month.end and end <= as_of else None


def lists_all_entries(drafts: Sequence[ParsedTable]) -> bool:
    """Return whether a sheet states its months, and has totals which show that no entry is missing."""
    if drafts[0].coverage.stated_span is None or _states_only_year(drafts[0]):
        return False
    return all(record.is_summed or record.is_opening for draft in drafts for record in draft.records)


def _states_only_year(draft: ParsedTable) -> bool:
    year = Period.holding(draft.period.start, "year")
    return draft.coverage.stated_span == (year.start, year.end)


def is_contradicted(series: Series, opening: Decimal, stored: Sequence[Resource]) -> bool:
    """Return whether ``stored`` ledgers show that an account did not simply hold its ``opening``.

    Either the account had other figures there, or another account held exactly that money.
    """
    for file in map(LedgerFile, stored):
        for account in file.accounts:
            if account.series != series and account.closing == opening:
                return True
            if account.series == series and (account.opening, account.closing) != (opening, opening):
                return True
        if any(file.series_of(entry.row.index) == series for entry in file.entries):
            return True
    return False
