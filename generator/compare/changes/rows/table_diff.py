"""Compares two versions of a table, matching rows by key or by content."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from itertools import compress
from operator import lt, ne

from generator.compare.changes.rows.match_columns import ColumnMatch, match_columns
from generator.compare.changes.rows.replaced_table import is_replaced
from generator.compare.changes.rows.text_table import (
    CompareProblem,
    RawRow,
    Row,
    TextTable,
    cells_of,
    normalise_number,
    parse_rows,
)
from generator.core.language import _, join_list
from generator.core.values.item import Field, TableSchema
from generator.read.tables.pair_rows import KnownRow, pair_rows
from generator.read.tables.row_matching import cells_in


@dataclass(frozen=True, slots=True)
class RowAt:
    """A row in one version: its line, and its cells in the order of ``TableDiff.columns``.

    ``hidden`` are the indexes of the cells that were redacted.
    """

    line: int
    cells: Row
    hidden: frozenset[int] = field(default=frozenset(), compare=False)


@dataclass(frozen=True, slots=True)
class CellChange:
    """A cell's old and new text. ``is_hidden`` means that at least one of the two was redacted."""

    column: str
    before: str
    after: str
    is_hidden: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class RowChange:
    """A row that both versions have, and the cells whose values changed."""

    before: RowAt
    after: RowAt
    cells: tuple[CellChange, ...]


@dataclass(frozen=True, slots=True)
class TableDiff:
    """How one version of a table differs from the one before it.

    Rows are in the order of the version that has them; ``changed`` in the order of the later one.
    ``key`` are the columns by which rows were matched, none where they were matched by content.
    ``is_reordered`` means that the common rows are in a different order; that alone changes nothing.
    """

    columns: ColumnMatch
    key: tuple[str, ...] = ()
    added: tuple[RowAt, ...] = ()
    removed: tuple[RowAt, ...] = ()
    changed: tuple[RowChange, ...] = ()
    unchanged: int = 0
    is_reordered: bool = False

    def __bool__(self) -> bool:
        return bool(self.added or self.removed or self.changed or self.columns.is_changed)

    def cells_of(self, row: RowAt | RowChange) -> Sequence[CellChange]:
        """Return a row's changed cells. In an added or removed row, each filled cell changes from ""."""
        if isinstance(row, RowChange):
            return row.cells
        cells = zip(self.columns.names, row.cells, strict=True)
        return [CellChange(name, "", text) for name, text in cells if text]

    def key_of(self, row: RowAt) -> Row:
        """Return the key cells of ``row``; empty if the table has no key."""
        return tuple(row.cells[self.columns.names.index(name)] for name in self.key)


def compare_tables(
    before: TextTable,
    after: TextTable,
    schema: TableSchema,
    *,
    key: Sequence[str] | None = None,
    is_running: bool = False,
) -> TableDiff | CompareProblem:
    """Return the diff from ``before`` to ``after``.

    8 equals 8.00 in a numeric column; quoting and the order of rows and columns do not matter. Rows are
    matched by ``key``, else by the schema's primary key, else by their whole content. A duplicate column or
    key, or a missing key column, gives a CompareProblem, since matching would be a guess.

    ``is_running`` means that the primary key is only a row number. Rows are then matched by similar content,
    and a new number is reported as a changed cell.
    """
    columns = match_columns(before.columns, after.columns, schema)
    if isinstance(columns, CompareProblem):
        return columns
    wanted = tuple(schema.primary_key if key is None else key)
    matcher = _Matcher(before, after, columns, schema)
    if not len(before) or not len(after):
        return replace(matcher.by_content(), key=tuple(name for name in wanted if name in columns.names))
    if missing := [name for name in wanted if name not in columns.common]:
        reason = _("The key column “{column}” is missing, so it is unclear which row matches which")
        return CompareProblem(reason.format(column=missing[0]), 1, missing[0])
    return matcher.by_key(wanted, is_running=is_running) if wanted else matcher.by_content()


