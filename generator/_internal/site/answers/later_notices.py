"""Finds the later notices that may have moved a day that a notice or another document announces."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from typing import NamedTuple

from generator._internal.messages import _
from generator._internal.model.answer_rule import pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData

_NOTICE = "notice"
# A deadline is sometimes extended after it has passed.
_GRACE = timedelta(days=30)
_AHEAD = timedelta(days=90)
_COMMON = re.compile(
    r"关于|通知|公告|公示|公开|通告|开展|做好|有关|事项|工作|时间|村民|居民|年度|.组|[的年月日\W\d]"
)
_DAY = re.compile(r"(?<!\d)(\d\d?) ?(?:月|[-/.](?=\d\d?(?![-/.\d元])))\s?(\d\d?)(?!\d)")
_CHANGE = re.compile(
    "原定|改[期为到在至]|[更变]改|变更|更正|调整[为到至]|延[期长后迟至到]|顺延|推[迟后]|提前[到至]"
    "|取消(?!.{0,6}资格)|暂[停缓]|作废|不再?(?:开|召开|举[行办])"
)
_PLAN_YEAR = re.compile(r"(20\d\d) ?年度?的?[^\W\d]{0,6}?(?:分红|收益)")
_MEETING = re.compile("会议|大会|开会|召开|(?:代表|座谈|听证|议事|院坝)会|选举|投票")
_OUTAGE = re.compile("停[水电气]|断[水电]|封[路闭]|禁止通行|放假")
_APPLYING = re.compile("截止|报名|登记|[日号]之?前")
_CALLED_OFF = re.compile("延[期后迟]|顺延|推[迟后]|改期|取消|暂[停缓]|作废|不再?(?:开|召开|举[行办])")
_MATTERS = (
    _MEETING,
    *map(re.compile, ("[停断供]水", "[停断供]电", "[停断供]气", "封路|通行", "体检|义诊|接种|疫苗|筛查")),
    *map(re.compile, ("医保|社保|保险|合作医疗|新农合|[缴交收]费|缴纳", "分红|收益|补[贴助]|津贴|发放|发钱")),
)
# In such a clause a matter may be only the cause of the change, or one of several that change.
_NOT_PLAIN = re.compile("因(?!故)|由于|影响|期间|[都均等和及与、]|一[律切]|所有|全部|各项|其[他余它]")
_CLAUSE = re.compile(r"[^，。；！,;!]+")
_FROM_DAY = re.compile(r"(\d\d?) ?月 ?(\d\d?) ?[日号][^，。；月日]{0,10}?[起至到—~～]")


class _Notice(NamedTuple):
    """A public notice: the ``days`` that it names, as month and day, and the ``words`` of its title.

    It speaks of ``matters``, and is plainly about its ``subjects``; both are indices of ``_MATTERS``.
    """

    resource: Resource
    posted: date
    deadline: date | None
    text: str
    days: set[tuple[int, int]]
    words: set[str]
    is_change: bool
    matters: set[int]
    subjects: set[int]


def deadline_of(village_data: VillageData, resource: Resource) -> date | None:
    """Return the deadline of a public notice; None for any other record."""
    table = village_data.tables.get(resource.path) if resource.item.name == _NOTICE else None
    columns = (one.column for one in resource.item.reminders if one.kind == "until" and not one.part)
    days = (cell for name in columns for cell in table.values.get(name, ())) if table is not None else ()
    return next((cell for cell in days if isinstance(cell, date)), None)


def lapse_of(village_data: VillageData, resource: Resource) -> list[str]:
    """Return that a notice's deadline has passed or, if it has none, that it is of an earlier year."""
    if resource.item.name != _NOTICE:
        return []
    if deadline := deadline_of(village_data, resource):
        if not village_data.is_past(deadline):
            return []
        return [_("日子已过") if is_meeting(resource) or is_outage(resource) else _("已过截止日")]
    return [_("往年的通知")] if resource.period.end < village_data.now("year").start else []


def is_meeting(resource: Resource) -> bool:
    """Return whether a notice calls people together, so that its day is no deadline."""
    if resource.item.name != _NOTICE:
        return False
    return bool(_MEETING.search(notice_title(resource))) and not _APPLYING.search(_text(resource))


def is_outage(resource: Resource) -> bool:
    """Return whether a notice says that something stops for a while, so that its day is when that ends."""
    is_notice = resource.item.name == _NOTICE
    return (
        is_notice and bool(_OUTAGE.search(notice_title(resource))) and not _APPLYING.search(_text(resource))
    )


def outage_start(village_data: VillageData, resource: Resource) -> date | None:
    """Return the day from which something stops, if a notice names one such day before its last."""
    last = deadline_of(village_data, resource) if is_outage(resource) else None
    starts = (
        {(int(month), int(number)) for month, number in _FROM_DAY.findall(_text(resource))} if last else ()
    )
    if last is None or len(starts) != 1:
        return None
    days = (date.fromordinal(max(1, last.toordinal() - back)) for back in range(1, _AHEAD.days))
    return next((one for one in days if (one.month, one.day) in starts), None)


