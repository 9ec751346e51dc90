"""Detects from file stats, without reading the files, whether they have changed."""

from __future__ import annotations

import hashlib
import os
import stat
import time
from collections.abc import Callable, Sequence

# Two changes this close together may get the same timestamp, so the stat of so young a file proves nothing.
RACY_NS = 2_000_000_000


class StatUnreliableError(Exception):
    """Stats prove nothing here: there is a link, a pipe, too young a file or an unreadable folder."""


def racy_threshold() -> int:
    """Return the time (ns) after which a change is too recent for stats to be trusted.

    This is the only use of the clock below the commands. The time decides what is read again, never what is
    written.
    """
    return time.time_ns() - RACY_NS


def file_stat_digest(path: str, before: int) -> tuple[int, int, int, int]:
    """Return a file's size, times and inode; raises StatUnreliableError if it changed after ``before``."""
    try:
        status = os.lstat(path)
    except OSError:
        raise StatUnreliableError from None
    if not stat.S_ISREG(status.st_mode):
        raise StatUnreliableError
    return trusted_stat(status, before)


def is_hidden(name: str) -> bool:
    """Return whether a file or folder is hidden, and so skipped when records are listed."""
    return name[0] == "."


def tree_stats(
    folder: str, before: int, *, depth: int, leave_out: Callable[[str], bool] = is_hidden
) -> list[object]:
    """Return the names and stats of what is in ``folder``, ``depth`` folders deep, in order of name.

    Raises StatUnreliableError.
    """
    stats: list[object] = []
    try:
        with os.scandir(folder) as listing:
            entries = sorted(listing, key=_name)
        for entry in entries:
            name = entry.name
            if leave_out(name):
                continue
            if entry.is_file(follow_symlinks=False):
                stats.append((name, *trusted_stat(entry.stat(follow_symlinks=False), before)))
            elif not entry.is_dir(follow_symlinks=False):
                raise StatUnreliableError
            elif depth:
                stats.append((name, tree_stats(entry.path, before, depth=depth - 1, leave_out=leave_out)))
            else:
                stats.append(name)
    except OSError:
        raise StatUnreliableError from None
    return stats


def digest(values: Sequence[object]) -> str:
    """Return a digest of the values' ``repr``; file names need not be UTF-8."""
    return hashlib.blake2b(repr(values).encode("utf-8", "surrogateescape"), digest_size=16).hexdigest()


def _name(entry: os.DirEntry[str]) -> str:
    return entry.name


def trusted_stat(status: os.stat_result, before: int) -> tuple[int, int, int, int]:
    """Return the size, times and inode in ``status``; raises StatUnreliableError as ``file_stat_digest``."""
    changed, written = status.st_ctime_ns, status.st_mtime_ns
    # Only file systems such as FAT count in whole seconds. Others need only a tenth of the margin.
    if changed % 10**9 and written % 10**9:
        before += RACY_NS - RACY_NS // 10
    if changed > before or written > before:
        raise StatUnreliableError
    # Unlike the modification time, the change time cannot be set back.
    return status.st_size, written, changed, status.st_ino
