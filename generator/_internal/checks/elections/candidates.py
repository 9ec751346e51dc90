"""Checks an election's candidates and winners, its committees, and the dates of its announcements.

Rows are keyed by the roles of their columns; ``told`` is the day on which the result was announced.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import ClassVar

from generator._internal.checks.check_context import CheckContext, Rows, cited
from generator._internal.checks.elections.ballots import (
    Ballots,
    Race,
    VoteCheck,
    by_role,
    dated_rows,
    head_of,
    races_of,
    role_names,
    seat_findings,
)
from generator._internal.checks.elections.election_articles import (
    ARTICLES,
    RoleRows,
    basis_of,
    in_force,
    result_place,
)
from generator._internal.checks.elections.members import asked_number
from generator._internal.checks.elections.quorum import ADDED_BY_VOTERS, RESIDENTS_REPRESENTATIVES
from generator._internal.checks.options import Part, Text, Texts
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import DisclosureItem
from generator._internal.model.resource import Resource
from generator._internal.records.row_doubts import as_note


@dataclass(frozen=True)
class Contest(VoteCheck):
    """Candidates outnumber seats, the most votes win, a woman is elected, and run-offs follow the rules.

    Example: {rounds: 投票, seats: 职数, results: 候选人, first: 首次投票, elected: 当选, whole: 换届,
    woman: 女}
    """

    name = "contest"
    title = N_(
        "There are more candidates than seats, those with the most votes are elected, "
        "at least one member is a woman, and follow-up elections comply with the rules"
    )
    mistake = N_("No more candidates than seats, or someone with more votes is not recorded as elected")
    rests_on = Ballots
    part_roles: ClassVar = {
        "rounds": ("round", "date"),
        "seats": ("round", "post", "seats"),
        "results": ("round", "post", "candidate", "votes", "outcome"),
        "committee": ("member",),
    }

    rounds: Part
    seats: Part
    results: Part
    first: Text
    elected: Text
    whole: Text
    woman: Text
    committee: Part = ""
    without: Texts = ()
    relative: Text = ""
    # The posts that have one seat, whether or not the record says so.
    single: Texts = ()

    def check(self, rows: Rows) -> Iterator[Finding]:
        """Yield warnings where the record does not show that candidates and winners are lawful."""
        resource, context = rows.resource, rows.context
        rounds = dated_rows(resource, self.rounds)
        if not rounds:
            return
        day = rounds[0][0]["date"]
        results = by_role(resource.parts[self.results])
        races = races_of(resource.parts[self.results])
        ballots = resource.item.check(Ballots)
        standard_post = resource.parts[self.results].standard_post
        single = [(row, line) for row, line in results if standard_post(row["post"]) in self.single]
        if ballots and single and resource.parts[self.seats].is_left_out:
            # Version 0.5 did not know English posts, and an election that it published must stay online.
            for mistake in seat_findings(resource, ballots, single, 1):
                yield as_note(mistake) if resource in context.shown else mistake
        yield from _too_few_candidates(resource, self, context, (results, day))
        for race, entries in races.items():
            names = [row["round"] for row, _line in rounds]
            later = names[names.index(race[0]) + 1 :] if race[0] in names else []
            runs_again = {row["candidate"] for name in later for row, _line in races.get((name, race[1]), ())}
            yield from _ranking_findings(resource, self, context, (race, entries, day, runs_again))
        yield from _runoff(resource, self, context, (races, rounds))
        yield from committee_findings(resource, self, context, (results, day))
        yield from procedure_findings(resource, self, context, rounds)

    def builtin_articles(self, item: DisclosureItem) -> Sequence[str]:
        """Return the articles on elections in the kinds of village that the item applies to."""
        return [
            key for by_kind in ARTICLES.values() for kind in item.applies_to for key in by_kind.get(kind, ())
        ]


def _too_few_candidates(
    resource: Resource, check: Contest, context: CheckContext, inputs: tuple[RoleRows, date]
) -> Iterator[Finding]:
    """Check that there are more candidates than seats in total, unless the election has no nominations."""
    rows, day = inputs
    head = head_of(resource)
    if head.get("nomination") in check.without:
        return
    first_round = [(row, line) for row, line in rows if row["round"] == check.first]
    nominated = [row for row, _line in first_round if row.get("nominated") != ADDED_BY_VOTERS]
    seats = sum(
        row["seats"] for row, _line in by_role(resource.parts[check.seats]) if row["round"] == check.first
    ) or head.get("seats")
    if not nominated or not seats or len(nominated) > seats:
        return
    for article in in_force(context, "candidates", resource, day):
        place = result_place(resource, check.results, first_round[0][1], "candidate")
        message_args = {"candidates": len(nominated), "seats": seats, "basis": cited(article.citation)}
        yield Finding.of("candidates-few", place, **message_args)


def _ranking_findings(
    resource: Resource,
    check: Contest,
    context: CheckContext,
    inputs: tuple[Race, RoleRows, date, set[str]],
) -> Iterator[Finding]:
    """Check that winners have the most votes, and that a candidate tied with the last winner runs again."""
    race, entries, day, runs_again = inputs
    won = [row["votes"] for row, _line in entries if row["outcome"] == check.elected]
    if not won or race[1] is None:
        return
    for row, line in entries:
        if row["outcome"] == check.elected or row["votes"] < min(won):
            continue
        place = result_place(resource, check.results, line, "votes")
        message_args = {"post": race[1], "votes": row["votes"], "least": min(won)}
        if row["votes"] > min(won):
            yield Finding.of("elected-not-top", place, **message_args)
        elif row["candidate"] not in runs_again:
            basis = basis_of(context, "tie", resource, day)
            yield Finding.of("elected-tie", place, basis=basis, **message_args)


def _runoff(
    resource: Resource,
    check: Contest,
    context: CheckContext,
    inputs: tuple[Mapping[Race, RoleRows], RoleRows],
) -> Iterator[Finding]:
    """Check that a runoff is between the best-placed losers, and is within the province's time limit."""
    races, rounds = inputs
    first = check.first
    days = {row["round"]: row["date"] for row, _line in rounds}
    won = {
        (post, row["candidate"])
        for (_name, post), entries in races.items()
        for row, _line in entries
        if row["outcome"] == check.elected
    }
    for (name, post), entries in races.items():
        before = races.get((first, post))
        if name == first or before is None or name not in days:
            continue
        running = {row["candidate"] for row, _line in entries}
        lost = {row["candidate"]: row["votes"] for row, _l in before if row["outcome"] != check.elected}
        least = min((lost[candidate] for candidate in running if candidate in lost), default=None)
        passed_over = [
            candidate
            for candidate, votes in lost.items()
            if least is not None
            and votes > least
            and candidate not in running
            and (post, candidate) not in won
        ]
        newcomers = [line for row, line in entries if row["candidate"] not in lost]
        if passed_over or newcomers:
            line = newcomers[0] if newcomers else entries[0][1]
            place = result_place(resource, check.results, line, "candidate")
            basis = basis_of(context, "again", resource, days[name])
            yield Finding.of("runoff-candidates", place, post=post, basis=basis)
    yield from _runoff_in_time(resource, check, context, rounds)


