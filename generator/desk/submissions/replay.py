"""Finds the commits of a submission, and copies them onto another base commit."""

from __future__ import annotations

from generator.core.git.commit_messages import CommitMessage, list_notes
from generator.core.git.repository import CommitAuthor, Repository


def commits_of_submission(repository: Repository, tip: str, count: int) -> list[CommitMessage]:
    """Return the ``count`` commits that end in ``tip``, oldest first."""
    return list(list_notes(repository.repo_root, "--first-parent", "-n", str(count), tip))[::-1]


def replay(repository: Repository, entry: CommitMessage, base: str, more: str = "") -> str:
    """Return an unsigned commit on ``base`` with the files and message of ``entry``, and ``more`` lines."""
    files = repository.changes(entry.parents[0], entry.commit)
    author = CommitAuthor(entry.author, entry.moment)
    return repository.commit(base, files, entry.text + more, author, parents=(base,))
