"""Deletes what was built before the newest purge: any page, cache or poster may quote the erased value."""

from __future__ import annotations

import shutil
from pathlib import Path

from generator.builder.build_lock import NAME as LOCK
from generator.builder.build_paths import BuildPaths
from generator.system.cache_file import os_errors_as_messages, write_bytes_atomic

_STAMP = "purges"


def forget_purged(root: Path, places: BuildPaths) -> None:
    """Empty the folders of ``places`` unless they were filled after every purge; hold the build lock."""
    if not (root / "purges").is_dir():
        return
    # Most counties have no purge, and every push waits for these imports.
    from generator.builder.expired_posters import NOTE as POSTER_NOTE
    from generator.git.purge.purge_record import record_digests

    purges, stamp = "\n".join(record_digests(root)).encode(), places.states / _STAMP
    if not purges or (stamp.is_file() and stamp.read_bytes() == purges):
        return
    for folder in (places.site, places.audit, places.posters, places.states):
        with os_errors_as_messages(str(folder)):
            for path in list(folder.iterdir()) if folder.is_dir() else ():
                if path.is_dir() and not path.is_symlink():
                    shutil.rmtree(path)
                elif path not in (places.states / LOCK, places.posters / POSTER_NOTE):
                    path.unlink()
    write_bytes_atomic(str(stamp), purges)
