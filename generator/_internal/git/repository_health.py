"""Distinguishes a damaged repository from a missing one: an unreadable history is not an empty one."""

from __future__ import annotations

from pathlib import Path

from generator._internal.git.run_git import (
    corruption_message,
    git_error_message,
    git_output,
    has_git,
    last_line,
    try_git,
)
from generator._internal.messages import _
from generator._internal.model.finding import SetupError
from generator._internal.model.publication_log import NAME as LOG


def require_git(*folders: Path) -> None:
    """Raise SetupError where git is missing, and one of ``folders`` has a history or a publication log.

    Pages that are made without the history have no corrections, as if nothing had ever been changed.
    """
    if not has_git() and any(_lies_in_a_repository(folder) or (folder / LOG).is_file() for folder in folders):
        raise SetupError(
            _(
                "没有安装 git，读不到版本历史和更正记录。没有改动任何东西：请安装 git，再运行一次；"
                "已经安装的，请让 PATH 里有它（定时任务的 PATH 和平时的不同）"
            )
        )


def head_commit(folder: Path) -> str:
    """Return the commit checked out around ``folder``, "" where nothing was ever committed.

    Raises SetupError where there are commits but HEAD cannot be resolved.
    """
    require_git(folder)
    found = git_output(folder, "rev-parse", "--verify", "--quiet", "HEAD")
    if found is None and has_git():
        _require_never_committed(folder)
    return found or ""


def require_settled(folder: Path) -> None:
    """Raise SetupError where a rebase is under way around ``folder``: what comes after is not in HEAD yet."""
    store = git_output(folder, "rev-parse", "--absolute-git-dir")
    if store and any((Path(store) / name).exists() for name in ("rebase-merge", "rebase-apply")):
        raise SetupError(
            _("变基（git rebase）还没有做完，后面的提交不在历史里。请先做完（--continue）或取消（--abort）")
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
        if not _lies_in_a_repository(folder):
            return
        error = last_line(result.stderr)
        is_none = error.startswith("fatal: not a git repository (")
        raise SetupError(corruption_message(error) if is_none else git_error_message(result.stderr))
    log, packs = (folder / line for line in result.stdout.decode("utf-8", "surrogateescape").splitlines())
    # A commit leaves a line in the reflog; a clone or `git gc` leaves a pack.
    if (log.is_file() and log.stat().st_size) or any(packs.glob("*.pack")):
        if git_output(folder, "for-each-ref", "--count=1", "refs/heads"):
            raise SetupError(
                _(
                    "HEAD 指向的分支没有了，或在上面还没有提交过。没有改动任何东西："
                    "请用 git switch 回到记录所在的分支，再运行一次"
                )
            )
        raise SetupError(corruption_message(_("HEAD 指向的分支没有了")))


def _lies_in_a_repository(folder: Path) -> bool:
    resolved = folder.resolve()
    paths = [parent / ".git" for parent in (resolved, *resolved.parents)]
    return any(path.is_file() or (path / "objects").is_dir() for path in paths)
