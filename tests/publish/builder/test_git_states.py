"""Whatever git did between two builds, or during one, the pages are those of a clean build."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.system import file_stats
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.workers.executors import ProcessPool
from tests.support.build.furnished import LEDGER, NOTE, WRITTEN, build, pages
from tests.support.counties import AS_OF, changed
from tests.support.git.recording import Records

pytestmark = pytest.mark.slow


@pytest.fixture
def records(copied: Path, monkeypatch: pytest.MonkeyPatch) -> Records:
    """Return a county whose records were committed, and that was built."""
    monkeypatch.setattr(file_stats, "RACY_NS", 0)
    repository = Records(copied)
    repository.git("add", "content", "site_config", "schemas")
    repository.git("commit", "--quiet", "--message", "记录", day="2026-01-31")
    build(repository.root)
    return repository


def test_a_commit_that_changes_no_record_changes_the_manifest_alone(records):
    before = pages(records.root)
    records.git("commit", "--quiet", "--allow-empty", "--message", "空", day="2026-02-01")

    report = build(records.root)

    after = pages(records.root)
    assert report.built == 0
    assert {name for name in after if after[name] != before[name]} == {"manifest.json"}


def cut_off(records: Records, folder: Path) -> None:
    """Put in the place of a repository one that holds the end of its history."""
    source = f"file://{records.root}"
    records.git("clone", "--quiet", "--no-checkout", "--depth=1", source, str(folder / "shallow"))
    shutil.rmtree(records.root / ".git")
    (folder / "shallow" / ".git").rename(records.root / ".git")


def require_clean_pages(root: Path, clean: Path, steps: object) -> None:
    """Build, and compare the pages with those of a build without site or cache in the folder ``clean``."""
    build(root)
    # Page frames do not depend on the records, and are slow to render.
    for entry in clean.glob("*"):
        if entry.name != "build":
            shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
    BuildPaths.below(clean).cache.unlink(missing_ok=True)
    shutil.copytree(root, clean, symlinks=True, ignore=shutil.ignore_patterns(*WRITTEN), dirs_exist_ok=True)
    build(clean)
    assert pages(root) == pages(clean), steps


def test_after_each_git_command_the_pages_are_those_of_a_clean_build(records, tmp_path):
    message = "改\n\n更正原因: 漏写\n"
    steps = {
        "edit": lambda: changed(records.root, LEDGER, NOTE),
        "commit": lambda: records.git("commit", "-qam", message, day="2026-03-01"),
        "amend": lambda: records.git("commit", "-q", "--amend", "-m", f"{message}另写\n", day="2026-03-02"),
        "untrack": lambda: records.git("rm", "-q", "--cached", LEDGER),
        "shallow": lambda: cut_off(records, tmp_path),
    }
    for name, step in steps.items():
        step()
        require_clean_pages(records.root, tmp_path / "clean", name)


def test_a_change_under_a_running_build_does_not_stick_once_it_is_undone(records):
    class Interfering:
        def run_jobs(self, jobs, context):
            changed(records.root, LEDGER, NOTE)
            return ProcessPool(1).run_jobs(jobs, context)

    root = records.root
    before, ledger = pages(root), (root / LEDGER).read_bytes()
    run_build(
        root,
        BuildPaths.below(root),
        as_of=AS_OF,
        audit_step=AUDIT_STEP,
        executor=Interfering(),
        is_whole=True,
    )
    assert pages(root) != before
    records.write(LEDGER, ledger)

    build(root)

    assert pages(root) == before