def _runoff_in_time(
    resource: Resource, check: Contest, context: CheckContext, rounds: RoleRows
) -> Iterator[Finding]:
    start = next((row["day"] for row, _line in rounds if row["round"] == check.first), None)
    for row, line in rounds:
        if start is None or row["round"] == check.first:
            continue
        for article in in_force(context, "again_days", resource, start):
            most = article.number("most_days")
            days = (row["date"] - start).days
            if days > most:
                place = Place(resource.path, line, role_names(resource.parts[check.rounds])["date"])
                message_args = {"first": check.first, "second": row["round"], "days": days, "most": most}
                yield Finding.of("gap-long", place, basis=article.citation, **message_args)


def committee_findings(
    resource: Resource, check: Contest, context: CheckContext, found: tuple[RoleRows, date]
) -> Iterator[Finding]:
    """Yield warnings about the committee elected and the committee that held the election."""
    yield from _composition_findings(resource, check, context, found)
    yield from _withdrawal_findings(resource, check, context, found)


def _composition_findings(
    resource: Resource, check: Contest, context: CheckContext, inputs: tuple[RoleRows, date]
) -> Iterator[Finding]:
    """Check that the winners of a general election include a woman and reach the legal minimum number.

    The first test needs every winner's sex in the record, and the second needs the number of seats.
    """
    rows, day = inputs
    head = head_of(resource)
    won = [(row, line) for row, line in rows if row["outcome"] == check.elected]
    if head.get("kind") != check.whole or not won:
        return
    place = result_place(resource, check.results, won[0][1], "outcome")
    if head.get("seats") is not None:
        for article in in_force(context, "size", resource, day):
            if len(won) < article.number("least"):
                requirement = asked_number(article.number("least"), 0, _("people"))
                message_args = {"part": check.elected, "size": len(won), "unit": _("people")}
                yield Finding.of(
                    "members-number", place, asked=requirement, basis=cited(article.citation), **message_args
                )
    sexes = [row.get("sex") for row, _line in won]
    if None in sexes or check.woman in sexes:
        return
    for article in in_force(context, "women", resource, day):
        message_args = {"part": check.elected, "size": len(won), "held": 0, "words": check.woman}
        basis = cited(article.citation)
        yield Finding.of("members-include", place, asked=_("at least 1 person"), basis=basis, **message_args)


