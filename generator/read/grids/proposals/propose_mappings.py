"""Tries each possible mapping with the table reader, and keeps those that work, with their totals."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import islice

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding
from generator.core.values.item import TableSchema
from generator.core.values.mapped_item import mapped_schema
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.date_parser import UNORDERED_DAY
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import DEBIT, SINGLE_AMOUNT, Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.quoting import is_long_number
from generator.read.formats.money.currencies import currency_code
from generator.read.formats.money.stated_money import stated_money
from generator.read.grids.answers import Answers, TableTime
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.named_columns import NamedColumns
from generator.read.grids.heading.header_rows import find_headings
from generator.read.grids.heading.split_tables import cut_tables, names_other_side, row_texts
from generator.read.grids.proposals.candidate_mappings import (
    PROPOSED_ROLES,
    candidate_mappings,
    may_hold_names,
    side_answers,
)
from generator.read.grids.proposals.column_kinds import ledger_columns
from generator.read.grids.proposals.money_columns import parts_of_sums
from generator.read.grids.proposals.proposal import DateExample, Proposal
from generator.read.grids.read_table import read_table
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.table_reading import TableReading

PROPOSED = "mapping-proposed"
# The codes of the errors that a mapping can answer.
MAPPING_QUESTIONS = frozenset(
    (
        *("header-absent", "header-missing", "header-unknown", "header-duplicate", "key-unknown"),
        *("sheet-header-absent", "sheet-heading-unknown", "sheet-heading-twice", "sheet-column-missing"),
        *("sheet-column-matters", "sheet-side-unknown", "sheet-debit-unknown", "amount-direction"),
        *("date-ambiguous", "notation-unconfirmed", "sheet-item-unknown", "currency-other", "days-missing"),
    )
)
_MOST_TRIED = 24
_MOST_PROPOSED = 8


def is_mapping_question(finding: Finding, schema: TableSchema) -> bool:
    """Return whether a proposal can answer a finding. It cannot supply a missing account, for example."""
    if not finding.is_error or finding.code not in MAPPING_QUESTIONS:
        return False
    return all(field.role in PROPOSED_ROLES for field in schema.fields if field.name == finding.place.column)


def is_one_stray_column(questions: Sequence[Finding], proposals: Sequence[Proposal]) -> bool:
    """Return whether a table is known but for one misspelt or extra column, which its own error explains."""
    if len(questions) != 1:
        return False
    is_left_out = not any(name for proposal in proposals for name in proposal.mapping.columns.values())
    code = questions[0].code
    return code == "key-unknown" or (code in ("header-unknown", "sheet-heading-unknown") and is_left_out)


def propose_mappings(
    grid: Grid, schema: TableSchema, period: Period | None, given: ColumnMapping, *, may_set_currency: bool
) -> list[Proposal]:
    """Return the ways to read a ledger: one if its contents decide, and several if the clerk must choose."""
    sides = ledger_sides(schema)
    if not (sides and schema.name_of("lead")):
        return []
    columns = ledger_columns(grid, schema)
    if any(is_long_number(column.heading) for column in columns):
        return []
    if may_set_currency and not given.currency:
        given = replace(given, currency=_titled_currency(grid))
    proposals: list[Proposal] = []
    # The single amounts whose direction the sheet shows, so that the clerk need not choose one.
    directed: set[str] = set()
    names = [column.heading for column in columns if may_hold_names(column, schema)]
    references = [column.heading for column in columns if column.holds_references]
    parts = [column.heading for column in parts_of_sums(columns)]
    answered = side_answers(columns, given, Vocabulary(schema))
    for mapping in islice(candidate_mappings(columns, schema, period, given), _MOST_TRIED):
        if mapping.currency and not may_set_currency:
            continue
        if any(mapping.columns.get(heading) in sides for heading in directed):
            continue
        if working := _working(grid, mapped_schema(schema, [mapping]), period, mapping, sides):
            has_names = schema.name_of("lead") in map(mapping.columns.get, names)
            amounts = {text for text, name in mapping.columns.items() if name in (*sides, SINGLE_AMOUNT)}
            proposals += (
                replace(
                    proposal,
                    may_publish_names=has_names,
                    counts_references=not amounts.isdisjoint(references),
                    counts_a_part=not amounts.isdisjoint(parts),
                )
                for proposal in working
            )
            # Two words that the clerk has not explained may as well be kinds of payment.
            if not mapping.values or mapping.values == answered:
                directed |= {heading for heading, name in mapping.columns.items() if name == SINGLE_AMOUNT}
        if len(proposals) >= _MOST_PROPOSED:
            break
    return sorted(proposals, key=lambda proposal: proposal.rank)


def _titled_currency(grid: Grid) -> str:
    """Return the code of the currency that a title or a note states, or ""."""
    rows = (row_texts(grid, row) for row in range(len(grid.rows)))
    stated = (stated_money(texts[0]).currency for texts in rows if len(texts) == 1)
    return next(map(currency_code, filter(None, stated)), "")


def _working(
    grid: Grid, schema: TableSchema, period: Period | None, mapping: ColumnMapping, sides: tuple[str, str]
) -> list[Proposal]:
    """Return a mapping if it works. If it needs the meaning of "debit", return it with each meaning."""
    if reading := _try_mapping(grid, schema, period, mapping):
        return [_proposal(mapping, reading, sides)]
    if DEBIT in mapping.columns or SINGLE_AMOUNT not in mapping.columns.values():
        return []
    meanings = (replace(mapping, columns={**mapping.columns, DEBIT: side}) for side in sides)
    return [proposal for meaning in meanings for proposal in _working(grid, schema, period, meaning, sides)]


def _try_mapping(
    grid: Grid, schema: TableSchema, period: Period | None, mapping: ColumnMapping
) -> TableReading | None:
    """Return the table as ``mapping`` reads it; None if a question about its columns remains."""
    vocabulary = Vocabulary(schema, mapping.columns)
    headings = find_headings(grid, vocabulary)
    tables = cut_tables(grid, headings, names_other_side) if headings else []
    if len(tables) != 1:
        return None
    time = TableTime(period, None, period.start.year if period else None)
    reporter = FindingFactory("", "", is_long_number)
    answers = Answers(confirmed=mapping)
    reading = read_table(
        grid=grid,
        table=tables[0],
        vocabulary=vocabulary,
        time=time,
        answers=answers,
        reporter=reporter,
        adviser=NamedColumns(None),
    )
    if any(finding.finding.code in MAPPING_QUESTIONS for finding in reading.plan.findings):
        return None
    if any(finding.finding.code == "currency-other" for finding in reading.rows.findings):
        return None
    # Only the clerk's choice of a direction also serves later files, which may have no opening balance.
    return reading if reading.records and reading.plan.signed_amount is None else None


def _proposal(mapping: ColumnMapping, reading: TableReading, sides: tuple[str, str]) -> Proposal:
    unread_line = min(_unread_lines(reading, sides), default=None)
    entries = [record for record in reading.records if not record.is_opening]
    totals = totals_of(reading.records) if unread_line is None else None
    return Proposal(
        mapping=mapping,
        schema=reading.schema,
        totals=totals,
        header_line=reading.table.heading.row + 1,
        by_heading=_read_by_heading(mapping, reading),
        has_money_out=any(record.expense for record in reading.records),
        date_example=_date_example(reading) if mapping.dates else None,
        unread_line=unread_line,
        is_mostly_refunds=_is_mostly_refunds(reading, sides),
        has_lone_words=len(mapping.values) >= len(entries),
    )


def _read_by_heading(mapping: ColumnMapping, reading: TableReading) -> dict[str, str]:
    """Return the field that the reader gave each column that ``mapping`` does not mention."""
    unmentioned = {normalise_label(text): text for text in mapping.headings if text not in mapping.columns}
    labels = {label.column: normalise_label(label.written) for label in reading.table.heading.labels}
    return {
        heading: column.field.name
        for column in reading.plan.columns
        if (heading := unmentioned.get(labels.get(column.index, "")))
    }


def _date_example(reading: TableReading) -> DateExample | None:
    """Return the first date that depends on the order of day and month."""
    column = reading.plan.blocks[0].column_of(reading.schema.name_of("date") or "")
    if column is None or column.index >= reading.grid.width:
        return None
    for row in reading.table.rows:
        text = reading.grid.rows[row][column.index].text.strip()
        day = reading.filled.rows[row][column.index].day
        if day and day.day != day.month and UNORDERED_DAY.fullmatch(text):
            return DateExample(row + 1, text, day)
    return None


def _is_mostly_refunds(reading: TableReading, sides: tuple[str, str]) -> bool:
    """Return whether a side's negative amounts outweigh or outnumber its positive ones."""
    entries = [record for record in reading.records if not record.is_opening]
    for side in sides:
        amounts = [amount for record in entries if (amount := record.amount(side))]
        if sum(amounts) < 0 or 2 * sum(amount < 0 for amount in amounts) > len(amounts):
            return True
    return False


