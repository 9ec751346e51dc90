"""One thread writes, whoever asks."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor

from generator.desk.service.workspace import Writer


def test_the_writes_of_many_threads_run_in_one_even_when_they_nest():
    writer = Writer()
    writer.start()

    def write(_number: int) -> str:
        return writer.run(lambda: writer.run(lambda: threading.current_thread().name))

    with ThreadPoolExecutor(4) as callers:
        assert set(callers.map(write, range(8))) == {"writer_0"}
