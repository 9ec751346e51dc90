"""Keeps a short list of persons, which may only add to an earlier one, from passing for the whole."""

from __future__ import annotations

from datetime import timedelta

from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.site.answers.time_spans import events_of
from generator._internal.site.village_data import VillageData

_A_YEAR = timedelta(days=365)
_MUCH_LONGER = 2


def lists_recipients(resource: Resource) -> bool:
    """Return whether a record names the recipients of schemes, and nothing says whether they are all."""
    item = resource.item
    return item.is_private and item.cadence == "event" and bool(item.schemes)


def length_of(village_data: VillageData, resource: Resource) -> int:
    """Return how many rows a list has, which stays public after its display."""
    totals = village_data.closed.get(resource.path)
    return totals.rows if totals is not None else len(resource.table)


def shortness_remark(village_data: VillageData, resource: Resource) -> str:
    """Return that a list of the twelve months before had at least twice the rows; else ""."""
    if not lists_recipients(resource):
        return ""
    item = resource.item
    # A list without a scheme's name is mostly of the scheme that the item's first question asks about.
    main = ("", item.answers[0].name)
    slugs = (resource.slug,) if resource.slug in item.schemes and resource.slug not in main else main
    longer = [
        one
        for one in events_of(village_data, resource)
        if timedelta(0) <= resource.period.end - one.period.end < _A_YEAR
        and one.slug in slugs
        and not one.is_held_back
        and length_of(village_data, one) >= _MUCH_LONGER * length_of(village_data, resource) > 0
    ]
    wording = _("{day}的名单比这一份长得多，这一份可能只是补充的，不是全部。")
    return wording.format(day=longer[-1].period.title) if longer else ""
