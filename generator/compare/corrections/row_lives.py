"""Traces each row of a file through its changes, matching old and new rows as the ``diff`` package does.

A row's "life" is its history: added, changed, renumbered or removed. A ``_Follower`` tracks the rows of one
file, and is unrelated to the "followers" among corrections. A row is "standing" while it is in its table.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from generator.compare.changes.rows.file_diff import TableChange, compare_read
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.changes.rows.text_table import Row, TextTable, normalise_number
from generator.compare.corrections.correction_kinds import Correction, RowPlace, row_place
from generator.compare.corrections.regroupings import Regrouping, RowMove
from generator.compare.corrections.row_reasons import RowReason, RowReasons
from generator.core.values.item import TableSchema
from generator.core.values.table import Table
from generator.read.record_path import RecordPath

_Kind = Literal["added", "changed", "renumbered", "removed"]


class RowVersion(NamedTuple):
    """The effect of the file change ``made`` on one row; for an added row, all old values are empty.

    ``step`` is the index of that change among the file's corrections, and ``place`` the row's place in it.
    ``reason`` is what the change's commits gave for this row.
    """

    kind: _Kind
    cells: tuple[CellChange, ...]
    made: Correction
    reason: RowReason
    step: int = 0
    place: RowPlace | None = None


@dataclass(eq=False, slots=True)
class RowLife:
    """The history of a row in the table ``part``: its versions, oldest first, and first and last cells."""

    part: str
    schema: TableSchema
    first: Mapping[str, str]
    last: Mapping[str, str]
    versions: list[RowVersion] = field(default_factory=list)
    # The record that has the row now, or had it last.
    subject: RecordPath | None = None

    @property
    def key(self) -> tuple[str, ...]:
        """Return the values of the row's primary key in its latest version."""
        return tuple(self.last.get(name, "") for name in self.schema.primary_key)

    @property
    def is_deleted(self) -> bool:
        """Return whether the row has been removed from its table."""
        return self.versions[-1].kind == "removed"


def cells_by_column(table: TableChange, row: RowAt) -> dict[str, str]:
    """Return the filled cells of a row."""
    return {name: cell for name, cell in zip(table.difference.columns.names, row.cells, strict=True) if cell}


def row_identity(part: str, schema: TableSchema, cells: Mapping[str, str]) -> Hashable:
    """Return a value that identifies a row in its table: its primary key, or all cells if there is none."""
    numeric = {column.name for column in schema.fields if column.is_numeric}
    names = (name for name in schema.primary_key or cells if cells.get(name))
    return part, frozenset(
        (name, normalise_number(cells[name]) if name in numeric else cells[name]) for name in names
    )


def follow_rows(corrections: Iterable[Correction]) -> list[RowLife]:
    """Return the history of each row that one file's ``corrections`` changed; pass them oldest first."""
    follower = _Follower()
    for step, correction in enumerate(corrections):
        for table in correction.changes.tables:
            follower.apply(table, correction, step)
    return [life for life in follower.lives if life.versions]


def follow_records(corrections: Iterable[Correction]) -> list[RowLife]:
    """Do what ``follow_rows`` does for the commits to several files, between which rows may have moved."""
    followers: defaultdict[str, _Follower] = defaultdict(_Follower)
    for step, correction in enumerate(corrections):
        follower = followers[correction.path]
        follower.sources = [followers[path] for path in correction.sources]
        for table in correction.changes.tables:
            follower.apply(table, correction, step)
    return [life for follower in followers.values() for life in follower.lives if life.versions]


def follow_regrouped(
    corrections: Sequence[Correction], regroupings: Sequence[Regrouping]
) -> dict[str, list[RowLife]]:
    """Return the histories of the corrected rows of regrouped files, by the file that had each row last.

    ``corrections`` are the village's, in any order. A version's ``step`` is an index into them.
    """
    paths = {path for regrouping in regroupings for path in regrouping.paths}
    steps: defaultdict[int, list[int]] = defaultdict(list)
    for step, correction in enumerate(corrections):
        if correction.edited_path in paths:
            steps[correction.position].append(step)
    by_position = {regrouping.position: regrouping for regrouping in regroupings}
    followers = {path: _Follower() for path in sorted(paths)}
    for position in sorted({*steps, *by_position}):
        regrouping = by_position.get(position)
        # A regrouping gives the rows other numbers, so their histories start again and are joined below.
        former = {path: followers[path] for path in regrouping.paths} if regrouping else {}
        followers |= {path: _Follower() for path in former}
        for step in steps[position]:
            correction = corrections[step]
            if correction.changes.refusal or correction.is_replaced:
                followers[correction.edited_path] = _Follower()
            for table in correction.changes.tables:
                followers[correction.edited_path].apply(table, correction, step)
        for move in regrouping.moves if regrouping else ():
            former[move.source].hand_over(move, followers[move.target])
    return {path: [life for life in follower.lives if life.versions] for path, follower in followers.items()}


def lives_by_row(corrections: Iterable[Correction], table: Table, part: str = "") -> dict[int, RowLife]:
    """Return the history of each corrected row of ``table``, by index; pass ``corrections`` oldest first."""
    return current_rows(follow_rows(corrections), table, part)


