"""Finds how a list rounds its payments: offices pay quantity times rate to 0.01, 0.1 or 1 yuan."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Context, Decimal

_CENT = Decimal("0.01")
_STEPS = (_CENT, Decimal("0.1"), Decimal(1))
# This precision keeps a product exact for any numbers that the column parsers accept.
EXACT = Context(prec=100)


def rounded(product: Decimal, step: Decimal) -> Decimal:
    """Return ``product`` rounded half up to ``step``."""
    return product.quantize(step, ROUND_HALF_UP, EXACT)


def payment_step(payments: Sequence[tuple[Decimal, Decimal]]) -> Decimal:
    """Return the finest step that explains the most pairs of an exact product and the amount paid.

    One correct amount with finer digits shows that the list does not round to a coarser step.
    """
    best = _CENT
    explained: set[int] = set()
    for step in _STEPS:
        fitting = {row for row, (product, paid) in enumerate(payments) if rounded(product, step) == paid}
        if fitting > explained:
            best = step
            explained = fitting
    return best
