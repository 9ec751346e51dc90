"""Decides a row's three marks: the sheet adds up, continues last month, and agrees with the bank.

A tick always stands for a comparison of two independent figures.

In a compared line, ``hers`` is the figure that the sheet states, and ``ours`` is the computed one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator.check.figures import money
from generator.core.language import _
from generator.core.values.table import ZERO
from generator.desk.pages.clerk.reconcile.comparison import ComparedLine, comparisons_of
from generator.desk.pages.township.packet.village_month import DraftLedger, VillageMonth
from generator.desk.stores.month_checks import BankCheck, BankState, Figures
from generator.importer.staging.verdict import Witness


@dataclass(frozen=True, slots=True)
class RowMark:
    """A word with the CSS class and the icon of a board state. The default is a dash: nothing compared."""

    word: str
    look: str = "none"
    icon: str = "none"
    url: str = ""

    @property
    def is_tick(self) -> bool:
        """Return whether two figures were compared and agree."""
        return self.icon == "tick"


def _tick(word: str) -> RowMark:
    return RowMark(word, "live", "tick")


def _doubt(word: str) -> RowMark:
    return RowMark(word, "back", "ask")


def _difference(amount: Decimal) -> RowMark:
    return _doubt(_("Off by {amount}").format(amount=money(abs(amount))))


class SheetSums:
    """A draft's own figures beside the computed ones, as its sheet page shows them for each account."""

    def __init__(self, draft: DraftLedger) -> None:
        self._table = draft.table
        # Each account's lines are its opening, money in, money out and closing, in this order.
        self._accounts = [account.lines for account in comparisons_of(draft.table, draft.imported)]

    def figures(self) -> Figures:
        """Return the figures of a ledger that an error holds back, if it has one account."""
        if len(self._accounts) != 1 or not self._accounts[0]:
            return Figures()
        opening, *others = self._accounts[0][: len(Figures._fields)]
        sourced = (opening.hers or opening.ours, *(line.ours for line in others))
        return Figures(*(figure.amount if figure else None for figure in sourced))

    def adds_up(self) -> RowMark:
        """Return whether the rows add up to the sheet's own totals and balances."""
        for lines in self._accounts:
            for line in lines[1:]:
                if line.difference:
                    return _difference(line.difference)
        if self._table.is_proved:
            return _tick(_("Adds up"))
        return RowMark(_("Not verified") if self._table.is_sound else _("Answer first"))

    def continues(self, opening: Decimal | None, last_closing: Decimal | None) -> RowMark:
        """Return whether the month opens with the balance with which last month closed."""
        if last_closing is None:
            return RowMark(_("No previous month"))
        openings = [lines[0] for lines in self._accounts if lines]
        if difference := sum((line.difference for line in openings), ZERO):
            return _difference(difference)
        if opening is None:
            return RowMark(_("Answer first"))
        if opening != last_closing:
            return _difference(opening - last_closing)
        return _tick(_("Continues")) if self._states_opening(openings) else RowMark(_("Carried over"))

    def _states_opening(self, openings: Sequence[ComparedLine]) -> bool:
        """Return whether the opening follows from the sheet, and was not just copied from last month."""
        tallies = self._table.verdict.tallies
        if tallies and all(Witness.BALANCE in sums.witnesses for sums in tallies):
            return True
        return bool(openings) and all(line.hers for line in openings)


def bank_mark(source: VillageMonth, bank: BankCheck) -> RowMark:
    """Return the comparison with the bank, linked to the 调节表 (reconciliation statement)."""
    page = "/waiting" if source.own_statements else ""
    return replace(
        _bank_mark(source, bank), url=f"/bank/{source.village.slug}{page}?month={source.month.text}"
    )


def _bank_mark(source: VillageMonth, bank: BankCheck) -> RowMark:
    statements = source.own_statements
    if source.drafts and not (source.draft and source.draft.table.is_sound):
        return RowMark(_("Answer first") if statements else _("No statement"))
    if any(statement.number in bank.refusals for statement in statements):
        return _doubt(_("Not settled"))
    marks = {
        BankState.ABSENT: RowMark(_("Needs the ledger") if statements else _("No statement")),
        BankState.UNDIVIDED: RowMark(_("No account column") if statements else _("No statement")),
        BankState.PARTIAL: RowMark(_("A statement is missing")),
        BankState.DIFFERS: _difference(bank.difference) if bank.difference else _doubt(_("does not agree")),
        BankState.AGREES: _tick(_("agrees")),
    }
    return marks[bank.state]
