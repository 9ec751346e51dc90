"""Tries each possible mapping with the table reader, and words those that work with their totals."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import islice

from generator.core.language import N_, _, join_texts, pgettext, translate_message
from generator.core.language.report_lines import CONTINUATION, one_line
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding
from generator.core.values.item import TableSchema
from generator.core.values.mapped_item import mapped_schema
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import DAY_FIRST, DEBIT, SINGLE_AMOUNT, Vocabulary
from generator.read.formats.cells.quoting import is_long_number, quoted_heading
from generator.read.formats.money.currencies import currency_code
from generator.read.formats.money.stated_money import stated_money
from generator.read.grids.answers import Answers, TableTime
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.named_columns import NamedColumns
from generator.read.grids.heading.header_rows import find_headings
from generator.read.grids.heading.split_tables import cut_tables, names_other_side, row_texts
from generator.read.grids.layouts.money_notation import currency_of
from generator.read.grids.proposals.candidate_mappings import (
    PROPOSED_ROLES,
    candidate_mappings,
    may_hold_names,
)
from generator.read.grids.proposals.column_kinds import ledger_columns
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
_PHRASES = {
    "date": N_("“{heading}” is the date"),
    "lead": N_("“{heading}” is the description"),
    "names": N_("“{heading}” is published as the description (choose this only if it names nobody)"),
    "income": N_("“{heading}” is money in"),
    "signed": N_("“{heading}” is money in if positive and money out if negative"),
    "expense": N_("“{heading}” is money out"),
    "amount": N_("“{heading}” is the amount in or out"),
    "balance": N_("“{heading}” is the balance"),
    "none": N_("“{heading}” is not shown"),
}
_MOST_TRIED = 24
_MOST_PROPOSED = 8


@dataclass(frozen=True, slots=True)
class Proposal:
    """A mapping, with the money in and out that would follow; None if an entry cannot be read."""

    mapping: ColumnMapping
    schema: TableSchema
    totals: tuple[Decimal, Decimal] | None
    may_publish_names: bool = False
    counts_references: bool = False
    is_mostly_refunds: bool = False

    @property
    def rank(self) -> tuple[int, ...]:
        """Return the key that sorts the likeliest and safest proposal first."""
        return (
            self.counts_references,
            self.is_mostly_refunds,
            self.may_publish_names,
            self.totals is None,
            len(self.mapping.optional),
        )

    @property
    def text(self) -> str:
        """Return the proposal in one line, which quotes headings and no cells."""
        roles = {field.name: field.role for field in self.schema.fields} | {
            SINGLE_AMOUNT: "amount",
            "": "none",
        }
        fields = map(Vocabulary(self.schema, self.mapping.columns).field_called, self.mapping.headings)
        has_expenses = any(field and field.role == "expense" for field in fields)
        if self.totals and self.totals[1] and not has_expenses and DEBIT not in self.mapping.columns:
            roles = {name: "signed" if role == "income" else role for name, role in roles.items()}
        if self.may_publish_names:
            roles[self.schema.name_of("lead") or ""] = "names"
        parts = [
            translate_message(phrase).format(heading=self._quoted(heading))
            for role, phrase in _PHRASES.items()
            for heading, name in self.mapping.columns.items()
            if roles.get(name) == role
        ]
        columns = join_texts(_(", "), [*parts, *notation_phrases(self.mapping)])
        if self.totals is None:
            return columns
        received, paid = self.totals
        return _("{columns}: {received} in, {paid} out").format(
            columns=columns, received=f"{received:,.2f}", paid=f"{paid:,.2f}"
        )

    def _quoted(self, heading: str) -> str:
        return (
            quoted_heading(heading)
            if heading in self.mapping.headings
            else pgettext("mark in a row", "debit")
        )


def notation_phrases(mapping: ColumnMapping) -> Iterator[str]:
    """Yield a phrase for each of a mapping's answers about how entries are written."""
    if mapping.dates:
        yield _("day before month") if mapping.dates == DAY_FIRST else _("month before day")
    if mapping.decimals:
        yield _("decimal comma")
    if mapping.payments:
        yield _("payments have a minus or brackets")
    if "date" in mapping.optional:
        yield _("entries may have no day")
    if "description" in mapping.optional:
        yield _("entries may have no description")
    if mapping.currency:
        yield _("the village's ledger is in {currency}").format(currency=mapping.currency)


def is_mapping_question(finding: Finding, schema: TableSchema) -> bool:
    """Return whether a proposal can answer a finding. It cannot supply a missing account, for example."""
    if not finding.is_error or finding.code not in MAPPING_QUESTIONS:
        return False
    return all(field.role in PROPOSED_ROLES for field in schema.fields if field.name == finding.place.column)


