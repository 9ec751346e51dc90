"""Decides whether a sheet's opening balance belongs to a month before that of the account's first entry."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator._internal.formats.cells.row_words import period_kind_in
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.subjects.finance.ledger_file import LedgerFile
from generator._internal.tables.answers import Series
from generator._internal.tables.row_data.row_records import Record


def stated_start(drafts: Sequence[ParsedTable], first_row: Record) -> Period | None:
    """Return the first month of the time that a sheet states, if an account's opening belongs to it.

    ``drafts`` are the sheet's months, oldest first, and ``first_row`` is the account's. An opening that the
    clerk has dated keeps its date.
    """
    first = drafts[0]
    if first.stated_span is None:
        return None
    schema = first.item.schema
    label = ""
    if first_row.is_opening:
        if schema.name_of("date") not in first_row.inferred:
            return None
        label = first_row.cells.get(schema.name_of("lead") or "", "")
    elif first.opening is None:
        return None
    start, end = first.stated_span
    year = Period.holding(start, "year")
    if (start, end) == (year.start, year.end):
        # A title often names only the year, although the sheet has one month or the last few.
        brought_from = period_kind_in(label) or ("year" if len(drafts) > 1 else "month")
        if brought_from != "year":
            return None
    return Period.holding(start, "month")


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
