"""A worker process that is killed fails its villages, and the build still ends with a report."""

from __future__ import annotations

import multiprocessing
import os
import signal
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.village_builder import VillageBuilder
from tests.support.sample import AS_OF, lean_sample

pytestmark = pytest.mark.slow


def kill_worker(*_arguments: object) -> None:
    assert multiprocessing.parent_process(), "Too few villages for a pool"
    os.kill(os.getpid(), signal.SIGKILL)


def test_the_villages_of_a_killed_worker_fail_with_the_likely_cause(tmp_path: Path, monkeypatch):
    root = lean_sample(tmp_path / "county", "notice", villages=("qingxi", "baiyun"))
    monkeypatch.setattr(VillageBuilder, "attempt", kill_worker)

    report = run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP, workers=2)

    reasons = {failure.slug: failure.reason for failure in report.failures}
    assert "内存" in reasons["qingshi"]
