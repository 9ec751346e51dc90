"""Runs jobs in a fixed number of processes, and replaces a process that dies.

``ProcessPoolExecutor`` does not fit: it fails every job when one process dies, and it cannot send a job to
the process that has the caches for it.
"""

from __future__ import annotations

import threading
import time
from concurrent.futures import Future
from typing import Any

from generator.core.language.translate import lazy_messages
from generator.desk.pool.channel import ProcessLostError
from generator.desk.pool.job_queue import Job, JobQueue, QueuedJob
from generator.desk.pool.pool_process import OpenWorker, PoolProcess

# How often an idle process is checked, and the pause after one could not be started.
_CHECK_SECONDS = 0.5
# A job that has lost so many processes is probably what kills them.
_MOST_LOST = 2


class RequestPool:
    """``size`` processes, each of which runs one job at a time on what ``open_worker`` returns.

    A job may call the methods of ``offered``, which run in this process. Every new process first runs the
    worker's method ``prepare``.
    """

    def __init__(
        self, open_worker: OpenWorker, offered: object, *, size: int, most_jobs: int, most_bytes: int
    ) -> None:
        self._open_worker = open_worker
        self._offered = offered
        self._queue = JobQueue(size, most_jobs, most_bytes)
        self._lock = threading.Lock()
        self._processes: set[PoolProcess] = set()
        self._outdated: set[PoolProcess] = set()
        self._is_closed = False
        for number in range(size):
            threading.Thread(target=self._keep, args=(number,), name=f"pool-{number}", daemon=True).start()

    def submit(self, job: Job) -> Future[Any]:
        """Return the future result of a job, which may be a ProcessLostError; raises QueueFullError."""
        return self._queue.put(job)

    def renew(self) -> None:
        """Replace each process once its present job has ended, so that nothing stays in its memory."""
        with self._lock:
            self._outdated = set(self._processes)

    def close(self) -> None:
        """End all processes at once, and start no more."""
        with self._lock:
            self._is_closed = True
            for process in self._processes:
                process.kill()

    def _keep(self, number: int) -> None:
        """Keep one process running and supplied with jobs."""
        # The offered methods serve readers of every language.
        with lazy_messages():
            while not self._is_closed:
                try:
                    self._use_new_process(number)
                except Exception as failure:
                    # The machine may be out of memory. A job must not wait for ever for a process.
                    if queued := self._queue.take(number, 0):
                        self._after_loss(queued, ProcessLostError(failure))
                    time.sleep(_CHECK_SECONDS)

    def _use_new_process(self, number: int) -> None:
        with self._lock:
            if self._is_closed:
                return
            process = PoolProcess(self._open_worker, self._offered)
            self._processes.add(process)
        try:
            _prepare(process)
            self._supply(process, number)
        finally:
            with self._lock:
                self._processes.remove(process)
                process.close()

    def _supply(self, process: PoolProcess, number: int) -> None:
        """Give a process jobs until it has died or is outdated."""
        while True:
            queued = self._queue.take(number, _CHECK_SECONDS)
            if not process.is_alive() or process in self._outdated:
                if queued is not None:
                    self._queue.put_back(queued)
                return
            if queued is not None:
                try:
                    self._run(queued, process)
                except ProcessLostError as loss:
                    self._after_loss(queued, loss)
                    return

    def _run(self, queued: QueuedJob, process: PoolProcess) -> None:
        try:
            value = process.channel.call(queued.job.method, *queued.job.arguments)
        except ProcessLostError:
            raise
        except Exception as error:
            self._fail(queued, error)
        else:
            self._queue.finish(queued)
            queued.result.set_result(value)

    def _after_loss(self, queued: QueuedJob, loss: ProcessLostError) -> None:
        queued.lost_processes += 1
        if queued.job.is_repeatable and queued.lost_processes < _MOST_LOST:
            self._queue.put_back(queued)
        else:
            self._fail(queued, loss)

    def _fail(self, queued: QueuedJob, error: Exception) -> None:
        self._queue.finish(queued)
        queued.result.set_exception(error)


def _prepare(process: PoolProcess) -> None:
    """Have a new process load what its jobs need; raises only ProcessLostError."""
    try:
        process.channel.call("prepare")
    except ProcessLostError:
        raise
    except Exception:
        return  # the first job meets the same problem, and reports it
