"""Reads the title and the date that a record states, without relying on a period in its file's name."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from typing import NamedTuple

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.table import Table
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.name_dates import period_in_name
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader


class StatedHeading(NamedTuple):
    """A record's title, its date, and the period that its stem would have."""

    title: str = ""
    day: date | None = None
    period: Period | None = None


def heading_of(item: DisclosureItem, content: bytes, name: str) -> StatedHeading:
    """Return what the file called ``name`` states. A ledger has no title, and its date is its period."""
    if format_of(name) not in item.formats:
        return StatedHeading()
    if not item.is_document:
        period = _ledger_period(item, content, name)
        return StatedHeading("", period.start, period) if period else StatedHeading()
    # The readers of elections and rules are slow to import, and a ledger does not need them.
    from generator.read.documents.document_yaml import fields_of

    fields = fields_of(item, content, name)
    title = fields.get(item.schema.name_of("lead") or "", "")
    day = fields.get(item.schema.name_of("date") or "", "")
    if not day and item.in_force:
        day = fields.get(item.in_force.first, "")
    stated = period_in_name(day)
    if stated is None:
        return StatedHeading(title)
    period = Period.holding(stated.start, "year") if item.cadence == "standing" else stated
    return StatedHeading(title, stated.start, period)


def _ledger_period(item: DisclosureItem, content: bytes, name: str) -> Period | None:
    """Return the period on which a ledger's dates, its titles and a name such as october.csv agree."""
    table = read_ledger(item, content, name)
    days = entry_days(table)
    if not days:
        return None
    period = period_in_name(f"{max(days).year}年 {name}")
    if period is None or period.kind == "year":
        period = _period_filled_by(days)
    if period is None or not item.takes(period.kind):
        return None
    titled = filter(None, (period_in_name(title.text) for title in table.titles.texts))
    if any(other.kind == period.kind and other != period for other in titled):
        return None
    return period if any(period.start <= day <= period.end for day in days) else None


def read_ledger(item: DisclosureItem, content: bytes, name: str) -> Table:
    """Return a ledger's table, read without a period."""
    return read_csv(content, name, TableReader(item.schema))[0]


def entry_days(table: Table) -> list[date]:
    """Return a ledger's dates. An opening balance may be dated the day before its period, so it is moved."""
    schema = table.schema
    categories = table.values.get(schema.name_of("category") or "", ())
    openings = {row for row, category in enumerate(categories) if category in schema.rows.openings}
    days = enumerate(table.values.get(schema.name_of("date") or "", ()))
    return [day + timedelta(days=1) if row in openings else day for row, day in days if day]


def _period_filled_by(days: Sequence[date]) -> Period | None:
    """Return the period that begins in the month of the earliest date, and ends in that of the latest."""
    first = Period.holding(min(days), "month")
    last = Period.holding(max(days), "month")
    for kind in ("month", "quarter", "half", "year"):
        period = Period.holding(first.start, kind)
        if period.start == first.start and period.end == last.end:
            return period
    return None
