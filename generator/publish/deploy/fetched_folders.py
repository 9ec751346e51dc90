"""Marks the folders that a pipeline fills from the private repository, so that ci/clean.sh deletes them.

The mark is inside the folder, so the next job also deletes what a killed job left. The checkout's git folder
lists the folders' paths, because the script must work without cunwu and without valid settings.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator.core.git.run_git import git_text

# ci/clean.sh knows both names.
MARK = ".cunwu-fetched"
_LIST = "cunwu-fetched"


@contextmanager
def claimed_folder(root: Path, folder: Path) -> Iterator[bool]:
    """Mark ``folder`` so that what the block fetches into it is deleted after the job in ``root``.

    Yields False for a folder that has files but no mark, which belongs to somebody else. If the block fetches
    nothing, the folder is left as it was, because the build treats missing and empty folders differently.
    """
    existed = folder.exists()
    is_claimed = _claim(root, folder)
    try:
        yield is_claimed
    finally:
        if list(folder.iterdir()) == [folder / MARK]:
            (folder / MARK).unlink()
            if not existed:
                folder.rmdir()


def _claim(root: Path, folder: Path) -> bool:
    folder = folder.resolve()
    mark = folder / MARK
    if not mark.is_file() and _has_files(folder):
        return False
    store = Path(git_text(root, "rev-parse", "--absolute-git-dir"))
    with (store / _LIST).open("ab") as paths:
        paths.write(os.fsencode(folder) + b"\n")
    folder.mkdir(parents=True, exist_ok=True)
    mark.touch()
    return True


def _has_files(folder: Path) -> bool:
    """Return whether ``folder`` has more than the empty folders that a pull request's check leaves."""
    return any(path.is_symlink() or not path.is_dir() for path in folder.rglob("*"))
