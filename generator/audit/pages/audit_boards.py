"""The audit pages on timeliness and on the status of each item, for a county or a township.

A "board" is one table page of the audit site.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from generator.core.language import _, ngettext
from generator.core.values.site import Page
from generator.render.parts.number_text import aligned_headline, day
from generator.render.parts.place_names import place_name
from generator.render.parts.status_badges import state_badge
from generator.render.portal.township_page import balance_of, total_of, unpublished_items
from generator.render.renderer import Renderer
from generator.render.village_summaries import LateRecord, NewestBooks, VillageSummary

BOARD = "items/"


class AuditScope(NamedTuple):
    """The address and menu section of an audit page; ``title`` is put before its heading.

    ``doors`` are links to related pages, as (title, URL, whether it is the current page).
    ``corrections_url`` lists the corrections of the same villages.
    """

    url: str
    section: str
    title: str = ""
    doors: tuple[tuple[str, str, bool], ...] = ()
    corrections_url: str = ""


def timeliness_board(
    villages: Sequence[VillageSummary],
    names: Mapping[str, str],
    as_of: date,
    renderer: Renderer,
    place: AuditScope,
) -> Page:
    """Return the page of on-time and late disclosures; ``names`` are the townships' names by folder."""
    late = [_late_row(summary, entry) for summary in villages for entry in summary.details.translated().late]
    unpublished = [
        (place_name(village), items) for village in villages if (items := unpublished_items(village))
    ]
    content = renderer.content(
        "audit.html.j2",
        place.url,
        place=place,
        as_of=as_of,
        rows=[_village_row(summary, names) for summary in villages],
        late=late,
        unpublished=unpublished,
    )
    title = _("Timeliness (internal)")
    return Page(place.url, f"{place.title}{title}", title, content, section=place.section)


def items_board(
    villages: Sequence[VillageSummary], titles: Mapping[str, str], renderer: Renderer, place: AuditScope
) -> Page:
    """Return a table of villages by items, with each newest period and its status; ``titles`` by item."""
    items = sorted({item for summary in villages for item in summary.details.newest})
    rows = []
    for summary in villages:
        cells = []
        newest = summary.details.translated().newest
        for item in items:
            period, state = newest.get(item, ("", ""))
            cells.append((titles.get(item, item), period, state_badge(state) if state else None))
        rows.append((place_name(summary), cells))
    column_titles = [titles.get(item, item) for item in items]
    content = renderer.content("audit_board.html.j2", place.url, place=place, items=column_titles, rows=rows)
    title = _("Status of each item")
    return Page(place.url, f"{place.title}{title}", title, content, section=place.section)


def _village_row(summary: VillageSummary, names: Mapping[str, str]) -> dict[str, object]:
    details = summary.details
    counts = details.counts
    balance = aligned_headline(total_of(details.books, "closing")) if balance_of(details.books) else ""
    return {
        "name": place_name(summary),
        "slug": summary.slug,
        "balance": balance,
        "is_partial": any(entry.is_partial for entry in details.books),
        "until": _until(details.books),
        "township": names.get(summary.township, ""),
        "on_time": counts["on-time"],
        "posted": counts["posted"],
        "late": counts["late"],
        "overdue": counts["overdue"],
        "suggested": counts["suggested"],
        "unposted": counts["unposted"],
        "nil": counts["nil"],
        "short": details.short,
        "held": details.held,
        "corrected": details.corrected,
    }


def _until(books: Sequence[NewestBooks]) -> str:
    """Return the last day of a village's newest books, or their period if they name no day."""
    if until := max((entry.until for entry in books), default=""):
        return day(date.fromisoformat(until))
    return max((entry.period for entry in books), default="")


def _late_row(summary: VillageSummary, entry: LateRecord) -> dict[str, str]:
    state = _("Overdue and not published")
    if entry.posted:
        state = ngettext("{days} day late", "{days} days late", int(entry.days)).format(days=entry.days)
    return {"name": place_name(summary), "slug": summary.slug, "state": state, **late_cells(entry)}


def late_cells(entry: LateRecord) -> dict[str, str]:
    """Return the fields of a late record, with its dates as pages spell them."""
    cells = entry._asdict()
    for name in ("due", "posted"):
        if cells[name]:
            cells[name] = day(date.fromisoformat(cells[name]))
    return cells
