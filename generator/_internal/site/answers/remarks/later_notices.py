"""Finds the notices and meetings that follow an announced day, and those of them that share its subject."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date, timedelta
from typing import NamedTuple

from generator._internal.checks.books.decisions import lacks_majority
from generator._internal.checks.books.rows import Row
from generator._internal.messages import _
from generator._internal.model.answer_rule import pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.written_days import Written, names_in_short, written_days
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData

NOTICE, MEETING = "notice", "meeting"
# A deadline is sometimes extended after it has passed.
_GRACE = timedelta(days=30)
_AHEAD = timedelta(days=90)
_MOST_QUOTED = 30
_SENTENCE_END = re.compile("[。！!]")
# What any notice may say, and so is no subject.
_COMMON = re.compile(
    r"关于|通知|公告|公示|公开|通告|告知|提[醒示]|温馨|紧急|重要|更正|补充|开展|做好|有关|事项|工作|时间|安排|活动"
    r"|村委会|居委会|全[体村]|村民|居民|老年?人|免费|领取|发放|办理|[缴交]费|缴纳|报名|登记|召开|举[行办]"
    r"|年度|.组|[的年月日\W\d]"
)
_PLAN_YEAR = re.compile(r"(20\d\d) ?年度?的?[^\W\d]{0,6}?(?:分红|收益)")
_DIVIDEND = re.compile("分红|红利|股[利金息]|每股|收益分配|分钱")
CHANGE = re.compile(
    "原定|取消|撤销|作废|暂[缓停]|推[迟后]|延[期长后迟]|调整|改[期到为在]|不再|不[^，。；]{1,4}了"
)
# 更正 in the title, which a space ends, or words for an earlier notice.
_CORRECTION = re.compile(r"^\S*更正|(?:[昨前][天日]|刚才|[此之]前|上[一次份条]+|原)发?的?通知")
_MEETING = re.compile("会议|大会|开会|召开|(?:代表|座谈|听证|议事|院坝)会|选举|投票")
_REJECTED = re.compile("(?:会议|经?表决|[该此本]?[议提方]案)?，?(?:[未没不][有能获予]?通过|被?否决)[，。；]")
_OUTAGE = re.compile("停[水电气]|断[水电]|封[路闭]|禁止通行|放假")
_APPLYING = re.compile("截止|报名|登记|[日号]之?前")
_FROM_DAY = re.compile(r"(\d\d?) ?月 ?(\d\d?) ?[日号][^，。；月日]{0,10}?[起至到—~～]")


class Issued(NamedTuple):
    """A public notice or meeting; ``text`` is its title and its body."""

    resource: Resource
    posted: date
    text: str


def deadline_of(village_data: VillageData, resource: Resource) -> date | None:
    """Return the deadline of a public notice; None for any other record."""
    table = village_data.tables.get(resource.path) if resource.item.name == NOTICE else None
    columns = (one.column for one in resource.item.reminders if one.kind == "until" and not one.part)
    days = (cell for name in columns for cell in table.values.get(name, ())) if table is not None else ()
    return next((cell for cell in days if isinstance(cell, date)), None)


def lapse_of(village_data: VillageData, resource: Resource) -> list[str]:
    """Return that a notice's deadline has passed or, if it has none, that it is of an earlier year."""
    if resource.item.name != NOTICE:
        return []
    if deadline := deadline_of(village_data, resource):
        if not village_data.is_past(deadline):
            return []
        return [_("日子已过") if is_meeting(resource) or is_outage(resource) else _("已过截止日")]
    return [_("往年的通知")] if resource.period.end < village_data.now("year").start else []


def is_meeting(resource: Resource) -> bool:
    """Return whether a notice calls people together, so that its day is no deadline."""
    if resource.item.name != NOTICE:
        return False
    return bool(_MEETING.search(notice_title(resource))) and not _APPLYING.search(document_text(resource))


def is_outage(resource: Resource) -> bool:
    """Return whether a notice says that something stops for a while, so that its day is when that ends."""
    is_notice = resource.item.name == NOTICE
    return (
        is_notice
        and bool(_OUTAGE.search(notice_title(resource)))
        and not _APPLYING.search(document_text(resource))
    )


def outage_start(village_data: VillageData, resource: Resource) -> date | None:
    """Return the day from which something stops, if a notice names one such day before its last."""
    last = deadline_of(village_data, resource) if is_outage(resource) else None
    starts = (
        {(int(month), int(number)) for month, number in _FROM_DAY.findall(document_text(resource))}
        if last
        else ()
    )
    if last is None or len(starts) != 1:
        return None
    days = (date.fromordinal(max(1, last.toordinal() - back)) for back in range(1, _AHEAD.days))
    start = next((one for one in days if (one.month, one.day) in starts), None)
    written = written_days(document_text(resource), resource.period.start)
    return start if start and any(one.may_be(start) for one in written) else None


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
    days = [one for one in written if one.year in (None, posted.year) or _ahead(posted, [one])]
    if deadline is None and all(one.may_be(posted) for one in days):
        return []
    words = subject_words(notice_title(resource).replace(village_data.village.name, " "))
    last = deadline or max(named_days(resource), default=posted)
    return [
        one.resource
        for one in later
        if one.posted - (deadline or posted) <= _GRACE
        and (
            any(word in one.text for word in words)
            or _changes_day(one, last)
            or _corrects(village_data, one, posted)
        )
        and not _is_outcome(one, last)
    ]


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
    return posted >= max((one.posted for one in before if one.posted < later.posted), default=posted)


