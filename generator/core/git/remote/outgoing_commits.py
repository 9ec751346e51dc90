"""The commits that a push of the checked-out branch would send."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from generator.core.git.queries import commit_of
from generator.core.git.run_git import git_text


@dataclass(frozen=True, slots=True)
class OutgoingCommits:
    """The commits after ``base`` up to ``tip``; ``base`` is "" if the remote has none of the history."""

    base: str
    tip: str

    @property
    def span(self) -> str:
        """Return the commits as a range, written as the pre-push hook writes it."""
        return f"{self.base}..{self.tip}"


def outgoing_commits(repo_root: Path, remote: str, tracked: str) -> OutgoingCommits | None:
    """Return what HEAD adds to the remote-tracking branch ``tracked``; None if ``remote`` has it all.

    A new branch is compared with a commit that another branch of the remote holds.
    """
    unpushed = ("HEAD", "--not", f"--remotes={remote}")
    listed = git_text(repo_root, "rev-list", "--boundary", *unpushed, "--")
    if not listed:
        return None
    boundary = (line.removeprefix("-") for line in listed.splitlines() if line.startswith("-"))
    base = commit_of(repo_root, tracked) or next(boundary, "")
    return OutgoingCommits(base, git_text(repo_root, "rev-parse", "HEAD"))
