"""The result of reconciling a table (已核对, "checked", or not), with the figures to show the clerk.

Amounts are *proved* when an independent figure confirms them. A *tally* is one TableSums.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum

from generator.check.figures import money
from generator.core.language import N_, _, join_list, join_texts, translate_message, translate_term


class Witness(StrEnum):
    """What confirms a table's amounts: its totals, its stated balances, or a figure entered by the clerk."""

    TOTALS = "totals"
    BALANCE = "balance"
    GIVEN = "given"


_WITNESSES = {
    Witness.TOTALS: N_("the sheet's totals"),
    Witness.BALANCE: N_("the sheet's balances"),
    Witness.GIVEN: N_("your figure"),
}


@dataclass(frozen=True, slots=True)
class GivenFigure:
    """A figure from outside the sheet: the passbook's balance, or the sum of the payment order.

    ``names`` pick the table and account that it is of; ``reason`` explains a difference (未达账项).
    Where no reviewer's page will show the reason, it ``is_registered`` with the publication.
    """

    amount: Decimal
    names: tuple[str, ...] = ()
    reason: str = ""
    is_registered: bool = False


@dataclass(frozen=True, slots=True)
class TableSums:
    """The sums of one account of a ledger, or of a whole list."""

    names: tuple[str, ...]
    result: Decimal  # the account's closing balance, or the list's total
    opening: Decimal | None = None  # None for a list
    income: Decimal = Decimal(0)
    incomes: int = 0  # the number of entries of income, or of a list's rows
    expense: Decimal = Decimal(0)
    expenses: int = 0
    witnesses: tuple[Witness, ...] = ()
    given: GivenFigure | None = None
    counts: str = ""  # what a list's rows are called, such as "households"
    # The parts of income and of expense that only moved between the village's accounts.
    transfers: tuple[Decimal, Decimal] = (Decimal(0), Decimal(0))
    # The entries equal their totals, but nothing confirms the opening balance, and so the closing balance.
    has_lone_opening: bool = False
    # The running balances confirm all the other entries, but no balance comes before the first.
    has_lone_first_entry: bool = False
    defaults: tuple[str, ...] = ()  # the schema's names for a book that the sheet does not name

    @property
    def stated_names(self) -> tuple[str, ...]:
        """Return the names without the schema's ``defaults``, which nobody wrote."""
        return tuple(name for name in self.names if name not in self.defaults)

    @property
    def prefix(self) -> str:
        """Return how a sentence on this account begins: "村集体 银行：", or "" without a name."""
        return _("{series}: ").format(series=" ".join(self.stated_names)) if self.stated_names else ""

    @property
    def differs(self) -> bool:
        """Return whether the clerk's control figure differs from the table's result."""
        return self.given is not None and self.given.amount != self.result

    def transfers_note(self) -> str:
        """Return by how much the page's income and expense will differ from these, or ""."""
        if not any(self.transfers):
            return ""
        text = _(
            "Of these, {income} in and {expense} out are transfers, "
            "which the page counts as neither income nor expense"
        )
        return text.format(income=money(self.transfers[0]), expense=money(self.transfers[1]))

    def outstanding(self) -> str:
        """Return the difference from the figure from outside with its reason, or ""."""
        if self.given is None or not self.differs or not self.given.reason:
            return ""
        return _(
            "{account}the sheet has {result} and the passbook or payment order {given}, "
            "a difference of {difference}: {reason}"
        ).format(
            account=self.prefix,
            result=money(self.result),
            given=money(self.given.amount),
            difference=money(abs(self.result - self.given.amount)),
            reason=self.given.reason,
        )


@dataclass(frozen=True, slots=True)
class TableVerdict:
    """The tallies of one table; none where it has no amounts that add up.

    ``wants_figure`` is set for the tables that a passbook or a payment order can prove. ``guessed`` are
    the sums of the categories that only the words of summaries indicate, largest first. Unless its titles are
    understood, a table may be of something else, and only a figure from outside proves it.
    """

    tallies: tuple[TableSums, ...] = ()
    wants_figure: bool = False
    guessed: tuple[tuple[str, Decimal], ...] = ()
    is_understood: bool = True

    @property
    def is_proved(self) -> bool:
        """Return whether every amount is proved, and no figure from outside differs."""
        if not self.tallies:
            return False
        is_identified = self.is_understood or all(sums.given for sums in self.tallies)
        return is_identified and all(sums.witnesses and not sums.differs for sums in self.tallies)

    @property
    def witnesses(self) -> tuple[Witness, ...]:
        """Return what proves the table; nothing unless all of it is proved."""
        present = {witness for sums in self.tallies for witness in sums.witnesses}
        return tuple(witness for witness in Witness if witness in present and self.is_proved)

    def status(self, given: str = _WITNESSES[Witness.GIVEN]) -> str:
        """Return 已核对 and by what, or 未核对 and why; ``given`` names the figure from outside."""
        if self.is_proved:
            by = join_list(
                translate_message(given if witness is Witness.GIVEN else _WITNESSES[witness])
                for witness in self.witnesses
            )
            return _("Checked: agrees with {witnesses}").format(witnesses=by)
        if not self.tallies:
            return _("Not checked: cunwu computes no control total for this table")
        if any(sums.differs for sums in self.tallies):
            return _("Not checked: differs from {given}").format(given=translate_message(given))
        if not self.is_understood and all(sums.witnesses for sums in self.tallies):
            return _(
                "Not reconciled: the rows match the sheet's total, "
                "but its title or name has words that are not understood"
            )
        if all(sums.witnesses or sums.has_lone_opening for sums in self.tallies):
            return _(
                "Not verified: the entries equal the sheet's totals, "
                "but no other figure confirms the opening balance"
            )
        if all(sums.witnesses or sums.has_lone_first_entry for sums in self.tallies):
            return _(
                "Partly checked: the sheet's balances confirm every entry but the first. "
                "To check that one too, add a row with the opening balance"
            )
        return _("Not checked: the sheet has no total or balance that covers every entry")

    def categories_note(self) -> str:
        """Return the guessed categories with their sums, among which a wrong guess stands out; or ""."""
        sums = join_list(
            join_texts(" ", (translate_term(word), money(amount))) for word, amount in self.guessed
        )
        return sums and _(
            "The categories were inferred from the descriptions and cannot be verified; check them: {sums}"
        ).format(sums=sums)

    def lines(self) -> Iterator[str]:
        """Yield the summary for the clerk: each explained difference, the guesses, and the status."""
        yield from filter(None, (sums.outstanding() for sums in self.tallies))
        yield from filter(None, [self.categories_note()])
        yield self.status()
