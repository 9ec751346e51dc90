"""Verifies files on this machine on all cores, skipping those that are unchanged since they last passed.

A "part" (``SitePart``) is the files of one manifest: a village's, or the site's top one. A list of persons is
public until its "last day", and its "commitment" is a salted hash of its rows.
"""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache, partial
from pathlib import Path
from typing import Any, NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.config.rule_files import built_in_folders
from generator.core.system.cache_file import read_cache, write_cache
from generator.core.system.file_stats import (
    StatUnreliableError,
    digest,
    file_stat_digest,
    racy_threshold,
    tree_stats,
)
from generator.core.system.loaded_program import engine_state
from generator.core.system.parallel_map import parallel_map
from generator.core.system.server_user import would_leave_root_files
from generator.core.values.finding import Finding, HaltError, Place
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.village import Village
from generator.publish.storage.village_trees import TREES
from generator.publish.verify.site_parts import SitePart
from generator.publish.verify.verify_commitments import verify_lists
from generator.publish.verify.verify_site import verify_part
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader

_UNTIL = re.compile(rb' data-until="([0-9]{4}-[0-9]{2}-[0-9]{2})"')


class ExpiryWatcher:
    """Reads the files of a site, and collects the expiry date of each page that lists persons.

    ``withheld`` are the files that the web server refuses because their list has expired.
    """

    def __init__(self, read: Callable[[str], bytes | None], withheld: set[str]) -> None:
        self._read = read
        self._withheld = withheld
        self.days: dict[str, date] = {}

    def __call__(self, path: str) -> bytes | None:
        """Return the content of a file, None where there is none."""
        content = self._read(path)
        match = _UNTIL.search(content) if content is not None and path.endswith(".html") else None
        if match is not None:
            self.days[path] = date.fromisoformat(match[1].decode())
        return content

    def with_expiry_findings(self, findings: list[Finding], today: date) -> Iterator[Finding]:
        """Yield ``findings``, then a finding for each expired list of persons that is still served.

        A "missing" file that the web server refuses because its list has expired is reported as withheld
        instead.
        """
        for finding in findings:
            is_withheld = finding.code == "site-file-missing" and finding.place.file in self._withheld
            yield Finding.of("list-withheld", finding.place) if is_withheld else finding
        for path, day in sorted(self.days.items()):
            if today > day:
                yield Finding.of("list-over", Place(path), day=day.isoformat())


class VerifyCache(NamedTuple):
    """A cache of what passed verification, in the file ``path``; None turns it off.

    ``key`` names the verified folder and the program. File stats later than ``before`` (ns) are too recent to
    rely on. With ``forgets`` the cache is written but not read.
    """

    path: Path | None
    key: str
    before: int
    forgets: bool = False

    def known(self) -> dict[str, list[Any]]:
        """Return the cached entries; {} if they have another key, or if ``forgets`` is set."""
        content = read_cache(self.path) if self.path is not None and not self.forgets else None
        if content is None:
            return {}
        stored: list[Any] = json.loads(content)
        return stored[1] if stored[0] == self.key else {}

    def keep(self, now: Mapping[str, Sequence[object]]) -> None:
        """Save the entries ``now``; if that fails, the next run verifies the files again."""
        if self.path is None:
            return
        with suppress(HaltError):
            write_cache(self.path, json.dumps([self.key, now]).encode())


def verify_cache_of(root: Path, site: str, reads_all: bool) -> VerifyCache:
    """Return the cache for ``site`` ("" for the lists); only a county's own folder has a cache file.

    The cache holds inodes and change times, so a copy that a pipeline restored matches no file.
    """
    may_cache = (root / "site_config" / "county.yaml").is_file() and not would_leave_root_files(root)
    path = root / "build" / "state" / "verified" / ("site" if site else "lists") if may_cache else None
    location = str(Path(site).absolute()) if site else ""
    program = engine_state()
    key = digest((location, program.stats or program.content_digest()))
    return VerifyCache(path, key, racy_threshold(), forgets=reads_all)


class _PartReport(NamedTuple):
    """The result for one manifest: findings, a digest of file stats ("" if unreliable), and expiry dates."""

    findings: Sequence[Finding]
    stats_digest: str
    days: Mapping[str, date]
    is_read: bool = True


@dataclass(slots=True)
class FolderVerifier:
    """Verifies the parts of the site in ``folder``.

    A part is skipped while its manifest and the stats of its files are unchanged. Afterwards ``unread``
    counts the skipped files, and ``days`` holds the last day of each page that shows persons, if it is before
    ``today``. A site may be verified in several calls. With ``is_hashed`` the villages' files are not read.
    """

    folder: Path
    cache: VerifyCache
    unread: int = 0
    days: dict[str, date] = field(default_factory=dict)
    today: date = date.max
    is_hashed: bool = False
    _cached: dict[str, list[Any]] | None = field(default=None, init=False)
    _passed: dict[str, list[Any]] = field(default_factory=dict, init=False)

    def __call__(self, parts: Sequence[SitePart]) -> Iterator[Sequence[Finding]]:
        """Yield the findings for the files of each manifest in ``parts``, in order."""
        if self._cached is None:
            self._cached = self.cache.known()
        if self.is_hashed:
            parts = [part if part.name == MANIFEST else part._replace(files={}) for part in parts]
        tasks = [(part, self._cached.pop(part.name, None), self.cache.before) for part in parts]
        reports = parallel_map(_verify_cached_part, tasks, make_state=partial(_site_state, self.folder))
        for part, report in zip(parts, reports, strict=True):
            yield report.findings
            self.days |= {page: day for page, day in report.days.items() if day < self.today}
            self.unread += 0 if report.is_read else len(part.files)
            if report.stats_digest and not report.findings:
                days = {page: sys.intern(day.isoformat()) for page, day in report.days.items()}
                self._passed[part.name] = [report.stats_digest, days]
        # The site's top manifest is always verified last, so save the cache when it is reached.
        if any(part.name == MANIFEST for part in parts):
            self.cache.keep(self._passed)
            self._passed = {}


