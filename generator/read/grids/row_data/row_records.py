"""The records of a table, and the state that its rows share while they are read.

A block is one of several side-by-side tables, an entry a data row, a side income or expense. An opening is
the row with the balance brought forward; the role ``lead`` is a row's main text.
"""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from decimal import Decimal
from typing import Any, NamedTuple

from generator.core.language import _
from generator.core.values.item import NO_LEDGER_COLUMNS, Field, LedgerColumns, TableSchema
from generator.core.values.period import Period
from generator.core.values.proof import Proof
from generator.core.values.table import WrittenAccount
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.cell_parser import Answer, CellProblem, ParseOptions
from generator.read.formats.cells.date_orders import choice_of_dates
from generator.read.formats.cells.grid import Cell, Grid, parse_cell_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedCells, SkippedKind
from generator.read.grids.heading.footers import Footer
from generator.read.grids.heading.header_rows import (
    MappedColumn,
    TableBlock,
)
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.schema_roles import opening_categories, opening_words


@dataclass(slots=True)
class Record:
    """One record: its cells by column, its row in the sheet, and its village if the row names one.

    Cells are edited in place, so the typed properties of a ledger's row read them again on every use.
    """

    cells: dict[str, str]
    row: int
    block: int
    village: str = ""
    file: str = ""
    sheet: str = ""
    # The names of the virtual columns for fields that the sheet lacks, by index.
    added: Mapping[int, str] = field(default_factory=dict)
    is_opening: bool = False
    # The import added the row, so its description is not the clerk's.
    is_generated: bool = False
    # A verified total includes the record.
    is_summed: bool = False
    # The sheet states the balance, so it is not a derived balance.
    has_balance: bool = False
    # The columns whose values were inferred from other text in the row.
    inferred: set[str] = field(default_factory=set)
    # The payee, handler and approver that the sheet names, by position in ``Parties``.
    parties: Mapping[int, str] = field(default_factory=dict)
    # The columns whose value was inferred from the summary alone, and which the linking step may revise.
    left_to_link: set[str] = field(default_factory=set)
    # The standard value that each custom value counts as, by column.
    standards: dict[str, str] = field(default_factory=dict)
    # The account from which the reader made a ledger row's category.
    account: WrittenAccount | None = None
    # By column, the name of the row's owner or account as written, if a number was removed from it.
    numbered_names: dict[str, str] = field(default_factory=dict, repr=False)
    # The columns whose owner or account gave way to the name of the book that the row continues.
    renamed_books: frozenset[str] = frozenset()
    # The clerk has answered that the row is an entry.
    is_confirmed: bool = False
    # What confirms the row, once an import has compared its table with the clerk's figures.
    proof: Proof | None = None
    # The row is the last of its book, and another row or a trial balance states its balance as the closing.
    has_stated_closing: bool = False
    # The row equals an earlier one, except in a column that is not read.
    is_lookalike: bool = False
    # The column of an amount that was read as positive, although it is or may be red.
    red_column: str = ""
    # Writing that amount with a minus sign would make the row a reversal.
    is_reversible: bool = False
    # The month of a ledger entry that states no day. Its date cell is empty.
    month: Period | None = None
    # The titles of the source file and sheet that the privacy scan reads together with the cells.
    titles: tuple[str, ...] = ()
    # Where the typed properties find their cells. A record of no ledger has no amounts and no book.
    ledger_columns: LedgerColumns = NO_LEDGER_COLUMNS

    def meaning(self, name: str) -> str:
        """Return the standard value that the cell in column ``name`` counts as, or else the cell itself."""
        return self.standards.get(name) or self.cells[name]

    def move_to_book(self, fields: Sequence[Field], book: Sequence[str]) -> None:
        """Give the row the owner and the account of ``book``, whose columns are ``fields``."""
        cells = dict(zip((column.name for column in fields), book, strict=True))
        self.renamed_books |= {name for name, cell in cells.items() if self.cells[name] != cell}
        self.cells.update(cells)

    def amount(self, name: str) -> Decimal:
        """Return the number in the column ``name``. An empty cell counts as zero."""
        return Decimal(self.cells.get(name) or 0)

    @property
    def book(self) -> tuple[str, ...]:
        """Return the cells that name the row's book."""
        return tuple(map(self.cells.__getitem__, self.ledger_columns.book))

    @property
    def category(self) -> str:
        """Return the row's category as written; "" if it has none."""
        return self.cells.get(self.ledger_columns.category, "")

    @property
    def income(self) -> Decimal:
        """Return the row's money in."""
        return self.amount(self.ledger_columns.income)

    @property
    def expense(self) -> Decimal:
        """Return the row's money out."""
        return self.amount(self.ledger_columns.expense)

    @property
    def net_amount(self) -> Decimal:
        """Return the row's money in minus its money out."""
        cells, columns = self.cells, self.ledger_columns
        return Decimal(cells.get(columns.income) or 0) - Decimal(cells.get(columns.expense) or 0)

    @property
    def balance(self) -> Decimal | None:
        """Return the balance after the row; None if its cell is empty."""
        text = self.cells.get(self.ledger_columns.balance)
        return Decimal(text) if text else None

    @property
    def balance_before(self) -> Decimal | None:
        """Return the balance before the row; None if its own balance is empty."""
        balance = self.balance
        return None if balance is None else balance - self.net_amount


