"""Names the entries that may be the money which a flag says it did not find, whatever their words."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from generator._internal.audit.flags.payments.likeness import is_routine, total_of
from generator._internal.audit.flags.payments.nearby import in_order
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import _


class Sought(NamedTuple):
    """Money from ``start`` to ``end`` that has one of the ``names`` or of the ``amounts``."""

    names: Collection[str]
    amounts: Collection[Decimal]
    start: date
    end: date = date.max
    is_income: bool = True


def sought_for_debt(debt: Row, left: Decimal) -> Sought:
    """Return what may have paid the sum that a table has ``left`` at its end."""
    return Sought([debt.text("对方")], [left], debt.resource.period.end)


def said_of_like_entries(books: Books, sought: Iterable[Sought], told: Iterable[Row]) -> str:
    """Return the sentence on the entries that fit what is ``sought`` and are not ``told`` of, if any."""
    known = {(row.resource.path, row.index) for row in told}
    found = {entry for one in sought for entry in _fitting(books, one)}
    entries = sorted((e for e in found if (e.row.resource.path, e.row.index) not in known), key=in_order)
    if not entries:
        return ""
    said = _("账上另有 {amount} 元，名称或金额和这里的相同、相近；看不出是不是这笔钱，没有算：{rows}。")
    return said.format(amount=money(total_of(entries)), rows=title_of_rows([one.row for one in entries]))


def _fitting(books: Books, sought: Sought) -> list[LedgerEntry]:
    index = books.once(_index)
    equal = (entry for amount in sought.amounts for entry in index.get((sought.is_income, amount), ()))
    # Pay and running costs have the same amount month after month, which says nothing.
    found = [entry for entry in equal if entry.is_income or not is_routine(entry)]
    for name in sought.names:
        near = {e for pair in _pairs(party_of(name)) for e in index.get((sought.is_income, pair), ())}
        found += (
            entry
            for entry in near
            if party_of(name) in _words(books, entry) or same_party(name, parties_of(books, entry).payee)
        )
    return [entry for entry in found if sought.start <= entry.day <= sought.end]


def _index(books: Books) -> dict[tuple[bool, str | Decimal], list[LedgerEntry]]:
    """Return each side's entries by their amount, and by each two characters of their words."""
    index: dict[tuple[bool, str | Decimal], list[LedgerEntry]] = {}
    for entry in (one for one in books.net_entries if one.amount):
        keys: set[str | Decimal] = {entry.amount, entry.booked, *_pairs(_words(books, entry))}
        for key in keys:
            index.setdefault((entry.is_income, key), []).append(entry)
    return index


def _words(books: Books, entry: LedgerEntry) -> str:
    return plain(f"{entry.summary}/{entry.remark}/{parties_of(books, entry).payee}")


def _pairs(text: str) -> Iterable[str]:
    return map("".join, pairwise(text))
