"""Workers that bring what they built to a bucket, where it waits until a publication puts it in place."""

from __future__ import annotations

import os
import signal
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.county.build import build
from generator.commands.server.publish import publish
from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.workers.dask_executor import DaskExecutor
from generator.publish.mirrors.bucket_index import INDEX
from generator.publish.mirrors.bucket_objects import BOOKKEEPING, STAGED
from generator.publish.mirrors.upload_staging import StagingUploader
from generator.publish.serving_rules import temporary_lists, temporary_pages_pattern
from generator.publish.storage.precompress import without_copies
from generator.publish.storage.release_folders import files_below
from tests.support.build.compiled import with_compiled_templates
from tests.support.clusters import Cluster
from tests.support.publish.buckets import Store
from tests.support.sample import AS_OF, lean_sample, since_august

# What tells when it was published.
LOG = "disclosure-log.jsonl"


def county_at(folder: Path, *villages: str) -> Path:
    """Return a copy of the sample with little of one township, or of those of its ``villages``."""
    root = lean_sample(folder, "finance", "subsidy", "notice", villages=villages or ("qingxi",))
    return with_compiled_templates(since_august(root) if villages else root)


def staging(county: Path, store: Store, below: str) -> StagingUploader:
    passing = temporary_pages_pattern(temporary_lists(load_config(county)))
    return StagingUploader(f"s3://{store.name}/{below}", store.service, passing)


def built(county: Path, cluster: Cluster, deliver: StagingUploader, **options: Any) -> BuildReport:
    executor = DaskExecutor(cluster.address, portion=1, deliver=deliver)
    return run_build(
        county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, executor=executor, **options
    )


def published(county: Path, store: Store, below: str) -> str:
    options = ["--root", str(county), "--bucket", f"s3://{store.name}/{below}", "--endpoint", store.service]
    done = CliRunner().invoke(publish, [str(county.parent / f"www-{below}"), *options])
    assert done.exit_code == 0, done.output
    return done.output


def held(store: Store, below: str) -> dict[str, tuple[bytes, str, str, str]]:
    """Return what stands below a folder of the bucket: bytes as they are put, and their headers."""
    files = {}
    for key, answer in store.objects().items():
        if key.startswith(f"{below}/"):
            heads = (answer["ContentType"], answer["CacheControl"], answer.get("ContentEncoding", ""))
            files[key.removeprefix(f"{below}/")] = (answer["Body"].read(), *heads)
    return files


@pytest.mark.soak
def test_workers_of_which_one_is_lost_fill_a_bucket_as_one_machine_does(
    tmp_path: Path, cluster: Cluster, store: Store
):
    here, there = county_at(tmp_path / "here"), county_at(tmp_path / "there")
    run_build(here, BuildPaths.below(here), as_of=AS_OF, audit_step=AUDIT_STEP)
    published(here, store, "here")
    workers = [cluster.add_worker("--no-nanny") for _ in range(3)]

    def lose_one(done: int, total: int, name: str) -> None:
        if done == 1:
            os.killpg(workers[0].pid, signal.SIGKILL)

    report = built(there, cluster, staging(there, store, "there"), progress=lose_one)

    assert (report.built, report.failures, workers[0].wait()) == (3, [], -signal.SIGKILL)
    waiting = held(store, "there")
    assert len(waiting) > 100
    assert all(key.startswith(STAGED) for key in waiting)
    assert [key for key, (_body, _kind, caching, _packed) in waiting.items() if caching == "no-store"] == []

    output = published(there, store, "there")

    assert f"其中 {report.staged} 个工作机早已传好" in output
    expected, came = held(store, "here"), held(store, "there")
    assert expected.pop(LOG)
    assert came.pop(LOG)
    assert expected.pop(INDEX)
    assert came.pop(INDEX)
    assert came == expected


@pytest.mark.soak
def test_only_what_changed_since_the_last_publication_waits(tmp_path: Path, cluster: Cluster, store: Store):
    county = county_at(tmp_path / "county", "qingxi/qingshi")
    cluster.add_worker("--no-nanny")
    run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP)
    published(county, store, "xian")
    ledger = county / "content/qingxi/qingshi/finance/2026-09.csv"
    text = ledger.read_text(encoding="utf-8")
    ledger.write_text(text.replace("山坪塘", "山平塘"), encoding="utf-8")

    report = built(county, cluster, staging(county, store, "xian"))

    assert 0 < report.staged <= report.changed < len([*files_below(county / "site/qingshi")])
    assert f"其中 {report.staged} 个工作机早已传好" in published(county, store, "xian")
    release = tmp_path / "www-xian" / "current"
    came = {key.removeprefix("xian/"): content for key, content in store.contents().items()}
    came = {key: content for key, content in came.items() if not key.startswith(BOOKKEEPING)}
    assert came == {path: (release / path).read_bytes() for path in without_copies(files_below(release))}
    assert "山平塘" in came["qingshi/finance/2026-09/index.html"].decode()


@pytest.mark.soak
def test_a_worker_that_may_not_write_to_the_bucket_says_so(tmp_path: Path, cluster: Cluster, store: Store):
    county = county_at(tmp_path / "county", "qingxi/qingshi")
    cluster.add_worker("--no-nanny")
    nowhere = StagingUploader("s3://no-such-county/xian", store.service, r"^/\.$")

    with pytest.raises(SetupError, match="没有这个存储桶"):
        built(county, cluster, nowhere)


def test_a_build_of_one_machine_has_nobody_who_could_bring_it_to_a_bucket():
    done = CliRunner().invoke(build, ["--bucket", "s3://county"])

    assert done.exit_code == 2
    assert "--scheduler" in done.output
