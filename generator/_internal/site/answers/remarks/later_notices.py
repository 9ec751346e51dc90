"""Finds the notices and meetings that follow an announced day, and those of them that share its subject."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from generator._internal.checks.books.phrases.dividend_words import DIVIDEND_HINTS
from generator._internal.messages import _
from generator._internal.model.answer_rule import pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.notices import (
    AHEAD,
    CHANGE,
    MEETING,
    NOTICE,
    announced_days,
    dated_title,
    days_ahead,
    deadline_of,
    decided_on,
    document_text,
    held_documents,
    held_remarks,
    named_days,
    notice_title,
)
from generator._internal.site.answers.remarks.written_days import names_in_short, written_days
from generator._internal.site.parts.number_text import day
from generator._internal.site.parts.synonyms import other_names
from generator._internal.site.village_data import VillageData

# A deadline is sometimes extended after it has passed.
_GRACE = timedelta(days=30)
# What any notice may say, and so is no subject.
_COMMON = re.compile(
    r"关于|通知|公告|公示|公开|通告|告知|提[醒示]|温馨|紧急|重要|更正|补充|开展|做好|有关|事项|工作|时间|安排|活动"
    r"|村委会|居委会|全[体村]|村民|居民|老年?人|免费|领取|发放|办理|[缴交]费|缴纳|报名|登记|召开|举[行办]"
    r"|到?村部|到村委会?|[过逾]期不.|每[人户]|年度|.组|[的年月日\W\d]"
)
_PLAN_YEAR = re.compile(r"(20\d\d) ?年度?的?[^\W\d]{0,6}?(?:分红|收益)")
# 更正 in the title, which a space ends, or words for an earlier notice.
_CORRECTION = re.compile(r"^\S*更正|(?:[昨前][天日]|刚才|[此之]前|上[一次份条]+|原)发?的?通知")
# The words for the day that no longer holds, which tell the notice that is meant.
_FORMER = re.compile("原定[^，。；改推延调提]*")

# Words that tell no day which is called off: the new day, and the season in 年底慰问.
_NOT_FORMER = re.compile(
    rf"({_FORMER.pattern})|(?:改期?|推[迟后]|延[期长后迟]|顺延|调整|提前)[到至为在][^，,。；;\s原]*|[月年][底末](?![以之]?前)"
)


class Issued(NamedTuple):
    """A public notice or meeting; ``text`` is its title and its body."""

    resource: Resource
    posted: date
    text: str


def documents_since(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return all notices and meetings since a document that announces a day, the newest first."""
    return [one.resource for one in _since(village_data, resource)]


