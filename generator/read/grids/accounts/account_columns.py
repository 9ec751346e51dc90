"""Splits a ledger in which cash and bank have their own columns, such as 现金收入 and 银行收入.

A row, column or amount is *foreign* if it belongs to another account than the one being cut out.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from itertools import product
from typing import NamedTuple

from generator.core.values.table import ZERO
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.grid import BLANK, Cell, Grid, text_cell
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.accounts.account_sheet import (
    MONEY_ROLES,
    OPENING_LABEL,
    AccountSheet,
    account_names,
    columns_by_role,
    is_entry,
    role_of,
    without_rows,
)
from generator.read.grids.accounts.shared_amounts import owners_of_amounts
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.header_rows import Heading, HeadingLabel, heading_at
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.value_spellings import SPELLINGS

_SEARCHED_ROWS = 10
# The columns that add up all accounts are treated like an account of this name.
_TOTAL = "合计"
_SIDES = ("income", "expense")


class _MoneyColumn(NamedTuple):
    """A column of amounts. ``label`` is its heading without the account's name."""

    account: str
    role: str
    label: HeadingLabel


def heading_of_accounts(grid: Grid, vocabulary: Vocabulary) -> Heading | None:
    """Return the header that has amount columns for several accounts, or None if there is no such header."""
    accounts = account_names(vocabulary.schema)
    lines = ["".join(cell.text for cell in cells) for cells in grid.rows[: _SEARCHED_ROWS + 1]]
    for depth, row in product((1, 2), range(_SEARCHED_ROWS)):
        text = "".join(lines[row : row + depth])
        if sum(account in text for account in accounts) < 2:
            continue
        heading = heading_at(grid, row, depth)
        if heading and _has_several_accounts(heading, vocabulary):
            return heading
    return None


def _has_several_accounts(heading: Heading, vocabulary: Vocabulary) -> bool:
    accounts = {column.account for column in _money_columns(heading, vocabulary)}
    return len(accounts - {_TOTAL}) > 1 and "account" not in columns_by_role(heading, vocabulary)


def split_by_columns(grid: Grid, table: SheetTable, vocabulary: Vocabulary) -> list[AccountSheet]:
    """Return one sheet for each account; nothing if the accounts have no columns of their own.

    Raise TextProblem unless the columns or the balances assign every amount to exactly one account.
    """
    if not _has_several_accounts(table.heading, vocabulary):
        return []
    columns = list(_money_columns(table.heading, vocabulary))
    if _accounts_with_money(grid, table, columns) == {_TOTAL}:
        # The form has columns for each account, but the clerk fills in only the common ones.
        return []
    accounts: dict[str, dict[str, HeadingLabel]] = {}
    for account, role, label in columns:
        accounts.setdefault(account, {})[role] = label
    # No account has two columns with the same role.
    is_distinct = sum(map(len, accounts.values())) == len(columns)
    totals = accounts.pop(_TOTAL, {})
    whole = AccountSheet(grid, table)
    has_only_balances = all(labels.keys() == {"balance"} for labels in accounts.values())
    if is_distinct and has_only_balances and totals.keys() == set(_SIDES):
        return _split_by_balances(whole, columns, vocabulary)
    if not is_distinct or not all(labels.keys() >= {*_SIDES, *totals} for labels in accounts.values()):
        raise TextProblem("accounts-mixed", table.heading.row + 1, {})

    for role, label in totals.items():
        _check_total(
            whole,
            _MoneyColumn(_TOTAL, role, label),
            [account_labels[role].column for account_labels in accounts.values()],
        )
    proved = frozenset(_transfer_rows(whole, columns))
    return [
        _sheet_of(whole, account, columns, vocabulary)._replace(proved_entries=proved) for account in accounts
    ]


def _split_by_balances(
    whole: AccountSheet, columns: list[_MoneyColumn], vocabulary: Vocabulary
) -> list[AccountSheet]:
    """Return one sheet for each balance column, with the amounts that changed that balance."""
    sides = {column.role: column.label.column for column in columns if column.role in _SIDES}
    balances = {column.account: column.label.column for column in columns if column.role == "balance"}
    owners = owners_of_amounts(whole, sides, balances)
    if owners is None:
        raise TextProblem("accounts-mixed", whole.table.heading.row + 1, {})

    entries = {row for row, _column in owners}
    sheets = []
    for account in balances:
        foreign = (cell for cell in product(whole.table.rows, sides.values()) if owners.get(cell) != account)
        own_entries = {row for (row, _column), owner in owners.items() if owner == account}
        own_columns = [
            column._replace(account=account) if column.role in _SIDES else column for column in columns
        ]
        sheet = whole._replace(grid=whole.grid.with_cells(dict.fromkeys(foreign, BLANK)))
        sheet = without_rows(sheet, entries - own_entries, vocabulary)
        sheets.append(_sheet_of(sheet, account, own_columns, vocabulary))
    return sheets