def is_one_stray_column(questions: Sequence[Finding], proposals: Sequence[Proposal]) -> bool:
    """Return whether a table is known but for one misspelt or extra column, which its own error explains."""
    if len(questions) != 1:
        return False
    is_left_out = not any(name for one in proposals for name in one.mapping.columns.values())
    code = questions[0].code
    return code == "key-unknown" or (code in ("header-unknown", "sheet-heading-unknown") and is_left_out)


def numbered(proposals: Sequence[Proposal], *, asks_currency: bool = False) -> str:
    """Return the proposals as a list, with the numbers that --accept takes."""
    lines = [
        _("({number}) {proposal}.").format(number=number, proposal=one.text)
        for number, one in enumerate(proposals, 1)
    ]
    # A sheet in Chinese that states no currency is in yuan.
    if asks_currency and "".join(proposals[0].mapping.headings).isascii():
        advice = _("If the amounts are not in {currency}, add --currency CODE.")
        lines.append(advice.format(currency=currency_of(proposals[0].schema)))
    return join_texts(CONTINUATION, ["", *map(one_line, lines)])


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
    for mapping in islice(candidate_mappings(columns, schema, period, given), _MOST_TRIED):
        if mapping.currency and not may_set_currency:
            continue
        if any(mapping.columns.get(heading) in sides for heading in directed):
            continue
        if found := _working(grid, mapped_schema(schema, [mapping]), period, mapping, sides):
            has_names = schema.name_of("lead") in map(mapping.columns.get, names)
            has_references = any(mapping.columns.get(text) in (*sides, SINGLE_AMOUNT) for text in references)
            proposals += (
                replace(one, may_publish_names=has_names, counts_references=has_references) for one in found
            )
            directed |= {heading for heading, name in mapping.columns.items() if name == SINGLE_AMOUNT}
        if len(proposals) >= _MOST_PROPOSED:
            break
    return sorted(proposals, key=lambda one: one.rank)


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
        is_mostly_refunds = _is_mostly_refunds(reading, sides)
        return [Proposal(mapping, schema, _totals(reading, sides), is_mostly_refunds=is_mostly_refunds)]
    if DEBIT in mapping.columns or SINGLE_AMOUNT not in mapping.columns.values():
        return []
    meanings = (replace(mapping, columns={**mapping.columns, DEBIT: side}) for side in sides)
    return [proposal for one in meanings for proposal in _working(grid, schema, period, one, sides)]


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
    reading = read_table(grid, tables[0], vocabulary, time, answers, reporter, NamedColumns(None))
    if any(one.finding.code in MAPPING_QUESTIONS for one in reading.plan.findings):
        return None
    if any(one.finding.code == "currency-other" for one in reading.rows.findings):
        return None
    # Only the clerk's choice of a direction also serves later files, which may have no opening balance.
    return reading if reading.records and reading.plan.signed_amount is None else None


def _is_mostly_refunds(reading: TableReading, sides: tuple[str, str]) -> bool:
    """Return whether a side's negative amounts outweigh or outnumber its positive ones."""
    entries = [record for record in reading.records if not record.is_opening]
    for side in sides:
        amounts = [amount for record in entries if (amount := record.amount(side))]
        if sum(amounts) < 0 or 2 * sum(amount < 0 for amount in amounts) > len(amounts):
            return True
    return False


def _totals(reading: TableReading, sides: tuple[str, str]) -> tuple[Decimal, Decimal] | None:
    """Return the totals of a table; None if an entry lacks its amount or description, or is in doubt."""
    errors = [
        one.finding.place
        for one in reading.rows.findings
        if one.finding.is_error and one.finding.code != "header-personal"
    ]
    lines = {record.row + 1 for record in reading.records if not record.is_opening}
    if any(place.column in sides or (place.line and place.line not in lines) for place in errors):
        return None
    texts = [reading.schema.name_of(role) or "" for role in ("lead", "category")]
    is_described = all(record.is_opening or any(map(record.cells.get, texts)) for record in reading.records)
    if not is_described and reading.schema.field_named(texts[0]).is_required:
        return None
    return totals_of(reading.records)


def totals_of(records: Sequence[Record]) -> tuple[Decimal, Decimal]:
    """Return the money in and the money out of a ledger's entries."""
    entries = [record for record in records if not record.is_opening]
    received = sum((record.income for record in entries), ZERO)
    paid = sum((record.expense for record in entries), ZERO)
    return received, paid
