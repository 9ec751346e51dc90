"""Runs the publisher's rounds in the background: after every write, and every few seconds."""

from __future__ import annotations

import threading
from collections.abc import Callable

from generator.core.language.translate import lazy_messages

_POLL_SECONDS = 3.0
_LONGEST_PAUSE = 30.0


class PublisherThread(threading.Thread):
    """Calls ``run_round``, which returns True if there is more to do, and None if it failed."""

    def __init__(self, run_round: Callable[[], bool | None]) -> None:
        super().__init__(name="publisher", daemon=True)
        self._run_round = run_round
        self._is_woken = threading.Event()
        self._is_stopped = False

    def wake(self) -> None:
        """Have a round begin now, or straight after the one that is running."""
        self._is_woken.set()

    def stop(self) -> None:
        """Return once the round that is running has ended; no other begins."""
        self._is_stopped = True
        self.wake()
        self.join()

    def run(self) -> None:
        """Run rounds until stopped; each failure in a row doubles the pause."""
        pause = _POLL_SECONDS
        while not self._is_stopped:
            # Readers of every language see what a round reports.
            with lazy_messages():
                has_more = self._run_round()
            pause = min(2 * pause, _LONGEST_PAUSE) if has_more is None else _POLL_SECONDS
            if not has_more:
                self._is_woken.wait(pause)
            self._is_woken.clear()
