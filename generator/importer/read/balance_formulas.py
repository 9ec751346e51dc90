"""Gives the running balances of a ledger that we wrote formulas, so that they follow a clerk's edits."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.item import DisclosureItem
from generator.read.formats.cells.amounts import is_plain_decimal
from generator.read.formats.cells.grid import Cell, Grid, Kind, cell_name


def with_balance_formulas(grid: Grid, item: DisclosureItem) -> Grid:
    """Return ``grid`` with each balance as the one before it plus income less expense.

    Its first row is the header. Anything but a ledger of ``item`` is returned as it is.
    """
    check = item.check(RunningBalance)
    header = [cell.text for cell in grid.rows[0]] if grid.rows else []
    names = [item.schema.name_of(role) or "" for role in ("balance", "income", "expense")]
    if check is None or not all(name and name in header for name in (*names, *check.by)):
        return grid
    balance, income, expense = map(header.index, names)
    by = [header.index(name) for name in check.by]
    # By account: its last stated balance, and the entries since.
    terms: dict[tuple[str, ...], str] = {}
    formulas = {}
    numbers = {}
    for row, cells in enumerate(grid.rows[1:], start=1):
        account = tuple(cells[column].text for column in by)
        text = cells[balance].text
        if account in terms:
            terms[account] += f"+{cell_name(row, income)}-{cell_name(row, expense)}"
        if is_plain_decimal(text):
            if account in terms:
                formulas[row, balance] = terms[account]
                numbers[row, balance] = Cell(Kind.NUMBER, text, number=Decimal(text))
            terms[account] = cell_name(row, balance)
    return replace(grid.with_cells(numbers), formulas=formulas)
