"""A village's calendar of villagers' dates and clerks' deadlines, as a page and two iCalendar files."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from generator.check.calendar.obligations import (
    ObligationStatus,
    UpcomingPeriod,
    coming_of,
    nil_lines,
)
from generator.core.language import _, translate_again, with_period, with_term
from generator.core.values.site import File, Page
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import first_contact, whom_to_ask_url
from generator.render.parts.icalendar import Event, icalendar
from generator.render.parts.links import ListLink, punctuality_url
from generator.render.parts.number_text import day
from generator.render.parts.page_language import is_english_page
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.disclosure_lines import (
    expected_items,
    item_or_dictionary_url,
    missing_disclosures,
    obligation_line,
    open_line,
    open_obligations,
)
from generator.render.village.home_days import coming_dates

_DATES_FILE = "dates.ics"


class CalendarView(NamedTuple):
    """The sections of a village's calendar, and the URL of its iCalendar ``file``.

    ``open`` lists missing disclosures, ``nil`` those declared to have nothing to report. The page may be read
    long after it was built, so its lines give dates and never refer to today.
    """

    on_display: tuple[ListLink, ...]
    open: tuple[ListLink, ...]
    coming: tuple[ListLink, ...]
    nil: tuple[ListLink, ...]
    file: str


def calendar_page(village_data: VillageData, renderer: Renderer) -> Page:
    """Return the page that lists what is displayed, overdue and coming."""
    url = calendar_url(village_data)
    view = calendar_view(village_data)
    sections = (
        (_("Due but not yet published"), view.open),
        # The tile has the last day of display, which the badge would repeat.
        (_("On display until"), tuple(_without_day_badge(line) for line in view.on_display)),
        (_("To be published by"), view.coming),
        (_("The village registered that it had nothing to publish"), view.nil),
    )
    content = renderer.content(
        "calendar.html.j2",
        url,
        sections=sections,
        file=view.file if view.open or view.coming else "",
        punctuality_url=punctuality_url(village_data.village),
        contact=first_contact(village_data),
        whom_to_ask_url=whom_to_ask_url(village_data),
        dates=coming_dates(village_data),
        dates_file=f"{village_data.url}{_DATES_FILE}",
    )
    description = _("{village} disclosure calendar").format(village=place_name(village_data.village))
    return Page(url, _("Disclosure calendar"), description, content, section=url)


def calendar_url(village_data: VillageData) -> str:
    """Return the address of the village's calendar."""
    return f"{village_data.url}calendar/"


def calendar_view(village_data: VillageData) -> CalendarView:
    """Return the calendar of one village, as of the date on which it was checked."""
    obligations = village_data.checked_village.obligations
    ended = (
        open_line(village_data, obligation)._replace(chip=None, day=obligation.due.day)
        for obligation in open_obligations(village_data)
        if obligation.due is not None and not obligation.is_past_due
    )
    upcoming = (_coming_line(village_data, period) for period in village_data.once(_upcoming_periods))
    on_display = []
    nil = []
    for obligation in obligations:
        display = obligation.display
        if display is not None and display.is_running:
            line = obligation_line(village_data, obligation)
            on_display.append(line._replace(note="", day=display.end, last=display.end))
        if obligation.state is ObligationStatus.NIL:
            nil.append(obligation_line(village_data, obligation))
    return CalendarView(
        on_display=_by_day(on_display),
        open=tuple(missing_disclosures(village_data)),
        coming=_by_day((*ended, *upcoming)),
        nil=tuple(nil),
        file=f"{village_data.url}calendar.ics",
    )


def _upcoming_periods(village_data: VillageData) -> tuple[UpcomingPeriod, ...]:
    """Return the upcoming periods that are binding, or belong to an item that is expected of the village.

    One that is declared 本期无 ("nothing this period") is not due any more.
    """
    expected = expected_items(village_data)
    periods = coming_of(village_data.village, village_data.config, village_data.checked_village.as_of)
    package = village_data.checked_village.package
    upcoming = []
    for coming in periods:
        if not coming.due.is_binding and coming.item.name not in expected:
            continue
        if all(line.stem != coming.period.text for line in nil_lines(package, coming.item.name)):
            upcoming.append(coming)
    return tuple(upcoming)


def _by_day(lines: Iterable[ListLink]) -> tuple[ListLink, ...]:
    return tuple(sorted(lines, key=lambda line: line.day or date.max))


def _without_day_badge(line: ListLink) -> ListLink:
    return line._replace(chip=None) if line.chip is not None and line.chip.due == line.day else line


def _coming_line(village_data: VillageData, coming: UpcomingPeriod) -> ListLink:
    url = item_or_dictionary_url(village_data, coming.item.name)
    return ListLink(_title(coming), _note(coming), None, url, coming.due.day)


def _title(coming: UpcomingPeriod) -> str:
    return with_period(coming.item.shown_title, coming.period.title)


def _note(coming: UpcomingPeriod) -> str:
    if coming.basis:
        return _("Must be published by {day} ({basis})").format(
            day=day(coming.due.day), basis=translate_again(coming.basis)
        )
    if coming.period.kind != coming.item.period_kind:
        return _("Suggested: add this quarter to the year's table by {day}").format(day=day(coming.due.day))
    return _("Should be published by {day}").format(day=day(coming.due.day))


def calendar_file(village_data: VillageData) -> File:
    """Return the clerks' deadlines, both coming and missed, as an iCalendar file."""
    expected = expected_items(village_data)
    events = []
    for obligation in village_data.checked_village.obligations:
        if obligation.is_open and obligation.due is not None and obligation.item.name in expected:
            what = obligation.item.shown_title if is_english_page() else obligation.item.title
            title = f"{obligation.period.title} {what}"
            key = f"{obligation.item.name}-{obligation.period.text}"
            events.append(_deadline(village_data, key, title, obligation.due.day))
    for coming in village_data.once(_upcoming_periods):
        key = f"{coming.item.name}-{coming.period.text}"
        events.append(_deadline(village_data, key, _title(coming), coming.due.day))
    name = _("{village} disclosure calendar").format(village=village_data.village.name)
    return File(f"{village_data.url}calendar.ics", icalendar(name, events))


def _deadline(village_data: VillageData, key: str, title: str, due: date) -> Event:
    village = village_data.village
    return Event(f"{village.slug}-{key}@{village.code}", due, _("Due: {title}").format(title=title))


def dates_file(village_data: VillageData) -> File:
    """Return the villagers' dates, such as a dividend or the last day to object, as an iCalendar file."""
    village = village_data.village
    site_url = village_data.config.settings.site_url.rstrip("/")
    counts: Counter[str] = Counter()
    events = []
    for line in coming_dates(village_data):
        if line.day is None:
            continue
        key = f"{line.url}{line.day}"
        counts[key] += 1
        title = _("{village}, {title}").format(village=village.name, title=line.title)
        events.append(
            Event(
                uid=f"{key}/{counts[key]}@{village.code}",
                day=line.day,
                summary=with_term(title, line.note),
                description=f"{site_url}/{line.url}" if site_url else "",
            )
        )
    name = _("{village}, {title}").format(village=village.name, title=_("Dates to remember"))
    return File(f"{village_data.url}{_DATES_FILE}", icalendar(name, events))
