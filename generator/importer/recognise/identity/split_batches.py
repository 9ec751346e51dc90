"""Splits one scheme's list into batches: one for each period, kind and number that the sheet states.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import combinations

from generator.core.values.batch_name import BatchKind, BatchName
from generator.core.values.period import Period
from generator.core.values.schemes import slug_of
from generator.importer.recognise.batch_words import BatchWords
from generator.importer.recognise.identity.batch_address import stored_slug, with_address
from generator.importer.recognise.identity.path_parts import read_part
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.number_records import renumbered
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.row_batches import RowBatches, Span, period_around
from generator.read.formats.cells.title_dates import as_quoted, period_of, written_time
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

_TWO_MONTHS = 62  # days


def by_batch(draft: ParsedTable, titled: BatchWords, sheet: SheetContext) -> Iterator[ParsedTable]:
    """Yield a draft for each batch. ``titled`` is what the titles and names say about all rows."""
    batches = draft.batches
    if batches is None or not draft.records:
        yield draft
        return
    names = _by_name(draft, batches, titled)
    if any(name.kind is not BatchKind.REGULAR and not name.scheme for name in names):
        yield draft.with_finding(sheet.reporter.finding("sheet-batch-unnamed"))
        return
    if (row := _recovered_by_sign(draft, batches, titled)) is not None:
        draft = draft.with_finding(sheet.reporter.finding("sheet-recovery-by-sign", row))
    parts: list[ParsedTable] = []
    for name, records in names.items():
        slug = draft.slug if name == draft.item.batch_of(draft.slug) else name.slug
        is_given = slug == draft.slug and bool(sheet.asked.slug or sheet.name.slug)
        named = replace(draft, slug=slug, records=tuple(records), has_given_slug=is_given)
        parts += _by_period(named, batches, sheet)
    for number, part in enumerate(parts):
        batch_draft = _as_part(part, is_first=number == 0) if len(parts) > 1 else part
        if sheet.asked.period is None:
            coverage = batch_draft.coverage._replace(paid_outside=_paid_outside(batch_draft, batches))
            batch_draft = replace(batch_draft, coverage=coverage)
        yield with_address(_without_signs(batch_draft, sheet), sheet)


def _recovered_by_sign(draft: ParsedTable, batches: RowBatches, titled: BatchWords) -> int | None:
    """Return the first row that is a recovery only because of its minus sign, which may be a typo."""
    if BatchKind.RECOVERED in (titled.kind, draft.item.batch_of(draft.slug).kind):
        return None
    amount = draft.item.schema.name_of("amount") or ""
    for record in draft.records:
        is_stated = batches.words.get(record.row, BatchWords()).kind is BatchKind.RECOVERED
        if record.cells.get(amount, "").startswith("-") and not is_stated:
            return record.row
    return None


def _paid_outside(draft: ParsedTable, batches: RowBatches) -> str:
    """Return the months in which a list was paid, or "" if one of them is in the list's period."""
    spans = {batches.spans[record.row] for record in draft.records if record.row in batches.spans}
    is_inside = any(first <= draft.period.end and draft.period.start <= last for first, last in spans)
    return _title(_covered(spans)) if batches.are_paydays and spans and not is_inside else ""


def _by_name(draft: ParsedTable, batches: RowBatches, titled: BatchWords) -> dict[BatchName, list[Record]]:
    """Group the records by kind and number. A row outranks the slug, which outranks the title."""
    given = draft.item.batch_of(draft.slug)
    amount = draft.item.schema.name_of("amount") or ""
    usual = titled.kind if given.kind is BatchKind.REGULAR else given.kind
    category = draft.item.schema.name_of("category") or ""
    groups: dict[BatchName, list[Record]] = {}
    for record in draft.records:
        words = batches.words_of(record.row, record.cells.get(amount, ""))
        kind = words.kind or usual or BatchKind.REGULAR
        label = words.label if words.number else given.label or titled.label
        scheme = given.scheme
        if not scheme and kind is not BatchKind.REGULAR and record.cells.get(category):
            # A regular welfare list may mix its schemes, but any other batch belongs to one of them.
            scheme = slug_of(record.cells[category], draft.item.schemes)
        groups.setdefault(BatchName(scheme, kind, label), []).append(record)
    return groups