def later_notices(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the notices that may have changed a day that ``resource`` announces, cancellations first."""
    if (
        not resource.item.reminders
        or not resource.item.is_document
        or resource.path not in village_data.tables
    ):
        return []
    notices = village_data.once(_notices)
    if resource.item.name != _NOTICE:
        return [one.resource for one in notices.values() if one.is_change and _moves_record(one, resource)]
    own = notices[resource.path]
    return [one.resource for one in notices.values() if _moves_notice(one, own, notices.values())]


def _moves_notice(later: _Notice, own: _Notice, notices: Iterable[_Notice]) -> bool:
    """Return whether ``later`` has a day or the subject of ``own``, or changes it does not say what."""
    if not _follows(later, own):
        return False
    # A notice whose own matter is not known may still be meant, unless another one is.
    is_other = later.subjects and not later.matters & own.matters
    if is_other and (
        own.matters or any(_follows(later, one) and later.subjects & one.matters for one in notices)
    ):
        return False
    if own.days & later.days or (own.deadline and own.words & later.words):
        return True
    if not later.is_change:
        return False
    if any(word in later.text for word in own.words):
        return True
    is_open = own.deadline is not None and later.posted <= own.deadline
    return is_open and not any(_follows(later, other) and other.days & later.days for other in notices)


def _follows(later: _Notice, own: _Notice) -> bool:
    # Of two notices of one day, the one that speaks of a change is the later.
    is_later = (own.posted, own.is_change) < (later.posted, later.is_change)
    return is_later and later.posted - (own.deadline or own.posted) <= _GRACE


def _moves_record(notice: _Notice, resource: Resource) -> bool:
    """Return whether a notice of a change has the day or the words of a reminder, such as a dividend's."""
    # A plan is paid after its year, so only an earlier year shows that another plan is meant.
    years = [int(year) for year in _PLAN_YEAR.findall(notice.text)]
    if years and max(years) < resource.period.start.year and resource.item.entitlement is not None:
        return False
    return any(
        (due.month, due.day) in notice.days or any(word in notice.text for word in _words(words))
        for reminder in resource.item.reminders
        for due in (() if reminder.part else resource.table.values.get(reminder.column, ()))
        if isinstance(due, date) and -_AHEAD <= notice.posted - due <= _GRACE
        for words in [" ".join(piece[0] for piece in pieces_of(reminder.text))]
        if not (notice.subjects and _matters(words) and not notice.matters & _matters(words))
    )


def deadline_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark that names all ``later_notices``."""
    later = [
        {"day": day(one.period.start), "title": notice_title(one)}
        for one in later_notices(village_data, resource)
    ]
    if len(later) == 1:
        yield _("{day}另有通知「{title}」，日子可能变了。").format(**later[0])
    elif later:
        named = _("、").join(_("{day}「{title}」").format(**one) for one in later)
        yield _("后来另有通知，日子可能变了：{notices}。").format(notices=named)


def notice_title(resource: Resource) -> str:
    """Return the title that a public notice gives itself."""
    return "".join(resource.table.texts.get(resource.item.schema.name_of("lead") or "", ()))


def _text(resource: Resource) -> str:
    body = resource.table.texts.get(resource.item.schema.name_of("text") or "", ())
    return " ".join((notice_title(resource), *body))


def _notices(village_data: VillageData) -> dict[str, _Notice]:
    """Return the public notices by path: those that cancel or postpone, then other changes; newest first."""
    notices = {}
    for resource in reversed(village_data.items.get(_NOTICE, ())):
        if resource.path in village_data.tables:
            text, posted, due = _text(resource), resource.period.start, deadline_of(village_data, resource)
            # A notice ends with the day on which it was written.
            days = {(int(month), int(number)) for month, number in _DAY.findall(text)}
            days = days - {(posted.month, posted.day)} | ({(due.month, due.day)} if due else set())
            words = _words(notice_title(resource).replace(village_data.village.name, " "))
            is_change = _CHANGE.search(text) is not None
            subjects = _subjects(notice_title(resource), text)
            notices[resource.path] = _Notice(
                resource, posted, due, text, days, words, is_change, _matters(text), subjects
            )
    ranked = sorted(notices.values(), key=lambda one: (not _CALLED_OFF.search(one.text), not one.is_change))
    return {one.resource.path: one for one in ranked}


def _matters(text: str) -> set[int]:
    return {index for index, words in enumerate(_MATTERS) if words.search(text)}


def _subjects(title: str, text: str) -> set[int]:
    """Return the matters that a notice plainly changes or, if it changes nothing, those of its title."""
    clauses = [one for one in (title, *_CLAUSE.findall(text.removeprefix(title))) if _CHANGE.search(one)]
    clauses = clauses or [title]
    return set() if any(map(_NOT_PLAIN.search, clauses)) else _matters(" ".join(clauses))


def _words(title: str) -> set[str]:
    """Return the pairs of characters in a title, without those that any notice may have."""
    return {piece[at : at + 2] for piece in _COMMON.split(title) for at in range(len(piece) - 1)}
