"""Lists what changed between two snapshots of a county by file, and summarises the result."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.computed_periods import computed_periods
from generator.compare.changes.record_change import Cause, ChangeKind, ListedRow, RecordChange
from generator.compare.changes.rows.file_diff import (
    FileChanges,
    TableChange,
    wrong_total,
)
from generator.compare.changes.rows.manual_changes import (
    AmountChange,
    ManualChanges,
    amount_changes,
    largest_of,
    weight_of,
)
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import ZERO, CompareProblem
from generator.compare.changes.snapshot_states import SnapshotStates
from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.book_titles import title_with_book
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.values.village import Village
from generator.read.folders.stored_files import book_key, record_key
from generator.read.record_path import RecordPath, parse_record_path
from generator.subjects.rules.edition import RULES

_LARGEST = 5


class FileChangeKind(StrEnum):
    """What became of a file between two snapshots."""

    ADDED = "added"
    REMOVED = "removed"
    CHANGED = "changed"


@dataclass(frozen=True, slots=True)
class FileDiff:
    """The diff of one file; ``former`` is its old path if it was renamed.

    ``followed_by`` counts the later periods that changed only by carrying this file's new closing balance
    forward.
    """

    subject: RecordPath
    title: str
    kind: FileChangeKind
    changes: FileChanges
    former: str = ""
    followed_by: int = 0
    # Absent if two periods or two private lists are compared.
    change: RecordChange | None = field(default=None, compare=False, repr=False)

    @property
    def is_rearranged(self) -> bool:
        """Return whether rows only moved into or out of the file."""
        return self.change is not None and self.change.kind is ChangeKind.REARRANGED

    @property
    def lists_rows(self) -> bool:
        """Return whether reports print the rows. A deleted file that is not a record may be a stray list."""
        if self.kind == FileChangeKind.ADDED:
            # Sums describe any other new record, but only their words describe new or amended rules.
            return self.subject.name == RULES
        return self.kind == FileChangeKind.CHANGED or self.subject.item is not None

    @property
    def moves(self) -> Iterator[AmountChange]:
        """Yield the net and gross change that manual edits made to each money column, table by table."""
        for table in self.changes.tables:
            yield from table.entered.moves


class LargestChange(NamedTuple):
    """One of the rows with the largest change in amount, and the file that it is in."""

    compared: FileDiff
    table: TableChange
    row: RowAt
    weight: Decimal


@dataclass(frozen=True, slots=True)
class SnapshotDiff:
    """The files that differ between two snapshots, sorted by path.

    ``alike`` counts files with different bytes but the same records. ``is_shallow`` is true
    in a shallow clone.
    """

    before: str
    after: str
    files: tuple[FileDiff, ...]
    alike: int = 0
    is_shallow: bool = False
    # The number of files, or pairs of files, that were examined.
    looked_at: int = 0
    notes: tuple[str, ...] = field(default=())

    @property
    def refused(self) -> int:
        """Return how many files could not be compared."""
        return sum(1 for file in self.files if file.changes.refusal is not None)

    @property
    def amount(self) -> Decimal:
        """Return the amount in yuan that the changes of existing records moved."""
        return sum((file.change.amount for file in self.files if file.change), ZERO)

    @property
    def rows(self) -> tuple[int, int, int]:
        """Return how many rows were added, removed and changed by hand."""
        tables = [table.entered for file in self.files for table in file.changes.tables]
        added = sum(len(manual.added) for manual in tables)
        removed = sum(len(manual.removed) for manual in tables)
        changed = sum(len(manual.changed) for manual in tables)
        return added, removed, changed

    @property
    def money(self) -> dict[tuple[str, str], tuple[Decimal, Decimal]]:
        """Return the net and the gross change, by column and unit."""
        sums: dict[tuple[str, str], tuple[Decimal, Decimal]] = {}
        for file in self.files:
            for move in file.moves:
                net, moved = sums.get((move.column, move.unit), (ZERO, ZERO))
                sums[move.column, move.unit] = (net + move.net, moved + move.moved)
        for _key, table, row in self._arrivals():
            for move in amount_changes(ManualChanges((row,), (), ()), table.difference, table.schema):
                net, moved = sums[move.column, move.unit]
                sums[move.column, move.unit] = (net, moved - move.moved)
        return sums

    @property
    def largest(self) -> list[LargestChange]:
        """Return up to five rows with the largest changes in amount across all files, largest first."""
        arrivals = {(arrival.key, arrival.row.line) for arrival in self._arrivals()}
        changes = []
        for file in self.files:
            key = file.change.key if file.change else ""
            for table in file.changes.tables:
                counted = table.entered.counted(table.difference)
                added = tuple(row for row in counted.added if (key, row.line) not in arrivals)
                counted = replace(counted, added=added)
                for index, row in enumerate(largest_of(counted, table.difference, table.schema)):
                    weight = weight_of(row, table.difference, table.schema)
                    if not weight or index >= _LARGEST:
                        break
                    place = row if isinstance(row, RowAt) else row.after
                    changes.append(LargestChange(file, table, place, weight))
        return sorted(changes, key=lambda change: -change.weight)[:_LARGEST]

    def _arrivals(self) -> Iterator[ListedRow]:
        """Yield the added entries that are counted already, in the file of the period that they left."""
        changes = {file.change.key: file.change for file in self.files if file.change}
        for change in changes.values():
            for entry in change.moved_in:
                if entry.old.key in changes:
                    yield entry.new


def compare_states(
    before: Snapshot,
    after: Snapshot,
    config: CountyConfig,
    names: Mapping[str, str],
    *,
    below: tuple[str, ...] = (),
    renamed: Mapping[str, str] | None = None,
    villages: Collection[Village] = (),
    day: date = date.max,
) -> SnapshotDiff:
    """Return the diff of two snapshots, restricted to the paths ``below`` if any are given.

    ``names`` maps folders to village names, and ``renamed`` new paths to old ones. Only the files of
    ``villages`` are compared by meaning. ``day`` decides which rules are in force.
    """
    states = SnapshotStates(before, after, config, renamed)
    keys = set(map(record_key, below))
    asked = {
        path
        for path, former in states.former.items()
        if not below or is_below(path, below) or is_below(former, below) or record_key(path) in keys
    }
    files = []
    notes = []
    alike = 0
    for old, new in states.of_villages(villages, day):
        if asked.isdisjoint((*old.records, *new.records)):
            continue
        changes = compare_village(old, new).records
        for later in computed_periods(changes, old, new) if asked.issuperset(new.records) else ():
            notes.append(later.resource.village.name + " " + later.notice)
        for change in changes:
            if change.key not in asked:
                continue
            if file := _file_diff(change, names):
                files.append(file)
            elif states.differs(change.key):
                alike += 1
    for path, other in states.duplicates.items():
        if path in asked and states.differs(path):
            subject = parse_record_path(path, config)
            reason = _("There is already a file for this period: {other}").format(other=other)
            refused = FileChanges(refusal=CompareProblem(reason))
            files.append(FileDiff(subject, _title(subject, names), FileChangeKind.CHANGED, refused))
    files.sort(key=lambda file: file.subject.path)
    return SnapshotDiff(
        before.title, after.title, tuple(files), alike, looked_at=len(asked), notes=tuple(notes)
    )


def _file_diff(change: RecordChange, names: Mapping[str, str]) -> FileDiff | None:
    """Return how a change is listed, or None if only the formatting of its file changed."""
    old = change.before
    new = change.after
    subject = change.subject
    rows = FileChanges(
        (*change.rows.tables, *change.first_rows.tables), change.rows.refusal, change.rows.unread
    )
    former = ""
    if old is not None and new is not None:
        if not rows:
            rows = wrong_total(old.content, new.content, subject)
        is_renamed = all(key(old.path) != key(new.path) for key in (record_key, book_key))
        if is_renamed or (Cause.FILE_NAME in change.causes and change.kind is not ChangeKind.FORMATTING):
            former = old.path
    if change.kind is ChangeKind.FORMATTING and not (rows or former):
        return None
    kind = FileChangeKind.CHANGED
    is_lost = any(version.content is None for version in (old, new) if version is not None)
    if old is None and not (is_lost or change.sources):
        kind = FileChangeKind.ADDED
    elif new is None and not is_lost:
        kind = FileChangeKind.REMOVED
    return FileDiff(
        subject=subject,
        title=_title(subject, names),
        kind=kind,
        changes=rows,
        former=former,
        followed_by=change.followed_by,
        change=change,
    )


def _title(subject: RecordPath, names: Mapping[str, str]) -> str:
    return (names.get(subject.village, "") + " " + title_with_book(subject)).strip()
