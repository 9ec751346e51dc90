"""Checks that the counts of voters, ballots and votes are consistent.

The "head" of a YAML document is its top-level fields, and a "part" is one of its tables.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

from generator.check.check import Check
from generator.check.check_context import CheckedRows
from generator.check.elections.quorum import BODIES
from generator.check.options import OptionError, Part, Text, column_with_role
from generator.core.language import N_, _, join_list
from generator.core.language.translate import join_texts
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.tables.row_doubts import as_note
from generator.subjects.elections.election import Candidate, Election
from generator.subjects.elections.election_file import ElectionForm, read_election
from generator.subjects.elections.majority import EVERYBODY
from generator.subjects.elections.role_rows import Row, by_role, head_of, role_names

# Two breakdowns of a round's voters: in person or by proxy, and by where they voted. Each breakdown must add
# up to the number who voted.
_VOTING_METHODS = (("self", "proxies"), ("centre", "station", "box"))
# The roles of the columns that count voters and ballots in a round of voting. A record may omit any.
ROUND_COUNTS = ("registered", "voted", "issued", "returned", "valid", "invalid")
MEETING_COUNTS = ("members", "present", "yes", "no", "abstained")
# The roles of columns that count persons or ballots.
_COUNT_ROLES = (*ROUND_COUNTS, *MEETING_COUNTS, "votes", "seats", "signers", "eligible")


@dataclass(frozen=True)
class VoteCheck(Check):
    """A check that reads the parts of a document by the roles of their columns."""

    # For each option that names a table of the document, the roles of the columns that the table must have.
    part_roles: ClassVar[Mapping[str, tuple[str, ...]]] = {}
    # The roles in ``part_roles`` whose columns need not be marked as required.
    optional_roles: ClassVar[tuple[str, ...]] = ()

    def require_columns(self, item: DisclosureItem) -> None:
        """Raise OptionError unless each named table has a suitable column for each of its ``part_roles``."""
        for option, roles in self.part_roles.items():
            part = getattr(self, option)
            for column in (column_with_role(item.parts[part], role) for role in roles if part):
                if not column.is_required and column.role not in self.optional_roles:
                    raise OptionError(
                        _("The column “{key}” must state required: true").format(key=column.name)
                    )
                if not _has_type_for_role(column):
                    raise OptionError(
                        _("The type or enum of the column “{key}” does not suit this rule").format(
                            key=column.name
                        )
                    )


def _has_type_for_role(column: Field) -> bool:
    if column.role in _COUNT_ROLES:
        return column.type == "integer"
    if column.role in ("date", "asked"):
        return column.type == "date"
    if column.role == "body":
        return bool(column.constraints.get("enum")) and set(column.constraints["enum"]) <= set(BODIES)
    return column.type == "string"


@dataclass(frozen=True)
class Ballots(VoteCheck):
    """Ballots add up: registered, voted, issued, returned, valid, votes, seats.

    Example: {rounds: 投票, seats: 职数, results: 候选人, elected: 当选}
    """

    name = "ballots"
    title = N_("Ballots agree: valid + invalid = returned, and no more returned than issued")
    mistake = N_(
        "Ballots do not agree: valid plus invalid should equal those returned; write 0 where there are none"
    )
    part_roles: ClassVar = {
        "rounds": ("round", "registered", "voted", "issued", "returned", "valid", "invalid"),
        "seats": ("round", "post", "seats"),
        "results": ("round", "post", "votes", "outcome"),
    }
    optional_roles = ROUND_COUNTS

    rounds: Part
    seats: Part
    results: Part
    elected: Text
    roll: Part = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield findings where counts of voters, ballots and votes cannot all be true."""
        for mistake in self._mistakes(rows.resource):
            # An earlier version did not read all seats and counts. What it published stays online.
            yield as_note(mistake) if rows.resource in rows.context.shown else mistake

    def _mistakes(self, resource: Resource) -> Iterator[Finding]:
        rounds = resource.parts[self.rounds]
        for row, line in by_role(rounds):
            yield from _round_findings(resource, rounds, row, line)
            yield from _voting_method_findings(resource, rounds, row, line)
        yield from _vote_findings(resource, self)
        if self.roll:
            yield from _voter_roll_findings(resource, rounds, resource.parts[self.roll])


class Ceiling(NamedTuple):
    """An upper limit for a figure in a round of voting, such as the number of valid ballots."""

    role: str
    name: str
    most: int


def ceiling_of(rounds: Table, row: Mapping[str, int], role: str = "valid") -> Ceiling | None:
    """Return a round's count of ``role`` as an upper limit, or the tightest limit known if it is omitted.

    For example, the number of returned ballots limits the number of valid ones. Return None if no limit is
    known.
    """
    wider = ROUND_COUNTS[: ROUND_COUNTS.index(role)] if row.get(role) is None else (role,)
    stated = (column for column in reversed(wider) if row.get(column) is not None)
    least = min(stated, key=row.__getitem__, default=None)
    return Ceiling(least, role_names(rounds)[least], row[least]) if least else None


