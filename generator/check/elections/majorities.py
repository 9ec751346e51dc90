"""Checks attendance and majorities against the statutes in force on the day of the vote.

An election needs a double majority (两个过半): enough voters must vote, and a winner needs enough votes.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import ClassVar

from generator.check.check_context import CheckContext, CheckedRows, cited
from generator.check.contradictions import NOTE, unexplained
from generator.check.elections.ballots import MEETING_COUNTS, ROUND_COUNTS, Ballots, VoteCheck
from generator.check.elections.members import asked_number
from generator.check.elections.quorum import BODIES, Body, share_words
from generator.check.options import Column, Part, Text, column_with_role
from generator.core.language import N_, _
from generator.core.language.translate import join_texts
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.subjects.elections.election import Election
from generator.subjects.elections.election_file import ElectionForm, read_election
from generator.subjects.elections.majority import MODES, reaches
from generator.subjects.elections.role_rows import Row, by_role, role_names


@dataclass(frozen=True)
class Majority(VoteCheck):
    """Attendance and votes reach what the statutes in force ask of that body.

    Example: {votes: 表决, households: 户代表}
    """

    name = "majority"
    title = N_("Attendance and votes reach the legal majority")
    mistake = N_("Recorded as elected without more than half the votes, or too few people present")
    needs_with: ClassVar = {"rounds": ("results", "first", "elected"), "urgent": ("is_urgent",)}
    rests_on = Ballots
    part_roles: ClassVar = {
        "rounds": ("round", "date", "registered", "voted", "returned"),
        "results": ("round", "votes", "outcome"),
        "votes": ("body", "date", "members", "present", "yes", "no", "abstained"),
    }
    optional_roles = (*ROUND_COUNTS, *MEETING_COUNTS)

    rounds: Part = ""
    seats: Part = ""
    results: Part = ""
    votes: Part = ""
    first: Text = ""
    again: Text = ""
    elected: Text = ""
    households: Text = ""
    notice: Column = ""
    urgent: Column = ""
    is_urgent: Text = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield warnings where the record does not show the majority that the statutes ask for."""
        if self.rounds:
            form = ElectionForm(self.rounds, self.seats, self.results, self.elected, self.first)
            election = read_election(rows.resource, form)
            yield from _turnout(election, self, rows.context)
            yield from _winners(election, self, rows.context)
            yield from _losers(election, self, rows.context)
        if self.votes:
            yield from _meetings(rows.resource, self, rows.context)

    def builtin_articles(self, item: DisclosureItem) -> Sequence[str]:
        """Return the keys of the articles on each election method and each voting body of the item."""
        keys: list[str] = []
        if self.rounds:
            for kind in item.applies_to:
                for mode in MODES.get(kind, {}).values():
                    keys += (*mode.turnout, *mode.elected, *mode.again)
        if self.votes:
            for word in column_with_role(item.parts[self.votes], "body").constraints["enum"]:
                body = BODIES[word]
                keys += (*body.attend, *body.households, *body.agree, *body.notice, *body.size)
        return keys


def _turnout(election: Election, check: Majority, context: CheckContext) -> Iterator[Finding]:
    """Check that enough of the registered voters voted in the first round."""
    rounds = election.resource.parts[check.rounds]
    for poll in election.rounds:
        for required in poll.turnout_required(context.statutes):
            if not required.is_met(poll.voted):
                name = role_names(rounds)["voted"]
                place = Place(election.resource.path, rounds.cell_lines.get(name, poll.line), name)
                counts = {"round": poll.name, "voted": poll.voted, "registered": poll.registered}
                share = share_words(required.article)
                basis = cited(required.article.citation)
                yield Finding.of("majority-turnout", place, share=share, basis=basis, **counts)


def _winners(election: Election, check: Majority, context: CheckContext) -> Iterator[Finding]:
    """Check that each winner got the required share of those who voted or, in a runoff, of the ballots."""
    polls = {voting.name: voting for voting in election.rounds}
    column = role_names(election.resource.parts[check.results])["votes"]
    for candidate in election.candidates:
        poll = polls.get(candidate.round_name)
        if poll is None or not candidate.has_won or candidate.votes is None:
            continue
        template = _("{share} of the {whole} who voted")
        if poll.is_judged_by_ballots:
            template = _("{share} of the {whole} ballots returned")
        for required in poll.votes_required(context.statutes):
            if not required.is_met(candidate.votes):
                place = Place(election.resource.path, candidate.line, column)
                rule = template.format(whole=required.whole, share=share_words(required.article))
                basis = cited(required.article.citation)
                yield Finding.of("majority-elected", place, rule=rule, votes=candidate.votes, basis=basis)


def _losers(election: Election, check: Majority, context: CheckContext) -> Iterator[Finding]:
    """Yield a doubt for a loser who has the required votes for a seat that stays vacant."""
    polls = {voting.name: voting for voting in election.rounds}
    for race in election.races:
        losers = [candidate for candidate in race.ranking if candidate.outcome and not candidate.has_won]
        if not race.unfilled or not losers or race.round_name not in polls:
            continue
        best, *others = losers
        required = polls[race.round_name].votes_required(context.statutes)
        # A tie, and a loser who is not behind the winners, have findings of their own.
        is_tied = any(other.votes == best.votes for other in others)
        is_next = not is_tied and all(winner.counted > best.counted for winner in race.winners)
        if required and all(threshold.is_met(best.votes) for threshold in required) and is_next:
            place = Place(election.resource.path, best.line)
            reason = _("A candidate has enough votes for a seat that stays vacant")
            facts = {"reason": reason, "column": NOTE, "basis": ""}
            yield from unexplained(
                Finding.of("required-when", place, **facts, is_newer=True), election.resource
            )


