"""Pairs the rows of two versions by what they say, where their running numbers may have moved."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from generator._internal.diff.running_numbers import read_running_number, step_between
from generator._internal.diff.text_table import Row
from generator._internal.formats.cells.units import money_factor
from generator._internal.model.item import TableSchema


def pair_rows(
    old: Mapping[int, Row],
    new: Mapping[int, Row],
    names: Sequence[str],
    schema: TableSchema,
    numbers: Sequence[str],
) -> dict[int, int]:
    """Return the index in ``old`` of each row of ``new`` that it has too, changed or not.

    Both hold, by index, only the rows that may differ, with the columns ``names``. ``numbers`` are those of
    all rows of the later version. The surest likeness goes first, and rows that are alike keep their number.
    """
    pairing = _Pairing(old, new, names, schema)
    said, day, lead = pairing.said, pairing.in_role("date"), pairing.in_role("lead")
    voucher = pairing.in_role("voucher")
    pairing.pair_equal(said + voucher)
    if voucher and lead:
        pairing.pair_edited(day + lead, voucher)
    for columns in (said, lead and day + lead):
        pairing.pair_equal(columns)
    if not (pairing.old and pairing.new):
        return pairing.pairs
    # Beside a gap in the numbers, a row like a deleted one is a new row, and the other is gone.
    is_gapless = all(step_between(*two) in (1, None) for two in pairwise(numbers))
    if is_gapless:
        for edited in filter(None, (lead, day)):
            pairing.pair_equal([at for at in said if at not in edited], among=pairing.with_money())
    pairing.pair_in_place(numbers, len(new) - len(old) if is_gapless else 0)
    return pairing.pairs


def edited_in_place(
    old: Mapping[int, Row],
    new: Mapping[int, Row],
    matter: Sequence[int],
    label: Sequence[int],
    said: Sequence[int],
) -> dict[int, int]:
    """Pair the rows of one ``matter`` that all kept their ``label``, unless what they ``said`` has shifted.

    A corrected amount may by chance be what a like row had, and two may have been exchanged.
    """
    groups: dict[Row, tuple[list[int], list[int]]] = {}
    for side, rows in enumerate((old, new)):
        for index, row in rows.items():
            groups.setdefault(_cells(row, matter), ([], []))[side].append(index)
    pairs: dict[int, int] = {}
    for before, after in groups.values():
        labels, known = [_cells(old[at], label) for at in before], {_cells(old[at], said) for at in before}
        moved = sum(_cells(new[at], said) in known for at in after)
        if (
            moved
            and (2 * moved <= len(after) or moved == len(after))
            and labels == [_cells(new[at], label) for at in after]
        ):
            pairs.update(zip(after, before, strict=True))
    return pairs


def _cells(row: Row, columns: Sequence[int]) -> Row:
    return tuple(row[at] for at in columns)


class _Pairing:
    """The ``pairs`` found so far, and the rows left over in ``old`` and ``new``."""

    def __init__(
        self, old: Mapping[int, Row], new: Mapping[int, Row], names: Sequence[str], schema: TableSchema
    ) -> None:
        self.old, self.new = dict(old), dict(new)
        self.pairs: dict[int, int] = {}
        self._key = names.index(schema.primary_key[0])
        self._old_numbers = {index: row[self._key] for index, row in old.items()}
        self._fields = {names.index(field.name): field for field in schema.fields if field.name in names}
        derived = (at for at, field in self._fields.items() if field.is_derived or field.role == "balance")
        following = {self._key, *derived, *self.in_role("voucher")}
        self.said = [at for at in range(len(names)) if at not in following]

    def in_role(self, role: str) -> list[int]:
        return [at for at, field in self._fields.items() if field.role == role]

    def with_money(self) -> list[int]:
        """Return the new rows left over that state an amount."""
        money = [at for at in self.said if at in self._fields and money_factor(self._fields[at].unit)]
        return [index for index, row in self.new.items() if any(row[at] not in ("", "0") for at in money)]

    def pair_equal(self, columns: list[int], among: Sequence[int] | None = None) -> None:
        """Pair the rows that agree in ``columns``: first under one number, then in their order."""
        for compared in ([self._key, *columns], columns) if columns else ():
            waiting: dict[Row, list[int]] = {}
            for former, row in reversed(self.old.items()):
                waiting.setdefault(tuple(row[at] for at in compared), []).append(former)
            for index in list(self.new) if among is None else filter(self.new.__contains__, among):
                if equal := waiting.get(tuple(self.new[index][at] for at in compared)):
                    self._pair(index, equal.pop())

    def pair_edited(self, matter: list[int], voucher: list[int]) -> None:
        """Pair like rows that were changed under their numbers and vouchers."""
        for index, former in edited_in_place(
            self.old, self.new, matter, [self._key, *voucher], self.said
        ).items():
            self._pair(index, former)

    def pair_in_place(self, numbers: Sequence[str], last_step: int) -> None:
        """Pair the rows whose numbers moved as far as a neighbour's, those that agree most first.

        ``last_step`` is how far the end of the table moved.
        """
        formers = {read_running_number(row[self._key]) or row[self._key]: at for at, row in self.old.items()}
        candidates = []
        for index, step in self._steps_nearby(numbers, last_step):
            number = read_running_number(numbers[index])
            if (former := formers.get(number.plus(-step) if number else numbers[index])) is not None:
                differing = sum(self.old[former][at] != self.new[index][at] for at in self.said)
                candidates.append((differing, abs(step), index, former))
        for _differing, _step, index, former in sorted(candidates):
            if index in self.new and former in self.old:
                self._pair(index, former)

    def _steps_nearby(self, numbers: Sequence[str], last_step: int) -> Iterator[tuple[int, int]]:
        """Yield each new row left over with how far the known row above it moved, and that below it."""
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

    def _pair(self, index: int, former: int) -> None:
        self.pairs[index] = former
        del self.new[index], self.old[former]
