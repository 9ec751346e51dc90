"""Streams all commits reachable from a revision, with their changed files, from one ``git log``."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from pathlib import Path
from typing import NamedTuple

from generator.core.git.commit_text import undo_conversion
from generator.core.git.parse_raw_log import COMMIT_START, FILES, RawChange, stream_log
from generator.core.git.repository_health import head_commit
from generator.core.git.run_git import git_output, streaming_git
from generator.core.git.trailers import Trailers, presentable, read_trailers
from generator.core.values.publication_log import CHINA


class FileChange(NamedTuple):
    """One changed file in one commit."""

    path: str
    blob: str  # the id of the new content; "" if the file was deleted
    former: str = ""  # the former path of a renamed file
    similarity: int = 0  # how much of a renamed file is unchanged, from 0 to 100


@dataclass(frozen=True, slots=True)
class Commit:
    """One commit, with the files that it changed."""

    id: str
    parents: tuple[str, ...]
    # These two are names, never e-mail addresses.
    author: str
    committer: str
    # The commit's date in China.
    day: date
    trailers: Trailers
    # The differences from the first parent. For a merge, that is everything it merged in.
    changes: tuple[FileChange, ...]
    # In a file's history, this is higher than every ancestor's position, so it orders the commits of one day.
    position: int = field(default=0, compare=False)

    @property
    def short(self) -> str:
        """Return the first digits of the id, as people quote it."""
        return self.id[:7]


# A streamed history: a commit, and after it each of its changes.
GitLogItem = Commit | FileChange


def has_commits(folder: Path) -> bool:
    """Return whether ``folder`` is in a repository in which something was committed; raises SetupError."""
    return bool(head_commit(folder))


def is_shallow(folder: Path) -> bool:
    """Return whether the repository around ``folder`` holds only the end of its history."""
    return git_output(folder, "rev-parse", "--is-shallow-repository") == "true"


def list_commits(folder: Path, revision: str = "HEAD", *, since: str = "") -> list[Commit]:
    """Return the commits that ``revision`` reaches (less those that ``since`` does), newest first.

    Children appear before their parents, whatever their clocks said. Raises SetupError where git fails.
    """
    return list(whole_commits(stream_commits(folder, revision, since=since)))


def stream_commits(
    folder: Path, revision: str = "HEAD", *, since: str = "", last_day: date = date.max
) -> Iterator[GitLogItem]:
    """Yield what ``list_commits`` returns one by one: each commit without its changes, and then those.

    A commit that was made after ``last_day`` gets that date.
    """
    log_format = f"{COMMIT_START}%H%x00%P%x00%an%x00%cn%x00%cI%x00%e%x00%B%x00"
    wanted = [revision, f"^{since}"] if since else [revision]
    selection = ("--topo-order", "--diff-merges=first-parent", "--root", "-M")
    output = ("--raw", "--no-abbrev", "-z", "--encoding=UTF-8", "--no-notes", "--no-color")
    options = (*selection, *output, f"--format={log_format}")
    with streaming_git(folder, "log", *options, *wanted, "--") as log:
        for entry in stream_log(log, parts=7):
            yield _change(entry) if isinstance(entry, RawChange) else _commit(entry, last_day)


def whole_commits(stream: Iterable[GitLogItem]) -> Iterator[Commit]:
    """Yield the commits of ``stream`` with the changes that come after them."""
    head: Commit | None = None
    changes: list[FileChange] = []
    for entry in stream:
        if isinstance(entry, FileChange):
            changes.append(entry)
            continue
        if head is not None:
            yield replace(head, changes=tuple(changes))
        head = entry
        changes = []
    if head is not None:
        yield replace(head, changes=tuple(changes))


def _change(change: RawChange) -> FileChange:
    """Return the change of a file. A symbolic link counts as a deleted file."""
    if change.is_gone or change.mode not in FILES:
        return FileChange(change.former or change.path, "")
    return FileChange(change.path, change.blob, change.former, change.similarity)


def _commit(head: tuple[str, ...], last_day: date) -> Commit:
    commit_id, parents, author, committer, moment, encoding, message = head
    return Commit(
        id=commit_id,
        parents=tuple(parents.split()),
        author=presentable(undo_conversion(author, encoding)),
        committer=presentable(undo_conversion(committer, encoding)),
        day=min(datetime.fromisoformat(moment).astimezone(CHINA).date(), last_day),
        trailers=read_trailers(undo_conversion(message, encoding)),
        changes=(),
    )