def procedure_findings(
    resource: Resource, check: Contest, context: CheckContext, rounds: RoleRows
) -> Iterator[Finding]:
    """Yield warnings if representatives voted by proxy, or the result or the election came too late.

    An election after the previous term's end is accepted if the record states an extension.
    """
    head = head_of(resource)
    names = role_names(resource.table)
    part_names = role_names(resource.parts[check.rounds])
    if head.get("mode") == RESIDENTS_REPRESENTATIVES:
        for row, line in rounds:
            for article in in_force(context, "no_proxies", resource, row["date"]):
                if row.get("proxies"):
                    value = f"{part_names['proxies']} {row['proxies']}"
                    place = Place(resource.path, line, part_names["proxies"])
                    yield Finding.of("forbidden", place, value=value, basis=cited(article.citation))
    announced = head.get("told")
    voted = [row["date"] for row, _line in rounds if announced is not None and row["date"] <= announced]
    if voted and max(voted) < announced and all(row["day"] for row, _line in rounds):
        for article in in_force(context, "result", resource, max(voted)):
            place = Place(resource.path, resource.table.line_of(0, names["told"]), names["told"])
            message_args = {"voted": max(voted), "told": announced, "basis": cited(article.citation)}
            yield Finding.of("result-late", place, **message_args)
    end = head.get("term_before")
    day = rounds[0][0]["date"]
    if end is None or day <= end or head.get("extended") is not None:
        return
    for article in in_force(context, "term", resource, day):
        place = Place(resource.path, resource.table.line_of(0, names["term_before"]), names["extended"])
        message_args = {
            "reason": _("The election was later than {column} {end}").format(
                column=names["term_before"], end=end
            )
        }
        basis = cited(article.citation)
        yield Finding.of("required-when", place, column=names["extended"], basis=basis, **message_args)


def _withdrawal_findings(
    resource: Resource, check: Contest, context: CheckContext, inputs: tuple[RoleRows, date]
) -> Iterator[Finding]:
    """Check that candidates and their relatives left the election committee before candidates were named.

    Leaving on the date of the announcement is still in time.
    """
    rows, day = inputs
    if not check.committee:
        return
    part_table = resource.parts[check.committee]
    names = role_names(part_table)
    running = {row["candidate"] for row, _line in rows if row.get("nominated") != ADDED_BY_VOTERS}
    listed = head_of(resource).get("listed")
    for row, line in by_role(part_table):
        concerned = row["member"] in running or row.get("relative") == check.relative
        if not concerned or (row.get("left") is not None and (listed is None or row["left"] <= listed)):
            continue
        for article in in_force(context, "exit", resource, day):
            place = Place(resource.path, line, names["left"])
            yield Finding.of("committee-exit", place, basis=cited(article.citation))
