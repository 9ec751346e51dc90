"""Finds the earlier versions of one file."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_output

# One entry of git's raw output. The groups are the new blob, the status letter and the path.
_RAW_CHANGE = re.compile(r":\d+ \d+ \w+ (\w+) (\w)\0([^\0]*)\0")


class FileRevision(NamedTuple):
    """A commit that wrote a file, with the id of the new content; ``blob`` is "" if it deleted the file."""

    commit: str
    day: date
    blob: str


def file_changes(folder: Path, name: str, key_of: Callable[[str], str]) -> list[FileRevision]:
    """Return the changes of the file in ``folder`` that ``key_of`` calls ``name``, newest first.

    Renaming the file to another spelling of that name is not a deletion.
    """
    commits = ("--full-history", "--date-order", "-m", "--format=%x00%x00commit %H %cs ")
    files = ("--raw", "--root", "--no-abbrev", "--no-renames", "--relative", "-z")
    options = (*commits, *files)
    listed = git_output(folder, "log", *options, "HEAD", "--", ".") or ""
    changes = []
    for entry in listed.split("\0\0commit ")[1:]:
        commit, day, raw = entry.split(" ", 2)
        path_changes = [
            (blob, status) for blob, status, path in _RAW_CHANGE.findall(raw) if key_of(path) == name
        ]
        if path_changes:
            written = next((blob for blob, status in path_changes if status != "D"), "")
            changes.append(FileRevision(commit, date.fromisoformat(day), written))
    return changes


def changed_blobs(root: Path, folder: str) -> Iterator[dict[str, str]]:
    """Yield the new blobs of each commit below ``folder`` by path, oldest first; "" for a deleted file."""
    commits = ("--full-history", "--topo-order", "--reverse", "-m", "--format=%x00%x00commit")
    files = ("--raw", "--root", "--no-abbrev", "--no-renames", "--relative", "-z")
    listed = git_output(root, "log", *commits, *files, "HEAD", "--", f":(literal){folder}") or ""
    for entry in listed.split("\0\0commit\0"):
        changes = _RAW_CHANGE.findall(f"{entry}\0")
        yield {path: "" if status == "D" else blob for blob, status, path in changes}


# Gives the names under which a path may be known.
# A tuple, because any wider type would accept a string, and match files by a common letter.
NamesOf = Callable[[str], tuple[str, ...]]


def committed_names(folder: Path, path: str, names_of: NamesOf) -> list[str]:
    """Return ``path``, and the files ever committed near it to which ``names_of`` gives a common name.

    The folders beside that of ``path`` are searched too, because a folder may have been renamed. A file
    matches every path in a folder if ``names_of`` gives it the name of that folder.
    """
    above = PurePosixPath(path).parent.parent
    options = ("--full-history", "-m", "--format=", "--name-only", "--no-renames", "--relative", "-z")
    listed = git_output(folder, "log", *options, "HEAD", "--", f":(literal){above}") or ""
    beside = set(listed.split("\0")) - {path}
    wanted = {*names_of(path), path.rpartition("/")[0]}
    return [path, *sorted(other for other in beside if wanted.intersection(names_of(other)))]


class CommittedFile(NamedTuple):
    """The ``content`` that a ``commit`` has at ``path``."""

    commit: str
    path: str
    content: bytes


def committed_version(folder: Path, path: str, sha256: str, names_of: NamesOf | None = None) -> bytes | None:
    """Return the content of the ``committed_file``."""
    file = committed_file(folder, path, sha256, names_of)
    return file.content if file else None


def committed_file(folder: Path, path: str, sha256: str, names_of: NamesOf | None) -> CommittedFile | None:
    """Return the version with this digest that ``path`` below ``folder`` had in a commit that HEAD reaches.

    With ``names_of`` all its ``committed_names`` are searched.
    """
    with BlobReader(folder) as reader:
        for name in committed_names(folder, path, names_of) if names_of else [path]:
            commits = git_output(folder, "rev-list", "--full-history", "HEAD", "--", f":(literal){name}")
            for commit in (commits or "").split():
                content = reader.read(f"{commit}:./{name}")
                if content is not None and hashlib.sha256(content).hexdigest() == sha256:
                    return CommittedFile(commit, name, content)
    return None
