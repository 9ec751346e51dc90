"""Rewrites the cells of a voucher register, so that it reads like a journal with a column 对方科目.

``draft`` is the column mapping in progress. Its plan gets the new cells, and the sheet stays as it is.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.read.formats.cells.grid import BLANK, Cell, text_cell
from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.cell_findings import SkippedCells
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.vouchers.register_lines import RegisterLines
from generator.read.grids.columns.vouchers.voucher_entries import (
    VoucherEntry,
    VoucherLine,
    entries_of,
    imbalance,
)
from generator.read.grids.heading.row_kinds import shown_total, total_word

SIDE_WORDS = {"income": "收入", "expense": "支出"}


def write_entries(draft: BlockDraft, register: RegisterLines) -> int | None:
    """Keep one row for each cash or bank entry. Return the value for ``TableBlock.sides``."""
    books = {}
    for row in sorted(register.balance_rows):
        if row in register.books:
            books[row] = register.books[row]
        elif register.accounts[row]:
            skip_row(draft, row, _("the balance of an account that is neither cash nor bank"))
    sides = map_debit_to_income(draft, register)
    for voucher in register.vouchers:
        copy_down(draft, voucher)
        entries = {entry.row: entry for entry in entries_of(voucher)}
        for row, entry in entries.items():
            books[row] = entry.money.book
            draft.plan.other_accounts[row] = entry.other_account
            if entry.is_part:
                _write_part(draft, register, entry)
        for line in voucher:
            if line.row not in entries:
                skip_row(draft, line.row, _reason_to_skip(line, has_money=bool(entries)))
    _write_books(draft, register, books)
    return sides


def skip_row(draft: BlockDraft, row: int, why: str) -> None:
    """Leave a row out of the ledger. The row was understood, so a committed file gets no warning."""
    draft.plan.passed.add(row)
    draft.plan.skipped.append(SkippedCells(draft.reporter.sheet, row + 1, None, why, is_understood=True))


def total_rows(draft: BlockDraft) -> dict[int, str]:
    """Return the label of each row of totals."""
    words = {row: shown_total(total_word(draft.grid.rows[row])) for row in draft.table.rows}
    return {row: word for row, word in words.items() if word}


def skip_totals(draft: BlockDraft) -> None:
    """Leave out the rows of totals, which count every amount on both sides."""
    why = _("{word}: the total of debits and credits, not of income and expense")
    for row, word in total_rows(draft).items():
        skip_row(draft, row, why.format(word=word))


def _reason_to_skip(line: VoucherLine, *, has_money: bool) -> str:
    if line.book:
        return _("divided among the voucher's other lines, which add up to it")
    if has_money:
        return _("the voucher's other side, which is used only to choose the category")
    return _("neither the debit nor the credit is cash or bank")


def _cell(draft: BlockDraft, row: int, column: int) -> Cell:
    return draft.plan.cells.get((row, column), draft.grid.rows[row][column])


def _shared_columns(draft: BlockDraft) -> list[int]:
    """Return the columns that a register often fills in only on the first line of a voucher."""
    labels = [draft.in_role(role) for role in ("date", "voucher", "lead")]
    labels += [label for label in draft.labels if label.lower in ("月", "日")]
    return [label.column for label in labels if label]


def copy_down(draft: BlockDraft, voucher: Sequence[VoucherLine]) -> None:
    """Give each line of a voucher the date, number and description that only its first line states."""
    for column in _shared_columns(draft):
        above = BLANK
        for line in voucher:
            cell = _cell(draft, line.row, column)
            if cell.is_blank:
                draft.plan.cells[line.row, column] = above
            else:
                above = cell


def _write_part(draft: BlockDraft, register: RegisterLines, part: VoucherEntry) -> None:
    """Make a row hold one part of a money line, on that line's side."""
    cells = draft.plan.cells
    money = part.money
    for mapped in draft.columns:
        # A part that adds up several lines is described by the money line, and not by the first of them.
        is_replaced = mapped.field.role == "lead" and len(part.others) > 1
        if not is_serial(mapped.field) and (is_replaced or _cell(draft, part.row, mapped.index).is_blank):
            cells[part.row, mapped.index] = _cell(draft, money.row, mapped.index)
    if register.marks is not None:
        cells[part.row, register.marks.column] = _cell(draft, money.row, register.marks.column)
    side = register.debit_column if money.debit else register.credit_column
    assert side is not None
    whole = figure_in(draft.grid.rows[money.row][side.column])
    assert whole is not None
    # Scale the figure as it is written, because the unit of its column is applied later.
    amount = whole * -imbalance(part.others) / money.net
    for label in register.amount_columns:
        cells[part.row, label.column] = BLANK
    cells[part.row, side.column] = text_cell(f"{amount:f}")


def _write_books(draft: BlockDraft, register: RegisterLines, books: dict[int, str]) -> None:
    """Turn the column of accounts into that of the books, unless the table has one, and ignore the rest."""
    schema = draft.vocabulary.schema
    own_account = register.own_account
    assert own_account is not None
    for label in dict.fromkeys((own_account, *register.account_columns)):
        draft.plan.cells |= {(row, label.column): BLANK for row in draft.cells.entries}
        name = schema.name_of("account")
        if label == own_account and name and draft.in_role("account") in (None, own_account):
            draft.take(own_account, schema.field_named(name))
            draft.plan.cells |= {(row, own_account.column): text_cell(book) for row, book in books.items()}
        else:
            draft.leave(label, _("an account, used only to choose the category"))


def map_debit_to_income(draft: BlockDraft, register: RegisterLines) -> int | None:
    """Map debits to income and credits to expense, as a cash or bank account has them."""
    sides = draft.vocabulary.sides
    if register.marks is None:
        for side in sides.values():
            for label in draft.labels_of(side.name):
                draft.take(label, side, side.name)
        return None
    draft.take(register.amount_columns[0], sides["income"])
    draft.leave(register.marks, _("used to tell income from expense"))
    for word, figures in zip(SIDE_WORDS.values(), (register.debits, register.credits), strict=True):
        draft.plan.cells |= {(row, register.marks.column): text_cell(word) for row in figures}
    return register.marks.column
