"""The lines in which pages say what a village has published, and what it still owes.

An "obligation" is one period of one item that the village should disclose. A "posting" is the line of the
village's register which says when a record was put up.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import date

from generator.check.calendar.obligations import Obligation, ObligationStatus
from generator.core.config.settings import BASIC_ITEMS
from generator.core.language import _, ngettext, pgettext, with_period, with_qualifier
from generator.core.values.resource import Resource
from generator.render.answers.documents import title_notes
from generator.render.answers.editions import edition_note, edition_period
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import was_withdrawn
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import day
from generator.render.parts.place_names import place_name
from generator.render.parts.status_badges import Badge, badge_of, note_of
from generator.render.village.year.ledger_year import main_ledger_item
from generator.subjects.rules.edition import RULES

_MAX_RECENT = 5
_MAX_NAMED = 3


def recent_records(village_data: VillageData) -> Iterator[ListLink]:
    """Yield the newest postings; an unregistered record is dated by the start of its period."""
    published = [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.resource is not None and not obligation.resource.is_held_back
    ]
    published.sort(key=lambda duty: _posted_on(village_data, duty) or duty.period.start, reverse=True)
    for obligation in published[:_MAX_RECENT]:
        assert obligation.resource is not None
        yield obligation_line(village_data, obligation)


def _posted_on(village_data: VillageData, obligation: Obligation) -> date | None:
    posted = obligation.first_posted_on if obligation.is_posted else None
    if posted is None and obligation.resource is not None:
        posted = village_data.committed_on(obligation.resource)
    return posted


def obligation_line(village_data: VillageData, obligation: Obligation) -> ListLink:
    """Return a link to the page of an obligation's record, or to its item if there is no record."""
    if obligation.resource is not None:
        title = distinct_title(village_data, obligation.resource)
        times = sum(not entry.is_update for entry in village_data.corrections.of(obligation.resource.path))
        notes = (
            edition_note(village_data, obligation.resource),
            *title_notes(village_data, obligation.resource),
            note_of(obligation, times),
        )
        return ListLink(
            title,
            " · ".join(filter(None, notes)),
            badge_of(obligation),
            village_data.resource_url(obligation.resource),
        )
    title = with_period(obligation.item.shown_title, obligation.period.title)
    badge = missing_badge(village_data, obligation)
    return ListLink(title, note_of(obligation), badge, village_data.item_url(obligation.item.name))


def missing_badge(village_data: VillageData, obligation: Obligation) -> Badge:
    """Return the badge of an obligation without a record. It says "Withdrawn" if there once was one."""
    badge = badge_of(obligation)
    if obligation.is_open and was_withdrawn(village_data, obligation.item.name, obligation.period):
        return Badge(pgettext("badge", "Withdrawn"), badge.tone)
    return badge


def resource_title(resource: Resource) -> str:
    """Return what a resource is called in a list: a document by its own name, a table by its period."""
    return _own_name(resource) or resource.title


def _own_name(resource: Resource) -> str:
    """Return the title that a published document gives itself; "" for any other record."""
    if not resource.item.is_document or resource.is_held_back or not len(resource.table):
        return ""
    name = resource.item.schema.name_of("lead")
    return "" if name is None else str(resource.table.column(name)[0] or "")


def distinct_title(village_data: VillageData, resource: Resource) -> str:
    """Return a record's title, with its period if another record of its item has the same name."""
    title = _own_name(resource)
    if not title:
        return resource.title
    if village_data.once(_title_counts, resource.item.name)[title] < 2 or title == resource.title:
        return title
    period = edition_period(village_data, resource) if resource.item.name == RULES else resource.period
    return with_qualifier(title, period.title)


def _title_counts(village_data: VillageData, item_name: str) -> Counter[str]:
    return Counter(map(resource_title, village_data.items.get(item_name, ())))


def expected_items(village_data: VillageData) -> frozenset[str]:
    """Return the items whose missing periods are listed: those with a page, and those the county requires.

    If the county has chosen none, a village without a ledger is expected to have ``BASIC_ITEMS``: disclosing
    nothing must not look better than disclosing late.
    """
    required = village_data.config.settings.items or (
        BASIC_ITEMS if main_ledger_item(village_data) is None else ()
    )
    return frozenset((*required, *(item.name for item in village_data.shown_items())))


def missing_disclosures(village_data: VillageData) -> Iterator[ListLink]:
    """Yield a link for each disclosure of the expected items that is past due, the earliest first."""
    for obligation in open_obligations(village_data):
        if obligation.is_past_due:
            yield open_line(village_data, obligation)


def open_obligations(village_data: VillageData) -> list[Obligation]:
    """Return the unmet obligations of the expected items, the earliest due date first."""
    expected = expected_items(village_data)
    obligations = village_data.checked_village.obligations
    missing = [
        obligation for obligation in obligations if obligation.is_open and obligation.item.name in expected
    ]
    missing.sort(
        key=lambda obligation: (
            obligation.due.day.isoformat() if obligation.due else "",
            obligation.item.name,
        )
    )
    return missing


def open_line(village_data: VillageData, obligation: Obligation) -> ListLink:
    """Return the link of an unmet obligation, whose item may have no page."""
    line = obligation_line(village_data, obligation)
    if obligation.resource is not None:
        return line
    return line._replace(url=item_or_dictionary_url(village_data, obligation.item.name))


def item_or_dictionary_url(village_data: VillageData, name: str) -> str:
    """Return the address of an item's page, or of its entry in the data dictionary if it has no page."""
    has_page = name in village_data.once(_items_with_pages)
    return village_data.item_url(name) if has_page else f"dictionary/{name}/"


def _items_with_pages(village_data: VillageData) -> set[str]:
    return {item.name for item in village_data.shown_items()}


def dissolved_village_notice(village_data: VillageData) -> str:
    """Return the notice for a village that was merged, split or moved; "" while it still exists."""
    village = village_data.village
    if not village.is_closed_on(village_data.checked_village.as_of):
        return ""
    return _(
        "{name} was dissolved on {day}. This site keeps what was published and is no longer updated"
    ).format(name=place_name(village), day=day(village.valid_to))


def overdue_lines(village_data: VillageData) -> Iterator[ListLink]:
    """Yield the disclosures that have been overdue the longest, and a line that counts the others."""
    obligations = [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.state is ObligationStatus.OVERDUE
    ]
    obligations.sort(
        key=lambda obligation: (obligation.due.day if obligation.due else date.max, obligation.item.name)
    )
    for obligation in obligations[:_MAX_NAMED]:
        title = with_period(obligation.item.shown_title, obligation.period.title)
        badge = missing_badge(village_data, obligation)
        yield ListLink(title, "", badge, village_data.item_url(obligation.item.name))
    if len(obligations) > _MAX_NAMED:
        more = len(obligations) - _MAX_NAMED
        yield ListLink(
            ngettext("{count} more overdue item", "{count} more overdue items", more).format(count=more),
            "",
            None,
            f"{village_data.url}calendar/",
        )


def is_silent(village_data: VillageData) -> bool:
    """Return whether a village has neither published nor registered anything; False for an office."""
    has_records = village_data.items or village_data.checked_village.package.publications
    had_records = village_data.corrections.entries
    return village_data.village.kind in ("village", "community") and not (has_records or had_records)


def last_update(village_data: VillageData) -> date | None:
    """Return the latest date on which a record is known to have been posted or corrected."""
    dates = [_posted_on(village_data, obligation) for obligation in village_data.obligations.values()]
    dates += [entry.day for entry in village_data.corrections.entries]
    return max(filter(village_data.has_come, filter(None, dates)), default=None)
