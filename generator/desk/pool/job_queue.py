"""Decides which waiting job each process of the pool takes next.

A village's requests go to the process that has its caches, unless that process is held up. Pages overtake
forms, and both overtake imports and previews, for a minute at most.
"""

from __future__ import annotations

import threading
import time
import zlib
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any

# A job waits this long for the process that has its caches, and then goes to any idle one.
_LOYAL_SECONDS = 1.5
_LOOK_SECONDS = 0.1


class QueueFullError(Exception):
    """The pool has as many jobs as it takes. The refused job was not started."""


@dataclass(frozen=True, slots=True)
class Job:
    """A call of a ``method`` in a process of the pool."""

    method: str
    arguments: tuple[object, ...]
    # Jobs of one group go to the same process, whose caches they share.
    group: str = ""
    # Jobs that arrive up to this many seconds later may go first.
    delay: float = 0
    # The number of uploaded bytes.
    size: int = 0
    # The job changes nothing, and so is started again if its process dies.
    is_repeatable: bool = False
    # The job gains little from the caches. While its process is busy, the next free one takes it.
    is_portable: bool = False
    # The job always goes to the first process, because OCR needs hundreds of megabytes.
    reads_pictures: bool = False


@dataclass(slots=True, eq=False)
class QueuedJob:
    """A job that the queue has accepted, and the number of the process that should take it."""

    job: Job
    process: int
    arrived: float
    result: Future[Any]
    lost_processes: int = 0


class JobQueue:
    """Holds at most ``most_jobs`` unfinished jobs, of ``most_bytes`` in total, for so many ``processes``."""

    def __init__(self, processes: int, most_jobs: int, most_bytes: int) -> None:
        self._processes = processes
        self._most_jobs = most_jobs
        self._most_bytes = most_bytes
        self._changed = threading.Condition()
        self._waiting: list[QueuedJob] = []
        self._unfinished: set[QueuedJob] = set()
        # When each process that is not asking for a job stopped asking.
        self._busy_since = dict.fromkeys(range(processes), time.monotonic())

    def put(self, job: Job) -> Future[Any]:
        """Accept a job, and return its future result; raises QueueFullError."""
        process = 0 if job.reads_pictures else zlib.crc32(job.group.encode()) % self._processes
        queued = QueuedJob(job, process, time.monotonic(), Future())
        with self._changed:
            size = job.size + sum(queued_job.job.size for queued_job in self._unfinished)
            if len(self._unfinished) >= self._most_jobs or size > self._most_bytes:
                raise QueueFullError
            self._unfinished.add(queued)
            self.put_back(queued)
        return queued.result

    def put_back(self, queued: QueuedJob) -> None:
        """Let a job that was taken wait again, in its former place."""
        with self._changed:
            self._waiting.append(queued)
            self._waiting.sort(key=lambda queued_job: queued_job.arrived + queued_job.job.delay)
            self._changed.notify_all()

    def take(self, process: int, seconds: float) -> QueuedJob | None:
        """Return the next job for a process, or None if there is none within so many ``seconds``."""
        until = time.monotonic() + seconds
        with self._changed:
            self._busy_since.pop(process, None)
            while (queued := self._next_for(process)) is None and time.monotonic() < until:
                # Another process's job becomes free for this one by the mere passing of time.
                self._changed.wait(_LOOK_SECONDS if self._waiting else until - time.monotonic())
            if queued is not None:
                self._waiting.remove(queued)
            self._busy_since[process] = time.monotonic()
            # The portable jobs of this process are now free for the others.
            self._changed.notify_all()
            return queued

    def finish(self, queued: QueuedJob) -> None:
        """Free the room of a job that has ended."""
        with self._changed:
            self._unfinished.discard(queued)

    def _next_for(self, process: int) -> QueuedJob | None:
        for queued in self._waiting:
            is_passed_on = queued.job.is_portable and queued.process in self._busy_since
            if queued.process == process or is_passed_on:
                return queued
        return next(filter(self._is_free_for_any, self._waiting), None)

    def _is_free_for_any(self, queued: QueuedJob) -> bool:
        if queued.job.reads_pictures or queued.process not in self._busy_since:
            return False
        held_up_since = min(queued.arrived, self._busy_since[queued.process])
        return time.monotonic() - held_up_since > _LOYAL_SECONDS
