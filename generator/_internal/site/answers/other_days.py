"""Finds the days that a document's text names besides those of its columns; only its words tell their use."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator._internal.messages import _
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.answers.remarks.notices import (
    NOTICE,
    days_ahead,
    decided_on,
    is_quotable,
    outage_start,
    sentences_of,
    single_day_words,
    within_reach,
)
from generator._internal.site.answers.remarks.written_days import (
    has_unread_day,
    is_relative,
    names_in_short,
    written_days,
)
from generator._internal.site.village_data import VillageData

_MOST_SENTENCES = 3


class _OtherDays(NamedTuple):
    """The days, in order, and the words that name them; "" if those cannot be quoted."""

    days: tuple[date, ...] = ()
    quote: str = ""
    # The text also names a time that is no day of the calendar: 下周五.
    has_unread: bool = False
    # The words on the column's own day, if that is no deadline.
    own_quote: str = ""


def coming_days(village_data: VillageData, resource: Resource) -> list[date]:
    """Return the days, not yet over, that only the text of a document with a reminder names."""
    return [one for one in _found(village_data, resource).days if not village_data.is_past(one)]


def with_other_days(village_data: VillageData, resource: Resource, title: str) -> str:
    """Return a title with the words on its ``coming_days``, or on a time that was not read."""
    found, days = _found(village_data, resource), coming_days(village_data, resource)
    if not found.has_unread and not (days if found.quote else within_reach(village_data, resource, days)):
        return _quoted(title, found.own_quote) if found.own_quote else title
    return _quoted(title, found.quote)


def _quoted(title: str, quote: str) -> str:
    return _("{text}（{qualifiers}）").format(text=title, qualifiers=_words(quote))


def other_days_remarks(village_data: VillageData, resource: Resource, rule: AnswerRule) -> Iterator[str]:
    """Yield the words on the other days, if ``rule`` tells a reminder's day and not the text."""
    if not _has_text(village_data, resource):
        return
    item, told = resource.item, {name for one in rule.sentences for _w, name, _form in pieces_of(one.say)}
    if item.schema.name_of("text") not in told and any(one.column in told for one in item.reminders):
        days, quote, has_unread, own_quote = village_data.once(_other_days, resource)
        if days or has_unread or own_quote:
            yield _("{text}。").format(text=_words(quote if days or has_unread else own_quote))


def whole_notice_remark(resource: Resource) -> str:
    """Return the remark that quotes all of a notice, whose own page has that text anyway; else ""."""
    text = "。".join(sentences_of(resource)) if resource.item.name == NOTICE else ""
    return _("{text}。").format(text=_words(text)) if text else ""


def _words(quote: str) -> str:
    return _("原文：「{sentence}」").format(sentence=quote) if quote else _("原文另有日期")


def _has_text(village_data: VillageData, resource: Resource) -> bool:
    item = resource.item
    return bool(item.reminders) and item.is_document and resource.path in village_data.tables


def _found(village_data: VillageData, resource: Resource) -> _OtherDays:
    return village_data.once(_other_days, resource) if _has_text(village_data, resource) else _OtherDays()


def _other_days(village_data: VillageData, resource: Resource) -> _OtherDays:
    cells = (cell for one in resource.item.reminders for cell in resource.table.values.get(one.column, ()))
    announced, decided = sorted(cell for cell in cells if isinstance(cell, date)), decided_on(resource)
    # A notice without a deadline announces no day that could hide another.
    if resource.item.name == NOTICE and not announced:
        return _OtherDays()
    known, sentences = {decided, outage_start(village_data, resource), *announced}, sentences_of(resource)
    found = {one: own for one in sentences if (own := _days_in(one, decided, announced) - known)}
    if not found:
        is_notice = resource.item.name == NOTICE
        has_unread = is_notice and _names_unread("。".join(sentences), decided, announced)
        return _OtherDays(has_unread=has_unread, own_quote=_single_day_quote(resource, sentences))
    days = tuple(sorted({day for own in found.values() for day in own}))
    return _OtherDays(days, _quote(resource, list(found)))


def _single_day_quote(resource: Resource, sentences: list[str]) -> str:
    clauses = single_day_words(resource)
    own = [one for one in sentences if any(clause in one for clause in clauses)]
    return _quote(resource, own) if own else ""


def _quote(resource: Resource, sentences: list[str]) -> str:
    """Return all of a short text, or else all ``sentences``: a part of them would hide the rest."""
    quotes = (
        "。".join(parts)
        for parts in (["。".join(sentences_of(resource))], sentences)
        if len(parts) <= _MOST_SENTENCES
        and all(is_quotable(resource, one) and not is_relative(one) for one in parts)
    )
    return next(quotes, "")


def _names_unread(text: str, decided: date, announced: list[date]) -> bool:
    """Return whether a text names a time that cannot be read, and that is not its own word for its day."""
    if any(names_in_short(text, decided, one) for one in announced):
        return False
    return is_relative(text) or (has_unread_day(text, decided) and bool(written_days(text, decided)))


def _days_in(sentence: str, decided: date, announced: list[date]) -> set[date]:
    """Return the days in the half year after a decision or else, since pay may follow late, after its day."""
    return {
        day
        for one in written_days(sentence, decided)
        for day in days_ahead(decided, [one]) or days_ahead(max(announced, default=decided), [one])
    }
