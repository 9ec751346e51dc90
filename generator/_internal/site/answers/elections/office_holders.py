"""Who holds each office, after one vote and after all of them."""

from __future__ import annotations

from collections import Counter
from datetime import date
from typing import NamedTuple

from generator._internal.checks.elections.ballots import Ballots, Row, dated_rows, head_of
from generator._internal.checks.elections.candidates import Contest
from generator._internal.checks.elections.elected_body import may_elect_other_body
from generator._internal.checks.elections.majorities import Majority
from generator._internal.checks.elections.quorum import BY_ELECTION, EVERYBODY
from generator._internal.checks.elections.recalls import Recall
from generator._internal.model.resource import Resource
from generator._internal.site.village_data import VillageData
from generator._internal.subjects.finance.citations import split_cell

HEAD = "主任"


class Vote(NamedTuple):
    """A public record, with its rows keyed by role. ``day`` is that of its last round."""

    resource: Resource
    head: Row
    day: date
    rounds: list[Row]
    seats: dict[str, int]
    candidates: list[Row]
    recalls: list[Row]

    @property
    def is_renewal(self) -> bool:
        """Return whether it elects a new committee, and does not fill the seats of an earlier one."""
        is_first = any(row["is_first"] for row in self.rounds)
        is_partial = self.is_by_election or bool(self.recalls)
        return bool(self.candidates) and is_first and self.is_of_committee and not is_partial

    @property
    def is_by_election(self) -> bool:
        """Return whether the record's type, or else its title, calls it a by-election."""
        return BY_ELECTION in (self.head.get("kind") or self.head.get("lead") or "")

    @property
    def is_of_committee(self) -> bool:
        """Return whether the vote is about the village committee, and not another body."""
        return not may_elect_other_body(self.resource)

    @property
    def is_dated(self) -> bool:
        """Return whether ``day`` is stated, by every round or else by the name of the file."""
        is_named = len(self.rounds) == 1 and self.resource.period.kind == "day"
        return is_named or all(row["day"] for row in self.rounds)

    @property
    def is_decided(self) -> bool:
        """Return whether the record says who won, or that nobody did."""
        return any(row["has_won"] for row in self.candidates) or all(
            row["outcome"] for row in self.candidates
        )

    @property
    def has_all_outcomes(self) -> bool:
        """Return whether the record gives a result for every post, so that its winners can be counted."""
        with_outcome = {row["post"] for row in self.candidates if row["outcome"]}
        return all(row["post"] in with_outcome for row in self.candidates if row["post"])

    @property
    def is_general(self) -> bool:
        """Return whether all voters elect a new committee: the case that the item's guides speak of."""
        return self.is_renewal and (self.head.get("mode") or EVERYBODY) == EVERYBODY


class Team(NamedTuple):
    """The rows of those whom ``votes`` leave in office, the head first; ``size`` counts all seats."""

    votes: tuple[Vote, ...]
    holders: list[Row]
    size: int

    @property
    def heads(self) -> list[Row]:
        """Return the holders of the chair."""
        return [row for row in self.holders if row["standard_post"] == HEAD]

    @property
    def offices(self) -> dict[str, list[Row]]:
        """Return the holders by post."""
        posts = dict.fromkeys(row["post"] for row in self.holders)
        return {post: [row for row in self.holders if row["post"] == post] for post in posts}

    @property
    def is_overfull(self) -> bool:
        """Return whether somebody must have left, and no record says who."""
        seats = self.votes[0].seats
        is_crowded = any(len(rows) > seats.get(post, self.size) for post, rows in self.offices.items())
        return len(self.votes) > 1 and (is_crowded or len(self.holders) > self.size)

    @property
    def term_end(self) -> date | None:
        """Return the last day of the term, if a record states it."""
        return next(filter(None, (vote.head.get("term_end") for vote in reversed(self.votes))), None)


