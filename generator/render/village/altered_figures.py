"""Detects whether a custom template hides or changes a figure that the built-in page shows for a record."""

from __future__ import annotations

import re
from collections import Counter
from decimal import Decimal
from html import unescape

from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData
from generator.subjects.finance.totals import EntityTotals

_TAG = re.compile("<[^>]*>")
_NUMBER = re.compile(r"[0-9]+(?:,[0-9]{3})*(?:\.[0-9]+)?")


def alters_figures(village_data: VillageData, resource: Resource, stock_html: str, custom_html: str) -> bool:
    """Return whether the custom page lacks one of the record's figures, or has another number in its place.

    A page may print a figure twice, such as a total that is also a cell. Leaving out one of the two is a
    matter of layout, unless the page also has a number that the built-in page lacks.
    """
    stock = _numbers(stock_html)
    custom = _numbers(custom_html)
    # The record's figures that the custom page prints less often than the built-in page does.
    reduced = (stock - custom).keys() & _figures(village_data, resource)
    if any(figure not in custom for figure in reduced):
        return True
    return bool(reduced and custom - stock)


def _numbers(html: str) -> Counter[Decimal]:
    # The space keeps the numbers of neighbouring cells apart.
    text = unescape(_TAG.sub(" ", html))
    return Counter(Decimal(number.replace(",", "")) for number in _NUMBER.findall(text))


def _figures(village_data: VillageData, resource: Resource) -> set[Decimal]:
    """Return the numbers in a record's cells, the sums of its columns, and a ledger's totals and balances."""
    figures: list[Decimal | int | None] = []
    for table in (resource.table, *resource.parts.values()):
        for column in table.values.values():
            numbers = [value for value in column if isinstance(value, Decimal | int)]
            figures += (*numbers, sum(numbers))
    if summary := village_data.summaries.get(resource.path):
        totals = [_totals(account) for account in summary.accounts]
        for of_accounts in zip(*totals, strict=True):
            figures += (*of_accounts, sum(filter(None, of_accounts)))
    return {abs(Decimal(figure)) for figure in figures if figure}


def _totals(account: EntityTotals) -> tuple[Decimal | None, ...]:
    flows = (account.income, account.expense, account.money_in, account.money_out)
    return account.opening, *flows, account.closing
