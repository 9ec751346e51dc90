"""Splits the records of a sheet's table into drafts, one for each village and period.

A draft is a ``ParsedTable``: an imported table that is not saved yet. ``reading`` holds the parsed rows,
``given`` the identity (such as the village) that the caller specified.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.check.calendar.dates import Ageing
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.period import Period, stem_of
from generator.core.values.village import Village
from generator.importer.recognise.number_records import (
    is_numbered_by_section,
    numbered_records,
)
from generator.importer.recognise.row_batches import RowBatches
from generator.importer.recognise.table_identity import CountyIndex, GivenIdentity
from generator.read.formats.cells.header_names import is_serial
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.grids.answers import TableTime
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedCells
from generator.read.grids.columns.added_columns import AddedColumns
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.columns.sheet_units import unit_in_headings
from generator.read.grids.heading.footers import Footer
from generator.read.grids.layouts.bare_days import MONTHS_MISSING
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.contract_terms import WORDS
from generator.read.grids.row_data.row_records import Record, TableRows

# Returns the rows up to a period, oldest first, given village, item and period.
EarlierRows = Callable[[Village, DisclosureItem, Period], Sequence[Mapping[str, str]]]


@dataclass(frozen=True, slots=True)
class AssumedDirection:
    """The side that a saved mapping gave to a list, and the questions to ask if that side is doubted."""

    side: str
    questions: Callable[[], Sequence[CellFinding]]


class SheetCoverage(NamedTuple):
    """The time that a sheet covers, which may differ from the period of its draft."""

    # The first and last day that the table's titles state.
    stated_span: tuple[date, date] | None = None
    # A title or name that covers only a part of the period.
    shorter_span: str = ""
    # True if there is a ``shorter_span``, and no text before it covers the whole period.
    is_partial: bool = False
    # Whether ``shorter_span`` only comes from the dates on which the money was paid.
    has_paydays: bool = False
    # The months in which a list was paid, if they are all outside a period that the clerk did not choose.
    paid_outside: str = ""


@dataclass(frozen=True, slots=True)
class ParsedTable:
    """The draft of one record file; it is not written while ``findings`` holds an error."""

    sheet: str
    item: DisclosureItem
    village: Village
    period: Period
    slug: str
    records: tuple[Record, ...]
    # For each block, the sheet column of each field, counted from 0.
    columns: tuple[Mapping[str, int], ...]
    footer: Footer = field(default_factory=Footer)
    findings: tuple[CellFinding, ...] = ()
    skipped: tuple[SkippedCells, ...] = ()
    # The columns that the sheet lacks.
    added: tuple[AddedColumns, ...] = ()
    # The balance brought forward that a title states.
    opening: Decimal | None = None
    # The file and sheet of each table that was joined into this one.
    parts: tuple[tuple[str, str], ...] = ()
    # The sheet declares 本期无, so the draft has no records and becomes only a line of the register.
    says_nothing: bool = False
    # The totals and balances that are stated outside the records.
    claims: tuple[Claim, ...] = ()
    # The row that announces a next page, if that page is missing.
    ends_early: int | None = None
    # The sheet's unit of money, unless it is 元.
    unit: str = ""
    # The table's titles, and the names of its sheet and file.
    names: tuple[str, ...] = ()
    # The words in ``names`` that all parts of one table share.
    subject: frozenset[str] = frozenset()
    coverage: SheetCoverage = field(default=SheetCoverage())
    headings: Mapping[str, str] = field(default_factory=dict)
    # The unit of money that a column's heading states, unless it is 元.
    column_unit: str = ""
    # The row of the table's heading, if the table was split into periods by the dates of its rows.
    split_from: int | None = None
    # What the rows of a list of payments say about their batches.
    batches: RowBatches | None = None
    # False if the scheme, kind or number in a batch's slug was read from the sheet.
    has_given_slug: bool = True
    # The mapping to save for the sheet's headings, once the table is written.
    mapping: ColumnMapping | None = None
    assumed_direction: AssumedDirection | None = None

    def with_finding(self, finding: CellFinding) -> ParsedTable:
        """Return the draft with one more finding."""
        return replace(self, findings=(*self.findings, finding))

    @property
    def stem(self) -> str:
        """Return the name of the file without its suffix."""
        return stem_of(self.period, self.slug)

    @property
    def is_sound(self) -> bool:
        """Return whether the draft has no errors and may be written."""
        return not any(finding.finding.is_error for finding in self.findings)

    @property
    def rows(self) -> list[tuple[str, ...]]:
        """Return the cells of each record in the schema's order."""
        names = [column.name for column in self.item.schema.fields]
        return [tuple(record.cells[name] for name in names) for record in self.records]


