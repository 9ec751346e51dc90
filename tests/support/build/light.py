"""The light part of the sample county, and a build of it."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from generator._internal.builder.build_county import BuildPaths, run_build
from generator._internal.builder.build_report import BuildReport
from tests.support.sample import AS_OF

# Two villages and three offices of the sample, which is more than one process builds alone; the two villages
# that are left out take as long again.
LIGHT = ("_county", "baiyun/_township", "baiyun/shiqiao", "qingxi/_township", "qingxi/zhuyuan")


def build(county: Path, *, workers: int = 1, as_of: date = AS_OF) -> BuildReport:
    return run_build(county, BuildPaths.below(county), as_of=as_of, audit_step=AUDIT_STEP, workers=workers)
