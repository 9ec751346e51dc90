"""Finds the last receipts of a ledger that together equal its balance, and so may be that balance.

A clerk without a balance column writes the closing balance under income, often in one row for cash and one
for the bank. Reading those rows as receipts would double the village's money.
"""

from __future__ import annotations

from decimal import Decimal

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import FigureLine
from generator.read.grids.sums.line_search import LineSearch

MOST_ACCOUNTS = 4
_ROUND_AMOUNT = 100


def receipts_like_closing(search: LineSearch) -> list[FigureLine]:
    """Return the last receipts if they add up to the balance before them, and chance is unlikely.

    A payment may well empty the account, but a receipt has no reason to equal what earlier payments left.
    """
    entries = [line for line in search.lines if line not in search.roles and line.flow]
    if len(entries) < 3 or not any(line.flow < 0 for line in entries):
        return []
    net = search.net()
    for count in range(1, MOST_ACCOUNTS + 1):
        last = entries[-count:]
        if not all(_may_be_balance(line) and line.day == last[0].day for line in last):
            break
        amount = sum((line.flow for line in last), Decimal(0))
        if amount in search.closings(net - amount) and _is_beyond_chance(search, last, amount):
            return last
    return []


def _may_be_balance(line: FigureLine) -> bool:
    is_stated_entry = line.worded or (line.is_settled and not line.has_own_category)
    return line.flow > 0 and line.balance is None and not is_stated_entry


def _is_beyond_chance(search: LineSearch, last: list[FigureLine], amount: Decimal) -> bool:
    if any(abs(line.sole_figure or 0) == amount for line in search.lines if line not in last):
        return False
    is_hinted = any(line.hint in (Role.CLOSING, Role.BALANCE) for line in last)
    # Two of three signs are needed: a label like a balance, the period's last day, an amount that is not
    # round.
    signs = (is_hinted, last[0].day == search.facts.last_day, amount % _ROUND_AMOUNT != 0)
    return sum(signs) > 1
