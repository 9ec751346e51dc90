"""Finds the entries of a ledger that gave money back, and the earlier ones that they may concern."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from generator._internal.checks.books.netting import REFUND, net_entries
from generator._internal.checks.books.phrases.references import reference_in, voucher_number
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.wording import are_alike, matter_of, pairs_of, subject_of
from generator._internal.model.table import ZERO

# A ledger's path, and the index of a row.
Place = tuple[str, int]

_BACK = re.compile("退(?![耕休役伍职任林出])[回还]?")
# The others tell of a refund only if an earlier entry is about the same: 税费返还 is an income.
_MAYBE_BACK = re.compile(
    f"{_BACK.pattern}|返[还回款]|[收追]回|冲[销减回正账]|红[字冲]|上[缴交](?=.*[结剩]余)"
)
_NO_HINT = re.compile(r"其他|支出|[多错误]?[收付]|[款\W\d]")
# How far a refund reaches back.
_MOST_ENTRIES, _MOST_DAYS = 1_000, 366
# What is paid in this many months is a regular payment, as wages are from the first.
_REGULAR_MONTHS, _WAGES = 3, "干部报酬"


class Refund(NamedTuple):
    """The entry at ``place`` gave back ``amount`` 元, of which ``shares`` may fall to earlier entries.

    It is negative on their side, or ``is_opposite``. If it ``is_loose``, nothing says which of them it means,
    though those in ``equal`` have its amount. If it ``is_vouched``, it names the voucher of its one entry.
    """

    place: Place
    amount: Decimal
    is_opposite: bool
    shares: dict[Place, Decimal]
    is_loose: bool = False
    equal: tuple[Place, ...] = ()
    is_vouched: bool = False

    def share_of(self, places: Container[Place]) -> Decimal:
        """Return the most that it may have given back of the entries at ``places``."""
        return min(self.amount, sum((part for place, part in self.shares.items() if place in places), ZERO))


def place_of(entry: LedgerEntry) -> Place:
    """Return where an entry stands."""
    return entry.row.resource.path, entry.row.index


def share_matter(first: str, second: str) -> bool:
    """Return whether two summaries are alike in more than the words that unrelated matters share."""
    return are_alike(first, second) and are_alike(matter_of(first), matter_of(second))


def refunds_in(entries: Sequence[LedgerEntry]) -> Iterator[Refund]:
    """Yield the refunds that netting ties to entries, and the others with those that they may concern.

    Words count first, then the entity's own book; an equal amount alone ties nothing.
    """
    worded = set(filter(_MAYBE_BACK.search, {one.summary for one in entries}))
    undoing = [one for one in entries if one.amount < ZERO or one.summary in worded]
    if not undoing:
        return
    netted = _netted(entries, {one.entity for one in undoing})
    places = set(map(place_of, undoing))
    others = [one for one in entries if place_of(one) not in places]
    for undo in undoing:
        refund = Refund(place_of(undo), abs(undo.amount), undo.amount > 0, {})
        tied, named = netted.get(refund.place, []), reference_in(undo.summary, undo.day)
        shares = {place_of(one): share for one, share in tied}
        if tied and (named.vouchers or named.times or not refund.is_opposite):
            is_vouched = len(tied) == 1 and voucher_number(tied[0][0].row.role("voucher")) in named.vouchers
            yield refund._replace(shares=shares, is_vouched=is_vouched)
            continue
        earlier = [
            one
            for one in others
            if one.is_income != (undo.is_income == refund.is_opposite)
            and 0 <= (undo.day - one.day).days <= _MOST_DAYS
        ][-_MOST_ENTRIES:]
        holding = [one for one in earlier if one.amount >= refund.amount]
        subject = _MAYBE_BACK.sub("", undo.summary)
        meant = _in_own_book(undo, [one for one in holding if share_matter(subject, one.summary)])
        best = max((_fit(subject, one) for one in meant), default=0)
        if tied and best <= min(_fit(subject, one) for one, _share in tied):
            yield refund._replace(shares=shares)
        elif meant:
            weak = _regular([one for one in meant if _fit(subject, one) < best], others)
            yield refund._replace(shares={place_of(one): one.amount for one in meant if one not in weak})
        elif refund.is_opposite and (REFUND.search(undo.summary) or _BACK.search(undo.summary)):
            yield _loose(refund, undo, _in_own_book(undo, holding or earlier), others)


def _netted(
    entries: Sequence[LedgerEntry], entities: set[str]
) -> dict[Place, list[tuple[LedgerEntry, Decimal]]]:
    """Return for each refund what netting takes it off in its entity's book, and how much."""
    tied: dict[Place, list[tuple[LedgerEntry, Decimal]]] = {}
    for entity in sorted(entities):
        book = [replace(one) for one in entries if one.entity == entity]
        for entry in net_entries(book, lambda _text: (), lambda _entry: "").entries:
            for taken in entry.row.reversals:
                place = taken.row.resource.path, taken.row.index
                tied.setdefault(place, []).append((entry, taken.amount or entry.booked))
    return tied


def _fit(subject: str, entry: LedgerEntry) -> int:
    return len(pairs_of(subject) & pairs_of(entry.summary))


def _in_own_book(undo: LedgerEntry, entries: list[LedgerEntry]) -> list[LedgerEntry]:
    """Return those of ``entries`` that are in the book of ``undo``; all if none is."""
    return [one for one in entries if one.entity == undo.entity] or entries


def _regular(entries: Sequence[LedgerEntry], among: Sequence[LedgerEntry]) -> set[LedgerEntry]:
    """Return those of ``entries`` that are wages, or whose subject and amount recur month after month."""
    amounts, months = {one.amount for one in entries}, dict[tuple[str, Decimal], set[tuple[int, int]]]()
    for one in among if entries else ():
        if one.amount in amounts:
            months.setdefault((subject_of(one.summary), one.amount), set()).add((one.day.year, one.day.month))
    return {
        one
        for one in entries
        if one.category == _WAGES or len(months[subject_of(one.summary), one.amount]) >= _REGULAR_MONTHS
    }


def _loose(
    refund: Refund, undo: LedgerEntry, earlier: list[LedgerEntry], among: Sequence[LedgerEntry]
) -> Refund:
    """Return a refund that may concern any of ``earlier``; a general word such as 工程 hints at some."""
    pieces = _NO_HINT.split(_MAYBE_BACK.sub(" ", undo.summary))
    hints = [first + second for piece in pieces for first, second in pairwise(piece)]
    hinted = {one for one in earlier if any(hint in one.summary or hint in one.category for hint in hints)}
    regular = _regular(earlier, among)
    equal = (one for one in earlier if one.amount == refund.amount and one.entity == undo.entity)
    return refund._replace(
        shares={
            place_of(one): one.amount for one in earlier if not hinted or one in hinted or one not in regular
        },
        is_loose=True,
        equal=tuple(place_of(one) for one in equal if one not in regular and (not hinted or one in hinted)),
    )
