"""Corrections in a build: read where there are any, and a changed history builds its village anew."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from tests.support.build.furnished import furnished
from tests.support.counties import AS_OF, changed
from tests.support.git.recording import Records

pytestmark = pytest.mark.slow

LEDGER = "content/dong/xi/finance/2026-01.csv"
NOTE = ("买办公用纸", "买办公用纸和笔")


@pytest.fixture
def records(tmp_path: Path) -> Records:
    """Return a county whose one ledger was corrected after it was posted."""
    root = furnished(tmp_path / "county")
    repository = Records(root)
    repository.git("add", "content", "site_config", "schemas")
    repository.git("commit", "--quiet", "--message", "记录", day="2026-01-31")
    changed(root, LEDGER, NOTE)
    repository.git("commit", "--quiet", "--all", "--message", "改\n\n更正原因: 漏写\n", day="2026-03-01")
    return repository


def build(records: Records) -> BuildReport:
    return run_build(
        records.root, BuildPaths.below(records.root), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1
    )


def test_flags_are_on_the_audit_board_and_nowhere_on_the_public_site(records: Records):
    records.git("commit", "--quiet", "--amend", "--message", "改", day="2026-03-01")
    build(records)

    board = (records.root / "site-audit/corrections/index.html").read_text(encoding="utf-8")
    assert "没有说明原因" in board
    public = "".join(path.read_text(encoding="utf-8") for path in (records.root / "site").rglob("*.html"))
    assert "张贴期满后才改" not in public
    assert "需要说明的情形" not in public
