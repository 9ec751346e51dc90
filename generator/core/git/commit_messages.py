"""Lists commit messages, along a history or at the refs of a repository.

The "notes" of ``list_notes`` are commit messages, and have nothing to do with ``git notes``.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from generator.core.git.commit_text import decode_git_text, undo_conversion
from generator.core.git.run_git import run_git

_END = b"\0\0\0"


@dataclass(frozen=True, slots=True)
class CommitMessage:
    """A commit's message and author; ``moment`` is the commit time."""

    commit: str
    parents: tuple[str, ...]
    moment: datetime
    author: str
    email: str
    text: str
    ref: str = ""


def list_notes(repo_root: Path, *arguments: str) -> Iterator[CommitMessage]:
    """Yield the commits that ``git log`` lists with these arguments, newest first."""
    form = "--format=%H%x00%P%x00%cI%x00%e%x00%an%x00%ae%x00%B%x00%x00%x00"
    output = run_git(repo_root, "log", "--encoding=UTF-8", form, *arguments)
    for fields in _entries(output):
        if len(fields) >= 7:
            commit, parents, moment, encoding, *texts = fields[:7]
            author, email, text = (undo_conversion(words, encoding) for words in texts)
            yield CommitMessage(
                commit, tuple(parents.split()), datetime.fromisoformat(moment), author, email, text
            )


def list_ref_commits(repo_root: Path, *arguments: str) -> Iterator[CommitMessage]:
    """Yield the commits that refs point to, as ``git for-each-ref`` lists them."""
    form = (
        "--format=%(objectname)%00%(parent)%00%(committerdate:iso-strict)%00%(authorname)%00"
        "%(authoremail:trim)%00%(refname)%00%(contents)%00%00%00"
    )
    output = run_git(repo_root, "for-each-ref", form, *arguments)
    for fields in _entries(output):
        if len(fields) >= 7 and fields[2]:
            commit, parents, moment, author, email, ref, text = fields[:7]
            when = datetime.fromisoformat(moment)
            yield CommitMessage(
                commit=commit,
                parents=tuple(parents.split()),
                moment=when,
                author=author,
                email=email,
                text=text,
                ref=ref,
            )


def _entries(output: bytes) -> Iterator[list[str]]:
    for entry in output.split(_END):
        yield [decode_git_text(field) for field in entry.lstrip(b"\n").split(b"\0")]
