"""Fits an answer to the page that it opens."""

from __future__ import annotations

from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.plain_answers import CLOSED, ROWS
from generator._internal.site.village_data import VillageData


def card_of(answer: Answer | None, *above: str) -> Answer | None:
    """Return ``answer`` as a page's card, without a question that stands ``above`` it.

    A number of rows answers no question, and gets no card. A closed list's totals need no question.
    """
    if answer is None or answer.name.partition("@")[0] == ROWS:
        return None
    is_repeated = not answer.heading and not answer.lines and answer.asked[0] in above
    return answer._replace(asked=()) if is_repeated or answer.name == CLOSED else answer


def description_of(village_data: VillageData, answer: Answer | None, default: str) -> str:
    """Return the description of a lasting page, which search and feeds keep: it names no person."""
    if answer is None:
        return default
    item = village_data.latest_item(answer.item)
    return default if item.is_private or item.layout == "election" else answer.in_short
