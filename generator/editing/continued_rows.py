"""Decides which stored row each row of a table's next version continues, for imports and for edits.

A row inherits the number, the receipts, the comments and the unread cells of the row that it continues. This
needs better evidence than the list of corrections does, which may show a replaced row as an edited one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from generator.core.values.item import Field
from generator.read.tables.row_matching import Row, RowMatching

# How many rows between the same neighbours are compared with each other; keeps the work linear.
_SEARCH_WINDOW = 20


class ContinuedRows(RowMatching):
    """Pairs rows that begin with the cells of ``fields``.

    A caller that knows more, such as the rows' keys or payees, appends that to each row, and pairs by it
    before it calls ``complete``.
    """

    def __init__(self, fields: Sequence[Field], old: Mapping[int, Row], new: Mapping[int, Row]) -> None:
        super().__init__(old, new)
        self._roles = [field.role for field in fields]
        # The columns in which two different rows seldom agree.
        self._distinctive = [index for index, field in enumerate(fields) if "enum" not in field.constraints]

    def agreement(self, index: int, former: int) -> float:
        """Return the share of the filled, distinctive cells in which two unpaired rows agree."""
        old = self.old[former]
        new = self.new[index]
        filled = [column for column in self._distinctive if old[column] or new[column]]
        return sum(old[column] == new[column] for column in filled) / len(filled) if filled else 0

    def complete(self) -> dict[int, int]:
        """Pair the remaining rows by content and position, and return all pairs."""
        columns = range(len(self._roles))
        # The column that says who or what a row is about. A person's name is better evidence than the row's
        # position in the table, and a description is worse.
        subject = [self._roles.index(role) for role in ("person", "lead") if role in self._roles][:1]
        self.pair_equal(columns)
        for changed in columns:
            # One column may differ if at least two others agree.
            if len(columns) > 2 and changed not in subject:
                self.pair_equal([column for column in columns if column != changed])
        if "person" in self._roles:
            self.pair_equal(subject)
        # Of the rows in about the same position that agree at least by half, the most similar come first.
        nearby = sorted((-self.agreement(*candidate), candidate) for candidate in self._neighbours())
        self.pair(candidate for share, candidate in nearby if -share >= 0.5)
        if subject:
            self.pair_equal(subject)
        return self.pairs

    def _neighbours(self) -> Iterator[tuple[int, int]]:
        """Yield each unpaired new row with each unpaired old one that was about where it is."""
        gaps: dict[int, list[int]] = {}
        above = -1
        for former in range(len(self.pairs) + len(self.old)):
            if former in self.old:
                gaps.setdefault(above, []).append(former)
            else:
                above = former
        above = -1
        step = 0
        for index in range(len(self.pairs) + len(self.new)):
            if index in self.pairs:
                above = self.pairs[index]
                step = 0
            else:
                for former in gaps.get(above, [])[max(0, step - _SEARCH_WINDOW) : step + _SEARCH_WINDOW]:
                    yield index, former
                step += 1
