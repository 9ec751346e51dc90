"""Counts the money of a book that got another owner, or became another kind of account."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.compare.changes.books.book_rows import BookName, FiledBook, read_books
from generator.compare.changes.village_state import VillageState
from generator.core.values.table import ZERO


class RenamedMoney:
    """The renamed books of one ``item``. Pass the latest period first: its balance includes the others'."""

    def __init__(self, before: VillageState, item: str) -> None:
        self._before = before
        self._item = item
        self._counted: set[tuple[BookName, BookName]] = set()

    def count(self, old: FiledBook, new: FiledBook) -> Decimal:
        """Return the closing balance of ``new``, or zero if the same renaming was counted already."""
        names = old.name.identity, new.name.identity
        if names in self._counted:
            return ZERO
        self._counted.add(names)
        if new.opening is None:
            new = replace(new, opening=self._brought_forward(old))
        return new.worth

    def _brought_forward(self, book: FiledBook) -> Decimal | None:
        """Return the balance that the periods before ``book`` left it; None if none of them states one."""
        earlier = [one for one in self._before.of_item(self._item) if one.period.end < book.period.start]
        moved = ZERO
        later = book.period
        for period in sorted({one.period for one in earlier}, reverse=True):
            if not period.leads_to(later):
                return None
            versions = (one for one in earlier if one.period == period)
            files = {one.path: resource for one in versions if (resource := self._before.resource(one))}
            if found := read_books(files).get(book.name.identity):
                if found.closing is not None:
                    return found.closing + moved
                moved += sum((row.net for row in found.entries), ZERO)
            later = period
        return None
