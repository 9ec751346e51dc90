"""Turns two snapshots of a county into the two states of each village in which a file differs.

A "snapshot" has all of a county's files at one time (see ``snapshots``). A "state" has one village's records,
ready to be compared (see ``village_state``).
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial

from generator.compare.changes.moved_villages import moves_within_villages
from generator.compare.changes.snapshots import Snapshot
from generator.compare.changes.village_state import RecordVersion, VersionReader, VillageState
from generator.core.config.county_config import CountyConfig
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import MAPPING_FILE, WORDS, WordLine
from generator.core.values.village import Village
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import (
    book_key,
    is_named_freely,
    item_of_path,
    record_stem,
    renamed_books,
)
from generator.read.mapping_versions import with_mapping_file, with_schemas
from generator.read.record_path import RecordPath, has_other_schema, parse_record_path
from generator.read.registers.village_words import resolved_words
from generator.read.stems.standing_files import logged_path


class SnapshotStates:
    """The records of two snapshots, paired by path. A record's key is its later path, if it has one.

    ``renamed`` maps new paths to old ones. ``duplicates`` maps a further file of a period to the one
    that counts.
    """

    def __init__(
        self,
        before: Snapshot,
        after: Snapshot,
        config: CountyConfig,
        renamed: Mapping[str, str] | None = None,
    ) -> None:
        self._before = before
        self._after = after
        self._config = config
        shown = ShownFiles(config.root / LOG)
        was = _record_files(before, shown, self._key)
        old_paths = set(was.values())
        now = _record_files(after, shown, self._key, old_paths)
        moved = _former_paths(was, now, moves_within_villages(before, after, renamed or {}, config))
        left = old_paths.difference(moved.values())
        # By key, the path in the earlier snapshot.
        self.former = {path: moved.get(path, path) for path in sorted({*after.content_ids, *left})}
        standing = {path: now[self._key(path)] for path in after.content_ids}
        self.duplicates = {path: other for path, other in standing.items() if other != path}

    def _key(self, path: str) -> str:
        return book_key(self._dated(path))

    def _dated(self, path: str) -> str:
        """Return ``path``, or the canonical path of a document whose name does not give its stem."""
        return logged_path(self._config.root, path) if is_named_freely(path) else path

    def of_villages(
        self, villages: Iterable[Village], day: date = date.max
    ) -> Iterator[tuple[VillageState, VillageState]]:
        """Yield both states of each village that differs. The files of an unknown village have no models."""
        by_folder = {village.folder: village for village in villages}
        prefix = f"{self._config.display_path(self._config.settings.content)}/"
        folders: dict[str, list[str]] = {}
        for path in self.former:
            parts = path.removeprefix(prefix).split("/")[:-1]
            folder = parts[0] if parts and parts[0] in by_folder else "/".join(parts[:2])
            folders.setdefault(folder, []).append(path)
        for folder, paths in folders.items():
            differing = {path for path in paths if self.differs(path) or self._has_other_schema(path)}
            if differing:
                village = by_folder.get(folder)
                reader = VersionReader(self._config, village) if village else None
                yield self._states(paths, differing, reader, day)

    def differs(self, path: str) -> bool:
        """Return whether the record with the key ``path`` has another name or other bytes."""
        former = self.former[path]
        old = self._before.content_ids.get(former)
        new = self._after.content_ids.get(path)
        if old is None or new is None or former.rpartition("/")[2] != path.rpartition("/")[2]:
            return True
        if old == new:
            return former != path
        # The ids of two kinds of snapshot differ even if the files are equal.
        content = self._before.read(former)
        return former != path or content is None or content != self._after.read(path)

    def _has_other_schema(self, path: str) -> bool:
        if self._before.catalogue is self._after.catalogue:
            return False
        subject = self._subject(path)
        snapshots = (self._before, self._after)
        return has_other_schema(*(self._with_schemas(snapshot, subject) for snapshot in snapshots))

    def _with_schemas(self, snapshot: Snapshot, subject: RecordPath) -> RecordPath:
        return with_schemas(subject, snapshot.catalogue, self._config.catalogue)

    def _states(
        self, paths: Sequence[str], differing: set[str], reader: VersionReader | None, day: date
    ) -> tuple[VillageState, VillageState]:
        names = {path.rpartition("/")[2] for path in differing}
        if not names.isdisjoint((WORDS, MAPPING_FILE)):
            # Any table may now be read differently.
            differing = differing | {path for path in paths if record_stem(self._dated(path))}
        listed = [path for path in paths if path in differing and path not in self.duplicates]
        unchanged = [path for path in paths if path not in differing]
        subjects = {path: self._subject(path) for path in listed}
        old = {path: self._version(self._before, self.former[path], subjects[path]) for path in listed}
        new = {path: self._version(self._after, path, subjects[path]) for path in listed}
        words = next((path for path in paths if path.endswith(f"/{WORDS}")), "")
        others = partial(self._others, unchanged)
        return (
            VillageState(
                _existing(old), reader, self._words(self._before, self.former.get(words, "")), others, day
            ),
            VillageState(_existing(new), reader, self._words(self._after, words), others, day),
        )

    def _subject(self, path: str) -> RecordPath:
        subject = parse_record_path(path, self._config)
        if subject.guest is None:
            return subject
        return subject.holding(_content(self._after, path) or _content(self._before, self.former[path]))

    def _version(self, snapshot: Snapshot, path: str, subject: RecordPath) -> RecordVersion | None:
        if path not in snapshot.content_ids:
            return None
        # The village's folder is two levels above a record, as in <village>/finance/2026-03.csv.
        mappings = _content(snapshot, f"{path.rsplit('/', 2)[0]}/{MAPPING_FILE}")
        subject = self._with_schemas(snapshot, subject)
        subject = with_mapping_file(subject, mappings, snapshot.commit or "HEAD").saved_as(path)
        return RecordVersion(
            subject, partial(snapshot.read, path), path=path, stem=record_stem(self._dated(path))
        )

    def _others(self, paths: Iterable[str], item: str) -> list[RecordVersion]:
        item_paths = (path for path in paths if item_of_path(path) == item and path not in self.duplicates)
        versions = (self._version(self._after, path, self._subject(path)) for path in item_paths)
        return [version for version in versions if version is not None and version.subject.item is not None]

    def _words(self, snapshot: Snapshot, path: str) -> Sequence[WordLine] | None:
        if path not in snapshot.content_ids:
            return ()
        content = snapshot.read(path)
        return None if content is None else resolved_words(content, self._config.catalogue)


def _content(snapshot: Snapshot, path: str) -> bytes | None:
    return snapshot.read(path) if path in snapshot.content_ids else None


def _existing(versions: Mapping[str, RecordVersion | None]) -> dict[str, RecordVersion]:
    return {key: version for key, version in versions.items() if version is not None}


def _former_paths(
    was: Mapping[str, str], now: Mapping[str, str], renamed: Mapping[str, str]
) -> dict[str, str]:
    """Map the current path of each record that existed before to its previous path.

    ``was`` and ``now`` give each record's path in the two snapshots. ``renamed`` takes priority.
    """
    old_paths = set(was.values())
    moved = {new: old for new, old in renamed.items() if old in old_paths}
    stayed = old_paths.difference(moved.values())
    kept = {path: was[key] for key, path in now.items() if was.get(key) in stayed} | moved
    arrived = (path for path in now.values() if path not in kept)
    return kept | renamed_books(stayed.difference(kept.values()), arrived, kept.values())


def _record_files(
    snapshot: Snapshot, shown: ShownFiles, key_of: Callable[[str], str], earlier: Container[str] = ()
) -> dict[str, str]:
    """Return the path of the file to read for each record.

    If a record has several files, prefer one in ``earlier``, then a published one, then the shortest path.
    """

    def rank(path: str) -> tuple[object, ...]:
        digest = hashlib.sha256(snapshot.read(path) or b"").hexdigest()
        return path not in earlier, not shown.has(path, digest), len(path), path

    by_path: dict[str, str] = {}
    for path in snapshot.content_ids:
        key = key_of(path)
        by_path[key] = min(by_path[key], path, key=rank) if key in by_path else path
    return by_path
