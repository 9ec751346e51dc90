"""One record of a vote: its turnout, its races and its kind."""

from __future__ import annotations

from datetime import date

import pytest

from generator.subjects.elections.election import CHAIR, DEPUTY_CHAIR, MEMBER, Round
from generator.subjects.elections.majority import BY_ELECTION, GENERAL_ELECTION, RUNOFF
from tests.support.subjects.votes import FIRST_ROUND, NOT_ELECTED, candidate, vote

DAY = "2026-04-18"


@pytest.mark.parametrize(
    ("counts", "percent"),
    [
        ({"voted": 1, "registered": 3}, "33.33"),
        ({"voted": 2, "registered": 3}, "66.67"),
        ({"voted": 401, "registered": 800}, "50.13"),
        ({"voted": 1001, "registered": 2000}, "50.05"),
        ({"voted": 0, "registered": 600}, "0.00"),
        ({"voted": 600, "registered": 600}, "100.00"),
        ({"voted": 0, "registered": 0}, ""),
        ({"registered": 600}, ""),
    ],
)
def test_the_turnout_is_rounded_half_up(counts: dict[str, int], percent: str):
    poll = Round(FIRST_ROUND, True, date(2026, 4, 18), None, counts, (), (), line=1)

    assert poll.turnout_percent == percent


def test_a_race_ranks_by_votes_and_keeps_the_records_order_in_a_tie():
    [race] = vote(
        DAY,
        candidate("Eve", MEMBER, NOT_ELECTED, votes=20),
        candidate("Ann", MEMBER, votes=70),
        candidate("Bob", MEMBER, NOT_ELECTED, votes=20),
        candidate("Cai", MEMBER, votes=90),
        seats={MEMBER: 3},
    ).races

    assert [person.name for person in race.ranking] == ["Cai", "Ann", "Eve", "Bob"]
    assert [person.name for person in race.winners] == ["Cai", "Ann"]
    assert [race._replace(seats=seats).unfilled for seats in (3, 2, 1, None)] == [1, 0, 0, 0]


def test_the_chair_is_the_first_winner_under_any_of_its_names():
    election = vote(DAY, candidate("Cai", MEMBER), candidate("Bob", DEPUTY_CHAIR), candidate("Ann", "村主任"))

    assert [winner.post.standard for winner in election.winners] == [CHAIR, DEPUTY_CHAIR, MEMBER]


def test_a_vote_is_dated_by_its_last_round():
    rounds = [{"轮次": RUNOFF, "投票日": "2026-04-25"}, {"轮次": FIRST_ROUND, "投票日": DAY}]

    election = vote(DAY, candidate("Ann", CHAIR), candidate("Bob", MEMBER, poll=RUNOFF), rounds=rounds)

    assert election.day == date(2026, 4, 25)
    assert [poll.name for poll in election.rounds_by_date] == [FIRST_ROUND, RUNOFF]
    assert not election.is_runoff


@pytest.mark.parametrize(
    ("head", "posts", "is_general"),
    [
        ({"type": GENERAL_ELECTION}, [MEMBER], True),
        ({"type": BY_ELECTION, "title": "换届选举"}, [CHAIR, MEMBER], False),
        ({"title": "换届选举"}, [CHAIR, MEMBER], True),
        ({"title": "换届选举"}, [CHAIR], False),
        ({"title": "换届选举"}, [DEPUTY_CHAIR, MEMBER], False),
        ({}, [CHAIR, MEMBER], False),
    ],
)
def test_an_election_is_general_by_its_type_or_by_its_title_with_a_full_slate(head, posts, is_general: bool):
    election = vote(DAY, *map(candidate, ["Ann", "Bob"], posts), **head)

    assert election.is_general is is_general


@pytest.mark.parametrize(
    ("post", "outcome", "groups"),
    [("组长", "当选", ["一组", "二组"]), ("组长", NOT_ELECTED, []), (MEMBER, "当选", [])],
)
def test_groups_voted_separately_if_each_has_a_winner_outside_the_committee(post, outcome, groups):
    [race] = vote(DAY, candidate("甲春（一组）", post), candidate("乙夏（二组）", post, outcome)).races

    assert list(race.by_group) == groups