def named_days(resource: Resource) -> list[date]:
    """Return the days that a notice's text names in the half year after it was issued."""
    posted = resource.period.start
    return _ahead(posted, written_days(document_text(resource), posted))


def coming_sentence(resource: Resource) -> str:
    """Return, whole, the only sentence of a notice that names a coming day; "" unless it is short.

    A day is never told without its words: they alone say what it is the day of.
    """
    posted = resource.period.start
    body = resource.table.texts.get(resource.item.schema.name_of("text") or "", ())
    coming = [
        " ".join(sentence.split())
        for sentence in _SENTENCE_END.split(" ".join(body))
        if max(_ahead(posted, written_days(sentence, posted)), default=posted) > posted
    ]
    # The day in a notice of a change may be the one that no longer holds.
    if len(coming) != 1 or len(coming[0]) > _MOST_QUOTED or CHANGE.search(document_text(resource)):
        return ""
    return "" if names_somebody(coming[0]) else coming[0]


def _ahead(posted: date, named: Iterable[Written]) -> list[date]:
    days = set()
    for year, month, number in named:
        with suppress(ValueError):
            days.add(
                date(year or posted.year + ((month, number) < (posted.month, posted.day)), month, number)
            )
    return sorted(one for one in days if timedelta(0) <= one - posted <= 2 * _AHEAD)


def decided_on(resource: Resource) -> date:
    """Return a document's own day; one that is filed under a year may be of any day in it."""
    cells = resource.table.values.get(resource.item.schema.name_of("date") or "", ())
    own = cells if resource.period.start < resource.period.end else ()
    return next((cell for cell in own if isinstance(cell, date)), resource.period.start)


def _since(village_data: VillageData, resource: Resource) -> list[Issued]:
    item = resource.item
    if not item.reminders or not item.is_document or resource.path not in village_data.tables:
        return []
    first = decided = decided_on(resource)
    if item.name != NOTICE:
        obligation = village_data.obligations.get(resource.path)
        first = (obligation.first_posted_on if obligation and obligation.is_posted else None) or first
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
    return bool(CHANGE.search(later.text)) and (
        any(one.may_be(due) for one in written_days(later.text, later.posted))
        or names_in_short(later.text, later.posted, due)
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
        (may_be_far or later.posted - due >= -_AHEAD)
        and later.posted - due <= (timedelta(days=-1) if reminder.kind == "on" else _GRACE)
        and not _is_outcome(later, due)
        and (
            any(word in later.text for piece in pieces_of(reminder.text) for word in subject_words(piece[0]))
            or (is_plan and _DIVIDEND.search(later.text))
            or _changes_day(later, due)
        )
        for reminder in resource.item.reminders
        for due in (() if reminder.part else resource.table.values.get(reminder.column, ()))
        if isinstance(due, date)
    )


def doubt_of(village_data: VillageData, resource: Resource) -> str:
    """Return what the ``later_changes`` may have done; "" if there is none."""
    if not (later := later_changes(village_data, resource)):
        return ""
    if resource.item.entitlement is None and all(one.item.name == NOTICE for one in later):
        return _("日子可能变了")
    # Without a word of change it may just as well confirm a plan.
    is_changed = any(CHANGE.search(document_text(one)) for one in later)
    return _("可能改了或取消了") if is_changed else _("可能有变")


def caution_of(village_data: VillageData, resource: Resource) -> str:
    """Return the few words on the ``later_changes`` that stand beside a title; "" if there is none."""
    if not (later := later_changes(village_data, resource)):
        return ""
    has_met = any(one.item.name == MEETING for one in later)
    wording = _("后来又开过会，{doubt}") if has_met else _("后来另有通知，{doubt}")
    return wording.format(doubt=doubt_of(village_data, resource))


def deadline_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark that names all ``later_changes``."""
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


def dated_title(village_data: VillageData, document: Resource, names: Iterable[str] = ()) -> str:
    """Return a document's day, with its title unless that has one of ``names`` or seems to name somebody."""
    title = notice_title(document) if document.path in village_data.tables else ""
    is_told = title and not names_somebody(title) and not any(name in title for name in names)
    wording = _("{day}「{title}」") if is_told else _("{day}的记录")
    return wording.format(day=day(document.period.start), title=title)


def rejection_of(meeting: Resource) -> str:
    """Return the few words which say that a meeting's proposal failed; "" unless its record shows that."""
    votes = meeting.parts.get("表决")
    if votes is not None and len(votes) and lacks_majority(Row(meeting, votes, len(votes) - 1)):
        return _("同意的没有过半")
    decided = meeting.table.texts.get(meeting.item.schema.name_of("text") or "", ())
    return _("没有通过") if any(map(_REJECTED.match, decided)) else ""


def notice_title(resource: Resource) -> str:
    """Return the title that a public document gives itself."""
    return "".join(resource.table.texts.get(resource.item.schema.name_of("lead") or "", ()))


def document_text(resource: Resource) -> str:
    """Return the title and the body of a public document."""
    body = resource.table.texts.get(resource.item.schema.name_of("text") or "", ())
    return " ".join((notice_title(resource), *body))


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
    """Return the pairs of characters in a title, without those that any notice may have."""
    return {piece[at : at + 2] for piece in _COMMON.split(title) for at in range(len(piece) - 1)}
