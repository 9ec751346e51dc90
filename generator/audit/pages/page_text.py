"""Formats a red flag's message for a page, with dates written as on the rest of the site."""

from __future__ import annotations

from datetime import date

from generator.core.language.translate import (
    FormattedMessage,
    JoinedMessage,
    LazyMessage,
    SubstitutedMessage,
    in_current_language,
)
from generator.render.parts.number_text import day


def page_text(message: str) -> str:
    """Return a message in the page's language. Reports and the log of questions keep its ISO dates."""
    return in_current_language(_with_spelt_dates(message))


def _with_spelt_dates(text: str) -> str:
    if isinstance(text, FormattedMessage):
        facts = {name: _spelt_fact(fact) for name, fact in text.facts.items()}
        return FormattedMessage(text.message, facts, str.format(text.message, **facts))
    if isinstance(text, JoinedMessage) and not isinstance(text, SubstitutedMessage):
        return LazyMessage(text.mark).join(map(_with_spelt_dates, text.parts))
    return text


def _spelt_fact(fact: object) -> object:
    if isinstance(fact, date):
        return day(fact)
    if isinstance(fact, str):
        return _with_spelt_dates(fact)
    return fact
