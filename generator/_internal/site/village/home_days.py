"""The home page's coming days, with the notices and meetings that may move them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator._internal.config.catalogue.reminders import TITLE
from generator._internal.messages import _, translate_term
from generator._internal.model.item import Reminder
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table
from generator._internal.site.answers.declared.document_notes import POINTER, with_note
from generator._internal.site.answers.document_names import document_name
from generator._internal.site.answers.other_days import coming_days, with_other_days
from generator._internal.site.answers.remarks.group_rates import as_average, averaged_column
from generator._internal.site.answers.remarks.later_notices import caution_of, documents_since, later_changes
from generator._internal.site.answers.remarks.notices import (
    CHANGE,
    MEETING,
    NOTICE,
    announced_days,
    coming_sentence,
    deadline_of,
    decided_on,
    document_text,
    final_day,
    held_documents,
    is_meeting,
    is_outage,
    is_single_day,
    may_change_day,
    named_days,
    notice_title,
    outage_start,
    rejection_of,
    short_text,
    within_reach,
)
from generator._internal.site.answers.remarks.written_days import has_unread_day
from generator._internal.site.parts.html_tables import format_cell
from generator._internal.site.parts.links import ListLink
from generator._internal.site.parts.number_text import day, month_day, weekday
from generator._internal.site.village_data import VillageData

DAYS_IN_VIEW = 3
# A date is announced two weeks ahead; a start date stays for one week after.
NOTICE_BEFORE, _NOTICE_AFTER = timedelta(days=14), timedelta(days=7)
# How long a notice stays that seems to name a day which was not read.
_UNREAD_STAYS = timedelta(days=45)
_UNDERSTOOD = timedelta(days=30)


class HomeDay(NamedTuple):
    """A coming date; ``hint`` says what it means by the day of the week: 到周一为止."""

    line: ListLink
    hint: str
    # False for a notice without a deadline: ``line`` then has the day on which it was posted.
    has_day: bool = True

    @property
    def pointer(self) -> str:
        """Return the end of the title if it only points to a remark: the page prints it beside ``hint``."""
        return _(POINTER) if self.line.title.endswith(_(POINTER)) else ""

    @property
    def heading(self) -> str:
        """Return the title without ``pointer``."""
        return self.line.title.removesuffix(self.pointer)


def home_days(village_data: VillageData) -> tuple[HomeDay, ...]:
    """Return the coming dates; later notices on a date's subject stand before it, other new ones after."""
    days: dict[tuple[date | None, str], HomeDay] = {}
    reminders = sorted(_reminders(village_data), key=lambda pair: _first_day(village_data, *pair))
    leading = [(one, (*_later_days(village_data, one, reminder), reminder)) for one, reminder in reminders]
    listed = {entry.line.url for _resource, entries in leading for entry in entries}
    shown, current = set(listed), _current_notices(village_data)
    stays = {entry.line.url: entry.line.last for entry in current}
    for resource, entries in leading:
        news = [
            one for one in _new_notices(village_data, resource, entries[-1]) if one.line.url not in listed
        ]
        shown.update(one.line.url for one in news)
        for entry in (*entries, *news):
            key = (entry.line.day, entry.line.title)
            line = days.setdefault(key, entry).line
            # The lists of one day share a line, which leads to them all.
            if line.url != entry.line.url:
                item = resource.item.name if entry is entries[-1] else NOTICE
                line = replace(line, url=village_data.item_url(item))
            last = max(filter(None, (line.last, entry.line.last, stays.get(entry.line.url))), default=None)
            days[key] = entry._replace(line=replace(line, last=last))
    for entry in (*_held_notices(village_data), *current):
        if entry.line.url not in shown:
            days.setdefault((entry.line.day, entry.line.title), entry)
    return tuple(days.values())


def _first_day(village_data: VillageData, resource: Resource, reminder: HomeDay) -> tuple[date, str]:
    """Return a reminder's place in the list: its day, or an earlier one that its text names."""
    return min([reminder.line.day or date.max, *coming_days(village_data, resource)]), reminder.line.title


