"""Where the reader found each entry, column and stated figure of a sheet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.core.values.finding import Finding
from generator.core.values.names import language_of_headings
from generator.core.values.table import Table
from generator.editing.sheet import EditedRow, Sheet
from generator.read.formats.cells.amounts import is_money
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, is_running_total
from generator.read.grids.heading.header_rows import BY_CAPTION, BY_SIGN, TableBlock
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.table_reading import TableReading
from generator.read.tables.committed_table import read_committed
from generator.read.tables.csv_file import read_csv
from generator.read.tables.saved_table import SavedTable
from generator.read.tables.table_reader import TableReader


@dataclass(eq=False)
class EntryList:
    """One list of entries. A sheet has several if it keeps income and expense, or two accounts, apart."""

    number: int
    heading: EditedRow
    # The id of the sheet's column for each field.
    columns: dict[str, int]
    # The ids of all the columns under the heading.
    span: list[int]
    # By field, the factor that turns a written number into its value.
    factors: Mapping[str, Decimal] = field(default_factory=dict)
    # The ids of the two columns of a date that is split.
    month_and_day: tuple[int, int] | None = None
    # If income and expense share a column, they differ by their sign, by a word in the side column, or by
    # the captions above them.
    is_signed: bool = False
    side_column: int | None = None
    has_captions: bool = False

    def factor(self, name: str) -> Decimal:
        """Return what one written unit of the field ``name`` is worth."""
        return self.factors.get(name, Decimal(1))


@dataclass(eq=False)
class PlacedEntry:
    """A row of the table: its canonical ``cells`` by field, and its place in the sheet.

    ``account`` is the category as the file spells it, if that has a code or a sub-account.
    """

    cells: Mapping[str, str]
    row: EditedRow
    entry_list: EntryList
    account: str = ""

    def cell(self, name: str) -> str:
        """Return the canonical cell of a field; "" if the table lacks that field."""
        return self.cells.get(name, "")


@dataclass
class SheetLayout:
    """A sheet as the reader sees it."""

    table: Table
    findings: Sequence[Finding]
    lists: list[EntryList] = field(default_factory=list)
    entries: list[PlacedEntry] = field(default_factory=list)
    # Whether the sheet has nothing but the table.
    is_canonical: bool = False
    # The rows that add up entries.
    totals: set[EditedRow] = field(default_factory=set)
    # The rows of totals that include earlier periods.
    running_totals: set[EditedRow] = field(default_factory=set)
    # The balances and counts that titles, notes and totals state, each with its row and its column's id.
    claims: list[tuple[EditedRow, int, Claim]] = field(default_factory=list)

    @property
    def errors(self) -> list[Finding]:
        """Return the findings that are errors."""
        return [finding for finding in self.findings if finding.is_error]

    @property
    def language(self) -> str:
        """Return the language of the headings. The layout must have a list."""
        first = self.lists[0]
        return language_of_headings(
            {name: first.heading.cell(column) for name, column in first.columns.items()}
        )

    @property
    def is_one_list(self) -> bool:
        """Return whether the sheet gives the order of the entries. Several lists are merged by date."""
        return len(self.lists) == 1 and not self.lists[0].has_captions


def read_layout(sheet: Sheet, file: str, reader: TableReader) -> SheetLayout:
    """Read the sheet as it is now. If its headings cannot be read, the layout has no lists."""
    text = sheet.csv_text()
    table, findings = read_csv(text.encode(), file, reader)
    layout = SheetLayout(table, findings)
    if table.written is None and len(table) == len(sheet.rows) - 1 > 0:
        return _with_plain_rows(layout, sheet)
    saved = read_committed(text, file, reader)
    if saved.written and not layout.errors and list(saved.lines) != list(table.lines):
        # The file is valid only if its cells are taken literally.
        return _with_plain_rows(layout, sheet)
    _add_lists(layout, sheet, saved)
    for reading in saved.readings:
        _add_figures(layout, sheet, reading)
    return layout


def _with_plain_rows(layout: SheetLayout, sheet: Sheet) -> SheetLayout:
    heading, *rows = sheet.rows
    columns = {heading.cell(column): column for column in sheet.columns}
    entry_list = EntryList(0, heading, columns, list(sheet.columns))
    layout.lists.append(entry_list)
    for row in rows:
        cells = {name: row.cells.get(column, "") for name, column in columns.items()}
        layout.entries.append(PlacedEntry(cells, row, entry_list))
    layout.is_canonical = True
    return layout


def _add_lists(layout: SheetLayout, sheet: Sheet, saved: SavedTable) -> None:
    list_of_record = {}
    for reading in saved.readings:
        first = len(layout.lists)
        for block in reading.plan.blocks:
            layout.lists.append(_entry_list(len(layout.lists), sheet, reading, block))
        for record in reading.records:
            list_of_record[id(record)] = layout.lists[first + record.block]
    for index, record in enumerate(saved.records):
        cells = {name: texts[index] for name, texts in saved.columns.items()}
        account = record.account.text if record.account else ""
        layout.entries.append(PlacedEntry(cells, sheet.rows[record.row], list_of_record[id(record)], account))


def _entry_list(number: int, sheet: Sheet, reading: TableReading, block: TableBlock) -> EntryList:
    width = min(reading.grid.width, len(sheet.columns))
    # The reader adds columns beyond the sheet's width for the fields that the sheet lacks.
    block_columns = [column for column in block.columns if column.index < width]
    columns = {column.field.name: sheet.columns[column.index] for column in block_columns}
    stated_factors = {column.field.name: column.factor for column in block_columns}
    sides = ledger_sides(reading.schema) or ()
    if block.sides is not None and sides:
        shared = next((name for name in sides if name in columns), None)
        if shared:
            for name in sides:
                columns.setdefault(name, columns[shared])
                stated_factors.setdefault(name, stated_factors[shared])
    factors = {}
    for schema_field in reading.schema.fields:
        if factor := stated_factors.get(schema_field.name):
            factors[schema_field.name] = factor
        elif is_money(schema_field):
            factors[schema_field.name] = reading.unit.factor or Decimal(1)
    heading = sheet.rows[reading.table.heading.row]
    entry_list = EntryList(number, heading, columns, sheet.columns[block.first : block.last + 1], factors)
    entry_list.is_signed = block.sides == BY_SIGN
    entry_list.has_captions = block.sides == BY_CAPTION
    if block.sides is not None and 0 <= block.sides < width:
        entry_list.side_column = sheet.columns[block.sides]
    if split := block.split_date:
        entry_list.month_and_day = (sheet.columns[split.month], sheet.columns[split.day])
    return entry_list


def _add_figures(layout: SheetLayout, sheet: Sheet, reading: TableReading) -> None:
    for skipped in reading.rows.skipped:
        if skipped.row is None:
            continue
        row = sheet.rows[skipped.row - 1]
        if skipped.role in (Role.TOTAL, Role.CARRIED):
            layout.totals.add(row)
        elif skipped.role is Role.OTHER:
            labels = map(normalise_label, row_texts(reading.grid, skipped.row - 1))
            if any(map(is_running_total, labels)):
                layout.running_totals.add(row)
    for claim in reading.rows.claims:
        column = sheet.columns[min(claim.column, len(sheet.columns) - 1)]
        layout.claims.append((sheet.rows[claim.row], column, claim))
