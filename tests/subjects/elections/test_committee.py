"""A vote changes only the seats that its record shows."""

from __future__ import annotations

from datetime import date
from random import Random

import pytest

from generator.subjects.elections.committee import Team, team_after
from generator.subjects.elections.election import CHAIR, DEPUTY_CHAIR, MEMBER, Election
from generator.subjects.elections.majority import BY_ELECTION, GENERAL_ELECTION, RUNOFF, SENT_TO_RUNOFF
from tests.support.subjects.votes import NOT_ELECTED, candidate, recall, vote

POSTS = {"Ann": CHAIR, "Bob": DEPUTY_CHAIR, "Cai": MEMBER, "Dan": MEMBER}
SEATS = {CHAIR: 1, DEPUTY_CHAIR: 1, MEMBER: 2}
TERM_END = date(2026, 4, 17)
LATER = "2023-06-01"


def general_election(*candidates) -> Election:
    return vote("2021-04-18", *candidates, seats=SEATS, type=GENERAL_ELECTION, term_end=str(TERM_END))


@pytest.fixture(scope="module")
def general() -> Election:
    return general_election(*map(candidate, POSTS, POSTS.values()))


def by_election(name: str, post: str, day: str = LATER, **head: str) -> Election:
    return vote(day, candidate(name, post), type=BY_ELECTION, **head)


def names(team: Team) -> str:
    """Return the holders, with a question mark behind each who may have been replaced."""
    return " ".join(holder.winner.name + ("" if holder.is_current else "?") for holder in team.holders)


def test_a_general_election_replaces_everybody_and_may_leave_seats_empty(general: Election):
    rows = [candidate("Fay", CHAIR), candidate("Gus", MEMBER), candidate("Cai", MEMBER, NOT_ELECTED)]

    team = team_after([general, vote("2026-04-18", *rows, seats=SEATS, type=GENERAL_ELECTION)])

    assert (names(team), team.size, team.vacancies) == ("Fay Gus", 4, {DEPUTY_CHAIR: 1, MEMBER: 1})
    assert team.term_end is None


def test_a_new_chair_replaces_the_old_one(general: Election):
    team = team_after([general, by_election("Fay", CHAIR)])

    assert (names(team), team.chair.predecessor, team.vacancies) == ("Fay Bob Cai Dan", "Ann", {})
    assert [holder.winner.name for holder in team.former] == ["Ann"]


def test_a_deputy_who_becomes_the_chair_leaves_a_vacancy(general: Election):
    team = team_after([general, by_election("Bob", CHAIR)])

    assert (names(team), team.vacancies) == ("Bob Cai Dan", {DEPUTY_CHAIR: 1})


def test_a_new_member_replaces_the_one_who_is_said_to_have_left(general: Election):
    team = team_after([general, by_election("Fay", MEMBER, departed="Cai")])

    assert (names(team), team.holders[-1].predecessor) == ("Ann Bob Dan Fay", "Cai")
    assert team.is_certain


def test_a_new_member_may_have_replaced_any_other_if_no_seat_was_empty(general: Election):
    team = team_after([general, by_election("Fay", MEMBER)])

    assert (names(team), team.former) == ("Ann Bob Cai? Dan? Fay", ())
    assert not team.is_certain


@pytest.mark.parametrize(
    ("has_passed", "holders", "vacancies"),
    [(True, "Ann Bob Dan", {MEMBER: 1}), (False, "Ann Bob Cai Dan", {})],
)
def test_only_a_recall_that_passes_empties_a_seat(general: Election, has_passed: bool, holders, vacancies):
    team = team_after([general, vote(LATER, recalls=[recall("Cai", MEMBER, LATER, has_passed=has_passed)])])

    assert (names(team), team.vacancies, team.size) == (holders, vacancies, 4)


@pytest.mark.parametrize(
    ("day", "name", "holders"),
    [("2021-04-25", "Dan", "Ann Bob Cai Dan"), (LATER, "Fay", "Ann? Bob? Cai? Fay")],
)
def test_a_runoff_fills_the_open_seat_unless_its_first_round_is_missing(day: str, name: str, holders: str):
    winners = map(candidate, ["Ann", "Bob", "Cai"], POSTS.values())
    first = general_election(*winners, candidate("Dan", MEMBER, SENT_TO_RUNOFF))

    team = team_after([first, vote(day, candidate(name, MEMBER, poll=RUNOFF), type=GENERAL_ELECTION)])

    assert (names(team), team.vacancies, team.size) == (holders, {}, 4)


@pytest.mark.parametrize(("day", "term_end"), [("2026-04-17", TERM_END), ("2026-04-18", None)])
def test_a_by_election_keeps_the_term_until_its_last_day(general: Election, day: str, term_end: date | None):
    assert team_after([general, by_election("Fay", CHAIR, day)]).term_end == term_end


@pytest.mark.parametrize(
    ("day", "holders"), [("2026-04-17", "Fay Bob Cai Dan"), ("2026-04-18", "Fay Bob? Cai? Dan?")]
)
def test_a_vote_of_unknown_type_after_the_term_may_have_replaced_anybody(
    general: Election, day, holders: str
):
    team = team_after([general, vote(day, candidate("Fay", CHAIR))])

    assert (names(team), team.term_end) == (holders, None)


def test_complete_records_of_random_votes_give_exactly_the_committee(general: Election):
    chance = Random(6)
    for _term in range(6):
        votes = [general]
        sitting = dict(POSTS)
        empty: list[str] = []
        for month, newcomer in enumerate(["Eve", "Fay", "Gus", "Hal", "Ivy", "Jon"], 1):
            day = f"2023-{month:02}-01"
            if empty and (not sitting or chance.random() < 0.6):
                sitting[newcomer] = empty.pop(chance.randrange(len(empty)))
                votes.append(by_election(newcomer, sitting[newcomer], day))
            elif chance.random() < 0.5:
                leaver = chance.choice(list(sitting))
                empty.append(sitting.pop(leaver))
                votes.append(vote(day, recalls=[recall(leaver, empty[-1], day)]))
            else:
                leaver = chance.choice(list(sitting))
                sitting[newcomer] = sitting.pop(leaver)
                votes.append(by_election(newcomer, sitting[newcomer], day, departed=leaver))

            team = team_after(votes)

            assert {holder.winner.name: holder.winner.post.standard for holder in team.holders} == sitting
            assert sorted(team.vacancies.elements()) == sorted(empty)
            assert (team.is_certain, team.size, team.term_end) == (True, 4, TERM_END)
