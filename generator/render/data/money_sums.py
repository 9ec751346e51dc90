"""Decides whether the sums of some ledgers are called income and expense, or only money in and money out.

收入 (income) and 支出 (expense) mean earned and spent. Only a standard category shows that an entry is one of
these, and not a loan or money collected for somebody else. If any entry lacks such a category, the sums are
*neutral*: they are called 进账 and 出账, and count all money except openings and internal transfers.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal
from operator import attrgetter

from generator.core.config.translations import ENGLISH_SUM_NAMES
from generator.core.language import _, translate_term
from generator.core.values.per_village import per_village_and_language
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.parts.number_text import money_text
from generator.subjects.finance.totals import total_of, with_all_money

_UNCLASSIFIED = attrgetter("unclassified")


def sum_name(column: str) -> str:
    """Return the translated word for the sum of a summary's side, which may differ from a table's heading."""
    heading = translate_term(column)
    return ENGLISH_SUM_NAMES.get((column, heading), heading)


class MoneySums:
    """The sums of one or more money tables in 元, and the words for them. A side is "income" or "expense".

    ``summaries`` count money the way the words say, so take every figure that is shown with the words from
    them. Tables that are only compared with these (``beside``) are not added, but can make the sums neutral.
    """

    def __init__(self, summaries: Iterable[LedgerSummary], *, beside: Iterable[LedgerSummary] = ()) -> None:
        self._originals = tuple(summaries)
        self.is_neutral = any(map(_UNCLASSIFIED, self._originals)) or any(map(_UNCLASSIFIED, beside))
        self.summaries = tuple(map(_with_all_money, self._originals)) if self.is_neutral else self._originals

    def label(self, side: str) -> str:
        """Return the translated word for the sum of a side."""
        return sum_name(getattr(self.summaries[-1], side))

    def choose(self, earnings: str, neutral: str) -> str:
        """Return the wording that speaks of income and expense, or the one for neutral sums."""
        return neutral if self.is_neutral else earnings

    def total(self, side: str) -> Decimal:
        """Return the sum that ``label`` names."""
        return _total(self.summaries, side)

    def known(self, side: str) -> Decimal:
        """Return the part of ``total`` that the categories show to be earned or spent."""
        return _total(self._originals, side) - self.unknown(side)

    def unknown(self, side: str) -> Decimal:
        """Return the part of ``total`` without a standard category, which may also be earned or spent."""
        unclassified = (
            _factor(summary) * amount
            for summary in self._originals
            for (own_side, _word), amount in summary.unclassified.items()
            if own_side == side
        )
        return sum(unclassified, ZERO)

    def known_part(self, side: str = "income") -> tuple[str, ...]:
        """Return the sentence that accompanies a neutral sum if part of it is ``known``.

        Any ``unknown`` money is named first, or readers would take the known part for all that was earned.
        """
        if not self.is_neutral or not 0 < self.known(side) <= self.total(side):
            return ()
        amount = money_text(self.known(side))
        if unknown := self.unknown(side):
            wording = (
                _(
                    "Of the money in, {unknown} has no standard category. "
                    "Of the rest, {amount} is booked as income."
                )
                if side == "income"
                else _(
                    "Of the money out, {unknown} has no standard category. "
                    "Of the rest, {amount} is booked as spending."
                )
            )
            return (wording.format(unknown=money_text(unknown), amount=amount),)
        if side == "income":
            return (_("Of the money in, {amount} is counted as income here.").format(amount=amount),)
        return (_("Of the money out, {amount} is counted as spending here.").format(amount=amount),)

    @property
    def unmapped_words(self) -> list[tuple[str, str]]:
        """Return the side and the word of each custom category that maps to no standard one."""
        keys = dict.fromkeys(key for summary in self._originals for key in summary.unclassified)
        return [(side, word) for side, word in keys if word]


def _factor(summary: LedgerSummary) -> Decimal | int:
    return money_factor(summary.unit) or 1


def _total(summaries: Iterable[LedgerSummary], side: str) -> Decimal:
    total = ZERO
    for summary in summaries:
        total += _factor(summary) * total_of(summary.accounts, side)
    return total


@per_village_and_language
def _with_all_money(summary: LedgerSummary) -> LedgerSummary:
    """Return a summary whose two sides include loans, deposits and other passing money, and say so."""
    item = summary.resource.item.ledger or summary.resource.item
    categories = {"income": dict(summary.income_by), "expense": dict(summary.expense_by)}
    accounts, joined = with_all_money(item, summary.accounts, summary.passing)
    for (side, entity, category), amount in joined.items():
        categories[side][entity, category] = amount
    return replace(
        summary,
        income=_("Money in"),
        expense=_("Money out"),
        accounts=accounts,
        income_count=summary.income_count + summary.passing_counts["income"],
        expense_count=summary.expense_count + summary.passing_counts["expense"],
        income_by=categories["income"],
        expense_by=categories["expense"],
        passing={},
    )