def _by_period(draft: ParsedTable, batches: RowBatches, sheet: SheetContext) -> list[ParsedTable]:
    """Return a draft for each period that the rows state, or the whole draft where they state only one."""
    stated = batches.stated.period
    spans: dict[Span | None, list[Record]] = {}
    for record in draft.records:
        spans.setdefault(batches.spans.get(record.row), []).append(record)
    known = sorted(span for span in spans if span)
    if stated and not known:
        return [_under_titled_month(draft, sheet)]
    if not known and (year := _year_of_rows(draft, batches)):
        return [replace(draft, period=year)]
    if stated and stated.kind == "day":
        return [draft]
    if conflict := _conflict(draft, batches, sheet):
        return [draft.with_finding(conflict)]
    if stated:
        if stated.kind == "month" or not all(_is_within(span, _span(stated)) for span in known):
            return [draft]
        if len(known) == 1 and _counts_all_months(draft):
            return [draft]
        if _stays_whole(draft, batches, sheet):
            return [_under(draft, stated, known, batches, sheet)]
    if None in spans:
        finding = sheet.reporter.finding("sheet-period-row", spans[None][0].row, batches.time_column)
        return [draft.with_finding(finding)]
    periods = [period_around(span) for span in known]
    if any(period.overlaps(other) for period, other in combinations(periods, 2)):
        # A quarter's list may pay somebody who joined late for September alone.
        return [_under(draft, period_around(_covered(known)), known, batches, sheet)]
    return [
        _under(replace(draft, records=tuple(spans[span])), period, [span], batches, sheet)
        for span, period in zip(known, periods, strict=True)
    ]


def _conflict(draft: ParsedTable, batches: RowBatches, sheet: SheetContext) -> CellFinding | None:
    """Return the error for the first row that is for other months than the whole sheet."""
    stated = batches.stated
    bounds = _span(stated.period) if stated.period else stated.span
    # August's back payments are for earlier months, and a quarter may be paid after its end.
    is_regular = draft.item.batch_of(draft.slug).kind is BatchKind.REGULAR
    if bounds is None or not is_regular or (batches.are_paydays and _is_one_round(draft, batches)):
        return None
    year = _span(Period.holding(bounds[0], "year"))
    for record in draft.records:
        span = batches.spans.get(record.row, bounds)
        if span != year and not _is_within(span, bounds):
            written = written_time(batches.times[record.row]) or _title(span)
            facts = {"one": _title(bounds), "other": as_quoted(written)}
            cell = record.row, batches.time_column
            return sheet.reporter.finding("sheet-period-conflict", *cell, under=None, **facts)
    return None


def _span(period: Period) -> Span:
    return period.start, period.end


def _is_within(span: Span, bounds: Span) -> bool:
    return bounds[0] <= span[0] and span[1] <= bounds[1]


def _covered(spans: Collection[Span]) -> Span:
    return min(first for first, _last in spans), max(last for _first, last in spans)


def _is_one_round(draft: ParsedTable, batches: RowBatches) -> bool:
    """Return whether a list was paid in one round, which may run into the next month."""
    spans = {batches.spans[record.row] for record in draft.records if record.row in batches.spans}
    if len(spans) < 2:
        return True
    first, last = _covered(spans)
    return (last - first).days < _TWO_MONTHS and not _repeats_persons(draft)


def _stays_whole(draft: ParsedTable, batches: RowBatches, sheet: SheetContext) -> bool:
    """Return whether a list keeps the quarter or year that it is given, although its rows name months."""
    if stored_slug(draft, sheet) is not None:
        return True
    if not batches.are_paydays or _repeats_persons(draft):
        return False
    # The date of a payment does not say which months it is for, but a title or --period does.
    if sheet.asked.typed_period == draft.period:
        return True
    titles = (read_part(name, sheet.context.directory) for name in draft.names)
    is_titled = any(part.months_in(draft.period.start.year) == draft.period.months for part in titles)
    return is_titled or _is_yearly(draft)


