"""Checks an election's candidates and winners, its committees, and the dates of its announcements."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date

from generator._internal.checks.check_context import CheckContext, cited
from generator._internal.checks.check_options import PART, TEXT, TEXTS, CheckDefinition
from generator._internal.checks.elections.ballots import Race, Row, by_role, head_of, role_names
from generator._internal.checks.elections.election_articles import (
    Options,
    Rows,
    basis_of,
    in_force,
    result_place,
)
from generator._internal.checks.elections.members import asked_number
from generator._internal.checks.elections.quorum import ADDED_BY_VOTERS, RESIDENTS_REPRESENTATIVES
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource


def contest(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield warnings where the record does not show that candidates and winners meet the statutes."""
    rounds = by_role(resource.parts[options["rounds"]])
    if not rounds:
        return
    day = rounds[0][0]["date"]
    rows = by_role(resource.parts[options["results"]])
    races: dict[Race, list[tuple[Row, int]]] = {}
    for row, line in rows:
        races.setdefault((row["round"], row["post"]), []).append((row, line))
    yield from _candidates(resource, options, context, (rows, day))
    for race, entries in races.items():
        names = [row["round"] for row, _line in rounds]
        later = names[names.index(race[0]) + 1 :] if race[0] in names else []
        again = {row["candidate"] for name in later for row, _line in races.get((name, race[1]), ())}
        yield from _order(resource, options, context, (race, entries, day, again))
    yield from _runoff(resource, options, context, (races, rounds))
    yield from committees(resource, options, context, (rows, day))
    yield from ways(resource, options, context, rounds)


CONTEST_CHECK = CheckDefinition(
    "contest",
    contest,
    title=N_("候选人多于名额，得票多的当选，有妇女成员，另行选举合规"),
    mistake=N_("候选人不多于名额，或得票多的没有写当选"),
    options={
        "rounds": PART,
        "seats": PART,
        "results": PART,
        "committee": PART,
        "without": TEXTS,
        "first": TEXT,
        "elected": TEXT,
        "whole": TEXT,
        "woman": TEXT,
        "relative": TEXT,
    },
    needs=("rounds", "seats", "results", "first", "elected", "whole", "woman"),
    rests_on="ballots",
    part_roles={
        "rounds": ("round", "date"),
        "seats": ("round", "post", "seats"),
        "results": ("round", "post", "candidate", "votes", "outcome"),
        "committee": ("member",),
    },
)


def _candidates(
    resource: Resource, options: Options, context: CheckContext, found: tuple[Rows, date]
) -> Iterator[Finding]:
    """Check 差额: more candidates than seats over all posts, unless the election has no nominations."""
    rows, day = found
    head = head_of(resource)
    if head.get("nomination") in options.get("without", ()):
        return
    stood = [(row, line) for row, line in rows if row["round"] == options["first"]]
    named = [row for row, _line in stood if row.get("nominated") != ADDED_BY_VOTERS]
    seats = sum(
        row["seats"]
        for row, _line in by_role(resource.parts[options["seats"]])
        if row["round"] == options["first"]
    )
    if not named or not seats or len(named) > seats:
        return
    for article in in_force(context, "candidates", resource, day):
        place = result_place(resource, options, stood[0][1], "candidate")
        facts = {"candidates": len(named), "seats": seats, "basis": cited(article.citation)}
        yield Finding.of("candidates-few", place, **facts)


def _order(
    resource: Resource,
    options: Options,
    context: CheckContext,
    found: tuple[Race, Rows, date, set[str]],
) -> Iterator[Finding]:
    """Check that winners have the most votes, and that a candidate tied with the last winner runs again."""
    race, entries, day, again = found
    won = [row["votes"] for row, _line in entries if row["outcome"] == options["elected"]]
    if not won:
        return
    for row, line in entries:
        if row["outcome"] == options["elected"] or row["votes"] < min(won):
            continue
        place = result_place(resource, options, line, "votes")
        facts = {"post": race[1], "votes": row["votes"], "least": min(won)}
        if row["votes"] > min(won):
            yield Finding.of("elected-not-top", place, **facts)
        elif row["candidate"] not in again:
            basis = basis_of(context, "tie", resource, day)
            yield Finding.of("elected-tie", place, basis=basis, **facts)


def _runoff(
    resource: Resource, options: Options, context: CheckContext, found: tuple[Mapping[Race, Rows], Rows]
) -> Iterator[Finding]:
    """Check 另行选举: the unelected candidates with the most votes run, within the province's time limit."""
    races, rounds = found
    first, days = options["first"], {row["round"]: row["date"] for row, _line in rounds}
    won = {
        (post, row["candidate"])
        for (_name, post), entries in races.items()
        for row, _line in entries
        if row["outcome"] == options["elected"]
    }
    for (name, post), entries in races.items():
        before = races.get((first, post))
        if name == first or before is None or name not in days:
            continue
        running = {row["candidate"] for row, _line in entries}
        lost = {row["candidate"]: row["votes"] for row, _l in before if row["outcome"] != options["elected"]}
        least = min((lost[candidate] for candidate in running if candidate in lost), default=None)
        passed_over = [
            candidate
            for candidate, votes in lost.items()
            if least is not None
            and votes > least
            and candidate not in running
            and (post, candidate) not in won
        ]
        strangers = [line for row, line in entries if row["candidate"] not in lost]
        if passed_over or strangers:
            line = strangers[0] if strangers else entries[0][1]
            place = result_place(resource, options, line, "candidate")
            basis = basis_of(context, "again", resource, days[name])
            yield Finding.of("runoff-candidates", place, post=post, basis=basis)
    yield from _runoff_in_time(resource, options, context, rounds)