def later_changes(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return those of ``documents_since`` that share the subject of ``resource``: they may move its day."""
    later = _since(village_data, resource)
    if not later or resource.item.name != NOTICE:
        return [one.resource for one in later if _concerns_record(one, resource)]
    deadline, posted = deadline_of(village_data, resource), resource.period.start
    # A notice ends with the day on which it was written.
    written = written_days(document_text(resource), posted)
    days = [one for one in written if one.year in (None, posted.year) or days_ahead(posted, [one])]
    if deadline is None and all(one.may_be(posted) for one in days):
        return []
    words = subject_words(notice_title(resource).replace(village_data.village.name, " "))
    announced = announced_days(village_data, resource) or [posted]
    return [
        one.resource
        for one in later
        if one.posted - max(announced) <= _GRACE
        and (
            any(word in one.text for word in words)
            or any(_changes_day(one, due) for due in announced)
            or _corrects(village_data, one, posted)
        )
        and not _is_outcome(one, max(announced))
    ]


def held_changes(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the held-back notices and meetings that may move a day which a document announces."""
    held, item = village_data.once(held_documents), resource.item
    if not held or not item.is_document or resource.path not in village_data.tables:
        return []
    cells = (cell for one in item.reminders for cell in resource.table.values.get(one.column, ()))
    days = [cell for cell in cells if isinstance(cell, date)]
    days += named_days(resource) if item.name == NOTICE else ()
    if not days:
        return []
    first = min(_first_known(village_data, resource), decided_on(resource))
    return [one for one in held if first <= one.period.start and one.period.start - max(days) <= _GRACE]


def _first_known(village_data: VillageData, resource: Resource) -> date:
    """Return the day of a notice; of another document, that on which it was first posted."""
    obligation = village_data.obligations.get(resource.path) if resource.item.name != NOTICE else None
    return (obligation.first_posted_on if obligation and obligation.is_posted else None) or decided_on(
        resource
    )


def _corrects(village_data: VillageData, later: Issued, posted: date) -> bool:
    """Return whether a notice corrects one that it does not name, and the last before it was ``posted``."""
    if later.resource.item.name != NOTICE or not _CORRECTION.search(later.text):
        return False
    before = [
        one
        for one in village_data.once(issued)
        if one.resource.item.name == NOTICE
        and timedelta(0) <= later.posted - one.posted <= _GRACE
        and not _CORRECTION.search(one.text)
    ]
    titles = (notice_title(one.resource).replace(village_data.village.name, " ") for one in before)
    if any(word in later.text for title in titles for word in subject_words(title)):
        return False
    former = [one for words in _FORMER.findall(later.text) for one in written_days(words, later.posted)]
    days = (due for one in before for due in announced_days(village_data, one.resource))
    if any(one.may_be(due) for due in days for one in former):
        return False
    return posted >= max((one.posted for one in before if one.posted < later.posted), default=posted)


def _since(village_data: VillageData, resource: Resource) -> list[Issued]:
    item = resource.item
    if not item.reminders or not item.is_document or resource.path not in village_data.tables:
        return []
    first, decided = _first_known(village_data, resource), decided_on(resource)
    # Nothing tells which of one day's notices came first, so each with a deadline has the others beside it.
    has_own_day = item.name != NOTICE or deadline_of(village_data, resource) is not None
    # An event is announced before its day; a year's plan holds from the meeting that has decided it.
    after = min(first, decided) if item.period_kind is None else decided
    return [
        one
        for one in village_data.once(issued)
        if one.posted > after
        or (
            one.posted == first
            and has_own_day
            and one.resource.item.name == NOTICE
            and one.resource.path != resource.path
        )
    ]


def _is_outcome(later: Issued, due: date) -> bool:
    """Return whether a meeting is rather the one announced for a day, or tells what came of that day."""
    return later.resource.item.name == MEETING and later.posted >= due and not CHANGE.search(later.text)


def _changes_day(later: Issued, due: date) -> bool:
    """Return whether a document names a day and speaks of a change, whatever it calls the matter."""
    text = _NOT_FORMER.sub(r"\1。", later.text)
    return bool(CHANGE.search(later.text)) and (
        any(one.may_be(due) for one in written_days(text, later.posted))
        or names_in_short(text, later.posted, due)
    )


def _concerns_record(later: Issued, resource: Resource) -> bool:
    """Return whether a document speaks of what a reminder, such as a dividend's, announces."""
    is_plan = resource.item.entitlement is not None
    # A plan is paid after its year, so only an earlier year shows that another plan is meant.
    years = [int(year) for year in _PLAN_YEAR.findall(later.text)]
    if years and max(years) < resource.period.start.year and is_plan:
        return False
    # Far from the day, a notice in the same words is rather a reminder, or about another time.
    may_be_far = later.resource.item.name == MEETING or CHANGE.search(later.text)
    return any(
        (may_be_far or later.posted - due >= -AHEAD)
        and later.posted - due <= (timedelta(days=-1) if reminder.kind == "on" else _GRACE)
        and not _is_outcome(later, due)
        and (
            any(word in later.text for piece in pieces_of(reminder.text) for word in subject_words(piece[0]))
            or (is_plan and DIVIDEND_HINTS.search(later.text))
            or _changes_day(later, due)
        )
        for reminder in resource.item.reminders
        for due in (() if reminder.part else resource.table.values.get(reminder.column, ()))
        if isinstance(due, date)
    )


def doubt_of(village_data: VillageData, resource: Resource) -> str:
    """Return what the ``later_changes`` or ``held_changes`` may have done; "" if there is none."""
    if not (later := later_changes(village_data, resource)):
        return _("可能有变") if held_changes(village_data, resource) else ""
    if resource.item.entitlement is None and all(one.item.name == NOTICE for one in later):
        return _("日子可能变了")
    # Without a word of change it may just as well confirm a plan.
    is_changed = any(CHANGE.search(document_text(one)) for one in later)
    return _("可能改了或取消了") if is_changed else _("可能有变")


def caution_of(village_data: VillageData, resource: Resource) -> str:
    """Return the few words on ``later_changes`` or ``held_changes`` that stand beside a title, or ""."""
    if not (later := later_changes(village_data, resource)):
        held = {one.item.name for one in held_changes(village_data, resource)}
        if NOTICE in held:
            return _("后来的通知待更正，可能有变")
        return _("后来的会议记录待更正，可能有变") if held else ""
    has_met = any(one.item.name == MEETING for one in later)
    wording = _("后来又开过会，{doubt}") if has_met else _("后来另有通知，{doubt}")
    return wording.format(doubt=doubt_of(village_data, resource))


def deadline_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark that names all ``later_changes``, and one on the ``held_changes``."""
    later = later_changes(village_data, resource)
    if len(later) == 1 and not names_somebody(title := notice_title(later[0])):
        wording = (
            _("{day}另有通知「{title}」，{doubt}。")
            if later[0].item.name == NOTICE
            else _("{day}又开会讨论了「{title}」，{doubt}。")
        )
        yield wording.format(
            day=day(later[0].period.start), title=title, doubt=doubt_of(village_data, resource)
        )
    elif later:
        named = _("、").join(dated_title(village_data, one) for one in later)
        yield _("{caution}：{records}。").format(caution=caution_of(village_data, resource), records=named)
    yield from held_remarks(held_changes(village_data, resource))


def issued(village_data: VillageData) -> list[Issued]:
    """Return the public notices and meetings, the newest first."""
    resources = (one for name in (NOTICE, MEETING) for one in reversed(village_data.items.get(name, ())))
    public = (
        Issued(one, _held_on(one), document_text(one)) for one in resources if one.path in village_data.tables
    )
    return sorted(public, key=lambda one: one.posted, reverse=True)


def _held_on(document: Resource) -> date:
    """Return the day of a notice, or of a meeting, which may be filed under the day it was published."""
    name = document.item.schema.name_of("date") if document.item.name == MEETING else None
    cells = document.table.values.get(name or "", ())
    return next((cell for cell in cells if isinstance(cell, date)), document.period.start)


def subject_words(title: str) -> set[str]:
    """Return the pairs of characters in a title, without those that any notice may have, and its synonyms."""
    pieces = _COMMON.split(title)
    pairs = {piece[at : at + 2] for piece in pieces for at in range(len(piece) - 1)}
    return pairs | other_names(" ".join(pieces))
