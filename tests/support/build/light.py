"""The light part of the sample county, and a build of it."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from tests.support.sample import AS_OF, lean_sample, since_august

# Two villages and three offices of the sample, which is more than one process builds alone.
LIGHT = ("_county", "baiyun/_township", "baiyun/shiqiao", "qingxi/_township", "qingxi/zhuyuan")


def light_county(root: Path) -> Path:
    """Return ``root`` with their notices, and their ledgers and subsidies of March and since August."""
    office = lean_sample(root, "finance", "subsidy", "notice", villages=LIGHT) / "content/_county"
    for folder in office.glob("*/"):
        if folder.name != "notice":
            shutil.rmtree(folder)
    (office / "publications.csv").unlink()
    return since_august(root, "2026-03")


def build(county: Path, *, workers: int = 1, as_of: date = AS_OF) -> BuildReport:
    return run_build(county, BuildPaths.below(county), as_of=as_of, audit_step=AUDIT_STEP, workers=workers)
