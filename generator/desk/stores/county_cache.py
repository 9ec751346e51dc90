"""Caches a county's configuration and villages until one of their files changes."""

from __future__ import annotations

import os
import threading
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from generator.read.folders.find_files import County, walk_county
from generator.read.stems.village_files import list_files

FileStats = tuple[tuple[str, int, int], ...]


@dataclass(frozen=True, slots=True)
class CountySnapshot:
    """A county's configuration and villages; ``generation`` counts the reloads."""

    config: CountyConfig
    county: County
    generation: int


class CountyCache:
    """Loads the county below one root, and reloads it after a change.

    While it ``is_watched``, only ``look`` asks the disk: its owner calls that after every change.
    """

    def __init__(self, root: Path) -> None:
        self.is_watched = False
        self._root = root
        self._lock = threading.Lock()
        self._stats: FileStats = ()
        self._snapshot: CountySnapshot | None = None
        self._is_broken = False

    def now(self) -> CountySnapshot:
        """Return the current snapshot; raises SetupError."""
        if self.is_watched and self._snapshot is not None and not self._is_broken:
            return self._snapshot
        return self._reloaded()

    def look(self) -> None:
        """Reload after a change. An error in the configuration is raised by the next call of ``now``."""
        with suppress(SetupError):
            self._reloaded()

    def _reloaded(self) -> CountySnapshot:
        with self._lock:
            stats = tuple(self._current_stats())
            if self._snapshot is None or stats != self._stats:
                try:
                    config = _with_plain_private_root(load_config(self._root, needs_private=True))
                except SetupError:
                    self._is_broken = True
                    raise
                number = self._snapshot.generation + 1 if self._snapshot else 1
                self._snapshot = CountySnapshot(config, walk_county(config), number)
                self._stats = tuple(self._current_stats())
            self._is_broken = False
            return self._snapshot

    def last(self) -> CountySnapshot:
        """Return the snapshot that was last loaded, without looking for changes."""
        return self._snapshot or self.now()

    def _current_stats(self) -> Iterator[tuple[str, int, int]]:
        yield _stat(f"{self._root}/mkdocs.yml")
        for name in ("schemas", "site_config"):
            for folder, _folders, files in os.walk(self._root / name):
                yield from (_stat(f"{folder}/{file}") for file in sorted(files))
        if self._snapshot is not None:
            content = self._snapshot.config.settings.content
            for township in [".", *(entry.folder for entry in self._snapshot.county.townships)]:
                yield _stat(f"{content}/{township}")
                yield _stat(f"{content}/{township}/township.yaml")
            for village in self._snapshot.county.villages:
                yield _stat(f"{content}/{village.folder}/village.yaml")


def _with_plain_private_root(config: CountyConfig) -> CountyConfig:
    """Resolve a folder of lists beside the county, so that display paths are those that submissions store."""
    private = config.settings.private_content
    if private is None or private.resolve().is_relative_to(config.root.resolve()):
        return config
    return replace(config, settings=replace(config.settings, private_content=private.resolve()))


def village_stats(village: Village, config: CountyConfig) -> FileStats:
    """Return path, modification time and size of each file of ``village``."""
    listing = list_files(village, config)
    files = [*listing.files, *listing.commitments, *listing.bank]
    files += [
        file for file in (listing.publications, listing.village_file, listing.links) if file is not None
    ]
    return file_stats(file.path for file in files)


def file_stats(paths: Iterable[Path | str]) -> FileStats:
    """Return path, modification time and size of each file; zeros for a file that is missing."""
    return tuple(_stat(str(path)) for path in paths)


def _stat(path: str) -> tuple[str, int, int]:
    # Paths stay strings: a county has hundreds of villages, and this runs on every request.
    try:
        stat = os.stat(path)  # noqa: PTH116
    except OSError:
        return path, 0, 0
    return path, stat.st_mtime_ns, stat.st_size
