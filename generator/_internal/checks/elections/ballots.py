"""Checks that the counts of voters, ballots and votes are consistent.

The "head" of a YAML document is its top-level fields, and a "part" is one of its tables. A ``Race`` is a
round of voting and a post.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, ClassVar

from generator._internal.checks.check import Check
from generator._internal.checks.check_context import Rows
from generator._internal.checks.elections.quorum import BODIES, EVERYBODY
from generator._internal.checks.options import OptionError, Part, Text, column_with_role
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import DisclosureItem, Field
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table

Row = dict[str, Any]
Race = tuple[str, str]

# Ways to vote in a round; each group must add up to the number who voted.
_VOTING_METHODS = (("self", "proxies"), ("centre", "station", "box"))
# The roles of columns that count persons or ballots.
_ELECTION_COUNT_ROLES = ("registered", "voted", "issued", "returned", "valid", "invalid", "votes", "seats")
_MEETING_COUNT_ROLES = ("members", "present", "yes", "no", "abstained", "signers", "eligible")


def by_role(table: Table) -> list[tuple[Row, int]]:
    """Return each row keyed by the role of its columns, with its line."""
    roles = {field.role: table.column(field.name) for field in table.schema.fields if field.role}
    rows = zip(*roles.values(), strict=True) if roles else [()] * len(table)
    return [
        (dict(zip(roles, cells, strict=True)), line) for cells, line in zip(rows, table.lines, strict=True)
    ]


def role_names(table: Table) -> dict[str, str]:
    """Return the name of the column that plays each role."""
    return {field.role: field.name for field in table.schema.fields if field.role}


def head_of(resource: Resource) -> Row:
    """Return the head of a document keyed by role; a role that no column plays is absent."""
    return next((row for row, _line in by_role(resource.table)), {})


@dataclass(frozen=True)
class VoteCheck(Check):
    """A check that reads the parts of a document by the roles of their columns."""

    # The roles that the part named by each option must have, in required columns.
    part_roles: ClassVar[Mapping[str, tuple[str, ...]]] = {}

    def require_columns(self, item: DisclosureItem) -> None:
        """Require the ``part_roles`` in each part that the check names."""
        for option, roles in self.part_roles.items():
            part = getattr(self, option)
            for column in (column_with_role(item.parts[part], role) for role in roles if part):
                if not column.is_required:
                    raise OptionError(_("「{key}」这一列要写明 required: true").format(key=column.name))
                if not _has_type_for_role(column):
                    raise OptionError(
                        _("「{key}」这一列的 type 或 enum 不合这条规则").format(key=column.name)
                    )


def _has_type_for_role(column: Field) -> bool:
    if column.role in (*_ELECTION_COUNT_ROLES, *_MEETING_COUNT_ROLES):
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
    title = N_("票数相符：有效票 ＋ 废票 ＝ 收回选票，收回不多于发出")
    mistake = N_("票数合不上：有效票加废票应等于收回的选票，没有的写 0")
    part_roles: ClassVar = {
        "rounds": ("round", "registered", "voted", "issued", "returned", "valid", "invalid"),
        "seats": ("round", "post", "seats"),
        "results": ("round", "post", "votes", "outcome"),
    }

    rounds: Part
    seats: Part
    results: Part
    elected: Text
    roll: Part = ""

    def check(self, rows: Rows) -> Iterator[Finding]:
        """Yield findings where counts of voters, ballots and votes cannot all be true."""
        resource, rounds = rows.resource, rows.resource.parts[self.rounds]
        valid: dict[str, int] = {}
        for row, line in by_role(rounds):
            valid[row["round"]] = row["valid"]
            yield from _round_findings(resource, rounds, row, line)
            yield from _voting_method_findings(resource, rounds, row, line)
        yield from _vote_findings(resource, self, valid)
        if self.roll:
            yield from _voter_roll_findings(resource, rounds, resource.parts[self.roll])


def _round_findings(resource: Resource, rounds: Table, row: Row, line: int) -> Iterator[Finding]:
    names = role_names(rounds)
    limits = (
        ("voted", "registered"),
        ("issued", "registered"),
        ("returned", "issued"),
        ("returned", "voted"),
        ("proxies", "voted"),
        ("holders", "proxies"),
        ("most_held", "proxies"),
    )
    for less, more in limits:
        part, whole = row.get(less), row.get(more)
        if part is not None and whole is not None and part > whole:
            place = Place(resource.path, line, names[less])
            message_args = {"less": names[less], "less_count": part, "more": names[more], "more_count": whole}
            yield Finding.of("ballots-exceed", place, round=row["round"], **message_args)
    if row["valid"] + row["invalid"] != row["returned"]:
        place = Place(resource.path, line, names["valid"])
        counts = {key: row[key] for key in ("round", "valid", "invalid", "returned")}
        yield Finding.of("ballots-split", place, **counts)


def _voting_method_findings(resource: Resource, rounds: Table, row: Row, line: int) -> Iterator[Finding]:
    """Check each way to vote; a sum that lacks a part can still be too large."""
    names = role_names(rounds)
    for roles in _VOTING_METHODS:
        stated_roles = [role for role in roles if row.get(role) is not None]
        if stated_roles == ["proxies"]:
            continue  # ballots-exceed has reported it
        total = sum(row[role] for role in stated_roles)
        is_whole = len(stated_roles) == len(roles)
        if total > row["voted"] or (is_whole and total != row["voted"]):
            place = Place(resource.path, line, names[stated_roles[0]])
            message_args = {
                "names": "、".join(names[role] for role in stated_roles),
                "sum": total,
                "voted": row["voted"],
            }
            yield Finding.of("ballots-channels", place, round=row["round"], **message_args)
    proxies, holders, most = (row.get(role) for role in ("proxies", "holders", "most_held"))
    if proxies is not None and holders is not None and most is not None and proxies > holders * most:
        place = Place(resource.path, line, names["proxies"])
        message_args = {"proxies": proxies, "holders": holders, "most": most}
        yield Finding.of("ballots-proxies", place, round=row["round"], **message_args)


def _vote_findings(resource: Resource, check: Ballots, valid: Mapping[str, int]) -> Iterator[Finding]:
    results = resource.parts[check.results]
    names = role_names(results)
    seats = {(row["round"], row["post"]): row["seats"] for row, _line in by_role(resource.parts[check.seats])}
    votes: dict[Race, int] = {}
    elected: dict[Race, int] = {}
    lines: dict[Race, int] = {}
    for row, line in by_role(results):
        race = (row["round"], row["post"])
        lines.setdefault(race, line)
        votes[race] = votes.get(race, 0) + row["votes"]
        elected[race] = elected.get(race, 0) + (row["outcome"] == check.elected)
        if row["round"] in valid:
            yield from _candidate_vote_findings(resource, results, row, line, valid[row["round"]])
    for race, line in lines.items():
        place = Place(resource.path, line, names["votes"])
        if race not in seats or race[0] not in valid:
            part = check.seats if race not in seats else check.rounds
            yield Finding.of("ballots-reference", place, round=race[0], post=race[1], part=part)
            continue
        message_args = {"post": race[1], "seats": seats[race], "votes": votes[race], "valid": valid[race[0]]}
        if votes[race] > valid[race[0]] * seats[race]:
            yield Finding.of("ballots-ceiling", place, **message_args)
        if elected[race] > seats[race]:
            place = Place(resource.path, line, names["outcome"])
            yield Finding.of("ballots-seats", place, elected=elected[race], **message_args)


def _candidate_vote_findings(
    resource: Resource, results: Table, row: Row, line: int, valid: int
) -> Iterator[Finding]:
    """Check the votes for one candidate, and those against and withheld where they were counted too."""
    place = Place(resource.path, line, role_names(results)["votes"])
    if row["votes"] > valid:
        yield Finding.of("ballots-votes", place, votes=row["votes"], valid=valid)
        return
    counted = [row.get(role) for role in ("against", "abstained")]
    total = row["votes"] + sum(count for count in counted if count is not None)
    if total > valid or (None not in counted and total != valid):
        yield Finding.of("ballots-answers", place, sum=total, valid=valid)


def _voter_roll_findings(resource: Resource, rounds: Table, roll: Table) -> Iterator[Finding]:
    """Check each group's roll against the last one, and their sum where all voters elect."""
    groups, names = by_role(roll), role_names(roll)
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
    if sum(counts) != first["registered"]:
        place = Place(resource.path, groups[0][1], names["count"])
        message_args = {"sum": sum(counts), "registered": first["registered"], "round": first["round"]}
        yield Finding.of("ballots-roll", place, **message_args)
