"""Asks whom a vote's winners replaced, if the current committee is unknown without that."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.cross_checks.village_books import Books
from generator.check.elections.announced_runoffs import readable_elections
from generator.check.elections.elected_body import may_elect_other_body
from generator.check.elections.election_form import form_of
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.subjects.elections.committee import team_after
from generator.subjects.elections.election import Election
from generator.subjects.elections.election_file import read_election
from generator.subjects.elections.runoffs import in_order


def unnamed_departures(books: Books) -> Iterator[Finding]:
    """Yield a warning for each vote that leaves it unknown whether a member is still in office.

    A vote may name too few of those who left, or misspell a name. A later general election settles the doubt.
    """
    records = readable_elections(books.package.resources)
    if len(records) < 2:
        return
    readable = (record for record in records if not may_elect_other_body(record))
    votes = in_order(read_election(resource, form_of(resource.item)) for resource in readable)
    unsettled = _doubtful(votes) if votes else set()
    if not unsettled:
        return
    current = team_after(votes).votes
    for index, vote in enumerate(votes[1:], 1):
        key = vote.resource.item.schema.name_of("member")
        if key is None or vote.is_runoff or not vote.winners:
            continue
        if not any(vote is election for election in current):
            continue
        if (unsettled & _doubtful(votes[: index + 1])) - _doubtful(votes[:index]):
            kind = vote.resource.item.schema.name_of("kind")
            place = Place(vote.resource.path)
            yield Finding.of("outgoing-unnamed", place, key=key, kind=kind, option_hint=_if_general(vote))


def _if_general(vote: Election) -> str:
    """Return what to add if a vote of unstated type was a general election; "" if the type is stated."""
    if not vote.may_be_general or vote.kind:
        return ""
    return _("If the whole committee was elected, add the line “type: general”")


def _doubtful(votes: list[Election]) -> set[str]:
    """Return the names of the winners who may have been replaced."""
    return {holder.winner.name for holder in team_after(votes).holders if not holder.is_current}
