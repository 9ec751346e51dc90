"""Decides by arithmetic whether a dated row that is only called Income or Expenses may be a total."""

from __future__ import annotations

from calendar import monthrange
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from itertools import accumulate

from generator.read.formats.cells.row_words import Role, names_only_a_side
from generator.read.grids.row_data.figure_line import FigureLine
from generator.read.grids.sums.find_balances import is_about

_ZERO = Decimal(0)


def clear_side_hints(lines: Sequence[FigureLine]) -> None:
    """Treat such a row like any other, unless its amount or place is that of a total."""
    candidates = [line for line in lines if line.hint and line.day and names_only_a_side(line.label)]
    if not candidates:
        return
    entries = [line for line in lines if line.flow and not (line.hint or line.worded)]
    by_month = defaultdict[str, list[FigureLine]](list)
    for entry in entries:
        by_month[entry.day[:7]].append(entry)
    openings = [line.sole_figure or _ZERO for line in lines if Role.OPENING in (line.worded, line.hint)]
    closing = sum(openings, _ZERO) + sum(entry.flow for entry in entries)
    for line in candidates:
        month = by_month[line.day[:7]]
        if line.flow and not (_repeats_a_sum(line, entries) or _closes(line, month, closing)):
            line.hint = None


def _repeats_a_sum(line: FigureLine, entries: Sequence[FigureLine]) -> bool:
    """Return whether a row equals several entries next to it, or one entry of its own day."""
    same_side = [entry for entry in entries if entry.column == line.column and entry.flow * line.flow > 0]
    with_refunds = [entry for entry in entries if entry.column == line.column]
    for column in (same_side, with_refunds):
        above = [entry for entry in reversed(column) if entry.row < line.row]
        below = [entry for entry in column if entry.row > line.row]
        for run in filter(None, (above, below)):
            sums = list(accumulate(entry.flow for entry in run))
            if line.flow in (sums if run[0].day == line.day else sums[1:]):
                return True
    return False


def _closes(line: FigureLine, month: Sequence[FigureLine], closing: Decimal) -> bool:
    """Return whether a row ends its month, and may be their total or balance, even mistyped."""
    if not month or any(entry.day > line.day for entry in month):
        return False
    day = date.fromisoformat(line.day)
    if day.day == monthrange(day.year, day.month)[1]:
        return True
    received = [entry.flow for entry in month if entry.flow > 0]
    paid = [-entry.flow for entry in month if entry.flow < 0]
    amount = abs(line.flow)
    # A sheet may write both of its totals in one column.
    if amount in (sum(received), sum(paid)):
        return True
    same_side = received if line.flow > 0 else paid
    return is_about(amount, [sum(same_side, _ZERO), abs(closing)])
