"""The one thread that writes submissions, approvals and all else that people ask the desk to commit."""

from __future__ import annotations

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from typing import TypeVar

_Result = TypeVar("_Result")


class Writer:
    """Runs writes one at a time, in the order of their arrival. Until ``start``, their callers run them."""

    def __init__(self) -> None:
        self._executor: ThreadPoolExecutor | None = None
        self._thread: threading.Thread | None = None

    def start(self) -> None:
        """Run all further writes in the writer's thread."""
        self._executor = ThreadPoolExecutor(1, "writer", self._note_thread)

    def run(self, write: Callable[[], _Result]) -> _Result:
        """Wait for the turn of ``write``, run it and return its result; its exceptions are passed on."""
        if self._executor is None or threading.current_thread() is self._thread:
            return write()
        # The context carries the language of messages.
        return self._executor.submit(copy_context().run, write).result()

    def _note_thread(self) -> None:
        self._thread = threading.current_thread()