class _Matcher:
    """Matches the rows of two versions over their common columns. ``side`` 0 is the old, and 1 the new."""

    def __init__(
        self, before: TextTable, after: TextTable, columns: ColumnMatch, schema: TableSchema
    ) -> None:
        self._tables = (before, after)
        self._columns = columns
        self._schema = schema
        self._positions = columns.positions
        numeric = {field.name for field in schema.fields if field.is_numeric}
        self._numeric = tuple(name in numeric for name in columns.common)
        self._derived = {field.name for field in schema.fields if field.is_derived}
        self._raw_rows: tuple[Sequence[RawRow], Sequence[RawRow]] = (before.atoms, after.atoms)
        are_lines = all(not table.atoms or isinstance(table.atoms[0], str) for table in self._tables)
        self._has_raw = are_lines and columns.are_alike
        if not self._has_raw:
            before_cells = _select_columns(before, columns.before_positions)
            self._raw_rows = (before_cells, _select_columns(after, columns.after_positions))

    def by_key(self, key: tuple[str, ...], *, is_running: bool) -> TableDiff | CompareProblem:
        old, new = self._raw_rows
        if old == new:
            return TableDiff(self._columns, key, unchanged=len(new))
        old_only, new_only = self._differing_rows()
        new_keys = self._keys(1, key, new)
        # If only cells outside the key were edited in place, the old keys need not be parsed again.
        has_same_keys = False
        # ``_differing_rows`` returns the same list twice if it compared the rows by position.
        if old_only is new_only:
            edited_keys = self._keys(0, key, [old[index] for index in old_only])
            has_same_keys = edited_keys == [new_keys[index] for index in new_only]
        old_keys = new_keys if has_same_keys else self._keys(0, key, old)
        for side, keys in ((0, old_keys), (1, new_keys)):
            # If both versions share one list of keys, check it only once.
            if (not side or keys is not old_keys) and not _are_unique(keys):
                return self._duplicate(side, keys, key)
        if is_running and old_only and new_only:
            pairs = self._followed(old_only, new_only, old_keys, new_keys)
        else:
            formers = {old_keys[position]: position for position in old_only}
            pairs = {index: formers[new_keys[index]] for index in new_only if new_keys[index] in formers}
        kept = set(pairs.values())
        added = []
        changed = []
        for position in new_only:
            former = pairs.get(position)
            if former is None:
                added.append(self._row(1, position))
            elif cells := self._cell_changes(former, position):
                changed.append(RowChange(self._row(0, former), self._row(1, position), cells))
        is_moved = old_keys != new_keys and _are_moved(old_keys, new_keys)
        return TableDiff(
            columns=self._columns,
            key=key,
            added=tuple(added),
            removed=tuple(self._row(0, position) for position in old_only if position not in kept),
            changed=tuple(changed),
            unchanged=len(new) - len(added) - len(changed),
            is_reordered=is_moved,
        )

    def _followed(
        self, old: list[int], new: list[int], old_keys: Sequence[str | Row], new_keys: Sequence[str | Row]
    ) -> dict[int, int]:
        """Map the differing ``new`` rows to the ``old`` ones, which may have had other numbers."""
        names = self._columns.common
        (key,) = self._schema.primary_key
        declared = {field.name: field for field in self._schema.fields}
        fields = [declared.get(name) or Field(name, "string", {}) for name in names if name != key]
        # Derived cells change when a row above is added or removed, so they do not identify a row.
        fields = [field for field in fields if not field.is_derived and field.role != "balance"]
        columns = [names.index(field.name) for field in fields]

        def known(side: int, index: int) -> KnownRow:
            cells = self._normalised(side, index)
            return KnownRow(cells_in(cells, columns), cells[names.index(key)])

        before = {index: known(0, index) for index in old}
        after = {index: known(1, index) for index in new}
        formers = {key: index for index, key in enumerate(old_keys)}
        unchanged = {index: formers[key] for index, key in enumerate(new_keys) if index not in after}
        pairs = pair_rows(fields, before, after, unchanged)
        if not unchanged:
            rows = [(before[former].cells, after[index].cells) for index, former in pairs.items()]
            is_ledger = self._schema.name_of("balance") in names
            if is_replaced(fields, rows, min(len(old), len(new)), is_ledger=is_ledger):
                return {}
        return pairs

    def _differing_rows(self) -> tuple[list[int], list[int]]:
        """Return the indexes of the old and the new rows that may have been changed, added or removed."""
        old, new = self._raw_rows
        if len(old) == len(new):
            # Most corrections edit cells without moving rows, so compare the rows by position.
            differing = list(compress(range(len(new)), map(ne, old, new)))
            return differing, differing
        old_rows = set(old)
        new_rows = set(new)
        old_only = [index for index, raw_row in enumerate(old) if raw_row not in new_rows]
        return old_only, [index for index, raw_row in enumerate(new) if raw_row not in old_rows]

    def by_content(self) -> TableDiff:
        """Match equal rows: first by their text, then with numbers normalised."""
        old, new = self._raw_rows
        old_only, new_only = _unmatched(range(len(old)), range(len(new)), old.__getitem__, new.__getitem__)
        removed, added = _unmatched(
            old_only,
            new_only,
            lambda index: self._normalised(0, index),
            lambda index: self._normalised(1, index),
        )
        removed_at = set(removed)
        added_at = set(added)
        is_moved = False
        if old != new:
            old_order = [self._normalised(0, index) for index in range(len(old)) if index not in removed_at]
            is_moved = old_order != [
                self._normalised(1, index) for index in range(len(new)) if index not in added_at
            ]
        return TableDiff(
            columns=self._columns,
            added=tuple(self._row(1, index) for index in added),
            removed=tuple(self._row(0, index) for index in removed),
            unchanged=len(new) - len(added),
            is_reordered=is_moved,
        )

    def _common(self, side: int, index: int) -> Row:
        """Return the cells of a row under the columns that both versions have."""
        return cells_of(self._raw_rows[side][index])

    def _normalised(self, side: int, index: int) -> Row:
        cells = self._common(side, index)
        return tuple(
            normalise_number(cell) if is_number else cell
            for cell, is_number in zip(cells, self._numeric, strict=True)
        )

    def _row(self, side: int, index: int) -> RowAt:
        table = self._tables[side]
        cells = table.cells(index)
        positions = self._positions[side]
        aligned = tuple("" if position is None else cells[position] for position in positions)
        return RowAt(table.lines[index], aligned)

    def _cell_changes(self, old: int, new: int) -> tuple[CellChange, ...]:
        if self._raw_rows[0][old] == self._raw_rows[1][new]:
            return ()
        rows = zip(
            self._columns.common, self._numeric, self._common(0, old), self._common(1, new), strict=True
        )
        changes = []
        for name, is_number, was, now in rows:
            if was == now:
                continue
            if is_number and normalise_number(was) == normalise_number(now):
                continue
            # Emptying or filling a derived cell does not change its value.
            if name in self._derived and not (was and now):
                continue
            changes.append(CellChange(name, was, now))
        return tuple(changes)

    def _keys(self, side: int, key: tuple[str, ...], raw_rows: Sequence[RawRow]) -> list[str | Row]:
        """Return the key of each row; numbers in a key are compared as numbers."""
        positions = [self._columns.common.index(name) for name in key]
        numeric = [self._numeric[position] for position in positions]
        index = positions[0]
        is_plain = len(positions) == 1 and not numeric[0]
        has_quotes = self._tables[side].has_quotes
        if is_plain and self._has_raw and not has_quotes:
            after = index + 1
            return [raw_row.split(",", after)[index] for raw_row in raw_rows]  # type: ignore[union-attr]
        rows = parse_rows(raw_rows, has_quotes=has_quotes)
        if is_plain:
            return [row[index] for row in rows]
        return [
            tuple(
                normalise_number(row[position]) if is_number else row[position]
                for position, is_number in zip(positions, numeric, strict=True)
            )
            for row in rows
        ]

    def _duplicate(self, side: int, keys: Sequence[str | Row], key: tuple[str, ...]) -> CompareProblem:
        seen: dict[str | Row, int] = {}
        lines = self._tables[side].lines
        for index, row_key in enumerate(keys):
            if row_key in seen:
                first = lines[seen[row_key]]
                reason = _(
                    "{version}rows {first} and {line} have the same “{key}”, "
                    "so it is unclear which row matches which"
                )
                version = _("Later version ") if side else _("Earlier version ")
                joined = join_list(key)
                return CompareProblem(
                    reason.format(version=version, first=first, line=lines[index], key=joined),
                    lines[index],
                    key[0],
                )
            seen[row_key] = index
        raise AssertionError("no key occurs twice")


