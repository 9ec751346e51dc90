"""Finds who left or entered office because a published election was changed or withdrawn."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from generator.check.elections.elected_body import may_elect_other_body
from generator.check.elections.election_form import form_of
from generator.compare.changes.meanings import EnteredOffice, LeftOffice, Meaning
from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.subjects.elections.committee import team_after
from generator.subjects.elections.election_file import read_election
from generator.subjects.elections.runoffs import in_order


def with_offices(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield each change of one item's elections that by itself alters who is in office."""
    versions = before.of_item(changes[0].subject.name)
    edits = [change for change in changes if change.before and change.causes]
    # The edits are applied one at a time, so that each is credited only with its own effect.
    old = _holders(versions, before) if edits else None
    for change in edits:
        later = [
            successor.after
            for successor in changes
            if successor.before is None and successor.subject in change.successors
        ]
        versions = [version for version in versions if version is not change.before]
        versions += filter(None, (change.after, *later))
        new = _holders(versions, after)
        if old is not None and new is not None:
            meanings: list[Meaning] = []
            if left := tuple(name for name in old if name not in new):
                meanings.append(LeftOffice(left))
            if entered := tuple(name for name in new if name not in old):
                meanings.append(EnteredOffice(entered))
            yield replace(change, meanings=(*change.meanings, *meanings))
        old = new


def _holders(versions: Iterable[RecordVersion], state: VillageState) -> list[str] | None:
    """Return the names of those in office, or None if an election cannot be read."""
    votes = []
    for version in versions:
        resource = state.resource(version)
        if resource is None:
            return None
        form = form_of(resource.item)
        has_names = form.results and resource.item.parts[form.results].name_of("candidate")
        if has_names and not may_elect_other_body(resource):
            votes.append(read_election(resource, form))
    if not votes:
        return []
    return [holder.winner.name for holder in team_after(in_order(votes)).holders]
