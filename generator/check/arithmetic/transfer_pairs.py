"""Matches the two halves of each transfer between a village's own accounts, such as a cash withdrawal.

Committed ledgers and the importer both use this pairing. Entries are paired only if their amounts cancel out
and their words, or the kind of their account, show that money was moved. If only the amounts match, or if the
receipt may include interest, the caller asks the clerk.

For example, a withdrawal of 500 has two halves: 500 out of the bank account, and 500 into cash on the same
date. Entries "mirror" each other if their amounts cancel out but nothing proves a transfer. A half is
"called" a transfer by its category or a keyword, and only "hinted" at by weaker words. It is "worded" if it
is either, or is in a fixed deposit.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import combinations, islice
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.book_kinds import AccountKind
from generator.subjects.finance.books import MOST_INTEREST

# Words for withdrawing and depositing, such as 取现 and 存款.
_MOVEMENTS = lazy_regex("[取提][款现钱]|支取|[送缴交转解]存|存[入款现钱]|[缴解]款")
# "Cash", "bank", "credit union" and "fixed term".
_ACCOUNTS = lazy_regex("现金|银行|信用社|定期")
# Among more parts or more candidates, some would add up by chance.
_MAX_PARTS = 4
_MAX_CANDIDATES = 12
# Cash that is handed in before a week of holidays reaches the account after it.
_MAX_DAYS_APART = 10


@dataclass(frozen=True, slots=True, eq=False)
class Half:
    """A ledger entry that may be one half of a transfer."""

    day: date | None
    # The accounting entity. Only halves with the same owner are paired.
    owner: Hashable
    account: str
    # The entry's money in, minus its money out.
    flow: Decimal
    # Whether the entry's category, or a keyword of the schema, calls it a transfer.
    is_called: bool
    # Whether its summary has weaker evidence, which counts only if both halves have it.
    is_hinted: bool
    # Whether nothing suggests another category for the entry.
    is_unexplained: bool
    kind: AccountKind
    # Whether the ledger states a balance of zero after the entry.
    empties_account: bool

    @property
    def is_worded(self) -> bool:
        """Return whether any of the entry's words, or the name of its account, suggest a transfer."""
        return self.is_called or self.is_hinted or self.kind is AccountKind.DEPOSIT

    @property
    def needs_no_other_words(self) -> bool:
        """Return whether a matching amount proves the transfer. No bills are paid from a fixed deposit."""
        return self.is_called or (self.kind is AccountKind.DEPOSIT and self.is_unexplained)


class Pairing(NamedTuple):
    """The result of ``pair_transfers``."""

    # The halves of proved transfers.
    paired: list[Half]
    # Each is an entry, followed by the entries of another account that mirror it.
    doubts: list[tuple[Half, ...]]
    # Each is a receipt, followed by the slightly smaller withdrawals that it may come from.
    with_interest: list[tuple[Half, ...]]
    # The entries that are called transfers, but that nothing cancels out.
    lone: list[Half]


def mentions_movement(summary: str) -> bool:
    """Return whether an entry's summary mentions a deposit or a withdrawal."""
    # 银行存款 ("bank deposits") is the name of an account, and does not say that money was deposited.
    return bool(_MOVEMENTS.search(summary.replace("银行存款", "银行")))


def hints_at_transfer(summary: str) -> bool:
    """Return whether an entry's summary mentions cash, a bank, a deposit or a withdrawal."""
    return mentions_movement(summary) or bool(_ACCOUNTS.search(summary))


def pair_transfers(halves: Iterable[Half]) -> Pairing:
    """Find the transfers among the entries of one period."""
    by_owner: dict[Hashable, list[Half]] = {}
    # Entries that are called transfers pair first, so that no unrelated entry takes the place of one.
    for half in sorted(halves, key=lambda half: not half.is_called):
        by_owner.setdefault(half.owner, []).append(half)

    pairing = Pairing([], [], [], [])
    for entries in by_owner.values():
        paired = _proved_halves(entries)
        unpaired = _without(entries, paired)
        doubts = list(_mirrored_by_one(unpaired))
        doubts += _mirrored_by_several(_without(unpaired, *doubts))
        with_interest = list(_mirrored_with_interest(_without(unpaired, *doubts)))
        pairing.paired.extend(paired)
        pairing.with_interest.extend(with_interest)
        pairing.doubts.extend(doubts)
        called = [half for half in unpaired if half.is_called]
        if sum(half.flow for half in called):
            pairing.lone.extend(_without(called, *doubts, *with_interest))
    return pairing


def _without(halves: Iterable[Half], *groups: Iterable[Half]) -> list[Half]:
    excluded = set[Half]().union(*groups)
    return [half for half in halves if half not in excluded]


def _proved_halves(halves: Sequence[Half]) -> list[Half]:
    by_day: dict[date | None, list[Half]] = {}
    for half in halves:
        if half.is_called or half.is_unexplained:
            by_day.setdefault(half.day, []).append(half)
    paired = [half for of_day in by_day.values() for half in _cancelling(of_day)]
    # The bank may book a transfer on a later date. Both halves must then be called transfers.
    return paired + _cancelling([half for half in _without(halves, paired) if half.is_called])


