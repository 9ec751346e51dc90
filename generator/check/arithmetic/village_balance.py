"""Gives the balances that one item's tables list, whether they are ledgers or statements.

A village's balance also includes its idle books. That one comes from ``Ledger.balances``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date

from generator.check.arithmetic.balances import balance_check, flows_of
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.subjects.finance.village_balance import (
    AccountBalance,
    VillageBalance,
    accounts_in,
    follow_accounts,
)


def balance_on(day: date, tables: Iterable[Resource]) -> VillageBalance:
    """Return the balance at the end of ``day`` by one item's ``tables``; empty if no period ends then."""
    balances = (balance for period, balance in closing_balances(tables) if period.end == day)
    return next(balances, VillageBalance())


def closing_balances(tables: Iterable[Resource]) -> Iterator[tuple[Period, VillageBalance]]:
    """Yield each period of one item's ``tables``, oldest first, with the balance at its end."""
    return follow_accounts((table, _listed_in(table)) for table in tables)


def _listed_in(table: Resource) -> list[AccountBalance]:
    check = balance_check(table.item)
    return accounts_in(table, check.by if check else (), flows_of(table))
