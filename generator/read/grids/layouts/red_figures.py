"""Treats figures in red as reversals, that is as negative amounts, as Chinese ledgers do."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from enum import Enum
from itertools import pairwise
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import is_money, read_amount
from generator.read.formats.cells.grid import Cell, Grid, Kind
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.header_rows import BY_SIGN, MappedColumn, TableBlock
from generator.read.grids.heading.row_kinds import closing_word, says_reversal, total_word
from generator.read.grids.table_reading import TableReading

# 冲 and 退 mean a refund only outside ordinary words such as 冲洗 (rinse) and 退休 (retire).
_REFUND = lazy_regex("退[回还款费多]|更正|调减|^冲(?![洗水刷锋沟])|^退(?![耕役休伍])")


class _Sign(Enum):
    """How a positive figure in the sheet is read. The value is the code of the finding that says so."""

    NEGATIVE = "sheet-red-negative"
    POSITIVE_REVERSAL = "sheet-reversal-positive"
    UNSURE = "sheet-red-figure"


class _Figure(NamedTuple):
    """A positive amount in a column, with its colour and the text cells of its row."""

    row: int
    amount: Decimal
    is_red: bool
    words: tuple[str, ...]

    @property
    def says_reversal(self) -> bool:
        return any(map(says_reversal, self.words))

    @property
    def says_refund(self) -> bool:
        return any(map(_REFUND.search, self.words))


def read_red_figures(reading: TableReading) -> Iterator[CellFinding]:
    """Make red reversals negative, and note the red amounts whose sign stays in doubt.

    This updates ``reading.filled`` and ``reading.red_doubts``. Colour alone is not enough: the balance, a
    total or the row's text must show that the amount is a reversal or a refund.
    """
    changed: dict[tuple[int, int], Cell] = {}
    for number, block in enumerate(reading.plan.blocks):
        for column in block.columns:
            if (
                not (column.field.is_foreign_money or is_money(column.field))
                or column.field.role == "balance"
            ):
                continue
            for row in _rows_red_by_rule(reading.filled, reading.table.rows, column):
                reading.red_doubts[number, row] = column
            for row, sign in _read_signs(reading.filled, reading.table.rows, block, column):
                if sign is _Sign.UNSURE:
                    reading.red_doubts[number, row] = column
                    continue
                yield reading.reporter.finding(sign.value, row, column.index, under=column.field.name)
                if sign is _Sign.NEGATIVE:
                    changed[row, column.index] = _negated(reading.filled.rows[row][column.index])
                    reading.red_doubts.pop((number, row), None)
    reading.filled = reading.filled.with_cells(changed)


def mark_red_doubts(reading: TableReading) -> None:
    """Give each record the column of its red amount in doubt. An import asks unless it is proved."""
    for record in reading.records:
        if column := reading.red_doubts.get((record.block, record.row)):
            record.red_column = column.field.name
            record.is_reversible = _may_be_negative(reading.plan.blocks[record.block], column)


def _read_signs(
    grid: Grid, rows: Sequence[int], block: TableBlock, column: MappedColumn
) -> Iterator[tuple[int, _Sign]]:
    """Yield the row and the sign of each positive amount that is red or described as a reversal."""
    is_ledger = column.field.role in ("income", "expense")
    if not is_ledger and not (grid.red and _may_be_reversed(column)):
        return
    texts = [mapped.index for mapped in block.columns if mapped.field.type == "string"]
    if not grid.red:
        all_words = "\n".join([grid.rows[row][index].text for row in rows for index in texts])
        if not says_reversal(all_words):
            return
    amounts = _amounts_by_row(grid, rows, column)
    figures = [
        _Figure(
            row, amount, (row, column.index) in grid.red, tuple(grid.rows[row][index].text for index in texts)
        )
        for row, amount in amounts.items()
        if amount > 0
    ]
    if not any(figure.is_red or figure.says_reversal for figure in figures):
        return
    totals = _total_rows(grid, amounts, block)
    figures = [figure for figure in figures if figure.row not in totals]
    red_rows = _distinctly_red_rows(grid, block, figures)
    signs = _signs_by_totals(amounts, totals, red_rows) | signs_by_balance(grid, rows, block, column, amounts)
    for figure in figures:
        sign = signs.get(figure.row)
        if figure.row not in red_rows or sign == 1:
            if is_ledger and figure.says_reversal:
                yield figure.row, _Sign.POSITIVE_REVERSAL
            elif figure.row in red_rows:
                # A formula adds a red amount like any other, so only a control figure proves it positive.
                yield figure.row, _Sign.UNSURE
            continue
        # Arithmetic decides the sign if it can, and otherwise the row's words do.
        is_negative = sign == -1 or figure.says_reversal or figure.says_refund
        yield figure.row, _Sign.NEGATIVE if is_negative and _may_be_negative(block, column) else _Sign.UNSURE


def _rows_red_by_rule(grid: Grid, rows: Sequence[int], column: MappedColumn) -> list[int]:
    """Return the rows whose positive amount a conditional format may show in red.

    It is not known which of the amounts are red, so none of them is made negative.
    """
    if not grid.red_by_rule or not _may_be_reversed(column):
        return []
    amounts = _amounts_by_row(grid, rows, column)
    covered = grid.rows_in(grid.red_by_rule, column.index)
    return [row for row, amount in amounts.items() if amount > 0 and row in covered]


def _may_be_reversed(column: MappedColumn) -> bool:
    """Return whether red may mean money taken back in a column, even if that cannot be stored there."""
    return column.field.role == "amount" or _allows_negative(column)


def _may_be_negative(block: TableBlock, column: MappedColumn) -> bool:
    # If the sign distinguishes income from expense, negating a red amount would turn income into an expense.
    return _allows_negative(column) and block.sides != BY_SIGN


def _allows_negative(column: MappedColumn) -> bool:
    return Decimal(column.field.constraints.get("minimum", -1)) < 0


def _amounts_by_row(grid: Grid, rows: Sequence[int], column: MappedColumn) -> dict[int, Decimal]:
    return {row: amount for row in rows if (amount := figure_of(grid.rows[row][column.index]))}


def _total_rows(grid: Grid, rows: Iterable[int], block: TableBlock) -> set[int]:
    return {row for row in rows if _is_total(grid.rows[row][block.first : block.last + 1])}


def _distinctly_red_rows(grid: Grid, block: TableBlock, figures: Sequence[_Figure]) -> set[int]:
    """Return the rows whose red colour is meaningful. If all expenses are red, say, it is only styling."""
    by_side: dict[str, list[_Figure]] = defaultdict(list)
    for figure in figures:
        is_marked = block.sides is not None and block.sides >= 0
        by_side[grid.rows[figure.row][block.sides or 0].text if is_marked else ""].append(figure)
    red_rows = set()
    for side in by_side.values():
        red = [figure for figure in side if figure.is_red]
        # If a side has several amounts and all are red, the colour is only styling, unless all are reversals.
        is_colour = len(red) == len(side) > 1 and not all(figure.says_reversal for figure in red)
        red_rows |= set() if is_colour else {figure.row for figure in red}
    return red_rows


def _signs_by_totals(amounts: Mapping[int, Decimal], totals: set[int], red_rows: set[int]) -> dict[int, int]:
    """Return -1 for each red row if a stated total subtracts the red amounts, 1 if it adds them, else {}."""
    plain = sum(amount for row, amount in amounts.items() if row not in totals)
    signed = plain - 2 * sum(amounts[row] for row in red_rows)
    stated = {amounts[row] for row in totals}
    if (plain in stated) == (signed in stated):
        return {}
    return dict.fromkeys(red_rows, 1 if plain in stated else -1)


def signs_by_balance(
    grid: Grid, rows: Sequence[int], block: TableBlock, column: MappedColumn, amounts: Mapping[int, Decimal]
) -> dict[int, int]:
    """Return 1 for each row whose amount changes the balance as expected, or -1 if it does the opposite.

    Both row orders are tried, and the order that explains more rows is used. Rows that fit neither sign are
    left out. The result is empty without a balance column, or if income and expense share one column.
    """
    balance = next((mapped.index for mapped in block.columns if mapped.field.role == "balance"), None)
    if balance is None or block.sides is not None or column.field.role not in ("income", "expense"):
        return {}
    stated = [(row, amount) for row in rows if (amount := figure_of(grid.rows[row][balance])) is not None]
    direction = 1 if column.field.role == "income" else -1
    candidates = []
    for order in (stated, stated[::-1]):
        signs = {}
        for (_row, before), (row, after) in pairwise(order):
            if row in amounts and abs(after - before) == amounts[row]:
                signs[row] = direction if after - before == amounts[row] else -direction
        candidates.append(signs)
    return max(candidates, key=len)


def _is_total(cells: Sequence[Cell]) -> bool:
    return bool(total_word(cells) or closing_word(cells))


def figure_of(cell: Cell) -> Decimal | None:
    """Return the figure in a cell, also where it is written as text."""
    if cell.kind is not Kind.TEXT:
        return cell.number
    amount = read_amount(cell.exact or cell.text)
    return None if amount is None else amount.number


def _negated(cell: Cell) -> Cell:
    return replace(
        cell,
        text=f"-{cell.text.strip().lstrip('+＋')}",
        exact=cell.exact and f"-{cell.exact}",
        number=cell.number and -cell.number,
        stored=cell.stored and -cell.stored,
    )
