"""Takes snapshots of all record files: at a commit, at the end of a day, or in a folder."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import list_commits
from generator.core.git.run_git import git_output, run_git
from generator.core.system.clutter import is_hidden_or_clutter
from generator.core.values.publication_log import LogEntry, days_of, state_after
from generator.read.folders.stored_files import format_of, is_named_freely, possible_paths, record_key
from generator.read.stems.standing_files import logged_path


@dataclass(frozen=True, slots=True)
class Snapshot:
    """All record files at one time; ``content_ids`` has a blob id or digest for each path.

    Within one kind of snapshot, equal ids mean equal bytes. ``read`` returns a file's bytes, or None.
    ``catalogue`` has the schemas of that time; without it, today's apply.
    """

    title: str
    content_ids: Mapping[str, str]
    read: Callable[[str], bytes | None] = field(repr=False)
    commit: str = ""
    catalogue: Catalogue | None = field(default=None, repr=False)


def state_at_commit(
    content: Path, display_path: str, commit: str, title: str, reader: BlobReader
) -> Snapshot:
    """Return the record files below ``content`` at ``commit``, with ``display_path`` as their prefix."""
    output = run_git(content, "ls-tree", "-r", "-z", commit).decode("utf-8", "surrogateescape")
    blob_ids: dict[str, str] = {}
    for entry in output.split("\0"):
        head, _tab, path = entry.partition("\t")
        # Mode 120000 is a symbolic link.
        if is_compared(path) and not head.startswith("120000"):
            blob_ids[f"{display_path}/{path}"] = head.split()[2]
    return Snapshot(title, blob_ids, lambda path: reader.read(blob_ids[path]), commit)


def state_of_folder(content: Path, display_path: str, title: str) -> Snapshot:
    """Return the record files now on disk below ``content``, without hidden files and symlinks."""
    files: dict[str, Path] = {}
    for folder, folders, names in os.walk(content):
        folders[:] = sorted(name for name in folders if not is_hidden_or_clutter(name))
        for name in sorted(names):
            path = Path(folder, name)
            if is_compared(path.as_posix()) and not is_hidden_or_clutter(name) and not path.is_symlink():
                files[f"{display_path}/{path.relative_to(content).as_posix()}"] = path

    def read(path: str) -> bytes | None:
        try:
            return files[path].read_bytes()
        except OSError:
            return None

    return Snapshot(title, {path: f"file:{file}" for path, file in files.items()}, read)


def with_deleted_files(snapshot: Snapshot, content: Path, display_path: str, reader: BlobReader) -> Snapshot:
    """Return ``snapshot`` with the last version of each file that its history has deleted."""
    prefix = git_output(content, "rev-parse", "--show-prefix") or ""
    present = set(map(record_key, snapshot.content_ids))
    deleted: dict[str, str] = {}
    for commit in list_commits(content, snapshot.commit or "HEAD"):
        for change in commit.changes:
            path = f"{display_path}/{change.path.removeprefix(prefix)}"
            is_record = change.path.startswith(prefix) and is_compared(path)
            if change.blob and is_record and record_key(path) not in present:
                deleted.setdefault(path, change.blob)

    def read(path: str) -> bytes | None:
        return reader.read(deleted[path]) if path in deleted else snapshot.read(path)

    return replace(snapshot, content_ids={**snapshot.content_ids, **deleted}, read=read)


def commit_on(folder: Path, day: date) -> str | None:
    """Return the last first-parent commit at the end of ``day``, or None if there was none yet.

    A commit never counts as older than its ancestors, whatever its date says.
    """
    by_id = {commit.id: commit for commit in list_commits(folder)}
    first_parents = []
    step = next(iter(by_id.values()), None)
    while step is not None:
        first_parents.append(step)
        step = by_id.get(step.parents[0]) if step.parents else None
    last_id = None
    latest = date.min
    for commit in reversed(first_parents):
        latest = max(latest, commit.day)
        if latest > day:
            break
        last_id = commit.id
    return last_id


def renamed_between(content: Path, display_path: str, before: str, after: str) -> dict[str, str]:
    """Map new paths to old ones for the files that moved between two commits but kept their file name."""
    options = ("-r", "-M", "-z", "--name-status", "--diff-filter=R", "--relative")
    output = run_git(content, "diff-tree", *options, before, after)
    fields = output.decode("utf-8", "surrogateescape").split("\0")
    # Git prints three fields for each rename: the status, the old path and the new path.
    pairs = zip(fields[1::3], fields[2::3], strict=False)
    return {
        f"{display_path}/{new}": f"{display_path}/{old}"
        for old, new in pairs
        if old.rpartition("/")[2] == new.rpartition("/")[2]
    }


def as_published(
    snapshot: Snapshot,
    content: Path,
    display_path: str,
    entries: Sequence[LogEntry],
    day: date,
    reader: BlobReader,
) -> Snapshot:
    """Return the files that were public on ``day``, or ``snapshot`` if the publication log begins later.

    The log is used rather than git's dates, since a commit may claim a false date. A published version that
    is missing from the git history gets an id, but cannot be read.
    """
    # The number of log entries that had been written by ``day``.
    until = sum(written <= day for written in days_of(entries))
    if not until:
        return snapshot
    blobs: dict[str, dict[str, None]] = {}
    prefix = git_output(content, "rev-parse", "--show-prefix") or ""
    for commit in list_commits(content):
        for change in commit.changes:
            if change.blob and change.path.startswith(prefix):
                below = change.path.removeprefix(prefix)
                for logged in (
                    (logged_path(content, below),) if is_named_freely(below) else possible_paths(below)
                ):
                    blobs.setdefault(f"{display_path}/{logged}", {})[change.blob] = None
    blob_ids: dict[str, str] = {}
    for path, digest in state_after(entries[:until]).items():
        versions = list(blobs.get(path, ()))
        if path in snapshot.content_ids and len(versions) < 2:
            blob_ids[path] = snapshot.content_ids[path]
        elif is_compared(path):
            blob_ids[path] = next(
                (blob for blob in versions if _has_digest(reader.read(blob), digest)), digest
            )
    return replace(snapshot, content_ids=blob_ids, read=lambda path: reader.read(blob_ids[path]))


def is_compared(path: str) -> bool:
    """Return whether snapshots include a file of this name."""
    return format_of(path) in ("csv", "yaml") or record_key(path) != path or is_named_freely(path)


def _has_digest(content: bytes | None, digest: str) -> bool:
    return content is not None and hashlib.sha256(content).hexdigest() == digest
