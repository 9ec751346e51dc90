"""Links a run-off that has its own record to the vote that it continues."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.subjects.elections.election import Election
from generator.subjects.elections.majority import SENT_TO_RUNOFF

# A run-off follows its first round within three months. A file that is named for a year only dates a vote
# less exactly, so the same candidates link two votes for a whole year.
_USUAL_DAYS = 92
_MOST_DAYS = 366


def in_order(votes: Iterable[Election]) -> list[Election]:
    """Return the votes, oldest first. On one day, a recall precedes a vote, and a vote its run-off."""
    return sorted(votes, key=lambda vote: (vote.resource.period.start, not vote.recalls, vote.is_runoff))


def continues(vote: Election, earlier: Sequence[Election]) -> bool:
    """Return whether a vote is a run-off of the last election among ``earlier``."""
    previous = next((election for election in reversed(earlier) if election.candidates), None)
    if previous is None or not vote.is_runoff:
        return False
    days = (vote.day - previous.day).days
    if days <= _USUAL_DAYS:
        return True
    losers = {candidate.name for other in earlier for candidate in other.candidates if not candidate.has_won}
    return days <= _MOST_DAYS and any(candidate.name in losers for candidate in vote.candidates)


def was_announced(vote: Election, earlier: Sequence[Election]) -> bool:
    """Return whether a vote of one round is only among those whom the previous vote sent to a run-off."""
    previous = next((election for election in reversed(earlier) if election.candidates), None)
    if previous is None or vote.names_rounds or (vote.day - previous.day).days > _MOST_DAYS:
        return False
    # A candidate who had a later round in the same record has had that run-off.
    outcomes = {
        (candidate.name, candidate.post.standard): candidate.outcome for candidate in previous.candidates
    }
    nominated = {
        (candidate.name, candidate.post.standard)
        for candidate in vote.candidates
        if not candidate.is_write_in
    }
    return bool(nominated) and all(outcomes.get(nomination) == SENT_TO_RUNOFF for nomination in nominated)


def records_of(vote: Election, votes: Sequence[Election]) -> list[Election]:
    """Return the records among ``votes`` that form one election with ``vote``, its first round first."""
    chains: list[list[Election]] = []
    for election in in_order(other for other in votes if other.candidates):
        if chains and continues(election, chains[-1]):
            chains[-1].append(election)
        else:
            chains.append([election])
    return next((chain for chain in chains if any(election is vote for election in chain)), [vote])
