"""Tells which rows of a table's new version are rows of its old one, by what they say."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence

Cells = tuple[str, ...]
# How many rows between the same neighbours are compared with each other; keeps the work linear.
_REACH = 20


def matched_rows(
    old: Sequence[Cells], new: Sequence[Cells], name: int | None, telling: Sequence[int]
) -> dict[int, int]:
    """Return the old index of each new row that the old version has, changed or not.

    ``name`` is the column that says who or what a row is about; ``telling`` are the columns in which two
    different rows seldom agree.
    """
    pairs: dict[int, int] = {}
    columns = range(len(new[0]) if new else 0)
    _pair_equal(old, new, columns, pairs)
    if name is not None:
        for changed in columns:
            if changed != name:
                _pair_equal(old, new, [column for column in columns if column != changed], pairs)
    _pair_in_place(old, new, telling, pairs)
    if name is not None:
        _pair_equal(old, new, [name], pairs)
    return pairs


def _pair_equal(
    old: Sequence[Cells], new: Sequence[Cells], columns: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair the rows left over that agree in ``columns``; equal rows are taken in their order."""
    taken = set(pairs.values())
    waiting: dict[Cells, deque[int]] = {}
    for index, row in enumerate(old):
        if index not in taken:
            waiting.setdefault(tuple(row[column] for column in columns), deque()).append(index)
    for index, row in enumerate(new):
        if index not in pairs and (equal := waiting.get(tuple(row[column] for column in columns))):
            pairs[index] = equal.popleft()


def _pair_in_place(
    old: Sequence[Cells], new: Sequence[Cells], telling: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair the rows left over that follow the same row and agree in at least half of what tells."""
    taken = set(pairs.values())
    candidates = [
        (-share, index, former)
        for index, formers in _neighbours(len(old), len(new), pairs)
        for former in formers
        if 2 * (share := _agreement(old[former], new[index], telling)) >= 1
    ]
    for _share, index, former in sorted(candidates):
        if index not in pairs and former not in taken:
            pairs[index] = former
            taken.add(former)


def _neighbours(old: int, new: int, pairs: dict[int, int]) -> Iterator[tuple[int, list[int]]]:
    """Yield each new row left over, with the old ones left over that stood about where it stands."""
    taken = set(pairs.values())
    gaps: dict[int, list[int]] = {}
    above = -1
    for former in range(old):
        if former in taken:
            above = former
        else:
            gaps.setdefault(above, []).append(former)
    above, step = -1, 0
    for index in range(new):
        if index in pairs:
            above, step = pairs[index], 0
        else:
            yield index, gaps.get(above, [])[max(0, step - _REACH) : step + _REACH]
            step += 1


def _agreement(one: Cells, other: Cells, columns: Sequence[int]) -> float:
    filled = [column for column in columns if one[column] or other[column]]
    return sum(one[column] == other[column] for column in filled) / len(filled) if filled else 0
