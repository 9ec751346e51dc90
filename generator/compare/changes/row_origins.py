"""Pairs every row of a changed record with its earlier version, including the rows that were not edited."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from generator.compare.changes.record_change import ListedRow, RecordChange
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.plain_cells import CellFields
from generator.compare.changes.rows.refiled_rows import row_content
from generator.compare.changes.rows.running_numbers import has_running_number
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import EMPTY
from generator.compare.changes.village_state import RecordVersion
from generator.core.values.spoken_references import keys_of_cells


@dataclass(frozen=True, slots=True, eq=False)
class FiledRow:
    """A row of one version of a file.

    ``key`` are the cells of its primary key. ``content`` is the same in any file or position: it is the key
    if that is an identifier, and otherwise what the row states.
    """

    line: int
    cells: dict[str, str]
    number: str
    key: tuple[str, ...]
    content: Hashable


def filed_rows(version: RecordVersion | None) -> list[FiledRow]:
    """Return the rows of a readable table, in order."""
    if version is None or version.subject.item is None:
        return []
    item = version.subject.item
    schema = version.subject.schema
    table = version.readable_tables.get("", EMPTY)
    rows = list(table.rows())
    columns = {name: [row[index] for row in rows] for index, name in enumerate(table.columns)}
    numbers = keys_of_cells(columns, len(rows), schema)
    fields = CellFields(item, "", table.columns)
    is_identifier = bool(schema.primary_key) and not has_running_number(schema, item)
    filed = []
    for line, row, number in zip(table.lines, rows, numbers, strict=True):
        cells = dict(zip(table.columns, row, strict=True))
        key = tuple(cells.get(name, "") for name in schema.primary_key)
        filed.append(FiledRow(line, cells, number, key, key if is_identifier else row_content(fields, row)))
    return filed


class RowOrigins:
    """Pairs the rows of related changes. ``former`` maps each later row to its earlier one, if it has any."""

    def __init__(self, changes: Sequence[RecordChange]) -> None:
        self.old = {change.key: filed_rows(change.before) for change in changes}
        self.new = {change.key: filed_rows(change.after) for change in changes}
        self.former: dict[FiledRow, FiledRow] = {}
        self._taken: set[FiledRow] = set()
        self._old_lines = {change.key: _Lines(self._earlier_rows(change)) for change in changes}
        for change in changes:
            self._pair_in_file(change)
        # The comparison does not pair a row that moved between files, so pair such rows by their content.
        for change in changes:
            others = (row for key in origins_of(change, changes) for row in self.old[key])
            self._pair_equal([*self.old[change.key], *others], self.new[change.key], _content)

    def _earlier_rows(self, change: RecordChange) -> list[FiledRow]:
        return [row for key in (change.key, *change.sources) for row in self.old.get(key, ())]

    def _removed_row(self, listed: ListedRow) -> FiledRow | None:
        lines = self._old_lines.get(listed.key)
        return lines.find(listed.row, listed.table) if lines else None

    def _pair_in_file(self, change: RecordChange) -> None:
        file_rows = self.old[change.key]
        old = self._old_lines[change.key]
        new = _Lines(self.new[change.key])
        for entry in change.moved_in:
            self._pair(self._removed_row(entry.old), new.find(entry.new.row, entry.new.table))
        listed: set[FiledRow | None] = set()
        for table in (*change.rows.tables, *change.kept_rows.tables):
            for pair in table.difference.changed:
                self._pair(old.find(pair.before, table), new.find(pair.after, table))
            listed.update(old.find(row, table) for row in table.difference.removed)
            listed.update(new.find(row, table) for row in table.difference.added)
        kept_old = [row for row in file_rows if row not in listed]
        kept_new = [row for row in self.new[change.key] if row not in listed]
        # The diff does not list the unedited rows, so pair them by their content.
        self._pair_equal(kept_old, kept_new, _content)
        if not (change.sources or change.successors):
            # An unedited row has other content if a column was added or renamed.
            self._pair_equal(kept_old, kept_new, _key)

    def _pair_equal(
        self, old: Iterable[FiledRow], new: Iterable[FiledRow], value_of: Callable[[FiledRow], Hashable]
    ) -> None:
        waiting: defaultdict[Hashable, deque[FiledRow]] = defaultdict(deque)
        for row in old:
            if row not in self._taken:
                waiting[value_of(row)].append(row)
        for row in new:
            equal = waiting.get(value_of(row))
            if equal and row not in self.former:
                self._pair(equal.popleft(), row)

    def _pair(self, old: FiledRow | None, new: FiledRow | None) -> None:
        if old is not None and new is not None and old not in self._taken and new not in self.former:
            self.former[new] = old
            self._taken.add(old)


def origins_of(change: RecordChange, changes: Iterable[RecordChange]) -> Iterator[str]:
    """Yield the keys of the other ``changes`` whose rows may have moved into the file of ``change``."""
    for other in changes:
        if other is change:
            continue
        is_named = other.key in change.sources or change.subject in other.successors
        # Only ledgers name their sources. Other tables exchange rows within one period.
        is_beside = (other.subject.name, other.subject.period) == (change.subject.name, change.subject.period)
        if is_named or (is_beside and other.is_by_book and change.kept_rows and not change.sources):
            yield other.key


def _content(row: FiledRow) -> Hashable:
    return row.content


def _key(row: FiledRow) -> Hashable:
    return row.key


class _Lines:
    """Rows by line. Several files have the same lines, and one line of a sheet may hold two entries."""

    def __init__(self, rows: Iterable[FiledRow]) -> None:
        self._rows: defaultdict[int, list[FiledRow]] = defaultdict(list)
        for row in rows:
            self._rows[row.line].append(row)

    def find(self, row: RowAt, table: TableChange) -> FiledRow | None:
        """Return the row on the line of ``row`` that has the most cells in common with it."""
        cells = set(zip(table.difference.columns.names, row.cells, strict=True))
        candidates = self._rows.get(row.line, ())
        return max(candidates, key=lambda candidate: len(candidate.cells.items() & cells), default=None)