def _meetings(resource: Resource, check: Majority, context: CheckContext) -> Iterator[Finding]:
    votes = resource.parts[check.votes]
    names = role_names(votes)
    for row, line in by_role(votes):
        if None not in (row["present"], row["members"]) and row["present"] > row["members"]:
            place = Place(resource.path, line, names["present"])
            counts = {"less_count": row["present"], "more": names["members"], "more_count": row["members"]}
            yield Finding.of(
                "ballots-exceed", place, round=row["body"] or check.votes, less=names["present"], **counts
            )
        answers = [row["yes"], row["no"], row["abstained"]]
        votes_cast = sum(filter(None, answers))
        place = Place(resource.path, line, names["yes"])
        if row["present"] is None:
            if row["members"] is not None and votes_cast > row["members"]:
                stated = join_texts(" ＋ ", (names[role] for role in ("yes", "no", "abstained") if row[role]))
                counts = {"less_count": votes_cast, "more": names["members"], "more_count": row["members"]}
                yield Finding.of(
                    "ballots-exceed", place, round=row["body"] or check.votes, less=stated, **counts
                )
        elif votes_cast > row["present"] or (None not in answers and votes_cast != row["present"]):
            yield Finding.of("votes-split", place, sum=votes_cast, present=row["present"])
        if (body := BODIES.get(row["body"])) is None:
            continue
        yield from _attendance(resource, check, context, (votes, row, line))
        yield from _agreement(resource, body, context, (votes, row, line))
        yield from _size(resource, body, context, (votes, row, line))
        yield from _notice(resource, check, context, (body, row))


def _attendance(
    resource: Resource, check: Majority, context: CheckContext, vote: tuple[Table, Row, int]
) -> Iterator[Finding]:
    votes, row, line = vote
    body = BODIES[row["body"]]
    if None in (row["present"], row["members"]):
        return
    is_by_household = bool(body.households) and row.get("by") == check.households
    article_keys = body.households if is_by_household else body.attend
    for article in context.statutes.in_force(article_keys, row["date"]):
        if not reaches(article, row["present"], row["members"]):
            place = Place(resource.path, line, role_names(votes)["present"])
            counts = {key: row[key] for key in ("body", "members", "present")}
            basis = cited(article.citation)
            yield Finding.of("majority-attendance", place, share=share_words(article), basis=basis, **counts)


def _agreement(
    resource: Resource, body: Body, context: CheckContext, vote: tuple[Table, Row, int]
) -> Iterator[Finding]:
    votes, row, line = vote
    names = role_names(votes)
    base = "members" if body.of_all else "present"
    for article in context.statutes.in_force(body.agree, row["date"]):
        if None not in (row["yes"], row[base]) and not reaches(article, row["yes"], row[base]):
            place = Place(resource.path, line, names["yes"])
            whole = _("all members") if body.of_all else _("those present")
            message_args = {"of_name": names[base], "of": row[base], "yes": row["yes"], "whole": whole}
            basis = cited(article.citation)
            yield Finding.of(
                "majority-passed", place, share=share_words(article), basis=basis, **message_args
            )


def _size(
    resource: Resource, body: Body, context: CheckContext, vote: tuple[Table, Row, int]
) -> Iterator[Finding]:
    votes, row, line = vote
    if row["members"] is None:
        return
    place = Place(resource.path, line, role_names(votes)["members"])
    for article in context.statutes.in_force(body.size, row["date"]):
        size = row["members"]
        least = article.number("least")
        most = article.number("most")
        message_args = {
            "part": row["body"],
            "size": size,
            "unit": _("people"),
            "basis": cited(article.citation),
        }
        if size < least or (most and size > most):
            yield Finding.of(
                "members-number", place, asked=asked_number(least, most, _("people")), **message_args
            )
        if article.number("odd") and size % 2 == 0:
            yield Finding.of("members-odd", place, **message_args)


def _notice(
    resource: Resource, check: Majority, context: CheckContext, meeting: tuple[Body, Row]
) -> Iterator[Finding]:
    """Check that a meeting was announced early enough. An urgent one is exempt, unless the law says not."""
    body, row = meeting
    if not check.notice or not len(resource.table):
        return
    notice_day = resource.table.column(check.notice)[0]
    urgent = resource.table.column(check.urgent)[0] if check.urgent else None
    if notice_day is None:
        return
    for article in context.statutes.in_force(body.notice, row["date"]):
        least = article.number("days")
        days = (row["date"] - notice_day).days
        if days < least and (urgent != check.is_urgent or article.number("even_if_urgent")):
            place = Place(resource.path, resource.table.line_of(0, check.notice), check.notice)
            message_args = {"first": check.notice, "second": row["body"], "days": days, "least": least}
            yield Finding.of("gap-short", place, basis=article.citation, **message_args)
