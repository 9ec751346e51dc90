"""Compares the committee after random votes with a simulated one, whose records omit facts at random."""

from __future__ import annotations

from dataclasses import replace
from random import Random

import pytest

from generator.render.answers.elections.public_elections import public_elections
from generator.subjects.elections.committee import Team, team_after
from generator.subjects.elections.election import Candidate, Election, Post
from tests.support.pages.drawing import SmallCounty

pytestmark = pytest.mark.slow

SEATS = [Post(name, name, name) for name in ("主任", "副主任", "委员", "委员", "委员")]


def hold_vote(random: Random, blank: Election, sitting: dict[int, str]) -> Election:
    """Give some of the seats in ``sitting`` to new or re-elected people, and return the vote's record."""
    is_general = not sitting or random.random() < 0.2
    chosen = random.sample(range(len(SEATS)), len(SEATS) if is_general else random.randint(1, 3))
    round_name = blank.rounds[0].name
    outcome = "当选" if random.random() < 0.9 else ""
    departed = []
    candidates = []
    for seat in chosen:
        if seat not in sitting or random.random() < 0.8:
            if seat in sitting and random.random() < 0.5:
                departed.append(sitting[seat])
            sitting[seat] = str(random.random())
        candidates.append(
            Candidate(sitting[seat], SEATS[seat], round_name, 60, outcome, bool(outcome), False, 1)
        )
    posts = [candidate.post for candidate in candidates]
    return replace(
        blank,
        kind=random.choice(["", "换届" if is_general else "补选"]),
        seats=random.choice([{}, {(round_name, post): posts.count(post) for post in posts}]),
        departed=tuple(departed),
        candidates=tuple(candidates),
    )


def unlisted(team: Team, vote: Election) -> list[tuple[Candidate, bool]]:
    listed = {candidate.post for candidate in vote.candidates}
    return [(holder.winner, holder.is_current) for holder in team.holders if holder.winner.post not in listed]


def test_a_vote_changes_only_what_it_shows(county: SmallCounty):
    county.put("election/2026-04-18.csv", "姓名,得票\n甲春,60\n")
    (blank,) = public_elections(county.book(), "election")

    for seed in range(300):
        random = Random(seed)
        sitting: dict[int, str] = {}
        votes = [hold_vote(random, blank, sitting)]
        team = team_after(votes)
        for _step in range(5):
            before = team
            vote = hold_vote(random, blank, sitting)
            votes.append(vote)
            team = team_after(votes)

            current = {holder.winner.name for holder in team.holders if holder.is_current}
            assert {winner.name for winner in vote.winners} <= current <= set(sitting.values()), seed
            assert not {holder.winner.name for holder in team.former} & set(sitting.values()), seed
            assert unlisted(team, vote) == unlisted(before, vote), seed
