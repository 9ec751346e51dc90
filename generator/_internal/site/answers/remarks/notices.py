"""Reads one notice or meeting: its title, its text and the days that it announces."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import date, timedelta

from generator._internal.checks.books.minutes.meetings import lacks_majority
from generator._internal.checks.books.rows import Row
from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.answers.remarks.written_days import (
    Written,
    may_last,
    near_days,
    words_on_single_day,
    written_days,
)
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData

NOTICE, MEETING = "notice", "meeting"
AHEAD = timedelta(days=90)
_FAR = timedelta(days=45)
_MOST_QUOTED = 30
_SENTENCE_END = re.compile("[。！!]")
CHANGE = re.compile(
    "原定|取消|撤销|作废|暂[缓停]|推[迟后]|延[期长后迟]|调整|改[期到为在]|不再|不[^，。；]{1,4}了|不[要用必]再?来"
    r"|改至|顺延|提前[到至](?= ?\d+ ?[年月日号])"
)
# Plans and prices are changed in these words too, in a clause that says nothing of time.
_AMENDING = re.compile("调整|改为")
_TIME = re.compile("时间|日[期子]|[\\d一二三四五六七八九十元正腊下] ?[月日号]|周|星期|[节年][前后]")
_MEETING = re.compile("会议|大会|开会|召开|(?:代表|座谈|听证|议事|院坝)会|选举|投票")
_REJECTED = re.compile("(?:会议|经?表决|[该此本]?[议提方]案)?，?(?:[未没不][有能获予]?通过|被?否决)[，。；]")
_OUTAGE = re.compile("停[水电气]|断[水电]|封[路闭]|禁止通行|放假")
_APPLYING = re.compile("截止|报名|登记|[日号]之?前")
_FROM_DAY = re.compile(r"(\d\d?) ?月 ?(\d\d?) ?[日号][^，。；月日]{0,10}?[起至到—~～]")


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
        is_event = is_meeting(resource) or is_single_day(resource) or is_outage(resource)
        return [_("日子已过") if is_event else _("已过截止日")]
    return [_("往年的通知")] if resource.period.end < village_data.now("year").start else []


def is_meeting(resource: Resource) -> bool:
    """Return whether a notice calls people together, so that its day is no deadline."""
    if resource.item.name != NOTICE:
        return False
    return bool(_MEETING.search(notice_title(resource))) and not _APPLYING.search(document_text(resource))


def is_single_day(resource: Resource) -> bool:
    """Return whether a notice's text names the day of its deadline, but not as a last day."""
    return bool(single_day_words(resource))


def single_day_words(resource: Resource) -> list[str]:
    """Return the clauses of a notice that name the day of its deadline, unless they make it a last day."""
    columns = (one.column for one in resource.item.reminders if resource.item.name == NOTICE)
    days = [
        cell for name in columns for cell in resource.table.values.get(name, ()) if isinstance(cell, date)
    ]
    text = "。".join((notice_title(resource), *sentences_of(resource)))
    return words_on_single_day(text, resource.period.start, days[0]) if days else []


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
    days = (date.fromordinal(max(1, last.toordinal() - back)) for back in range(1, AHEAD.days))
    start = next((one for one in days if (one.month, one.day) in starts), None)
    written = written_days(document_text(resource), resource.period.start)
    return start if start and any(one.may_be(start) for one in written) else None


def named_days(resource: Resource) -> list[date]:
    """Return the days that a notice's text names in the half year after it was issued."""
    posted = resource.period.start
    return days_ahead(posted, written_days(document_text(resource), posted))


def announced_days(village_data: VillageData, notice: Resource) -> list[date]:
    """Return a notice's deadline and the days after its own that its text names."""
    named = (one for one in named_days(notice) if one > notice.period.start)
    return [*filter(None, [deadline_of(village_data, notice)]), *named]


def final_day(village_data: VillageData, notice: Resource) -> date | None:
    """Return the day after which a notice without a deadline is over; None unless all its days are read."""
    text, posted = document_text(notice), notice.period.start
    # A change holds for longer than the day that it calls off.
    if notice.item.name != NOTICE or deadline_of(village_data, notice) or CHANGE.search(text):
        return None
    if may_last(text, posted) or not all(days_ahead(posted, [one]) for one in written_days(text, posted)):
        return None
    return max([*announced_days(village_data, notice), *near_days(text, posted)], default=None)


