"""Parses the NUL-separated output of ``git log --raw -z`` and ``git diff --raw -z``."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from generator.core.git.commit_text import decode_git_text

# Marks the start of a commit in the output: no path or id begins with it.
COMMIT_START = "%x01"
LINK = "120000"
FILES = ("100644", "100755")


@dataclass(frozen=True, slots=True)
class RawChange:
    """One changed file in git's raw output."""

    path: str
    # The mode and the blob id after the change.
    mode: str
    blob: str
    is_gone: bool = False  # whether the file was deleted
    former: str = ""  # the former path of a renamed file
    similarity: int = 0  # how much of a renamed file is unchanged, from 0 to 100


class RawCommit(NamedTuple):
    """One commit in git's raw output: the fields of its format (``head``), and its changed files."""

    head: tuple[str, ...]
    changes: tuple[RawChange, ...]


def parse_raw_log(listing: bytes, parts: int = 1) -> Iterator[RawCommit]:
    """Yield the commits of ``git log --raw --no-abbrev -z`` in their order.

    Its format begins with ``COMMIT_START`` and has ``parts`` fields, separated by NUL (%x00).
    """
    head: tuple[str, ...] = ()
    changes: list[RawChange] = []
    for entry in stream_log([listing], parts):
        if isinstance(entry, RawChange):
            changes.append(entry)
            continue
        if head:
            yield RawCommit(head, tuple(changes))
        head = entry
        changes = []
    if head:
        yield RawCommit(head, tuple(changes))


def stream_log(pieces: Iterable[bytes], parts: int = 1) -> Iterator[tuple[str, ...] | RawChange]:
    """Yield each commit's header fields, then its files; ``pieces`` are chunks of such a listing."""
    fields = _fields(pieces)
    for field in fields:
        entry = field.lstrip(b"\n")
        if entry.startswith(b"\x01"):
            yield (
                decode_git_text(entry[1:]).strip(),
                *(decode_git_text(next(fields)) for _part in range(parts - 1)),
            )
        elif entry.startswith(b":"):
            yield _change(entry, fields)


def _fields(chunks: Iterable[bytes]) -> Iterator[bytes]:
    rest = b""
    for chunk in chunks:
        *whole, rest = (rest + chunk).split(b"\0")
        yield from whole
    yield rest


def read_changes(listing: bytes) -> Iterator[RawChange]:
    """Yield the files of a listing without commits: ``git diff --raw --no-abbrev -z``."""
    fields = iter(listing.split(b"\0"))
    for field in fields:
        if field.startswith(b":"):
            yield _change(field, fields)


def _change(entry: bytes, fields: Iterator[bytes]) -> RawChange:
    """Parse one raw entry, taking its paths from ``fields``. The entry has a colon for each parent."""
    words = entry.lstrip(b":")
    parents = len(entry) - len(words)
    values = words.decode().split()
    mode = values[parents]
    blob = values[2 * parents + 1]
    state = values[-1]
    path = _path(next(fields))
    if state.startswith("R"):
        return RawChange(_path(next(fields)), mode, blob, former=path, similarity=int(state[1:]))
    return RawChange(path, mode, blob, is_gone=not blob.strip("0"))


def _path(field: bytes) -> str:
    return field.decode("utf-8", "surrogateescape")
