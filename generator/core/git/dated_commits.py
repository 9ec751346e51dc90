"""Writes reproducible commits, whose ids depend only on their files, messages and dates."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Iterator, Mapping
from datetime import date, datetime, time
from pathlib import Path
from typing import NamedTuple

from generator.core.git.run_git import git_output, git_text, run_git
from generator.core.values.publication_log import CHINA

_SIDE_BRANCH = "refs/heads/cunwu-merged"


class DatedCommit(NamedTuple):
    """A commit to be made; ``files`` are those that it changes, None for one that it deletes.

    ``merged`` makes it a merge: these commits form a branch that starts at its first parent.
    """

    day: date
    role: str
    message: str
    files: Mapping[str, bytes | None]
    merged: tuple[DatedCommit, ...] = ()


def import_commits(root: Path, commits: Iterable[DatedCommit]) -> str:
    """Add ``commits`` to the current branch and return the last one's id; the work tree stays as it is."""
    branch = git_text(root, "symbolic-ref", "HEAD")
    head = git_output(root, "rev-parse", "--verify", "--quiet", "HEAD")
    start = f"reset {branch}\nfrom {head}\n".encode() if head else b""
    stream = b"".join(part for commit in commits for part in _with_branch(commit, branch))
    run_git(root, "fast-import", "--quiet", content=start + stream)
    run_git(root, "reset", "--mixed")
    return git_text(root, "rev-parse", "HEAD")


def _with_branch(commit: DatedCommit, branch: str) -> Iterator[bytes]:
    """Yield the commands of git fast-import for the commits that ``commit`` merges, and for itself."""
    if not commit.merged:
        yield from _commands(commit, branch)
        return
    yield f"reset {_SIDE_BRANCH}\nfrom {branch}\n".encode()
    for merged in commit.merged:
        yield from _commands(merged, _SIDE_BRANCH)
    yield from _commands(commit, branch)
    # A branch that is reset to nothing is not written to the repository.
    yield f"reset {_SIDE_BRANCH}\n".encode()


def _commands(commit: DatedCommit, branch: str) -> Iterator[bytes]:
    seconds = int(datetime.combine(commit.day, time(10), CHINA).timestamp())
    yield f"commit {branch}\ncommitter {commit.role} <role@desk.invalid> {seconds} +0800\n".encode()
    yield _counted(f"{commit.message}\n".encode())
    if commit.merged:
        yield f"merge {_SIDE_BRANCH}\n".encode()
    for name, content in commit.files.items():
        path = os.fsencode(json.dumps(name, ensure_ascii=False))
        mode = b"755" if name.endswith(".sh") else b"644"
        if content is None:
            yield b"D %b\n" % path
        else:
            yield b"M %b inline %b\n%b" % (mode, path, _counted(content))


def _counted(content: bytes) -> bytes:
    return b"data %d\n%b\n" % (len(content), content)
