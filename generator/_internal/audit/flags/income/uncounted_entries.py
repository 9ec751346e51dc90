"""Finds the entries that name a stated sum and were not counted towards it."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable
from functools import cache
from operator import attrgetter

from generator._internal.audit.flags.income.linked import (
    all_links,
    linked_entries,
)
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.other_money import (
    most_towards,
)
from generator._internal.checks.books.paid_periods import LATE, Whose, is_households_part, whose_period
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain, share_named

MOST_READ = 1000


def set_aside(books: Books, link: Link) -> list[LedgerEntry]:
    """Return the entries in or just before a sum's time that name it and do not count; largest first."""
    if link.joined:
        return list(dict.fromkeys(entry for one in link.joined for entry in set_aside(books, one)))
    stated, entries = link.stated, books.net_entries
    first = bisect_left(entries, stated.start - LATE, key=attrgetter("day"))
    found = (
        entry
        for entry in entries[first : first + MOST_READ]
        if entry.is_income == stated.is_income
        and entry.day <= stated.end
        and (
            names_matter(entry.summary, stated.name)
            or stated.key in books.citations(entry.summary + entry.remark)
            or _was_taken_back(books, link, entry)
        )
        and (
            whose_period(stated, entry) is Whose.OTHER and entry not in books.once(linked_entries)
            if entry.day < stated.start
            else not most_towards(stated, entry)
        )
        and fit_of(books, stated, entry) >= books.once(_best_fits)(stated.item, entry)
    )
    return sorted(found, key=lambda entry: -entry.booked)


def as_transfers(books: Books, link: Link) -> list[LedgerEntry]:
    """Return the transfers between accounts that cite a sum's key, or name it and have what it lacks."""
    return [
        entry
        for entry in books.transfers[:MOST_READ]
        if any(
            entry.is_income == one.is_income
            and one.start - LATE <= entry.day <= one.end + LATE
            and (
                one.key in books.citations(entry.summary + entry.remark)
                or (entry.amount == link.missing and names_matter(entry.summary, one.name))
            )
            for one in link.sums
        )
    ]


def _was_taken_back(books: Books, link: Link, entry: LedgerEntry) -> bool:
    """Return whether a wholly reversed entry names a sum's party, or is of its kind and what it lacks."""
    if entry.amount:
        return False
    _has_key, has_party, _has_matter = fit_of(books, link.stated, entry)
    return has_party or (entry.booked == link.missing and bool(link.stated.kind.words.search(entry.summary)))


def passed_on(books: Books, link: Link) -> list[LedgerEntry]:
    """Return the receipts of compensation that did not count because they equal the households' part."""
    return [
        entry
        for entry in (books.incomes if link.stated.kind is kinds.COMPENSATION else ())
        if entry not in books.once(linked_entries)
        and any(
            is_households_part(one, entry)
            and one.start - one.leeway <= entry.day <= one.end + LATE
            and (one.kind.words.search(entry.summary) or names_matter(entry.summary, one.name))
            and most_towards(one, entry)
            for one in link.sums
        )
    ]


def fit_of(books: Books, stated: kinds.StatedSum, entry: LedgerEntry) -> tuple[bool, bool, bool]:
    """Return whether an entry names a sum's key, its party, and all of its matter; the first counts most."""
    party, text = party_of(stated.party), entry.summary + entry.remark
    return (
        stated.key in books.citations(text),
        len(party) > 1 and party in plain(text + parties_of(books, entry).payee),
        names_matter(entry.summary, stated.name) and share_named(stated.name, entry.summary) == 1,
    )


def _best_fits(books: Books) -> Callable[[str, LedgerEntry], tuple[bool, ...]]:
    """Return what tells how well an entry fits the row of an item that it fits best."""

    @cache
    def best(item: str, entry: LedgerEntry) -> tuple[bool, ...]:
        sums = [link.stated for link in books.once(all_links) if link.stated.item == item]
        return max((fit_of(books, one, entry) for one in sums[:MOST_READ]), default=())

    return best
