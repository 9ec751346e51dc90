"""Reads a ledger's amounts in the notation that its mapping states."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import Cell, Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.money.currencies import means_unit, split_currency
from generator.read.formats.money.notation import count_decimal_commas, standard_amount, without_emphasis
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.sheet_currency import PLAIN_CHARACTERS
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.table_reading import TableReading

_MONEY_ROLES = ("income", "expense", "balance")


def in_standard_notation(
    grid: Grid, table: SheetTable, vocabulary: Vocabulary, mapping: ColumnMapping
) -> Grid:
    """Return a ledger's grid with plain amounts. ``other_currency`` checks the currencies removed here."""
    if not vocabulary.sides or not vocabulary.sides["income"].unit:
        return grid
    unit = vocabulary.sides["income"].unit
    cells = {}
    for label in table.heading.labels:
        is_money = _heads_money(label, vocabulary)
        if not (is_money or mapping.headings):
            continue
        for row in table.rows:
            written = grid.rows[row][label.column]
            cell = without_emphasis(written) if mapping.headings else written
            may_differ = is_money and cell.text and (mapping.decimals or cell.text.strip(PLAIN_CHARACTERS))
            # The cell parser reports a number format with a wrong currency, which is usually an accident.
            if may_differ and (cell.stored is None or means_unit(split_currency(cell.text)[1], unit)):
                cell = standard_amount(cell, has_decimal_comma=bool(mapping.decimals))
            if cell is not written:
                cells[row, label.column] = cell
    return grid.with_cells(cells)


def _heads_money(label: HeadingLabel, vocabulary: Vocabulary) -> bool:
    field = vocabulary.field_of(label.upper, label.lower)
    return field.role in _MONEY_ROLES if field else vocabulary.is_amount(label.lower)


def currency_of(schema: TableSchema) -> str:
    """Return the unit of a ledger's amounts, with yuan as CNY."""
    unit = schema.field_named(schema.name_of("income") or "").unit
    return "CNY" if means_unit("CNY", unit) else unit


def notation_findings(reading: TableReading, written: Grid) -> Iterator[CellFinding]:
    """Yield an error if a ledger has unconfirmed decimal commas."""
    if not ledger_sides(reading.schema):
        return
    heading = reading.table.heading
    fields = {column.index: column.field for column in reading.plan.columns}
    amounts: list[Cell] = []
    for label in heading.labels:
        field = fields.get(label.column)
        if field is None or field.role not in _MONEY_ROLES:
            continue
        amounts += (cell for row in reading.table.rows if (cell := written.rows[row][label.column]).text)
    is_settled = reading.answers.confirmed.decimals or reading.options.has_semicolons
    if is_settled or not [amount for amount in amounts if "," in amount.text]:
        return
    # A single decimal comma is more likely a typo than a notation.
    if count_decimal_commas(amounts) > 1:
        yield reading.reporter.finding("notation-unconfirmed", heading.row)
