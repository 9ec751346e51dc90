"""Knows which answers tell a figure that every later payment may change, and as of which day they do."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from generator._internal.formats.cells.units import money_factor
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.item import DisclosureItem
from generator._internal.model.resource import RegisterKind, Resource, postings_of
from generator._internal.site.village_data import VillageData

# The headings of what is paid, used or left so far.
_SO_FAR = re.compile("^(?:累计|本年)?(?:已|未[付收])|^结[存余]$")
_AS_OF = re.compile(r"截[至止]到?(?:(\d{4})年)?(\d\d?)月(\d\d?)[日号]")


class TableDay(NamedTuple):
    """The day as of which a table speaks, and the later one on which it was ``changed`` in place, if any."""

    day: date
    changed: date | None = None


def rule_named(item: DisclosureItem, answer_name: str) -> AnswerRule | None:
    """Return the rule from which an answer was computed."""
    name = answer_name.partition("@")[0].partition("/")[0]
    return next((rule for rule in item.answers if rule.name == name), None)


def is_running(item: DisclosureItem, rule: AnswerRule | None) -> bool:
    """Return whether a rule says how much money is paid, left or owed so far."""
    if rule is None or item.is_ledger:
        return False
    told = {column for one in rule.sentences for _words, column, _form in pieces_of(one.say)}
    return any(
        (field.role in ("closing", "balance") or _SO_FAR.search(field.name))
        and (money_factor(field.unit) if field.unit else field.is_numeric and item.schema.name_of("measure"))
        for field in item.schema.fields
        if field.name in told
    )


def table_day(village_data: VillageData, resource: Resource) -> TableDay:
    """Return the day that a table's last posting names, else its own day; at most the period's end.

    A correction does not tell how far the figures run, so its posting does not count.
    """
    obligation, end = village_data.obligations.get(resource.path), resource.period.end
    postings = postings_of(obligation.lines, village_data.checked_village.as_of) if obligation else []
    dating = [one for one in postings if one.kind != RegisterKind.CORRECTED] or postings[:1]
    if not dating or (posted := dating[-1].posted_from) is None:
        return TableDay(end)
    when = posted
    if found := _AS_OF.search("".join(dating[-1].note.split())):
        month, day = int(found[2]), int(found[3])
        with suppress(ValueError):
            named = date(int(found[1] or posted.year - (month > posted.month)), month, day)
            when = named if resource.period.start <= named <= posted else posted
    if resource.item.period_kind is not None and when >= end:
        return TableDay(end)
    entries = (one for one in village_data.corrections.entries if not one.shown)
    changes = [one.day for one in entries if one.path == resource.path]
    changes += filter(None, (one.posted_from for one in postings))
    return TableDay(when, max((one for one in changes if one > posted), default=None))
