"""Finds the formulas whose saved result was never computed.

Programs that write workbooks without computing them save 0, and leave the rest to whoever opens the file.
"""

from __future__ import annotations

from decimal import Decimal

from generator.importer.workbooks.sheets.formula_values import (
    Address,
    CellValue,
    FormulaError,
    areas_of,
    parse_formula,
    value_of,
)
from generator.read.formats.cells.grid import BLANK, NOT_CALCULATED, Cell, Grid, Kind

# The most cells that are read to check the formulas of one workbook.
_READ_LIMIT = 1_000_000
_TOLERANCE = Decimal("0.006")


def without_stale_results(grids: tuple[Grid, ...], *, awaits_computing: bool = False) -> tuple[Grid, ...]:
    """Return the sheets with each saved result that its formula contradicts set to NOT_CALCULATED.

    Only zeros are doubted, unless the file itself says that it ``awaits_computing``.
    """
    checker = _ResultChecker(grids)
    return tuple(
        grid.with_cells(dict.fromkeys(checker.stale(grid, awaits_computing), NOT_CALCULATED))
        for grid in grids
    )


class _ResultChecker:
    def __init__(self, grids: tuple[Grid, ...]) -> None:
        self._grids = {grid.name: grid for grid in grids}
        self._reads_left = _READ_LIMIT

    def stale(self, grid: Grid, awaits_computing: bool) -> set[tuple[int, int]]:
        """Return the positions of the results that cannot be believed."""
        saved = {
            position: number
            for position in grid.formulas
            if (number := _number(_cell(grid, *position))) is not None
        }
        zeros = {position for position, number in saved.items() if not number}
        to_verify = saved if awaits_computing else zeros
        verdicts = {
            position: self._matches_saved(grid, position, saved[position]) for position in sorted(to_verify)
        }
        stale = {position for position, verdict in verdicts.items() if verdict is False}
        is_unverifiable = awaits_computing and len(zeros) == len(saved) and None in verdicts.values()
        # A sum of results that were never computed is 0 too, and seems right.
        return stale | zeros if is_unverifiable or stale & zeros else stale

    def _matches_saved(self, grid: Grid, position: tuple[int, int], saved: Decimal) -> bool | None:
        """Return whether a formula gives its saved result; None for one that cannot be computed here."""
        if self._reads_left < 0:
            return None
        try:
            term = parse_formula(grid.formulas[position], grid.name)
            self._reads_left -= sum(map(len, areas_of(term)))
            value = value_of(term, self._value) if self._reads_left >= 0 else True
        except (FormulaError, ArithmeticError, RecursionError):
            return None
        if isinstance(value, bool | str):
            return None
        return abs((value or 0) - saved) < _TOLERANCE

    def _value(self, address: Address) -> CellValue:
        grid = self._grids.get(address[0])
        cell = NOT_CALCULATED if grid is None else _cell(grid, *address[1:])
        if cell.kind not in (Kind.BLANK, Kind.NUMBER, Kind.TEXT):
            raise FormulaError
        number = _number(cell)
        return (cell.text or None) if number is None else number


def _cell(grid: Grid, row: int, column: int) -> Cell:
    return grid.rows[row][column] if row < len(grid.rows) and column < grid.width else BLANK


def _number(cell: Cell) -> Decimal | None:
    return cell.stored if cell.number is None else cell.number
