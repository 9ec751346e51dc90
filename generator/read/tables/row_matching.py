"""The steps by which the rows of two versions of a table are paired, the most certain first."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence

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

    def pair_equal(self, columns: Sequence[int], among: Container[int] | None = None) -> None:
        """Pair, in order, the rows that are equal in ``columns``. ``among`` restricts the new rows."""
        for before, after in self.groups(columns):
            self.pair(
                zip((index for index in after if among is None or index in among), before, strict=False)
            )

    def pair_edited(self, matter: Sequence[int], label: Sequence[int], text_columns: Sequence[int]) -> None:
        """Pair similar rows that were edited in place, before matching by content can confuse them.

        A corrected amount may happen to equal the old amount of a similar row, or two amounts may have been
        swapped. So rows that are equal in the columns ``matter`` are paired in order if their ``label``
        columns are unchanged, and at least one of them has an old row's content. The exception is a group in
        which most, but not all, of the content (``text_columns``) reappears, which suggests that the rows
        have shifted.
        """
        for before, after in self.groups(matter):
            old = [self.old[index] for index in before]
            new = [self.new[index] for index in after]
            known = {cells_in(row, text_columns) for row in old}
            moved = sum(cells_in(row, text_columns) in known for row in new)
            has_same_labels = [cells_in(row, label) for row in old] == [cells_in(row, label) for row in new]
            if moved and (2 * moved <= len(after) or moved == len(after)) and has_same_labels:
                self.pair(zip(after, before, strict=True))
