"""Questions a candidate who may be a count: by the label, the position, or the sums of the other rows.

A *count* is a figure that is not a candidate's votes. For example, a row with 500 below candidates with 300
and 200 may be their total. A row with 100 may be the *margin*, by which the first leads the second.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, leaves, main_list
from generator.read.documents.elections.count_rows import (
    cell_of,
    count_question,
    describes_person,
    has_result,
)
from generator.read.documents.elections.tally_labels import LabelKind, is_mere_words, label_kind
from generator.read.documents.list_entries import COUNT
from generator.read.tables.posts import ELECTED

_Parts = Mapping[str, TableSchema]
_Lists = Mapping[str, Sequence[KeyedRow]]


class _Race(NamedTuple):
    """The candidates for one post in one round, and the numbers that the record states for that round."""

    names: list[str]
    votes: list[int]
    has_winner: bool
    ballots: list[int]  # the counts of those who voted
    limits: list[int]  # the same, and the counts of those who could have voted


def summary_doubts(top: KeyedRow, lists: _Lists, parts: _Parts) -> Iterator[YamlProblem]:
    """Ask about each row that may be a count, unless the record gives it a result or mentions its name."""
    main = main_list(parts)
    schema = parts[main]
    stated = " ".join(leaves(top.cells))
    everybody = [cell_of(row, "candidate", schema) for row in lists[main]]
    by_race = defaultdict(list)
    for row in lists[main]:
        if COUNT.fullmatch(cell_of(row, "votes", schema)):
            by_race[cell_of(row, "round", schema), cell_of(row, "post", schema)].append(row)
    for rows in by_race.values():
        race = _race_of(rows, lists, parts)
        summaries = set(_summaries(race.votes, race.ballots))
        for index, row in enumerate(rows):
            name = race.names[index]
            if name in stated or has_result(row, schema):
                continue
            is_bare = not describes_person(row, schema)
            codes = {code for position, code in summaries if position == index and is_bare}
            if codes and label_kind(name) is LabelKind.NAME:
                # The equation holds by chance.
                codes = set()
            if "candidate-or-margin" in codes:
                yield YamlProblem("candidate-or-margin", row.line)
            elif codes or is_mere_words(name, everybody) or (is_bare and _stands_out(index, race)):
                yield count_question(row, name)


def _race_of(rows: Sequence[KeyedRow], lists: _Lists, parts: _Parts) -> _Race:
    schema = parts[main_list(parts)]
    voting_round = cell_of(rows[0], "round", schema)
    ballots = _ballot_counts(voting_round, lists, parts, ("voted", "returned", "valid"))
    return _Race(
        names=[cell_of(row, "candidate", schema) for row in rows],
        votes=[int(cell_of(row, "votes", schema)) for row in rows],
        has_winner=any(cell_of(row, "outcome", schema).startswith(ELECTED) for row in rows),
        ballots=ballots,
        limits=ballots + _ballot_counts(voting_round, lists, parts, ("registered", "issued")),
    )


def _stands_out(index: int, race: _Race) -> bool:
    """Return whether a row is as large as a count of voters, or has the most votes although another won."""
    figure = race.votes[index]
    if any(limit < figure for limit in race.limits):
        # The checks report that there are more votes than voters, which says more about a mistyped figure.
        return False
    if resembles_voters(index, race.names, race.votes):
        return True
    others = [*race.votes[:index], *race.votes[index + 1 :]]
    if not race.has_winner or not 0 < max(others) < figure:
        return False
    return index == len(others) or label_kind(race.names[index]) is not LabelKind.NAME


def resembles_voters(index: int, names: Sequence[str], votes: Sequence[int]) -> bool:
    """Return whether the last figure could be the voters of those above, and only its label is not a name.

    More than half of the voters must vote, so they number at most twice the votes.
    """
    if index < 2 or index != len(votes) - 1:
        return False
    cast = sum(votes[:index])
    if not 0 < cast <= votes[index] <= 2 * cast:
        return False
    are_names = [label_kind(name) is LabelKind.NAME for name in names]
    return all(are_names[:index]) and not are_names[index]


def _summaries(votes: Sequence[int], ballots: Sequence[int]) -> Iterator[tuple[int, str]]:
    """Yield the index and the finding's code of each figure that sums up the others.

    One equation can hold by chance, so a second sign is needed: the ballots suffice only without the row, or
    the row breaks the ranking of those above it.
    """
    if len(votes) < 3:
        return
    whole = sum(votes)
    if 2 * votes[0] == whole and votes[0] in ballots:
        yield 0, "candidate-or-count"
    last = votes[-1]
    is_sum_or_margin = 2 * last == whole or last == _lead(votes[:-1])
    if last and whole - last in ballots and not is_sum_or_margin:
        # The rows above have used up the ballots, so the last row may count the blank or spoilt ones.
        yield len(votes) - 1, "candidate-or-count"
    # ``first`` and ``second`` are the two highest figures so far, and ``above`` is the sum of all so far.
    second, first = sorted(votes[:2])
    above = first + second
    is_ranked = votes[0] >= votes[1]
    for index, figure in enumerate(votes[2:], 2):
        is_surplus = any(above <= count < above + figure for count in ballots)
        is_higher = figure > votes[index - 1]
        if is_surplus or (is_ranked and is_higher):
            if figure == above and second:
                yield index, "candidate-or-count"
            elif figure == first - second:
                yield index, "candidate-or-margin"
        second, first = sorted((first, second, figure))[1:]
        above += figure
        is_ranked = is_ranked and not is_higher


def _lead(votes: Sequence[int]) -> int:
    second, first = sorted(votes)[-2:]
    return first - second


def _ballot_counts(voting_round: str, lists: _Lists, parts: _Parts, roles: Sequence[str]) -> list[int]:
    """Return the numbers of voters or ballots with ``roles`` that the record states for a round."""
    cells: list[str] = []
    for name, rows in lists.items():
        schema = parts[name]
        if not schema.short.in_head:
            continue
        for row in rows:
            if cell_of(row, "round", schema) == voting_round:
                cells += (cell_of(row, role, schema) for role in roles)
    return [int(cell) for cell in cells if COUNT.fullmatch(cell)]
