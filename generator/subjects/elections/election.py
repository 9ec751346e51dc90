"""An election: its rounds of voting, the race for each post, its candidates and its recalls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from generator.core.config.catalogue.statutes import Statutes
from generator.core.values.item import STATUTORY_POSTS
from generator.core.values.resource import Resource
from generator.read.documents.elections.village_groups import group_in_name
from generator.subjects.elections.majority import (
    BY_ELECTION,
    GENERAL_ELECTION,
    Keys,
    Threshold,
)

CHAIR, DEPUTY_CHAIR, MEMBER = STATUTORY_POSTS


class Post(NamedTuple):
    """A post as the record has it (``written``), as pages print it (``name``) and as rules compare it.

    All three are "" if the record does not state the post.
    """

    written: str
    name: str
    standard: str

    @property
    def is_chair(self) -> bool:
        """Return whether this is the chair, which always has one seat."""
        return self.standard == CHAIR

    @property
    def rank(self) -> tuple[bool, bool]:
        """Return a key that sorts the chair first and the deputies second."""
        return not self.is_chair, DEPUTY_CHAIR not in self.standard


class Candidate(NamedTuple):
    """One person's votes for one post in one round.

    ``outcome`` is "" if the record states no result. ``votes`` is None in a notice that only names winners.
    """

    name: str
    post: Post
    round_name: str
    votes: int | None
    outcome: str
    has_won: bool
    is_write_in: bool
    line: int
    sex: str = ""

    @property
    def counted(self) -> int:
        """Return the votes for a sum or a ranking, in which unstated votes count as none."""
        return self.votes or 0


class Round(NamedTuple):
    """One round of voting. ``counts`` has the stated numbers of voters and ballots, by their column's role.

    ``day`` is ``stated_day``, or else the record's date. It decides which version of the law applies.
    """

    name: str
    is_first: bool
    day: date
    stated_day: date | None
    counts: Mapping[str, int]
    turnout_articles: Keys
    majority_articles: Keys
    line: int

    @property
    def registered(self) -> int | None:
        """Return how many people could vote."""
        return self.counts.get("registered")

    @property
    def voted(self) -> int | None:
        """Return how many people voted."""
        return self.counts.get("voted")

    @property
    def turnout_percent(self) -> str:
        """Return the turnout with two decimals, rounded half up; "" if it is unknown."""
        if self.voted is None or not self.registered:
            return ""
        # This is 10,000 × voted ÷ registered + ½, rounded down, in integers.
        hundredths = (20_000 * self.voted + self.registered) // (2 * self.registered)
        return f"{hundredths // 100}.{hundredths % 100:02}"

    @property
    def is_judged_by_ballots(self) -> bool:
        """Return whether this is a runoff that states its returned ballots."""
        return not self.is_first and "returned" in self.counts

    @property
    def majority_base(self) -> int | None:
        """Return what a winner needs a share of: a runoff's returned ballots, or else those who voted."""
        return self.counts["returned"] if self.is_judged_by_ballots else self.voted

    def votes_required(self, law: Statutes) -> list[Threshold]:
        """Return what each article in force requires of a winner; nothing if a count is missing."""
        if self.majority_base is None:
            return []
        return [
            Threshold(article, self.majority_base)
            for article in law.in_force(self.majority_articles, self.day)
        ]

    def turnout_required(self, law: Statutes) -> list[Threshold]:
        """Return the turnout that each article in force requires; nothing if a count is missing."""
        if self.registered is None or self.voted is None:
            return []
        return [
            Threshold(article, self.registered) for article in law.in_force(self.turnout_articles, self.day)
        ]


class Race(NamedTuple):
    """The candidates for one post in one round, in the record's order, and the seats stated for them."""

    round_name: str
    post: Post
    seats: int | None
    candidates: tuple[Candidate, ...]

    @property
    def ranking(self) -> list[Candidate]:
        """Return the candidates, most votes first."""
        return sorted(self.candidates, key=lambda candidate: -candidate.counted)

    @property
    def winners(self) -> list[Candidate]:
        """Return those recorded as elected, most votes first."""
        return [candidate for candidate in self.ranking if candidate.has_won]

    @property
    def unfilled(self) -> int:
        """Return how many of the stated seats have no winner."""
        return max(0, (self.seats or 0) - len(self.winners))

    @property
    def by_group(self) -> dict[str, Race]:
        """Return a race for each village group if the groups voted separately, and otherwise nothing.

        They did if the post is outside the committee, and every group has a winner of its own.
        """
        if self.post.standard in STATUTORY_POSTS:
            return {}
        members: dict[str, list[Candidate]] = {}
        for candidate in self.candidates:
            members.setdefault(group_in_name(candidate.name), []).append(candidate)
        races = {
            group: self._replace(seats=None, candidates=tuple(group_candidates))
            for group, group_candidates in members.items()
        }
        if "" in races or not all(race.winners for race in races.values()):
            return {}
        return races


