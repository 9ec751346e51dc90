"""Finds the entries that book again what a correction took off: no money moved on their day."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import accumulate
from operator import attrgetter

from generator._internal.checks.books.netting import LENT, REFUND, SETTLES, Netting
from generator._internal.checks.books.phrases.references import reference_in, voucher_number
from generator._internal.checks.books.rows import LedgerEntry, Rebooking, Reversal
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.wording import are_apart, names_matter, subject_of
from generator._internal.system.lazy_regex import lazy_regex

_AGAIN = lazy_regex("[重改转]记|重新[入记]账?|更正|调[账入]|科目")
# How far from the correction an equal sum is looked for, and how near it needs no other sign.
_WITHIN, _CLOSE = timedelta(31), timedelta(3)
_MOST_READ, _MOST_PARTS = 1000, 3
_DAY = attrgetter("day")

_Keys = Callable[[str], Sequence[tuple[str, str]]]
_Payee = Callable[[LedgerEntry], str]


def with_rebookings(netting: Netting, keys: _Keys, payee: _Payee) -> Netting:
    """Return ``netting`` with what was reversed and booked again as one entry of the first day."""
    entries, taken = netting.entries, set[LedgerEntry]()
    undone = [
        (first, reversal)
        for first in entries
        for reversal in first.row.reversals
        if reversal.amount and not (reversal.is_refund or REFUND.search(reversal.row.role("lead")))
    ]
    found = []
    for first, reversal in sorted(undone, key=lambda one: one[1].day):
        start = bisect_left(entries, max(first.day, reversal.day - _CLOSE), key=_DAY)
        near = [
            one
            for one in entries[start : start + _MOST_READ]
            if one.is_income == first.is_income
            and one.day <= reversal.day + _WITHIN
            and one not in taken
            and _may_follow(first, reversal, one)
        ]
        if again := _booked_again(first, reversal, near, entries, payee):
            taken.update(again)
            found.append((first, reversal, again))
    if not found:
        return netting
    places = {(id(one.row.table), one.row.index) for one in taken}
    gone, reworded = set[LedgerEntry](), []
    # The last first: a rebooking may have been rebooked.
    for first, reversal, again in reversed(found):
        note = Rebooking(first.row, reversal.row, tuple(one.row for one in again))
        if any(_subject(one) != _subject(first) for one in again):
            reworded.append((note, reversal.amount))
        if _replaces(first, again[0], keys):
            for one in again:
                one.day, one.row = first.day, replace(one.row, rebookings=(note, *one.row.rebookings))
        else:
            _restore(first, reversal, again, note)
            gone.update(again)
    return Netting(
        sorted((one for one in entries if one not in gone), key=_DAY),
        [one for one in netting.unsure if (id(one.row.table), one.row.index) not in places],
        reworded,
    )


def _words(entry: LedgerEntry) -> str:
    """Return the summary less the words by which it refers to an earlier entry."""
    return _AGAIN.sub("", reference_in(entry.summary, entry.day).rest)


def _subject(entry: LedgerEntry) -> str:
    return subject_of(_words(entry))


def _may_follow(first: LedgerEntry, reversal: Reversal, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` stands where a rebooking may; a double that was there before is none."""
    if entry is first or (entry.day, entry.row.index) < (first.day, first.row.index):
        return False
    if (entry.day, entry.row.index) > (reversal.day, reversal.row.index) or _AGAIN.search(entry.summary):
        return True
    return entry.day == reversal.day > first.day


def _booked_again(
    first: LedgerEntry,
    reversal: Reversal,
    near: Sequence[LedgerEntry],
    entries: Sequence[LedgerEntry],
    payee: _Payee,
) -> list[LedgerEntry]:
    """Return the one of ``near`` with the reversed sum, or the few of the same day that add up to it."""
    voucher = voucher_number(first.row.role("voucher"))

    def refers(one: LedgerEntry) -> bool:
        named = reference_in(one.summary, one.day)
        is_then = any(time.day and time.holds(first.day, one.day) for time in named.times)
        return is_then or voucher in named.vouchers or bool(_AGAIN.search(one.summary))

    def is_like(one: LedgerEntry) -> bool:
        ours, theirs = payee(first), payee(one)
        return names_matter(one.summary, first.summary) or bool(ours and theirs and same_party(ours, theirs))

    def is_regular(one: LedgerEntry) -> bool:
        equal = (other for other in entries if other.amount == one.booked and other.day != one.day)
        return any(other is not first and _subject(other) == _subject(one) for other in equal)

    def is_for_other_time(one: LedgerEntry) -> bool:
        ours, theirs = (reference_in(each.summary, each.day).times for each in (first, one))
        return bool(theirs) and ours != theirs

    equal = [one for one in near if one.booked == reversal.amount]
    fitting = [one for one in equal if refers(one)] or [
        one
        for one in sorted(equal, key=lambda one: not is_like(one))
        if (one.day <= reversal.day + _CLOSE or is_like(one))
        and not (is_for_other_time(one) or is_regular(one))
    ]
    if fitting:
        return fitting[:1]
    parts = [one for one in near if one.day == reversal.day and one.row.index > reversal.row.index]
    totals = list(accumulate(one.booked for one in parts[:_MOST_PARTS]))
    parts = parts[: totals.index(reversal.amount) + 1] if reversal.amount in totals[1:] else []
    # Parts on the same matter are asked about as a payment that was split.
    return [] if any(map(is_like, parts)) else parts


def _replaces(first: LedgerEntry, again: LedgerEntry, keys: _Keys) -> bool:
    """Return whether the new words put the first right or say more, so that they alone count.

    An income's always do: its first words could show a debt as paid that is not.
    """
    ours, theirs = _subject(first), _subject(again)
    return bool(
        first.is_income
        or set(keys(again.summary + again.remark)).difference(keys(first.summary + first.remark))
        or are_apart(first.summary, again.summary)
        or (ours != theirs and ours in theirs)
        or (LENT.search(first.summary) and SETTLES.search(again.summary))
    )


def _restore(first: LedgerEntry, reversal: Reversal, again: Sequence[LedgerEntry], note: Rebooking) -> None:
    """Give ``first`` back what ``again`` books; the new words go into its remark."""
    if not first.amount:
        first.entity, first.account, first.category = again[0].entity, again[0].account, again[0].category
    first.amount += sum(one.amount for one in again)
    words = (_words(one) for one in again if _subject(one) != _subject(first))
    remarks = dict.fromkeys((first.remark, *(one.remark for one in again), *words))
    first.remark = "；".join(filter(None, remarks))
    kept = (one for one in first.row.reversals if one is not reversal)
    has_moved = again[0].row.receipts and not first.row.receipts
    first.row = replace(
        again[0].row if has_moved else first.row,
        reversals=(*kept, *(later for one in again for later in one.row.reversals)),
        rebookings=(*first.row.rebookings, note, *(later for one in again for later in one.row.rebookings)),
    )
