"""Tests whether an amount adds up others. The full table reader and the fast path share this arithmetic."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from enum import IntEnum
from itertools import accumulate
from math import gcd

# The most rows into which an entry is assumed to be split.
MOST_PARTS = 30
# One amount often equals one other, so a sum takes two.
_MIN_TERMS = 2
# 500 + 300 = 800 is only 8 steps of 100. A sum is beyond chance with more steps than this for each row.
_STEPS_PER_ROW = 6
# An amount is near a sum if it differs by at most this fraction.
_NEAR = Decimal("0.05")


class Fit(IntEnum):
    """How well an amount fits as the total of others."""

    NONE = 0
    LOOSE = 1  # it adds up a few round amounts, or is nearly the sum
    EXACT = 2


def fit_as_total(figure: Decimal, amounts: Sequence[Decimal]) -> Fit:
    """Return how well ``figure`` fits as a total of ``amounts`` that may be outdated or mistyped."""
    if len(amounts) < _MIN_TERMS:
        return Fit.NONE
    terms = _terms_of(figure, amounts)
    if len(terms) >= max(_MIN_TERMS, len(amounts) / 2):
        step = gcd(*(int(100 * term) for term in terms))
        return Fit.EXACT if 100 * figure > _STEPS_PER_ROW * len(amounts) * step else Fit.LOOSE
    total = sum(amounts, Decimal(0))
    # Beside one dominant amount, any similar amount resembles the sum.
    if figure <= max(amounts) <= total:
        return Fit.NONE
    # One amount in a few dozen is near the sum of two others by chance.
    is_near = len(amounts) > _MIN_TERMS and abs(figure - total) <= _NEAR * total
    return Fit.LOOSE if is_near or _is_typo(figure, total) else Fit.NONE


def _terms_of(figure: Decimal, amounts: Sequence[Decimal]) -> Sequence[Decimal]:
    """Return the ``amounts`` that add up to ``figure``: the first ones, or all but one or two; else none."""
    for count, total in enumerate(accumulate(amounts), 1):
        if total == figure:
            return amounts[:count]
    gap = sum(amounts) - figure
    # No two amounts fill such a gap. Counting the amounts of a long list is slow.
    if gap > 2 * abs(max(amounts)):
        return ()
    counts = Counter(amounts)
    pairs = ([amount, gap - amount] for amount in counts if gap - amount in counts)
    for left_out in map(Counter, ([gap], *pairs)):
        if left_out <= counts:
            return list((counts - left_out).elements())
    return ()


def _is_typo(figure: Decimal, total: Decimal) -> bool:
    """Return whether ``figure`` is ``total`` with a digit too many or one wrong digit, as 2188 is of 1188.

    Another digit that is not zero must agree, because round amounts such as 500 and 200 always look alike.
    """
    typed, right = (f"{100 * amount:.0f}" for amount in (figure, total))
    if len(typed) != len(right):
        return any(typed[:index] + typed[index + 1 :] == right for index in range(len(typed)))
    agreeing = [digit for digit, other in zip(typed, right, strict=True) if digit == other]
    return len(agreeing) == len(right) - 1 and set(agreeing) != {"0"}


def rows_to_compare(amounts: Sequence[Decimal]) -> list[int]:
    """Return the rows of a list that may be its total: the last, the first if largest, or half the sum."""
    total = sum(amounts)
    largest = max(amounts, default=0)
    return [
        row
        for row, amount in enumerate(amounts)
        if row == len(amounts) - 1 or (amount == largest and (row == 0 or 2 * amount == total))
    ]
