"""Brings a clone's branch up to date with its remote, as a person would by git pull."""

from __future__ import annotations

from pathlib import Path

from generator._internal.git.init_repository import author_options
from generator._internal.git.queries import reaches
from generator._internal.git.run_git import git_lines, git_output, last_line, try_git
from generator._internal.messages import _
from generator._internal.model.finding import HaltError
from generator._internal.model.publication_log import PURGES

# Lists are restored without their history. The first commit then names, by this trailer, the one it replaces.
CONTINUES = "Continues"


def commit_of(top: Path, ref: str) -> str | None:
    """Return the commit that ``ref`` names, or None."""
    return git_output(top, "rev-parse", "--verify", "--quiet", f"{ref}^{{commit}}")


def catch_up(top: Path, theirs: str) -> None:
    """Put the commits of HEAD after those of ``theirs``; raises HaltError, and then nothing is changed."""
    if commit_of(top, theirs) is None or reaches(top, "HEAD", theirs):
        return
    words: tuple[str, ...] = ("merge", "--quiet", "--ff-only")
    if commit_of(top, "HEAD") is not None and not reaches(top, theirs, "HEAD"):
        _require_same_purges(top, theirs)
        # A rebase would drop the signatures of approvals, which are merges.
        has_merges = bool(git_lines(top, "rev-list", "--merges", f"{theirs}..HEAD"))
        words = ("merge", "--quiet", "--no-edit") if has_merges else ("rebase", "--quiet")
        if last_saved := _last_restored(top, theirs):
            words, theirs = ("rebase", "--quiet", "--onto", theirs), last_saved
    done = try_git(top, *author_options(top), *words, theirs)
    if done.returncode:
        both = "、".join(git_lines(top, "diff", "--name-only", "--diff-filter=U"))
        if both:
            try_git(top, words[0], "--abort")
        raise HaltError(
            _(
                "{folder} 和远端的合不到一起（{problem}），没有送出。"
                "请在那里先提交改动，再运行 git pull --rebase，照它的提示处理"
            ).format(folder=top, problem=both or last_line(done.stderr))
        )


def _last_restored(top: Path, theirs: str) -> str | None:
    """Return the last of our commits that ``theirs`` covers, if it was restored since we last joined it."""
    trailer = f"--format=%(trailers:key={CONTINUES},valueonly)"
    for saved in git_lines(top, "log", "--max-parents=0", trailer, theirs, "^HEAD", "--"):
        if saved.isalnum() and commit_of(top, saved):
            return git_output(top, "merge-base", "HEAD", saved)
        # We are older than the backup: it has all that the remote had when we last looked.
        return git_output(top, "merge-base", "--fork-point", theirs, "HEAD")
    return None


def _require_same_purges(top: Path, theirs: str) -> None:
    """Raise HaltError if only one side was purged: joining them would bring back what was erased."""
    local_purges, remote_purges = (
        set(git_lines(top, "ls-tree", tip, "--", f"{PURGES}/")) for tip in ("HEAD", theirs)
    )
    if remote_purges - local_purges:
        message = _("远端清除过个人信息，{folder} 里还是清除以前的，没有送出。请删掉它，重新克隆")
        raise HaltError(message.format(folder=top))
    if local_purges - remote_purges:
        message = _("{folder} 里清除过个人信息，远端还没有。请先在那里运行 git push --force")
        raise HaltError(message.format(folder=top))