@dataclass(frozen=True, slots=True)
class TableContext:
    """The identity of a table, the row of its heading, and the opening and the unit that it states."""

    item: DisclosureItem
    village: Village | None
    time: TableTime
    slug: str
    heading: int = 0
    opening: Decimal | None = None
    unit: str = ""
    names: tuple[str, ...] = ()
    batches: RowBatches | None = None


def drafts_of(
    reading: TableRows,
    plan: ColumnPlan,
    origin: TableContext,
    county_index: CountyIndex,
    given: GivenIdentity,
    reporter: FindingFactory,
    earlier: EarlierRows = lambda village, item, period: (),
    referred: Callable[[Village, DisclosureItem, str], Collection[str]] = lambda village, item, stem: (),
) -> Iterator[ParsedTable]:
    """Yield a draft for each village and period among the records of one table."""
    positions = tuple(
        {column.field.name: column.index for column in block.columns if column.shared != WORDS}
        for block in plan.blocks
    )
    findings = list(reading.findings)
    groups: dict[tuple[str, str], list[Record]] = {}
    villages: dict[str, Village] = {}
    periods: dict[str, Period] = {}
    # An export repeats each village's name in many rows, but a wrong name needs only one finding.
    named: dict[str, Village | None] = {}
    for record in reading.records:
        if not record.village or record.village not in named:
            named[record.village] = _village(
                record=record,
                plan=plan,
                origin=origin,
                county_index=county_index,
                given=given,
                reporter=reporter,
                findings=findings,
            )
        village = named[record.village]
        period = origin.time.period or _period(record, plan, origin, reporter, findings)
        if village is not None and period is not None:
            villages[village.slug] = village
            periods[period.text] = period
            groups.setdefault((village.slug, period.text), []).append(record)
    says_nothing = reading.says_nothing and not reading.records
    if not groups:
        if not says_nothing and not any(finding.finding.is_error for finding in findings):
            findings.append(reporter.finding("rows-missing"))
        if origin.village is not None and origin.time.period is not None:
            groups[origin.village.slug, origin.time.period.text] = []
            villages[origin.village.slug] = origin.village
            periods[origin.time.period.text] = origin.time.period
    numbered = _column_to_number(plan, reading.records, origin.item.schema)
    if numbered is not None and plan.numbered is None:
        findings.append(reporter.finding("sheet-renumbered", column=numbered.name))
    shared = tuple(findings)
    if origin.item.is_ledger:
        # The opening goes to the first draft and the closing to the last, but the rows may be in any order.
        slugs = list(villages)
        keys = sorted(groups, key=lambda key: (slugs.index(key[0]), periods[key[1]].start))
        groups = {key: groups[key] for key in keys}
    for number, ((slug, text), records) in enumerate(groups.items()):
        group = records
        if numbered is not None:
            rows = earlier(villages[slug], origin.item, periods[text])
            taken = referred(villages[slug], origin.item, periods[text].text)
            group = list(numbered_records(group, numbered, origin.item.schema, periods[text], rows, taken))
        is_first = number == 0
        is_last = number == len(groups) - 1
        yield ParsedTable(
            sheet=reporter.sheet,
            item=origin.item,
            village=villages[slug],
            period=periods[text],
            slug=origin.slug,
            records=tuple(group),
            columns=positions,
            footer=reading.footer,
            findings=shared,
            skipped=tuple(reading.skipped) if is_first else (),
            added=_added(plan, origin, reporter),
            opening=origin.opening if is_first else None,
            says_nothing=says_nothing,
            claims=_claims(reading.claims, group, is_first=is_first, is_last=is_last),
            ends_early=reading.ends_early,
            unit=origin.unit,
            column_unit=unit_in_headings(plan),
            names=origin.names,
            headings=plan.headings,
            split_from=origin.heading if origin.time.period is None else None,
            coverage=SheetCoverage(stated_span=origin.time.span),
            batches=origin.batches,
        )
    if not groups:
        raise NoDraftError(shared, tuple(reading.skipped))


