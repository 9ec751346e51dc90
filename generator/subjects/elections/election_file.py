"""Builds an ``Election`` from the tables of a record."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.subjects.elections.election import (
    CHAIR,
    Candidate,
    Election,
    Motion,
    Post,
    Race,
    Round,
)
from generator.subjects.elections.majority import ADDED_BY_VOTERS, Mode, mode_of, recall_articles
from generator.subjects.elections.role_rows import Row, dated_rows, head_of
from generator.subjects.finance.citations import split_cell


class ElectionForm(NamedTuple):
    """A schema's names for the parts of an election, and its words. A part without a name is not read.

    ``first`` names the first round; with None, every round counts as one. ``chairs`` are names for the chair.

    ``rounds``, ``seats``, ``results`` and ``recalls`` name lists of the document. ``elected`` and ``passed``
    are the outcomes of a winner and of a successful recall, and ``representatives`` is the word for a
    petition by representatives.
    """

    rounds: str = ""
    seats: str = ""
    results: str = ""
    elected: str = ""
    first: str | None = None
    chairs: Sequence[str] = ()
    recalls: str = ""
    representatives: str = ""
    passed: str = ""


@per_village
def read_election(resource: Resource, form: ElectionForm) -> Election:
    """Return the election in a record whose cells were read without errors."""
    head = head_of(resource)
    mode = head.get("mode") or ""
    rounds = tuple(_rounds(resource, form, mode))
    recalls = tuple(_motions(resource, form, mode))
    candidates = tuple(_candidates(resource, form))
    seats = {
        (row["round"], _post(resource, form, row)): row["seats"] for row, _line in _rows(resource, form.seats)
    }
    by_race: dict[tuple[str, Post], list[Candidate]] = {}
    for candidate in candidates:
        by_race.setdefault((candidate.round_name, candidate.post), []).append(candidate)
    races = tuple(Race(*key, seats.get(key), tuple(running)) for key, running in by_race.items())
    polls = (*rounds, *(motion.poll for motion in recalls))
    stated_day = head.get("date") or resource.period.start
    last_day = max((poll.day for poll in polls), default=stated_day)
    return Election(
        resource=resource,
        title=head.get("lead") or "",
        kind=head.get("kind") or "",
        mode=mode,
        reason=head.get("reason") or "",
        day=last_day,
        term_end=head.get("term_end"),
        total_seats=head.get("seats"),
        departed=tuple(split_cell(head.get("member") or "")),
        rounds=rounds,
        seats=seats,
        candidates=candidates,
        races=races,
        recalls=recalls,
    )


def _rows(resource: Resource, part: str) -> list[tuple[Row, int]]:
    return dated_rows(resource, part) if part else []


def _post(resource: Resource, form: ElectionForm, row: Row) -> Post:
    written = row.get("post") or ""
    name = CHAIR if written in form.chairs else written
    for table in resource.parts.values():
        if name in table.standard_posts:
            return Post(written, name, table.standard_post(name))
    return Post(written, name, name)


def _candidates(resource: Resource, form: ElectionForm) -> Iterator[Candidate]:
    for row, line in _rows(resource, form.results):
        yield Candidate(
            name=row.get("candidate") or "",
            post=_post(resource, form, row),
            round_name=row["round"],
            votes=row["votes"],
            outcome=row["outcome"] or "",
            has_won=row["outcome"] == form.elected,
            is_write_in=row.get("nominated") == ADDED_BY_VOTERS,
            line=line,
            sex=row.get("sex") or "",
        )


def _rounds(resource: Resource, form: ElectionForm, mode: str) -> Iterator[Round]:
    articles = mode_of(resource.village.kind, mode) or Mode((), (), ())
    for row, line in _rows(resource, form.rounds):
        yield _round(row, line, articles, is_first=form.first in (None, row["round"]))


def _round(row: Row, line: int, articles: Mode, *, is_first: bool) -> Round:
    counts = {role: count for role, count in row.items() if isinstance(count, int)}
    return Round(
        name=row.get("round") or "",
        is_first=is_first,
        day=row["date"],
        stated_day=row["day"],
        counts=counts,
        turnout_articles=articles.turnout if is_first else (),
        majority_articles=articles.elected if is_first else articles.again,
        line=line,
    )


def _motions(resource: Resource, form: ElectionForm, mode: str) -> Iterator[Motion]:
    for row, line in _rows(resource, form.recalls):
        articles = recall_articles(
            resource.village.kind, mode, by_representatives=row["by"] == form.representatives
        )
        yield Motion(
            name=row.get("candidate") or "",
            post=_post(resource, form, row),
            petitioners=row["by"],
            petition_day=row["asked"],
            signers=row["signers"],
            eligible=row["eligible"],
            petition_articles=articles["signed"],
            poll=_round(row, line, Mode(articles["turnout"], articles["passed"], ()), is_first=True),
            yes=row["yes"],
            outcome=row["outcome"],
            has_passed=row["outcome"] == form.passed,
        )
