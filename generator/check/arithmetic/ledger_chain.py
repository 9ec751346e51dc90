"""Remembers, from one period's ledger to the next, which accounts exist and why a balance is unknown.

The chain is "lost" while balances cannot be computed. If February's ledger is missing and March states no
balance, February is the ``gap``. ``core.values.resource`` explains "book set".
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.balances import unknown_series
from generator.check.arithmetic.derived_amounts import Key, series_columns
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.resource import Resource


class LedgerChain:
    """What is known from the earlier ledgers of one book set. The ledgers must be added oldest first."""

    def __init__(self, shown: Container[Resource]) -> None:
        # The tables that have already been published with exactly these bytes.
        self.shown = shown
        # Every account that an earlier ledger had.
        self.accounts: set[Key] = set()
        # The latest missing or unreadable period that made the balances unknown.
        self.gap: Period | None = None
        # Whether balances are unknown. If so, an account that looks new may have been opened in the gap.
        self.is_lost = False
        # The accounts of the last period, and of the current one so far. Older ones may have been renamed.
        self._last: list[Key] = []
        self._current: list[Key] = []
        self._period: Period | None = None
        self._reported: Period | None = None

    def lose(self, period: Period) -> None:
        """Note that the ledger of ``period`` is missing or unreadable."""
        # If the balances were already unknown without any gap, do not blame this missing ledger.
        if self.gap or not self.is_lost:
            self.gap = period
            self.is_lost = True

    def add(
        self,
        ledger: Resource,
        openings: Mapping[Key, Decimal],
        checks: Iterable[OpeningCheck],
        siblings: Sequence[Resource],
    ) -> Resource:
        """Remember the next ``ledger``, and return a copy with findings that explain any unknown balance.

        Its balances were derived from ``openings``. If the ``checks`` find no cause in the ledger itself,
        the cause is an earlier gap, which gets one warning however many ledgers follow it. ``siblings`` are
        the files of its period.
        """
        table = ledger.table
        by = series_columns(ledger.item)
        if ledger.period != self._period:
            self._period = ledger.period
            self._last = self._current or self._last
            self._current = []
            self.accounts.update(self._last)
        keys = table.keys(by)
        if not table.lines:
            keys = self._books_of_empty(ledger, siblings)
            # A file without rows keeps its books' balances. If no book is known, it stands for one unnamed
            # book.
            standing = {key: openings.get(key) for key in keys or [("",) * len(by)]}
            ledger = replace(ledger, table=replace(table, standing=standing, is_completed=True))
        is_lost = False
        if table.unknown_columns or not table.lines:
            findings = [finding for check in checks for finding in check(ledger, self)]
            is_lost = bool(unknown_series(ledger))
            has_error = any(finding.is_error for finding in findings)
            gap = self.gap if is_lost and not has_error else None
            if gap and gap != self._reported and not ledger.is_held_back:
                self._reported = gap
                findings.append(Finding.of("balance-gap", Place(ledger.path), period=gap.title))
            ledger = replace(
                ledger, findings=(*ledger.findings, *findings), chain=ledger.chain._replace(gap=gap)
            )
        self._current += keys
        self.is_lost = is_lost
        return ledger

    def _books_of_empty(self, ledger: Resource, siblings: Sequence[Resource]) -> list[Key]:
        """Return the last period's books that a file without rows stands for."""
        others = [
            sibling
            for sibling in siblings
            if sibling.book_set == ledger.book_set and sibling.slug != ledger.slug
        ]
        taken = {
            *self._current,
            *(key for resource in others for key in resource.table.keys(series_columns(resource.item))),
        }
        free = [key for key in self._last if key not in taken]
        named = [key for key in free if set(ledger.filing.book_label) <= set(key)]
        return named if named or others else free


OpeningCheck = Callable[[Resource, LedgerChain], Iterable[Finding]]
