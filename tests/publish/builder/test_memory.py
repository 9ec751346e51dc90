"""Memory: what one process of a build keeps grows by little with each village, and the rest waits on disk."""

from __future__ import annotations

import gc
import json
import shutil
import tracemalloc
from concurrent.futures import Executor, Future
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.system import parallel_map
from generator.core.system.packed_text import pack_text
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.render.data.village_data import VillageData
from generator.render.village_summaries import SummaryCache, VillageSummary
from tests.support import counties
from tests.support.pages.summaries import made_up_fields

pytestmark = pytest.mark.slow

# The bytes that the summary of a village may cost a process: a city has 4,338 villages.
MOST_SUMMED = 500


def test_a_summary_stays_packed_while_the_portal_asks_one_village_after_the_other():
    summary_texts = [json.dumps(made_up_fields(number, f"第{number}村", "t001")) for number in range(300)]
    contents = [pack_text(text) for text in summary_texts]
    tracemalloc.start()
    reader = SummaryCache()
    # The summaries that stay unpacked are as many in a county as in a province.
    for content in contents:
        reader.details(content)
    constant = tracemalloc.get_traced_memory()[0]
    summaries = [VillageSummary(content, reader) for content in contents]
    asked = {tuple(summary.details.newest["item7"]) for summary in summaries for _again in range(2)}
    kept = tracemalloc.get_traced_memory()[0] - constant
    tracemalloc.stop()

    assert asked == {("2026年9月", "on-time")}
    assert [[entry._asdict() for entry in summary.details.late] for summary in summaries] == [
        json.loads(text)["late"] for text in summary_texts
    ]
    assert kept / len(summary_texts) < MOST_SUMMED
    assert reader.details.cache_info().currsize < len(summary_texts) / 4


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


def test_a_built_village_is_freed_without_the_garbage_collector(copied: Path):
    shutil.rmtree(copied / "site")
    gc.collect()
    gc.set_debug(gc.DEBUG_SAVEALL)
    try:
        report = run_build(
            copied, BuildPaths.below(copied), as_of=counties.AS_OF, audit_step=AUDIT_STEP, workers=1
        )
        gc.collect()
        uncollected = [garbage.village.slug for garbage in gc.garbage if type(garbage) is VillageData]
    finally:
        gc.set_debug(0)
        gc.garbage.clear()

    assert report.failures == []
    assert report.pages > 0
    assert uncollected == []
