"""Brings a clone's branch up to date with its remote, as a person would by git pull."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from generator.core.git.init_repository import author_options
from generator.core.git.queries import commit_of, reaches
from generator.core.git.run_git import git_lines, git_output, last_line, try_git
from generator.core.language import _, join_list
from generator.core.values.finding import HaltError
from generator.core.values.publication_log import PURGES

# The private repository of lists of persons is restored from a backup without its history. Its first commit
# then names, by this trailer, the one it replaces.
CONTINUES = "Continues"


def catch_up(repo_root: Path, upstream: str) -> None:
    """Put the commits of HEAD after those of ``upstream``; raises HaltError, and then nothing is changed."""
    if commit_of(repo_root, upstream) is None or reaches(repo_root, "HEAD", upstream):
        return
    arguments: tuple[str, ...] = ("merge", "--quiet", "--ff-only")
    if commit_of(repo_root, "HEAD") is not None and not reaches(repo_root, upstream, "HEAD"):
        _require_same_purges(repo_root, upstream)
        # A rebase would drop the signatures of approvals, which are merges, and of the desk's other commits.
        of_desk = ("log", "--format=raw", "--committer=role@desk.invalid", f"{upstream}..HEAD")
        is_signed = any(line.startswith("gpgsig") for line in git_lines(repo_root, *of_desk))
        has_merges = bool(git_lines(repo_root, "rev-list", "--merges", f"{upstream}..HEAD"))
        arguments = ("merge", "--quiet", "--no-edit") if has_merges or is_signed else ("rebase", "--quiet")
        if last_saved := _last_restored(repo_root, upstream):
            arguments = ("rebase", "--quiet", "--onto", upstream)
            upstream = last_saved
    result = try_git(repo_root, *author_options(repo_root), *arguments, upstream)
    if result.returncode:
        conflicts = join_list(git_lines(repo_root, "diff", "--name-only", "--diff-filter=U"))
        if conflicts:
            try_git(repo_root, arguments[0], "--abort")
        elif files := _uncommitted_obstacles(repo_root, upstream, is_rebase=arguments[0] == "rebase"):
            message = _(
                "{folder} has uncommitted changes in {files}, so it cannot take the remote's new commits. "
                "Run git add --all and git commit there, then run cunwu sync"
            )
            raise HaltError(message.format(folder=repo_root, files=join_list(files)))
        raise HaltError(
            _(
                "{folder} cannot be merged with its remote ({problem}); nothing was sent. "
                "Commit your changes there, run git pull --rebase, and follow its instructions"
            ).format(folder=repo_root, problem=conflicts or last_line(result.stderr))
        )


def _uncommitted_obstacles(repo_root: Path, upstream: str, *, is_rebase: bool) -> list[str]:
    """Return the uncommitted files that ``upstream`` would overwrite. Any edited file stops a rebase."""
    paths = partial(git_lines, repo_root, "-c", "core.quotePath=false")
    edited = set(paths("diff", "--name-only", "--no-renames", "HEAD", "--"))
    untracked = set(paths("ls-files", "--others", "--exclude-standard"))
    incoming = set(paths("diff", "--name-only", "--no-renames", f"HEAD...{upstream}", "--"))
    obstacles = (edited | untracked) & incoming
    if is_rebase:
        obstacles |= edited
    return sorted(obstacles)


def left_out_by_restore(repo_root: Path, former: str) -> tuple[str, ...]:
    """Return the files of the ``former`` HEAD that are gone because the history now begins at a restore."""
    if git_output(repo_root, "merge-base", "HEAD", former):
        return ()
    arguments = ("diff", "--name-only", "--no-renames", "--diff-filter=D", former, "HEAD")
    return git_lines(repo_root, "-c", "core.quotePath=false", *arguments)


def _last_restored(repo_root: Path, upstream: str) -> str | None:
    """Return the last local commit that ``upstream`` covers, if it was restored since the last sync."""
    trailer = f"--format=%(trailers:key={CONTINUES},valueonly)"
    first_commits = ("log", "--max-parents=0", trailer)
    for saved in git_lines(repo_root, *first_commits, upstream, "^HEAD", "--"):
        if saved.isalnum() and commit_of(repo_root, saved):
            return git_output(repo_root, "merge-base", "HEAD", saved)
        # This clone is older than the backup, so the backup has all that the remote had at the last fetch.
        return git_output(repo_root, "merge-base", "--fork-point", upstream, "HEAD")
    return None


def _require_same_purges(repo_root: Path, upstream: str) -> None:
    """Raise HaltError if only one side was purged: joining them would bring back what was erased."""
    local_purges, remote_purges = (
        set(git_lines(repo_root, "ls-tree", tip, "--", f"{PURGES}/")) for tip in ("HEAD", upstream)
    )
    if remote_purges - local_purges:
        message = _(
            "Personal data was purged on the remote, and {folder} predates the purge; nothing was sent. "
            "Delete it and clone again"
        )
        raise HaltError(message.format(folder=repo_root))
    if local_purges - remote_purges:
        message = _(
            "Personal data was purged in {folder}, but not yet on the remote. "
            "Run git push --force there first"
        )
        raise HaltError(message.format(folder=repo_root))
