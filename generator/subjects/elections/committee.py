"""Who holds each office, after one vote and after all of them.

A vote affects only the posts that its record mentions. Posts are compared by their standard names, and "" is
an unstated post.

A "vote" is one record of an election, a by-election or a recall. A general election replaces the whole
committee. Seats are counted by post in a ``Counter``, whose ``|`` takes the larger count and whose ``-``
stops at zero.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date
from itertools import product
from typing import NamedTuple

from generator.core.values.item import STATUTORY_POSTS
from generator.read.tables.posts import standard_post
from generator.subjects.elections.election import CHAIR, DEPUTY_CHAIR, MEMBER, Candidate, Election
from generator.subjects.elections.majority import SENT_TO_RUNOFF
from generator.subjects.elections.runoffs import continues


class PostNames:
    """The names of the posts in a series of votes.

    It decides whether two of those names may mean the same post.
    """

    def __init__(self, votes: Iterable[Election]) -> None:
        self._distinct = [
            {_general_name(candidate.post.standard) for candidate in vote.candidates} for vote in votes
        ]
        self._distinct.append(set(STATUTORY_POSTS))

    def may_be_same(self, first: str, second: str) -> bool:
        """Return True unless the statute or one of the votes lists the two posts side by side."""
        pair = {_general_name(first), _general_name(second)}
        shorter, longer = sorted((first.casefold(), second.casefold()), key=len)
        # A longer name may only qualify the shorter one. The chair is exempt, because "deputy chair" ends in
        # "chair" and is another post.
        if len(pair) == 1 or (CHAIR not in pair and longer.endswith(shorter)):
            return True
        return not any(pair <= posts for posts in self._distinct)


class Holder(NamedTuple):
    """A winner, and the vote that seated them. ``is_current`` is false if they may have been replaced."""

    winner: Candidate
    vote: Election
    is_current: bool = True
    predecessor: str = ""


class Team(NamedTuple):
    """A committee after a series of votes."""

    votes: tuple[Election, ...]
    # The winners who are not known to have left, the chair first.
    holders: list[Holder]
    # The number of seats in the first vote.
    size: int
    # The number of seats that are known to be empty, by post.
    vacancies: Counter[str]
    # The winners who are known to have left.
    former: tuple[Holder, ...] = ()

    @property
    def chair(self) -> Holder | None:
        """Return the holder of the chair."""
        return next((holder for holder in self.holders if holder.winner.post.is_chair), None)

    @property
    def offices(self) -> dict[str, list[Holder]]:
        """Return the holders by the name of their post."""
        offices: dict[str, list[Holder]] = {}
        for holder in self.holders:
            offices.setdefault(holder.winner.post.name, []).append(holder)
        return offices

    @property
    def is_certain(self) -> bool:
        """Return whether every holder is known to be in office."""
        return all(holder.is_current for holder in self.holders)

    @property
    def term_end(self) -> date | None:
        """Return the last day of the term, if a record states it and no new term may have begun since."""
        last = self.votes[-1]
        for vote in reversed(self.votes):
            if vote.term_end:
                return vote.term_end if vote is last or last.day <= vote.term_end else None
            if vote.may_be_general and _contested(vote).keys() & {CHAIR, ""}:
                return None
        return None


def winners_of(vote: Election) -> Team:
    """Return those whom one vote elected, in any of its rounds."""
    holders = [Holder(winner, vote) for winner in vote.winners]
    size = sum(vote.seats_by_post.values()) + len(vote.winners_without_seats)
    if vote.total_seats and (vote.winners_without_seats or not vote.seats):
        size = vote.total_seats
    return Team((vote,), holders, size, _unfilled(vote))


def team_after(votes: list[Election]) -> Team:
    """Return who is in office after ``votes``, which must not be empty."""
    team = winners_of(votes[0])
    for vote in votes[1:]:
        is_new = vote.is_general and not _is_runoff(team, vote)
        team = winners_of(vote) if is_new else _changed(team, vote)
    return team


def _changed(team: Team, vote: Election) -> Team:
    """Return the team after a vote that is not known to be a general election."""
    if not _departed(vote) and not vote.candidates:
        return team
    staying, left, vacancies = _turnover(team, vote)
    size = team.size
    if _is_runoff(team, vote):
        vacancies |= _contested(vote)
        size = max(size, len(staying) + len(vote.winners))
    votes = (*team.votes, vote)
    names = PostNames(votes)
    holders = []
    for holder in staying:
        if vote.is_runoff:
            # A runoff only fills what its first round left open, but a missing first round may have
            # replaced anybody.
            is_doubtful = not continues(vote, team.votes)
        else:
            is_doubtful = _may_replace(vote, holder, vacancies, names)
        holders.append(holder._replace(is_current=False) if is_doubtful else holder)
    holders += (
        Holder(winner, vote, predecessor=_predecessor(team, vote, winner, left)) for winner in vote.winners
    )
    holders.sort(key=lambda officer: officer.winner.post.rank)
    return Team(votes, holders, size, _vacancies_after(vote, vacancies, names), (*team.former, *left))


def _departed(vote: Election) -> set[str]:
    """Return the names of those who left before a vote, or whom it recalled."""
    return {*vote.departed, *(recall.name for recall in vote.recalls if recall.has_passed)}


class _Turnover(NamedTuple):
    """A team just before a vote's winners take their seats. A re-elected holder is in neither list."""

    staying: list[Holder]
    left: list[Holder]
    vacancies: Counter[str]


