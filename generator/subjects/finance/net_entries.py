"""Subtracts reversals and refunds from the ledger entries they undo, without guessing from descriptions."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from operator import attrgetter

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.citations import VOUCHER, Ref, bracketed_refs, names_voucher, read_refs
from generator.subjects.finance.rows import LedgerEntry, Reversal

# The month before a voucher's number, such as 2026-07 or 2026年7月.
_MONTH = lazy_regex(r"(20\d\d)[-./年](\d\d?)月?\s*")
# Leading zeros and punctuation, so that 记-008 and 记8 are the same voucher.
_PADDING = lazy_regex(r"(?<!\d)0+(?=\d)|\W")
_AMOUNT = attrgetter("amount")
_LINK = attrgetter("link")
_REACH = timedelta(366)


class Vouchers:
    """An index of ledger entries by month and voucher number."""

    def __init__(self, entries: Sequence[LedgerEntry]) -> None:
        self._entries: dict[tuple[int, int, str], list[LedgerEntry]] = {}
        for entry in entries:
            if number := entry.row.role("voucher"):
                self._entries.setdefault((entry.day.year, entry.day.month, _bare(number)), []).append(entry)

    def named(self, ref: Ref, day: date) -> Sequence[LedgerEntry]:
        """Return the entries of the voucher that ``ref`` cites by month and number, as in 2026-07 记-008.

        The month defaults to that of ``day``.
        """
        match = _MONTH.match(ref.key)
        year, month = map(int, match.groups()) if match else (day.year, day.month)
        return self._entries.get((year, month, _bare(ref.key[match.end() if match else 0 :])), ())


def _bare(number: str) -> str:
    return _PADDING.sub("", plain(number))


def likeness(entry: LedgerEntry) -> object:
    """Return what a reversal that cites no voucher must share with the entry that it undoes."""
    return abs(entry.amount), entry.is_income, entry.book.owner.name


def net_entries(entries: Sequence[LedgerEntry]) -> Sequence[LedgerEntry]:
    """Return the entries with reversals subtracted, without changing the originals.

    A fully reversed entry remains, with the amount 0. A reversal that is fully subtracted is left out.

    An entry reverses the voucher that it cites. A negative entry that cites none reverses the latest entry
    within a year with the same amount, side (income or expense), entity and category. If there is no such
    entry, it stays negative. Unclassified entries count as one category, in which the same word is preferred.
    A reversal without a category prefers an unclassified entry, but fits any.
    """
    has_negative = min(map(_AMOUNT, entries), default=0) < 0
    if not has_negative and not any(map(names_voucher, set(map(_LINK, entries)))):
        return entries
    copies = [replace(entry) for entry in entries]
    vouchers = Vouchers(copies)
    alike = dict[object, list[LedgerEntry]]()
    used = set[LedgerEntry]()
    # Within one date, handle negative entries last: a reversal may be listed above the entry it undoes.
    for entry in sorted(copies, key=lambda entry: (entry.day, entry.amount < 0)):
        earlier = alike.setdefault(likeness(entry), [])
        if meant := _vouched(entry, vouchers) or _last_alike(entry, earlier):
            _take_off(entry, meant)
            if not entry.amount:
                used.add(entry)
        elif entry.amount > 0:
            earlier.append(entry)
    return [entry for entry in copies if entry not in used]


def _vouched(undo: LedgerEntry, vouchers: Vouchers) -> list[LedgerEntry]:
    """Return the entries that ``undo`` cites by voucher and can reverse, likeliest first.

    Repaying a loan does not reverse it, because the money was still lent.
    """
    refs = read_refs(undo.link)
    natures = undo.row.resource.item.category_rules.natures
    vouched = []
    for ref in refs:
        if ref.word != VOUCHER:
            continue
        for entry in vouchers.named(ref, undo.day):
            if entry.amount <= 0 or entry.day > undo.day:
                continue
            is_same_side = entry.is_income == undo.is_income
            # A negative entry reverses one on its own side. A refund is booked on the opposite side.
            if undo.amount < 0:
                can_reverse = is_same_side
            else:
                can_reverse = not is_same_side and natures.keys().isdisjoint((undo.category, entry.category))
            if can_reverse:
                vouched.append(entry)
    return sorted(
        vouched, key=lambda entry: (entry.book.owner != undo.book.owner, entry.amount != abs(undo.amount))
    )


def _last_alike(undo: LedgerEntry, earlier: Sequence[LedgerEntry]) -> list[LedgerEntry]:
    if undo.amount >= 0 or names_voucher(undo.link):
        return []
    undo_refs = _refs(undo)
    candidates = []
    for entry in reversed(earlier):
        if undo.day - entry.day > _REACH:
            break
        if entry.amount != -undo.amount or (undo_refs and _refs(entry) not in ((), undo_refs)):
            continue
        if entry.category == undo.category and undo.custom_category in ("", entry.custom_category):
            return [entry]
        if entry.category == undo.category or not undo.has_category:
            candidates.append(entry)
    return candidates[:1]


def _refs(entry: LedgerEntry) -> tuple[Ref, ...]:
    return read_refs(entry.link) or bracketed_refs(entry.summary + entry.remark)


def _take_off(undo: LedgerEntry, meant: Sequence[LedgerEntry]) -> None:
    for entry in meant:
        if share := min(abs(undo.amount), entry.amount):
            entry.amount -= share
            undo.amount -= share.copy_sign(undo.amount)
            reversal = Reversal(undo.row, undo.day, share, undo.is_income)
            entry.row = replace(entry.row, reversals=(*entry.row.reversals, reversal))
