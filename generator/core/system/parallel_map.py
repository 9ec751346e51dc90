"""A parallel ``map`` over a process pool."""

from __future__ import annotations

import gc
import os
import sys
import threading
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from generator.core.language import _
from generator.core.language.languages import Language
from generator.core.language.translate import (
    current_wording,
    set_terminal_language,
    terminal_language,
    use_wording,
)
from generator.core.system.verbose import is_verbose
from generator.core.values.finding import SetupError

if TYPE_CHECKING:
    from concurrent.futures import Executor, Future
    from multiprocessing.context import BaseContext

# Up to this many tasks are not worth starting processes for.
_FEW = 4
# Tasks queued for each process, so that none runs idle.
_QUEUED_PER_WORKER = 4
# From this many tasks on, workers are spawned: a fork would inherit too much of the parent's memory.
_MANY = 500
_Task = TypeVar("_Task")
_Result = TypeVar("_Result")
_state: Any = None
_wording: Any = None


def parallel_map(
    work: Callable[..., _Result],
    tasks: Sequence[_Task],
    *,
    workers: int = 0,
    make_state: Callable[[], object] | None = None,
    lost: Callable[[_Task], _Result] | None = None,
) -> Iterator[_Result]:
    """Yield the result of ``work`` for each of ``tasks``, in their order; raises what ``work`` raises.

    ``workers`` defaults to the number of cores. ``make_state`` is called once in each process, and its result
    is the first argument of ``work``. ``lost`` gives the result of a task whose process was killed; without
    ``lost``, a killed process raises SetupError.
    """
    workers = min(workers or os.cpu_count() or 1, len(tasks))
    if workers <= 1 or len(tasks) <= _FEW:
        yield from map(work if make_state is None else partial(work, make_state()), tasks)
        return
    from concurrent.futures import ProcessPoolExecutor

    gc.collect()  # or each worker would inherit what earlier work has left
    # Workers print only the steps of --verbose, and a language takes time to send to a spawned process.
    start = (make_state, current_wording(), terminal_language() if is_verbose() else None)
    with ProcessPoolExecutor(workers, process_context(len(tasks)), _init_worker, start) as pool:
        try:
            run = partial(_run_task, work, make_state is not None)
            for task, future in submit_in_order(pool, run, tasks, _QUEUED_PER_WORKER * workers):
                yield _result(task, future, lost)
        finally:
            pool.shutdown(cancel_futures=True)


def process_context(tasks: int) -> BaseContext:
    """Return how processes for so many tasks start: forked, with the loaded set-up, or afresh."""
    import multiprocessing

    return multiprocessing.get_context("fork" if sys.platform == "linux" and tasks < _MANY else "spawn")


def submit_in_order(
    pool: Executor, work: Callable[[_Task], _Result], tasks: Sequence[_Task], most: int
) -> Iterator[tuple[_Task, Future[_Result]]]:
    """Yield each task with its future; no more than ``most`` are in the ``pool`` at a time.

    The limit saves memory: each submitted task also has a pickled copy.
    """
    from concurrent.futures import Future
    from concurrent.futures.process import BrokenProcessPool

    pending: deque[tuple[_Task, Future[_Result]]] = deque()
    for task in tasks:
        if len(pending) >= most:
            yield pending.popleft()
        try:
            future = pool.submit(work, task)
        except BrokenProcessPool as error:
            future = Future()
            future.set_exception(error)
        pending.append((task, future))
    yield from pending


def _result(task: _Task, future: Future[_Result], lost: Callable[[_Task], _Result] | None) -> _Result:
    from concurrent.futures.process import BrokenProcessPool

    try:
        return future.result()
    except BrokenProcessPool:
        if lost is None:
            raise SetupError(_("A worker process stopped, possibly because it ran out of memory")) from None
        return lost(task)


def _init_worker(make_state: Callable[[], object] | None, wording: object, language: Language | None) -> None:
    global _state, _wording  # noqa: PLW0603
    exit_with_parent()
    set_terminal_language(language)
    _state = make_state() if make_state is not None else None
    _wording = wording
    # Everything loaded so far lives until the end, so the garbage collector may skip it.
    gc.freeze()


def _run_task(work: Callable[..., _Result], has_state: bool, task: object) -> _Result:
    with use_wording(*_wording):
        return work(_state, task) if has_state else work(task)


def exit_with_parent() -> None:
    """End this process at once when the one that started it is killed.

    Otherwise it would wait for work for ever, and hold the lock of a dead build.
    """
    import multiprocessing

    parent = multiprocessing.parent_process()

    def watch() -> None:
        if parent is not None:
            parent.join()
            os._exit(1)

    threading.Thread(target=watch, daemon=True).start()
