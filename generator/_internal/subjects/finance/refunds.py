"""Lists which entries took back which, and whether each match is certain."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator._internal.subjects.finance.citations import VOUCHER
from generator._internal.subjects.finance.net_entries import has_reversals, net_entries
from generator._internal.subjects.finance.rows import LedgerEntry

# A ledger's path, and the index of a row.
Place = tuple[str, int]


class Refund(NamedTuple):
    """The entry at ``place`` took ``amount`` off the one at ``of`` or, unless ``is_sure``, one like it."""

    place: Place
    of: Place
    amount: Decimal
    is_sure: bool


def refunds_in(entries: Sequence[LedgerEntry]) -> list[Refund]:
    """Return what the flags' netting finds among ``entries``."""
    if not has_reversals(entries):
        return []
    entries = as_filed(entries)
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


def as_filed(entries: Sequence[LedgerEntry]) -> list[LedgerEntry]:
    """Return the entries as pages match them: by the village's own words, and without remarks."""
    return [replace(one, entity=one.owner, category=one.filed_as, remark="") for one in entries]
