"""Reads a ledger that has one opening row for cash and one for the bank, but no column for the account.

If the layout or the balances show each entry's account, the ledger is split into its accounts. Otherwise only
the village's total is known, so the openings are added up and the ledger is read as one account.
"""

from __future__ import annotations

from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from generator.core.values.table import ZERO
from generator.read.formats.cells.grid import BLANK, Cell, Grid, text_cell
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, names_only_a_balance, proposed_role
from generator.read.grids.accounts.account_sheet import (
    CLOSING_LABEL,
    MONEY_ROLES,
    OPENING_LABEL,
    AccountSheet,
    account_names,
    columns_by_role,
    without_rows,
)
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.row_kinds import total_word
from generator.read.grids.heading.split_tables import SheetTable, whole_row_text
from generator.read.grids.value_spellings import SPELLINGS


class _MoneyRow(NamedTuple):
    """A row's ``figures`` by role. ``account`` is set only if the row states that account's balance."""

    row: int
    figures: dict[str, Decimal]
    account: str
    is_opening: bool
    # Whether the row is a total or a balance, and not an entry.
    is_summary: bool

    @property
    def flow(self) -> Decimal:
        """Return the money in minus the money out."""
        return self.figures.get("income", ZERO) - self.figures.get("expense", ZERO)


def split_by_openings(grid: Grid, table: SheetTable, vocabulary: Vocabulary) -> list[AccountSheet]:
    """Return the sheets to read in place of ``table``; nothing unless it opens two accounts."""
    accounts = account_names(vocabulary.schema)
    columns = columns_by_role(table.heading, vocabulary) if accounts else {}
    if "account" in columns or "lead" not in columns:
        return []
    money_rows = (_money_row(grid, row, columns, accounts) for row in table.rows)
    with_figures = (row for row in money_rows if row.figures)
    first = next(with_figures, None)
    if first is None or not first.account:
        return []

    rows = [first, *with_figures]
    totals = _proved_totals(rows)
    of_accounts = [row for row in rows if row.row not in totals]
    whole = AccountSheet(grid, table)
    if len(rows) > 1 and _are_two_balances(first, rows[1]):
        owners = _accounts_by_balance(of_accounts)
        if owners is None:
            return [_with_added_balances(whole, rows, columns)]
    else:
        owners = _accounts_by_section(of_accounts)
    sheets = []
    for account in dict.fromkeys(owners.values()):
        foreign = totals | {row for row, owner in owners.items() if owner != account}
        sheets.append(without_rows(whole._replace(account=account), foreign, vocabulary))
    return sheets if len(sheets) > 1 else []


def _money_row(grid: Grid, row: int, columns: dict[str, int], accounts: list[str]) -> _MoneyRow:
    cells = grid.rows[row]
    read = {role: figure_in(cells[columns[role]]) for role in MONEY_ROLES if role in columns}
    figures = {role: figure for role, figure in read.items() if figure is not None}
    label = "".join(filter(str.isalnum, normalise_label(cells[columns["lead"]].text)))
    if not (figures.keys() == {"balance"} or label in accounts or names_only_a_balance(label)):
        return _MoneyRow(row, figures, "", is_opening=False, is_summary=bool(total_word(cells)))
    text = whole_row_text(grid, row)
    named = [name for name in accounts if any(word in text for word in (name, *SPELLINGS.get(name, ())))]
    account = named[0] if len(named) == 1 else ""
    return _MoneyRow(row, figures, account, is_opening=proposed_role(label) is Role.OPENING, is_summary=True)


def _proved_totals(rows: list[_MoneyRow]) -> set[int]:
    """Return the rows that correctly add up both accounts, and so belong to neither."""
    sums = dict.fromkeys(MONEY_ROLES, ZERO)
    opened = set()
    totals = set()
    for row in rows:
        if not row.is_summary:
            sums["income"] += row.figures.get("income", ZERO)
            sums["expense"] += row.figures.get("expense", ZERO)
            sums["balance"] += row.flow
        elif row.account and row.account not in opened:
            opened.add(row.account)
            sums["balance"] += row.figures.get("balance", row.flow)
        # A summary row that names no account is a total if each of its figures equals the sum so far.
        elif not row.account and len(opened) > 1 and row.figures.items() <= sums.items():
            totals.add(row.row)
    return totals


def _are_two_balances(first: _MoneyRow, second: _MoneyRow) -> bool:
    accounts = {first.account, second.account} - {""}
    return len(accounts) == 2 and first.figures.keys() == second.figures.keys()


def _accounts_by_section(rows: list[_MoneyRow]) -> dict[int, str]:
    """Assign each row to the account whose opening row is the nearest above it."""
    owners = {}
    section = rows[0].account
    opened = {section}
    for row in rows:
        if row.account and row.is_opening:
            section = row.account
            opened.add(section)
        # The closing balances of both accounts may follow the last section.
        owners[row.row] = row.account if row.account in opened else section
    return owners


def _accounts_by_balance(rows: list[_MoneyRow]) -> dict[int, str] | None:
    """Assign each row to the one account whose balance it continues; return None if a row has none."""
    owners = {}
    balances: dict[str, Decimal] = {}
    for row in rows:
        stated = row.figures.get("balance")
        fitting = [account for account, balance in balances.items() if balance + row.flow == stated]
        if row.account and row.flow in (ZERO, stated):
            fitting = [row.account]
        if stated is None or len(fitting) != 1:
            return None
        owners[row.row] = fitting[0]
        balances[fitting[0]] = stated
    # If only one account ever holds money, its balance cannot be told from the total of both.
    with_money = {owners[row.row] for row in rows if row.figures["balance"]}
    has_entries = any(row.flow for row in rows[2:])
    return owners if len(with_money) > 1 and has_entries else None


def _with_added_balances(whole: AccountSheet, rows: list[_MoneyRow], columns: dict[str, int]) -> AccountSheet:
    """Replace each pair of adjacent balance rows, one for each account, by one row with their sum."""
    changed: dict[tuple[int, int], Cell] = {}
    for first, second in pairwise(rows):
        if not _are_two_balances(first, second) or (first.row, 0) in changed:
            continue
        sums = {role: figure + second.figures[role] for role, figure in first.figures.items()}
        if second.flow and second.figures.get("balance") == first.flow + second.flow:
            # The balance column has added up the two rows already.
            sums["balance"] = second.figures["balance"]
        label = OPENING_LABEL if first is rows[0] or first.is_opening else CLOSING_LABEL
        # A remark such as 现金 would be false beside the sum of both accounts.
        for column, cell in enumerate(whole.grid.rows[first.row]):
            changed[second.row, column] = BLANK
            if first.account in cell.text:
                changed[first.row, column] = BLANK
        changed[first.row, columns["lead"]] = text_cell(label)
        changed |= {(first.row, columns[role]): text_cell(f"{amount:f}") for role, amount in sums.items()}
    return whole._replace(grid=whole.grid.with_cells(changed), is_added_up=True)
