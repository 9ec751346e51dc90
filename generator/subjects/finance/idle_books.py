"""Decides which books keep their last balance in a period whose files leave them out.

A book is *idle*, and its balance is carried, as long as no record suggests that its money is now in another
book. Once one does, the book stays out of the total until a file lists it again. Leaving money out is the
safer mistake, because pages name what they omit.

For example, a fixed deposit that has no entries in May still counts in May's balance, unless another account
received about that sum. A "receipt" here is an entry of money in, and not a voucher.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.book_kinds import AccountKind, OwnerKind, account_kind, owner_identity
from generator.core.values.nature import Nature
from generator.core.values.period import Period
from generator.core.values.table import ZERO, known_sum
from generator.subjects.finance.books import MOST_INTEREST, Book, Owner
from generator.subjects.finance.continued_books import Account
from generator.subjects.finance.ledger_file import LedgerFile, kind_of
from generator.subjects.finance.rows import EntryKind, LedgerEntry
from generator.subjects.finance.unmatched_transfers import inflow, transfers_without_half
from generator.subjects.finance.village_balance import (
    AccountBalance,
    VillageBalance,
    groups_of,
    yuan_in,
)


class _Movement(NamedTuple):
    """An entry, and the 元 that it brought into its book. Money that left is negative."""

    entry: LedgerEntry
    yuan: Decimal


class IdleBooks:
    """The evidence in a ledger's ``files``, which are by path. ``transfers`` are theirs, in date order."""

    def __init__(self, files: Mapping[str, LedgerFile], transfers: Sequence[LedgerEntry]) -> None:
        self._files = files
        self._lone_transfers = {entry for run in transfers_without_half(transfers) for entry in run}
        self._by_period: dict[Period, list[LedgerFile]] = {}
        for file in files.values():
            self._by_period.setdefault(file.resource.period, []).append(file)

    def carry(
        self, balances: Mapping[Period, VillageBalance], unsure: Container[Period]
    ) -> Iterator[tuple[Period, VillageBalance]]:
        """Yield ``balances``, oldest first, with the idle books moved from ``omitted`` to ``carried``.

        No book is carried into an ``unsure`` period, or into one whose balance is unknown.
        """
        counted: set[Account] = set()
        for period, balance in balances.items():
            candidates = []
            if period not in unsure and balance.total is not None:
                candidates = [
                    account for account in balance.omitted if account.key in counted and _has_money(account)
                ]
            carried = [candidate for candidate in candidates if self._is_idle(candidate, period, balance)]
            counted = {account.key for account in (*balance.listed, *carried)}
            omitted = [account for account in balance.omitted if account.key not in counted]
            yield period, balance._replace(carried=carried, omitted=omitted)

    def _is_idle(self, account: AccountBalance, period: Period, balance: VillageBalance) -> bool:
        if _may_be_in_an_opening(account, balance):
            return False
        movements = list(self._movements_since(account, period))
        # Between unrelated owners, only the exact amount suggests that a book was handed over.
        if any(movement.yuan == account.yuan for movement in movements):
            return False
        owner = account.book.owner
        related = [movement for movement in movements if not _are_apart(owner, movement.entry.book.owner)]
        if any(self._may_involve(movement, account) for movement in related):
            return False
        receipts = [movement for movement in related if movement.yuan > 0]
        if not receipts:
            return True
        together = (group for group in groups_of(balance.omitted) if any(other is account for other in group))
        return not _may_have_emptied(receipts, {yuan_in(group) or ZERO for group in together})

    def _movements_since(self, account: AccountBalance, until: Period) -> Iterator[_Movement]:
        """Yield what moved in other books after the last entry of ``account``. Paired transfers are left out.

        The period that last lists the account counts too, because a clerk may book only the receiving side.
        """
        source = self._files[account.source.path]
        book = account.book
        days = (entry.day for entry in (*source.entries, *source.transfers) if entry.book == book)
        last_day = max(days, default=date.min)
        for period, files in self._by_period.items():
            if not account.source.period <= period <= until:
                continue
            for file in files:
                lone = (entry for entry in file.transfers if entry in self._lone_transfers)
                for entry in (*file.entries, *lone):
                    if period != account.source.period or entry.day > last_day:
                        yield _Movement(entry, inflow([entry]) * file.yuan_per_unit)

    def _may_involve(self, movement: _Movement, account: AccountBalance) -> bool:
        """Return whether an entry's category, amount or words suggest that ``account`` is its other side."""
        entry = movement.entry
        if entry.kind is EntryKind.TRANSFER:
            return True
        if movement.yuan < 0:
            return False
        if _recovers_own_money(entry, entry.filed_as):
            return True
        balance = account.yuan or ZERO
        # The book's money may have been entered together with other money.
        if entry.kind is not EntryKind.STANDARD and movement.yuan >= balance:
            return True
        interest = balance * MOST_INTEREST
        if movement.yuan > balance + interest:
            return False
        # The interest on a deposit names the deposit too, and is booked as income.
        if entry.kind is EntryKind.STANDARD and movement.yuan <= interest:
            return False
        return _names(entry.summary, account.book) or _is_worded_as_own_money(entry)


