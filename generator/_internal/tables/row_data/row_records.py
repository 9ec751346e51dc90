"""Turns one row of a sheet into a record, with a finding at every cell that cannot be read.

A block is one of several side-by-side tables, an entry a data row, a side income or expense. An opening is
the row with the balance brought forward; the role ``lead`` is a row's main text.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from decimal import Decimal
from typing import Any

from generator._internal.formats.cells.amounts import written
from generator._internal.formats.cells.cell_parser import Answer, CellProblem, ParseOptions, read_cell
from generator._internal.formats.cells.grid import BLANK, Cell, Grid, parse_cell_name, text_cell
from generator._internal.formats.cells.header_names import side_marked
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.row_words import Role
from generator._internal.formats.cells.units import measure_in
from generator._internal.messages import _
from generator._internal.model.frozen import frozen
from generator._internal.model.item import NO_LEDGER_COLUMNS, Field, LedgerColumns, TableSchema
from generator._internal.model.period import Period
from generator._internal.model.table import WrittenAccount
from generator._internal.tables.cell_findings import CellFinding, FindingFactory, SkippedCells, SkippedKind
from generator._internal.tables.heading.footers import Footer
from generator._internal.tables.heading.header_rows import (
    BY_CAPTION,
    BY_SIGN,
    MappedColumn,
    TableBlock,
)
from generator._internal.tables.row_data.claim import Claim
from generator._internal.tables.row_data.contract_terms import part_of_term
from generator._internal.tables.schema_roles import opening_words
from generator._internal.tables.spellings import spell


@frozen
class Record:
    """One record: its cells by column, its row in the sheet, and its village if the row names one.

    Cells are edited in place, so the typed properties of a ledger's row read them again on every use.

    - ``added`` names the virtual columns for fields that the sheet lacks, by index.
    - ``is_summed`` means that a verified total includes the record.
    - ``has_balance`` means that the sheet states the balance, so it is not a derived balance.
    - ``inferred`` names the columns whose values were inferred from other text in the row.
    - ``parties`` are the payee, handler and approver that the sheet names, by position in ``Parties``.
    """

    cells: dict[str, str]
    row: int
    block: int
    village: str = ""
    file: str = ""
    sheet: str = ""
    added: Mapping[int, str] = field(default_factory=dict)
    is_opening: bool = False
    is_summed: bool = False
    has_balance: bool = False
    inferred: set[str] = field(default_factory=set)
    parties: Mapping[int, str] = field(default_factory=dict)
    # The columns whose value was inferred from the summary alone, and which the linking step may revise.
    left_to_link: set[str] = field(default_factory=set)
    # The standard value that each custom value counts as, by column.
    standards: dict[str, str] = field(default_factory=dict)
    # The account from which the reader made a ledger row's category.
    account: WrittenAccount | None = None
    # The clerk has answered that the row is an entry.
    is_confirmed: bool = False
    # The row is the last of its book, and another row or a trial balance states its balance as the closing.
    has_stated_closing: bool = False
    # The row equals an earlier one, except in a column that is not read.
    is_lookalike: bool = False
    # The month of a ledger entry that states no day. Its date cell is empty.
    month: Period | None = None
    # The titles of the source file and sheet that the privacy scan reads together with the cells.
    titles: tuple[str, ...] = ()
    # Where the typed properties find their cells. A record of no ledger has no amounts and no book.
    ledger_columns: LedgerColumns = NO_LEDGER_COLUMNS

    def meaning(self, name: str) -> str:
        """Return the standard value that the cell in column ``name`` counts as, or else the cell itself."""
        return self.standards.get(name) or self.cells[name]

    def amount(self, name: str) -> Decimal:
        """Return the number in the column ``name``. An empty cell counts as zero."""
        return Decimal(self.cells.get(name) or 0)

    @property
    def book(self) -> tuple[str, ...]:
        """Return the cells that name the row's book."""
        return tuple(self.cells[name] for name in self.ledger_columns.book)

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
        return self.income - self.expense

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


@frozen
class Divider:
    """A total or balance row between data rows. ``counted`` are the rows that a monthly total adds up."""

    row: int
    block: int
    label: str
    counted: Sequence[int] = ()


@frozen
class Subtotal:
    """A verified subtotal and the rows that it adds up. For "Group 2 subtotal", ``name`` is "Group 2"."""

    row: int
    block: int
    column: int
    name: str
    rows: Sequence[int]


