"""Continues a second book that ``legacy.separate_books`` keeps apart in the later files with its slug."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from typing import Any

from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.books.book_parts import BookEnd, BookFile, follow_books, read_books

_Ends = dict[tuple[Any, ...], BookEnd]


def with_later_files_apart(ledgers: Sequence[Resource]) -> list[Resource]:
    """Return one item's ``ledgers``, of which those that continue a book that is kept apart are marked."""
    ends_by_slug: dict[str, _Ends] = {}
    last_periods: dict[str, Period] = {}
    previous = None
    marked = []
    for period, group in groupby(ledgers, key=lambda ledger: ledger.period):
        for ledger in group:
            slug = ledger.slug
            ends = ends_by_slug.setdefault(slug, {})
            file = read_books(ledger)
            is_next = slug in last_periods and last_periods[slug] == previous
            is_apart = ledger.filing.is_kept_apart or _continues(file, ends, is_next=is_next)
            if is_apart:
                follow_books([file], ends)
                last_periods[slug] = period
            marked.append(ledger.kept_apart(is_apart))
        previous = period
    return marked


def _continues(file: BookFile, ends: _Ends, *, is_next: bool) -> bool:
    """Return whether a file follows a book directly, or resumes that book with its last balance."""
    if is_next:
        return not file.books or not ends.keys().isdisjoint(file.books)
    closings = ((rows.opening, ends[series].closing) for series, rows in file.books.items() if series in ends)
    return any(opening and opening == closing for opening, closing in closings)
