"""Deletes build output older than the last purge, since it may contain the purged value.

A *purge*, or *erasure*, removes personal data from the history of the county or of its lists of persons.
"""

from __future__ import annotations

import shutil
from pathlib import Path

from generator.compare.versions.county_erasures import county_erasures
from generator.core.system.cache_file import write_bytes_atomic
from generator.core.system.disk_errors import build_disk_errors
from generator.publish.builder.build_lock import NAME as LOCK
from generator.publish.builder.build_paths import BuildPaths

PURGES_SEEN = "purges"


class PurgedListsError(Exception):
    """Raised when the build output is older than a purge of the private repository in ``folder``."""

    def __init__(self, folder: Path | None) -> None:
        super().__init__()
        self.folder = folder


def predates_erasure(root: Path, paths: BuildPaths, private: Path | None) -> bool:
    """Return whether the build output predates a purge of the county or of its ``private`` repository."""
    marker = paths.states / PURGES_SEEN
    known = marker.read_bytes() if marker.is_file() else b""
    return any(note.digest.encode() not in known for note in county_erasures(root, private))


def forget_purged(root: Path, paths: BuildPaths, private: Path | None = None) -> None:
    """Delete all build output and caches if they predate a purge. The caller must hold the build lock."""
    if not predates_erasure(root, paths, private):
        return
    # Imported here because most counties never purge, and the import would slow down every push.
    from generator.publish.builder.posters.expired_posters import NOTE as POSTER_NOTE

    for folder in (paths.site, paths.audit, paths.mkdocs, paths.posters, paths.flags.parent, paths.states):
        with build_disk_errors(str(folder)):
            if folder.is_dir():
                for path in list(folder.iterdir()):
                    if path.is_dir() and not path.is_symlink():
                        shutil.rmtree(path)
                    elif path not in (paths.states / LOCK, paths.posters / POSTER_NOTE):
                        path.unlink()
    digests = "\n".join(note.digest for note in county_erasures(root, private))
    write_bytes_atomic(str(paths.states / PURGES_SEEN), digests.encode())
