"""What a county's site and report must say after each publication. It imports nothing of the product."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import NamedTuple

from tests.support.year.ledgers import OPENING, Ledger, Month

CHANGED, REMOVED, RESTORED = "改动", "整份撤下", "重新放上"


class Row(NamedTuple):
    text: str
    income: Decimal | None
    spending: Decimal | None
    balance: Decimal | None


class Page(NamedTuple):
    """A month online; ``balances`` are the last month's closing and its own, or nothing.

    ``behind`` is what carrying every correction forward would add to its own.
    """

    rows: list[Row]
    balances: list[Decimal]
    is_waiting: bool
    behind: Decimal


class Correction(NamedTuple):
    file: str
    kind: str
    money: Decimal
    reasons: list[str]


class Closing(NamedTuple):
    """A month's closing by its own figures, and with every earlier correction carried forward."""

    written: Decimal
    carried: Decimal


class Model:
    """The ``pages`` online and all ``corrections`` so far."""

    def __init__(self) -> None:
        self.pages: dict[Month, Page] = {}
        self.corrections: list[Correction] = []
        self._last_shown: dict[Month, Ledger] = {}
        # All reasons ``given`` so far, and by month those from before its shown version.
        self.given: set[str] = set()
        self._earlier_reasons: dict[Month, set[str]] = {}
        self._deleted: set[Month] = set()
        self._closings: dict[Month, Closing] = {}
        # By how much each correction, of itself, moved its month's closing.
        self._moves: list[tuple[Month, Decimal]] = []

    def publish(self, files: Mapping[Month, Ledger], why_moved: Mapping[Month, str]) -> None:
        """Publish ``files``; ``why_moved`` has the reason with which each last came or went."""
        self._closings = {}
        for month in self._last_shown.keys() - files.keys() - self._deleted:
            self._remove(month, why_moved[month])
            self._deleted.add(month)
        for month in sorted({*files, *self.pages}):
            if ledger := self._version_to_show(month, files):
                self._report_change(month, ledger, why_moved[month])
                self._show(month, ledger, is_waiting=ledger != files[month])
                continue
            if month in files and not files[month].has_typo:
                # It is withheld for its opening, and the months that continue from it are as far behind.
                self._close(month, files[month], files[month].opening)
            if month in self.pages:
                self._remove(month, "")

    def _remove(self, month: Month, reason: str) -> None:
        self.pages.pop(month, None)
        self._cancel_removals(month)
        money = sum(abs(entry.amount) for entry in self._last_shown[month].entries)
        self.corrections.append(Correction(month.file, REMOVED, money, [reason] if reason else []))

    def _cancel_removals(self, month: Month) -> None:
        """Let a table count only while it is away, and only once."""
        self.corrections = [
            correction._replace(money=Decimal(0))
            if (correction.file, correction.kind) == (month.file, REMOVED)
            else correction
            for correction in self.corrections
        ]

    def _version_to_show(self, month: Month, files: Mapping[Month, Ledger]) -> Ledger | None:
        if month not in files:
            return None
        ledger, last = files[month], self._last_shown.get(month)
        closing = self._closings.get(month.before) if month.before in self.pages else None
        agrees = closing is None or ledger.opening in (None, *closing)
        opens_as_shown = last is not None and last.opening == ledger.opening
        if not ledger.has_typo and (agrees or opens_as_shown):
            return ledger
        return last if month in self.pages and last.texts <= ledger.texts else None

    def _show(self, month: Month, ledger: Ledger, *, is_waiting: bool) -> None:
        before = self.pages.get(month.before)
        brought = before.balances[-1] if before and before.balances else ledger.opening
        balance = opening = brought if ledger.opening is None else ledger.opening
        rows = [] if ledger.opening is None else [Row(OPENING, None, None, opening)]
        for entry in ledger.entries:
            balance = None if balance is None else balance + entry.amount
            sides = (entry.amount, None) if entry.amount > 0 else (None, -entry.amount)
            rows.append(Row(entry.text, *sides, balance))
        behind = self._close(month, ledger, opening)
        balances = [] if opening is None else [brought, balance]
        self.pages[month] = Page(rows, balances, is_waiting, behind)
        if self._last_shown.get(month) != ledger:
            self._earlier_reasons[month] = set(self.given)
        self._last_shown[month] = ledger
        self._deleted.discard(month)

    def _close(self, month: Month, ledger: Ledger, opening: Decimal | None) -> Decimal:
        """Note the month's closing, if it has one, and return how far it is behind."""
        if opening is None:
            return Decimal(0)
        carried = self._closings[month.before].carried if month.before in self._closings else opening
        self._closings[month] = Closing(opening + ledger.net, carried + ledger.net)
        return carried - opening

    def _report_change(self, month: Month, new: Ledger, why_back: str) -> None:
        old = self._last_shown.get(month)
        if old is None:
            return
        was, now = ({entry.purpose: entry.amount for entry in ledger.entries} for ledger in (old, new))
        money = sum(abs(now.get(purpose, 0) - was.get(purpose, 0)) for purpose in was | now)
        opened = self._own_change_of_opening(month, (new.opening or 0) - (old.opening or 0))
        reasons = new.reasons - old.reasons
        if month in self._deleted and why_back:
            reasons |= {why_back}
        if opened:
            reasons |= new.opening_reasons - self._earlier_reasons[month]
        is_changed = opened or old.entries != new.entries
        if month not in self.pages:
            self._cancel_removals(month)
        if is_changed or month not in self.pages:
            kind = CHANGED if is_changed and month not in self._deleted else RESTORED
            self.corrections.append(Correction(month.file, kind, money + abs(opened), sorted(reasons)))
            self._moves.append((month, opened + new.net - old.net))

    def _own_change_of_opening(self, month: Month, change: Decimal) -> Decimal:
        """Return ``change``, or 0 if published corrections of earlier months add up to it."""
        sums = {Decimal(0)}
        for cause, amount in self._moves:
            if cause.village == month.village and cause < month:
                sums |= {earlier + amount for earlier in sums}
        return Decimal(0) if change in sums else change
