"""Questions a candidate whose votes are the total of the others, the winner's lead, or unused ballots."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, leaves, main_list
from generator.read.documents.elections.count_rows import cell_of, describes_person
from generator.read.documents.list_entries import COUNT

_Parts = Mapping[str, TableSchema]
_Lists = Mapping[str, Sequence[KeyedRow]]


def summary_doubts(top: KeyedRow, lists: _Lists, parts: _Parts) -> Iterator[YamlProblem]:
    """Yield a problem for each such row, unless the record gives it a result or mentions its name."""
    main = main_list(parts)
    schema = parts[main]
    stated = " ".join(leaves(top.cells))
    races = defaultdict(list)
    for row in lists[main]:
        if COUNT.fullmatch(cell_of(row, "votes", schema)):
            races[cell_of(row, "round", schema), cell_of(row, "post", schema)].append(row)
    for (voting_round, _post), rows in races.items():
        votes = [int(cell_of(row, "votes", schema)) for row in rows]
        for index, code in _summaries(votes, _ballot_counts(voting_round, lists, parts)):
            row = rows[index]
            if cell_of(row, "candidate", schema) not in stated and not describes_person(row, schema):
                yield YamlProblem(code, row.line)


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
    if (
        votes[-1]
        and whole - votes[-1] in ballots
        and 2 * votes[-1] != whole
        and votes[-1] != _lead(votes[:-1])
    ):
        # The rows above have used up the ballots, so the last row may count the blank or spoilt ones.
        yield len(votes) - 1, "candidate-or-count"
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


def _ballot_counts(voting_round: str, lists: _Lists, parts: _Parts) -> list[int]:
    """Return the numbers of voters, returned ballots and valid ballots that the record states for a round."""
    cells = (
        cell_of(row, role, parts[name])
        for name, rows in lists.items()
        if parts[name].short.in_head
        for row in rows
        if cell_of(row, "round", parts[name]) == voting_round
        for role in ("voted", "returned", "valid")
    )
    return [int(cell) for cell in cells if COUNT.fullmatch(cell)]
