"""Marks the folders that a pipeline fills from the private repository, so that ci/clean.sh deletes them.

The mark is inside the folder, so the next job also deletes what a killed job left. The checkout's git folder
lists the folders' paths, because the script must work without cunwu and without valid settings.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator._internal.git.run_git import git_text

# ci/clean.sh knows both names.
MARK = ".cunwu-fetched"
_LIST = "cunwu-fetched"


def claim_folder(root: Path, folder: Path) -> bool:
    """Have ``folder`` deleted after the job in the checkout ``root``, and return whether it will be.

    A folder that has files but no mark belongs to somebody else. Call this before fetching anything.
    """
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


@contextmanager
def claimed_if_filled(root: Path, folder: Path) -> Iterator[None]:
    """Claim ``folder`` for a block that may fetch nothing; a folder that was made in vain is removed again.

    A county without receipts need not have told git to ignore their folder, unless that folder exists.
    """
    existed = folder.exists()
    claim_folder(root, folder)
    try:
        yield
    finally:
        if not existed and list(folder.iterdir()) == [folder / MARK]:
            (folder / MARK).unlink()
            folder.rmdir()


def _has_files(folder: Path) -> bool:
    """Return whether ``folder`` has more than the empty folders that a pull request's check leaves."""
    return any(path.is_symlink() or not path.is_dir() for path in folder.rglob("*"))
