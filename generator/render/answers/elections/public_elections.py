"""Finds a village's published elections."""

from __future__ import annotations

from generator.check.elections.elected_body import may_elect_other_body
from generator.check.elections.election_form import form_of
from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData
from generator.subjects.elections.election import Election
from generator.subjects.elections.election_file import read_election
from generator.subjects.elections.runoffs import in_order


def public_election(village_data: VillageData, resource: Resource) -> Election | None:
    """Return the election in a public record; None for any other record."""
    return village_data.once(_read_if_public, resource)


def _read_if_public(village_data: VillageData, resource: Resource) -> Election | None:
    item = resource.item
    if item.layout != "election" or item.is_private or resource.path not in village_data.tables:
        return None
    form = form_of(item)
    if not form.results or not item.parts[form.results].name_of("candidate"):
        return None
    return read_election(resource, form)


def public_elections(village_data: VillageData, item_name: str) -> list[Election]:
    """Return the public votes about the committee, oldest first; without any, the newest other vote."""
    records = (
        resource for resource in village_data.items.get(item_name, ()) if resource.item.layout == "election"
    )
    votes = filter(None, (public_election(village_data, record) for record in records))
    ordered = in_order(votes)
    return list(filter(is_of_committee, ordered)) or ordered[-1:]


def is_of_committee(vote: Election) -> bool:
    """Return whether a vote is about the village committee, and not another body."""
    return not may_elect_other_body(vote.resource)
