"""The part of a record's page that only an election has."""

from __future__ import annotations

from dataclasses import dataclass

from generator.check.elections.elected_body import may_elect_other_body
from generator.core.values.resource import Resource
from generator.render.answers.elections.election_result import ElectionRound, rounds_of
from generator.render.answers.elections.public_elections import public_election
from generator.render.data.village_data import VillageData
from generator.render.village.period.election_view import ElectionView, election_view
from generator.subjects.elections.majority import EVERYBODY


@dataclass(slots=True)
class ElectionPart:
    """The stock page draws the ``result``; posters and custom templates print the ``rounds``."""

    result: ElectionView | None = None
    rounds: tuple[ElectionRound, ...] = ()


def election_part(village_data: VillageData, resource: Resource, *, has_rounds: bool) -> ElectionPart:
    """Return a record's votes; the part is empty for other records."""
    return ElectionPart(
        result=election_view(village_data, resource),
        rounds=rounds_of(resource, village_data.config.law) if has_rounds else (),
    )


def fits_guides(village_data: VillageData, resource: Resource) -> bool:
    """Return False for any vote but the one in the guides, where all voters elect a new committee."""
    if may_elect_other_body(resource):
        return False
    vote = public_election(village_data, resource)
    return vote is None or (vote.may_be_general and vote.mode in ("", EVERYBODY))
