"""The rates of a plan's groups, and whether the rate in its header is only their average.

A plan says how money is shared out, such as a dividend for each share. Its groups are villagers' groups.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.core.language import _
from generator.core.values.item import GroupRates
from generator.core.values.resource import Resource


def group_rates(
    resource: Resource, rule: GroupRates, common: Decimal
) -> Iterator[tuple[str, Decimal | None]]:
    """Yield each group's rate. One that states none has the ``common`` rate only if its sum proves that."""
    table = resource.parts.get(rule.part)
    if table is None:
        return
    for row in table.records():
        is_common = row[rule.shares] is not None and row[rule.shares] * common == row[rule.amount]
        rate = row[rule.rate]
        if rate is None and is_common:
            rate = common
        yield str(row[rule.name] or ""), rate


def group_average(resource: Resource, rule: GroupRates, group: str) -> Decimal | None:
    """Return a group's sum divided by its shares, if both are published and that gives whole fen."""
    table = resource.parts.get(rule.part)
    if table is None:
        return None
    rows = [row for row in table.records() if row[rule.name] == group]
    if len(rows) != 1 or not rows[0][rule.shares] or rows[0][rule.amount] is None:
        return None
    average = Decimal(rows[0][rule.amount]) / rows[0][rule.shares]
    return average if average == round(average, 2) else None


def averaged_column(resource: Resource) -> str:
    """Return the column of a plan's rate if its groups get other rates, else ""."""
    rule = resource.item.entitlement
    if rule is None or rule.groups is None:
        return ""
    rates = [rate for rate in resource.table.column(rule.rate) if rate is not None]
    differs = any(
        group_rate != rate
        for rate in rates
        for _group, group_rate in group_rates(resource, rule.groups, rate)
    )
    return rule.rate if differs else ""


def as_average(text: str) -> str:
    """Return a text that ends in a plan's rate, with the warning that the rate is only an average."""
    return _("{text} (an average; the groups differ)").format(text=text)
