"""Reads from the publication log when a display that is registered as online really began.

publications.csv states the days that were planned. A commit that is merged late goes online later, or never.

A "display" is the period during which a record is posted. An "obligation" is the duty to publish one item for
one period, and its ``lines`` are its rows in publications.csv. A "hold" is a pipeline's decision to keep a
list of persons offline (see ``core.values.display_holds``).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import date

from generator.check.calendar.obligations import Obligation, ObligationStatus
from generator.check.check_village import CheckedVillage
from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines
from generator.compare.versions.public_versions import record_name
from generator.core.config.settings import Settings
from generator.core.values.display_holds import HOLD, Hold, read_hold_aspect
from generator.core.values.resource import ONLINE, Publication
from generator.core.values.shown_records import is_displayed, read_aspects


def day_online(settings: Settings, *, published: date, as_of: date) -> date:
    """Return the date of a log entry. A demonstration runs on the dates for which it was built."""
    return as_of if settings.is_demo or settings.as_of else published


def first_day_within(posting: Publication, days: Iterable[date]) -> date | None:
    """Return the first of ``days`` that is within the registered dates of ``posting``."""
    start = posting.posted_from or date.max
    end = posting.online_until or date.max
    return min((day for day in days if start <= day <= end), default=None)


def with_online_days(checked: CheckedVillage, logged: str, settings: Settings) -> CheckedVillage:
    """Return ``checked`` with the first day of each online display that the village's log shows.

    Today's log entries are ignored, so that publishing a page does not at once make that page outdated.
    """
    if all(line.location != ONLINE for line in checked.package.publications):
        return checked
    dated = (
        (day_online(settings, published=logged_line.day, as_of=logged_line.as_of), logged_line)
        for logged_line in logged_lines(logged)
    )
    entries = [(day, entry) for day, entry in dated if day < checked.as_of]
    return checked._replace(
        obligations=tuple(_as_logged(obligation, entries) for obligation in checked.obligations)
    )


def may_begin_today(checked: CheckedVillage) -> bool:
    """Return whether today may turn out to be the first day of an online display."""
    lines = (line for obligation in checked.obligations for line in obligation.lines)
    return any(line.first_day is None and first_day_within(line, [checked.as_of]) for line in lines)


def _as_logged(obligation: Obligation, entries: Sequence[tuple[date, LoggedLine]]) -> Obligation:
    resource = obligation.resource
    if resource is None or all(line.location != ONLINE for line in obligation.lines):
        return obligation
    record = record_name(resource)
    changes = [(day, aspects) for day, entry in entries if (aspects := entry.shown.get(record))]
    if resource.shows_only_totals:
        # The totals are all that such a list ever displays.
        days = [day for day, aspects in changes if not is_held_back(aspects)]
    else:
        days = [day for day, aspects in changes if is_displayed(aspects)]

    def dated(line: Publication) -> Publication:
        return replace(line, first_online=first_day_within(line, days)) if line.location == ONLINE else line

    obligation = _with_lines(obligation, dated)
    # The log digests the lateness of a public record, so recomputing that would log a correction.
    if not resource.item.is_private:
        return obligation
    is_held = any(line.hold or line.moved_to for line in obligation.lines)
    if is_held or _has_hold(changes):
        return _as_held(obligation, changes)
    return _with_real_length(_with_real_status(obligation))


def _has_hold(changes: Iterable[tuple[date, str]]) -> bool:
    return any(HOLD in read_aspects(aspects) for _day, aspects in changes)


def _as_held(obligation: Obligation, changes: Sequence[tuple[date, str]]) -> Obligation:
    """Return a list that a pipeline has kept offline, which does not make the village late.

    A paused display had a gap, so no page may say that it ran from its first day to its last.
    """
    logged = ((day, read_hold_aspect("", read_aspects(text).get(HOLD, ""))[1]) for day, text in changes)
    pauses = [day for day, decision in logged if decision is Hold.PAUSED]

    def undated(line: Publication) -> Publication:
        has_gap = line.hold or first_day_within(line, pauses)
        return replace(line, first_online=None) if has_gap else line

    first_day = obligation.first_posting.first_day if obligation.first_posting else None
    if first_day and not _has_hold(change for change in changes if change[0] <= first_day):
        obligation = _with_real_status(obligation)
    elif obligation.state is ObligationStatus.ON_TIME:
        obligation = obligation._replace(state=ObligationStatus.POSTED)
    return _with_lines(obligation, undated)


def _with_lines(obligation: Obligation, change: Callable[[Publication], Publication]) -> Obligation:
    return obligation._replace(
        publication=change(obligation.publication) if obligation.publication else None,
        corrections=tuple(map(change, obligation.corrections)),
    )


def _with_real_status(obligation: Obligation) -> Obligation:
    """Judge by the first day online whether a list was on time. Without that day, do not say that it was."""
    posting = obligation.first_posting
    is_judged = obligation.state in (ObligationStatus.ON_TIME, ObligationStatus.LATE)
    if not is_judged or posting is None or obligation.due is None:
        return obligation
    if posting.first_day is None:
        return obligation if obligation.days_late else obligation._replace(state=ObligationStatus.POSTED)
    days_late = (posting.first_day - obligation.due.day).days
    if days_late <= 0:
        return obligation
    return obligation._replace(state=ObligationStatus.LATE, days_late=days_late)


def _with_real_length(obligation: Obligation) -> Obligation:
    display = obligation.display
    first = obligation.displayed_from
    if display is None or first is None:
        return obligation
    return obligation._replace(display=display._replace(days=(display.end - first).days + 1))
