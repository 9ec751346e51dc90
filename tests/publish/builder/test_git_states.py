"""Whatever git did between two builds, or during one, the pages are those of a clean build."""

from __future__ import annotations

import os
import random
import shutil
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.system import file_stats
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.workers.executors import ProcessPool
from tests.support.build.furnished import LEDGER, NOTE, WRITTEN, build, pages
from tests.support.counties import AS_OF, ROOT, changed
from tests.support.git.recording import Records
from tests.support.soak import with_soak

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


def actions(records: Records, tmp_path: Path) -> dict[str, Callable[[], object]]:
    """Return by name what people do to a working copy."""
    root = records.root
    message = "改\n\n更正原因: 漏写\n"

    def ignored() -> None:
        records.write(".gitignore", "2026-02.csv\n")
        records.write(LEDGER.replace("2026-01", "2026-02"), (root / LEDGER).read_bytes())

    def windows() -> None:
        """Check a ledger out as git does on Windows, in a county that was made by ``cunwu init``."""
        shutil.copy2(ROOT / "generator/admin/county/files/gitattributes", root / ".gitattributes")
        records.git("config", "core.autocrlf", "true")
        (root / LEDGER).unlink()
        records.git("checkout", "-q", "--", LEDGER)

    def module() -> None:
        other = Records(tmp_path / "other")
        other.write("notes.txt", "别处的\n")
        other.commit("2026-02-01")
        allowed = ("-c", "protocol.file.allow=always")
        records.git(*allowed, "submodule", "--quiet", "add", str(other.root), "other")

    return {
        "edit": lambda: changed(root, LEDGER, NOTE),
        "add": lambda: records.git("add", "content"),
        "commit": lambda: records.git("commit", "-qam", message, "--allow-empty", day="2026-03-01"),
        "amend": lambda: records.git("commit", "-q", "--amend", "-m", f"{message}另写\n", day="2026-03-02"),
        "undo": lambda: records.git("reset", "-q", "--hard", "HEAD~1"),
        "reset": lambda: records.git("checkout", "-q", "--", "content"),
        "stop_rebase": lambda: records.git(
            "-c", "sequence.editor=sed -i s/^pick/edit/", "rebase", "-q", "-i", "HEAD~1"
        ),
        "go_on": lambda: records.git("-c", "core.editor=true", "rebase", "--continue"),
        "side": lambda: records.git("checkout", "-q", "-b", "side", "HEAD~1"),
        "back": lambda: records.git("checkout", "-q", "main"),
        "merge": lambda: records.merge("side", "2026-03-03", "采用"),
        "stash": lambda: records.git("stash", "--quiet"),
        "unstash": lambda: records.git("stash", "pop", "--quiet"),
        "untrack": lambda: records.git("rm", "-q", "--cached", LEDGER),
        "touch": (root / LEDGER).touch,
        "clock_back": lambda: os.utime(root / LEDGER, (1, 1)),
        "foreign_cache": lambda: shutil.copy(
            tmp_path / "clean/build/state/cache.sqlite", root / "build/state"
        ),
        "ignored": ignored,
        "shallow": lambda: cut_off(records, tmp_path),
        "windows": windows,
        "module": module,
    }


def require_clean_pages(root: Path, clean: Path, steps: object) -> None:
    """Build, and compare the pages with those of a build without site or cache in the folder ``clean``."""
    build(root)
    # Compiled templates do not depend on the records, and take longer than all the rest.
    for entry in clean.glob("*"):
        if entry.name != "build":
            shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
    BuildPaths.below(clean).cache.unlink(missing_ok=True)
    shutil.copytree(root, clean, symlinks=True, ignore=shutil.ignore_patterns(*WRITTEN), dirs_exist_ok=True)
    build(clean)
    assert pages(root) == pages(clean), steps


WAYS = (
    "edit commit amend untrack shallow",
    "edit reset edit stash unstash add commit amend stop_rebase go_on side back merge undo",
    "module windows commit ignored commit foreign_cache clock_back untrack shallow",
)


@pytest.mark.parametrize("steps", with_soak(WAYS, *WAYS[1:]))
def test_after_each_git_command_the_pages_are_those_of_a_clean_build(records, tmp_path, steps):
    for step in steps.split():
        actions(records, tmp_path)[step]()
        require_clean_pages(records.root, tmp_path / "clean", step)


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(1, 10))
def test_after_random_edits_and_git_commands_the_pages_are_those_of_a_clean_build(records, tmp_path, seed):
    chance, choices, steps = random.Random(seed), actions(records, tmp_path), []
    for _build in range(20):
        for step in chance.choices([*choices, *("edit", "commit") * 4], k=3):
            # Git refuses many commands in many states, and the build must cope with what they leave.
            with suppress(AssertionError, FileNotFoundError):
                steps.append(step)
                choices[step]()
        require_clean_pages(records.root, tmp_path / "clean", steps)


@pytest.mark.soak
@pytest.mark.parametrize("during", ["edit", "edit add amend"])
def test_a_change_under_a_running_build_does_not_stick_once_it_is_undone(records, tmp_path, during):
    class Interfering:
        def run_jobs(self, jobs, context):
            for step in during.split():
                actions(records, tmp_path)[step]()
            return ProcessPool(1).run_jobs(jobs, context)

    root, head = records.root, records.git("rev-parse", "HEAD")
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
    if "amend" in during:
        records.git("reset", "--quiet", head)

    build(root)

    assert pages(root) == before
