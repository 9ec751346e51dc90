"""Says who made and reviewed a record, and when and where it was posted."""

from __future__ import annotations

from datetime import date

from generator.core.language import _, as_aside
from generator.core.language.translate import cached_per_language
from generator.core.values.resource import ONLINE, UNREGISTERED, UNSTATED, Resource, postings_of
from generator.read.grids.heading.footers import is_preparer_label
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day
from generator.render.parts.roles import role_text
from generator.render.parts.status_badges import last_day_online


def sign_off_lines(village_data: VillageData, resource: Resource) -> tuple[str, ...]:
    """Return what the register says of a record. A gap is mentioned only if the county requires an entry."""
    obligation = village_data.obligations.get(resource.path)
    is_required = village_data.config.settings.requires_register
    if obligation is None or not obligation.lines:
        return (_("No review or posting has been registered."),) if is_required else ()
    line = obligation.lines[0]
    # The cache accepts only positional arguments.
    phrases = _sign_off_lines(
        line.prepared_by,
        line.reviewed_by,
        line.reviewed_on,
        line.first_day,
        obligation.last_day_of(line),
        line.location,
        is_required,
    )
    again = (
        _("After the correction: {posting}").format(
            posting=posting_text(later.first_day, obligation.last_day_of(later), later.location)
        )
        for later in postings_of(obligation.lines[1:])
    )
    return (*phrases, *again)


@cached_per_language(4_096)
def _sign_off_lines(
    prepared_by: str,
    reviewed_by: str,
    reviewed_on: date | None,
    posted_from: date | None,
    posted_to: date | None,
    location: str,
    is_review_required: bool,
) -> tuple[str, ...]:
    phrases = []
    if prepared_by not in (UNSTATED, UNREGISTERED) and not is_preparer_label(prepared_by):
        phrases.append(_("Prepared by {role}").format(role=role_text(prepared_by)))
    if reviewed_by == UNSTATED:
        phrases.append(_("An older table that was entered later; the original names no reviewer"))
    elif reviewed_by != UNREGISTERED:
        phrases.append(
            _("Reviewed by {role} on {day}").format(role=role_text(reviewed_by), day=day(reviewed_on))
        )
    elif is_review_required:
        phrases.append(_("No review has been registered"))
    if posted_from is not None or (location == ONLINE and posted_to is not None):
        phrases.append(posting_text(posted_from, posted_to, location))
    return tuple(phrases)


def posting_text(posted_from: date | None, posted_to: date | None, location: str) -> str:
    """Return when and where something is posted. Online, the first day may be unknown."""
    if location == ONLINE and posted_from is None:
        return last_day_online(posted_to)
    if location == ONLINE and posted_to is not None:
        return _("On display online from {start} to {end}").format(start=day(posted_from), end=day(posted_to))
    if location == ONLINE:
        return _("On display online from {day}").format(day=day(posted_from))
    posted = _("Posted from {start}").format(start=day(posted_from))
    if posted_to is not None:
        posted = _("Posted {start} to {end}").format(start=day(posted_from), end=day(posted_to))
    return posted + (as_aside(location) if location else "")
