"""A run-off with a record of its own continues the vote before it."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from generator.subjects.elections.election import CHAIR, MEMBER, Election
from generator.subjects.elections.majority import RUNOFF, SENT_TO_RUNOFF
from generator.subjects.elections.runoffs import continues, in_order, records_of, was_announced
from tests.support.subjects.votes import FIRST_ROUND, NOT_ELECTED, candidate, recall, vote

DAY = date(2026, 1, 10)


@pytest.fixture(scope="module")
def first() -> Election:
    losers = [candidate("Bob", MEMBER, SENT_TO_RUNOFF), candidate("Cai", MEMBER, NOT_ELECTED)]
    return vote(str(DAY), candidate("Ann", CHAIR), *losers)


def later(days: int, name: str = "Bob", poll: str = RUNOFF) -> Election:
    return vote(str(DAY + timedelta(days)), candidate(name, MEMBER, poll=poll))


@pytest.mark.parametrize(
    ("days", "name", "expected"),
    [(92, "Dan", True), (93, "Dan", False), (93, "Ann", False), (366, "Cai", True), (367, "Cai", False)],
)
def test_a_runoff_follows_within_92_days_or_within_a_year_among_the_losers(first, days, name, expected: bool):
    assert continues(later(days, name), [first]) is expected


def test_a_first_round_continues_nothing_and_a_runoff_needs_an_earlier_vote(first: Election):
    assert not continues(later(7, poll=FIRST_ROUND), [first])
    assert not continues(later(7), [])


@pytest.mark.parametrize(
    ("days", "name", "expected"), [(366, "Bob", True), (367, "Bob", False), (7, "Cai", False)]
)
def test_a_lone_round_is_a_runoff_among_those_who_were_sent_to_one(first, days, name, expected: bool):
    assert was_announced(later(days, name, FIRST_ROUND), [first]) is expected


def test_on_one_day_a_recall_comes_first_and_a_runoff_last(first: Election):
    removal = vote(str(DAY), recalls=[recall("Eve", CHAIR, str(DAY))])
    runoff = later(0)
    day_before = later(-1)

    assert in_order([runoff, first, removal, day_before]) == [day_before, removal, first, runoff]


def test_an_election_has_its_runoffs_but_not_the_next_vote(first: Election):
    runoff = later(7)
    following = later(30, poll=FIRST_ROUND)
    votes = [following, runoff, first]

    assert records_of(runoff, votes) == records_of(first, votes) == [first, runoff]
    assert records_of(following, votes) == [following]