def _turnover(team: Team, vote: Election) -> _Turnover:
    departed = _departed(vote)
    elected = {winner.name: winner.post.standard for winner in vote.winners}
    vacated = _vacated_posts(team, vote)
    vacancies = team.vacancies.copy()
    staying = []
    left = []
    for holder in team.holders:
        name = holder.winner.name
        post = holder.winner.post.standard
        if name in departed or post in vacated:
            # True adds one seat. A holder who may already have been replaced leaves no certain vacancy,
            # unless the record says that they left.
            vacancies[post] += holder.is_current or name in departed
            if name not in elected:
                left.append(holder)
        elif name in elected:
            # A winner gives up the post that they had.
            vacancies[post] += holder.is_current and elected[name] not in (post, "")
        else:
            staying.append(holder)
    return _Turnover(staying, left, vacancies)


def _vacancies_after(vote: Election, before: Counter[str], names: PostNames) -> Counter[str]:
    """Return the seats that are known to be empty after a vote, by post."""
    contested = _contested(vote)
    if "" in contested or before[""]:
        # Without the posts, it is unknown which of the seats were filled.
        return _unfilled(vote)
    vacancies = before.copy()
    for post, empty in product(contested - before, before):
        if empty and names.may_be_same(post, empty):
            # The empty seat may have been filled under another name.
            del vacancies[empty]
    return vacancies - contested + _unfilled(vote)


def _predecessor(team: Team, vote: Election, winner: Candidate, left: list[Holder]) -> str:
    """Return whose seat a winner took, or "" unless only one seat of that post changed hands."""
    post = winner.post.standard
    earlier = [holder for holder in left if holder.winner.post.standard == post]
    if len(earlier) != 1 or _filled(vote)[post] != 1 or team.vacancies[post]:
        return ""
    return earlier[0].winner.name if post and earlier[0].is_current else ""


def _vacated_posts(team: Team, vote: Election) -> set[str]:
    """Return the posts of which a vote fills or empties every seat."""
    # Only a general election states all seats of a post. Any other vote states just those that it fills.
    seats = _seats(team.votes[0]) if team.votes[0].is_general else Counter()
    seats[CHAIR] = 1
    changed = _filled(vote) | Counter(recall.post.standard for recall in vote.recalls if recall.has_passed)
    return {post for post, count in seats.items() if changed[post] >= count}


def _may_replace(vote: Election, holder: Holder, vacancies: Counter[str], names: PostNames) -> bool:
    """Return whether a vote may have been for a holder's seat, because the empty seats do not explain it."""
    if not vote.rounds:
        return False
    if vote.may_be_general and holder.vote.term_end and holder.vote.term_end < vote.day:
        return True
    held_post = holder.winner.post.standard
    if held_post and any(
        (candidate.name, candidate.post.standard) == (holder.winner.name, held_post)
        for candidate in vote.candidates
    ):
        return True
    contested = _contested(vote)
    if (not held_post or "" in contested) and contested.total() > vacancies.total():
        return True
    return any(names.may_be_same(held_post, post) for post in contested - vacancies if held_post and post)


def _is_runoff(team: Team, vote: Election) -> bool:
    """Return whether a vote is only among the candidates for seats that an earlier vote left open."""
    is_continued = continues(vote, team.votes)
    waiting: dict[str, set[str]] = {}
    for earlier in team.votes:
        for poll in earlier.rounds_by_date:
            for race in earlier.races_in(poll.name):
                others = (candidate for candidate in race.candidates if not candidate.has_won)
                waiting[race.post.standard] = {
                    candidate.name
                    for candidate in others
                    if candidate.outcome == SENT_TO_RUNOFF or is_continued
                }
    nominated = [candidate for candidate in vote.candidates if not candidate.is_write_in]
    return bool(nominated) and all(
        candidate.name in waiting.get(candidate.post.standard, ()) for candidate in nominated
    )


def _seats(vote: Election) -> Counter[str]:
    return Counter({post.standard: vote.seats_by_post[post.name] for _round, post in vote.seats})


def _filled(vote: Election) -> Counter[str]:
    return Counter(winner.post.standard for winner in vote.winners)


def _unfilled(vote: Election) -> Counter[str]:
    """Return the stated seats that nobody won. A candidate without a result may have won one."""
    taken = Counter(
        candidate.post.standard for candidate in vote.candidates if candidate.has_won or not candidate.outcome
    )
    return _seats(vote) - taken


def _contested(vote: Election) -> Counter[str]:
    """Return how many seats a vote may have been for, by post."""
    posts = {candidate.post.standard for candidate in vote.candidates}
    if len(posts) > 1:
        # Losers and write-in candidates are often listed without a post.
        posts.discard("")
    seats = _seats(vote)
    # Without stated seats, every candidate who has no result may have won one.
    unknown = posts - seats.keys()
    undecided = Counter(
        candidate.post.standard
        for candidate in vote.candidates
        if not candidate.outcome and candidate.post.standard in unknown
    )
    return Counter(posts) | seats | (_filled(vote) + undecided)


def _general_name(post: str) -> str:
    """Return the statutory post that a name only qualifies, as "Committee member" does; else the name."""
    last_word = standard_post(post.rpartition(" ")[2])
    if last_word.endswith(DEPUTY_CHAIR):
        return DEPUTY_CHAIR
    return MEMBER if last_word.endswith(MEMBER) and CHAIR not in post else post.casefold()
