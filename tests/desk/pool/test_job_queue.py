"""The order in which the pool's processes take jobs, and how many may wait."""

from __future__ import annotations

import pytest

from generator.desk.pool import job_queue
from generator.desk.pool.job_queue import Job, JobQueue, QueueFullError


def taken(queue: JobQueue, process: int) -> list[str]:
    """Return the methods of all jobs that a process would take now."""
    return [queued.job.method for queued in iter(lambda: queue.take(process, 0), None)]


def test_a_page_overtakes_imports_and_equal_jobs_keep_their_order():
    queue = JobQueue(1, 10, 0)
    for method, delay in (("first import", 8), ("second import", 8), ("form", 1), ("page", 0)):
        queue.put(Job(method, (), delay=delay))

    assert taken(queue, 0) == ["page", "form", "first import", "second import"]


def test_one_village_has_one_process():
    queue = JobQueue(3, 10, 0)
    for method in ("import", "preview", "review"):
        queue.put(Job(method, (), group="qingxi/qingshi"))

    assert sorted(taken(queue, process) for process in range(3)) == [[], [], ["import", "preview", "review"]]


def test_an_idle_process_helps_one_that_is_held_up_but_reads_no_pictures(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(job_queue, "_LOYAL_SECONDS", -1)
    queue = JobQueue(2, 10, 0)
    queue.put(Job("photograph", (), reads_pictures=True))
    for group in "abcdef":
        queue.put(Job(group, (), group=group))

    assert sorted(taken(queue, 1)) == list("abcdef")


def test_a_portable_job_goes_to_whichever_process_is_free():
    for process in range(3):
        queue = JobQueue(3, 10, 0)
        queue.put(Job("review", (), group="qingxi/qingshi", is_portable=True))

        assert taken(queue, process) == ["review"]


def test_a_running_job_takes_room_until_it_has_ended():
    queue = JobQueue(1, 1, 0)
    queue.put(Job("first", ()))
    running = queue.take(0, 0)
    assert running is not None

    with pytest.raises(QueueFullError):
        queue.put(Job("refused", ()))
    queue.finish(running)
    queue.put(Job("second", ()))

    assert taken(queue, 0) == ["second"]


def test_waiting_uploads_are_limited_in_size_and_pages_still_fit():
    queue = JobQueue(1, 10, 100)
    queue.put(Job("upload", (), size=100))

    with pytest.raises(QueueFullError):
        queue.put(Job("refused", (), size=1))
    queue.put(Job("page", ()))

    assert taken(queue, 0) == ["upload", "page"]