def _held_notices(village_data: VillageData) -> Iterator[HomeDay]:
    """Yield the held-back notices and meetings of the last weeks, without a word of theirs."""
    for held in reversed(village_data.once(held_documents)):
        posted, is_notice = held.period.start, held.item.name == NOTICE
        # A notice may name a day that nobody can read.
        stays = _UNREAD_STAYS if is_notice else NOTICE_BEFORE
        if village_data.has_come(posted) and not village_data.is_past(last := posted + stays):
            wording = (
                _("{day}的通知待更正，内容请问村里")
                if is_notice
                else _("{day}的会议记录待更正，内容请问村里")
            )
            title, url = wording.format(day=near_day(village_data, posted)), village_data.resource_url(held)
            note = _("另有通知") if is_notice else _("另有会议")
            yield HomeDay(ListLink(title, note, None, url, posted, last), note, has_day=False)


def _current_notices(village_data: VillageData) -> list[HomeDay]:
    """Return the notices that are new or name a coming day, the newest first.

    Whatever may correct one of them stays at least as long.
    """
    documents: dict[str, Resource] = {}
    stays: dict[str, date] = {}
    for notice in village_data.items.get(NOTICE, ()):
        posted = notice.period.start
        if notice.path not in village_data.tables or not village_data.has_come(posted):
            continue
        deadline, days = deadline_of(village_data, notice), named_days(notice)
        # A deadline that has passed ends the news, but not a later day of the text.
        end = deadline or final_day(village_data, notice) or date.max
        lasts = [min(posted + NOTICE_BEFORE, end), stays.get(notice.path, posted)]
        lasts += (one for one in days if _is_current(village_data, "on", one))
        may_stay = deadline is None and not village_data.is_past(posted + _UNREAD_STAYS)
        if may_stay and has_unread_day(document_text(notice), posted):
            lasts.append(posted + _UNREAD_STAYS)
        if village_data.is_past(max(lasts)):
            continue
        last = _last_day(village_data, notice, max(lasts))
        for one in (notice, *later_changes(village_data, notice)):
            if village_data.has_come(one.period.start):
                documents[one.path], stays[one.path] = one, max(last, stays.get(one.path, last))
    ordered = sorted(documents.values(), key=lambda one: (one.period.start, one.path), reverse=True)
    return [_without_day(village_data, one, stays[one.path]) for one in ordered]


def _last_day(village_data: VillageData, resource: Resource, least: date) -> date:
    """Return until when a document's line stays: ``least``, or the last day that the document names."""
    days_of = announced_days if resource.item.name == NOTICE else coming_days
    return max([least, *within_reach(village_data, resource, days_of(village_data, resource))])


def in_view(village_data: VillageData, days: Sequence[HomeDay]) -> int:
    """Return how many lines it takes to show the nearest coming days. A single line is never folded."""
    dated = sorted((one.line.day, at) for at, one in enumerate(days, 1) if one.has_day and one.line.day)
    coming = [at for day, at in dated if len(days) > DAYS_IN_VIEW + 1 and not village_data.is_past(day)]
    count = max([DAYS_IN_VIEW, *coming[:DAYS_IN_VIEW]])
    return count + 1 if len(days) == count + 1 else count


def _new_notices(village_data: VillageData, resource: Resource, reminder: HomeDay) -> Iterator[HomeDay]:
    """Yield the notices and meetings of the last days that follow ``resource``, until they are over."""
    for notice in documents_since(village_data, resource):
        posted, end = notice.period.start, final_day(village_data, notice) or date.max
        if village_data.has_come(posted) and not village_data.is_past(min(posted + NOTICE_BEFORE, end)):
            yield _without_day(village_data, notice, reminder.line.last and min(reminder.line.last, end))


