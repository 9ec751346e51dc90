"""Runs the preview's builds in a thread, and knows which files of the site are up to date meanwhile."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterable
from contextvars import copy_context

# Takes the paths of pages that a build has written ahead of the others.
PagesWritten = Callable[[Iterable[str]], None]
Rebuild = Callable[[PagesWritten], None]


class BackgroundBuilds:
    """Runs one build at a time. ``count`` is the number of builds that have started."""

    def __init__(self, rebuild: Rebuild) -> None:
        self.count = 0
        self._rebuild = rebuild
        self._is_building = False
        self._written: set[str] = set()
        self._progress = threading.Condition()

    def start(self) -> None:
        """Start a build when the last one has ended, and return as soon as it has a page to show."""
        with self._progress:
            self._progress.wait_for(lambda: not self._is_building)
            self.count += 1
            self._is_building = True
            self._written.clear()
            # The context holds the language of the build's messages.
            threading.Thread(target=copy_context().run, args=(self._build,), daemon=True).start()
            self._progress.wait_for(lambda: self._written or not self._is_building)

    def wait_for(self, path: str) -> None:
        """Return when the site's file at ``path`` is up to date."""
        with self._progress:
            self._progress.wait_for(lambda: path in self._written or not self._is_building)

    def _build(self) -> None:
        try:
            self._rebuild(self._note_written)
        finally:
            with self._progress:
                self._is_building = False
                self._progress.notify_all()

    def _note_written(self, paths: Iterable[str]) -> None:
        with self._progress:
            self._written.update(paths)
            self._progress.notify_all()
