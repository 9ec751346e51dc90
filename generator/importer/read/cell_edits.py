"""Applies a clerk's cell edits to a workbook, and recalculates the dependent formulas."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal

from generator.importer.workbooks.sheets.formula_values import (
    Address,
    CellValue,
    FormulaError,
    Term,
    areas_of,
    parse_formula,
    value_of,
)
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import (
    BLANK,
    Cell,
    Grid,
    Kind,
    Workbook,
    formatted_cell,
    number_cell,
    parse_cell_name,
    text_cell,
)

# Cells that all formulas together may read. Beyond that the rest keep their saved results.
_READ_LIMIT = 3_000_000
# A spreadsheet computes in binary fractions, so its saved results are slightly off.
_TOLERANCE = Decimal("0.000001")
_FAILURES = (FormulaError, ArithmeticError, RecursionError)


def with_edits(workbook: Workbook, edits: Mapping[tuple[str, str], str]) -> Workbook:
    """Return ``workbook`` with the texts in ``edits``, by sheet and cell.

    Edits right of a sheet are kept for the columns added there; edits below a sheet are ignored. The
    formulas that read an edited cell are recalculated.
    """
    grids = []
    for grid in with_following(workbook, edits).grids:
        sheet_edits = {cell: text for (sheet, cell), text in edits.items() if sheet == grid.name}
        grids.append(_edit_grid(grid, sheet_edits) if sheet_edits else grid)
    return workbook._replace(grids=tuple(grids))


def with_following(workbook: Workbook, edits: Mapping[tuple[str, str], str]) -> Workbook:
    """Return ``workbook`` with the results that its formulas have after ``edits``, but without the edits."""
    typed = {
        (sheet, *position): text
        for (sheet, cell), text in edits.items()
        if (position := parse_cell_name(cell))
    }
    return with_cells(workbook, following_cells(workbook, typed) if typed else {})


def with_cells(workbook: Workbook, cells: Mapping[Address, Cell]) -> Workbook:
    """Return ``workbook`` with some cells replaced."""
    by_sheet: dict[str, dict[tuple[int, int], Cell]] = {}
    for (sheet, row, column), cell in cells.items():
        by_sheet.setdefault(sheet, {})[row, column] = cell
    return workbook._replace(
        grids=tuple(grid.with_cells(by_sheet.get(grid.name, {})) for grid in workbook.grids)
    )


def _edit_grid(grid: Grid, edits: Mapping[str, str]) -> Grid:
    rows = list(grid.rows)
    widths = list(grid.widths)
    beyond = dict(grid.beyond)
    for name, text in edits.items():
        position = parse_cell_name(name)
        if position is None or position[0] >= len(rows):
            continue
        if position[1] >= grid.width:
            beyond[position] = text
            continue
        row, column = position
        cells = list(rows[row])
        cells[column] = text_cell(text)
        rows[row] = cells
        # A clerk who fills a missing cell of a short CSV line has checked that line: count it as complete.
        if widths and column >= widths[row]:
            widths[row] = grid.width
    positions = filter(None, map(parse_cell_name, edits))
    typed = frozenset(position for position in positions if position[0] < len(rows))
    seen = {position: cell for position, cell in grid.seen.items() if position not in typed}
    grid = replace(grid, typed=typed, red=grid.red - typed)
    return replace(grid, rows=rows, widths=tuple(widths), beyond=beyond, seen=seen)


def following_cells(workbook: Workbook, typed: Mapping[Address, str]) -> dict[Address, Cell]:
    """Return the new result of each formula that changes when the texts ``typed`` are put in.

    A formula is recalculated only if it reproduces the saved result from the unedited cells: that
    proves it was understood. Any other keeps its result, and the checks then point at it.
    """
    if not any(grid.formulas for grid in workbook.grids):
        return {}
    return _Recalculation(workbook, typed).run()


class _Recalculation:
    def __init__(self, workbook: Workbook, typed: Mapping[Address, str]) -> None:
        self._grids = {grid.name: grid for grid in workbook.grids}
        self._typed = typed
        self._new: dict[Address, Cell] = {}
        self._reads_left = _READ_LIMIT

    def run(self) -> dict[Address, Cell]:
        """Compute each formula after those that it reads; a chain of balances is too long for recursion."""
        waiting = {
            (name, row, column)
            for name, grid in self._grids.items()
            for row, column in grid.formulas
            if row < len(grid.rows) and column < grid.width
        }
        waiting -= self._typed.keys()
        # A cell is pushed twice: first without its formula, and again with it, below the cells that it
        # reads.
        stack: list[tuple[Address, Term | None]] = [(key, None) for key in sorted(waiting, reverse=True)]
        while stack and self._reads_left > 0:
            address, expression = stack.pop()
            if expression is not None:
                self._recalculate(address, expression)
            elif address in waiting:
                waiting.remove(address)
                if (expression := self._parse_formula(address)) is not None:
                    stack.append((address, expression))
                    stack += [(read, None) for read in self._reads(expression) if read in waiting]
        return self._new

    def _parse_formula(self, address: Address) -> Term | None:
        try:
            expression = parse_formula(self._grids[address[0]].formulas[address[1:]], address[0])
            self._reads_left -= sum(map(len, areas_of(expression)))
        except _FAILURES:
            return None
        return expression if self._reads_left > 0 else None

    def _reads(self, expression: Term) -> Iterator[Address]:
        return (address for area in areas_of(expression) for address in area)

    def _recalculate(self, address: Address, expression: Term) -> None:
        if not any(read in self._typed or read in self._new for read in self._reads(expression)):
            return
        try:
            saved = self._saved_cell(address)
            has_result = saved.kind not in (Kind.UNCOUNTED, Kind.ERROR)
            if has_result and not _is_result(value_of(expression, self._value_before), saved):
                return
            value = value_of(expression, self._value_now)
        except _FAILURES:
            return
        if not isinstance(value, bool) and not (has_result and _is_result(value, saved)):
            self._new[address] = result_cell(value, saved)

    def _saved_cell(self, address: Address) -> Cell:
        sheet, row, column = address
        grid = self._grids.get(sheet)
        if grid is None:
            raise FormulaError
        return grid.rows[row][column] if row < len(grid.rows) and column < grid.width else BLANK

    def _value_before(self, address: Address) -> CellValue:
        return _value(self._saved_cell(address))

    def _value_now(self, address: Address) -> CellValue:
        if address not in self._typed:
            return _value(self._new.get(address) or self._saved_cell(address))
        if self._saved_cell(address).exact:
            # The cell showed its number in another unit: which of the two the clerk typed is unknown.
            raise FormulaError
        text = self._typed[address].strip()
        amount = read_amount(text)
        if amount is None or amount.has_unit:
            return text or None
        return amount.number


def _value(cell: Cell) -> CellValue:
    if cell.kind in (Kind.UNCOUNTED, Kind.ERROR, Kind.LOST):
        raise FormulaError
    number = cell.stored if cell.number is None else cell.number
    return (cell.text or None) if number is None else number


def _is_result(value: CellValue, saved: Cell) -> bool:
    """Return whether a cell holds ``value``; one whose format makes a text of its number never does."""
    if isinstance(value, Decimal) or value is None:
        number = saved.number
        return number is not None and abs(number - (value or 0)) <= _TOLERANCE
    return saved.stored is None and value == saved.text


def result_cell(value: Decimal | str | None, saved: Cell) -> Cell:
    """Return the cell ``saved`` with a new value."""
    if isinstance(value, str):
        return text_cell(value)
    cell = number_cell(float(value or 0))
    decimals = sum(map(str.isdigit, saved.text.partition(".")[2]))
    formatted = formatted_cell(cell, f"0.{'0' * decimals}".rstrip("."))
    # The number format is unknown, so only the decimal places are kept: if the saved cell was rounded too,
    # or if they show the new value exactly.
    return formatted if saved.is_rounded or not formatted.is_rounded else cell
