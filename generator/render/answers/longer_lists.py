"""Helps to keep a short list of persons, which may only add to an earlier one, from seeming complete."""

from __future__ import annotations

from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData


def lists_recipients(resource: Resource) -> bool:
    """Return whether a record names the recipients of schemes, and nothing says whether they are all."""
    item = resource.item
    return item.is_private and item.cadence == "event" and bool(item.schemes)


def length_of(village_data: VillageData, resource: Resource) -> int:
    """Return how many rows a list has, which stays public after its display."""
    totals = village_data.closed.get(resource.path)
    return totals.rows if totals is not None else len(resource.table)
