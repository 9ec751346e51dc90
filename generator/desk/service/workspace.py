"""Lets one write at a time change a county's repositories, and reloads the county after a change."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from contextvars import copy_context
from functools import partial, wraps
from pathlib import Path
from typing import Any, Protocol, TypeVar, cast

from generator.core.git.ref_stamp import ref_stamp
from generator.core.git.repository import GitRefusedError
from generator.core.system.disk_errors import require_room
from generator.core.values.finding import SetupError
from generator.desk.submissions.journal import is_unfinished, journalled
from generator.desk.submissions.plain_words import plain_words
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.sync.publisher_thread import PublisherThread
from generator.read.folders.find_files import County

_Method = TypeVar("_Method", bound=Callable[..., Any])
_Result = TypeVar("_Result")


class Writer:
    """Runs writes one at a time, in the order of their arrival. Until ``start``, their callers run them.

    Its one thread writes submissions, approvals and all else that people ask the desk to commit.
    """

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


class _WritingService(Protocol):
    """A service with methods that write. In a pool process, ``owner`` is its twin in the request process."""

    workspace: Workspace
    owner: object


def by_writer(method: _Method) -> _Method:
    """Run a service's method in the desk's one writer thread, whichever thread or process calls it."""

    @wraps(method)
    def hand_over(service: _WritingService, *arguments: object, **keywords: object) -> object:
        if service.owner is None:
            return service.workspace.writer.run(partial(method, service, *arguments, **keywords))
        try:
            return getattr(service.owner, method.__name__)(*arguments, **keywords)
        finally:
            service.workspace.look_for_changes()

    return cast(_Method, hand_over)


class Workspace:
    """A county's repositories and the desk's ``home`` folder, with the lock under which they are changed."""

    def __init__(self, root: Path, home_folder: Path, *, is_county_desk: bool, is_in_pool: bool) -> None:
        self.root = root
        self.home = home_folder
        self.is_county_desk = is_county_desk
        self.record_roots = RecordRoots(root)
        self.writer = Writer()
        # The writer, the publisher and the clean-up take turns in the repositories.
        self.lock = threading.RLock()
        self.publisher_thread: PublisherThread | None = None
        # Both are called at the end of every write, in this order, before another write begins.
        self.clear_caches: Callable[[], object] = lambda: None
        self.after_write: Callable[[], object] = lambda: None
        self._is_in_pool = is_in_pool
        self._on_change: Callable[[], object] = lambda: None

    @contextmanager
    def locked(self, *, is_atomic: bool = True) -> Iterator[None]:
        """Hold the write lock for a user's request, and then wake the publisher to send the result."""
        try:
            with self.writing(is_atomic=is_atomic):
                yield
        except GitRefusedError as refusal:
            self.worded(refusal)
            raise
        finally:
            if self.publisher_thread is not None:
                self.publisher_thread.wake()

    @contextmanager
    def writing(self, *, is_atomic: bool) -> Iterator[None]:
        """Hold the write lock and keep a journal, so that an interrupted write can be finished or undone."""
        assert not self._is_in_pool, "a method that writes lacks @by_writer"
        with self.lock:
            self.record_roots.refresh()
            # Refuse at once on a full disk, which would otherwise stop the write halfway.
            require_room(self.root)
            repository = self.record_roots.main_repository
            stamp = ref_stamp(repository.store)
            try:
                with journalled(self.record_roots, is_atomic=is_atomic):
                    yield
            finally:
                self.clear_caches()
                if self.publisher_thread is not None and stamp != ref_stamp(repository.store):
                    self.look_for_changes()
                with suppress(SetupError, OSError):
                    self.after_write()

    def worded(self, refusal: GitRefusedError) -> GitRefusedError:
        """Return a refusal, on the county's desk without technical details; a full disk raises OSError."""
        require_room(self.root)
        if self.is_county_desk:
            refusal.args = (plain_words(refusal),)
            refusal.detail = ""
        return refusal

    def watch(self, counties: Callable[[], County], on_change: Callable[[], object]) -> None:
        """Let only ``look_for_changes`` look at the county's files from now on, and not every request.

        ``counties`` returns the villages. ``on_change`` is called whenever the files may have changed.
        """
        self.record_roots.counties = counties
        self.record_roots.is_watched = True
        self._on_change = on_change

    def look_for_changes(self) -> None:
        """Reload the county's settings and villages if their files have changed."""
        # If the settings are broken, the last good ones stay in use, so that a fix can be fetched.
        # Without a repository, tables can still be checked.
        with suppress(SetupError, GitRefusedError):
            self.record_roots.reload()
        self._on_change()

    def recover(self) -> None:
        """Finish or undo an interrupted write. If this fails, the next write tries again."""
        with suppress(GitRefusedError, SetupError, OSError):
            if is_unfinished(self.record_roots):
                with self.writing(is_atomic=True):
                    return
