"""Keeps a custom template from printing money in and money out as income and spending.

If a ledger has unclassified money, its sums are neutral (see ``money_sums``). A template may print its own
word, such as 支出 (spending), before a figure, so it gets such figures only from the variable
``neutral_view``. The variable ``view`` keeps the sentences, which contain the right words.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.render.answers.answer import Answer
from generator.render.data.ledger_summary import LedgerSummary

# The attributes of a record's view that contain sums as separate figures.
_SUMS = frozenset({"bill", "charts", "equations", "ledger", "rows"})


class AnswerText(NamedTuple):
    """An answer without its separate figures."""

    sentence: str
    details: tuple[str, ...]
    remarks: tuple[str, ...]


class ViewText(NamedTuple):
    """The variable ``view`` of an item's or a year's page whose sums are neutral."""

    title: str
    answer: AnswerText | None
    asking: object = None


class RecordWithoutSums:
    """The variable ``view`` of a record's page whose sums are neutral."""

    def __init__(self, view: Any) -> None:
        self._view = view
        self.answer = answer_text(view.answer)

    def __getattr__(self, name: str) -> Any:
        if name in _SUMS:
            raise AttributeError(name)
        return getattr(self._view, name)


def answer_text(answer: Answer | None) -> AnswerText | None:
    """Return the sentences of an answer, or None if there is no answer."""
    if answer is None:
        return None
    return AnswerText(answer.sentence, answer.details, answer.remarks)


def neutral_items(summaries: Mapping[str, LedgerSummary]) -> set[str]:
    """Return the names of the items that have unclassified money in one of the ``summaries``."""
    return {item for item, _period in neutral_periods(summaries)}


@per_village
def neutral_periods(summaries: Mapping[str, LedgerSummary]) -> set[tuple[str, Period]]:
    """Return the item and the period of each ledger that has unclassified money."""
    resources = (summary.resource for summary in summaries.values() if summary.unclassified)
    return {(resource.item.name, resource.period) for resource in resources}