class Divider(NamedTuple):
    """A total or balance row between data rows. ``counted`` are the rows that a monthly total adds up."""

    row: int
    block: int
    label: str
    counted: Sequence[int] = ()


class Subtotal(NamedTuple):
    """A verified subtotal and the rows that it adds up. For "Group 2 subtotal", ``name`` is "Group 2"."""

    row: int
    block: int
    column: int
    name: str
    rows: Sequence[int]


@dataclass(slots=True)
class TableRows:
    """A table's records in sheet order, its footer, its findings and its skipped rows."""

    records: list[Record] = field(default_factory=list)
    footer: Footer = field(default_factory=Footer)
    findings: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)
    # The table declares an empty period.
    says_nothing: bool = False
    # The sheet lists its newest entry first.
    is_backwards: bool = False
    # An empty date means that the day is unknown, and not that the date above applies.
    keeps_empty_dates: bool = False
    # Totals and balances that are stated outside the records, to be checked later.
    claims: list[Claim] = field(default_factory=list)
    # The opening balance in a title or a note.
    opening: Decimal | None = None
    # The row that refers to a next page which is missing.
    ends_early: int | None = None
    dividers: list[Divider] = field(default_factory=list)
    subtotals: list[Subtotal] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class ReadContext:
    """The state shared by all rows of one table."""

    grid: Grid
    schema: TableSchema
    options: ParseOptions
    # The values of the fields that the sheet lacks, and the indexes of their virtual columns.
    constants: Mapping[str, str]
    added: Collection[int]
    reporter: FindingFactory
    # The top cell of each vertically merged cell.
    filled: Mapping[tuple[int, int], tuple[int, int]]
    # Collects the result.
    reading: TableRows
    # The side, "income" or "expense", of each section heading so far. The last one applies to the current
    # row.
    captions: list[str] = field(default_factory=list)
    # The titles and notes that state a unit.
    unit_rows: Collection[int] = ()
    # The column mapping has errors.
    has_open_columns: bool = False
    # The table is a committed file; see ``Answers``.
    is_record: bool = False
    # The header is exactly as cunwu writes it.
    has_own_heading: bool = False
    heading_width: int = 0
    # Caches results by cell, field and unit factor, because most columns repeat a few values.
    parsed: dict[tuple[Cell | str, str, Decimal | None], Answer] = field(default_factory=dict)

    def report(self, code: str, row: int | None = None, column: int | None = None, /, **facts: Any) -> None:
        """Add the finding ``code`` at a cell, row or column."""
        self.reading.findings.append(self.reporter.finding(code, row, column, **facts))

    def skip(
        self,
        row: int,
        why: str,
        amounts: Mapping[str, str] | None = None,
        *,
        block: TableBlock | None = None,
        is_understood: bool = True,
        role: Role | None = None,
        kind: SkippedKind | None = None,
    ) -> None:
        """Record that a row, or its part in ``block``, is not imported, and ``why``."""
        bounds = None if block is None else (block.first, block.last)
        entry = SkippedCells(
            sheet=self.reporter.sheet,
            row=row + 1,
            column=None,
            why=why,
            amounts=amounts or {},
            is_understood=is_understood,
            bounds=bounds,
            role=role,
            kind=kind,
        )
        self.reading.skipped.append(entry)


