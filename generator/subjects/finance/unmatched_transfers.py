"""Finds the transfers that left one account and reached none, or the other way round.

A transfer has two "halves": the payment from one account, and the receipt in another.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry

# Transfers that were made within a few days of each other, in date order.
Run = Sequence[LedgerEntry]

# The bank may book its half of a transfer after a weekend, and a clerk may book hers weeks later.
IN_TRANSIT = timedelta(days=3)
BOOKED_LATE = timedelta(days=31)


def transfers_without_half(transfers: Sequence[LedgerEntry]) -> list[Run]:
    """Return the runs of transfers whose other half is in none of the books, even weeks later."""
    # Close halves pair first, because a village may withdraw the same amount every month.
    left = [entry for run in unmatched_runs(transfers, IN_TRANSIT) for entry in run]
    return unmatched_runs(left, BOOKED_LATE)


def unmatched_runs(transfers: Sequence[LedgerEntry], near: timedelta) -> list[Run]:
    """Return the runs of transfers that do not cancel out within ``near``."""
    return [run for run in _runs(_without_pairs(transfers, near), near) if not _cancels(run)]


def days_of_other_half(run: Run, near: timedelta) -> tuple[date, date]:
    """Return when the missing half is expected: after money that left, and before money that arrived."""
    start = run[0].day - near if inflow(run) > 0 else run[0].day
    return start, start + near


def inflow(run: Run) -> Decimal:
    """Return the money that arrived, less the money that left."""
    return sum((entry.amount if entry.is_income else -entry.amount for entry in run), ZERO)


def _cancels(run: Run) -> bool:
    """Return whether as much arrived as left, and was not merely put back on a later day."""
    accounts = {(entry.row.resource.slug, entry.book) for entry in run}
    days = {entry.day for entry in run}
    if inflow(run):
        return False
    return len(accounts) > 1 or len(days) == 1 or any(entry.amount < 0 for entry in run)


def _without_pairs(transfers: Run, near: timedelta) -> list[LedgerEntry]:
    """Return the transfers by day, less those that one of the same amount completes or reverses."""
    waiting = dict[Decimal, list[LedgerEntry]]()
    paired = set[LedgerEntry]()
    for entry in transfers:
        others = waiting.get(-inflow([entry]))
        if (
            others
            and _cancels([others[-1], entry])
            and (entry.amount < 0 or entry.day - others[-1].day <= near)
        ):
            paired |= {others.pop(), entry}
        else:
            waiting.setdefault(inflow([entry]), []).append(entry)
    return [entry for entry in transfers if entry not in paired]


def _runs(entries: Run, near: timedelta) -> list[list[LedgerEntry]]:
    """Return the entries in runs that each lie within ``near``, and end as soon as they cancel."""
    runs: list[list[LedgerEntry]] = []
    net = ZERO
    for entry in entries:
        if not net or entry.day - runs[-1][0].day > near:
            runs.append([])
            net = ZERO
        runs[-1].append(entry)
        net += inflow([entry])
    return runs