def _runoff_in_time(
    resource: Resource, options: Options, context: CheckContext, rounds: Rows
) -> Iterator[Finding]:
    start = next((row["date"] for row, _line in rounds if row["round"] == options["first"]), None)
    for row, line in rounds:
        if start is None or row["round"] == options["first"]:
            continue
        for article in in_force(context, "again_days", resource, start):
            most, days = article.number("most_days"), (row["date"] - start).days
            if days > most:
                place = Place(resource.path, line, role_names(resource.parts[options["rounds"]])["date"])
                facts = {"first": options["first"], "second": row["round"], "days": days, "most": most}
                yield Finding.of("gap-long", place, basis=article.citation, **facts)


def committees(
    resource: Resource, options: Options, context: CheckContext, found: tuple[Rows, date]
) -> Iterator[Finding]:
    """Yield warnings about the committee elected and the committee that held the election."""
    yield from _body(resource, options, context, found)
    yield from _exits(resource, options, context, found)


def _body(
    resource: Resource, options: Options, context: CheckContext, found: tuple[Rows, date]
) -> Iterator[Finding]:
    """Check that a fully elected committee includes a woman and has the statutory minimum size."""
    rows, day = found
    head = head_of(resource)
    won = [(row, line) for row, line in rows if row["outcome"] == options["elected"]]
    if head.get("kind") != options["whole"] or not won:
        return
    place = result_place(resource, options, won[0][1], "outcome")
    for article in in_force(context, "size", resource, day) if head.get("seats") is not None else ():
        if len(won) < article.number("least"):
            asked = asked_number(article.number("least"), 0, _("人"))
            facts = {"part": options["elected"], "size": len(won), "unit": _("人")}
            yield Finding.of("members-number", place, asked=asked, basis=cited(article.citation), **facts)
    sexes = [row.get("sex") for row, _line in won]
    if None in sexes or options["woman"] in sexes:
        return
    for article in in_force(context, "women", resource, day):
        facts = {"part": options["elected"], "size": len(won), "held": 0, "words": options["woman"]}
        basis = cited(article.citation)
        yield Finding.of("members-include", place, asked=_("至少 1 人"), basis=basis, **facts)


def ways(resource: Resource, options: Options, context: CheckContext, rounds: Rows) -> Iterator[Finding]:
    """Yield warnings for proxies of representatives, late results, and unexplained late elections."""
    head, names = head_of(resource), role_names(resource.table)
    part_names = role_names(resource.parts[options["rounds"]])
    if head.get("mode") == RESIDENTS_REPRESENTATIVES:
        for row, line in rounds:
            for article in in_force(context, "no_proxies", resource, row["date"]):
                if row.get("proxies"):
                    value = f"{part_names['proxies']} {row['proxies']}"
                    place = Place(resource.path, line, part_names["proxies"])
                    yield Finding.of("forbidden", place, value=value, basis=cited(article.citation))
    announced = head.get("told")
    voted = [row["date"] for row, _line in rounds if announced is not None and row["date"] <= announced]
    if voted and max(voted) < announced:
        for article in in_force(context, "result", resource, max(voted)):
            place = Place(resource.path, resource.table.line_of(0, names["told"]), names["told"])
            facts = {"voted": max(voted), "told": announced, "basis": cited(article.citation)}
            yield Finding.of("result-late", place, **facts)
    end, day = head.get("term_before"), rounds[0][0]["date"]
    if end is not None and day > end and head.get("extended") is None:
        for article in in_force(context, "term", resource, day):
            place = Place(resource.path, resource.table.line_of(0, names["term_before"]), names["extended"])
            facts = {"reason": _("选举晚于{column} {end}").format(column=names["term_before"], end=end)}
            basis = cited(article.citation)
            yield Finding.of("required-when", place, column=names["extended"], basis=basis, **facts)


def _exits(
    resource: Resource, options: Options, context: CheckContext, found: tuple[Rows, date]
) -> Iterator[Finding]:
    """Check that candidates left the election committee by the day on which the list was announced."""
    rows, day = found
    if "committee" not in options:
        return
    part = resource.parts[options["committee"]]
    names = role_names(part)
    running = {row["candidate"] for row, _line in rows if row.get("nominated") != ADDED_BY_VOTERS}
    listed = head_of(resource).get("listed")
    for row, line in by_role(part):
        concerned = row["member"] in running or row.get("relative") == options.get("relative", "")
        if not concerned or (row.get("left") is not None and (listed is None or row["left"] <= listed)):
            continue
        for article in in_force(context, "exit", resource, day):
            place = Place(resource.path, line, names["left"])
            yield Finding.of("committee-exit", place, basis=cited(article.citation))
