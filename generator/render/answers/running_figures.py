"""Finds the answers whose figure any later payment may change, and the date on which the figure applies.

A "posting" is a line of the village's register, which records that a table was put up, and may have a note.
"""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.answer_rule import AnswerRule, pieces_of
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village
from generator.core.values.resource import Publication, RegisterKind, Resource, postings_of
from generator.read.formats.cells.units import money_factor
from generator.render.data.village_data import VillageData

# The headings of what is paid, used or left so far, such as 累计已付 ("paid to date"), 未收 ("not yet
# received") and 结余 ("balance").
_SO_FAR = re.compile("^(?:累计|本年)?(?:已|未[付收])|^结[存余]$")
# "As of" a date, as in 截至2026年6月30日; the year is optional. Spaces are removed before both patterns
# apply.
_AS_OF = re.compile(r"截[至止]到?(?:(\d{4})年)?(\d\d?)月(\d\d?)[日号]")
_AS_OF_IN_ENGLISH = lazy_regex(r"(?i)as(?:of|at)(\d{4})-(\d\d)-(\d\d)")


def rule_named(item: DisclosureItem, answer_name: str) -> AnswerRule | None:
    """Return the rule from which an answer was computed."""
    name = answer_name.partition("@")[0].partition("/")[0]
    return next((rule for rule in item.answers if rule.name == name), None)


@per_village
def is_running(item: DisclosureItem, rule: AnswerRule | None) -> bool:
    """Return whether a rule says how much money is paid, left or owed so far."""
    if rule is None or item.is_ledger:
        return False
    quoted_columns = {
        column for sentence in rule.sentences for _words, column, _form in pieces_of(sentence.say)
    }
    for field in item.schema.fields:
        if field.name not in quoted_columns:
            continue
        if field.role not in ("closing", "balance") and not _SO_FAR.search(field.name):
            continue
        if field.unit:
            if money_factor(field.unit):
                return True
        elif field.is_numeric and item.schema.name_of("measure"):
            return True
    return False


def table_day(village_data: VillageData, resource: Resource) -> date:
    """Return the day that a table's posting names, else that of its last change; at most the period's end."""
    named, changed = _days_of(village_data, resource)
    end = resource.period.end
    return min(named or changed or end, end)


def stated_day(village_data: VillageData, resource: Resource) -> date | None:
    """Return the day of its period that a table's posting names; None if the clerk has named none."""
    named, _changed = village_data.once(_days_of, resource)
    return named if named and named <= resource.period.end else None


def _days_of(village_data: VillageData, resource: Resource) -> tuple[date | None, date | None]:
    """Return the day that a table's posting names, unless an update followed, and that of its last change."""
    obligation = village_data.obligations.get(resource.path)
    postings = postings_of(obligation.lines, village_data.checked_village.as_of) if obligation else []
    named = None
    posted = None
    for posting in postings:
        # A correction keeps the day that was named before.
        named = _named_day(posting, resource) or (named if posting.kind == RegisterKind.CORRECTED else None)
        posted = posting.posted_from
    if posted is None:
        return None, None
    changes = []
    for entry in village_data.corrections.entries:
        is_later_edit = not entry.shown and entry.day > posted and entry.path == resource.path
        if is_later_edit and (entry.is_update or not named):
            changes.append(entry.day)
    return (None, max(changes)) if changes else (named, posted)


def _named_day(posting: Publication, resource: Resource) -> date | None:
    note = "".join(posting.note.split())
    match = note and (_AS_OF.search(note) or _AS_OF_IN_ENGLISH.search(note))
    if match and (posted := posting.posted_from):
        month = int(match[2])
        day = int(match[3])
        with suppress(ValueError):
            # Without a year, a month after that of the posting belongs to the year before.
            named = date(int(match[1] or posted.year - (month > posted.month)), month, day)
            return named if resource.period.start <= named <= posted else None
    return None
