"""A file lock that the operating system releases even if the process is killed."""

from __future__ import annotations

import math
import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

_POLL_SECONDS = 0.1
_PID_BYTES = 20


class LockTimeoutError(Exception):
    """Another process, whose number is the first argument, held the file for too long."""


@contextmanager
def file_lock(path: Path, waiting: Callable[[str], None], *, seconds: float = math.inf) -> Iterator[None]:
    """Hold the file ``path`` until the end of the block; wait ``seconds`` at most for who holds it.

    ``waiting`` is called once, with the number of the process that is waited for. Raises LockTimeoutError.
    """
    handle = os.open(path, os.O_RDWR | os.O_CREAT, 0o644)
    try:
        _wait(handle, waiting, time.monotonic() + seconds)
        # The process id only serves the message of a waiting process, so a full disk is no error here.
        with suppress(OSError):
            os.ftruncate(handle, 0)
            os.lseek(handle, 0, os.SEEK_SET)
            os.write(handle, str(os.getpid()).encode())
        yield
    finally:
        os.close(handle)


def _wait(handle: int, waiting: Callable[[str], None], until: float) -> None:
    is_announced = False
    while not _try_lock(handle):
        os.lseek(handle, 0, os.SEEK_SET)
        holder = os.read(handle, _PID_BYTES).decode("ascii", "replace")
        if time.monotonic() >= until:
            raise LockTimeoutError(holder)
        if not is_announced:
            waiting(holder)
            is_announced = True
        time.sleep(_POLL_SECONDS)


if sys.platform == "win32":

    def _try_lock(handle: int) -> bool:
        import msvcrt

        # Beyond the digits, which others must be able to read.
        os.lseek(handle, _PID_BYTES, os.SEEK_SET)
        try:
            msvcrt.locking(handle, msvcrt.LK_NBLCK, 1)
        except OSError:
            return False
        return True

else:

    def _try_lock(handle: int) -> bool:
        import fcntl

        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
        return True
