"""The sample's replayed history, and the script that builds it for make."""

from __future__ import annotations

import subprocess
import sys
from collections import defaultdict
from pathlib import Path

import pytest

from generator.admin.county.create_repository import write_repository_files
from generator.admin.county.sample_history import replay_sample
from generator.admin.county.template_files import current_files, sample_files
from generator.core.config.county_config import load_config
from generator.core.git.run_git import git_text
from generator.read.folders.find_files import walk_county
from tests.support.cli import cunwu
from tests.support.pages.drawing import open_village
from tests.support.sample import ROOT, lean_sample, since_august

pytestmark = pytest.mark.slow

VILLAGE = "content/qingxi/qingshi"
MAKE = (sys.executable, ROOT / "scripts/demo.py")
FILES = current_files(()) | sample_files()


@pytest.fixture(scope="module")
def replayed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("replayed")
    write_repository_files(root, FILES)
    replay_sample(root, FILES)
    return root


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """Return one village with two ledgers, as an archive unpacks: without a repository."""
    return since_august(lean_sample(tmp_path / "checkout", "finance"))


def test_the_history_ends_in_the_sample_as_it_is(replayed: Path):
    assert git_text(replayed, "status", "--porcelain") == ""


@pytest.mark.parametrize(
    ("record", "days"),
    [
        ("finance/2025-10.csv", ["2025-11-10"]),
        ("finance/2026-05.csv", ["2026-06-18", "2026-06-15"]),
        ("finance/2026-09.csv", ["2026-10-16", "2026-10-12"]),
        ("finance_plan/2026.csv", ["2026-10-12"]),
    ],
)
def test_a_record_is_committed_when_it_was_posted_and_corrected(replayed: Path, record: str, days: list[str]):
    assert git_text(replayed, "log", "--format=%cs", "--", f"{VILLAGE}/{record}").split() == days


@pytest.mark.parametrize(
    ("village", "ledger"), [(VILLAGE, "2026-05.csv"), ("content/yunling/meiling", "2026-07.csv")]
)
def test_a_correction_and_its_register_line_share_a_commit(replayed: Path, village: str, ledger: str):
    """Otherwise the site would list two corrections."""
    commit = git_text(replayed, "log", "-1", "--format=%H", "--", f"{village}/finance/{ledger}").strip()

    assert f"{village}/publications.csv" in git_text(replayed, "show", "--name-only", commit).splitlines()


def test_the_demo_s_earlier_years_join_its_ledgers_without_a_finding(replayed: Path):
    ledgers = open_village(load_config(replayed), "qingshi").items["finance"]

    assert {ledger.period.end.year for ledger in ledgers} == {2024, 2025, 2026}
    assert [finding for ledger in ledgers for finding in ledger.findings] == []


def test_the_english_village_has_the_four_subjects_and_a_project_without_a_finding():
    items = open_village(load_config(ROOT), "willow").items

    assert all(items[name] for name in ("finance", "subsidy", "election", "village_rules", "projects"))
    assert [finding for records in items.values() for record in records for finding in record.findings] == []


def test_the_english_villages_use_both_formats_for_each_public_subject_without_a_finding():
    config = load_config(ROOT)
    formats = defaultdict(set)
    for village in ("willow", "meiling", "fengxiang"):
        for item, records in open_village(config, village).items.items():
            formats[item].update(Path(record.path).suffix for record in records)
            assert [finding for record in records for finding in record.findings] == []

    for item in ("finance", "subsidy_totals", "election", "village_rules"):
        assert formats[item] == {".csv", ".yaml"}, item


def test_the_three_latest_corrections_are_in_english(replayed: Path):
    """The front page lists the latest three."""
    log = git_text(
        replayed, "log", "--since=2026-10-17T00:00+08:00", "--format=%s", "--grep=Correction-Reason"
    )

    assert len([subject for subject in log.splitlines() if "statement" not in subject]) == 3
    assert git_text(replayed, "log", "--since=2026-10-17T00:00+08:00", "--grep=更正原因") == ""


def test_the_readme_among_the_records_is_not_a_stray_file(replayed: Path):
    assert (replayed / "content/README.md").is_file()
    assert walk_county(load_config(replayed)).findings == ()


def test_the_english_village_has_a_correction(replayed: Path):
    assert "支出 3200.00 → 2300.00" in cunwu("diff", "2026-10-18", "2026-10-20", cwd=replayed).stdout


def test_verify_needs_no_log_for_the_demo_s_own_site_only(checkout: Path, replayed: Path):
    subprocess.run(MAKE, cwd=checkout, capture_output=True, check=True)

    for root in (".", "build/demo"):
        done = cunwu("verify", "site", "--root", root, cwd=checkout)
        assert done.returncode == 0, done.stdout
        assert "没有公开日志可以核对" in done.stdout
    assert "[log-missing]" in cunwu("verify", checkout / "site", cwd=replayed).stdout
    (checkout / "site/qingshi/index.html").write_text("changed")
    assert cunwu("verify", "site", cwd=checkout).returncode == 1
