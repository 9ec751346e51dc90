"""The figures of an election that the publication log digests.

Existing logs fix the choice and the order of these figures, including the digits within names. Any change
would log a correction for elections that are already published.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date
from itertools import zip_longest

from generator.check.elections.ballots import Ballots
from generator.check.elections.elected_body import statutes_for
from generator.check.elections.quorum import share_in_digits
from generator.core.config.catalogue.statutes import Statutes
from generator.core.values.resource import Resource
from generator.render.answers.elections.election_result import RECALL_COUNTS, described_election
from generator.subjects.elections.election import Election, Motion, Round
from generator.subjects.elections.majority import BY_ELECTION

_Value = str | int | date | None
_DIGITS = re.compile("[0-9]+")


def election_figures(resource: Resource, law: Statutes) -> list[list[str]]:
    """Return the figures of each round and each recall; nothing for a record that is not an election."""
    if not resource.item.has_check(Ballots):
        return []
    election = described_election(resource)
    law = statutes_for(resource, law)
    rounds = [
        _digits((*_results(election, poll), *_counts(poll, law), *_seats_left(election, poll, later)))
        for poll, later in zip_longest(election.rounds, election.rounds[1:])
    ]
    return rounds + [_digits(_recall(motion, law)) for motion in election.recalls]


def _digits(values: Iterable[_Value]) -> list[str]:
    figures: list[str] = []
    for value in values:
        if isinstance(value, date):
            figures += map(str, (value.year, value.month, value.day))
        elif value is not None:
            figures += _DIGITS.findall(str(value))
    return figures


def _results(election: Election, poll: Round) -> Iterator[_Value]:
    for race in election.races_in(poll.name):
        yield from (race.post.written, race.seats or None)
        for winner in race.winners:
            yield from (winner.name, winner.votes)
    if poll.is_first and election.kind == BY_ELECTION:
        yield from (election.reason, election.term_end)


def _counts(poll: Round, law: Statutes) -> Iterator[_Value]:
    # Earlier versions gave a runoff no threshold unless it stated its returned ballots.
    for required in poll.votes_required(law) if poll.is_first or poll.is_judged_by_ballots else ():
        yield from (required.least, required.whole, share_in_digits(required.article))
    yield from (poll.registered, poll.voted, poll.turnout_percent)
    yield from (share_in_digits(threshold.article) for threshold in poll.turnout_required(law))
    if None not in (poll.registered, poll.voted):
        yield poll.counts.get("proxies") or None
    yield from map(poll.counts.get, ("returned", "valid", "invalid"))


def _seats_left(election: Election, poll: Round, later: Round | None) -> Iterator[_Value]:
    races = election.races_in(poll.name)
    unfilled = [race for race in races if race.unfilled]
    for race in unfilled:
        yield from (race.post.written, race.unfilled)
    if unfilled and later:
        yield from (later.stated_day, later.name)
    if races and election.total_seats and not election.seats and not later:
        yield from (election.total_seats, len(election.winners))


def _recall(motion: Motion, law: Statutes) -> Iterator[_Value]:
    poll = motion.poll
    yield from (motion.post.written + motion.name, motion.outcome)
    yield from (motion.petition_day, motion.petitioners, motion.signers, motion.eligible)
    yield from (share_in_digits(threshold.article) for threshold in motion.signatures_required(law))
    yield from (poll.day, poll.registered, poll.voted)
    yield from (share_in_digits(threshold.article) for threshold in poll.turnout_required(law))
    yield from map(poll.counts.get, RECALL_COUNTS)
    yield from (threshold.least for threshold in poll.votes_required(law))
