"""Flags the last rows of a ledger that add up most of their column, as a total does that was not updated.

A *line* is a sheet row with figures, and an *entry* a line that is counted as a receipt or a payment.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate

from generator.read.grids.row_data.figure_line import FigureLine, Likeness
from generator.read.grids.sums.line_search import LineSearch

# One amount often equals one other, so a sum takes two.
_MIN_TERMS = 2
# Multiples of this amount often add up by chance.
_ROUND_AMOUNT = 50


def stale_totals(search: LineSearch) -> Iterator[FigureLine]:
    """Yield each final entry that may be an outdated total of the money in or the money out."""
    if not (search.facts.sides and search.facts.is_searched):
        return
    for block in search.blocks:
        entries = [line for line in block if line not in search.roles and line.flow]
        for line in _final_entries(entries):
            if line not in search.unsettled or line.is_recalled or line.likeness is Likeness.CELLS:
                continue
            others = [other for other in entries if other is not line and other.flow * line.flow > 0]
            if _is_stale_total(line, others, search.facts.last_day):
                yield line


def _final_entries(entries: Sequence[FigureLine]) -> Sequence[FigureLine]:
    """Return the last entry, with the entry before it if the two could be the totals of both sides."""
    if len(entries) < 2:
        return ()
    before, last = entries[-2:]
    is_pair = before.day == last.day and before.flow * last.flow < 0
    return (before, last) if is_pair else (last,)


def _is_stale_total(line: FigureLine, others: Sequence[FigureLine], last_day: str) -> bool:
    """Return whether a row adds up most of the ``others``, with two signs that this is not by chance."""
    figure = abs(line.flow)
    terms = _count_terms(figure, [abs(other.flow) for other in others])
    if terms < _MIN_TERMS or 2 * terms < len(others) or any(other.label == line.label for other in others):
        return False
    signs = (figure % _ROUND_AMOUNT != 0, terms > _MIN_TERMS, line.day in ("", last_day), not line.likeness)
    return sum(signs) > 1


def _count_terms(figure: Decimal, amounts: Sequence[Decimal]) -> int:
    """Return how many ``amounts`` add up to ``figure``: all but one or two, or the first ones; else 0."""
    gap = sum(amounts) - figure
    counts = Counter(amounts)
    if gap in counts:
        return len(amounts) - 1
    # Two amounts make up the gap. If each is half of it, that amount must occur twice.
    if any(counts[gap - amount] > (2 * amount == gap) for amount in counts):
        return len(amounts) - 2
    # The sum of all amounts is not stale, and the search for totals has already judged such a row.
    first_sums = enumerate(accumulate(amounts[:-1]), 1)
    return next((count for count, total in first_sums if total == figure), 0)
