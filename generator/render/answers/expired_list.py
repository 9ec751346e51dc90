"""The text shown instead of a list of persons outside its display period.

A list is "closed" while only its totals may be published; see ``public_table``. The "register" is the
village's publications.csv, which says when each record was posted.
"""

from __future__ import annotations

from datetime import date

from markupsafe import Markup

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import _, as_sentence
from generator.core.values.display_holds import Hold
from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import first_contact
from generator.render.parts.number_text import day, day_beside
from generator.render.templating.escaping import escape_html


def closed_sentences(village_data: VillageData, resource: Resource) -> tuple[str, ...]:
    """Return why a list's names are hidden, and whom to ask; () for any other table."""
    if resource.path not in village_data.closed:
        return ()
    obligation = village_data.obligations.get(resource.path)
    if resource.is_recovery:
        reason = _("This money was taken back. Only its total is published.")
    elif resource.shows_only_totals:
        reason = _("Only totals are published for this scheme.")
    elif obligation is None or obligation.state is ObligationStatus.UNPOSTED:
        reason = _("This list is not on display; names are not shown.")
    elif obligation.hold is Hold.WAITING:
        reason = _(
            "This list's online display has not begun, so names are not shown yet. "
            "It will begin once this site is set up to remove names on time."
        )
    elif obligation.hold is Hold.PAUSED:
        reason = _("Names are not shown for now, because this site might not be able to remove them on time.")
    elif obligation.display is None:
        reason = _("The register does not say when this list's display period ends, so names are not shown.")
    elif village_data.checked_village.as_of < obligation.display.start:
        reason = _("This list will be on display from {start}, so names are not shown yet.").format(
            start=day(obligation.display.start)
        )
    elif obligation.display.is_running:
        reason = _missing_sentence(obligation.displayed_from, obligation.display.end)
    elif max(village_data.checked_village.as_of, village_data.today or date.min) <= obligation.display.end:
        reason = _("This site was not built for today's date, so names are not shown.")
    elif any(line.last_day == obligation.display.end for line in obligation.lines[:1]):
        # The page's closing lines give the dates.
        reason = as_sentence(_("The display period has ended"))
    else:
        reason = over_sentence(obligation.displayed_from, obligation.display.end)
    return (reason, lookup_sentence(village_data))


def lookup_sentence(village_data: VillageData | None = None) -> str:
    """Return how a household learns of its own entry. It names the office whose number the page shows."""
    contact = first_contact(village_data) if village_data else None
    if contact is None:
        return _("To check your household's entry, ask in person at the village office.")
    return _("To check your household's entry, contact {office}.").format(office=contact[0])


def until_notice(village_data: VillageData, resource: Resource, *, is_dated: bool = True) -> Markup:
    """Return the notice on a list on display: its last day, after which a script hides the list.

    It is empty for other tables, and for a list that looks the same after its display. A page whose
    head gives the last day turns ``is_dated`` off.
    """
    item = resource.item
    obligation = village_data.obligations.get(resource.path)
    is_time_limited = (
        item.is_private
        and resource.path in village_data.tables
        and item.name_display.during != item.name_display.after
    )
    if (
        not is_time_limited
        or obligation is None
        or obligation.display is None
        or not obligation.display.is_running
    ):
        return Markup("")
    end = obligation.display.end
    until = _("On display until {day}. Please do not forward the list after that date.").format(day=day(end))
    if not is_dated:
        until = _("Please do not forward the list after its display period.")
    over = _(
        "The display period ended on {day}, and the list is no longer shown. "
        "If the date on your phone is wrong, correct it and open the page again."
    ).format(day=day(end))
    return Markup(  # noqa: S704 (both sentences are escaped)
        f'<p class="fix until" role="note" data-until="{end}" data-over="{escape_html(over)}">'
        f"{escape_html(until)}</p>\n"
    )


def _missing_sentence(start: date | None, end: date) -> str:
    if start is None:
        return _(
            "This list is due to be displayed until {end}, but it is missing from the computer "
            "that publishes this site, so names cannot be shown for now."
        ).format(end=day(end))
    return _(
        "This list is on display ({start} to {end}), but it is missing from the computer "
        "that publishes this site, so names cannot be shown for now; please see the notice board."
    ).format(start=day(start), end=day(end))


def over_sentence(start: date | None, end: date) -> str:
    """Return why the names of a list displayed from ``start`` to ``end`` are not shown any more."""
    if start is None:
        return _("The display period has ended; its last day was {end}.").format(end=day(end))
    return _("The display period ran from {start} to {end_with_year} and has ended.").format(
        start=day(start), end=day_beside(end, start.year), end_with_year=day(end)
    )
