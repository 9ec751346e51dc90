"""Checks out one commit, with its history, into a separate folder."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator.core.git.run_git import git_output, run_git


@contextmanager
def worktree(repository: Path, commit: str, folder: Path) -> Iterator[Path]:
    """Check out ``commit`` into the new ``folder``, yield it, and remove it afterwards.

    Raises SetupError where git knows no such commit.
    """
    add = ("worktree", "add", "--quiet", "--detach")
    run_git(repository, *add, str(folder), commit)
    try:
        yield folder
    finally:
        git_output(repository, "worktree", "remove", "--force", str(folder))


def clone_at(remote: str, commit: str, folder: Path) -> Path:
    """Return a clone of ``remote`` at ``commit``, below ``folder``.

    Each commit is cloned once, with its whole history; an interrupted clone starts again. Raises SetupError
    if the repository or the commit does not exist.
    """
    clone = folder / commit
    if clone.is_dir():
        return clone
    folder.mkdir(parents=True, exist_ok=True)
    temporary = folder / f"{commit}.{os.getpid()}.part"
    shutil.rmtree(temporary, ignore_errors=True)
    options = ("--quiet", "--no-checkout")
    run_git(folder, "clone", *options, "--", remote, str(temporary))
    run_git(temporary, "checkout", "--quiet", "--detach", commit)
    temporary.replace(clone)
    return clone
