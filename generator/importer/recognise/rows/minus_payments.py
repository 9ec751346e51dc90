"""Reads signs that are only a way of writing: a minus before every payment, 贷 beside an overdraft."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.importer.cell_findings import CellFinding, FindingFactory
from generator.importer.recognise.columns.header_rows import BY_CAPTION, BY_SIGN, MappedColumn, TableBlock
from generator.importer.recognise.rows.balance_directions import deficits
from generator.importer.recognise.rows.red_figures import figure_of, says_reversal, signs_by_balance
from generator.importer.recognise.rows.row_kinds import caption_side, closing_word, total_word
from generator.readers.grid import Cell, Grid
from generator.readers.header_names import side_in
from generator.system.lazy_regex import lazy_regex

_MINUS = lazy_regex("[-−－﹣–—△▲负()（）]")
_MONEY_BACK = lazy_regex("退[回还款费多]|返还|收回|更正|调减|^[冲退](?![洗水刷锋沟耕役休伍])")


def with_plain_payments(
    grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock], reporter: FindingFactory
) -> tuple[Grid, list[CellFinding]]:
    """Return ``grid`` with such payments positive, and a finding for each column of them."""
    remarks = []
    for block in blocks:
        role = "expense" if block.sides is None else "income"
        column = next((column for column in block.columns if column.field.role == role), None)
        if column is None or block.sides == BY_SIGN:
            continue
        code, turned = _reading(grid, rows, block, column)
        if code:
            remarks.append(reporter.remark(code, None, column.index, under=column.field.name))
        cells = {(row, column.index): _turned(grid.rows[row][column.index]) for row in turned}
        if cells:
            # Red that goes with the minus says no more than the minus did.
            grid = replace(grid.with_cells(cells), red=frozenset(grid.red) - cells.keys())
    return grid, remarks


def with_signed_balances(
    grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock], texts: Sequence[str] = ()
) -> Grid:
    """Return ``grid`` with a minus for each balance that is marked 贷 as a deficit."""
    cells = {
        (row, column.index): _turned(grid.rows[row][column.index])
        for block in blocks
        for column in block.columns
        if column.field.role == "balance"
        for row in deficits(grid, rows, block, texts)
    }
    return grid.with_cells(cells) if cells else grid


def _reading(
    grid: Grid, rows: Sequence[int], block: TableBlock, column: MappedColumn
) -> tuple[str, list[int]]:
    """Return the code of the finding on a column of payments, and the rows whose sign is to be turned."""
    paying = _paying(grid, rows, block)
    amounts = {row: amount for row in paying if (amount := figure_of(grid.rows[row][column.index]))}
    negative = [row for row, amount in amounts.items() if amount < 0]
    if not negative:
        return "", []
    cells = {row: grid.rows[row][block.first : block.last + 1] for row in amounts}
    entries = [row for row in amounts if not total_word(cells[row]) and not closing_word(cells[row])]
    reversals = {row for row in entries if any(says_reversal(cell.text) for cell in cells[row])}
    refunds = {row for row in entries if any(_MONEY_BACK.search(cell.text) for cell in cells[row])}
    plain = [row for row in entries if row not in reversals | refunds]
    if not plain or any(amounts[row] > 0 for row in plain):
        return "", []
    signs = signs_by_balance(grid, rows, block, column, {row: -amounts[row] for row in plain})
    if -1 in signs.values():
        return "", []  # the balance rises: money did come back
    if not signs and reversals.intersection(negative):
        return "sheet-minus-open", []
    return "sheet-minus-dropped", [*entries, *(row for row in negative if total_word(cells[row]))]


def _paying(grid: Grid, rows: Sequence[int], block: TableBlock) -> Iterator[int]:
    """Yield the rows whose figure stands on the side of payments."""
    side = "expense" if block.sides is None else ""
    for row in rows:
        if block.sides == BY_CAPTION:
            side = caption_side(grid.rows[row]) or side
        elif block.sides is not None:
            side = side_in(grid.rows[row][block.sides].text)
        if side == "expense":
            yield row


def _turned(cell: Cell) -> Cell:
    is_negative = (figure_of(cell) or 0) < 0

    def turned(text: str) -> str:
        return text and (_MINUS.sub("", text) if is_negative else f"-{text.strip().lstrip('+＋')}")

    return replace(
        cell,
        text=turned(cell.text),
        exact=cell.exact and turned(cell.exact),
        number=cell.number and -cell.number,
        stored=cell.stored and -cell.stored,
    )