def _are_unique(keys: Sequence[str | Row]) -> bool:
    """Return whether all keys are unique; ascending keys, the usual case, need no set."""
    return all(map(lt, keys, keys[1:])) or len(set(keys)) == len(keys)


def _are_moved(old: Sequence[str | Row], new: Sequence[str | Row]) -> bool:
    """Return whether the keys that both versions have are in a different order."""
    old_keys = set(old)
    new_keys = set(new)
    return [key for key in old if key in new_keys] != [key for key in new if key in old_keys]


def _select_columns(table: TextTable, positions: Sequence[int]) -> list[RawRow]:
    return [tuple([row[position] for position in positions]) for row in table.rows()]


def _unmatched(
    old: Sequence[int],
    new: Sequence[int],
    old_content: Callable[[int], RawRow],
    new_content: Callable[[int], RawRow],
) -> tuple[list[int], list[int]]:
    """Return the indexes of the old and the new rows that remain after pairing equal rows one to one."""
    unmatched = Counter(map(old_content, old))
    new_only = []
    for index in new:
        content = new_content(index)
        if unmatched[content] > 0:
            unmatched[content] -= 1
        else:
            new_only.append(index)
    old_only = []
    for index in reversed(old):
        content = old_content(index)
        if unmatched[content] > 0:
            unmatched[content] -= 1
            old_only.append(index)
    return old_only[::-1], new_only
