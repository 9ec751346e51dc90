"""Computes the running balance of one account. Readers, checks, pages and comparisons all use this.

``net_amounts`` are each row's money in minus its money out. ``stated`` are the balances that the rows state,
with None for an empty cell.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal


def computed_balances(
    net_amounts: Sequence[Decimal], stated: Sequence[Decimal | None], opening: Decimal | None
) -> list[Decimal | None]:
    """Return the balance that each row should have: the previous row's balance plus its own net amount.

    A stated balance is what the next row builds on, even if it is wrong, so one mistake shows only once.
    """
    balances = []
    previous = opening
    for net_amount, stated_balance in zip(net_amounts, stated, strict=True):
        computed = None if previous is None else previous + net_amount
        balances.append(computed)
        previous = computed if stated_balance is None else stated_balance
    return balances


def implied_opening(net_amounts: Sequence[Decimal], stated: Sequence[Decimal | None]) -> Decimal | None:
    """Return the opening balance that follows from the first stated balance; None if no row states one."""
    moved = Decimal(0)
    for net_amount, stated_balance in zip(net_amounts, stated, strict=True):
        moved += net_amount
        if stated_balance is not None:
            return stated_balance - moved
    return None


def filled_balances(
    net_amounts: Sequence[Decimal], stated: Sequence[Decimal | None], carried: Decimal | None = None
) -> list[Decimal | None]:
    """Return each row's stated balance, or else its computed one.

    The balance ``carried`` from the previous period is used only if no row states a balance. If that is
    unknown too, every balance is None.
    """
    opening = implied_opening(net_amounts, stated)
    if opening is None:
        opening = carried
    computed = computed_balances(net_amounts, stated, opening)
    return [
        derived if written is None else written for written, derived in zip(stated, computed, strict=True)
    ]
