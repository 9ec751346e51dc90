"""A village's ledger: its entries over any number of files, and what cancels them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cached_property
from operator import attrgetter

from generator._internal.model.resource import Resource
from generator._internal.subjects.finance.ledger_file import LedgerFile
from generator._internal.subjects.finance.net_entries import net_entries
from generator._internal.subjects.finance.refunds import refunds_in
from generator._internal.subjects.finance.rows import LedgerEntry

_DAY = attrgetter("day")


class Ledger:
    """Some files of one item, oldest first. Only a reversal in these files cancels an entry.

    ``files`` are by path. Each is read once, when its entries are first needed. Amounts are in their unit.
    """

    def __init__(self, resources: Iterable[Resource]) -> None:
        self.files = {resource.path: LedgerFile(resource) for resource in resources}

    @cached_property
    def entries(self) -> Sequence[LedgerEntry]:
        """Return the entries as written, in date order, without opening balances and transfers."""
        return sorted([entry for file in self.files.values() for entry in file.entries], key=_DAY)

    @cached_property
    def transfers(self) -> Sequence[LedgerEntry]:
        """Return the transfers between accounts in date order."""
        return sorted([entry for file in self.files.values() for entry in file.transfers], key=_DAY)

    @cached_property
    def net_entries(self) -> Sequence[LedgerEntry]:
        """Return the entries in date order, net of reversals and refunds. A cancelled one has amount 0."""
        return net_entries(self.entries)

    @cached_property
    def payments(self) -> Sequence[LedgerEntry]:
        """Return the payments in date order, net of reversals, without those that were cancelled."""
        return [entry for entry in self.net_entries if entry.amount > 0 and not entry.is_income]

    @cached_property
    def incomes(self) -> Sequence[LedgerEntry]:
        """Return the incomes in date order, net of reversals, without those that were cancelled."""
        return [entry for entry in self.net_entries if entry.amount > 0 and entry.is_income]

    def largest_payments(self) -> dict[str, LedgerEntry]:
        """Return each owner's largest expense, other than those that were cancelled."""
        counted = [entry for file in self.files.values() for entry in file.counted(with_passing=False)]
        paid = [entry for entry in counted if not entry.is_income]
        left = {(entry.row.resource.path, entry.row.index): entry.amount for entry in paid}
        for refund in refunds_in(paid):
            if refund.is_sure:
                left[refund.of] -= refund.amount
        largest: dict[str, LedgerEntry] = {}
        for entry, rest in zip(paid, left.values(), strict=True):
            if rest > 0 and (entry.owner not in largest or entry.amount > largest[entry.owner].amount):
                largest[entry.owner] = entry
        return largest
