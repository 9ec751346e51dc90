"""Lists the meetings and notices that follow a decision or a notice: nothing shows that it still holds."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from datetime import date
from math import fsum, log, sqrt
from typing import NamedTuple

from generator._internal.checks.elections.quorum import SHORT_VOTES
from generator._internal.messages import _, ngettext
from generator._internal.model.resource import Resource
from generator._internal.site.answers.remarks.later_amendments import amendments
from generator._internal.site.answers.remarks.later_notices import (
    documents_since,
    held_changes,
    later_changes,
    subject_words,
)
from generator._internal.site.answers.remarks.notices import (
    MEETING,
    NOTICE,
    dated_title,
    decided_on,
    document_text,
    held_remarks,
    rejection_of,
)
from generator._internal.site.answers.remarks.written_days import days_in
from generator._internal.site.parts.number_text import join_sentences
from generator._internal.site.village_data import VillageData

MOST_NAMED = 2
# Likeness runs from 0 to 1. It decides what is named, never what is counted or linked.
_ALIKE = 0.1
# As if there were this many more documents: among two or three, every shared word would seem common.
_UNSEEN = 10
# So many of the next documents and of the newest are compared, or time would grow with the square.
_WEIGHED = 30
_CITED = re.compile(r"(?:项目|合同) ?([A-Z]*\d+-\d+)")
_YEAR_DAYS = 365


class _Wording(NamedTuple):
    """A document's ``pieces`` of text with their weights, the numbers that it cites, the days it names.

    ``subjects`` are its words other than groups, days and what any notice may say.
    """

    pieces: dict[str, float]
    cited: set[str]
    days: set[tuple[int, int]]
    subjects: set[str]


def later_documents(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return all meetings and notices since a notice, a vote or a plan, the most alike in wording first.

    The ``later_changes`` on its own subject are left out: they have a remark of their own.
    """
    return [one for _likeness, one in village_data.once(_by_likeness, resource)]


def linked_documents(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the meetings and notices to which a record leads, first those that its remarks name."""
    found = (
        find(village_data, resource) for find in (later_changes, held_changes, amendments, later_documents)
    )
    return list({one.path: one for own in found for one in own}.values())


def later_notes(village_data: VillageData, resource: Resource) -> list[str]:
    """Return the words that stand below a decision's or a notice's title in a list, if it may not hold."""
    alike = {one.item.name for one in _alike(village_data, resource)}
    notes = [_("后来又开过会，决定可能变了")] if MEETING in alike else []
    if alike == {NOTICE}:
        notes.append(_("后来另有通知，可能有改动"))
    if resource.path not in village_data.tables:
        return notes
    if resource.item.name == MEETING and (result := rejection_of(resource)):
        notes.insert(0, result)
    if any(one.code in SHORT_VOTES for one in resource.findings):
        notes.insert(0, _("有表决的人数或票数不够"))
    return notes


def later_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark that counts the ``later_documents`` and names those that are alike."""
    if not (later := later_documents(village_data, resource)):
        return
    meetings = sum(one.item.name == MEETING for one in later)
    notices = len(later) - meetings
    counts = (
        ngettext("{count} 份会议记录", meetings).format(count=meetings) if meetings else "",
        ngettext("{count} 份通知", notices).format(count=notices) if notices else "",
    )
    count = _("这是当时定的；改过没有，要看后来的 {records}。").format(
        records=_("、").join(filter(None, counts))
    )
    names = dict.fromkeys(
        dated_title(village_data, one) for one in _alike(village_data, resource)[:MOST_NAMED]
    )
    yield (
        join_sentences(count, _("可能有关的：{names}。").format(names=_("、").join(names)))
        if names
        else count
    )
    # Those that may move a day have been told before.
    if not held_changes(village_data, resource):
        yield from held_remarks([one for one in reversed(later) if one.is_held_back])


def _alike(village_data: VillageData, resource: Resource) -> list[Resource]:
    return [one for likeness, one in village_data.once(_by_likeness, resource) if likeness >= _ALIKE]


def _is_voted(resource: Resource) -> bool:
    item = resource.item
    return item.layout != "election" and any(part.name_of("yes") for part in item.parts.values())


def _may_be_overtaken(village_data: VillageData, resource: Resource) -> bool:
    """Return whether a document is a notice, a decision or a plan, or announces a day that is to come."""
    item = resource.item
    if not item.is_document or resource.path not in village_data.tables:
        return False
    days = (cell for one in item.reminders for cell in resource.table.values.get(one.column, ()))
    is_coming = any(isinstance(one, date) and not village_data.is_past(one) for one in days)
    return item.name == NOTICE or item.entitlement is not None or _is_voted(resource) or is_coming


def _by_likeness(village_data: VillageData, resource: Resource) -> list[tuple[float, Resource]]:
    if not _may_be_overtaken(village_data, resource):
        return []
    decided = decided_on(resource)
    later = {one.path: one for one in _documents(village_data) if one.period.start > decided}
    later |= {one.path: one for one in documents_since(village_data, resource)}
    for named in later_changes(village_data, resource):
        del later[named.path]
    newest = sorted(later.values(), key=lambda one: one.period.start, reverse=True)
    between = newest[_WEIGHED:-_WEIGHED]
    del newest[_WEIGHED:-_WEIGHED]
    found = [(_likeness(village_data, resource, one), one) for one in newest]
    return [*sorted(found, key=lambda pair: pair[0], reverse=True), *((0, one) for one in between)]


def _likeness(village_data: VillageData, resource: Resource, later: Resource) -> float:
    """Return 1 if ``later`` cites the day, project or contract of ``resource``; else their words' cosine."""
    own, other = village_data.once(_wording, resource), village_data.once(_wording, later)
    held = resource.period.start
    is_dated = held == resource.period.end and (later.period.start - held).days < _YEAR_DAYS
    if own.cited & other.cited or (is_dated and (held.month, held.day) in other.days):
        return 1
    if own.subjects.isdisjoint(other.subjects):
        return 0
    return fsum(own.pieces[piece] * other.pieces[piece] for piece in own.pieces.keys() & other.pieces.keys())


def _wording(village_data: VillageData, document: Resource) -> _Wording:
    text, counts = _text(village_data, document), village_data.once(_counts)
    total = len(_documents(village_data)) + _UNSEEN
    weights = {piece: sqrt(len(piece)) * log(total / (counts[piece] or 1)) for piece in _pieces(text)}
    length = sqrt(fsum(weight**2 for weight in weights.values()))
    pieces = {piece: weight / length for piece, weight in weights.items()}
    return _Wording(pieces, set(_CITED.findall(text)), days_in(text), subject_words(text))


def _documents(village_data: VillageData) -> list[Resource]:
    return [one for name in (MEETING, NOTICE) for one in village_data.items.get(name, ())]


def _counts(village_data: VillageData) -> Counter[str]:
    """Return how many meetings and notices have each piece: the more, the less it tells."""
    return Counter(piece for one in _documents(village_data) for piece in _pieces(_text(village_data, one)))


def _text(village_data: VillageData, document: Resource) -> str:
    """Return a document's title, body and articles; nothing unless it is public."""
    if document.path not in village_data.tables:
        return ""
    texts = [document_text(document)]
    for part in document.parts.values():
        texts += part.texts.get(part.schema.name_of("text") or "", ())
    # Nearly every decision begins with 同意.
    return " ".join(texts).replace(village_data.village.name, " ").replace("同意", " ")


def _pieces(text: str) -> set[str]:
    """Return the characters of a text and their pairs, without figures and marks."""
    return set(filter(str.isalpha, (*text, *map(str.__add__, text, text[1:]))))