def _excess(place: Place, row: Row, name: str, count: int, ceiling: Ceiling | None) -> Iterator[Finding]:
    if ceiling is not None and count > ceiling.most:
        counts = {"less": name, "less_count": count, "more": ceiling.name, "more_count": ceiling.most}
        yield Finding.of("ballots-exceed", place, round=row["round"], **counts)


def _wrong_sum(
    place: Place, row: Row, names: Mapping[str, str], roles: Sequence[str], whole: Ceiling
) -> Finding:
    """Return the finding that a row's counts of ``roles`` do not add up to the ``whole``."""
    parts = join_texts(" ＋ ", (names[role] for role in roles))
    counts = {"less_count": sum(row[role] for role in roles), "more": whole.name, "more_count": whole.most}
    return Finding.of("ballots-split", place, round=row["round"], less=parts, **counts)


def _round_findings(resource: Resource, rounds: Table, row: Row, line: int) -> Iterator[Finding]:
    names = role_names(rounds)
    # In each pair, the first count cannot exceed the second. ``holders`` are the voters who held proxies,
    # and ``most_held`` is the largest number that one of them held.
    limits = (
        ("voted", "registered"),
        ("issued", "registered"),
        ("returned", "issued"),
        ("returned", "voted"),
        ("proxies", "voted"),
        ("abstained", "voted"),
        ("holders", "proxies"),
        ("most_held", "proxies"),
    )

    def place_of(role: str) -> Place:
        return Place(resource.path, rounds.cell_lines.get(names[role], line), names[role])

    for less, wider in limits:
        more = "registered" if wider == "voted" and row["voted"] is None else wider
        if row.get(less) is not None and row.get(more) is not None:
            yield from _excess(
                place_of(less), row, names[less], row[less], Ceiling(more, names[more], row[more])
            )
    if None in (row["valid"], row["invalid"], row["returned"]):
        if stated := [role for role in ("valid", "invalid") if row[role] is not None]:
            name = join_texts(" ＋ ", (names[role] for role in stated))
            total = sum(row[role] for role in stated)
            yield from _excess(place_of(stated[0]), row, name, total, ceiling_of(rounds, row, "returned"))
    # Blank ballots are counted apart in some places, and among the valid or the spoilt ones in others.
    elif row["returned"] - row["valid"] - row["invalid"] not in (0, row.get("abstained")):
        stated = ["valid", "invalid", "abstained"] if row.get("abstained") else ["valid", "invalid"]
        yield _wrong_sum(
            place_of("valid"), row, names, stated, Ceiling("returned", names["returned"], row["returned"])
        )


def _voting_method_findings(resource: Resource, rounds: Table, row: Row, line: int) -> Iterator[Finding]:
    """Check that the counts by voting method add up to the turnout, or at most to it if one is omitted."""
    names = role_names(rounds)
    if row["voted"] is not None:
        for roles in _VOTING_METHODS:
            stated_roles = [role for role in roles if row.get(role) is not None]
            if stated_roles == ["proxies"]:
                # Too many proxy votes alone are already reported as ``ballots-exceed``.
                continue
            total = sum(row[role] for role in stated_roles)
            is_whole = len(stated_roles) == len(roles)
            if total > row["voted"] or (is_whole and total != row["voted"]):
                place = Place(resource.path, line, names[stated_roles[0]])
                yield _wrong_sum(
                    place, row, names, stated_roles, Ceiling("voted", names["voted"], row["voted"])
                )
    proxies, holders, most = (row.get(role) for role in ("proxies", "holders", "most_held"))
    if proxies is not None and holders is not None and most is not None:
        place = Place(resource.path, line, names["proxies"])
        product = join_texts(" × ", (names["holders"], names["most_held"]))
        yield from _excess(place, row, names["proxies"], proxies, Ceiling("proxies", product, holders * most))