@dataclass(slots=True)
class TableRows:
    """A table's records in sheet order, its footer, its findings and its skipped rows.

    ``says_nothing`` is set if the table declares an empty period. ``claims`` are totals and balances stated
    outside the records, to be checked later. ``opening`` is the opening balance from a title or note.
    ``ends_early`` is the row that refers to a next page which is missing.
    """

    records: list[Record] = field(default_factory=list)
    footer: Footer = field(default_factory=Footer)
    findings: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)
    says_nothing: bool = False
    is_backwards: bool = False
    # An empty date means that the day is unknown, and not that the date above applies.
    keeps_empty_dates: bool = False
    claims: list[Claim] = field(default_factory=list)
    opening: Decimal | None = None
    ends_early: int | None = None
    dividers: list[Divider] = field(default_factory=list)
    subtotals: list[Subtotal] = field(default_factory=list)


@frozen
class ReadContext:
    """The state shared by all rows of one table; ``reading`` collects the result.

    - ``constants`` are values for fields that the sheet lacks, and ``added`` the indexes of such columns.
    - ``filled`` maps vertically merged cells to their top cell.
    - ``has_open_columns`` means that the column mapping has errors.
    - ``is_record`` means that the table is a committed file (see ``Answers``).
    - ``has_own_heading`` means that the header is exactly as cunwu writes it.
    - ``parsed`` caches results by cell, field and unit factor, because most columns repeat a few values.
    """

    grid: Grid
    schema: TableSchema
    options: ParseOptions
    constants: Mapping[str, str]
    added: Collection[int]
    reporter: FindingFactory
    filled: Mapping[tuple[int, int], tuple[int, int]]
    reading: TableRows
    carried: dict[str, Decimal] = field(default_factory=dict)
    captions: list[str] = field(default_factory=list)
    unit_rows: Collection[int] = ()
    has_open_columns: bool = False
    is_record: bool = False
    has_own_heading: bool = False
    heading_width: int = 0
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
            self.reporter.sheet, row + 1, None, why, amounts or {}, is_understood, bounds, role, kind
        )
        self.reading.skipped.append(entry)


def parse_record(
    context: ReadContext, block: TableBlock, number: int, row: int, month: str
) -> tuple[Record, str]:
    """Return the record in ``row``, and the month that the next row inherits."""
    cells: dict[str, str] = {column.name: "" for column in context.schema.fields}
    for column in block.columns:
        cell = _cell_at(context, row, column) if context.filled else context.grid.rows[row][column.index]
        if cell is BLANK and context.is_record:
            continue
        if cell.is_blank and cells[column.field.name]:
            # Two columns may share a field, such as "income item" and "expense item". Keep the one that is
            # filled.
            continue
        cells[column.field.name] = _parse_cell(context, cell, column, row)
    if block.split_date is not None:
        cells[block.split_date.field.name], month = _date_of(context, block, row, month)
    if block.sides is not None:
        _put_on_side(context, block, cells, row)
    if context.constants:
        on_sheet = {column.field.name for column in block.columns if column.index not in context.added}
        for name, value in context.constants.items():
            if cells.get(name) == "" and name not in on_sheet:
                cells[name] = value
    _compare_measure(context, block, cells, row)
    village = ""
    if block.village_column is not None:
        position = context.filled.get((row, block.village_column), (row, block.village_column))
        village = context.grid.rows[position[0]][position[1]].text
    added = {c.index: c.field.name for c in block.columns if c.index in context.added}
    reporter = context.reporter
    columns = context.schema.ledger_columns
    record = Record(cells, row, number, village, reporter.file, reporter.sheet, added, ledger_columns=columns)
    return record, month


def _put_on_side(context: ReadContext, block: TableBlock, cells: dict[str, str], row: int) -> None:
    """Move an amount that was read as income to expense, where its row or its sign says so."""
    income, expense = (str(context.schema.name_of(role)) for role in ("income", "expense"))
    if not cells[income]:
        return
    if block.sides == BY_CAPTION:
        side = context.captions[-1] if context.captions else ""
        if side == "expense":
            cells[expense] = cells[income]
            cells[income] = ""
        elif not side:
            column = next(mapped for mapped in block.columns if mapped.field.name == income)
            cells[income] = odd_cell(context, CellProblem("cell-required"), row, column)
        return
    if block.sides == BY_SIGN:
        if Decimal(cells[income]) < 0:
            cells[expense] = cells[income].removeprefix("-")
            cells[income] = ""
        return
    assert block.sides is not None
    text = context.grid.rows[row][block.sides].text
    side = side_marked(text)
    if side == "expense":
        cells[expense] = cells[income]
        cells[income] = ""
    elif not side:
        column = MappedColumn(block.sides, expense, context.schema.field_named(expense))
        message_args = {"allowed": _("Income, expenses")}
        cells[income] = odd_cell(context, CellProblem("cell-enum", text, message_args), row, column)


