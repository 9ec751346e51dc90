"""Workers that bring what they built to a bucket, where it waits until a publication puts it in place."""

from __future__ import annotations

from pathlib import Path

from click.testing import CliRunner

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.county.build import _staging, build
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.mirrors.bucket_objects import STAGED
from tests.support.cli import cunwu
from tests.support.publish.buckets import Store
from tests.support.sample import AS_OF, lean_sample, since_august


def test_a_worker_stages_no_list_and_a_publication_puts_its_files_in_place(tmp_path: Path, store: Store):
    root = since_august(lean_sample(tmp_path / "county", "subsidy"))
    run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP)
    address = f"s3://{store.name}"

    staged = _staging(root, address, store.service)(root / "site", "qingshi")

    waiting = store.contents()
    assert all(key.startswith(STAGED) for key in waiting)
    assert (root / "site/qingshi/index.html").read_bytes() in waiting.values()
    assert (root / "site/qingshi/subsidy/2026Q3--elderly/index.html").read_bytes() not in waiting.values()
    assert [key for key, answer in store.objects().items() if answer["CacheControl"] == "no-store"] == []

    done = cunwu("publish", tmp_path / "www", "--bucket", address, "--endpoint", store.service, cwd=root)

    assert f"其中 {staged} 个工作机早已传好" in done.stdout
    assert store.text("qingshi/index.html") == (root / "site/qingshi/index.html").read_text("utf-8")


def test_a_build_of_one_machine_has_nobody_who_could_bring_it_to_a_bucket():
    done = CliRunner().invoke(build, ["--bucket", "s3://county"])

    assert done.exit_code == 2
    assert "--scheduler" in done.output
