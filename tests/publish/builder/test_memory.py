"""Memory: what one process of a build keeps grows by little with each village, and the rest waits on disk."""

from __future__ import annotations

import gc
import json
import shutil
import tracemalloc
from collections.abc import Iterator, Sequence
from concurrent.futures import Executor, Future
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.check.reports.county_check import check_county
from generator.core.system import parallel_map
from generator.core.system.packed_text import pack_text
from generator.publish.builder import build_county
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.built_sites import BuiltSite
from generator.publish.builder.config_cache import read_config
from generator.publish.builder.jobs import BuildContext, BuildResult, Result, VillageJob
from generator.render.data.village_data import VillageData
from generator.render.village_summaries import SummaryCache, VillageSummary
from tests.support import counties
from tests.support.build import furnished
from tests.support.build.compiled import with_compiled_templates
from tests.support.pages.summaries import made_up_fields
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

# A village of forty pages may cost a process so many bytes: a city has 4,338 of them.
MOST_KEPT, MOST_SUMMED = 4_500, 500


class _Measured(Exception):
    """A build has come as far as it was to be looked at."""


class Weighing:
    """A crew whose villages are done at once, and that weighs what the process keeps when all are."""

    def __init__(self) -> None:
        self.kept = 0

    def run_jobs(self, tasks: Sequence[VillageJob], order: BuildContext) -> Iterator[Result]:
        for job in tasks:
            slug = job.village.slug
            stamps = {f"{slug}/manifest.json": (1, 1)}
            summary = made_up_fields(int(slug[1:]), job.village.name, job.village.township)
            site = BuiltSite(
                job.inputs, AS_OF, None, stamps, pack_text(json.dumps(summary)), root=slug.zfill(64)
            )
            yield BuildResult(slug, 40, 120, 0, site=site)
        gc.collect()
        traces = tracemalloc.take_snapshot().traces if tracemalloc.is_tracing() else ()
        self.kept = sum(trace.size for trace in traces if not is_intern_table(trace))
        raise _Measured


def is_intern_table(trace: tracemalloc.Trace) -> bool:
    """Say whether a block is Python's table of all interned names, which any new path may make it copy."""
    return trace.size > 100_000 and "pathlib" in trace.traceback[0].filename


def add_villages(root: Path, numbers: range) -> None:
    """Give the county such villages with nothing in them yet, in townships without an office of their own."""
    for number in numbers:
        township = root / "content" / f"t{number // 17:03}"
        folder = township / f"v{number:04}"
        folder.mkdir(parents=True)
        code = f"9999{number // 17:05}"
        (township / "township.yaml").write_text(f'name: 第{number // 17}镇\ncode: "{code}000"\n', "utf-8")
        settings = (
            f'slug: v{number:04}\nname: 第{number}村\ncode: "{code}{number % 17 + 200}"\nkind: village\n'
        )
        (folder / "village.yaml").write_text(settings, "utf-8")


def kept_by_build(root: Path) -> int:
    """Return how many bytes a build keeps once all villages of the county at ``root`` were built anew."""
    shutil.rmtree(root / "build" / "state", ignore_errors=True)
    weighing = Weighing()
    with pytest.raises(_Measured):
        run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP, executor=weighing)
    return weighing.kept


@pytest.mark.soak
def test_a_village_that_is_built_costs_the_first_process_a_few_kilobytes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    root = furnished.furnished(tmp_path / "county")
    shutil.rmtree(root / "content")
    add_villages(root, range(20))
    # What is loaded once is no village's.
    setup = read_config(root)
    monkeypatch.setattr(build_county, "cached_config", lambda *_told: setup)
    kept_by_build(root)
    tracemalloc.start()
    try:
        few = kept_by_build(root)
        add_villages(root, range(20, 220))
        many = kept_by_build(root)
    finally:
        tracemalloc.stop()

    assert 0 < (many - few) / 200 < MOST_KEPT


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


@pytest.mark.soak
def test_processes_that_are_begun_afresh_do_what_one_process_does(
    copied: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(parallel_map, "_MANY", 0)
    monkeypatch.setattr(parallel_map, "_FEW", 0)
    before = furnished.pages(copied)
    looked = [check_county(copied, as_of=counties.AS_OF, workers=n) for n in (1, 2)]
    alone, together = ((list(result.findings), result.villages, result.rows) for result in looked)
    shutil.rmtree(copied / "site")
    shutil.rmtree(copied / "build")
    with_compiled_templates(copied)

    assert together == alone
    assert (
        run_build(
            copied, BuildPaths.below(copied), as_of=counties.AS_OF, audit_step=AUDIT_STEP, workers=2
        ).failures
        == []
    )
    assert furnished.pages(copied) == before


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
