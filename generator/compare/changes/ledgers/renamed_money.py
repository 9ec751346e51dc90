"""Counts the money of a book that got another owner, or became another kind of account."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.compare.changes.ledgers.book_rows import BookName, FiledBook
from generator.compare.changes.ledgers.brought_forward import BroughtForward
from generator.compare.changes.village_state import VillageState
from generator.core.values.table import ZERO


class RenamedMoney:
    """The renamed books of one ``item``. Pass the latest period first: its balance includes the others'."""

    def __init__(self, before: VillageState, item: str) -> None:
        self._brought = BroughtForward(before, item)
        self._counted: set[tuple[BookName, BookName]] = set()

    def count(self, old: FiledBook, new: FiledBook) -> Decimal:
        """Return the published closing balance of a book, or zero if the same renaming was counted already.

        An entry that was edited too has its own amount, so the balance must not include that edit.
        """
        names = old.name.identity, new.name.identity
        if names in self._counted:
            return ZERO
        self._counted.add(names)
        if old.opening is None:
            old = replace(old, opening=self._brought.into_period(old.period, old.name))
        return old.worth