def _counts_all_months(draft: ParsedTable) -> bool:
    """Return whether most rows pay for as many months as the list's period has."""
    quantity, unit = (draft.item.schema.name_of(role) or "" for role in ("quantity", "measure"))
    months = [
        Decimal(record.cells.get(quantity) or 0) for record in draft.records if record.cells.get(unit) == "月"
    ]
    return 2 * months.count(Decimal(len(draft.period.months))) > len(draft.records)


def _year_of_rows(draft: ParsedTable, batches: RowBatches) -> Period | None:
    """Return the one year of a yearly scheme's rows, which need no month; otherwise None."""
    years = {batches.years.get(record.row, batches.stated.year) for record in draft.records}
    if len(years) > 1 or None in years or not _is_yearly(draft):
        return None
    return Period.parse(str(years.pop()))


def _is_yearly(draft: ParsedTable) -> bool:
    return draft.item.batch_of(draft.slug).scheme in draft.item.yearly


def _repeats_persons(draft: ParsedTable) -> bool:
    """Return whether so many names are repeated that the list must hold several rounds of payment."""
    person = draft.item.schema.name_of("person") or ""
    # At least a quarter of the rows repeat a name.
    return 4 * len({record.cells.get(person) for record in draft.records}) <= 3 * len(draft.records)


def _under(
    draft: ParsedTable, period: Period, spans: Sequence[Span], batches: RowBatches, sheet: SheetContext
) -> ParsedTable:
    """Return a draft under ``period``. If its rows cover other months than that, the clerk will be asked."""
    draft = replace(draft, period=period, coverage=draft.coverage._replace(shorter_span="", is_partial=False))
    covered = _covered(spans)
    if covered == (period.start, period.end):
        return draft
    if batches.are_paydays and stored_slug(draft, sheet) is None:
        return draft
    coverage = draft.coverage._replace(
        shorter_span=_title(covered), is_partial=True, has_paydays=batches.are_paydays
    )
    return replace(draft, coverage=coverage)


def _under_titled_month(draft: ParsedTable, sheet: SheetContext) -> ParsedTable:
    """Return a list titled with one month under that month, unless it may correct a stored quarter."""
    if not draft.coverage.is_partial or stored_slug(draft, sheet) is not None:
        return draft
    span = read_part(draft.coverage.shorter_span, sheet.context.directory)
    months = span.months_in(draft.period.start.year)
    if len(months) != 1:
        return draft
    month = Period.holding(draft.period.start.replace(month=months.pop()), "month")
    return replace(draft, period=month, coverage=draft.coverage._replace(shorter_span="", is_partial=False))


def _title(span: Span) -> str:
    period = period_of(span)
    return period.title if period else f"{span[0]:%Y-%m}~{span[1]:%Y-%m}"


def _as_part(draft: ParsedTable, *, is_first: bool) -> ParsedTable:
    """Return one of several batches, numbered from 1: a gap would show whose money was recovered."""
    schema = draft.item.schema
    records = draft.records
    if schema.rows.counter:
        records = tuple(renumbered(records, schema.field_named(schema.rows.counter)))
    return replace(draft, records=records, claims=(), skipped=draft.skipped if is_first else ())


def _without_signs(draft: ParsedTable, sheet: SheetContext) -> ParsedTable:
    """Return a recovery with positive figures, as it is stored; any other batch as it is."""
    if draft.item.batch_of(draft.slug).kind is not BatchKind.RECOVERED:
        return draft
    amount = draft.item.schema.name_of("amount") or ""
    by_sign = {record.cells.get(amount, "").startswith("-"): record for record in draft.records}
    if len(by_sign) > 1:
        return draft.with_finding(sheet.reporter.finding("sheet-recovery-signs", by_sign[False].row))
    figures = [column.name for column in draft.item.schema.fields if column.is_numeric]
    records = (
        replace(record, cells=record.cells | {name: record.cells[name].removeprefix("-") for name in figures})
        for record in draft.records
    )
    return replace(draft, records=tuple(records))