def vote_of(village_data: VillageData, resource: Resource) -> Vote | None:
    """Return a public record of an election; None for any other."""
    item = resource.item
    ballots = item.check(Ballots) if item.layout == "election" and not item.is_private else None
    if ballots is None or resource.path not in village_data.tables:
        return None
    if not item.parts[ballots.results].name_of("candidate"):
        return None
    contest = item.check(Contest)
    majority = item.check(Majority)
    recall = item.check(Recall)

    def rows(part: str) -> list[Row]:
        """Return a part's rows. Pages print ``post``, and rules compare ``standard_post``."""
        found = []
        for row, _line in dated_rows(resource, part):
            post = row.get("post") or ""
            if contest and post in contest.single:
                post = HEAD
            found.append(row | {"post": post, "standard_post": resource.parts[part].standard_post(post)})
        return found

    head = head_of(resource)
    rounds = rows(ballots.rounds)
    first_day = head.get("date") or resource.period.start
    for row in rounds:
        row.update(is_first=not majority or row["round"] == majority.first)
    rounds.sort(key=lambda row: (row["date"], not row["is_first"]))
    # A later round fills seats, and adds none.
    seats: dict[str, int] = {}
    for row in rows(ballots.seats):
        seats[row["post"]] = max(row["seats"], seats.get(row["post"], 0))
    candidates = [row | {"has_won": row["outcome"] == ballots.elected} for row in rows(ballots.results)]
    recalls = (
        [row | {"has_won": row["outcome"] == recall.passed} for row in rows(recall.part)] if recall else []
    )
    last_day = max((row["date"] for row in (*rounds, *recalls)), default=first_day)
    return Vote(resource, head, last_day, rounds, seats, sorted(candidates, key=_rank), recalls)


def votes_of(village_data: VillageData, item_name: str) -> list[Vote]:
    """Return the public votes about the committee, oldest first; without any, the newest other vote."""
    records = (one for one in village_data.items.get(item_name, ()) if one.item.layout == "election")
    votes = filter(None, (vote_of(village_data, one) for one in records))
    # On one day, a recall comes before the by-election that it causes.
    ordered = sorted(votes, key=lambda vote: (vote.resource.period.start, not vote.recalls))
    return [vote for vote in ordered if vote.is_of_committee] or ordered[-1:]


def winners_of(vote: Vote) -> Team:
    """Return those whom one vote elected, in any of its rounds."""
    winners = [row | {"vote": vote} for row in vote.candidates if row["has_won"]]
    return Team((vote,), winners, sum(vote.seats.values()) or vote.head.get("seats") or len(winners))


def team_after(votes: list[Vote]) -> Team:
    """Return who is in office after ``votes``, of which there must be one."""
    team = winners_of(votes[0])
    for vote in votes[1:]:
        team = winners_of(vote) if vote.is_renewal else _changed(team, vote)
    return team


def _changed(team: Team, vote: Vote) -> Team:
    winners = winners_of(vote).holders
    # A winner gives up the post that they had.
    gone = {row["candidate"] for row in (*winners, *vote.recalls) if row["has_won"]}
    gone.update(split_cell(vote.head.get("member") or ""))
    if not gone:
        return team
    first = team.votes[0]
    filled = Counter(row["standard_post"] for row in winners)
    standard = {row["post"]: row["standard_post"] for row in first.candidates}
    seats = {standard.get(post, post): count for post, count in first.seats.items() if first.is_renewal}
    seats[HEAD] = 1
    vacated = {post for post, count in seats.items() if filled[post] >= count}
    recalled = (row["standard_post"] for row in vote.recalls if row["has_won"])
    vacated |= {post for post in recalled if seats.get(post) == 1}
    staying = [
        row for row in team.holders if row["candidate"] not in gone and row["standard_post"] not in vacated
    ]
    return Team((*team.votes, vote), sorted((*staying, *winners), key=_rank), team.size)


def _rank(row: Row) -> tuple[bool, bool]:
    return row["standard_post"] != HEAD, f"副{HEAD}" not in row["standard_post"]
