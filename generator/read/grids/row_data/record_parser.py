"""Turns one row of a sheet into a record, with a finding at every cell that cannot be read.

A block is one of several side-by-side tables, and a side is income or expense.
"""

from __future__ import annotations

from decimal import Decimal

from generator.core.language import _, join_list
from generator.read.formats.cells.cell_parser import CellProblem, read_cell
from generator.read.formats.cells.grid import BLANK, Cell, text_cell
from generator.read.formats.cells.header_names import side_marked
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import measure_in
from generator.read.grids.heading.header_rows import (
    BY_CAPTION,
    BY_SIGN,
    MappedColumn,
    TableBlock,
)
from generator.read.grids.row_data.contract_terms import part_of_term
from generator.read.grids.row_data.row_records import ReadContext, Record, odd_cell, problem_finding
from generator.read.grids.spellings import spell


class RecordParser:
    """Parses the rows of the table's block with the given ``number``."""

    def __init__(self, context: ReadContext, block: TableBlock, number: int) -> None:
        self._context = context
        self._block = block
        self._number = number
        self._empty_cells = {column.name: "" for column in context.schema.fields}
        self._added = {
            column.index: column.field.name for column in block.columns if column.index in context.added
        }
        on_sheet = {column.field.name for column in block.columns if column.index not in context.added}
        self._constants = {name: value for name, value in context.constants.items() if name not in on_sheet}
        self._has_quantity = context.schema.name_of("quantity") is not None

    def record(self, row: int, month: str) -> tuple[Record, str]:
        """Return the record in ``row``, and the month that the next row inherits."""
        context, block = self._context, self._block
        cells = self._cells(row)
        if block.split_date is not None:
            cells[block.split_date.field.name], month = _date_of(context, block, row, month)
        if block.sides is not None:
            _put_on_side(context, block, cells, row)
        for name, value in self._constants.items():
            if cells.get(name) == "":
                cells[name] = value
        if self._has_quantity:
            _compare_measure(context, block, cells, row)
        village = ""
        if block.village_column is not None:
            position = context.filled.get((row, block.village_column), (row, block.village_column))
            village = context.grid.rows[position[0]][position[1]].text
        file, sheet = context.reporter.file, context.reporter.sheet
        columns = context.schema.ledger_columns
        record = Record(
            cells=cells,
            row=row,
            block=self._number,
            village=village,
            file=file,
            sheet=sheet,
            added=self._added,
            ledger_columns=columns,
        )
        return record, month

    def _cells(self, row: int) -> dict[str, str]:
        """Return the text of every field, as far as a column of its own gives it."""
        context = self._context
        cells = self._empty_cells.copy()
        written = context.grid.rows[row]
        for column in self._block.columns:
            cell = _cell_at(context, row, column) if context.filled else written[column.index]
            if cell is BLANK and context.is_record:
                continue
            # Two columns may share a field, such as "income item" and "expense item". Keep the one that is
            # filled.
            if not (cell.is_blank and cells[column.field.name]):
                cells[column.field.name] = _parse_cell(context, cell, column, row)
        return cells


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
        message_args = {"unit": unit, "expected": cells[measure] or join_list(allowed)}
        cells[column.field.name] = odd_cell(
            context, CellProblem("sheet-cell-unit", text, message_args), row, column
        )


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
    context.reading.findings.append(finding._replace(is_unread=cell is context.grid.rows[row][column.index]))
    return ""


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
