"""Starts and stops one process of the pool."""

from __future__ import annotations

import io
import multiprocessing
import os
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.connection import wait

from generator.admin.server.desk_gate import NICENESS
from generator.core.language.languages import Language
from generator.core.language.translate import lazy_messages, set_terminal_language, terminal_language
from generator.core.system.parallel_map import exit_with_parent
from generator.desk.pool.channel import Channel, Pipe, ProcessLostError, RemoteObject

# Runs in the new process. It takes what the parent offers, and returns the object whose methods jobs call.
OpenWorker = Callable[[RemoteObject], object]
_BELOW_NORMAL_PRIORITY_CLASS = 0x4000
_THIS_PROCESS = -1


class PoolProcess:
    """A process that answers calls over ``channel``, and that may call the methods of ``offered``."""

    def __init__(self, open_worker: OpenWorker, offered: object) -> None:
        # A fork would inherit the locks that other threads hold, and Windows has none.
        spawning = multiprocessing.get_context("spawn")
        self._pipe, other_end = spawning.Pipe()
        arguments = (other_end, open_worker, terminal_language(), sys.stdout and sys.stdout.encoding)
        self._process = spawning.Process(target=_serve, args=arguments, name="cunwu-pool")
        try:
            self._process.start()
        finally:
            other_end.close()
        self.channel = Channel(self, offered)

    def send_bytes(self, content: bytes) -> None:
        """Send a message to the process."""
        self._pipe.send_bytes(content)

    def recv_bytes(self) -> bytes:
        """Wait for a message from the process; raises EOFError if it dies."""
        # On Windows the pipe stays open if the process dies before it has taken over its end.
        if self._pipe not in wait([self._pipe, self._process.sentinel]):
            raise EOFError
        return self._pipe.recv_bytes()

    def is_alive(self) -> bool:
        """Return whether the process is still running."""
        return self._process.is_alive()

    def kill(self) -> None:
        """End the process at once. A call that is waiting for it raises ProcessLostError."""
        self._process.kill()

    def close(self) -> None:
        """End the process, and free what is left of it."""
        self.kill()
        self._process.join()
        self._pipe.close()


def _serve(pipe: Pipe, open_worker: OpenWorker, language: Language | None, encoding: str | None) -> None:
    exit_with_parent()
    # Ctrl+C reaches every process of a terminal, and the parent then ends this one.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    _lower_priority()
    set_terminal_language(language)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding=encoding, errors="backslashreplace")
    channel = Channel(pipe)
    with suppress(ProcessLostError), lazy_messages():
        channel.offered = open_worker(RemoteObject(channel))
        channel.serve()


def _lower_priority() -> None:
    """Let the process that answers requests go first. Publishing has the same priority as the pool."""
    if sys.platform == "win32":
        import ctypes

        ctypes.windll.kernel32.SetPriorityClass(ctypes.c_void_p(_THIS_PROCESS), _BELOW_NORMAL_PRIORITY_CLASS)
    else:
        os.nice(NICENESS)