def may_change_day(document: Resource) -> bool:
    """Return whether a document's words move or call off something; a meeting also amends other things."""
    clauses = re.split("[，。；]", document_text(document))
    return any(
        CHANGE.search(one if document.item.name == NOTICE or _TIME.search(one) else _AMENDING.sub("", one))
        for one in clauses
    )


def within_reach(village_data: VillageData, resource: Resource, days: Iterable[date]) -> list[date]:
    """Return ``days`` without those long after a deadline that is still to come, such as a lease's end."""
    deadline = deadline_of(village_data, resource)
    return [one for one in days if not deadline or village_data.is_past(deadline) or one - deadline <= _FAR]


def coming_sentence(resource: Resource) -> str:
    """Return, whole, the only sentence of a notice that names a coming day; "" unless it is short.

    A day is never told without its words: they alone say what it is the day of.
    """
    posted = resource.period.start
    coming = [
        sentence
        for sentence in sentences_of(resource)
        if max(days_ahead(posted, written_days(sentence, posted)), default=posted) > posted
    ]
    return coming[0] if len(coming) == 1 and is_quotable(resource, coming[0]) else ""


def short_text(resource: Resource) -> str:
    """Return all of a public notice's body, if it is short and names nobody; else ""."""
    text = "。".join(sentences_of(resource))
    return text if len(text) <= _MOST_QUOTED and not names_somebody(text) else ""


def sentences_of(resource: Resource) -> list[str]:
    """Return the sentences of a public document's body."""
    body = resource.table.texts.get(resource.item.schema.name_of("text") or "", ())
    return [" ".join(one.split()) for one in _SENTENCE_END.split(" ".join(body)) if one.strip()]


def is_quotable(resource: Resource, words: str) -> bool:
    """Return whether a document's ``words`` on a day are short, name nobody and can stand alone."""
    # The day in a notice of a change may be the one that no longer holds.
    return (
        len(words) <= _MOST_QUOTED
        and not CHANGE.search(document_text(resource))
        and not names_somebody(words)
    )


def days_ahead(posted: date, named: Iterable[Written]) -> list[date]:
    """Return those of the ``named`` days that lie in the half year from ``posted``."""
    days = set()
    for year, month, number in named:
        with suppress(ValueError):
            days.add(
                date(year or posted.year + ((month, number) < (posted.month, posted.day)), month, number)
            )
    return sorted(one for one in days if timedelta(0) <= one - posted <= 2 * AHEAD)


def decided_on(resource: Resource) -> date:
    """Return a document's own day; one that is filed under a year may be of any day in it."""
    cells = resource.table.values.get(resource.item.schema.name_of("date") or "", ())
    own = cells if resource.period.start < resource.period.end else ()
    return next((cell for cell in own if isinstance(cell, date)), resource.period.start)


def dated_title(village_data: VillageData, document: Resource, names: Iterable[str] = ()) -> str:
    """Return a document's day, with its title unless that has one of ``names`` or seems to name somebody."""
    title = notice_title(document) if document.path in village_data.tables else ""
    is_told = title and not names_somebody(title) and not any(name in title for name in names)
    wording = _("{day}「{title}」") if is_told else _("{day}的记录")
    return wording.format(day=day(document.period.start), title=title)


def held_documents(village_data: VillageData) -> list[Resource]:
    """Return the notices and meetings that are held back, the oldest first: they may say anything."""
    documents = (one for name in (NOTICE, MEETING) for one in village_data.items.get(name, ()))
    return sorted((one for one in documents if one.is_held_back), key=lambda one: one.period.start)


def held_remarks(held: Sequence[Resource]) -> Iterator[str]:
    """Yield that what ``held`` documents say is not known."""
    if held:
        yield _("{days}的通知或会议记录待更正，还看不到内容；这里说的有没有变，请问村里。").format(
            days=some_of(list(dict.fromkeys(day(one.period.start) for one in reversed(held))))
        )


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