def _unread_lines(reading: TableReading, sides: tuple[str, str]) -> Iterator[int]:
    """Yield the spreadsheet's rows that lack their amount or description, or are in doubt."""
    entries = [record for record in reading.records if not record.is_opening]
    layout_findings = (cell_finding.finding for cell_finding in reading.plan.findings)
    yield from (error.place.line or 1 for error in layout_findings if error.code == "sheet-vouchers")
    lines = {record.row + 1 for record in entries}
    for finding in (cell_finding.finding for cell_finding in reading.rows.findings):
        place = finding.place
        if not finding.is_error or finding.code == "header-personal":
            continue
        if place.column in sides or (place.line and place.line not in lines):
            yield place.line or reading.table.heading.row + 1
    texts = [reading.schema.name_of(role) or "" for role in ("lead", "category")]
    if reading.schema.field_named(texts[0]).is_required:
        yield from (record.row + 1 for record in entries if not any(map(record.cells.get, texts)))


def totals_of(records: Sequence[Record]) -> tuple[Decimal, Decimal]:
    """Return the money in and the money out of a ledger's entries."""
    entries = [record for record in records if not record.is_opening]
    received = sum((record.income for record in entries), ZERO)
    paid = sum((record.expense for record in entries), ZERO)
    return received, paid
