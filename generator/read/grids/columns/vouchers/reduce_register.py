"""Decides whether a table is a voucher register, and reduces one to its cash and bank entries.

A voucher (凭证) has a line for each bookkeeping account (科目), so a register shows each amount twice.
``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator.core.config.catalogue.chart import read_title
from generator.core.language import _
from generator.core.values.book_kinds import AccountKind, account_kind
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.header_names import DEBIT
from generator.read.grids.columns.column_contents import Figures, figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.single_amount import CREDIT, amount_column
from generator.read.grids.columns.vouchers.both_postings import (
    account_column,
    has_several_accounts,
    keep_money_postings,
    transactions_in,
)
from generator.read.grids.columns.vouchers.money_accounts import account_named
from generator.read.grids.columns.vouchers.register_lines import RegisterLines, has_both_sides
from generator.read.grids.columns.vouchers.voucher_entries import VoucherLine, balanced_runs, imbalance
from generator.read.grids.columns.vouchers.write_entries import (
    SIDE_WORDS,
    skip_row,
    skip_totals,
    total_rows,
    write_entries,
)
from generator.read.grids.heading.header_rows import BY_SIGN, HeadingLabel

_ZERO = Decimal(0)


def reduce_register(draft: BlockDraft) -> int | None:
    """Reduce or refuse a voucher register, and leave any other table as it is.

    Return the value for ``TableBlock.sides`` if the register needs one.
    """
    debit = _side_accounts(draft, DEBIT)
    credit = _side_accounts(draft, CREDIT)
    if debit and credit and debit != credit and (amount := amount_column(draft)):
        return _reduce_single_lines(draft, debit, credit, amount)
    register = RegisterLines(draft)
    if not _is_register(draft, register):
        return _reduce_postings(draft, register)
    if _has_running_balance(draft, register):
        return _refuse(draft, register.vouchers[0][0].row)
    if not _report_unbalanced(draft, register):
        _check_totals(draft, register)
    skip_totals(draft)
    return write_entries(draft, register)


def _reduce_postings(draft: BlockDraft, register: RegisterLines) -> int | None:
    """Reduce or refuse a table that has each amount twice, but no accounts of the statutory chart."""
    transactions = transactions_in(draft, register)
    accounts = account_column(draft, transactions) if transactions else None
    categories = draft.in_role("category")
    # If the rows have categories, two of one amount are a transfer.
    if transactions and categories and categories != accounts and draft.cells.texts(categories):
        transactions = []
    if transactions and accounts and draft.in_role("balance") is None:
        return keep_money_postings(draft, register, transactions, accounts)
    if transactions and (accounts or has_several_accounts(draft, transactions)):
        return _refuse(draft, transactions[0][0].row)
    doubled_row = _doubled_row(draft, register)
    return None if doubled_row is None else _refuse(draft, doubled_row)


def _is_register(draft: BlockDraft, register: RegisterLines) -> bool:
    """Return whether most vouchers book cash or bank against other accounts, each in a line of its own."""
    vouchers = register.vouchers
    if not vouchers or not register.books or _is_all_money(draft, register):
        return False
    lines = (line for voucher in vouchers for line in voucher if not line.book)
    if not register.account_columns and not any(read_title(line.account) for line in lines):
        return False
    # In a journal the column names the other account, and cash is seldom part of a balanced pair.
    with_money = [voucher for voucher in vouchers if any(line.book for line in voucher)]
    if not with_money:
        return False
    is_by_account = register.marks is not None or any(
        DEBIT in label.text for label in register.amount_columns
    )
    is_double = has_both_sides if is_by_account else _is_balanced
    if 2 * sum(map(is_double, with_money)) < len(with_money):
        return False
    return 2 * sum(map(has_both_sides, vouchers)) >= len(vouchers)


def _is_balanced(voucher: Sequence[VoucherLine]) -> bool:
    return len(voucher) > 1 and not imbalance(voucher)


def _is_all_money(draft: BlockDraft, register: RegisterLines) -> bool:
    """Return whether every line is on one of the village's own accounts, so that a pair is a transfer."""
    rows = [line.row for voucher in register.vouchers for line in voucher]
    label = draft.in_role("account")
    if all(row in register.books for row in rows):
        # Under 科目, transfers alone are still a register. Under 账户, they are an ordinary ledger.
        are_transfers = all(_is_transfer(voucher, register) for voucher in register.vouchers)
        return register.own_account == label or not are_transfers
    if label is None or "科目" in label.text:
        return False
    names = draft.cells.texts(label)
    if draft.in_role("balance") is not None:
        return all(row in names for row in rows)
    return all(account_kind(names.get(row, "")) is not AccountKind.UNKNOWN for row in rows)


def _is_transfer(voucher: Sequence[VoucherLine], register: RegisterLines) -> bool:
    accounts = {register.accounts[line.row] for line in voucher}
    return _is_balanced(voucher) and len(accounts) > 1


