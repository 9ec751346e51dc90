"""Finds the columns of a table by polling station that may not be a candidate's.

A *count* is a column of ballots or voters, such as the total, that could be mistaken for a candidate.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import Enum, auto
from itertools import combinations, pairwise
from typing import NamedTuple

from generator.read.documents.elections.summary_rows import resembles_voters
from generator.read.documents.elections.tally_labels import (
    LabelKind,
    is_mere_words,
    label_kind,
    may_name_person,
)

# Ballots are divided in few ways, such as by machine, by hand and by post.
_MOST_PARTS = 3
# Each further column multiplies the number of sums to try.
_MOST_COLUMNS = 16
_MOST_UNUSED = 4
# At most one ballot in this many is blank, spoilt or not returned.
_UNUSED_PART = 6


class HeadingKind(Enum):
    """What a column's heading says about its figures."""

    UNKNOWN = auto()
    CANDIDATE = auto()  # the heading states a result
    UNUSED = auto()  # ballots that are for nobody, such as blank ones
    WHOLE = auto()  # a total, or a count of ballots or voters


class StationFigures(NamedTuple):
    """A column's heading, and its figure for each station."""

    heading: str
    kind: HeadingKind
    counts: tuple[int, ...]


def doubtful_columns(columns: Sequence[StationFigures], stations: Sequence[str]) -> Sequence[StationFigures]:
    """Return the columns that could be either a candidate's or a count."""
    return _counts_by_figures(columns, stations) or list(_doubtful_headings(columns))


def _doubtful_headings(columns: Sequence[StationFigures]) -> Iterator[StationFigures]:
    """Yield the candidates whose headings are not names, and the counts whose headings have a name."""
    people = [column for column in columns if column.kind in (HeadingKind.UNKNOWN, HeadingKind.CANDIDATE)]
    names = [column.heading for column in people]
    votes = [sum(column.counts) for column in people]
    for index, column in enumerate(people):
        if column.kind is HeadingKind.CANDIDATE:
            continue
        is_count = resembles_voters(index, names, votes) or _resembles_ballots(column, people)
        if is_count or is_mere_words(column.heading, names):
            yield column
    yield from (column for column in columns if column not in people and may_name_person(column.heading))


def _resembles_ballots(column: StationFigures, people: Sequence[StationFigures]) -> bool:
    """Return whether a column that is not headed by a name just exceeds all other votes at every station."""
    others = [other for other in people if other is not column]
    if len(others) < 2 or len(column.counts) < 2:
        return False
    pairs = zip(column.counts, _sum(others), strict=True)
    is_just_above = all(0 <= _UNUSED_PART * (ballots - votes) <= ballots for ballots, votes in pairs)
    return is_just_above and any(column.counts) and label_kind(column.heading) is not LabelKind.NAME


def _counts_by_figures(
    columns: Sequence[StationFigures], stations: Sequence[str]
) -> Sequence[StationFigures]:
    """Return unknown columns that number the rows, or that the other columns' sums show to be counts."""
    unknown = [figures for figures in columns if figures.kind is HeadingKind.UNKNOWN and any(figures.counts)]
    for column in unknown:
        # A minor candidate may well get one vote and then two, but is not listed first.
        is_numbering = _is_numbering(column.counts, stations) and (len(stations) > 3 or column is columns[0])
        if is_numbering and label_kind(column.heading) is not LabelKind.NAME:
            return [column]
    people = [figures for figures in columns if figures.kind in (HeadingKind.UNKNOWN, HeadingKind.CANDIDATE)]
    unused = [figures for figures in columns if figures.kind is HeadingKind.UNUSED][:_MOST_UNUSED]
    wholes = {figures.counts for figures in columns if figures.kind is HeadingKind.WHOLE}
    if not wholes.isdisjoint(_possible_sums(people, unused)):
        return []
    most_parts = _MOST_PARTS if len(stations) > 1 and len(unknown) <= _MOST_COLUMNS else 1
    for size in range(1, most_parts + 1):
        # Counts usually follow the candidates.
        for group in combinations(reversed(unknown), size):
            others = [figures for figures in people if figures not in group]
            if not {_sum(group), *wholes}.isdisjoint(_possible_sums(others, unused)):
                return group[::-1]
    return []


def _is_numbering(counts: Sequence[int], stations: Sequence[str]) -> bool:
    """Return whether figures rise by one. If stations have several rows, each station may start at 1."""
    has_repeats = len(set(stations)) < len(stations)
    steps = [(before, after) for before, after in pairwise(counts) if not (has_repeats and after == 1)]
    return bool(steps) and all(counts) and all(after == before + 1 for before, after in steps)


def _possible_sums(
    people: Sequence[StationFigures], unused: Sequence[StationFigures]
) -> Iterator[tuple[int, ...]]:
    """Yield each station's votes, with and without each kind of unused ballots. A sum needs two columns."""
    for size in range(len(unused) + 1):
        for further in combinations(unused, size):
            if people and len(people) + size > 1:
                yield _sum([*people, *further])


def _sum(columns: Sequence[StationFigures]) -> tuple[int, ...]:
    return tuple(map(sum, zip(*(column.counts for column in columns), strict=True)))
