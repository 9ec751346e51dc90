"""The home page's coming days, and its new notices.

A "reminder" is a date that an item's schema marks for the home page, such as the day of a payment. Its
``kind`` is "from" for a first day and "until" for a last one.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator.core.config.catalogue.reminders import TITLE
from generator.core.language import _, translate_term, with_term
from generator.core.values.item import Reminder
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.document_names import document_name
from generator.render.answers.documents import NOTICE, announced_days, changes_of, day_of, head_cell
from generator.render.answers.group_rates import as_average, averaged_column
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import format_cell
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import capitalised, day, month_day, qualified, weekday

DAYS_IN_VIEW = 3
# A date is announced this long in advance.
NOTICE_BEFORE = timedelta(days=14)
# A start date stays on the page for this long afterwards.
_NOTICE_AFTER = timedelta(days=7)
# Any earlier, a weekday would be taken for that of the current week.
_WEEKDAY_BEFORE = timedelta(days=6)


class HomeDay(NamedTuple):
    """A coming date; ``hint`` says what it means, by its weekday if it is near: "Until Monday"."""

    line: ListLink
    hint: str
    # False for a notice without a deadline: ``line`` then has the day on which it was posted.
    has_day: bool = True


def home_days(village_data: VillageData) -> tuple[HomeDay, ...]:
    """Return the coming dates, each after the document that changes it, and then the other new notices."""
    soon = (
        (resource, entry)
        for resource, entry in _reminders(village_data)
        if entry.line.day and village_data.has_come(entry.line.day - NOTICE_BEFORE)
    )
    days, listed = _with_changes(village_data, soon)
    return (*days, *_new_notices(village_data, listed))


def coming_dates(village_data: VillageData) -> tuple[ListLink, ...]:
    """Return all dates that the home page announces or will announce, however far ahead they are."""
    days, _listed = _with_changes(village_data, _reminders(village_data))
    return tuple(entry.line for entry in days if entry.has_day)


def _with_changes(
    village_data: VillageData, reminders: Iterable[tuple[Resource, HomeDay]]
) -> tuple[list[HomeDay], set[str]]:
    """Return the dates in order with the documents that change them, and the paths of all these records."""
    days: dict[tuple[date | None, str], HomeDay] = {}
    reminders = sorted(reminders, key=lambda pair: (pair[1].line.day, pair[1].line.title))
    listed = {resource.path for resource, _entry in reminders}
    for resource, entry in reminders:
        changes = changes_of(village_data, resource)
        for later in changes:
            if later.path not in listed:
                listed.add(later.path)
                days[None, later.path] = _without_day(village_data, later, entry.line.last)
        # A change that announces at least as many dates replaces the original dates.
        if any(len(announced_days(change)) >= len(announced_days(resource)) > 0 for change in changes):
            continue
        key = (entry.line.day, entry.line.title)
        if days.setdefault(key, entry).line.url != entry.line.url:
            # The lists of one date share a line, which links to their item's page.
            days[key] = entry._replace(
                line=entry.line._replace(url=village_data.item_url(resource.item.name))
            )
    return list(days.values()), listed


def _new_notices(village_data: VillageData, listed: Container[str]) -> Iterator[HomeDay]:
    """Yield the notices of the last two weeks whose days are not over, the newest first."""
    for notice in reversed(village_data.items.get(NOTICE, ())):
        if notice.path in listed or not village_data.has_come(notice.period.start):
            continue
        announced = announced_days(notice) if notice.path in village_data.tables else []
        last = min(notice.period.start + NOTICE_BEFORE, max(announced, default=date.max))
        if not village_data.is_past(last):
            yield _without_day(village_data, notice, last)


def _without_day(village_data: VillageData, document: Resource, last: date | None) -> HomeDay:
    """Return a notice or meeting that is shown until ``last``. Its own date is not a date to remember."""
    posted = day_of(document)
    is_notice = document.item.name == NOTICE
    when = near_day(village_data, posted)
    hint = (_("Notice of {day}") if is_notice else _("meeting of {day}")).format(day=when)
    title = _("Hidden until it is corrected")
    if document.path in village_data.tables:
        title = _marked(village_data, document, head_cell(document, "lead") or document.title)
    line = ListLink(title, hint, None, village_data.resource_url(document), posted, last)
    return HomeDay(line, capitalised(hint), has_day=False)


def _marked(village_data: VillageData, resource: Resource, text: str) -> str:
    return qualified(text, [_("since changed")] if changes_of(village_data, resource) else [])


def in_view(village_data: VillageData, days: Sequence[HomeDay]) -> int:
    """Return how many lines it takes to show the nearest coming days. A single line is never folded."""
    dated = sorted(
        (home_day.line.day, position)
        for position, home_day in enumerate(days, 1)
        if home_day.has_day and home_day.line.day
    )
    coming = [
        position for day, position in dated if len(days) > DAYS_IN_VIEW + 1 and not village_data.is_past(day)
    ]
    count = max([DAYS_IN_VIEW, *coming[:DAYS_IN_VIEW]])
    return count + 1 if len(days) == count + 1 else count


def _reminders(village_data: VillageData) -> Iterator[tuple[Resource, HomeDay]]:
    for resource in village_data.checked_village.package.resources:
        # The display period of a hidden list is public, but the dates in its rows are not.
        has_public_table = resource.path in village_data.tables
        for reminder in (
            candidate for candidate in resource.item.reminders if has_public_table or not candidate.column
        ):
            for due, table, record in _reminder_days(village_data, resource, reminder):
                if _is_current(village_data, reminder.kind, due):
                    text = _reminder_text(village_data, resource, reminder, table, record)
                    url = village_data.resource_url(resource)
                    kind = reminder.kind
                    when = near_day(village_data, due)
                    last = due + _NOTICE_AFTER if kind == "from" else due
                    line = ListLink(
                        _marked(village_data, resource, text), _when(kind, when), None, url, due, last
                    )
                    yield resource, HomeDay(line, _hint(village_data, kind, due))


def _hint(village_data: VillageData, kind: str, due: date) -> str:
    """Return what the date on a tile means, without repeating the date."""
    if village_data.has_come(due - _WEEKDAY_BEFORE) and not village_data.is_past(due):
        return capitalised(_when(kind, weekday(due)))
    return {"from": _("First day"), "until": _("Last day")}.get(kind, "")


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
    if not any(table.values.get(reminder.column, ())):
        return
    named = [name for name in table.values if f"{{{name}}}" in reminder.text]
    for record in table.records():
        day = record[reminder.column]
        # A payment of 0 is not announced.
        if day is not None and not any(record[name] == 0 for name in named):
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
        return with_term(text, own_name)
    return resource.as_part(text) if resource.item.period_kind is not None else text


def _is_current(village_data: VillageData, kind: str, day: date) -> bool:
    if not date.min + NOTICE_BEFORE <= day <= date.max - _NOTICE_AFTER:
        return False
    last = day + _NOTICE_AFTER if kind == "from" else day
    return not village_data.is_past(last)


def near_day(village_data: VillageData, value: date) -> str:
    """Return a day as the home page prints it: without its year only during that year."""
    has_begun = village_data.has_come(date(value.year, 1, 1))
    if has_begun and not village_data.is_past(date(value.year, 12, 31)):
        return month_day(value)
    return day(value)


def _when(kind: str, day: str) -> str:
    return {"from": _("from {day}"), "until": _("until {day}")}.get(kind, "{day}").format(day=day)