def _has_money(account: AccountBalance) -> bool:
    return account.closing is not None and account.closing > 0


def _are_apart(first: Owner, other: Owner) -> bool:
    """Return whether two owners keep separate money. A committee and a cooperative often share theirs."""
    if OwnerKind.GROUP not in (first.kind, other.kind) or OwnerKind.UNKNOWN in (first.kind, other.kind):
        return False
    # The standard word for a group stands for any of them.
    if first.kind is other.kind and OwnerKind.GROUP.value in (first.name, other.name):
        return False
    return owner_identity(first.name) != owner_identity(other.name)


def _may_be_in_an_opening(account: AccountBalance, balance: VillageBalance) -> bool:
    """Return whether a period opens with unexplained money that may have been that of ``account``."""
    if not balance.unexplained:
        return False
    owner = account.book.owner
    # An owner that has no book left may have a new name.
    if all(listed.book.owner != owner for listed in balance.listed):
        return True
    changed = (other for change in balance.unexplained for other in change.accounts)
    if not all(_are_apart(owner, other.book.owner) for other in changed):
        return True
    excess = known_sum(change.excess for change in balance.unexplained)
    return excess is None or excess >= (account.yuan or ZERO)


def _may_have_emptied(receipts: Sequence[_Movement], balances: set[Decimal]) -> bool:
    """Return whether one of ``balances`` arrived, at once with its interest or exactly in parts.

    A category does not rule this out: a matured deposit is often booked as interest or as other income.
    """
    by_day: dict[date, Decimal] = {}
    for receipt in receipts:
        day = receipt.entry.day
        by_day[day] = by_day.get(day, ZERO) + receipt.yuan
    parts = [receipt.yuan for receipt in receipts]
    for amount in (*parts, *by_day.values()):
        if any(balance <= amount <= balance * (1 + MOST_INTEREST) for balance in balances):
            return True
    unclassified = [movement.yuan for movement in receipts if movement.entry.kind is not EntryKind.STANDARD]
    if sum(unclassified, ZERO) in balances:
        return True
    earlier: set[Decimal] = set()
    for part in parts:
        if any(balance - part in earlier for balance in balances):
            return True
        earlier.add(part)
    return False


def _names(description: str, book: Book) -> bool:
    """Return whether a description mentions a book's account, by its name or by its kind."""
    account = book.account
    if account.name and account.name.casefold() in description.casefold():
        return True
    return account.kind is not AccountKind.UNKNOWN and account_kind(description) is account.kind


def _recovers_own_money(entry: LedgerEntry, category: str) -> bool:
    """Return whether a receipt under ``category`` comes out of another account or an investment."""
    item = entry.row.resource.item
    is_transfer = kind_of(item, category, "income") is EntryKind.TRANSFER
    return is_transfer or item.category_rules.natures.get(category) is Nature.INVESTED


def _is_worded_as_own_money(entry: LedgerEntry) -> bool:
    """Return whether a receipt's description has a word that the vocabulary lists for such a category."""
    keywords = entry.row.resource.item.category_rules.suggested.get("income", {})
    return any(
        _recovers_own_money(entry, category)
        for category, words in keywords.items()
        if any(word in entry.summary for word in words)
    )