def _vote_findings(resource: Resource, check: Ballots) -> Iterator[Finding]:
    election = read_election(resource, ElectionForm(check.rounds, check.seats, check.results, check.elected))
    results = resource.parts[check.results]
    ceilings = {
        voting.name: ceiling_of(resource.parts[check.rounds], voting.counts) for voting in election.rounds
    }
    for row, line in by_role(results):
        ceiling = ceilings.get(row["round"])
        if ceiling and row["votes"] is not None:
            yield from _candidate_vote_findings(resource, results, row, line, ceiling)
    omits_seats = resource.parts[check.seats].is_left_out
    rounds_with_seats = {name for name, _post in election.seats}
    last_stated = {post: count for (_name, post), count in election.seats.items()}
    # Seats for which nobody ran suggest that a post or a round is misspelt.
    has_unused_seats = bool(
        election.seats.keys() - {(contest.round_name, contest.post) for contest in election.races}
    )
    for race in election.races:
        # If a round does not state its number of seats, use the number that another round gives for the post.
        seats = race.seats if race.round_name in rounds_with_seats else last_stated.get(race.post)
        # Write-in candidates may be listed without a post. Unless one of them won, they take no seat.
        takes_seats = bool(race.post.written or race.winners)
        may_omit_seats = omits_seats or (race.round_name in rounds_with_seats and not has_unused_seats)
        lacks_seats = takes_seats and seats is None and not may_omit_seats
        if lacks_seats or race.round_name not in ceilings:
            place = Place(resource.path, race.candidates[0].line, role_names(results)["votes"])
            part = check.seats if lacks_seats else check.rounds
            yield Finding.of(
                "ballots-reference", place, round=race.round_name, post=race.post.written, part=part
            )
        elif seats is not None:
            yield from seat_findings(election, check, race.candidates, seats)
    if election.total_seats and election.candidates and omits_seats:
        yield from seat_findings(election, check, election.candidates, election.total_seats)


def seat_findings(
    election: Election, check: Ballots, candidates: Sequence[Candidate], seats: int
) -> Iterator[Finding]:
    """Yield findings where the candidates for ``seats`` have too many winners, or too many votes."""
    resource = election.resource
    names = role_names(resource.parts[check.results])
    post = join_list(dict.fromkeys(candidate.post.written for candidate in candidates))
    for poll in election.rounds:
        running = [candidate for candidate in candidates if candidate.round_name == poll.name]
        votes = sum(candidate.counted for candidate in running)
        ceiling = ceiling_of(resource.parts[check.rounds], poll.counts)
        if running and ceiling is not None and votes > ceiling.most * seats:
            place = Place(resource.path, running[0].line, names["votes"])
            counts = {"seats": seats, "votes": votes, "whole": ceiling.name, "valid": ceiling.most}
            yield Finding.of("ballots-ceiling", place, post=post, **counts)
    elected = sum(candidate.has_won for candidate in candidates)
    if elected > seats:
        place = Place(resource.path, candidates[0].line, names["outcome"])
        yield Finding.of("ballots-seats", place, post=post, seats=seats, elected=elected)


def _candidate_vote_findings(
    resource: Resource, results: Table, row: Row, line: int, ceiling: Ceiling
) -> Iterator[Finding]:
    """Check one candidate's votes for, votes against and abstentions against the number of ballots."""
    names = role_names(results)
    roles = ("votes", "against", "abstained")
    place = Place(resource.path, line, names["votes"])
    stated = [role for role in roles if row.get(role) is not None]
    total = sum(row[role] for role in stated)
    if ceiling.role != "valid":
        yield from _excess(place, row, join_texts(" ＋ ", (names[role] for role in stated)), total, ceiling)
    elif row["votes"] > ceiling.most:
        yield from _excess(place, row, names["votes"], row["votes"], ceiling)
    elif total > ceiling.most or (len(stated) == len(roles) and total != ceiling.most):
        yield _wrong_sum(place, row, names, stated, ceiling)


def _voter_roll_findings(resource: Resource, rounds: Table, roll: Table) -> Iterator[Finding]:
    """Check that each group's number of voters is its previous number plus additions minus removals.

    In an election by all voters, the groups must also add up to the number of registered voters.
    """
    groups = by_role(roll)
    names = role_names(roll)
    for row, line in groups:
        before, added, removed = (row.get(role) for role in ("before", "added", "removed"))
        if before is None or added is None or removed is None or before + added - removed == row["count"]:
            continue
        place = Place(resource.path, line, names["count"])
        terms = f"{names['before']} {before} ＋ {names['added']} {added} － {names['removed']} {removed}"
        message_args = {
            "target": names["count"],
            "stated": row["count"],
            "computed": before + added - removed,
        }
        yield Finding.of("sums", place, terms=terms, **message_args)
    counts = [row["count"] for row, _line in groups]
    first = next((row for row, _line in by_role(rounds)), None)
    mode = head_of(resource).get("mode") or EVERYBODY
    if first is None or mode != EVERYBODY or not counts or None in counts:
        return
    if first["registered"] not in (None, sum(counts)):
        place = Place(resource.path, groups[0][1], names["count"])
        whole = Ceiling("registered", role_names(rounds)["registered"], first["registered"])
        total = {"round": first["round"], "count": sum(counts)}
        yield _wrong_sum(place, total, {"count": _("The groups' voters")}, ["count"], whole)
