"""A build on a real cluster on loopback: a scheduler and workers, not all of which see the end."""

from __future__ import annotations

import os
import shutil
import signal
import socket
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.digests import config_digest
from generator.publish.builder.jobs import BuildContext
from generator.publish.builder.workers.dask_executor import DaskExecutor, brief_of, run_batch
from tests.support.build.compiled import with_compiled_templates
from tests.support.build.light import light_county
from tests.support.clusters import Cluster, started
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow


def built(county: Path, cluster: Cluster, **options: Any) -> BuildReport:
    progress = options.pop("progress", lambda done, total, name: None)
    executor = DaskExecutor(cluster.address, portion=1, **options)
    if not (county / "build").exists():
        with_compiled_templates(county)
    return run_build(
        county,
        BuildPaths.below(county),
        as_of=AS_OF,
        audit_step=AUDIT_STEP,
        executor=executor,
        progress=progress,
    )


def tree_of(folder: Path) -> dict[str, bytes]:
    return {p.relative_to(folder).as_posix(): p.read_bytes() for p in folder.rglob("*") if p.is_file()}


def preload(folder: Path, deed: str) -> list[str]:
    """Return the arguments of a worker that does ``deed`` instead of building 石桥村."""
    script = folder / "deed.py"
    script.write_text(
        "import os, time, pathlib\n"
        "from generator.publish.builder.village_builder import VillageBuilder\n"
        "def instead(self, task, build=VillageBuilder.build):\n"
        "    if task.village.slug == 'shiqiao':\n"
        f"        {deed}\n"
        "    return build(self, task)\n"
        "if VillageBuilder.build.__name__ == 'build':\n"
        "    VillageBuilder.build = instead\n",
        encoding="utf-8",
    )
    return ["--preload-nanny", str(script)]


@pytest.fixture(scope="module")
def expected(sample_once: Path) -> dict[str, bytes]:
    return built_files(sample_once)


def built_files(county: Path) -> dict[str, bytes]:
    return tree_of(county / "site") | {f"audit/{k}": v for k, v in tree_of(county / "site-audit").items()}


def test_a_cluster_that_loses_a_worker_builds_what_one_machine_does(
    tmp_path: Path, cluster: Cluster, expected: dict[str, bytes]
):
    county = light_county(tmp_path / "there")
    workers = [cluster.add_worker("--no-nanny") for _ in range(2)]

    def lose_one(done: int, total: int, name: str) -> None:
        if done == 1:
            os.killpg(workers[0].pid, signal.SIGKILL)

    report = built(county, cluster, progress=lose_one)

    assert (report.built, report.failures) == (5, [])
    assert workers[0].wait() == -signal.SIGKILL
    assert built_files(county) == expected
    assert built(county, cluster).unchanged == 5


@pytest.mark.soak
def test_workers_that_fetch_the_records_from_git_build_the_same(tmp_path: Path, cluster: Cluster):
    here = light_county(tmp_path / "here")
    git(here, "init", "--quiet", "--initial-branch", "main")
    git(here, "add", "content", "schemas", "site_config", "mkdocs.yml")
    git(here, "commit", "--quiet", "--message", "首次公开")
    git(tmp_path, "clone", "--quiet", "--bare", str(here), "county.git")
    there = tmp_path / "far" / "there"
    git(tmp_path, "clone", "--quiet", str(tmp_path / "county.git"), str(there))
    shutil.copytree(here / "content_private", there / "content_private")
    run_build(here, BuildPaths.below(here), as_of=AS_OF, audit_step=AUDIT_STEP)
    cluster.add_worker()

    report = built(there, cluster, remote=str(tmp_path / "county.git"))

    assert (report.built, report.failures) == (5, [])
    assert built_files(there) == built_files(here)


def test_uncommitted_work_is_not_built_from_git(tmp_path: Path, cluster: Cluster):
    county = light_county(tmp_path / "county")
    git(county, "init", "--quiet", "--initial-branch", "main")
    git(county, "add", "content", "schemas", "site_config", "mkdocs.yml")
    git(county, "commit", "--quiet", "--message", "首次公开")
    (county / "content" / "new.txt").write_text("x", encoding="utf-8")

    with pytest.raises(SetupError, match="没有提交"):
        built(county, cluster, remote=str(county))


@pytest.mark.soak
def test_a_village_that_ends_every_process_is_named_and_the_others_are_built(
    tmp_path: Path, cluster: Cluster
):
    county = light_county(tmp_path / "county")
    for _ in range(2):
        cluster.add_worker(*preload(tmp_path, "os._exit(9)"))

    report = built(county, cluster)

    assert [failure.slug for failure in report.failures] == ["shiqiao"]
    assert "内存" in report.failures[0].reason
    assert report.built == 4


@pytest.mark.soak
def test_a_stuck_worker_is_started_anew(tmp_path: Path, cluster: Cluster, expected: dict[str, bytes]):
    county = light_county(tmp_path / "county")
    mark = tmp_path / "hung"
    deed = f"p = pathlib.Path({str(mark)!r}); p.exists() or (p.touch(), time.sleep(3600))"
    cluster.add_worker(*preload(tmp_path, deed))
    messages: list[str] = []

    report = built(county, cluster, timeout=8, notify=messages.append)

    assert mark.exists()
    assert messages
    assert all("8 秒没有动静" in text for text in messages)
    assert (report.built, report.failures) == (5, [])
    assert built_files(county) == expected


def test_a_scheduler_that_is_not_there_is_one_clear_error(tmp_path: Path):
    county = light_county(tmp_path / "county")
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        address = f"tcp://127.0.0.1:{taken.getsockname()[1]}"
        executor = DaskExecutor(address, arrival=1)

        with pytest.raises(SetupError, match=f"连不上调度器 {address}"):
            run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, executor=executor)


@pytest.mark.soak
def test_a_scheduler_without_workers_is_one_clear_error(tmp_path: Path, cluster: Cluster):
    county = light_county(tmp_path / "county")

    with pytest.raises(SetupError, match="一台工作机也没有"):
        built(county, cluster, arrival=1)


@pytest.mark.parametrize(
    ("change", "message"), [({"setup": "other"}, "程序或者设置"), ({"needed": ("/nowhere",)}, "看不到文件夹")]
)
def test_a_machine_that_would_build_something_else_is_refused(
    tmp_path: Path, change: dict[str, Any], message: str
):
    county = light_county(tmp_path / "county")
    paths = BuildPaths.below(county)
    context = BuildContext(
        load_config(county), config_digest(county), AS_OF, paths.site, paths.states, audit_step=AUDIT_STEP
    )
    worker_config = replace(brief_of(context), **change)

    with pytest.raises(SetupError, match=message):
        run_batch(worker_config, [], str(tmp_path / "scratch"))


def git(folder: Path, *arguments: str) -> None:
    person = ("-c", "user.name=会计", "-c", "user.email=clerk@cunwu.example")
    subprocess.run(["git", *person, *arguments], cwd=folder, check=True)


@pytest.mark.soak
def test_a_scheduler_that_is_lost_during_the_build_is_one_clear_error(tmp_path: Path):
    county = light_county(tmp_path / "county")
    with started(tmp_path) as cluster:
        cluster.add_worker(*preload(tmp_path, f"os.kill({cluster.processes[0].pid}, 9), time.sleep(3600)"))

        with pytest.raises(SetupError, match="和调度器断开了"):
            built(county, cluster, arrival=15)
