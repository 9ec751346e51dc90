"""Reduces the export of a double-entry program, such as hledger or GnuCash, to its cash and bank postings.

Such an export has a row for each posting, and the postings of one transaction add up to zero. Its accounts
are in no statutory chart. ``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.core.language import _
from generator.core.values.table import ZERO
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.vouchers.money_accounts import MONEY_ACCOUNT
from generator.read.grids.columns.vouchers.register_lines import RegisterLines
from generator.read.grids.columns.vouchers.voucher_entries import VoucherLine, balanced_runs
from generator.read.grids.columns.vouchers.write_entries import (
    copy_down,
    map_debit_to_income,
    skip_row,
    skip_totals,
)
from generator.read.grids.heading.header_rows import BY_SIGN, HeadingLabel

Transactions = Sequence[Sequence[VoucherLine]]


def transactions_in(draft: BlockDraft, register: RegisterLines) -> Transactions:
    """Return the postings of each transaction; nothing unless the whole table consists of such groups."""
    if register.marks is not None or not register.amount_columns:
        return []
    is_signed = len(register.amount_columns) == 1
    debits = draft.cells.figures(register.amount_columns[0]) if is_signed else register.debits
    if sum(debits.values()) != sum(register.credits.values()):
        return []
    rows = sorted({*debits, *register.credits})
    lines = [VoucherLine(row, debits.get(row, ZERO), register.credits.get(row, ZERO)) for row in rows]
    runs = list(balanced_runs([line for line in lines if line.net]))
    if not runs:
        return []
    labels = filter(None, map(draft.in_role, ("date", "lead")))
    # Money that is collected and passed on adds up to zero too, but under two descriptions.
    for texts in map(draft.cells.texts, labels):
        if any(len({texts[line.row] for line in run if line.row in texts}) > 1 for run in runs):
            return []
    return runs


def account_column(draft: BlockDraft, transactions: Transactions) -> HeadingLabel | None:
    """Return the column in which each transaction has a money account, and the others have several names.

    With only one other name, the table may hold nothing but transfers between two of the village's accounts.
    """
    described = draft.in_role("lead")
    for label in draft.labels:
        names = _names(draft, label, transactions)
        if label == described or not all(names.values()):
            continue
        money_rows = {row for row, name in names.items() if MONEY_ACCOUNT.is_all_of(name)}
        others = {name for row, name in names.items() if row not in money_rows}
        if len(others) < 2:
            continue
        if all(any(line.row in money_rows for line in run) for run in transactions):
            return label
    return None


def has_several_accounts(draft: BlockDraft, transactions: Transactions) -> bool:
    """Return whether the transactions are spread over more accounts than one kind of transfer needs."""
    label = draft.in_role("account")
    if label is None or len(transactions) < 2:
        return False
    names = set(_names(draft, label, transactions).values())
    return len(names) > 2 and not all(map(MONEY_ACCOUNT.is_all_of, names))


def keep_money_postings(
    draft: BlockDraft, register: RegisterLines, transactions: Transactions, accounts: HeadingLabel
) -> int | None:
    """Skip every posting that is not on a money account. Return the value for ``TableBlock.sides``."""
    for run in transactions:
        copy_down(draft, run)
    for row, name in _names(draft, accounts, transactions).items():
        if not MONEY_ACCOUNT.is_all_of(name):
            skip_row(draft, row, _("the other posting of a cash or bank entry"))
    skip_totals(draft)
    schema = draft.vocabulary.schema
    account = schema.name_of("account")
    is_left_out = draft.vocabulary.is_left_out(accounts.upper, accounts.lower)
    if account and draft.in_role("account") is None and not is_left_out:
        draft.take(accounts, schema.field_named(account))
    # On a money account, a debit or a positive amount is always money in.
    sides = draft.vocabulary.sides
    if len(register.amount_columns) == 1:
        draft.take(register.amount_columns[0], sides["income"])
        return BY_SIGN
    return map_debit_to_income(draft, register)


def _names(draft: BlockDraft, label: HeadingLabel, transactions: Transactions) -> Mapping[int, str]:
    """Return a column's cells as they are written, because an English word is matched with its spaces."""
    rows = (line.row for run in transactions for line in run)
    return {row: draft.grid.rows[row][label.column].text.strip() for row in rows}
