"""Reads the money that a statement or a balance sheet closes with, and compares it with accounts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from generator.check.arithmetic.balances import known_flows
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.village_balance import balance_on
from generator.check.cross_checks.village_books import LEDGER
from generator.core.values.book_kinds import standard_name
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, known_sum
from generator.subjects.finance.village_balance import AccountBalance, by_entity

ByEntity = Mapping[str, Decimal | None]


def stated_in(record: Resource) -> ByEntity:
    """Return the money that a statement or balance sheet closes with, by accounting entity."""
    if not record.item.has_check(CrossTotal) or any(finding.is_error for finding in record.findings):
        return {}
    if record.item.ledger:
        # Without an opening balance, 结余 may only mean the period's income minus its expenses.
        if not any(flow.is_declared or flow.opening for flow in known_flows(record)):
            return {}
        return by_entity(balance_on(record.period.end, [record]).listed)
    for rule in record.item.rules(CrossTotal):
        is_all_money = rule.item == LEDGER and rule.other_series and not (rule.where or rule.other_where)
        if is_all_money and record.item.is_document and not rule.part and len(rule.by) == 1:
            return dict(zip(record.table.column(rule.by[0]), record.table.column(rule.of), strict=True))
    return {}


def _by_kind(accounts: Sequence[AccountBalance]) -> ByEntity:
    """Return the money of each kind of owner, since a statement has one figure for all groups."""
    sums: dict[str, Decimal | None] = {}
    for owner, amount in by_entity(accounts).items():
        kind = standard_name("entity", owner) or owner
        sums[kind] = known_sum((sums.get(kind, ZERO), amount))
    return sums


def differences(stated: ByEntity, accounts: Sequence[AccountBalance]) -> list[tuple[Decimal, Decimal]]:
    """Return each pair of a stated and a booked balance that should be equal and are not."""
    if not accounts:
        return []
    booked = _by_kind(accounts)
    unnamed = {"", *accounts[0].source.item.schema.unnamed_book}
    if unnamed.isdisjoint({*stated, *booked}):
        pairs = [(amount, booked.get(entity)) for entity, amount in stated.items()]
    elif set(stated.values()).isdisjoint(booked.values()):
        pairs = [(known_sum(stated.values()), known_sum(booked.values()))]
    else:
        # The table that names no entity agrees with one entity of the other table.
        pairs = []
    known = [(amount, balance) for amount, balance in pairs if amount is not None and balance is not None]
    return [(amount, balance) for amount, balance in known if amount != balance]