def current_rows(histories: Iterable[RowLife], table: Table, part: str) -> dict[int, RowLife]:
    """Return those of ``histories`` whose rows are in ``table``, by index.

    A row is left out if its description or a corrected cell differs from the last version in its history.
    """
    standing = (life for life in histories if not life.is_deleted)
    lives = {row_identity(life.part, life.schema, life.last): life for life in standing}
    if not lives:
        return {}
    rows = (dict(zip(table.texts, texts, strict=True)) for texts in zip(*table.texts.values(), strict=True))
    lives_and_cells = ((lives.get(row_identity(part, table.schema, cells)), cells) for cells in rows)
    return {
        index: life
        for index, (life, cells) in enumerate(lives_and_cells)
        if life and _is_current(life, cells)
    }


def _is_current(life: RowLife, cells: Mapping[str, str]) -> bool:
    """Return whether a row's current ``cells`` match the last version in its history.

    Only the description and the corrected cells are compared. They may differ because the history is masked,
    or because an edit is not committed.
    """
    corrected_columns = {
        cell.column for version in life.versions if version.kind == "changed" for cell in version.cells
    }
    corrected_columns.add(life.schema.name_of("lead") or "")
    return all(
        normalise_number(life.last[name]) == normalise_number(cells.get(name, ""))
        for name in corrected_columns & {*life.last}
    )


class _Follower:
    def __init__(self) -> None:
        self.lives: list[RowLife] = []
        # The followers of the files from which the rows of the next change may come.
        self.sources: list[_Follower] = []
        # The current rows by identity. Each value is a list, because a table without a key may have equal
        # rows.
        self._standing: dict[Hashable, list[RowLife]] = {}
        self._deleted: dict[Hashable, RowLife] = {}
        self._last_tables: dict[str, TextTable] = {}

    def hand_over(self, move: RowMove, target: _Follower) -> None:
        """Continue the history of a moved row, if it has one, in the follower of its new file."""
        if not self.lives:
            return
        schema = self.lives[0].schema
        known = self._standing.get(row_identity("", schema, move.cells))
        if not known:
            return
        life = known.pop()
        cells = {**life.last, **move.key}
        standing = target._standing.setdefault(row_identity("", schema, cells), [])
        if standing and schema.primary_key:
            # The row was edited as it moved.
            standing[0].versions[:0] = life.versions
            standing[0].first = life.first
        else:
            life.last = cells
            standing.append(life)
            target.lives.append(life)

    def apply(self, table: TableChange, correction: Correction, step: int) -> None:
        difference = table.difference
        reasons = RowReasons(correction)
        renumbered = set(table.entered.renumbered)
        entered = {row.after.line or row.after.cells[0]: row.cells for row in table.entered.changed}
        # Take all changed rows out before putting any back, because a renumbered row may get another's old
        # key.
        changed = [(self._take(table, row.before), row) for row in difference.changed]
        for row in difference.removed:
            life = self._take(table, row)
            life.subject = correction.subject
            cells = tuple(CellChange(name, cell, "") for name, cell in life.last.items())
            place = row_place(table, "removed", row)
            life.versions.append(RowVersion("removed", cells, correction, reasons.of(place), step, place))
            self._deleted[table.part, *life.last.items()] = life
        for life, change in changed:
            self._put(life, cells_by_column(table, change.after), correction.subject)
            # The fields of a document have no line numbers, so they are looked up by name.
            typed = entered.get(change.after.line or change.after.cells[0], ())
            cells = tuple(cell for cell in change.cells if cell in typed or cell in renumbered)
            if cells:
                place = row_place(table, "changed", change.after)
                kind: _Kind = "changed" if typed else "renumbered"
                life.versions.append(RowVersion(kind, cells, correction, reasons.of(place), step, place))
        formers = self._before_removal(table, correction)
        for row in difference.added:
            filled = cells_by_column(table, row)
            restored = self._deleted.pop((table.part, *formers.get(row.cells, filled).items()), None)
            life = restored or self._begin(table, filled)
            self._put(life, filled, correction.subject)
            cells = tuple(CellChange(name, "", cell) for name, cell in filled.items())
            place = row_place(table, "added", row)
            life.versions.append(RowVersion("added", cells, correction, reasons.of(place), step, place))

    def _before_removal(self, table: TableChange, correction: Correction) -> dict[Row, dict[str, str]]:
        """Return the old cells of the rows that changed between their table's deletion and its return."""
        last = self._last_tables.get(table.part)
        if table.after:
            self._last_tables[table.part] = table.after
        if last is None or table.difference.columns.before:
            return {}
        tables = compare_read({table.part: last}, {table.part: table.after}, correction.subject).tables
        return {
            row.after.cells: cells_by_column(change, row.before)
            for change in tables
            for row in change.difference.changed
        }

    def _begin(self, table: TableChange, cells: Mapping[str, str]) -> RowLife:
        self.lives.append(RowLife(table.part, table.schema, cells, cells))
        return self.lives[-1]

    def _take(self, table: TableChange, row: RowAt) -> RowLife:
        cells = cells_by_column(table, row)
        identity = row_identity(table.part, table.schema, cells)
        lists = [follower._standing.get(identity, []) for follower in (self, *self.sources)]
        candidates = [(life, known) for known in lists for life in reversed(known)]
        if not candidates:
            return self._begin(table, cells)
        # Each file numbers its rows from 1, so the other cells decide between the rows of one number.
        life, known = max(candidates, key=lambda pair: len(pair[0].last.items() & cells.items()))
        known.remove(life)
        return life

    def _put(self, life: RowLife, cells: Mapping[str, str], subject: RecordPath) -> None:
        life.subject = subject
        life.last = cells
        self._standing.setdefault(row_identity(life.part, life.schema, cells), []).append(life)
