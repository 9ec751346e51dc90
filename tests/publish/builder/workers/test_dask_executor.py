"""A build on a real cluster on loopback: a scheduler and workers, not all of which see the end."""

from __future__ import annotations

import os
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
from tests.support.build.light import light_county
from tests.support.clusters import Cluster
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow


def built(county: Path, cluster: Cluster, **options: Any) -> BuildReport:
    progress = options.pop("progress", lambda done, total, name: None)
    executor = DaskExecutor(cluster.address, portion=1, **options)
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


def test_uncommitted_work_is_not_built_from_git(tmp_path: Path, cluster: Cluster):
    county = light_county(tmp_path / "county")
    git(county, "init", "--quiet", "--initial-branch", "main")
    git(county, "add", "content", "schemas", "site_config", "mkdocs.yml")
    git(county, "commit", "--quiet", "--message", "首次公开")
    (county / "content" / "new.txt").write_text("x", encoding="utf-8")

    with pytest.raises(SetupError, match="没有提交"):
        built(county, cluster, remote=str(county))


def test_a_scheduler_that_is_not_there_is_one_clear_error(tmp_path: Path):
    county = light_county(tmp_path / "county")
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        address = f"tcp://127.0.0.1:{taken.getsockname()[1]}"
        executor = DaskExecutor(address, arrival=1)

        with pytest.raises(SetupError, match=f"连不上调度器 {address}"):
            run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, executor=executor)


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
