"""Decides which row of a table's old version each row of its new version continues.

Edits, imports and comparisons all call ``pair_rows``, and differ only in what they know about the rows. A row
inherits the number and the receipts of the row that it continues, and is reported as an edit of that row.

A row's *subject* is its person, or else its description (the role "lead"). A *gap* is a run of unpaired rows
below a paired one. A *candidate* is the index of a new row with that of an old row.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from operator import eq
from typing import NamedTuple

from generator.core.values.item import Field
from generator.read.tables.row_matching import Row, RowMatching, cells_in

Candidate = tuple[int, int]
# Unrelated rows often have equal values in columns with these roles, so a match there proves little.
_GROUPING_ROLES = ("entity", "account", "category")
# How far apart two rows of one gap or subject may be to be compared; keeps the work linear.
_SEARCH_WINDOW = 10


class KnownRow(NamedTuple):
    """What a caller knows about a row: its ``cells``, its number, and its parties, the payee first."""

    cells: Row
    number: str = ""
    parties: Sequence[str] = ()


def pair_rows(
    fields: Sequence[Field],
    old: Mapping[int, KnownRow],
    new: Mapping[int, KnownRow],
    unchanged: Mapping[int, int] | None = None,
) -> dict[int, int]:
    """Map the index of each new row to that of the same row, edited or not, in the old version.

    ``fields`` are the columns of the rows' cells. A caller may leave out the rows that are the same in both
    versions, if it gives their pairs as ``unchanged``. Numbers are evidence and no more, because inserting a
    row may have renumbered all the rows below it.
    """
    pairing = _Pairing(fields, old, new)
    pairing.pairs.update(unchanged or {})
    pairing.pair_unedited()
    if pairing.old and pairing.new:
        pairing.pair_edited()
    return pairing.pairs


def distinctive_columns(fields: Sequence[Field]) -> list[int]:
    """Return the indexes of the columns in which two different rows seldom agree, wherever they are."""
    return [
        column
        for column, field in enumerate(fields)
        if field.role not in (*_GROUPING_ROLES, "voucher") and "enum" not in field.constraints
    ]


class _Pairing(RowMatching):
    """Pairs rows whose cells are followed by their number, by all their parties and by their payee alone."""

    def __init__(
        self, fields: Sequence[Field], old: Mapping[int, KnownRow], new: Mapping[int, KnownRow]
    ) -> None:
        # The two placeholders differ, so that rows never match merely because both name nobody.
        super().__init__(_flattened(old, nobody=""), _flattened(new, nobody=" "))
        self._roles = [field.role for field in fields]
        self._number = len(fields)
        self._old_numbers = {index: row.number for index, row in old.items()}
        self._new_numbers = {index: row.number for index, row in new.items()}
        self._has_parties = any(row.parties for row in old.values())
        self._voucher = self._in_role("voucher")
        self._content = [column for column in range(len(fields)) if column not in self._voucher]
        self._distinctive = distinctive_columns(fields)
        self._subject = self._in_role("person")[:1] or self._in_role("lead")

    def _in_role(self, *roles: str) -> list[int]:
        return [column for column, role in enumerate(self._roles) if role in roles]

    def pair_unedited(self) -> None:
        """Pair the rows whose content is equal. Numbers, parties and vouchers tell equal rows apart."""
        cells = self._content + self._voucher
        matter = self._in_role("date", "lead")
        if any(self._new_numbers.values()):
            self.pair_equal([*cells, self._number])
        if self._has_parties:
            parties = self._number + 1
            payee = self._number + 2
            for columns in (cells, self._content):
                for names in (parties, payee):
                    self._pair_groups([*self._content, names], _are_renumbered)
                    self.pair_equal([*columns, names])
            # Rows in which only the names changed keep their places. Otherwise a payee outweighs an amount.
            self._pair_groups(matter, eq)
            self.pair_equal([*matter, payee])
        if self._voucher:
            self._pair_groups(self._content, _are_renumbered)
            self.pair_equal(cells)
            self._pair_groups(matter, self._are_edited_in_place)
        self.pair_equal(self._content)

    def _pair_groups(self, columns: Sequence[int], fit: Callable[[list[Row], list[Row]], bool]) -> None:
        """Pair, in order, the rows that are equal in ``columns``, if their cells ``fit`` as a group."""
        for formers, indexes in self.groups(columns):
            old = [self.old[former][: self._number] for former in formers]
            new = [self.new[index][: self._number] for index in indexes]
            if len(old) == len(new) and fit(old, new):
                self.pair(zip(indexes, formers, strict=True))

    def _are_edited_in_place(self, old: list[Row], new: list[Row]) -> bool:
        """Return whether similar rows kept their vouchers, although one now has another's old content.

        A corrected amount may happen to equal the old amount of a similar row, or two amounts may have been
        swapped. But if most of the content reappears, and not all of it, the rows have shifted.
        """
        if [cells_in(row, self._voucher) for row in old] != [cells_in(row, self._voucher) for row in new]:
            return False
        known = {cells_in(row, self._content) for row in old}
        moved = sum(cells_in(row, self._content) in known for row in new)
        return 0 < 2 * moved <= len(new) or moved == len(new)

    def pair_edited(self) -> None:
        """Pair the remaining rows by their numbers if those were kept, and otherwise by their similarity."""
        day = self._in_role("date")
        if self._are_numbers_kept():
            self._pair_similar(set(_nearby(self.groups([self._number]))), ())
            if day and self._subject:
                self.pair_equal(day + self._subject)
            return
        if self._subject and (day or "person" in self._roles):
            self._pair_groups(day + self._subject, lambda old, _new: len(old) == 1)
        gaps = self._gaps()
        candidates = list(_nearby(gaps))
        if self._subject:
            candidates += _nearby(self.groups(self._subject))
        if day:
            others = [column for column in self._content if column not in self._subject]
            candidates += _nearby(self.groups(others))
        in_place: set[Candidate] = set()
        if any(self._new_numbers.values()):
            # A row that was renumbered in its place is as far from an end of its gap as before.
            for formers, indexes in gaps:
                in_place.update(zip(indexes, formers, strict=False))
                in_place.update(zip(reversed(indexes), reversed(formers), strict=False))
        self._pair_similar(in_place, candidates)

    def _are_numbers_kept(self) -> bool:
        """Return whether the rows' numbers identify them, rather than count them from the top."""
        old = self._old_numbers
        new = self._new_numbers
        # Two versions that count their rows have the same numbers, as far as the shorter one goes.
        if not all(new.values()) or all(map(eq, old.values(), new.values())):
            return False
        return all(new.get(index) == old.get(former) for index, former in self.pairs.items())

    def _pair_similar(self, in_place: set[Candidate], others: Iterable[Candidate]) -> None:
        """Pair the candidates that agree at least by half, the most similar first."""
        ranked = []
        for index, former in in_place.union(others):
            old = self.old[former]
            new = self.new[index]
            share = self._agreement(old, new, is_in_place=(index, former) in in_place)
            has_subject = any(old[column] == new[column] for column in self._subject)
            # A person's name is better evidence than all other cells.
            is_namesake = has_subject and "person" in self._roles
            if is_namesake or share >= 0.5:
                differing = sum(old[column] != new[column] for column in range(self._number + 1))
                ranked.append((not is_namesake, -share, not has_subject, differing, index, former))
        self.pair(rank[-2:] for rank in sorted(ranked))

    def _agreement(self, old: Row, new: Row, *, is_in_place: bool) -> float:
        """Return the share of the filled, distinctive cells in which two rows agree.

        The same place or the same voucher counts as one more such cell.
        """
        matches = [
            old[column] == new[column]
            for column in self._distinctive
            if old[column] not in ("", "0") or new[column] not in ("", "0")
        ]
        if is_in_place or any(old[column] == new[column] != "" for column in self._voucher):
            matches.append(True)
        return sum(matches) / len(matches) if matches else 0

    def _gaps(self) -> list[tuple[list[int], list[int]]]:
        """Return the (old, new) indexes of the unpaired rows below each pair of rows."""
        gaps: dict[int, tuple[list[int], list[int]]] = {}
        for side, rows in enumerate((self.old, self.new)):
            above = -1
            for index in rows:
                if index - 1 not in rows:
                    above = self.pairs.get(index - 1, -1) if side else index - 1
                gaps.setdefault(above, ([], []))[side].append(index)
        return list(gaps.values())


def _flattened(rows: Mapping[int, KnownRow], *, nobody: str) -> dict[int, Row]:
    flat = {}
    for index, (cells, number, parties) in rows.items():
        everyone = "\n".join(parties).strip()
        payee = "".join(parties[:1]).strip()
        flat[index] = (*cells, number, everyone or nobody, payee or nobody)
    return flat


def _are_renumbered(old: list[Row], new: list[Row]) -> bool:
    """Return whether several equal entries have other vouchers than before."""
    return len(old) > 1 and set(old) != set(new)


def _nearby(groups: Iterable[tuple[list[int], list[int]]]) -> Iterator[Candidate]:
    """Yield each new row of a group with the old rows that have about the same position in that group."""
    for formers, indexes in groups:
        for position, index in enumerate(indexes):
            for former in formers[max(0, position - _SEARCH_WINDOW) : position + _SEARCH_WINDOW]:
                yield index, former
