"""Proves the plain reading of a ledger, so that the search for other readings can be skipped.

In the plain reading, the rows that are labelled as balances and totals are just that, and every other row is
an entry. A *line* is a sheet row with figures, and ``facts`` holds what is known of the whole table.

The result must be what the search would find. A new rule that lets the search give a role to a dated and
described row therefore needs a condition here.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from itertools import accumulate
from typing import NamedTuple

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts
from generator.read.grids.sums.balance_chain import BalanceChain
from generator.read.grids.sums.check_totals import CheckedTotals, check_totals
from generator.read.grids.sums.closing_balances import possible_closings, reconciled_closings
from generator.read.grids.sums.final_receipts import MOST_ACCOUNTS
from generator.read.grids.sums.worded_roles import Roles, stated_roles


class PlainReading(NamedTuple):
    """The roles of the rows that are not entries, with the totals and closing balances, which all agree."""

    roles: Roles
    totals: CheckedTotals
    reconciled: set[FigureLine | Decimal]


def proved_plain_reading(
    lines: Sequence[FigureLine], facts: TableFacts, chain: BalanceChain
) -> PlainReading | None:
    """Return the plain reading of a ledger, or None if other readings have to be searched for.

    No entry may look like a total or a balance, and every stated figure must agree with the entries. Those
    figures must also prove each entry, as a closing balance or a running balance does.
    """
    if facts.sides is None or not facts.is_searched:
        return None
    roles = stated_roles(lines, facts, chain)
    entries = [line for line in lines if line not in roles]
    if Role.PART in roles.values() or not _look_like_entries(entries, roles, facts, chain):
        return None

    net = sum((line.flow for line in entries), Decimal(0))
    # If money in equals money out, the balances agree whether or not the totals were counted as entries.
    if not net:
        return None
    closings = possible_closings(roles, facts, net)
    if _may_end_with_balance(entries, closings):
        return None

    reconciled = reconciled_closings(roles, facts, closings)
    closing_rows = (line for line, role in roles.items() if role is Role.CLOSING)
    if not reconciled.issuperset((*closing_rows, *facts.stated_closings)):
        return None
    if not reconciled and not chain.moving.issuperset(entries):
        return None

    totals = check_totals(lines, roles, facts)
    return None if totals.missed else PlainReading(roles, totals, reconciled)


def _look_like_entries(
    entries: Sequence[FigureLine], roles: Roles, facts: TableFacts, chain: BalanceChain
) -> bool:
    """Return whether each row is complete, and has neither the words nor the amount of a summary row."""
    labels = {line.label for line in roles}
    openings = facts.known_openings
    for line in entries:
        if line.hint or line.is_summary or line.label in labels:
            return False
        if not line.day or line.is_bare or line.lacks_mark:
            return False
        has_both_sides = len(line.amounts) > 1 and all(line.amounts.values())
        if has_both_sides or not line.flow:
            return False
        if openings and line.sole_figure in openings:
            return False
    return chain.still.isdisjoint(entries)


def _may_end_with_balance(entries: Sequence[FigureLine], closings: Sequence[Decimal]) -> bool:
    """Return whether the last entries equal the balance before them, and so may be that balance."""
    last_flows = (line.flow for line in reversed(entries[-MOST_ACCOUNTS:]))
    return any(2 * amount in closings for amount in accumulate(last_flows))