def _cancelling(halves: Sequence[Half]) -> list[Half]:
    """Return the entries that cancel out between two accounts, trying the smallest groups first."""
    taken: list[Half] = []
    free = dict.fromkeys(halves)
    worded = [half for half in halves if half.is_worded]
    for size in range(1, _MAX_PARTS + 1):
        for half in worded:
            if half in free and (parts := next(_counterparts(half, free, size), ())):
                for matched in (half, *parts):
                    taken.append(matched)
                    del free[matched]
    return taken


def _counterparts(half: Half, halves: Iterable[Half], size: int) -> Iterator[tuple[Half, ...]]:
    """Yield each group of ``size`` entries in other accounts that cancels out the worded entry ``half``."""
    others = [other for other in halves if other.account != half.account and other.flow * half.flow < 0]
    if size > 1:
        others = [other for other in others if other.is_worded][:_MAX_CANDIDATES]
    for parts in combinations(others, size):
        is_worded = half.needs_no_other_words or all(part.is_worded for part in parts)
        if is_worded and sum(part.flow for part in parts) == -half.flow:
            yield parts


def _mirrored_by_one(halves: Sequence[Half]) -> Iterator[tuple[Half, ...]]:
    """Yield each pair of entries in two accounts that cancel out within a few days."""
    waiting: dict[Decimal, dict[str, list[Half]]] = {}
    for half in sorted(halves, key=lambda half: half.day or date.min):
        for account, earlier in waiting.get(-half.flow, {}).items():
            if account == half.account or not earlier or not _are_close(earlier[-1].day, half.day):
                continue
            pair = (earlier[-1], half)
            # Rent received and wages paid, each plainly worded, are only equal by chance.
            if any(side.is_worded or side.is_unexplained for side in pair):
                earlier.pop()
                yield pair[::-1] if pair[0].is_called else pair
                break
        else:
            waiting.setdefault(half.flow, {}).setdefault(half.account, []).append(half)


def _mirrored_by_several(halves: Sequence[Half]) -> Iterator[tuple[Half, ...]]:
    """Yield each entry worded as a transfer, followed by entries of another account that add up to it."""
    by_day: dict[tuple[date | None, str, bool], list[Half]] = {}
    for half in halves:
        by_day.setdefault((half.day, half.account, half.flow > 0), []).append(half)
    accounts = sorted({half.account for half in halves})
    taken = set[Half]()
    for whole in halves:
        if whole.day is None or not whole.is_worded or whole in taken:
            continue
        keys = (
            (day, account, whole.flow < 0)
            for day in _days_around(whole.day)
            for account in accounts
            if account != whole.account
        )
        nearby = (half for key in keys for half in by_day.get(key, ()) if half not in taken)
        others = [half for half in islice(nearby, _MAX_CANDIDATES) if abs(half.flow) < abs(whole.flow)]
        groups = (parts for size in range(2, _MAX_PARTS + 1) for parts in combinations(others, size))
        parts = next((parts for parts in groups if sum(part.flow for part in parts) == -whole.flow), ())
        if parts:
            taken |= {whole, *parts}
            yield whole, *parts


def _mirrored_with_interest(halves: Sequence[Half]) -> Iterator[tuple[Half, ...]]:
    """Yield each receipt that may be a withdrawal with its interest, followed by that withdrawal."""
    taken = set[Half]()
    for withdrawals in _withdrawals_of_savings(halves):
        if not taken.isdisjoint(withdrawals):
            continue
        first = withdrawals[0]
        principal = -sum(half.flow for half in withdrawals)
        receipts = [
            half
            for half in halves
            if principal < half.flow <= principal * (1 + MOST_INTEREST)
            and half not in taken
            and _may_receive(half, first)
        ]
        if receipts:
            receipt = min(receipts, key=lambda half: (half.day != first.day, half.flow))
            taken |= {receipt, *withdrawals}
            yield receipt, *withdrawals


def _withdrawals_of_savings(halves: Sequence[Half]) -> Iterator[Sequence[Half]]:
    """Yield the withdrawals on which a bank may pay interest: those of one day together, and then each."""
    by_day: dict[tuple[date | None, str], list[Half]] = {}
    for half in filter(_withdraws_savings, halves):
        by_day.setdefault((half.day, half.account), []).append(half)
    for withdrawals in by_day.values():
        yield withdrawals
        yield from ([half] for half in withdrawals)


def _withdraws_savings(half: Half) -> bool:
    """Return whether an entry takes money out of a fixed deposit, or may close another bank account."""
    if half.flow > 0 or half.kind is AccountKind.CASH:
        return False
    if half.kind is AccountKind.DEPOSIT:
        return True
    return half.empties_account and (half.is_worded or half.is_unexplained)


def _may_receive(receipt: Half, withdrawal: Half) -> bool:
    """Return whether a receipt is in another account, and near enough in time to come from ``withdrawal``."""
    if receipt.account == withdrawal.account:
        return False
    if withdrawal.kind is not AccountKind.DEPOSIT:
        return receipt.day == withdrawal.day
    return _are_close(withdrawal.day, receipt.day)


def _days_around(day: date) -> Iterator[date]:
    """Yield the dates on which the other half of a transfer may be booked, nearest first."""
    for shift in sorted(range(-_MAX_DAYS_APART, _MAX_DAYS_APART + 1), key=abs):
        if date.min - day <= timedelta(shift) <= date.max - day:
            yield day + timedelta(shift)


def _are_close(first: date | None, second: date | None) -> bool:
    return first is None or second is None or abs(second - first).days <= _MAX_DAYS_APART
