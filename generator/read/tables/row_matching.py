"""Keeps track of which rows of two versions are paired so far, and groups the others by their cells."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

Row = tuple[str, ...]


def cells_in(row: Row, columns: Sequence[int]) -> Row:
    """Return the cells of ``row`` in ``columns``."""
    return tuple(row[column] for column in columns)


class RowMatching:
    """The state of matching rows. ``pairs`` maps new indexes to old; ``old`` and ``new`` are unmatched."""

    def __init__(self, old: Mapping[int, Row], new: Mapping[int, Row]) -> None:
        self.old = dict(old)
        self.new = dict(new)
        self.pairs: dict[int, int] = {}

    def pair(self, candidates: Iterable[tuple[int, int]]) -> None:
        """Accept each (new index, old index) candidate whose rows are both still unmatched."""
        for index, former in candidates:
            if index in self.new and former in self.old:
                self.pairs[index] = former
                del self.new[index], self.old[former]

    def groups(self, columns: Sequence[int]) -> Iterable[tuple[list[int], list[int]]]:
        """Return the unmatched (old, new) row indexes, grouped by their values in ``columns``."""
        groups: dict[Row, tuple[list[int], list[int]]] = {}
        for side, rows in enumerate((self.old, self.new)):
            for index, row in rows.items():
                groups.setdefault(cells_in(row, columns), ([], []))[side].append(index)
        return groups.values()

    def pair_equal(self, columns: Sequence[int]) -> None:
        """Pair, in order, the rows that are equal in ``columns``."""
        for before, after in self.groups(columns):
            self.pair(zip(after, before, strict=False))