def opening_category(context: ReadContext, category: str, label: str, openings: Container[str]) -> str:
    """Return the one of the categories ``openings`` that a row's category or label names, or ""."""
    respelt = context.options.spellings.get((context.schema.ledger_columns.category, label), "")
    for word in (category, label, respelt):
        if word in openings:
            return word
    return ""


def opening_record(
    context: ReadContext, record: Record, label: str, amount: Decimal | None, problems: Sequence[CellFinding]
) -> tuple[Record, tuple[CellFinding, ...]]:
    """Return a completed copy of an opening balance row's record, and the findings that still apply.

    Clerks often write only 上月结转 (brought forward) and an amount, each in whichever column has room.
    """
    schema = context.schema
    cells = dict(record.cells)
    summary_column = schema.name_of("lead")
    kind = schema.name_of("category")
    day = schema.name_of("date")
    balance = schema.name_of("balance")
    problems = tuple(problem for problem in problems if not _is_irrelevant(context, problem, label, kind))
    problem_columns = {problem.finding.place.column for problem in problems}
    if amount is not None and balance is not None and balance not in problem_columns:
        _move_to_balance(cells, amount, schema=schema, balance=balance)
    if summary_column is not None and summary_column not in record.added.values():
        cells[summary_column] = cells[summary_column] or label
    first_day = context.options.first_day
    if kind is not None and cells[kind] not in opening_words(context.schema):
        allowed = _allowed_opening_words(schema, kind)
        named = opening_category(context, cells[kind], label, opening_categories(schema))
        cells[kind] = named or next(iter(allowed), cells[kind])
        if day is not None and first_day is not None and cells[day] == str(first_day - timedelta(days=1)):
            # A balance dated the last day of the previous period opens this period.
            cells[day] = first_day.isoformat()
    if day is not None and day not in problem_columns and not cells[day] and first_day is not None:
        cells[day] = first_day.isoformat()
    return replace(record, cells=cells, is_opening=True), problems


def _move_to_balance(cells: dict[str, str], amount: Decimal, *, schema: TableSchema, balance: str) -> None:
    """Write an opening amount in the ``balance`` column, and clear any income or expense in the row."""
    if not cells[balance] or Decimal(cells[balance]) != amount:
        cells[balance] = written(amount, schema.field_named(balance)) or ""
    for role in ("income", "expense"):
        name = schema.name_of(role)
        if name and cells[name] and Decimal(cells[name]):
            cells[name] = ""


def _allowed_opening_words(schema: TableSchema, category: str) -> list[str]:
    """Return the words for an opening balance that the ``category`` column accepts."""
    words = schema.rows.openings or sorted(opening_words(schema))
    allowed = schema.field_named(category).constraints.get("enum", words)
    return [word for word in words if word in allowed]


def _is_irrelevant(context: ReadContext, problem: CellFinding, label: str, kind: str | None) -> bool:
    """Return whether a finding on an opening balance row can be ignored.

    It can if it is about the row's label or category, or says that the row is neither income nor expense.
    """
    position = parse_cell_name(problem.cell)
    text = normalise_label(context.grid.rows[position[0]][position[1]].text) if position else ""
    is_side = problem.finding.code in ("cell-required", "cell-enum") and problem.finding.place.column in (
        context.schema.name_of("income"),
        context.schema.name_of("expense"),
    )
    return text == label or problem.finding.place.column == kind or is_side


def odd_cell(context: ReadContext, problem: CellProblem, row: int, column: MappedColumn) -> str:
    """Report a cell that could not be read, and return "" as its value."""
    context.reading.findings.append(
        problem_finding(context.reporter, problem, column.field, row, column.index)
    )
    return ""


def problem_finding(
    reporter: FindingFactory,
    problem: CellProblem,
    field_: Field,
    row: int | None = None,
    index: int | None = None,
) -> CellFinding:
    """Return the finding for a cell that could not be read."""
    example = field_.example
    message_args = {
        "value": reporter.shown(problem.value),
        "column": field_.name,
        "example": _(", such as {example}").format(example=example) if example else "",
        **problem.facts,
    }
    is_shown = message_args["value"] == problem.value
    if field_.type == "date" and is_shown and (hint := choice_of_dates(problem.value)):
        message_args["first_hint"] = hint
    return reporter.finding(problem.code, row, index, under=field_.name, **message_args)