def _without_day(village_data: VillageData, notice: Resource, last: date | None) -> HomeDay:
    """Return a notice or meeting shown until ``last``. Its own date is no day to remember or to pass on."""
    posted, url, title = notice.period.start, village_data.resource_url(notice), notice_title(notice)
    if notice.item.name != NOTICE:
        # The title is what was put to the vote, and need not be what was decided.
        title = _("讨论「{title}」").format(title=title)
        if result := rejection_of(notice):
            title = _("{text}（{qualifiers}）").format(text=title, qualifiers=result)
        hint = _("{day}开的会").format(day=near_day(village_data, posted))
        return HomeDay(ListLink(title, _("另有会议"), None, url, posted, last), hint, has_day=False)
    hint, note = _("{day}的通知").format(day=near_day(village_data, posted)), _("另有通知")
    last = last and _last_day(village_data, notice, last)
    # A deadline may overrule the text.
    if not deadline_of(village_data, notice) and (quote := short_text(notice) or coming_sentence(notice)):
        # The quotation is passed on with the notice's date, which a 明天 in it needs.
        title, note = _("{notice}：「{sentence}」").format(notice=title, sentence=quote), hint
    line = ListLink(_with_caution(village_data, notice, title), note, None, url, posted, last)
    return HomeDay(line, hint, has_day=False)


def _later_days(village_data: VillageData, resource: Resource, reminder: HomeDay) -> Iterator[HomeDay]:
    for later in later_changes(village_data, resource):
        due, last = deadline_of(village_data, later), reminder.line.last
        if due is None:
            yield _without_day(village_data, later, last)
        else:
            title = _with_caution(village_data, later, notice_title(later))
            when, url = _when("until", near_day(village_data, due), later), village_data.resource_url(later)
            last = last and _last_day(village_data, later, last)
            yield HomeDay(ListLink(title, when, None, url, due, last), when)


def _with_caution(village_data: VillageData, resource: Resource, text: str) -> str:
    if start := outage_start(village_data, resource):
        text = _("{name}（{unit}）").format(
            name=text, unit=_("{day}起").format(day=near_day(village_data, start))
        )
    text = with_other_days(village_data, resource, text)
    for caution in filter(None, (caution_of(village_data, resource), _followed(village_data, resource))):
        text = _("{text}（{qualifiers}）").format(text=text, qualifiers=caution)
    return with_note(village_data, resource, text)


def _followed(village_data: VillageData, resource: Resource) -> str:
    """Return that notices or meetings follow an announced day, as far as its caution does not say so."""
    kinds = {one.item.name for one in _possible_changes(village_data, resource)}
    if kinds and caution_of(village_data, resource):
        kinds -= {NOTICE, *(one.item.name for one in later_changes(village_data, resource))}
    if NOTICE in kinds:
        return _("此后还有通知，也开过会") if MEETING in kinds else _("此后还有通知")
    return _("此后还开过会") if kinds else ""


def _possible_changes(village_data: VillageData, resource: Resource) -> Iterator[Resource]:
    """Yield the later documents that may undo an announced day without a word in common."""
    if resource.item.name == NOTICE and not (
        deadline_of(village_data, resource)
        or named_days(resource)
        or has_unread_day(document_text(resource), resource.period.start)
    ):
        return
    decided = decided_on(resource)
    for later in documents_since(village_data, resource):
        posted = later.period.start
        if posted <= decided or not village_data.has_come(posted):
            continue
        # A notice that does not say what it is about is understood only soon after, or shortly before.
        is_near = posted - decided <= _UNDERSTOOD or not village_data.is_past(posted + _UNDERSTOOD)
        # A meeting, or a notice with a deadline, has a line and a matter of its own.
        has_own_matter = (
            later.item.name == MEETING or deadline_of(village_data, later) or _leaves_change(later, resource)
        )
        if is_near and (not has_own_matter or may_change_day(later)):
            yield later


def _leaves_change(later: Resource, resource: Resource) -> bool:
    """Return whether ``resource`` is titled as a change, and ``later`` is about other days than that."""
    if resource.item.name != NOTICE or not CHANGE.search(notice_title(resource)):
        return False
    return bool(days := set(named_days(later))) and days.isdisjoint(named_days(resource))


