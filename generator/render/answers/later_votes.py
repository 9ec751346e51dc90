"""Says that a later vote may have changed who holds a post."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.elections.elected_body import may_elect_other_body
from generator.core.language import _, translate_term, with_period
from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData
from generator.subjects.elections.role_rows import head_of

_ELECTION = "election"
_ROSTER = "roster"
# "The recall did not pass."
_FAILED_RECALL = "罢免未通过"


def later_votes(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark on the newest vote since an election or a roster."""
    if not resource.is_held_back and may_elect_other_body(resource):
        return
    item = resource.item
    if item.layout == _ELECTION:
        name = item.name
    elif item.name == _ROSTER:
        name = _ELECTION
    else:
        return
    later = []
    for vote in village_data.items.get(name, ()):
        start = vote.period.start
        if village_data.has_come(start) and start > resource.period.end and _changes(vote):
            later.append(vote)
    if later:
        yield _("For later changes see “{records}”.").format(records=record_name(later[-1]))


def vote_kind(resource: Resource) -> str:
    """Return which kind of vote a record is, since a by-election is not the election; "" for any other."""
    is_vote = resource.item.layout == _ELECTION and not resource.is_held_back
    kind = head_of(resource).get("kind") if is_vote else None
    return translate_term(kind) if kind else ""


def record_name(resource: Resource) -> str:
    """Return the period of a record; of a vote, with its kind."""
    period = resource.period.title
    kind = vote_kind(resource)
    return with_period(kind, period) if kind else period


def _cells(vote: Resource, role: str) -> set[object]:
    return {
        cell for part in vote.parts.values() for cell in part.values.get(part.schema.name_of(role) or "", ())
    }


def _changes(vote: Resource) -> bool:
    # A vote may change who holds office unless it concerns another body, or has only failed recalls.
    if vote.is_held_back:
        return True
    return not may_elect_other_body(vote) and _cells(vote, "outcome") != {_FAILED_RECALL}
