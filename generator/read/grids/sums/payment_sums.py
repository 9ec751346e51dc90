"""Tests on a column of amounts, which the full table reader and the fast path for canonical files share."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

# One amount often equals one other, so a sum takes two.
_MIN_TERMS = 2
# The most rows into which an entry is assumed to be split.
MOST_PARTS = 30


def is_sum_of_others(amounts: Sequence[Decimal]) -> bool:
    """Return whether one of ``amounts`` is the sum of all the others."""
    return len(amounts) > _MIN_TERMS and 2 * max(amounts) == sum(amounts)


def outweighs_others(amounts: Sequence[Decimal]) -> bool:
    """Return whether the last of ``amounts`` could include the largest of the others, and half their sum."""
    others = amounts[:-1]
    if len(others) < _MIN_TERMS:
        return False
    return amounts[-1] >= max(others) + min(others) and 2 * amounts[-1] >= sum(others)