def _doubled_row(draft: BlockDraft, register: RegisterLines) -> int | None:
    """Return the first line of a table that has each amount twice, but cannot be read as a register."""
    vouchers = register.vouchers
    balanced = list(filter(_is_balanced, vouchers))
    if not balanced:
        return _row_repeated_by_description(draft, register) if register.account_columns else None
    if register.books or draft.in_role("balance") or draft.in_role("account"):
        return None
    needed = len(vouchers) / 2 if register.account_columns else len(vouchers)
    return vouchers[0][0].row if len(balanced) >= needed else None


def _row_repeated_by_description(draft: BlockDraft, register: RegisterLines) -> int | None:
    """Return the first line of a table that has each sum once for money and once for another account."""
    if not register.books:
        return None
    lead = draft.in_role("lead")
    descriptions = draft.cells.texts(lead) if lead else {}
    differences: dict[str, Decimal] = {}
    for label in register.amount_columns:
        for row, figure in draft.cells.figures(label).items():
            text = descriptions.get(row, "")
            signed = abs(figure) if row in register.books else -abs(figure)
            differences[text] = differences.get(text, _ZERO) + signed
    repeated = sum(not difference for difference in differences.values())
    return min(register.books) if 2 * repeated > len(differences) else None


def _has_running_balance(draft: BlockDraft, register: RegisterLines) -> bool:
    """Return whether the lines have balances, which may be those of any of their accounts."""
    label = draft.in_role("balance")
    balances = draft.cells.figures(label) if label else {}
    return any(line.row in balances for voucher in register.vouchers for line in voucher)


def _report_unbalanced(draft: BlockDraft, register: RegisterLines) -> bool:
    """Report each voucher whose debits and credits differ; return whether there is one."""
    runs = (run for voucher in register.vouchers for run in balanced_runs(voucher))
    unbalanced = list(filter(imbalance, runs))
    for run in unbalanced:
        reason = _("the debits and credits of the voucher that begins in this row differ by {gap}")
        draft.report("sheet-vouchers", run[0].row, reason=reason.format(gap=f"{abs(imbalance(run)):,.2f}"))
    return bool(unbalanced)


def _refuse(draft: BlockDraft, row: int) -> int | None:
    """Report the register once, and read none of it: every other finding would be about a doubled entry."""
    draft.report("sheet-vouchers", row, reason=_("each amount appears as both a debit and a credit"))
    if draft.answers.is_record:
        # A file that is already published must keep its rows.
        return None
    for label in list(draft.unplaced):
        draft.leave(label, _("a list of vouchers, not read"))
    for line in draft.table.rows:
        skip_row(draft, line, _("a list of vouchers, not read"))
    return BY_SIGN


def _side_accounts(draft: BlockDraft, side: str) -> HeadingLabel | None:
    return next((label for label in draft.unplaced if side in label.text and "科目" in label.text), None)


def _reduce_single_lines(
    draft: BlockDraft, debit: HeadingLabel, credit: HeadingLabel, amount: HeadingLabel
) -> int | None:
    """Read vouchers of one line each, which name both their accounts: 借方科目 and 贷方科目."""
    schema = draft.vocabulary.schema
    rows = draft.cells.figures(amount)
    debited = draft.cells.texts(debit)
    credited = draft.cells.texts(credit)
    books = {row: (account_named(debited.get(row, "")), account_named(credited.get(row, ""))) for row in rows}
    name = schema.name_of("account")
    # A transfer between cash and bank would be two entries.
    if name is None or any(map(all, books.values())) or not any(map(any, books.values())):
        return _refuse(draft, min(rows, default=draft.table.heading.row))
    for row, (into, out_of) in books.items():
        if not into and not out_of:
            skip_row(draft, row, _("neither the debit nor the credit is cash or bank"))
            continue
        draft.plan.cells[row, debit.column] = text_cell(SIDE_WORDS["income" if into else "expense"])
        draft.plan.cells[row, credit.column] = text_cell(into or out_of)
        draft.plan.other_accounts[row] = (credited if into else debited).get(row, "")
    draft.take(amount, draft.vocabulary.sides["income"])
    draft.take(credit, schema.field_named(name))
    draft.leave(debit, _("used to tell income from expense"))
    return debit.column


def _check_totals(draft: BlockDraft, register: RegisterLines) -> None:
    """Compare the totals, which count the lines of all accounts, with the lines since some earlier total."""
    debits = {line.row: line.debit for voucher in register.vouchers for line in voucher}
    starts = [0]
    for row, word in total_rows(draft).items():
        sums = [_sum(debits, start, row) for start in starts]
        # A total may include the opening balances.
        allowed = {*sums, _sum(register.debits, 0, row), _sum(register.credits, 0, row)}
        if register.marks is not None:
            # The total of a single amount column may count both the debits and the credits.
            allowed |= {2 * amount for amount in allowed}
        starts.append(row)
        # A cumulative total includes earlier periods, and cannot be checked.
        if "累计" in word:
            continue
        for label in register.amount_columns:
            stated = figure_in(draft.grid.rows[row][label.column])
            if stated is not None and stated not in allowed:
                facts = {"word": word, "stated": stated, "counted": sums[-1], "column": draft.heading(label)}
                draft.report("sheet-total", row, label.column, **facts)


def _sum(figures: Figures, start: int, end: int) -> Decimal:
    return sum((figure for row, figure in figures.items() if start <= row < end), _ZERO)
