"""Finds the account of each amount where accounts share 收入 and 支出, but each has a balance column."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from itertools import product

from generator.core.values.table import ZERO
from generator.read.formats.cells.amounts import is_nothing
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.row_kinds import total_word

_SIGNS = {"income": 1, "expense": -1}


def owners_of_amounts(
    sheet: AccountSheet, sides: Mapping[str, int], balances: Mapping[str, int]
) -> dict[tuple[int, int], str] | None:
    """Return the account of each amount by row and column, or None unless the balances prove every one.

    ``sides`` are the columns of income and expense, and ``balances`` the column of each account. A correct
    total of all accounts belongs to none of them, and is not in the result.
    """
    owners: dict[tuple[int, int], str] = {}
    before: dict[str, Decimal] = {}
    sums = dict.fromkeys(sides, ZERO)
    for row in sheet.table.rows:
        figures = _figures(sheet, row, sides)
        stated = _figures(sheet, row, balances)
        if figures is None or stated is None:
            return None
        amounts = {side: amount for side, amount in figures.items() if amount}
        # An empty balance is unchanged from the row above.
        after = before | stated
        is_total = total_word(sheet.grid.rows[row]) and amounts.items() <= sums.items() and after == before
        if amounts and not is_total:
            accounts = _moved_accounts(amounts, before, after)
            if accounts is None:
                return None
            for side, account in zip(amounts, accounts, strict=True):
                owners[row, sides[side]] = account
                sums[side] += amounts[side]
        # A balance must not change in a row without an entry.
        elif not before.items() <= after.items():
            return None
        before = after
    return owners


def _figures(sheet: AccountSheet, row: int, columns: Mapping[str, int]) -> dict[str, Decimal] | None:
    """Return the numbers in a row's ``columns``, or None if one of the cells is unreadable."""
    figures = {}
    for name, column in columns.items():
        cell = sheet.grid.rows[row][column]
        if (figure := figure_in(cell)) is not None:
            figures[name] = figure
        elif not cell.is_blank and not is_nothing(cell.text):
            return None
    return figures


def _moved_accounts(
    amounts: Mapping[str, Decimal], before: Mapping[str, Decimal], after: Mapping[str, Decimal]
) -> tuple[str, ...] | None:
    """Return an account for each amount, if only one choice turns the balances ``before`` into ``after``."""
    fitting = []
    for accounts in product(before, repeat=len(amounts)):
        balances = dict(before)
        for side, account in zip(amounts, accounts, strict=True):
            balances[account] += _SIGNS[side] * amounts[side]
        if balances == after:
            fitting.append(accounts)
    return fitting[0] if len(fitting) == 1 else None
