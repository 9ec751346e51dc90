"""Memory: what one process of a build keeps grows by little with each village, and the rest waits on disk."""

from __future__ import annotations

from concurrent.futures import Executor, Future
from datetime import date
from typing import Any

import pytest

from generator.core.system import parallel_map

pytestmark = pytest.mark.slow


class Counted(Executor):
    """Does each task when it is waited for; knows the most that ever waited."""

    def __init__(self) -> None:
        self.waiting: list[Future[Any]] = []
        self.most = 0

    def submit(self, *_told: Any, **_more: Any) -> Future[Any]:
        self.waiting = [future for future in self.waiting if not future.done()]
        future: Future[Any] = Future()
        self.waiting.append(future)
        self.most = max(self.most, len(self.waiting))
        if len(self.waiting) == MOST_WAITING:
            self.waiting[0].set_result(date.min)
        return future


MOST_WAITING = 8


def test_no_more_tasks_wait_in_the_pool_than_keep_its_processes_busy():
    pool = Counted()
    done = parallel_map.submit_in_order(pool, str, range(100), MOST_WAITING)

    assert [next(done)[1].result() for _result in range(92)] == [date.min] * 92
    assert pool.most == MOST_WAITING
