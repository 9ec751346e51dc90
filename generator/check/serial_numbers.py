"""Finds the gaps in serial numbers, such as those of vouchers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.subjects.finance.balances import Series

_NUMBER = re.compile(r"(?P<head>.*?)(?P<number>[0-9]{1,9})", re.DOTALL)
# For each series, whose last part is the prefix, the first cell and row of each number.
_Numbers = dict[Series, dict[int, tuple[str, int]]]


class Serial(NamedTuple):
    """A number, its cell, and the index of its row."""

    number: int
    text: str
    row: int


class Gap(NamedTuple):
    """Two numbers of a series between which all others are missing."""

    series: Series
    before: Serial
    after: Serial

    def includes(self, other: Gap) -> bool:
        """Return whether ``other`` is this gap or a part of it."""
        return self.series == other.series and self.before.number <= other.before.number < self.after.number


@dataclass(frozen=True)
class SharedSeries:
    """A column whose numbers run through several files. It is hashable, so that its gaps can be cached."""

    column: str
    by: tuple[str, ...]

    def __call__(self, files: Iterable[Resource]) -> list[Gap]:
        """Return the gaps that none of ``files`` fills."""
        joined: _Numbers = {}
        for file in files:
            file_numbers = serial_numbers(file.table, self.column, self.by, range(len(file.table)))
            for series, numbers in file_numbers.items():
                joined.setdefault(series, {}).update(numbers)
        return gaps_in(joined)


def serial_numbers(table: Table, name: str, by: Sequence[str], rows: Iterable[int]) -> _Numbers:
    """Return the numbers in a column. Each prefix and each combination of ``by`` is a separate series."""
    series: _Numbers = {}
    keys = table.keys(by)
    column = table.column(name)
    for row in rows:
        cell = column[row]
        numbered = None if cell is None else _numbered(str(cell))
        if numbered is not None:
            prefix, number = numbered
            series.setdefault((*keys[row], prefix), {}).setdefault(number, (cell, row))
    return series


def gaps_in(series: _Numbers) -> list[Gap]:
    """Return the gaps of each series in ascending order."""
    shared: dict[Series, list[int]] = {}
    for key, numbers in series.items():
        shared.setdefault(key[:-1], []).extend(numbers)
    # Several prefixes may share one sequence: 银收1, 银付2, 银收3 (receipt 1, payment 2, receipt 3).
    whole = {
        key
        for key, numbers in shared.items()
        # No number is repeated, and none is missing between the smallest and the largest.
        if len(numbers) == len(set(numbers)) == max(numbers) - min(numbers) + 1
    }
    return [
        Gap(key, Serial(before, *numbers[before]), Serial(after, *numbers[after]))
        for key, numbers in series.items()
        if key[:-1] not in whole
        for before, after in pairwise(sorted(numbers))
        if after - before > 1
    ]


# The result is cached, because the same voucher numbers occur in every village.
@lru_cache(maxsize=4_096)
def _numbered(cell: str) -> tuple[str, int] | None:
    """Split a cell into its prefix and its trailing number; None if it does not end with a digit."""
    match = _NUMBER.fullmatch(cell)
    return None if match is None else (match["head"], int(match["number"]))