def _transfer_rows(whole: AccountSheet, columns: list[_MoneyColumn]) -> Iterator[int]:
    """Yield the rows in which one account pays what another receives, unless they may add up the rows above.

    Read alone, the deposit of all the cash would look like the cash's closing balance.
    """
    sides = [column for column in columns if column.role in _SIDES and column.account != _TOTAL]
    paid_out = {column.account: ZERO for column in sides}
    for row in whole.table.rows:
        if not is_entry(whole.grid, row):
            continue
        cells = whole.grid.rows[row]
        moved = [(column, amount) for column in sides if (amount := figure_in(cells[column.label.column]))]
        received = [(column.account, amount) for column, amount in moved if column.role == "income"]
        paid = [(column.account, amount) for column, amount in moved if column.role == "expense"]
        for payer, amount in paid:
            is_mirrored = any(payee != payer and other == amount for payee, other in received)
            if is_mirrored and len(moved) == 2 and amount != paid_out[payer]:
                yield row
            paid_out[payer] += amount


def _accounts_with_money(grid: Grid, table: SheetTable, columns: list[_MoneyColumn]) -> set[str]:
    return {
        column.account
        for column in columns
        if any(figure_in(grid.rows[row][column.label.column]) for row in table.rows)
    }


def _money_columns(heading: Heading, vocabulary: Vocabulary) -> Iterator[_MoneyColumn]:
    spellings = {
        word: account
        for account in (*account_names(vocabulary.schema), _TOTAL)
        for word in (account, *SPELLINGS.get(account, ()))
    }
    for label in heading.labels:
        if vocabulary.is_left_out(label.upper, label.lower):
            continue
        text = label.text
        words = sorted((word for word in spellings if word in text), key=len, reverse=True)
        # A heading that names no account is tried last, as the total of all accounts.
        for word in (*words, ""):
            rest = text.replace(word, "").replace("()", "").strip("-_/")
            plain = label._replace(upper="", lower=rest)
            if (role := role_of(plain, vocabulary)) in MONEY_ROLES:
                yield _MoneyColumn(spellings.get(word, _TOTAL), role, plain)
                break


def _check_total(sheet: AccountSheet, total: _MoneyColumn, parts: list[int]) -> None:
    """Raise TextProblem at the first row whose total is not the sum of the columns ``parts``."""
    amounts: dict[int, Decimal] = {}
    for row in sheet.table.rows:
        cells = sheet.grid.rows[row]
        # An empty balance is unchanged from the row above, but an empty income or expense is zero.
        if total.role != "balance":
            amounts.clear()
        amounts |= {column: figure for column in parts if (figure := figure_in(cells[column])) is not None}
        stated = figure_in(cells[total.label.column])
        if stated is not None and (gap := stated - sum(amounts.values(), ZERO)):
            raise TextProblem("accounts-total", row + 1, {"gap": f"{abs(gap):,f}"})


def _sheet_of(
    whole: AccountSheet, account: str, columns: list[_MoneyColumn], vocabulary: Vocabulary
) -> AccountSheet:
    grid, table = whole.grid, whole.table
    account_labels = {column.label.column: column.label for column in columns if column.account == account}
    foreign = {column.label.column for column in columns} - account_labels.keys()
    labels = tuple(
        account_labels.get(label.column, label)
        for label in table.heading.labels
        if label.column not in foreign
    )
    heading = table.heading._replace(labels=labels)
    roles = columns_by_role(heading, vocabulary)
    foreign_rows, opening_row = _foreign_rows(whole, roles, columns)

    changed = dict.fromkeys(product(table.rows, foreign), BLANK)
    if opening_row is not None and "lead" in roles:
        changed[opening_row, roles["lead"]] = text_cell(OPENING_LABEL)
    sides = [
        column.label.column
        for column in columns
        if column.role in _SIDES and column.account not in (account, _TOTAL)
    ]
    amounts = {(row, column): grid.rows[row][column].text for row, column in product(table.rows, sides)}
    sheet = AccountSheet(grid.with_cells(changed), replace(table, heading=heading), account, amounts)
    return without_rows(sheet, foreign_rows, vocabulary)


def _foreign_rows(
    whole: AccountSheet, account_columns: Mapping[str, int], columns: list[_MoneyColumn]
) -> tuple[set[int], int | None]:
    """Return the rows that say nothing new about the account with the ``account_columns`` columns.

    Clerks often repeat an unchanged balance beside another account's entry. If an account's balance first
    appears in such a row, it is the opening balance, and the row is returned as the second value.
    """
    sides = {column.label.column for column in columns if column.role in _SIDES}
    foreign = set()
    opening_row = None
    last_balance = None
    has_begun = False
    for row in whole.table.rows:
        cells = whole.grid.rows[row]
        filled = {column.label.column for column in columns if _is_filled(cells[column.label.column].text)}
        if not filled:
            continue
        moving = {column for column in filled & sides if figure_in(cells[column]) != 0}
        has_moved = any(account_columns[side] in moving for side in _SIDES)
        balance = (
            _value_of(cells[account_columns["balance"]]) if account_columns.get("balance") in filled else None
        )
        repeats_balance = moving and balance == last_balance
        if not has_moved and (balance is None or repeats_balance):
            foreign.add(row)
            continue
        if moving and not has_moved and not has_begun:
            opening_row = row
        has_begun = True
        last_balance = balance
    return foreign, opening_row


def _value_of(cell: Cell) -> Decimal | str:
    """Return a cell's number, or its text if it is unreadable and must be reported later."""
    figure = figure_in(cell)
    return cell.text if figure is None else figure


def _is_filled(text: str) -> bool:
    return bool(text.strip()) and not is_nothing(text)
