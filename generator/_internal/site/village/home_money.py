"""The money on a village's home page, and questions to begin with: all of it from the computed answers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from itertools import islice
from typing import NamedTuple

from generator._internal.messages import _
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.ledger_wording import Ledgers
from generator._internal.site.answers.plain_answers import NIL, ROWS
from generator._internal.site.answers.time_spans import DEBTS
from generator._internal.site.answers.village_answers import item_answers
from generator._internal.site.ledger_summary import SIDES
from generator._internal.site.parts.links import ListLink
from generator._internal.site.parts.number_text import rounded_amount
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.ledger_charts import BalanceLine, FlowChart, balance_line, recent_flows

# The items whose questions are offered as examples, as far as the village has answers to them.
# No list of persons: the home page must be the same for whoever rebuilds it without the lists.
_ASKED_ITEMS = ("distribution", "cadre_pay", "contracts", "projects", DEBTS)
_MOST_QUESTIONS = 3
_TWO_MONTHS = timedelta(days=62)


class HomeMoney(NamedTuple):
    """What is left, how it went, and what is owed; ``largest`` are the newest ledger's largest payments."""

    balance: Answer
    line: BalanceLine | None
    flows: FlowChart | None
    largest: Answer | None
    debt: ListLink | None
    # The newest period's income and spending.
    month: str = ""
    # Says that no ledger has followed for months.
    behind: str = ""

    @property
    def notes(self) -> tuple[str, ...]:
        """Return what stands beneath the balance."""
        return self.balance.noting([self.behind]).remarks


def home_money(village_data: VillageData, ledger: str | None) -> HomeMoney | None:
    """Return the money of the item ``ledger``; None if nothing of it is published."""
    if ledger is None:
        return None
    answers = {answer.name: answer for answer in item_answers(village_data, ledger)}
    if "balance" not in answers:
        return None
    resources = village_data.items[ledger]
    summaries = [village_data.summaries[one.path] for one in resources if one.path in village_data.summaries]
    period = summaries[-1].resource.period
    books = Ledgers(village_data, [one.resource for one in summaries if one.resource.period == period])
    income, expense = (rounded_amount(books.total(side)) for side in SIDES)
    is_behind = resources[-1].period == period and village_data.is_past(period.end + _TWO_MONTHS)
    return HomeMoney(
        balance=answers["balance"],
        line=balance_line(summaries, village_data.covered_until),
        flows=recent_flows(village_data, ledger, summaries),
        largest=answers.get("largest"),
        debt=_debt(village_data),
        month=_("收 {income}，支 {expense}").format(income=income, expense=expense),
        behind=_("此后的账还没有公开。") if is_behind and not village_data.village.valid_to else "",
    )


def _debt(village_data: VillageData) -> ListLink | None:
    answer = _lead(village_data, DEBTS)
    if answer is None:
        return None
    nothing = ""
    if answer.name == NIL:
        last = next((one for one in item_answers(village_data, DEBTS) if one.name != NIL), answer)
        if last.value is not None:
            answer, nothing = last, _("{period}登记为本期无").format(period=answer.span)
    if answer.value is None:
        return ListLink(answer.in_short, "", None, answer.url)
    figure = rounded_amount(answer.value, answer.unit)
    title = _("{heading} {figure}").format(heading=answer.heading, figure=figure)
    note = " · ".join(filter(None, (answer.span, nothing, " ".join(answer.remarks))))
    return ListLink(title, note, None, answer.url)


def example_questions(village_data: VillageData) -> Iterator[ListLink]:
    """Yield a few questions that this village's records answer, each leading to its answer."""
    answers = filter(None, (_lead(village_data, name) for name in _ASKED_ITEMS))
    for answer in islice(answers, _MOST_QUESTIONS):
        yield ListLink(answer.asked[0], "", None, answer.url)


def _lead(village_data: VillageData, item: str) -> Answer | None:
    """Return an item's first answer, unless it only counts rows."""
    answers = item_answers(village_data, item) if item in village_data.items else ()
    return answers[0] if answers and answers[0].name != ROWS else None