class Motion(NamedTuple):
    """A motion to recall one person: the petition, and the vote on it."""

    name: str
    post: Post
    petitioners: str
    petition_day: date
    signers: int
    eligible: int
    petition_articles: Keys
    poll: Round
    yes: int
    outcome: str
    has_passed: bool

    def signatures_required(self, law: Statutes) -> list[Threshold]:
        """Return how many signatures each article in force requires."""
        return [
            Threshold(article, self.eligible)
            for article in law.in_force(self.petition_articles, self.petition_day)
        ]


@dataclass(frozen=True, slots=True)
class Election:
    """One record of an election, a by-election or a recall.

    Its lists are in the record's order. A text that the record omits is "".
    """

    resource: Resource
    title: str
    kind: str
    mode: str
    reason: str
    # The date of the last round.
    day: date
    term_end: date | None
    total_seats: int | None
    # The people who, according to the record, left office before the vote.
    departed: tuple[str, ...]
    rounds: tuple[Round, ...]
    # The stated number of seats, by the round's name and the post.
    seats: Mapping[tuple[str, Post], int]
    candidates: tuple[Candidate, ...]
    races: tuple[Race, ...]
    recalls: tuple[Motion, ...]
    # Those elected in any round, the chair first.
    winners: Sequence[Candidate] = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        object.__setattr__(
            self, "winners", [candidate for candidate in self.candidates_by_post if candidate.has_won]
        )

    def races_in(self, round_name: str) -> list[Race]:
        """Return the races of one round."""
        return [race for race in self.races if race.round_name == round_name]

    @property
    def rounds_by_date(self) -> list[Round]:
        """Return the rounds in the order in which they were held."""
        return sorted(self.rounds, key=lambda voting: (voting.day, not voting.is_first))

    @property
    def candidates_by_post(self) -> list[Candidate]:
        """Return the candidates, those for the chair first."""
        return sorted(self.candidates, key=lambda candidate: candidate.post.rank)

    @property
    def seats_by_post(self) -> dict[str, int]:
        """Return the stated seats by the post's name. A later round fills seats, and adds none."""
        seats: dict[str, int] = {}
        for (_round, post), count in self.seats.items():
            seats[post.name] = max(count, seats.get(post.name, 0))
        return seats

    @property
    def winners_without_seats(self) -> list[Candidate]:
        """Return the winners of the posts whose number of seats the record does not state."""
        stated = self.seats_by_post
        return [winner for winner in self.winners if winner.post.name not in stated]

    @property
    def names_rounds(self) -> bool:
        """Return whether the rounds' names can be trusted. A lone round is read as the first by default."""
        return len(self.rounds) != 1 or not self.rounds[0].is_first

    @property
    def is_by_election(self) -> bool:
        """Return whether the record's type, or else its title, calls it a by-election."""
        return BY_ELECTION in (self.kind or self.title)

    @property
    def is_runoff(self) -> bool:
        """Return whether the record has only later rounds, and so continues an earlier vote."""
        return bool(self.rounds) and not any(voting.is_first for voting in self.rounds)

    @property
    def has_votes(self) -> bool:
        """Return whether the record states votes, which it does for all candidates or for none."""
        return any(candidate.votes is not None for candidate in self.candidates)

    @property
    def may_be_general(self) -> bool:
        """Return whether nothing shows that the vote only fills or empties seats of a sitting body."""
        is_partial = self.is_by_election or bool(self.recalls)
        return bool(self.candidates) and any(voting.is_first for voting in self.rounds) and not is_partial

    @property
    def is_general(self) -> bool:
        """Return whether the record states that a whole new committee is elected.

        The tally for one post may carry the general election's title, so a title needs a full slate as well.
        """
        if not self.may_be_general:
            return False
        if self.kind:
            return self.kind == GENERAL_ELECTION
        posts = {candidate.post.standard for candidate in self.candidates} - {""}
        # A full slate has candidates for the chair and for at least one other post.
        return GENERAL_ELECTION in self.title and posts > {CHAIR}

    @property
    def is_dated(self) -> bool:
        """Return whether ``day`` is stated, by every round or else by the name of the file."""
        is_named = len(self.rounds) == 1 and self.resource.period.kind == "day"
        return is_named or all(voting.stated_day for voting in self.rounds)

    @property
    def is_decided(self) -> bool:
        """Return whether the record says who won, or that nobody did."""
        return bool(self.winners) or all(candidate.outcome for candidate in self.candidates)

    @property
    def has_all_outcomes(self) -> bool:
        """Return whether the record gives a result for every post, so that its winners can be counted."""
        with_outcome = {candidate.post.name for candidate in self.candidates if candidate.outcome}
        return all(
            candidate.post.name in with_outcome for candidate in self.candidates if candidate.post.name
        )
