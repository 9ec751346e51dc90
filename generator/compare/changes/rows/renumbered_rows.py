"""Matches the rows of two versions by their content, for tables whose rows may have been renumbered.

For example, inserting a row after 002 turns 003 into 004. Matching by number would report every later row as
edited. A "step" is such a shift of a row's number. The column with the role "lead" has a row's description.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import pairwise

from generator.compare.changes.rows.running_numbers import read_running_number, step_between
from generator.core.values.item import TableSchema
from generator.read.formats.cells.units import money_factor
from generator.read.tables.row_matching import Row, RowMatching, cells_in

# Unrelated rows often have equal values in columns with these roles, so a match there proves little.
_GROUPING_ROLES = ("entity", "account", "category")
# Two rows count as unrelated only if at least this many cells differ, such as date, description and amount.
# Fewer differences could all be corrections of one row.
_CELLS_OF_ANOTHER_ROW = 3


def pair_rows(
    old: Mapping[int, Row],
    new: Mapping[int, Row],
    names: Sequence[str],
    schema: TableSchema,
    numbers: Sequence[str],
) -> dict[int, int]:
    """Map the index of each row in ``new`` to the index of the same row, edited or not, in ``old``.

    ``old`` and ``new`` hold only the rows that may differ, and ``names`` are their columns. ``numbers`` are
    the row numbers of the whole later version.

    The most certain matches are made first. Among equal rows, those with the same number are paired. If the
    whole table was replaced, no rows are paired.
    """
    pairing = _NumberedPairing(old, new, names, schema)
    text_columns = pairing.content_columns
    day = pairing.in_role("date")
    lead = pairing.in_role("lead")
    voucher = pairing.in_role("voucher")
    pairing.pair_alike(text_columns + voucher)
    if voucher and lead:
        pairing.pair_edited(day + lead, [pairing.key, *voucher], text_columns)
    # Match by the whole content, and then by date and description if the table has a description.
    for columns in (text_columns, lead and day + lead):
        pairing.pair_alike(columns)
    if not (pairing.old and pairing.new):
        return pairing.pairs
    # A gap in the row numbers suggests that a row was deleted. A similar row elsewhere is then a new row
    # rather than an edit, so match loosely only if there are no gaps.
    is_gapless = all(step_between(*neighbours) in (1, None) for neighbours in pairwise(numbers))
    if is_gapless:
        for edited in filter(None, (lead, day)):
            others = [column for column in text_columns if column not in edited]
            pairing.pair_alike(others, among=pairing.with_money())
    pairing.pair_in_place(numbers, len(new) - len(old) if is_gapless else 0)
    pairs = [(old[former], new[index]) for index, former in pairing.pairs.items()]
    return {} if len(new) == len(numbers) and pairing.is_by_chance(pairs) else pairing.pairs


class _NumberedPairing(RowMatching):
    """Matches the rows of a table that has sequential row numbers, in the column ``key``."""

    def __init__(
        self, old: Mapping[int, Row], new: Mapping[int, Row], names: Sequence[str], schema: TableSchema
    ) -> None:
        super().__init__(old, new)
        self.key = names.index(schema.primary_key[0])
        self._old_numbers = {index: row[self.key] for index, row in old.items()}
        self._fields = {names.index(field.name): field for field in schema.fields if field.name in names}
        derived = (
            column for column, field in self._fields.items() if field.is_derived or field.role == "balance"
        )
        # These cells change when a row above is added or removed, so they do not identify a row.
        positional = {self.key, *derived, *self.in_role("voucher")}
        self.content_columns = [column for column in range(len(names)) if column not in positional]
        stated = {column: field for column, field in self._fields.items() if column not in positional}
        self._money = [column for column, field in stated.items() if money_factor(field.unit)]
        self._distinctive = [
            column
            for column, field in stated.items()
            if field.role not in _GROUPING_ROLES and "enum" not in field.constraints
        ]

    def in_role(self, role: str) -> list[int]:
        return [column for column, field in self._fields.items() if field.role == role]

    def with_money(self) -> set[int]:
        """Return the indexes of the unmatched new rows that have a non-zero amount."""
        return {index for index, row in self.new.items() if self._has_money(row)}

    def _has_money(self, row: Row) -> bool:
        return any(row[column] not in ("", "0") for column in self._money)

    def _shared(self, first: Row, other: Row) -> list[int]:
        return [
            column
            for column in self._distinctive
            if first[column] == other[column] and first[column] not in ("", "0")
        ]

    def _are_unrelated(self, first: Row, other: Row) -> bool:
        differing = sum(first[column] != other[column] for column in self._distinctive)
        return differing >= _CELLS_OF_ANOTHER_ROW and not self._shared(first, other)

    def is_by_chance(self, pairs: Sequence[tuple[Row, Row]]) -> bool:
        """Return whether the ``pairs`` are coincidences, meaning that the whole table was replaced.

        That is so if no entry is unchanged and few pairs share more than a date. Any two ledgers of the same
        month have an opening balance, and some dates and descriptions in common.
        """
        entries = [(old, new) for old, new in pairs if self._has_money(new) or not self.in_role("balance")]
        columns = self.content_columns
        if any(cells_in(old, columns) == cells_in(new, columns) for old, new in entries):
            return False
        alike = sum(self._shared(old, new) != self.in_role("date") for old, new in entries)
        # The opening balance rows of several accounts count as one row.
        further_openings = max(0, len(pairs) - len(entries) - 1)
        return min(len(self.old), len(self.new)) - further_openings > 2 * alike

    def pair_alike(self, columns: list[int], among: Container[int] | None = None) -> None:
        """Pair the rows that are equal in ``columns``: first those with the same number, then in order."""
        if not columns:
            return
        for compared in ([self.key, *columns], columns):
            self.pair_equal(compared, among)

    def pair_in_place(self, numbers: Sequence[str], last_step: int) -> None:
        """Pair the rows whose numbers shifted by as much as a neighbour's, the most similar rows first.

        ``last_step`` is the shift at the end of the table. Rows with clearly unrelated content are not
        paired.
        """
        formers = {
            read_running_number(row[self.key]) or row[self.key]: index for index, row in self.old.items()
        }
        candidates = []
        for index, step in self._steps_nearby(numbers, last_step):
            number = read_running_number(numbers[index])
            former = formers.get(number.plus(-step) if number else numbers[index])
            if former is not None and not self._are_unrelated(self.old[former], self.new[index]):
                old, new = self.old[former], self.new[index]
                differing = sum(old[column] != new[column] for column in self.content_columns)
                candidates.append((differing, abs(step), index, former))
        self.pair((index, former) for _differing, _step, index, former in sorted(candidates))

    def _steps_nearby(self, numbers: Sequence[str], last_step: int) -> Iterator[tuple[int, int]]:
        """Yield (index, shift) twice for each unmatched new row.

        The shifts are the changes in row number of the nearest matched row above it and the nearest below it.
        """
        ends = ((range(len(numbers)), 0), (reversed(range(len(numbers))), last_step))
        for indexes, at_end in ends:
            step = at_end
            for index in indexes:
                if index in self.new:
                    yield index, step
                elif index in self.pairs:
                    step = step_between(self._old_numbers[self.pairs[index]], numbers[index]) or 0
                else:
                    step = 0
