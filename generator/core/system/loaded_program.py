"""Identifies the installed program, so that caches and long-lived processes notice when it changes."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from functools import lru_cache
from itertools import islice
from operator import attrgetter
from pathlib import Path
from typing import NamedTuple

from generator import PACKAGE_FOLDER
from generator.core.language import _
from generator.core.system.file_stats import StatUnreliableError, digest, racy_threshold, trusted_stat
from generator.core.system.program_files import files_digest
from generator.core.values.finding import SetupError

# The libraries whose version can change a page. mkdocs-ng replaces mkdocs, so either may be installed.
_LIBRARIES = (
    "mkdocs",
    "mkdocs-ng",
    "mkdocs-material",
    "jinja2",
    "frictionless",
    "pyyaml",
    "markupsafe",
    "pillow",
)
# By folder, the ``modules`` at this process's first build.
_first_seen: dict[Path, int] = {}
_last_read: dict[Path, ProgramState] = {}


class ProgramState(NamedTuple):
    """What the stats of the program's files say."""

    folder: Path
    # A hash of the times and sizes of the Python modules, which only this process can compare.
    modules: int
    # A digest of the stats of all files, and of the versions of Python and the installed packages. It is
    # valid on this machine only, and is "" if the stats are unreliable.
    stats: str

    def content_digest(self) -> str:
        """Return a digest of the program that is the same on every machine. This reads all its files."""
        if not self.stats:
            return _content_digest(self.folder)
        return _known_content_digest(self.folder, self.stats)


def engine_state() -> ProgramState:
    """Return the state of cunwu's own files as this process last read it, if those stats were reliable."""
    state = _last_read.get(PACKAGE_FOLDER)
    return state if state and state.stats else reread_engine_state()


def reread_engine_state() -> ProgramState:
    """Return the present state of cunwu's own files, which every build needs."""
    _last_read[PACKAGE_FOLDER] = program_state(PACKAGE_FOLDER, racy_threshold())
    return _last_read[PACKAGE_FOLDER]


def program_state(folder: Path, before: int) -> ProgramState:
    """Return the state of the files below ``folder``. Stats later than ``before`` (in ns) are unreliable."""
    modules = []
    stats = []
    is_reliable = True
    for entry in _files_in(str(folder)):
        try:
            status = entry.stat()
        except OSError:
            is_reliable = False
            continue
        if entry.name.endswith(".py"):
            modules.append((entry.path, status.st_mtime_ns, status.st_size))
        if not entry.is_file(follow_symlinks=False):
            is_reliable = False
        try:
            stats.append((entry.path, *trusted_stat(status, before)))
        except StatUnreliableError:
            is_reliable = False
    stats_digest = digest((stats, sys.version, _installed_packages())) if is_reliable else ""
    return ProgramState(folder, hash(tuple(modules)), stats_digest)


def require_unchanged_program(program: ProgramState) -> None:
    """Raise SetupError if a module of the program changed since the first call.

    Otherwise pages rendered by the old code in memory would be cached under the new code's digest, and later
    builds would reuse them.
    """
    if _first_seen.setdefault(program.folder, program.modules) != program.modules:
        raise SetupError(_("cunwu was changed or upgraded while it was running; restart it"))


def _content_digest(folder: Path) -> str:
    # Imported here because reading package metadata takes longer than a whole build with no changes.
    from importlib.metadata import distributions

    versions = [library.version for name in _LIBRARIES for library in islice(distributions(name=name), 1)]
    files = files_digest(folder.parent, [folder.name])
    return digest((files, versions, sys.implementation.cache_tag))


@lru_cache(maxsize=1)
def _known_content_digest(folder: Path, _stats: str) -> str:
    return _content_digest(folder)


def _installed_packages() -> list[str]:
    """Return the names of the .dist-info folders, which include each package's version."""
    packages = []
    for folder in filter(os.path.isdir, sys.path):
        packages += sorted(name for name in os.listdir(folder) if name.endswith(".dist-info"))  # noqa: PTH208
    return packages


def _files_in(folder: str) -> Iterator[os.DirEntry[str]]:
    """Yield all entries below ``folder`` but the folders, in a fixed order and without compiled Python."""
    folders = [folder]
    for path in folders:
        with os.scandir(path) as listing:
            entries = sorted(listing, key=attrgetter("name"))
        for entry in entries:
            if not entry.is_dir(follow_symlinks=False):
                yield entry
            elif entry.name != "__pycache__":
                folders.append(entry.path)
