"""Caches each village's entries of the publication log; only appended lines are parsed."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from functools import cache, partial
from pathlib import Path
from typing import Any, BinaryIO

from generator.compare.versions.first_line import first_line_digest
from generator.compare.versions.public_versions import (
    VILLAGE_FILE,
    log_by_folder,
    with_gone_villages,
    with_moved_folders,
)
from generator.core.config.county_config import CountyConfig
from generator.core.system.cache_database import CacheDatabase
from generator.core.system.packed_text import digest_of, pack_text, unpack_text
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, days_of, read_log
from generator.read.folders.village_file import identifiers_in
from generator.read.stems.standing_files import logged_paths

_SUMMARY = "log"
_FOLDERS = "log of folder"
_CHUNK_BYTES = 1 << 20


class LogCache:
    """Caches the publication log's text for each village in ``folders``, as ``with_log`` would return it."""

    def __init__(
        self, config: CountyConfig, folders: Iterable[str], cache: CacheDatabase, setup_digest: str
    ) -> None:
        self._cache = cache
        self._last_day = config.settings.last_day
        self._base = f"{config.display_path(config.settings.content)}/"
        self._digests: dict[str, str] = {}
        self._first_lines: dict[str, str] = {}
        self._inherited: dict[str, bytes] = {}
        try:
            with (config.root / LOG).open("rb") as log:
                self._update(log, setup_digest)
        except OSError:
            return
        village_paths = {f"{self._base}{folder}" for folder in folders}
        if _vanished(self._digests.keys() - village_paths, config):
            texts = {village_path: unpack_text(self._stored(village_path)) for village_path in self._digests}
            for village_path, text in with_vanished_folders(texts, village_paths, config).items():
                if text != texts.get(village_path):
                    self._inherited[village_path] = pack_text(text)
                    self._digests[village_path] = digest_of(text)
                    self._first_lines.pop(village_path, None)

    def digest(self, folder: str) -> str:
        """Return a digest of one village's log entries."""
        return self._digests.get(f"{self._base}{folder}", "")

    def first_line(self, folder: str) -> str:
        """Return the ``first_line_digest`` of one village's log entries."""
        return self._first_lines.get(f"{self._base}{folder}", "")

    def packed(self, folder: str) -> bytes:
        """Return a village's part of the log as compressed text, for ``PackedHistory.logged``."""
        village_path = f"{self._base}{folder}"
        return self._inherited.get(village_path) or self._stored(village_path)

    def _stored(self, village_path: str) -> bytes:
        return self._cache.require(_FOLDERS, village_path) if village_path in self._digests else b""

    def _update(self, log: BinaryIO, setup_digest: str) -> None:
        # The length and the hash of the part of the log that was parsed, its last time, and two digests by
        # village.
        cached: list[Any] = self._cache.get_json(_SUMMARY, setup_digest) or [0, "", "", {}, {}]
        size, sha256, moment, self._digests, self._first_lines = cached
        hashed = hashlib.sha256()
        while chunk := log.read(min(_CHUNK_BYTES, size - log.tell())):
            hashed.update(chunk)
        appended = _whole_lines(log)
        entries = read_log(appended)[0]
        if size and (hashed.hexdigest() != sha256 or _redates_earlier_lines(moment, entries)):
            self._cache.delete(_SUMMARY)
            log.seek(0)
            self._update(log, setup_digest)
            return
        if not size:
            self._cache.delete(_FOLDERS)
        if not entries:
            return
        for village_path, lines in log_by_folder(entries, self._last_day).items():
            earlier = self._stored(village_path)
            text = unpack_text(earlier) + lines if earlier else lines
            self._cache.put(_FOLDERS, village_path, pack_text(text))
            self._digests[village_path] = digest_of(text)
            self._first_lines[village_path] = first_line_digest(text)
        hashed.update(appended)
        summary = [size + len(appended), hashed.hexdigest(), entries[-1].moment.isoformat()]
        self._cache.replace_json(_SUMMARY, setup_digest, [*summary, self._digests, self._first_lines])


def with_vanished_folders(
    texts: Mapping[str, str], village_paths: Collection[str], config: CountyConfig
) -> Mapping[str, str]:
    """Return the log's ``texts`` by folder, reassigning those of village folders that no longer exist.

    The text of a moved village goes to its new folder, and that of a deleted village to its township's
    office. ``village_paths`` are the current villages.
    """
    vanished = _vanished(texts, config)
    if not vanished:
        return texts
    content = config.settings.content
    base = f"{config.display_path(content)}/"
    folders = (path.parent.relative_to(content).as_posix() for path in content.glob("*/*/village.yaml"))
    present = sorted({*village_paths, *(f"{base}{folder}" for folder in folders)})
    moved = with_moved_folders(
        texts,
        vanished,
        present,
        lambda village_path: _record_hashes(content / village_path.removeprefix(base)),
        cache(partial(_identifiers, config.root)),
    )
    return with_gone_villages(moved, vanished)


def _vanished(village_paths: Iterable[str], config: CountyConfig) -> list[str]:
    content = config.settings.content
    base = f"{config.display_path(content)}/"
    return [
        village_path
        for village_path in village_paths
        if not (content / village_path.removeprefix(base)).is_dir()
    ]


def _identifiers(root: Path, village_path: str, digest: str) -> set[str]:
    """Return the codes and the slug of a village, from git if its folder no longer exists."""
    # Imported late, because few counties have a village that moved.
    from generator.core.git.file_versions import committed_version

    path = f"{village_path}/{VILLAGE_FILE}"
    if (root / path).is_file():
        return identifiers_in((root / path).read_bytes())
    return identifiers_in(committed_version(root, path, digest))


def _record_hashes(folder: Path) -> dict[str, str]:
    files = filter(Path.is_file, (*folder.glob("*/*"), folder / VILLAGE_FILE))
    logged = logged_paths(folder, (file.relative_to(folder).as_posix() for file in files))
    return {name: hashlib.sha256((folder / path).read_bytes()).hexdigest() for path, name in logged.items()}


def _whole_lines(log: BinaryIO) -> bytes:
    content = log.read()
    return content[: content.rfind(b"\n") + 1]


def _redates_earlier_lines(last_moment: str, appended: list[LogEntry]) -> bool:
    """Return whether new log entries reveal a wrong clock, which changes the dates of cached entries."""
    if not appended:
        return False
    last = replace(appended[0], moment=datetime.fromisoformat(last_moment))
    return days_of([last, *appended])[0] != days_of([last])[0]


def has_log(config: CountyConfig) -> bool:
    """Return whether the county has published anything with a log."""
    log = config.root / LOG
    return log.is_file() and log.stat().st_size > 0
