"""Reports the money whose category says that it was neither earned nor spent, such as a loan."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import reduce
from itertools import groupby
from operator import itemgetter
from typing import Any

from generator.core.config.catalogue.chart import is_earmarked, is_earmarked_receipt
from generator.core.language import _, as_sentence, pgettext, translate_term
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.answers.figures import number
from generator.render.answers.time_spans import files_by_period
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, join_words, labelled
from generator.subjects.finance.totals import SIDES, moved_away


def passing_sums(summaries: Iterable[LedgerSummary], entity: str = "") -> list[tuple[str, str, Decimal]]:
    """Return (side, category, yuan) for such money, of one entity or of all. Money in comes first."""
    sums: dict[tuple[str, str], Decimal] = {}
    for summary in summaries:
        factor = money_factor(summary.unit) or 1
        for (side, owner, category), value in summary.passing.items():
            if entity in ("", owner):
                sums[side, category] = sums.get((side, category), ZERO) + factor * value
    return [(*key, value) for side in SIDES for key, value in sums.items() if value and key[0] == side]


def has_earmarked_money(village_data: VillageData, until: date) -> bool:
    """Return whether the village had received or spent money for a set purpose by ``until``.

    Such money is not income, but what is paid from it is spending, under any category and in any later year.
    The difference between income and spending is then neither a surplus nor a deficit.
    """
    return village_data.once(_first_earmarked) <= until


def _first_earmarked(village_data: VillageData) -> date:
    starts = []
    for summary in village_data.summaries.values():
        received = (is_earmarked(category, side) for side, _owner, category in summary.passing)
        spent = (is_earmarked(category, "expense") for _owner, category in summary.expense_by)
        if any(received) or any(spent):
            starts.append(summary.resource.period.start)
    return min(starts, default=date.max)


def passing_lines(sums: Iterable[tuple[str, str, Decimal]]) -> Iterator[tuple[str, Decimal]]:
    """Yield ``passing_sums`` as the lines of an equation."""
    for side, category, value in sums:
        wording = _("+ {category} (not income)") if side == SIDES[0] else _("− {category} (not spending)")
        yield wording.format(category=translate_term(category)), value


def passing_remarks(sums: Iterable[Sequence[Any]]) -> Iterator[str]:
    """Yield one remark on ``passing_sums``, whose amounts may be texts."""
    clauses = []
    for side, side_sums in groupby(sums, itemgetter(0)):
        parts = [labelled(kind, number(Decimal(value), YUAN).text) for _side, kind, value in side_sums]
        wording = _("Income excludes {parts}") if side == SIDES[0] else _("Spending excludes {parts}")
        clauses.append(wording.format(parts=join_words(parts)))
    if clauses:
        yield as_sentence(reduce(_one_after_another, clauses))


def earmarked_remarks(summaries: Iterable[LedgerSummary]) -> tuple[str, ...]:
    """Return the ``passing_remarks`` if they name an earmarked grant. It often dwarfs the income."""
    passing = passing_sums(summaries)
    if any(is_earmarked_receipt(category, side) for side, category, _amount in passing):
        return tuple(passing_remarks(passing))
    return ()


def _one_after_another(first: str, second: str) -> str:
    """Return two statements as one sentence in Chinese, and as two in English."""
    return pgettext("related sentences", "{first}. {second}").format(first=first, second=second)


def moved_remarks(village_data: VillageData, ledger: Resource) -> Iterator[str]:
    """Yield what, up to the period of ``ledger``, was invested or moved to accounts of no ledger."""
    if away := village_data.once(_moved_away, ledger.item.name).get(ledger.period):
        remark = _("A further {amount} was moved to other accounts or invested, and is not in the balance.")
        yield remark.format(amount=number(away, YUAN).text)


def _moved_away(village_data: VillageData, item_name: str) -> dict[Period, Decimal]:
    away = ZERO
    by_period = {}
    for period, files in village_data.once(files_by_period, item_name).items():
        for summary in filter(None, (village_data.summaries.get(file.path) for file in files)):
            factor = money_factor(summary.unit) or 1
            away += factor * moved_away(summary.resource.item, summary.accounts, summary.passing)
        by_period[period] = away = max(away, ZERO)
    return by_period
