"""Stand-ins for the caches and helpers of version 0.1; only ``former_names.tsv`` refers to this module.

They give the same answers without caching anything. Parameters keep the names that they had then.
"""

from __future__ import annotations

import io
import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path
from typing import Any

from generator._internal.build.build_paths import BuildPaths
from generator._internal.build.built_sites import BuiltSite, BuiltSites
from generator._internal.build.config_cache import LoadedConfig, read_config
from generator._internal.build.find_changes import ContentRoot
from generator._internal.build.scan_other_files import other_file_leaks
from generator._internal.build.village_output import manifest_at, matches_manifest
from generator._internal.build.write_output import FileStat, file_stat
from generator._internal.config.county_config import CountyConfig
from generator._internal.git.git_log import GitLogItem, stream_commits
from generator._internal.git.queries import (
    NO_VERSIONS,
    LastCommits,
    list_uncommitted,
    read_head_state,
    short_length,
)
from generator._internal.history.corrections.published_corrections import read_histories
from generator._internal.history.history_index import HistoryIndex
from generator._internal.history.timeline import VillageHistory
from generator._internal.model.finding import Finding
from generator._internal.model.village import Township, Village
from generator._internal.records.find_files import County
from generator._internal.records.village_file import read_township, read_village
from generator._internal.reports.village_summaries import unpack_text
from generator._internal.system.cache_database import DamagedCacheError, open_database
from generator._internal.system.cache_file import read_cache, write_cache
from generator._internal.system.file_stats import digest

Parts = Mapping[str, VillageHistory]


class ReadyHand:
    """A worker forked in advance; callers always had to do without one on some systems."""

    @staticmethod
    def begin() -> None:
        return None


@dataclass
class VillageMemory:
    """Reads village.yaml and township.yaml."""

    path: Path
    setup: str
    before: int

    def village(self, folder: Path, promises: CountyConfig, township: str) -> Village | Finding:
        return read_village(folder, promises, township)

    def township(self, folder: Path, promises: CountyConfig) -> Township | Finding:
        return read_township(folder, promises)

    def save(self) -> None:
        """Store nothing."""


@dataclass
class Notes:
    """Sums over villages."""

    path: Path
    mark: object

    def remember(self, name: str, villages: Sequence[Any], make: Callable[[Sequence[Any]], Any]) -> Any:
        return json.loads(json.dumps(make(villages)))

    def save(self, *, is_all: bool) -> None:
        """Store nothing."""


@dataclass
class Sources:
    """Digests of the stats of villages' files."""

    promises: CountyConfig
    before: int

    def mark(self, village: Village) -> str:
        paths = filter(None, (self.promises.settings.content, self.promises.settings.private_content))
        stats = [ContentRoot(path, None, self.before, ExitStack()).digest(village.folder) for path in paths]
        return digest(stats) if all(stats) else ""


class Past:
    """The history of a county's records."""

    def __init__(self, promises: CountyConfig, memory: Path) -> None:
        self._config, state = promises, read_head_state(promises.settings.content)
        self.head, self.is_shallow = (state.head, state.is_shallow) if state else ("", False)

    def read(self, folders: Iterable[str]) -> Parts:
        return read_histories(self._config, list(folders))

    def changed(self, folders: Iterable[str]) -> dict[str, frozenset[str]]:
        return {folder: commits.changed for folder, (commits, _timeline) in self.read(folders).items()}


@dataclass
class StateFolder:
    """Reads the records of built sites, their summaries unpacked."""

    folder: Path
    writer: str = ""

    def names(self) -> list[str]:
        return sorted(self._sites())

    def load(self, name: str) -> BuiltSite | None:
        site = self._sites().get(name)
        return site and replace(site, summary=json.loads(unpack_text(site.summary) if site.summary else "{}"))

    def _sites(self) -> dict[str, BuiltSite]:
        path = BuildPaths(self.folder, self.folder, self.folder).cache
        with suppress(DamagedCacheError), open_database(path, read_only=True) as cache:
            sites = BuiltSites(cache)
            return {name: sites.get(name) for name in sites.names()}
        return {}


@dataclass(frozen=True)
class Overview:
    """The index of built villages; callers always had to expect an empty one."""

    setup: str = ""
    history: str = ""
    index: str = ""
    villages: Mapping[str, BuiltSite] = field(default_factory=dict)


def load_overview(path: Path, setup: str) -> Overview:
    return Overview()


def save_overview(path: Path, overview: Overview) -> None:
    """Store nothing."""


def load_setup(root: Path, memory: Path, before: int) -> LoadedConfig:
    return read_config(root)


def errors_around(
    setup: LoadedConfig, county: County, day: date, memory: Path, before: int
) -> list[dict[str, Any]]:
    return other_file_leaks(setup.config, county, day)


def stream_remembered(folder: Path, memory: Path) -> Iterator[GitLogItem]:
    return stream_commits(folder)


def read_versions(folder: Path, shown: str) -> LastCommits:
    state = read_head_state(folder)
    if state is None:
        return NO_VERSIONS
    index = HistoryIndex(
        stream_commits(folder), (), prefix=state.prefix, shown=shown, length=short_length(folder)
    )
    commits = {path: commit for name in index.folders for path, commit in index.of(name)[0].items()}
    return LastCommits(state.head, commits, list_uncommitted(folder, shown, state.prefix, ["."]))


def mark_of_part(part: VillageHistory) -> str:
    return digest((sorted(part[0].by_path.items()), part[1].mark))


def restored(output: Path, manifest: str, state: BuiltSite) -> dict[str, FileStat] | None:
    names = {*manifest_at(output / manifest).files, manifest}
    is_intact = matches_manifest(output, manifest.partition("/")[0], names, state.root)
    return {name: file_stat(output / name) for name in names} if is_intact else None


@contextmanager
def keeping(path: Path) -> Iterator[Callable[[bytes], None]]:
    parts: list[bytes] = []
    yield parts.append
    keep_parts(path, parts)


def keep_parts(path: Path, parts: Iterable[bytes]) -> None:
    write_cache(path, b"".join(parts))


def recalling(path: Path) -> io.BytesIO:
    return io.BytesIO(read_cache(path) or b"")


def by_key(lines: Iterable[bytes]) -> dict[bytes, bytes]:
    return dict(line.split(b"\t", 1) for line in lines)


def key_lines(kept: Mapping[bytes, bytes]) -> Iterator[bytes]:
    return (key + b"\t" + value for key, value in kept.items())
