"""Distinguishes a damaged repository from a missing one: an unreadable history is not an empty one."""

from __future__ import annotations

from pathlib import Path

from generator.core.git.run_git import (
    corruption_message,
    git_failure,
    git_output,
    has_git,
    last_line,
    try_git,
)
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG


def require_git(*folders: Path) -> None:
    """Raise SetupError where git is missing, and one of ``folders`` has a history or a publication log.

    Pages that are made without the history have no corrections, as if nothing had ever been changed.
    """
    if has_git():
        return
    if any(_is_in_a_repository(folder) or (folder / LOG).is_file() for folder in folders):
        raise SetupError(
            _(
                "git is not installed, so neither history nor corrections can be read. "
                "Nothing was changed: install git, then run this again; "
                "if it is installed, check that it is on PATH (scheduled jobs have a PATH of their own)"
            )
        )


def head_commit(folder: Path) -> str:
    """Return the commit checked out around ``folder``, "" where nothing was ever committed.

    Raises SetupError where there are commits but HEAD cannot be resolved.
    """
    require_git(folder)
    output = git_output(folder, "rev-parse", "--verify", "--quiet", "HEAD")
    if output is None and has_git():
        _require_never_committed(folder)
    return output or ""


def require_settled(folder: Path) -> None:
    """Raise SetupError during a rebase around ``folder``, since HEAD then lacks the later commits."""
    store = git_output(folder, "rev-parse", "--absolute-git-dir")
    if store and any((Path(store) / name).exists() for name in ("rebase-merge", "rebase-apply")):
        raise SetupError(
            _(
                "A git rebase is not finished, and later commits are not in the history. "
                "Finish it (--continue) or cancel it (--abort) first"
            )
        )


def require_readable_head(folder: Path) -> None:
    """Raise SetupError where there is a history around ``folder`` whose last commit cannot be read.

    Only the last commit is read; ``cunwu verify`` reads the whole history.
    """
    if not has_git():
        return
    result = try_git(folder, "cat-file", "commit", "HEAD")
    if result.returncode and head_commit(folder):
        raise SetupError(corruption_message(last_line(result.stderr)))


def _require_never_committed(folder: Path) -> None:
    """Raise SetupError where ``folder`` is in a repository that had commits once."""
    result = try_git(folder, "rev-parse", "--git-path", "logs/HEAD", "--git-path", "objects/pack")
    if result.returncode:
        if not _is_in_a_repository(folder):
            return
        error = last_line(result.stderr)
        if error.startswith("fatal: not a git repository ("):
            raise SetupError(corruption_message(error))
        raise git_failure(result.returncode, result.stderr)
    log, packs = (folder / line for line in result.stdout.decode("utf-8", "surrogateescape").splitlines())
    # A commit leaves a line in the reflog; a clone or `git gc` leaves a pack.
    if (log.is_file() and log.stat().st_size) or any(packs.glob("*.pack")):
        if git_output(folder, "for-each-ref", "--count=1", "refs/heads"):
            raise SetupError(
                _(
                    "HEAD points to a branch that no longer exists or has no commits. Nothing was changed. "
                    "Switch back to the records branch with git switch, then run the command again"
                )
            )
        raise SetupError(corruption_message(_("HEAD points to a branch that no longer exists")))


def _is_in_a_repository(folder: Path) -> bool:
    resolved = folder.resolve()
    paths = [parent / ".git" for parent in (resolved, *resolved.parents)]
    return any(path.is_file() or (path / "objects").is_dir() for path in paths)
