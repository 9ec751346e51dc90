"""The tables of how many people voted, with the sentences on the required turnout.

A "vote" is one record of an election, and a "poll" is one of its rounds or the ballot on a recall.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.check.elections.elected_body import statutes_for
from generator.check.elections.quorum import share_words
from generator.core.config.catalogue.statutes import Statutes
from generator.core.language import N_, NP_, _, translate_message
from generator.render.answers.elections.election_answers import dated_kind, round_title
from generator.render.answers.elections.voters import voters_name
from generator.render.parts.number_text import capitalised, day_beside
from generator.subjects.elections.election import Election, Round

# A phone has room for this many columns of counts.
_MOST_COLUMNS = 2
_PERSONS = NP_("people", "{count}")
_BALLOTS = NP_("ballots", "{count}")
_COUNTS = (
    ("voted", N_("Voted"), _PERSONS),
    ("proxies", N_("Of which by proxy"), _PERSONS),
    ("rate", N_("Turnout"), "{count}%"),
    ("issued", N_("Ballots issued"), _BALLOTS),
    ("returned", N_("Ballots returned"), _BALLOTS),
    ("valid", N_("Valid ballots"), _BALLOTS),
    ("abstained", N_("Blank ballots"), _BALLOTS),
    ("invalid", N_("Spoilt ballots"), _BALLOTS),
)


class Turnout(NamedTuple):
    """A table with a column for each round. Its first row has the headings; it has no rows without counts."""

    title: str
    rows: list[list[str]]
    quorum: list[str]


def turnout_of(law: Statutes, vote: Election, *, is_alone: bool = True) -> Turnout:
    """Return the table of one vote, which ``is_alone`` on its page or is shown beside others."""
    polls = _polls(vote)
    heads = [round_day(vote, poll) for poll in polls]
    if len(set(heads)) < len(heads) or "" in heads:
        heads = [motion.name for motion in vote.recalls]
        heads += (round_title(vote, poll) for poll in vote.rounds_by_date)
    rows = list(_rows([vote]))
    quorum = dict.fromkeys(
        _quorum(statutes_for(vote.resource, law), vote, is_dated=not is_alone or len(polls) > 1)
    )
    return Turnout("", [heads, *rows] if rows else [], list(quorum))


def turnouts_of(law: Statutes, votes: Sequence[Election]) -> list[Turnout]:
    """Return the tables of several votes. They share one if their columns fit."""
    tables = [turnout_of(law, vote, is_alone=len(votes) == 1) for vote in votes]
    if len(votes) < 2:
        return [table for table in tables if table.rows]
    titles = [dated_kind(vote) for vote in votes]
    polls = [poll for vote in votes for poll in _polls(vote)]
    if len(polls) <= _MOST_COLUMNS and all(table.rows for table in tables):
        quorum = [text for table in tables for text in table.quorum]
        days = [round_day(votes[0], poll) for poll in polls]
        heads = days if all(days) and len(set(days)) == len(days) else titles
        return [Turnout("", [heads, *_rows(votes)], quorum)]
    return [table._replace(title=title) for title, table in zip(titles, tables, strict=True) if table.rows]


def _polls(vote: Election) -> list[Round]:
    return [motion.poll for motion in vote.recalls] + vote.rounds_by_date


def _rows(votes: Sequence[Election]) -> Iterator[list[str]]:
    """Yield a row for each kind of voters, such as the deputies, and then one for each count."""
    columns = [(voters_name(vote.resource), poll) for vote in votes for poll in _polls(vote)]
    rows = []
    for label in dict(columns):
        counts = [_count(poll, "registered") if voters == label else "" for voters, poll in columns]
        rows.append((label, _PERSONS, counts))
    for role, label, unit in _COUNTS:
        rows.append((label, unit, [_count(poll, role) for _voters, poll in columns]))
    for label, unit, counts in rows:
        if any(counts):
            cells = (translate_message(unit).format(count=count) if count else "—" for count in counts)
            yield [capitalised(translate_message(label)), *cells]


def _count(poll: Round, role: str) -> str:
    return poll.turnout_percent if role == "rate" and poll.voted else str(poll.counts.get(role, ""))


def _quorum(law: Statutes, vote: Election, *, is_dated: bool) -> Iterator[str]:
    polls = [motion.poll for motion in vote.recalls]
    # Deputies may hold a by-election, and their quorum differs from that of all voters.
    if vote.mode or not vote.is_by_election:
        polls += vote.rounds_by_date
    for poll in polls:
        for required in poll.turnout_required(law):
            text = _("{day}: the required turnout was {share}; the record does not show that it was reached.")
            if required.is_met(poll.voted) and is_dated:
                text = _("{day}: the required turnout of {share} was reached.")
            elif required.is_met(poll.voted):
                text = _("The required turnout of {share} was reached.")
            when = round_day(vote, poll) or round_title(vote, poll)
            yield text.format(day=when, share=share_words(required.article))


def round_day(vote: Election, poll: Round) -> str:
    """Return the date of a round; "" if the record does not state it."""
    return day_beside(poll.stated_day, vote.resource.period.start.year) if poll.stated_day else ""
