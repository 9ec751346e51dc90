"""Normalises two sign conventions: a minus before every payment, and "credit" beside an overdraft.

借 is debit and 贷 credit. A block is one of several side-by-side tables; a side is income or expense.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import Cell, Grid
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import side_by_verb
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.bank_exports import is_bank_export
from generator.read.grids.heading.header_rows import (
    BY_CAPTION,
    BY_SIGN,
    MappedColumn,
    TableBlock,
)
from generator.read.grids.heading.row_kinds import caption_side, closing_word, says_reversal, total_word
from generator.read.grids.layouts.red_figures import (
    figure_of,
    signs_by_balance,
)
from generator.read.grids.schema_roles import is_ledger
from generator.read.grids.table_reading import TableReading

_MINUS = lazy_regex("[-−－﹣–—△▲负()（）]")
# Words for a refund or a correction. Ordinary words such as 冲洗 (rinse) and 退休 (retire) are excluded.
_MONEY_BACK = lazy_regex("退[回还款费多]|返还|收回|更正|调减|^[冲退](?![洗水刷锋沟耕役休伍])")
_CREDIT = "贷"
_MARKS = frozenset(("借", _CREDIT, "平", ""))


def normalise_signs(reading: TableReading) -> Iterator[CellFinding]:
    """Remove the minus if all payments have one, and negate each overdrawn balance marked 贷 (credit).

    This updates ``reading.filled``, for ledgers only. The minus stays if the running balance shows that the
    payments are refunds. In a committed file, it is removed only if the running balance confirms that.
    """
    if not is_ledger(reading.schema):
        return
    grid = reading.filled
    rows = reading.table.rows
    blocks = reading.plan.blocks
    for block in blocks:
        role = "expense" if block.sides is None else "income"
        column = next((column for column in block.columns if column.field.role == role), None)
        if column is None or block.sides == BY_SIGN:
            continue
        if reading.answers.confirmed.payments and block.sides is None:
            code = ""
            turned = list(_signed_rows(grid, rows, column))
        else:
            code, turned = _interpret_signs(
                grid, rows, block, column, may_guess=not reading.answers.is_record
            )
        if code:
            yield reading.reporter.finding(code, None, column.index, under=column.field.name)
        cells = {(row, column.index): _flip_sign(grid.rows[row][column.index]) for row in turned}
        if cells:
            # Clear the red colour too. It only repeated the minus, and would later be read as a reversal.
            grid = replace(grid.with_cells(cells), red=frozenset(grid.red) - cells.keys())
    balances = {
        (row, column.index): _flip_sign(grid.rows[row][column.index])
        for block in blocks
        for column in block.columns
        if column.field.role == "balance"
        for row in deficits(grid, rows, block, (*reading.titles, *reading.table.heading.texts))
    }
    reading.filled = grid.with_cells(balances)


def _signed_rows(grid: Grid, rows: Sequence[int], column: MappedColumn) -> Iterator[int]:
    """Yield the rows to flip if the mapping says that payments are negative. A total may have either sign."""
    for row in rows:
        cells = grid.rows[row]
        amount = figure_of(cells[column.index])
        if amount and not closing_word(cells) and (amount < 0 or not total_word(cells)):
            yield row


def _interpret_signs(
    grid: Grid, rows: Sequence[int], block: TableBlock, column: MappedColumn, *, may_guess: bool
) -> tuple[str, list[int]]:
    """Decide what the minus signs in an expense column mean. Return a finding code and the rows to flip."""
    if not any(_may_be_negative(grid.rows[row][column.index]) for row in rows):
        return "", []
    paying = _payment_rows(grid, rows, block)
    amounts = {row: amount for row in paying if (amount := figure_of(grid.rows[row][column.index]))}
    negative = [row for row, amount in amounts.items() if amount < 0]
    if not negative:
        return "", []
    cells = {row: grid.rows[row][block.first : block.last + 1] for row in amounts}
    entries = [row for row in amounts if not total_word(cells[row]) and not closing_word(cells[row])]
    if set(negative).isdisjoint(entries):
        # Only the total has a minus, which shows that it is subtracted from the income.
        paid = sum(amounts[row] for row in entries)
        return "", [row for row in negative if total_word(cells[row]) and amounts[row] == -paid]
    reversals = {row for row in entries if any(says_reversal(cell.text) for cell in cells[row])}
    refunds = {row for row in entries if any(_MONEY_BACK.search(cell.text) for cell in cells[row])}
    ordinary = [row for row in entries if row not in reversals | refunds]
    if not ordinary or any(amounts[row] > 0 for row in ordinary):
        return "", []
    signs = signs_by_balance(grid, rows, block, column, {row: -amounts[row] for row in ordinary})
    if -1 in signs.values():
        # The balance rises, so a negative payment really is a refund.
        return "", []
    if not (signs or may_guess):
        return "expenses-negative" if len(negative) == len(amounts) and len(entries) > 1 else "", []
    if not signs and reversals.intersection(negative):
        return "expenses-negative", []
    return "sheet-minus-dropped", [*entries, *(row for row in negative if total_word(cells[row]))]


def _may_be_negative(cell: Cell) -> bool:
    return cell.number is not None or bool((cell.exact or cell.text).strip("0123456789."))


def _payment_rows(grid: Grid, rows: Sequence[int], block: TableBlock) -> Iterator[int]:
    """Yield the rows that may hold an expense, which is every row if expenses have their own column."""
    side = "expense" if block.sides is None else ""
    for row in rows:
        if block.sides == BY_CAPTION:
            side = caption_side(grid.rows[row]) or side
        elif block.sides is not None:
            side = side_in(grid.rows[row][block.sides].text)
        if side == "expense":
            yield row


def _flip_sign(cell: Cell) -> Cell:
    is_negative = (figure_of(cell) or 0) < 0

    def flipped(text: str) -> str:
        if not text:
            return ""
        return _MINUS.sub("", text) if is_negative else f"-{text.strip().lstrip('+＋')}"

    return replace(
        cell,
        text=flipped(cell.text),
        exact=flipped(cell.exact),
        number=cell.number and -cell.number,
        stored=cell.stored and -cell.stored,
    )


def deficits(grid: Grid, rows: Sequence[int], block: TableBlock, texts: Sequence[str]) -> list[int]:
    """Return the rows whose balance is an overdraft marked by 贷 (credit) in place of a minus.

    A debit/credit column may instead describe each transaction. In that case the balances add up better
    unchanged, and no rows are returned. ``texts`` are the table's titles and headings.
    """
    positions = {column.field.role: column.index for column in block.columns}
    if not {"income", "expense", "balance"} <= positions.keys():
        return []
    if not any(_CREDIT in cell.text for row in rows for cell in grid.rows[row]):
        return []
    figures = ((row, figure_of(grid.rows[row][positions["balance"]])) for row in rows)
    balances = {row: figure for row, figure in figures if figure is not None}
    for index in range(block.first, block.last + 1):
        marks = {row: normalise_label(grid.rows[row][index].text).removesuffix("方") for row in balances}
        if _CREDIT not in marks.values() or not _MARKS.issuperset(marks.values()):
            continue
        net_amounts = {}
        for row in rows:
            cells = grid.rows[row]
            if not total_word(cells[block.first : block.last + 1]):
                income = figure_of(cells[positions["income"]]) or Decimal(0)
                expense = figure_of(cells[positions["expense"]]) or Decimal(0)
                net_amounts[row] = income - expense
        for above, row in pairwise(balances):
            # Some clerks write debit or credit only in the rows where it changes.
            marks[row] = marks[row] or marks[above]
        negated = {row: -figure for row, figure in balances.items() if figure > 0 and marks[row] == _CREDIT}
        fits_negated = _count_consistent_balances(balances | negated, net_amounts)
        fits_as_written = _count_consistent_balances(balances, net_amounts)
        if fits_negated == fits_as_written:
            # In a row without income or expense, the credit mark can only refer to the balance.
            is_deficit = any(not net_amounts.get(row) for row in negated)
        else:
            is_deficit = fits_negated > fits_as_written
        if is_deficit and not _may_be_bank_statement(grid, block, net_amounts, texts):
            return list(negated)
    return []


def _count_consistent_balances(balances: Mapping[int, Decimal], net_amounts: Mapping[int, Decimal]) -> int:
    """Return how many balances follow from the one before, read from the top or from the bottom."""
    counts = []
    for order in (list(net_amounts), list(net_amounts)[::-1]):
        count = 0
        running = None
        for row in order:
            running = None if running is None else running + net_amounts[row]
            if row in balances:
                count = count + (running == balances[row])
                running = balances[row]
        counts.append(count)
    return max(counts)


def _may_be_bank_statement(
    grid: Grid, block: TableBlock, net_amounts: Mapping[int, Decimal], texts: Sequence[str]
) -> bool:
    """Return whether the table may be a bank statement, where a credit balance is not an overdraft."""
    columns = {column.field.role: column for column in block.columns}
    heading = columns["income"].heading
    if not heading.startswith("借") or side_in(heading):
        return False
    summary = columns.get("lead")
    sides = {row: side_by_verb(grid.rows[row][summary.index].text) for row in net_amounts} if summary else {}
    votes = 0
    for row, side in sides.items():
        if side and net_amounts[row]:
            verb_agrees = (net_amounts[row] > 0) == (side == "income")
            votes += 1 if verb_agrees else -1
    return votes < 0 or (votes == 0 and is_bank_export(texts))
