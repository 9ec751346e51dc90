"""Links from an answer to the village's latest lists of persons.

Only the register is read, because the links outlast a list's display and are verified without the lists.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.core.language import _, as_sentence
from generator.core.values.resource import Resource
from generator.render.answers.expired_list import lookup_sentence
from generator.render.answers.time_spans import begun
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_sentences


class LatestList(NamedTuple):
    """A link to a list of recipients of ``schemes``."""

    title: str
    url: str
    schemes: tuple[str, ...]
    is_subsidy: bool
    # The last day of the list's display; None if the list is not on display.
    last: date | None
    # What the link says while the list is not on display.
    closed: str


def latest_lists(village_data: VillageData) -> list[LatestList]:
    """Return all lists on display, then the last one of each scheme."""
    return sorted(_lists(village_data), key=lambda latest_list: latest_list.last is None)


def _lists(village_data: VillageData) -> Iterator[LatestList]:
    for item in (item for item in village_data.shown_items() if item.is_private):
        resources = [
            resource for resource in village_data.items.get(item.name, ()) if not resource.is_recovery
        ]
        resources.sort(key=lambda resource: (resource.period.end, not resource.is_further_batch))
        newest = {_schemes(resource): resource.period for resource in begun(village_data, resources)}
        for resource in reversed(resources):
            link = _link(village_data, resource)
            if link.last or resource.period == newest.get(link.schemes):
                yield link


def _schemes(resource: Resource) -> tuple[str, ...]:
    """Return a list's schemes. A list that names a kind of aid in each row instead may cover all of them."""
    item = resource.item
    kinds = item.schemes.values() if item.schema.name_of("category") else ()
    name = item.scheme_title(resource.slug) if item.schemes else ""
    return (name,) if name else (item.title, *kinds)


def _link(village_data: VillageData, resource: Resource) -> LatestList:
    obligation = village_data.obligations.get(resource.path)
    display = obligation.display if obligation else None
    last = None
    state = _("Not on display")
    if resource.is_held_back:
        state = _("Awaiting correction")
    elif resource.shows_only_totals:
        state = _("Only totals are published")
    elif obligation and obligation.hold:
        state = _("Names not shown for now")
    elif display and village_data.has_come(display.start):
        last = display.end if display.is_running else None
        state = _("The display period has ended")
    url = village_data.resource_url(resource)
    closed = join_sentences(as_sentence(state), lookup_sentence(village_data))
    return LatestList(resource.title, url, _schemes(resource), bool(resource.item.schemes), last, closed)