def _compare_measure(context: ReadContext, block: TableBlock, cells: dict[str, str], row: int) -> None:
    """Take the unit written beside a quantity; report a unit that contradicts the row's unit column."""
    quantity = context.schema.name_of("quantity")
    if quantity is None:
        return
    measure = context.schema.name_of("measure")
    column = block.column_of(quantity)
    if column is None or measure is None or (context.is_record and not cells[measure]):
        return
    text = context.grid.rows[row][column.index].text
    unit = measure_in(text)
    allowed = context.schema.field_named(measure).constraints.get("enum", ())
    if block.column_of(measure) is None and unit in allowed:
        cells[measure] = unit
    if unit and unit != cells[measure]:
        message_args = {"unit": unit, "expected": cells[measure] or _(", ").join(allowed)}
        cells[column.field.name] = odd_cell(
            context, CellProblem("sheet-cell-unit", text, message_args), row, column
        )


def opening_category(context: ReadContext, cells: Mapping[str, str], label: str) -> str:
    """Return the opening-balance category that a row's category or label names, or "" for other rows."""
    kind = context.schema.name_of("category")
    if kind is None:
        return ""
    named = (cells[kind], label, context.options.spellings.get((kind, label), ""))
    allowed = context.schema.field_named(kind).constraints.get("enum", ())
    return next((word for word in named if word in allowed and word in opening_words(context.schema)), "")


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
    filled = []
    first_day = context.options.first_day
    if kind is not None and cells[kind] not in opening_words(context.schema):
        allowed = _allowed_opening_words(schema, kind)
        cells[kind] = opening_category(context, cells, label) or next(iter(allowed), cells[kind])
        filled.append(kind)
    if day is not None and day not in problem_columns and not cells[day] and first_day is not None:
        cells[day] = first_day.isoformat()
        filled.append(day)
    if day is not None and first_day and kind in filled and cells[day] == str(first_day - timedelta(days=1)):
        # A balance dated the last day of the previous period opens this period.
        cells[day] = first_day.isoformat()
    if filled:
        problems = (
            *problems,
            context.reporter.finding("sheet-opening", record.row, columns=_(", ").join(filled)),
        )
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


def _cell_at(context: ReadContext, row: int, column: MappedColumn) -> Cell:
    """Return a row's cell in ``column``. A vertically merged cell repeats in each row that it covers.

    A number must count only once, so its further rows get an empty cell and a finding instead.
    """
    above = context.filled.get((row, column.index))
    if above is None:
        return context.grid.rows[row][column.index]
    cell = context.grid.rows[above[0]][above[1]]
    if column.field.is_numeric and not cell.is_blank:
        message_args = {"first": above[0] + 1, "column": column.field.name}
        context.report("sheet-merged-amount", row, column.index, under=column.field.name, **message_args)
        return BLANK
    return cell


def _parse_cell(context: ReadContext, cell: Cell, column: MappedColumn, row: int) -> str:
    if column.shared:
        cell = text_cell(part_of_term(cell.text, column.shared))
    # The cells of a committed file are read by their text alone.
    key = (cell.text if context.is_record else cell, column.field.name, column.factor)
    parsed = context.parsed.get(key)
    if parsed is None:
        if context.is_record:
            parsed = spell(cell.text, column.field, context.options, column.factor)
        else:
            parsed = read_cell(cell, column.field, context.options, column.factor)
        context.parsed[key] = parsed
    if isinstance(parsed, str):
        return parsed
    finding = problem_finding(context.reporter, parsed, column.field, row, column.index)
    context.reading.findings.append(replace(finding, is_unread=cell is context.grid.rows[row][column.index]))
    return ""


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
    return reporter.finding(problem.code, row, index, under=field_.name, **message_args)


def _date_of(context: ReadContext, block: TableBlock, row: int, month: str) -> tuple[str, str]:
    """Return the date of a row with separate month and day columns, and the month for the next row."""
    split = block.split_date
    assert split is not None
    day_cell = context.grid.rows[row][split.day]
    row_month = normalise_label(context.grid.rows[row][split.month].text) or month
    day = normalise_label(day_cell.text)
    if not day:
        return "", row_month
    year = split.year or context.options.year
    text = f"{row_month}月{day}日" if year is None else f"{year}年{row_month}月{day}日"
    column = MappedColumn(split.day, split.field.name, split.field)
    return _parse_cell(context, text_cell(text), column, row), row_month
