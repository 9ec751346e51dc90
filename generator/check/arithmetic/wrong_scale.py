"""Finds ledgers whose amounts were written in yuan on a form that says 万元 (10,000 yuan)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.check.arithmetic.balances import known_flows
from generator.check.figures import money
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource, publishable
from generator.core.values.table import ZERO

_SUSPECT_RATIO = 200
# An ordinary grant is hundreds of times the balance of an almost empty account. So a period in which less
# than this many yuan moved is never suspect.
_SUSPECT_AMOUNT = Decimal(1_000_000)


def implausible_scale(ledger: Resource, ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Yield an error if a file's unit makes its amounts hundreds of times the balance before them."""
    table = ledger.table
    if not table.money.unconfirmed_unit or ledger.is_held_back:
        return
    sides = (table.amounts(table.schema.name_of(role) or "") for role in ("income", "expense"))
    amount = max(sum(side, ZERO) for side in sides)
    balance = _balance_before(ledger, ledgers)
    if balance and amount >= max(_SUSPECT_AMOUNT, _SUSPECT_RATIO * abs(balance)):
        facts = {"unit": table.money.unconfirmed_unit, "amount": money(amount), "balance": money(balance)}
        yield Finding.of("unit-doubt", Place(ledger.path), **facts)


def _balance_before(ledger: Resource, ledgers: Sequence[Resource]) -> Decimal:
    """Return the last known closing balance of the same book, or else the ledger's own opening balance."""
    for other in reversed(publishable(ledgers)):
        is_earlier = other.slug == ledger.slug and other.period.end < ledger.period.start
        if is_earlier and (flows := known_flows(other)):
            return sum((flow.closing for flow in flows), ZERO)
    return sum((flow.opening for flow in known_flows(ledger)), ZERO)
