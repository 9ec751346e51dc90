"""Fits an answer to the page that it opens.

A "card" is the box that shows an answer. A "closed" list of persons shows only its totals.
"""

from __future__ import annotations

from generator.render.answers.answer import Answer
from generator.render.answers.plain_answers import CLOSED, ROWS
from generator.render.data.village_data import VillageData


def card_of(answer: Answer | None) -> Answer | None:
    """Return ``answer`` as a page's card. A row count gets no card, and a closed list's card no question."""
    # The name of an answer about an earlier record ends in "@" and that record's period.
    if answer is None or answer.name.partition("@")[0] == ROWS:
        return None
    return answer._replace(asked=()) if answer.name == CLOSED else answer


def description_of(village_data: VillageData, answer: Answer | None, default: str) -> str:
    """Return the description of a lasting page, which search and feeds keep: it names no person."""
    if answer is None:
        return default
    item = village_data.latest_item(answer.item)
    return default if item.is_private or item.layout == "election" else answer.in_short
