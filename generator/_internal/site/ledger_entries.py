"""What a ledger earned and spent, entry by entry, and which entries took back which."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.model.resource import Resource
from generator._internal.subjects.finance.citations import VOUCHER
from generator._internal.subjects.finance.net_entries import net_entries
from generator._internal.subjects.finance.rows import LedgerEntry, Row

# A ledger's path, and the index of a row.
Place = tuple[str, int]


class Refund(NamedTuple):
    """The entry at ``place`` took ``amount`` off the one at ``of`` or, unless ``is_sure``, one like it."""

    place: Place
    of: Place
    amount: Decimal
    is_sure: bool


def entries_of(
    resource: Resource, factor: Decimal | int = 1, *, with_passing: bool = False
) -> list[LedgerEntry]:
    """Return a ledger's entries times ``factor``, without transfers or remarks.

    Money of a nature, such as a loan, is included only ``with_passing``.
    """
    table = resource.table
    check = resource.item.check(RunningBalance) or RunningBalance()
    incomes, expenses, days, labels, entities, categories = (
        table.values.get(table.schema.name_of(role) or "", [None] * len(table))
        for role in ("income", "expense", "date", "lead", "entity", "category")
    )
    moves = check.transfer_rows(table)
    natures = () if with_passing else resource.item.natures
    return [
        LedgerEntry(
            Row(resource, table, row),
            days[row] or resource.period.end,
            factor * amount,
            is_income,
            entities[row] or "",
            "",
            categories[row] or "",
            labels[row] or "",
            "",
        )
        for is_income, amounts in ((True, incomes), (False, expenses))
        for row, amount in enumerate(amounts)
        if amount and not moves[row] and categories[row] not in natures
    ]


def refunds_in(entries: Sequence[LedgerEntry]) -> list[Refund]:
    """Return what the flags' netting finds among ``entries``."""
    taken = [(entry, one) for entry in net_entries(entries) for one in entry.row.reversals]
    days: dict[object, list[date]] = {}
    if taken:
        for entry in entries:
            days.setdefault(_kind_of(entry), []).append(entry.day)
    return [
        Refund(
            (one.row.resource.path, one.row.index),
            (entry.row.resource.path, entry.row.index),
            one.amount,
            VOUCHER in one.row.role("link")
            or sum(day <= one.day for day in days.get(_kind_of(entry), ())) == 1,
        )
        for entry, one in taken
    ]


def _kind_of(entry: LedgerEntry) -> object:
    return entry.booked, entry.is_income, entry.entity, entry.category