def _reminders(village_data: VillageData) -> Iterator[tuple[Resource, HomeDay]]:
    for resource in village_data.checked_village.package.resources:
        # The display period of a hidden list is public, but the dates in its rows are not.
        has_public_table = resource.path in village_data.tables
        for reminder in (
            candidate for candidate in resource.item.reminders if has_public_table or not candidate.column
        ):
            for due, table, record in _reminder_days(village_data, resource, reminder):
                is_near = _is_current(village_data, reminder.kind, due)
                if is_near or _stays_for_its_text(village_data, resource, reminder.kind, due):
                    text = _with_caution(
                        village_data,
                        resource,
                        _reminder_text(village_data, resource, reminder, table, record),
                    )
                    url, kind = village_data.resource_url(resource), reminder.kind
                    own_last = due + _NOTICE_AFTER if kind == "from" else due
                    last = _last_day(village_data, resource, own_last)
                    line = ListLink(
                        text, _when(kind, near_day(village_data, due), resource), None, url, due, last
                    )
                    # On a line that outlasts its day, 周四 would be taken for the next one.
                    hint = _when(kind, weekday(due), resource) if is_near and last == own_last else line.note
                    yield resource, HomeDay(line, hint)


def _stays_for_its_text(village_data: VillageData, resource: Resource, kind: str, due: date) -> bool:
    """Return whether a far day is shown for another one in its text; notices have their own line."""
    others = coming_days(village_data, resource) if resource.item.name != NOTICE else []
    if not others or due > date.max - _NOTICE_AFTER:
        return False
    if village_data.is_past(due):
        return kind == "from"
    return any(_is_current(village_data, "on", one) for one in others)


def _reminder_days(
    village_data: VillageData, resource: Resource, reminder: Reminder
) -> Iterator[tuple[date, Table, Mapping[str, object]]]:
    """Yield each day of a reminder with its row; without a column it is the last day of display."""
    if not reminder.column:
        obligation = village_data.obligations.get(resource.path)
        if obligation is not None and obligation.display is not None and obligation.display.is_running:
            yield obligation.display.end, resource.table, {}
        return
    table = resource.table_of(reminder.part)
    for record in table.records():
        day = record[reminder.column]
        # A payment of nothing is no event.
        is_nil = any(value == 0 and f"{{{name}}}" in reminder.text for name, value in record.items())
        if day is not None and not is_nil:
            yield day, table, record


def _reminder_text(
    village_data: VillageData,
    resource: Resource,
    reminder: Reminder,
    table: Table,
    record: Mapping[str, object],
) -> str:
    cells = {name: format_cell(table.schema.field_named(name), value) for name, value in record.items()}
    cells |= {
        name: text.removesuffix(".00") for name, text in cells.items() if isinstance(record[name], Decimal)
    }
    text = translate_term(reminder.text).format_map({**cells, TITLE: resource.subject})
    rate = averaged_column(resource) if record else ""
    if rate and f"{{{rate}}}" in reminder.text:
        text = as_average(text)
    if own_name := document_name(village_data, resource):
        return _("{name}（{unit}）").format(name=text, unit=own_name)
    return resource.as_part(text) if resource.item.period_kind is not None else text


def _is_current(village_data: VillageData, kind: str, day: date) -> bool:
    if not date.min + NOTICE_BEFORE <= day <= date.max - _NOTICE_AFTER:
        return False
    last = day + _NOTICE_AFTER if kind == "from" else day
    return village_data.has_come(day - NOTICE_BEFORE) and not village_data.is_past(last)


def near_day(village_data: VillageData, value: date) -> str:
    """Return a day as the home page prints it: without its year only during that year."""
    has_begun = village_data.has_come(date(value.year, 1, 1))
    return (
        month_day(value) if has_begun and not village_data.is_past(date(value.year, 12, 31)) else day(value)
    )


def _when(kind: str, day: str, resource: Resource) -> str:
    if kind == "from":
        return _("{day}起").format(day=day)
    is_single = is_single_day(resource)
    if kind == "until" and is_outage(resource) and (not is_single or len(named_days(resource)) > 1):
        return _("到 {day}").format(day=day)
    is_deadline = kind == "until" and not is_meeting(resource) and not is_single
    return _("{day}截止").format(day=day) if is_deadline else day
