"""Uses a ledger's running balance to classify rows: only a transaction changes the balance.

A *line* is a sheet row with figures; its ``flow`` is income minus expense, and ``worded`` is the role that
its label states, if any. ``facts`` holds what is known of the whole table.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import pairwise

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts

_ZERO = Decimal(0)


@dataclass(slots=True)
class BalanceChain:
    """The rows that change the running balance by their amount, and those that leave it unchanged."""

    moving: set[FigureLine] = field(default_factory=set)
    still: set[FigureLine] = field(default_factory=set)


def follow_balances(lines: Sequence[FigureLine], facts: TableFacts, sign: int = 1) -> BalanceChain:
    """Work out which rows change the running balance.

    ``lines`` must be oldest first. A ``sign`` of -1 swaps income and expense.
    """
    chain = BalanceChain()
    if all(line.balance is None for line in lines):
        return chain
    first = facts.known_openings
    before: dict[tuple[str, ...], tuple[Decimal, ...]] = {}
    pending: dict[tuple[str, ...], list[FigureLine]] = {}
    previous: dict[tuple[str, ...], tuple[FigureLine, tuple[Decimal, ...]]] = {}
    for line in lines:
        if line.worded is Role.OPENING and line.sole_figure is not None:
            before[line.series] = (line.sole_figure,)
        if line.worded not in (None, Role.ENTRY):
            continue
        others = pending.setdefault(line.series, [])
        if line.balance is None:
            others.append(line)
            continue
        balances = before.get(line.series, first)
        if not _check_line(line, others, balances, sign, chain) and line.series in previous:
            # The previous row may be a total above its rows, showing the closing balance. Retry from the
            # balance before that row.
            previous_line, earlier = previous[line.series]
            if previous_line.flow and not others and _check_line(line, others, earlier, sign, chain):
                chain.moving.discard(previous_line)
                chain.still.add(previous_line)
        previous[line.series] = (line, balances)
        before[line.series] = (line.balance,)
        pending[line.series] = []
    return chain


def _check_line(
    line: FigureLine, others: list[FigureLine], balances: Sequence[Decimal], sign: int, chain: BalanceChain
) -> bool:
    """Record in ``chain`` which rows explain the balance of ``line``. Return False if none do.

    ``others`` are the preceding rows without a balance, and ``balances`` the possible balances before them.
    """
    changes = {sign * ((line.balance or _ZERO) - balance) for balance in balances}
    flow = sum((other.flow for other in others), _ZERO)
    are_others_incomplete = all(other.is_bare or other.lacks_mark for other in others)
    if flow + line.flow in changes:
        chain.moving.update(member for member in (*others, line) if member.flow)
    elif line.flow in changes and are_others_incomplete and not line.is_bare:
        chain.moving.add(line)
        chain.still.update(others)
    elif flow in changes:
        chain.moving.update(others)
        chain.still.add(line)
    else:
        return False
    return True


def runs_backwards(lines: Sequence[FigureLine], facts: TableFacts, vouchers: Sequence[str]) -> bool:
    """Return whether a ledger is sorted newest first, judging by balances, then voucher numbers and dates."""
    days = [line.day for line in lines if line.day and line.worded is None and line.flow]
    if not days or days[0] < days[-1]:
        return False
    forwards, backwards = (
        max(len(follow_balances(order, facts, sign).moving) for sign in (1, -1))
        for order in (lines, lines[::-1])
    )
    if forwards != backwards:
        return backwards > forwards
    # Compare the lengths first, so that voucher 9 comes before voucher 10.
    voucher_keys = ((len(voucher), voucher) for voucher in vouchers)
    if len(vouchers) > 2 and all(above < below for above, below in pairwise(voucher_keys)):
        return False
    is_numbered_down = days[0] > days[-1] and all(first >= other for first, other in pairwise(days))
    # Just two descending dates may be a typo, and an opening balance at the top means oldest first.
    return is_numbered_down and len(set(days)) > 2 and lines[0].worded is not Role.OPENING
