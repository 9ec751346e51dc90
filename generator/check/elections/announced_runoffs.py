"""Gives a run-off its round when only the record of the first round says that it is one."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.check.elections.election_form import form_of
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.subjects.elections.election_file import read_election
from generator.subjects.elections.majority import RUNOFF
from generator.subjects.elections.runoffs import in_order, was_announced


def readable_elections(resources: Sequence[Resource]) -> list[Resource]:
    """Return the records of elections that have no error so far."""
    return [
        resource for resource in resources if resource.item.layout == "election" and not resource.is_held_back
    ]


def with_announced_runoffs(resources: Sequence[Resource]) -> Sequence[Resource]:
    """Return a village's records, with the round filled in for each run-off that a tally announced."""
    records = readable_elections(resources)
    if len(records) < 2:
        return resources
    votes = in_order(read_election(record, form_of(record.item)) for record in records)
    paths = {vote.resource.path for index, vote in enumerate(votes) if was_announced(vote, votes[:index])}
    return [_as_runoff(resource) if resource.path in paths else resource for resource in resources]


def _as_runoff(resource: Resource) -> Resource:
    return replace(resource, parts={name: _in_runoff(part) for name, part in resource.parts.items()})


def _in_runoff(part: Table) -> Table:
    column = part.schema.name_of("round")
    if column is None or not len(part):
        return part
    cells = {column: [RUNOFF] * len(part)}
    return replace(part, values={**part.values, **cells}, texts={**part.texts, **cells})
