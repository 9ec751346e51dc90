"""Finds the other payments to the same payee or on the same subject, so that a total leaves none out."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from datetime import date, timedelta
from operator import attrgetter

from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, payee_groups, same_payee, total_of
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, subject_of
from generator._internal.checks.figures import money
from generator._internal.messages import _

_DAY = attrgetter("day")
in_order = attrgetter("day", "row.index")


def payments_around(books: Books, entries: Sequence[LedgerEntry], days: int) -> list[LedgerEntry]:
    """Return the other payments from ``days`` before ``entries`` to as many after, by day.

    They have the payee of one of them, or its subject and no other payee or place.
    """
    start, end = entries[0].day - timedelta(days), entries[-1].day + timedelta(days)
    found = {
        other
        for key, entry in {key: entry for entry in entries for key in _keys(books, entry)}.items()
        for other in between(books.once(_index)[key], start, end)
        if key[0] == "payee"
        or (same_payee(books, entry, other) is not False and not are_apart(entry.summary, other.summary))
    }
    return sorted(found.difference(entries), key=in_order)


def payees_nearest(books: Books, entry: LedgerEntry) -> list[LedgerEntry]:
    """Return the last few payments to the known payee of ``entry`` before it, and the first few after it."""
    own = next((books.once(_index)[key] for key in _keys(books, entry) if key[0] == "payee"), [])
    at = bisect_left(own, in_order(entry), key=in_order)
    return [one for one in own[max(at - NEIGHBOURS, 0) : at + NEIGHBOURS + 1] if one is not entry]


def payments_by_payee(books: Books) -> list[list[LedgerEntry]]:
    """Return the payments to each known payee, by day."""
    return [own for key, own in books.once(_index).items() if key[0] == "payee"]


def later_than(entries: Sequence[LedgerEntry], others: Sequence[LedgerEntry]) -> list[LedgerEntry]:
    """Return those of ``others`` that follow ``entries``: among a flag's rows, new money reopens it."""
    return [one for one in others if in_order(one) > in_order(entries[-1])]


def said_of_left_out(entries: Sequence[LedgerEntry]) -> str:
    """Return the sentence on like payments that a flag's total does not have, if there are any."""
    if not entries:
        return ""
    return _("前后还有 {count} 笔收款方或摘要相同的支出，共 {amount} 元，没有算在内：{rows}。").format(
        count=len(entries), amount=money(total_of(entries)), rows=title_of_rows([e.row for e in entries])
    )


def between(entries: Sequence[LedgerEntry], start: date, end: date) -> Sequence[LedgerEntry]:
    """Return those of ``entries``, which are in the order of their days, from ``start`` to ``end``."""
    return entries[bisect_left(entries, start, key=_DAY) : bisect_right(entries, end, key=_DAY)]


def _keys(books: Books, entry: LedgerEntry) -> list[tuple[str, str]]:
    payee = parties_of(books, entry).payee
    party = payee and books.once(payee_groups).get(payee, payee)
    return [key for key in (("payee", party), ("subject", subject_of(entry.summary))) if key[1]]


def _index(books: Books) -> dict[tuple[str, str], list[LedgerEntry]]:
    index: dict[tuple[str, str], list[LedgerEntry]] = {}
    for entry in sorted(books.payments, key=in_order):
        for key in _keys(books, entry):
            index.setdefault(key, []).append(entry)
    return index
