"""Notices changes of the program's own files: between builds, and under a process that builds again."""

from __future__ import annotations

import os
from collections.abc import Iterator
from dataclasses import dataclass
from operator import attrgetter
from pathlib import Path

from generator.core.language import _
from generator.core.system.file_stats import StatUnreliableError, digest, trusted_stat
from generator.core.values.finding import SetupError

# By folder, the ``modules`` at this process's first build.
_first_seen: dict[Path, int] = {}


@dataclass(frozen=True, slots=True)
class ProgramState:
    """What the stats of the program's files say. There are over a thousand, so a build reads them once."""

    folder: Path
    # A hash of the times and sizes of the Python modules, which only this process can compare.
    modules: int
    # A digest of the stats of all files. It is "" if the stats are unreliable.
    stats: str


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
    return ProgramState(folder, hash(tuple(modules)), digest(stats) if is_reliable else "")


def require_unchanged_program(program: ProgramState) -> None:
    """Raise SetupError if a module of the program changed since the first call.

    Otherwise pages rendered by the old code in memory would be cached under the new code's digest, and later
    builds would reuse them.
    """
    if _first_seen.setdefault(program.folder, program.modules) != program.modules:
        raise SetupError(_("cunwu was changed or upgraded while it was running; restart it"))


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
