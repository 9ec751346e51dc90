"""Compares the lists in the private folder, between two of its snapshots or between two periods.

These are lists of persons, such as the recipients of a subsidy. A "batch" is one payment with its list, and a
"recovery" is a batch of money that was paid back.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from typing import NamedTuple

from generator.compare.changes.refiled_batches import refiled_payments
from generator.compare.changes.rows.file_diff import MISSING, FileChanges
from generator.compare.changes.rows.text_table import EMPTY, CompareProblem, TextTable, is_number
from generator.compare.changes.snapshots import Snapshot
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.compare.diff.compare_periods import period_pairs
from generator.compare.diff.compare_snapshots import FileChangeKind, FileDiff, SnapshotDiff
from generator.compare.diff.list_diff import ListComparer
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.values.batch_name import BatchKind
from generator.core.values.period import read_stem
from generator.read.folders.stored_files import format_of, record_key
from generator.read.record_path import RecordPath, parse_record_path
from generator.read.tables.csv_file import saved_table


class PrivateLists(NamedTuple):
    """The lists ``below`` some display paths. ``villages`` maps folders to the villages' names."""

    config: CountyConfig
    villages: Mapping[str, str]
    below: tuple[str, ...]
    shows_names: bool = False

    def between_versions(self, before: Snapshot, after: Snapshot) -> SnapshotDiff:
        """Return how each list differs between two snapshots of the private folder."""
        old_paths = self._paths(before)
        new_paths = self._paths(after)
        paths = old_paths | new_paths
        refiled = self._refiled(before, after)
        files = []
        for key, path in sorted(paths.items()):
            if path in refiled:
                files.append(self._refiled_list(before, after, refiled[path], path))
            if path in refiled or path in refiled.values():
                continue
            old = before.read(old_paths[key]) if key in old_paths else b""
            new = after.read(new_paths[key]) if key in new_paths else b""
            if old is not None and old == new:
                continue
            kind = FileChangeKind.CHANGED
            if key not in old_paths:
                kind = FileChangeKind.ADDED
            elif key not in new_paths:
                kind = FileChangeKind.REMOVED
            subject = parse_record_path(path, self.config)
            if changes := self._changes(old, new, subject, subject):
                files.append(FileDiff(subject, self._title(subject), kind, changes))
        return SnapshotDiff(before.title, after.title, tuple(files), looked_at=len(paths))

    def _refiled(self, before: Snapshot, after: Snapshot) -> dict[str, str]:
        """Map the path of each list that was filed under another period or name to its former path."""
        old_paths = self._paths(before)
        new_paths = self._paths(after)
        withdrawn = [path for key, path in sorted(old_paths.items()) if key not in new_paths]
        added = [path for key, path in sorted(new_paths.items()) if key not in old_paths]
        former: dict[str, str] = {}
        for folder in {path.rpartition("/")[0] for path in withdrawn}:
            pairs = refiled_payments(
                self._state(before, withdrawn, folder), self._state(after, added, folder)
            )
            former |= {new: old for old, new in pairs.items()}
        return former

    def _state(self, snapshot: Snapshot, paths: Iterable[str], folder: str) -> VillageState:
        records = {
            path: RecordVersion(parse_record_path(path, self.config), partial(snapshot.read, path))
            for path in paths
            if path.rpartition("/")[0] == folder
        }
        return VillageState(records)

    def _refiled_list(self, before: Snapshot, after: Snapshot, former: str, path: str) -> FileDiff:
        first = parse_record_path(former, self.config)
        second = parse_record_path(path, self.config)
        changes = self._changes(before.read(former), after.read(path), first, second)
        title = self._title(first) + " → " + second.title
        return FileDiff(second, title, FileChangeKind.CHANGED, changes)

    def between_periods(self, snapshot: Snapshot, periods: tuple[str, str]) -> SnapshotDiff:
        """Return how each list of the second period differs from the same batch of the first.

        A batch that only one of the periods has is compared with an empty list.
        """
        pairs = [
            pair for pair in period_pairs(snapshot, self.config, periods, self.below) if _is_list(pair[0])
        ]
        files = []
        for first, second in pairs:
            if changes := self._changes(snapshot.read(first.path), snapshot.read(second.path), first, second):
                title = self._title(first) + " → " + second.title
                files.append(FileDiff(second, title, FileChangeKind.CHANGED, changes))
        unpaired = list(self._unpaired(snapshot, periods))
        return SnapshotDiff(periods[0], periods[1], (*files, *unpaired), looked_at=len(pairs) + len(unpaired))

    def _unpaired(self, snapshot: Snapshot, periods: tuple[str, str]) -> Iterator[FileDiff]:
        # A list's counterpart may be outside the paths that were asked for.
        pairs = period_pairs(snapshot, self.config, periods, ())
        paired = {record_key(subject.path) for pair in pairs for subject in pair}
        for key, path in sorted(self._paths(snapshot).items()):
            subject = parse_record_path(path, self.config)
            period, _slug = read_stem(subject.stem)
            if key in paired or period.text not in periods:
                continue
            if period.text == periods[0]:
                changes = self._changes(snapshot.read(path), b"", subject, subject)
            else:
                changes = self._changes(b"", snapshot.read(path), subject, subject)
            title = _("{title} (only in this period)").format(title=self._title(subject))
            yield FileDiff(subject, title, FileChangeKind.CHANGED, changes)

    def _paths(self, snapshot: Snapshot) -> dict[str, str]:
        asked = (path for path in snapshot.content_ids if is_below(path, self.below))
        return {record_key(path): path for path in asked if _is_list(parse_record_path(path, self.config))}

    def _title(self, subject: RecordPath) -> str:
        return self.villages.get(subject.village, subject.village) + " " + subject.title

    def _changes(
        self, old: bytes | None, new: bytes | None, first: RecordPath, second: RecordPath
    ) -> FileChanges:
        if old is None or new is None:
            return FileChanges(refusal=MISSING.refusal, unread="before" if old is None else "after")
        before = _read_list(old, first)
        after = _read_list(new, second)
        if before is None or after is None:
            problem = CompareProblem(_("This file is not a filled-in record"))
            return FileChanges(refusal=problem, unread="before" if before is None else "after")
        return ListComparer(second.schema, shows_names=self.shows_names).compare(before, after)


def _is_list(subject: RecordPath) -> bool:
    return subject.item is not None and subject.item.is_private and format_of(subject.path) == "csv"


def _read_list(content: bytes, subject: RecordPath) -> TextTable | None:
    """Return a list under the schema's headings; None if it cannot be read."""
    if not content:
        return EMPTY
    saved = saved_table(content, subject.schema, subject.path)
    if saved is None:
        return None
    columns = dict(saved.columns)
    amount = subject.schema.name_of("amount") or ""
    if amount in columns and _is_recovery(subject):
        # A recovery is stored with positive amounts, but it lowers the sum of all changes.
        columns[amount] = [f"-{text}" if is_number(f"-{text}") else text for text in columns[amount]]
    return TextTable(tuple(columns), list(zip(*columns.values(), strict=True)), saved.lines)


def _is_recovery(subject: RecordPath) -> bool:
    _period, slug = read_stem(subject.stem)
    return subject.item is not None and subject.item.batch_of(slug).kind is BatchKind.RECOVERED
