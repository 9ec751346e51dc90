"""The current dates, overdue records and corrections at the top of a village's home page."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from typing import Any

from generator.checks.obligations import ObligationStatus
from generator.config.reminders import TITLE
from generator.history.correction_phrases import record_title
from generator.messages import _, ngettext, translate_term
from generator.model.item import Reminder
from generator.model.resource import Resource
from generator.model.table import Table
from generator.pages.html_tables import format_cell
from generator.pages.number_text import month_day
from generator.pages.page_views import ListLink
from generator.pages.status_badges import chip_of
from generator.pages.village_data import VillageData

# A date is announced two weeks ahead; a start date stays for one week after.
_AHEAD, _AFTER = timedelta(days=14), timedelta(days=7)
# This many corrections and overdue periods are named; a last line counts the others.
_MAX_NAMED = 3


def week_lines(book: VillageData) -> tuple[ListLink, ...]:
    """Return what matters now: days to come in their order, then what is overdue, then corrections."""
    dated = sorted(_days(book), key=lambda entry: (entry[0], entry[1].title))
    days = dict.fromkeys(line for _day, line in dated)
    return (*days, *_overdue(book), *_corrections(book))


def _days(book: VillageData) -> Iterator[tuple[date, ListLink]]:
    for resource in book.checked_village.package.resources:
        # The display period of a hidden list is public, but the dates in its rows are not.
        is_shown = resource.path in book.tables
        for reminder in (
            candidate for candidate in resource.item.reminders if is_shown or not candidate.column
        ):
            for day, table, record in _reminder_days(book, resource, reminder):
                if _is_now(reminder.kind, day, book.checked_village.as_of):
                    text = _text(resource, reminder, table, record)
                    yield day, ListLink(text, _when(reminder.kind, day), None, book.resource_url(resource))


def _reminder_days(
    book: VillageData, resource: Resource, reminder: Reminder
) -> Iterator[tuple[date, Table, Mapping[str, Any]]]:
    """Yield each day of a reminder with its row; without a column it is the last day of display."""
    if not reminder.column:
        obligation = book.obligations.get(resource.path)
        if obligation is not None and obligation.display is not None and obligation.display.is_running:
            yield obligation.display.end, resource.table, {}
        return
    table = resource.parts[reminder.part] if reminder.part else resource.table
    for record in table.records():
        day = record[reminder.column]
        if day is not None:
            yield day, table, record


def _text(resource: Resource, reminder: Reminder, table: Table, record: Mapping[str, Any]) -> str:
    cells = {name: format_cell(table.schema.field_named(name), value) for name, value in record.items()}
    title = resource.scheme or translate_term(resource.item.title)
    return translate_term(reminder.text).format_map({**cells, TITLE: title})


def _is_now(kind: str, day: date, as_of: date) -> bool:
    first = as_of - _AFTER if kind == "from" else as_of
    return first <= day <= as_of + _AHEAD


def _when(kind: str, day: date) -> str:
    if kind == "from":
        return _("{day}起").format(day=month_day(day))
    return _("{day}以前").format(day=month_day(day)) if kind == "until" else month_day(day)


def _corrections(book: VillageData) -> Iterator[ListLink]:
    since = book.checked_village.as_of - _AHEAD
    recent = [entry for entry in book.corrections.entries if entry.since >= since]
    url = f"{book.url}corrections/"
    for correction in recent[:_MAX_NAMED]:
        title = _("更正了{title}").format(title=record_title(correction))
        yield ListLink(title, month_day(correction.since), None, url)
    if len(recent) > _MAX_NAMED:
        more = len(recent) - _MAX_NAMED
        yield ListLink(ngettext("还有 {count} 次更正", more).format(count=more), "", None, url)


def _overdue(book: VillageData) -> Iterator[ListLink]:
    obligations = [
        obligation
        for obligation in book.checked_village.obligations
        if obligation.state is ObligationStatus.OVERDUE
    ]
    obligations.sort(
        key=lambda obligation: (obligation.due.day if obligation.due else date.max, obligation.item.name)
    )
    for obligation in obligations[:_MAX_NAMED]:
        title = _("{period} {what}").format(
            period=obligation.period.title, what=translate_term(obligation.item.title)
        )
        yield ListLink(title, "", chip_of(obligation), book.item_url(obligation.item.name))
    if len(obligations) > _MAX_NAMED:
        more = len(obligations) - _MAX_NAMED
        yield ListLink(
            ngettext("还有 {count} 项逾期", more).format(count=more), "", None, f"{book.url}calendar/"
        )
