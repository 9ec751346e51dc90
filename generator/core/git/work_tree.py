"""Asks git which folders of records have changed, so that Python need not stat every file."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from generator.core.git.run_git import streaming_git

_MODIFIED = ("status", "--porcelain", "-z", "--no-renames", "--untracked-files=no", "--", ".")
# Unlike `git status` this also lists ignored files and empty folders, which a build sees too.
_UNTRACKED = ("ls-files", "--others", "--directory", "-z")
# An index entry is the line "H 100644 <blob> 0<tab><path>" and indented lines with the file's stat data.
_INDEX = ("ls-files", "-v", "--stage", "--debug")
# A run of entries whose paths begin with the same two names, which the group captures.
_ENTRIES_OF_A_FOLDER = re.compile(rb'[^\t]*\t"?([^/\n]*/?[^/\n]*).*\n(?: .*\n|[^\t]*\t"?\1/.*\n)*')
_STAT_EXCEPT_SIZE = re.compile(rb"\n  (?:ctime|mtime|dev|uid): .*")
_REGULAR_FILE = b"\nH 100"


@contextmanager
def uncommitted_in_background(folder: Path, prefix: str) -> Iterator[Callable[[], list[str]]]:
    """Start git and yield a function that waits for the paths below ``folder`` that differ from HEAD.

    ``prefix`` is the folder's path in its repository. An untracked folder is one path that ends in "/".
    """
    with (
        streaming_git(folder, *_MODIFIED) as modified,
        streaming_git(folder, *_UNTRACKED) as untracked,
    ):
        yield lambda: [
            *(entry[3:].removeprefix(prefix) for entry in _split(modified)),
            *_split(untracked),
        ]


def index_digests(folder: Path, *, across_clones: bool = False) -> dict[str, str]:
    """Return a digest of git's index entries for each folder two levels below ``folder`` ("dong/xi").

    The digest covers stat data beside the blobs: a checkout that converts line ends changes a file's bytes
    but not its blob. It is "" where git does not watch every file: links, submodules, conflicts, and files
    marked assume-unchanged or skip-worktree.

    With ``across_clones``, the size is the only stat data that counts. Fresh checkouts of a commit have the
    same digests, unless they convert line ends differently.
    """
    digests = {}
    with streaming_git(folder, *_INDEX) as index:
        for name, entries in _entries_by_folder(index):
            is_watched = (b"\n" + entries).count(_REGULAR_FILE) == entries.count(b"\n  ctime")
            covered = _STAT_EXCEPT_SIZE.sub(b"", entries) if across_clones else entries
            digests[os.fsdecode(name)] = hashlib.sha256(covered).hexdigest()[:32] if is_watched else ""
    return digests


def _entries_by_folder(index: Iterator[bytes]) -> Iterator[tuple[bytes, bytes]]:
    """Yield each folder's name and index entries; the listing of a city is too large to hold whole."""
    rest = b""
    for chunk in index:
        rest += chunk
        start = 0
        # The last folder may continue in the next chunk.
        for match in list(_ENTRIES_OF_A_FOLDER.finditer(rest, 0, rest.rfind(b"\n") + 1))[:-1]:
            yield match[1], match[0]
            start = match.end()
        rest = rest[start:]
    for match in _ENTRIES_OF_A_FOLDER.finditer(rest):
        yield match[1], match[0]


def _split(output: Iterator[bytes]) -> list[str]:
    return b"".join(output).decode("utf-8", "surrogateescape").split("\0")[:-1]
