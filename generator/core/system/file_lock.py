"""A file lock that the operating system releases even if the process is killed."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path


class LockTimeoutError(Exception):
    """Another process held the lock for too long."""


@contextmanager
def file_lock(
    path: Path, waiting: Callable[[], None] = lambda: None, *, seconds: float = math.inf
) -> Iterator[None]:
    """Hold the lock ``path`` until the end of the block. The file and its folder are created if necessary.

    If another process holds the lock, call ``waiting`` once, and raise LockTimeoutError after ``seconds``.
    """
    # Most commands that import this module never take a lock.
    from filelock import FileLock, Timeout

    # The server's hook locks the same file with flock(1), which would ignore a lock of any other kind.
    lock = FileLock(path, thread_local=False, fallback_to_soft=False)
    try:
        lock.acquire(blocking=False)
    except Timeout:
        if seconds > 0:
            waiting()
    if not lock.is_locked:
        try:
            lock.acquire(timeout=seconds)
        except Timeout:
            raise LockTimeoutError(path) from None
    try:
        yield
    finally:
        lock.release()
