"""Infers a table's period from its records, and checks that the period is of the item's kind."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.schemes import spelt_name
from generator.core.values.village import Village
from generator.importer.recognise.columns.rate_columns import MONTHLY_ROLL
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable, date_field
from generator.importer.recognise.table_identity import UnidentifiedTableError, years_in
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.answers import TableTime
from generator.read.grids.row_data.row_records import Record


def first_period(records: Sequence[Record], item: DisclosureItem) -> Period | None:
    """Return the period of the first record that has a date."""
    column = date_field(item)
    kind = item.period_kind
    if column is None or kind is None:
        return None
    days = (str(record.month.start) if record.month else record.cells[column.name] for record in records)
    first = next((day for day in days if day), "")
    return Period.holding(date.fromisoformat(first), kind) if first else None


def with_whole_year(
    time: TableTime, item: DisclosureItem, slug: str, village: Village | None, sheet: SheetContext
) -> TableTime:
    """Return the time of a yearly scheme's list whose titles name only the year.

    Where that year has such a list under a shorter period, this may be its correction: the clerk is asked.
    """
    year = Period.holding(time.span[0], "year") if time.span else None
    if year is None or time.span != (year.start, year.end) or not item.yearly or not item.period_kind:
        return time
    if sheet.name.period == year:
        return TableTime(year, None, year.start.year)
    stored = (sheet.context.stored(village, item, part) for part in year.parts(item.period_kind) if village)
    # An unlisted scheme has no known cadence, so a title with only a year makes it yearly.
    is_yearly = slug in item.yearly or bool(spelt_name(slug))
    if is_yearly and not any(slug in slugs for slugs in stored):
        return TableTime(year, None, year.start.year)
    return time


def with_one_month(draft: ParsedTable, sheet: SheetContext) -> ParsedTable:
    """Return a list of monthly sums under one month. Under a longer period they would look like its total."""
    if all(finding.finding.code != MONTHLY_ROLL for finding in draft.findings):
        return draft
    day = max(draft.period.start, min(draft.period.end, sheet.context.today))
    return replace(draft, period=Period.holding(day, "month"))


def with_stored_span(
    time: TableTime, item: DisclosureItem, village: Village | None, sheet: SheetContext
) -> TableTime:
    """Return the time of a sheet of several months: one period, where the village has that as one record."""
    whole = time.other
    if (
        village
        and whole
        and whole.kind in item.accepts.also_covers
        and sheet.context.stored(village, item, whole)
    ):
        return TableTime(whole, None, whole.start.year)
    return time


def require_kind(item: DisclosureItem, time: TableTime, titles: Sequence[str] = ()) -> None:
    """Raise UnidentifiedTableError when a table has no time, or one of another kind than its item."""
    kind, example = item.period_kind, _EXAMPLES[item.period_kind]
    if time.period is not None:
        if not item.takes(time.period.kind):
            facts = {"item": item.title, "name": time.period.title, "choices": _choices(item, time.period)}
            raise UnidentifiedTableError("period-kind", example=example, **facts)
    elif kind is None or date_field(item) is None:
        stated = time.other if time.other and time.other.kind != "day" else None
        # The day behind 填报日期： is not the table's period, but its year is worth offering.
        years = years_in(part for title in titles for part in normalise_label(title).split(":"))
        year = time.year or max(years, default=None)
        choices = _choices(item, stated or (Period.parse(str(year)) if year else None))
        if time.other is None:
            name = Period.parse(example).title
            raise UnidentifiedTableError("sheet-period-absent", example=example, name=name, choices=choices)
        facts = {"item": item.title, "stated": time.other.title, "choices": choices}
        raise UnidentifiedTableError("sheet-period-other", example=example, **facts)


def _choices(item: DisclosureItem, stated: Period | None) -> str:
    """Return the periods of ``item`` that a ``stated`` one may mean, separated by spaces."""
    if stated is None or item.period_kind is None:
        return ""
    year = Period.holding(stated.start, "year")
    periods = dict.fromkeys((*stated.parts(item.period_kind), year))
    return " ".join(period.text for period in periods if item.takes(period.kind))


_EXAMPLES = {
    None: "2026-03-15",
    "month": "2026-03",
    "quarter": "2026Q1",
    "half": "2026H1",
    "year": "2026",
}