def _claims(
    claims: Sequence[Claim], records: Sequence[Record], *, is_first: bool, is_last: bool
) -> tuple[Claim, ...]:
    """Return the stated totals and balances that belong to ``records``, one period of a split table."""
    rows = {record.row for record in records}
    kept = []
    for claim in claims:
        if claim.after is not None:
            belongs = claim.after in rows
        elif claim.role is Role.OPENING:
            belongs = is_first
        else:
            belongs = is_last
        if belongs:
            kept.append(claim)
    return tuple(kept)


def _added(plan: ColumnPlan, origin: TableContext, reporter: FindingFactory) -> tuple[AddedColumns, ...]:
    if not plan.added:
        return ()
    return (AddedColumns(reporter.file, reporter.sheet, origin.heading, plan.added),)


class NoDraftError(Exception):
    """A table gave no draft; carries its findings and skipped rows."""

    def __init__(self, findings: Sequence[CellFinding], skipped: Sequence[SkippedCells]) -> None:
        super().__init__()
        self.findings = findings
        self.skipped = skipped


def _village(
    record: Record,
    plan: ColumnPlan,
    origin: TableContext,
    county_index: CountyIndex,
    given: GivenIdentity,
    reporter: FindingFactory,
    findings: list[CellFinding],
) -> Village | None:
    column = plan.blocks[record.block].village_column
    text = record.village or plan.villages.get(record.row, "")
    item_applies = origin.village is not None and origin.village.kind in origin.item.applies_to
    if column is None and not text and (item_applies or not plan.villages):
        return origin.village
    name = normalise_label(text)
    villages = county_index.villages_called(name)
    if len(villages) != 1:
        code = "sheet-village-unknown" if name else "sheet-village-absent"
        findings.append(reporter.finding(code, record.row, column, name=reporter.village(text)))
        return None
    if villages[0].kind not in origin.item.applies_to:
        message_args = {"village": villages[0].name, "item": origin.item.title}
        findings.append(reporter.finding("item-not-applicable", record.row, column, **message_args))
        return None
    if given.village is not None and villages[0] != given.village:
        message_args = {"one": given.village.name, "other": villages[0].name}
        findings.append(reporter.finding("sheet-village-conflict", record.row, column, **message_args))
        return None
    return villages[0]


def date_field(item: DisclosureItem) -> Field | None:
    """Return the column that dates a record, or None; a due date does not count."""
    due = {rule.due for rule in item.rules(Ageing)}
    days = [column for column in item.schema.fields if column.type == "date" and column.name not in due]
    return next((column for column in days if column.role == "date"), days[0] if len(days) == 1 else None)


def _period(
    record: Record,
    plan: ColumnPlan,
    origin: TableContext,
    reporter: FindingFactory,
    findings: list[CellFinding],
) -> Period | None:
    column = date_field(origin.item)
    kind = origin.item.period_kind
    assert column is not None  # the caller has refused tables without a time and without dates
    assert kind is not None
    if any(finding.finding.code == MONTHS_MISSING for finding in plan.findings):
        return None  # the record has only a temporary date
    text = record.cells.get(column.name, "")
    index = next(
        (mapped.index for mapped in plan.blocks[record.block].columns if mapped.field is column), None
    )
    if not text and not record.month:
        if not any(finding.finding.place.line == record.row + 1 for finding in findings):
            findings.append(reporter.finding("sheet-period-row", record.row, index, under=column.name))
        return None
    day = record.month.start if record.month else date.fromisoformat(text)
    span = origin.time.span
    if span is not None and not span[0] <= day <= span[1]:
        message_args = {"first": span[0].isoformat(), "last": span[1].isoformat()}
        findings.append(
            reporter.finding("sheet-date-outside", record.row, index, under=column.name, **message_args)
        )
        return None
    return Period.holding(day, kind)


def _column_to_number(plan: ColumnPlan, records: Sequence[Record], schema: TableSchema) -> Field | None:
    """Return the column of running numbers if the sheet lacks it, leaves gaps or begins again at 1."""
    if plan.numbered is not None and records:
        return plan.numbered
    key = next((column for column in schema.fields if schema.primary_key == (column.name,)), None)
    serial = key if key is not None and is_serial(key) else plan.serial
    if serial is None or not records:
        return None
    has_gaps = any(not record.cells[serial.name] for record in records)
    return serial if has_gaps or is_numbered_by_section(records, serial, schema) else None


def has_group_book(draft: ParsedTable) -> bool:
    """Return whether a villagers' group owns the money of any row."""
    column = draft.item.schema.name_of("entity") or ""
    return any(owner_kind(record.cells.get(column, "")) is OwnerKind.GROUP for record in draft.records)