_SiteState = tuple[Callable[[str], "bytes | None"], Path]


def _site_state(folder: Path) -> _SiteState:
    return reader_of(folder), folder


def _verify_cached_part(state: _SiteState, task: tuple[SitePart, list[Any] | None, int]) -> _PartReport:
    read, folder = state
    part, cached, before = task
    stats_digest = _stats_digest(folder, part, before)
    if cached is not None and stats_digest == cached[0]:
        days = {page: date.fromisoformat(day) for page, day in cached[1].items()}
        return _PartReport((), stats_digest, days, is_read=False)
    watched = ExpiryWatcher(read, set())
    findings = verify_part(watched, part)
    return _PartReport(findings, stats_digest, watched.days)


def _stats_digest(folder: Path, part: SitePart, before: int) -> str:
    """Return a digest of a part's manifest and file stats, "" where the stats are unreliable."""
    paths = [*part.files, *(copy for copy, _original in part.copies)]
    try:
        stats = [(path, part.files.get(path), file_stat_digest(f"{folder}/{path}", before)) for path in paths]
    except StatUnreliableError:
        return ""
    return digest(stats)


@dataclass(frozen=True, slots=True)
class ListReport:
    """How many lists the private content folder holds, how many of them were skipped, and the findings."""

    count: int
    unread: int
    findings: tuple[Finding, ...]


def verify_private_lists(config: CountyConfig, cache: VerifyCache) -> ListReport:
    """Compare the lists in the private content folder with their list commitments."""
    cached = cache.known()
    verified = {}
    count = unread = 0
    findings: list[Finding] = []
    villages = walk_county(config).villages
    tasks = [(village, cached.get(village.folder), cache.before) for village in villages]
    reports = parallel_map(_verify_village_lists, tasks, make_state=partial(_list_state, config))
    for village, (stats_digest, lists, is_read) in zip(villages, reports, strict=True):
        mismatches = [finding for finding in lists if finding is not None]
        findings += mismatches
        count += len(lists)
        unread += 0 if is_read else len(lists)
        if stats_digest and not mismatches:
            verified[village.folder] = [stats_digest, len(lists)]
    cache.keep(verified)
    return ListReport(count, unread, tuple(findings))


_ListState = tuple[PackageReader, CountyConfig]


def _list_state(config: CountyConfig) -> _ListState:
    return PackageReader(config), config


def _verify_village_lists(
    state: _ListState, task: tuple[Village, list[Any] | None, int]
) -> tuple[str, Sequence[Finding | None], bool]:
    reader, config = state
    village, cached, before = task
    settings = config.settings
    folders = [root / village.folder for root in (settings.content, settings.private_content) if root]
    folders += (config.root / "schemas", *built_in_folders(config.root))
    try:
        stats = [tree_stats(str(folder), before, depth=1) for folder in folders if folder.is_dir()]
        stats_digest = digest(stats)
    except StatUnreliableError:
        stats_digest = ""
    if cached is not None and stats_digest == cached[0]:
        # The cache has the number of lists, and None stands for a list that matches its commitment.
        return stats_digest, (None,) * cached[1], False
    return stats_digest, verify_lists(reader, village), True


def reader_of(folder: Path) -> Callable[[str], bytes | None]:
    """Return a function that reads a file of the site in ``folder``, or gives None for a missing one.

    Links may lead only into the release or to the village trees. They are resolved once per folder: there are
    hundreds of thousands of files.
    """
    top_folder = os.path.realpath(folder)
    trees = os.path.join(os.path.dirname(os.path.dirname(top_folder)), TREES)  # noqa: PTH118, PTH120 (see above)

    def is_inside(location: str) -> bool:
        return any(f"{location}/".startswith(f"{root}/") for root in (top_folder, trees))

    @lru_cache(maxsize=1024)
    def resolve(below: str) -> str | None:
        resolved = os.path.realpath(f"{top_folder}/{below}")
        return resolved if is_inside(resolved) else None

    def read(path: str) -> bytes | None:
        if ".." in path.split("/"):
            return None
        below, _slash, name = path.rpartition("/")
        location = resolve(below)
        file = f"{location}/{name}"
        if location is None or (os.path.islink(file) and not is_inside(os.path.realpath(file))):  # noqa: PTH114
            return None
        try:
            with open(file, "rb") as content:  # noqa: PTH123
                return content.read()
        except OSError:
            return None

    return read
