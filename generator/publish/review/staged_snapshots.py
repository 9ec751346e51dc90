"""Takes three snapshots for a request or a commit: its base, the staging area, and what is online.

Each has only the villages in which a staged file, or the schema of a record, differs from the base.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator, Mapping
from functools import cached_property

from generator.compare.changes.snapshots import Snapshot, is_compared
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder
from generator.core.config.schema_files import SCHEMA_FOLDERS
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import run_git
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.read.folders.find_files import COUNTY
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import is_named_freely, possible_paths, record_stem
from generator.read.record_path import definition_of
from generator.read.stems.standing_files import logged_path

_RAW = ("--raw", "--no-abbrev", "--relative", "-z")
# The start of a regular file's mode in git. Other modes are of links, or of files that do not exist.
_FILE_MODE = "100"


class StagedSnapshots:
    """``renamed`` maps new paths to old ones, for the files that moved but kept their file name."""

    def __init__(self, config: CountyConfig, base: str, reader: BlobReader, *, in_hook: bool = False) -> None:
        self._config = config
        self._commit = base
        self._reader = reader
        self._in_hook = in_hook
        self._content = config.display_path(config.settings.content)
        self._shown = ShownFiles(config.root / LOG)
        self.renamed: dict[str, str] = {}
        # The published files whose online version this clone does not have.
        self.lacking: set[str] = set()
        former = dict(self._former_blobs())
        self._former = {path: blob for path, blob in former.items() if path.startswith(f"{self._content}/")}
        # A changed file outside the content folder is a schema.
        self._catalogue = self._former_catalogue() if former != self._former else None
        # The items whose columns differ from those in the base.
        self._redefined = set(_redefined_items(self._catalogue, config.catalogue))
        staged = dict(self._staged_blobs())
        self.staged = self._snapshot(staged, None)
        in_base = {path: blob for path, blob in (staged | self._former).items() if blob}
        self.base = self._snapshot(in_base, self._catalogue)

    @cached_property
    def published(self) -> Snapshot:
        """Return the base with the online versions of all records that the staged files can affect."""
        blobs = dict(self.base.content_ids)
        for folder in self._affected_folders():
            present = {path: blob for path, blob in blobs.items() if _folder(path) == folder}
            for path in present:
                del blobs[path]
            blobs |= self._versions(folder, self._shown.online_in(folder), present)
        for folder in {self._village_of(path) for path in self._former}:
            paths = (f"{folder}/{name}" for name in (WORDS, MAPPING_FILE))
            logged = {path: digest for path in paths if (digest := self._shown.supporting(path))}
            blobs |= self._versions(folder, logged, self.base.content_ids)
        return self._snapshot(blobs, self._published_catalogue() or self._catalogue)

    def _published_catalogue(self) -> Catalogue | None:
        """Return the villages' published schemas; None if they are the base's, or are unknown."""
        villages = {self._village_of(path) for path in self.base.content_ids}
        digests = set(map(self._shown.schemas, villages)) - {""}
        if len(digests) != 1 or (self._catalogue or self._config.catalogue).digest in digests:
            return None
        # Imported late, because the main branch seldom has an unpublished edit of a schema.
        from generator.read.folders.schema_versions import logged_catalogue

        return logged_catalogue(self._config, digests.pop(), self._commit)

    def _affected_folders(self) -> set[str]:
        """Return the folders of the staged records, and of those whose words, mappings or schema differ."""
        reread = {_folder(path) for path in self._former if path.endswith((f"/{WORDS}", f"/{MAPPING_FILE}"))}
        others = (
            path
            for path in self.base.content_ids
            if self._village_of(path) in reread or self._is_redefined(path)
        )
        return {
            _folder(path) for path in (*self._former, *others) if record_stem(path) or is_named_freely(path)
        }

    def _versions(self, folder: str, logged: Mapping[str, str], present: Mapping[str, str]) -> dict[str, str]:
        """Return the real path and the blob of each ``logged`` version, or else those of its present file."""
        missing = dict(logged)
        by_path = {}

        def take(path: str, blob: str) -> None:
            for name in self._logged_paths(path):
                if name in missing and self._digest(blob) == missing[name]:
                    del missing[name]
                    by_path[path] = blob
                    return

        for path, blob in present.items():
            take(path, blob)
        for path, blob in self._committed_blobs(folder) if missing else ():
            take(path, blob)
        for path, blob in present.items():
            if path not in by_path and not missing.keys().isdisjoint(self._logged_paths(path)):
                self.lacking.add(path)
                by_path[path] = blob
        return by_path

    def _logged_paths(self, path: str) -> tuple[str, ...]:
        return (logged_path(self._config.root, path),) if is_named_freely(path) else possible_paths(path)

    def _former_blobs(self) -> Iterator[tuple[str, str]]:
        """Yield each file that differs, with its blob in the base; "" if it is new."""
        folders = (f":(literal){self._content}", SCHEMA_FOLDERS[0])
        options = ("--cached", "-M", *_RAW)
        fields = self._git("diff", *options, self._commit, "--", *folders)
        # Zipping the iterator with itself reads two fields at a time. A rename has a third, the new path.
        for head, path in zip(fields, fields, strict=True):
            mode, _new_mode, blob, _new_blob, status = head.removeprefix(":").split()
            if is_compared(path):
                yield path, blob if mode.startswith(_FILE_MODE) else ""
            if status.startswith("R"):
                new = next(fields)
                yield new, ""
                if new.rpartition("/")[2] == path.rpartition("/")[2]:
                    self.renamed[new] = path

    def _former_catalogue(self) -> Catalogue | None:
        # Imported late, because most commits edit no schema.
        from generator.read.folders.schema_versions import committed_catalogue

        return committed_catalogue(self._config, self._commit, self._reader)

    def _is_redefined(self, path: str) -> bool:
        return _folder(path).rpartition("/")[2] in self._redefined

    def _staged_blobs(self) -> Iterator[tuple[str, str]]:
        listed = self._git("ls-files", "--stage", "-z", "--", f":(literal){self._content}")
        entries = [entry.partition("\t") for entry in listed]
        villages = {self._village_of(path) for path in self._former}
        if self._redefined:
            villages |= {self._village_of(path) for _head, _tab, path in entries if self._is_redefined(path)}
        for head, _tab, path in entries:
            if self._village_of(path) in villages and head.startswith(_FILE_MODE) and is_compared(path):
                yield path, head.split()[1]

    def _committed_blobs(self, folder: str) -> Iterator[tuple[str, str]]:
        """Yield each version that a file in ``folder`` has had, newest first."""
        options = ("--full-history", "-m", "--root", "--format=", "--no-renames", *_RAW)
        fields = self._git("log", *options, self._commit, "--", f":(literal){self._village_of(f'{folder}/')}")
        for head, path in zip(fields, fields, strict=True):
            _old_mode, mode, _old_blob, blob, _status = head.split()
            if mode.startswith(_FILE_MODE) and _folder(path) == folder:
                yield path, blob

    def _git(self, *arguments: str) -> Iterator[str]:
        output = run_git(self._config.root, *arguments, in_hook=self._in_hook)
        return filter(str.strip, os.fsdecode(output).split("\0"))

    def _village_of(self, path: str) -> str:
        folders = path.removeprefix(f"{self._content}/").split("/")[:-1]
        depth = 1 if folders[:1] == [COUNTY] else 2
        return "/".join((self._content, *folders[:depth]))

    def _digest(self, blob: str) -> str:
        return hashlib.sha256(self._reader.read(blob) or b"").hexdigest()

    def _snapshot(self, blobs: Mapping[str, str], catalogue: Catalogue | None) -> Snapshot:
        return Snapshot("", blobs, lambda path: self._reader.read(blobs[path]), self._commit, catalogue)


def _redefined_items(former: Catalogue | None, today: Catalogue) -> Iterator[str]:
    if former is None:
        return
    for name in former.versions.keys() & today.versions.keys():
        old, new = (list(map(definition_of, catalogue.versions[name])) for catalogue in (former, today))
        if old != new:
            yield name


def _folder(path: str) -> str:
    return in_own_folder(path).rpartition("/")[0]
