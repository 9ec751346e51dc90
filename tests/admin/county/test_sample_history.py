"""The sample's replayed history, and the script that builds it for make."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import frictionless
import pytest

from generator.admin.county.checkout_versions import MAINTENANCE_LIST
from generator.admin.county.create_repository import write_repository_files
from generator.admin.county.sample_history import replay_sample
from generator.admin.county.template_files import current_files, sample_files
from generator.core.config.county_config import load_config
from generator.core.git.run_git import git_text
from generator.read.folders.find_files import walk_county
from tests.support.cli import cunwu
from tests.support.counties import changed, written
from tests.support.desk.running import Visitor, running, wait_until
from tests.support.git.plain_repository import Repository
from tests.support.languages import speak
from tests.support.pages.drawing import draw, open_village
from tests.support.sample import ROOT, lean_sample, since_august, tree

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


def struck_out(page: str) -> list[str]:
    return re.findall(r"<(?:del|s)\b[^>]*>([^<]*)", page)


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


def test_the_demo_s_earlier_years_join_its_ledgers_without_a_finding(replayed: Path):
    ledgers = open_village(load_config(replayed), "qingshi").items["finance"]

    assert {ledger.period.end.year for ledger in ledgers} == {2024, 2025, 2026}
    assert [finding for ledger in ledgers for finding in ledger.findings] == []


def test_the_english_village_has_the_four_subjects_and_a_project_without_a_finding():
    items = open_village(load_config(ROOT), "willow").items

    assert all(items[name] for name in ("finance", "subsidy", "election", "village_rules", "projects"))
    assert [finding for records in items.values() for record in records for finding in record.findings] == []


def test_the_readme_among_the_records_is_not_a_stray_file(replayed: Path):
    assert (replayed / "content/README.md").is_file()
    assert walk_county(load_config(replayed)).findings == ()


def test_the_english_village_has_a_correction(replayed: Path):
    assert "支出 3200.00 → 2300.00" in cunwu("diff", "2026-10-18", "2026-10-20", cwd=replayed).stdout


@pytest.mark.soak
def test_stock_frictionless_accepts_the_english_village_s_data_package(replayed: Path, tmp_path: Path):
    site = draw(open_village(load_config(replayed), "willow"))
    write_repository_files(tmp_path, {file.path: file.content for file in site.files})

    report = frictionless.validate(str(tmp_path / "willow/data/datapackage.json"))

    assert report.tasks
    assert report.flatten(["type", "note"]) == []


def test_a_diff_between_two_days_finds_the_latest_correction(replayed: Path):
    assert "支出 580.00 → 850.00" in cunwu("diff", "2026-10-15", "2026-10-17", cwd=replayed).stdout


@pytest.mark.soak
def test_the_user_s_git_settings_change_no_commit(
    replayed: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    settings = (
        "[user]\nname = 甲\nemail = a@example.invalid\n[commit]\ngpgSign = true\n[core]\nautocrlf = true\n"
        "[i18n]\ncommitEncoding = GBK\n[init]\ndefaultBranch = trunk\n"
    )
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(written(tmp_path, "settings", settings) / "settings"))
    monkeypatch.setenv("GIT_DEFAULT_HASH", "sha256")
    monkeypatch.setenv("TZ", "America/Lima")

    assert replay_sample(tmp_path, FILES) == git_text(replayed, "rev-parse", "main")


@pytest.mark.soak
def test_an_archive_is_served_despite_an_error_and_the_audit_site_apart(checkout: Path, tmp_path: Path):
    output_file = tmp_path / "said"
    speak(checkout, "zh-Hans", "en")
    written(checkout, f"{VILLAGE}/finance/2026-10.csv", "日期,摘要,收入,支出\n2026-10-08,修水渠,,不详\n")
    with running([*MAKE, "--port", "0"], output_file, cwd=checkout):
        wait_until(lambda: "Ctrl+C" in output_file.read_text("utf-8"), output_file)
        addresses = re.findall(r"(http://127\.0\.0\.1:\d+)/", output_file.read_text("utf-8"))
        audit, site = map(Visitor, dict.fromkeys(addresses))

        for edition in ("", "/en"):
            assert "580" in str(struck_out(site.get(f"{edition}/qingshi/finance/2026-09/").text))
        assert re.search("580元.*850元", audit.get("/corrections/").text, re.DOTALL)
        assert audit.get("/").text.encode() not in tree(checkout / "site").values()


def test_verify_needs_no_log_for_the_demo_s_own_site_only(checkout: Path, replayed: Path):
    subprocess.run(MAKE, cwd=checkout, capture_output=True, check=True)

    for root in (".", "build/demo"):
        done = cunwu("verify", "site", "--root", root, cwd=checkout)
        assert done.returncode == 0, done.stdout
        assert "没有公开日志可以核对" in done.stdout
    assert "[log-missing]" in cunwu("verify", checkout / "site", cwd=replayed).stdout
    (checkout / "site/qingshi/index.html").write_text("changed")
    assert cunwu("verify", "site", cwd=checkout).returncode == 1


@pytest.mark.soak
def test_a_clone_s_edits_show_on_the_next_run_and_are_never_committed_there(checkout: Path):
    def make() -> subprocess.CompletedProcess[str]:
        return subprocess.run(MAKE, cwd=checkout, capture_output=True, text=True, check=False)

    clone, pages = Repository(checkout), checkout / "site/qingshi/finance"
    head = clone.commit("2026-12-01")
    assert make().returncode == 0
    changed(checkout, f"{VILLAGE}/finance/2026-09.csv", ("公厕疏通", "水沟疏通"))
    (checkout / VILLAGE / "finance/2026-08.csv").unlink()
    clone.write(f"{VILLAGE}/finance/2026-10.csv", "日期,摘要,收入,支出\n2026-10-08,修水渠,,不详\n")

    done = make()

    assert done.returncode == 1
    assert f" {VILLAGE}/finance/2026-10.csv" in done.stderr
    assert "公厕疏通" in str(struck_out((pages / "2026-09/index.html").read_text("utf-8")))
    assert not list(pages.glob("2026-08/*.csv"))
    assert clone.git("rev-parse", "--short", "HEAD") == head


@pytest.mark.soak
def test_a_clone_s_commit_shows_with_its_old_text_and_reason_and_without_its_author(checkout: Path):
    clone = Repository(checkout)
    clone.write(MAINTENANCE_LIST, "content/\n")
    clone.commit("2026-12-01")
    changed(checkout, f"{VILLAGE}/finance/2026-09.csv", ("公厕疏通", "水沟疏通"))
    message = "更正\n\n更正原因: 摘要抄错了"
    clone.git("commit", "--all", "--author", "Olive <o@example.invalid>", "-m", message, day="2027-01-01")

    subprocess.run(MAKE, cwd=checkout, capture_output=True, check=True)

    page = (checkout / "site/qingshi/finance/2026-09/index.html").read_text("utf-8")
    assert "公厕疏通" in str(struck_out(page))
    assert "摘要抄错了" in page
    assert "Olive" not in page


@pytest.mark.soak
def test_make_prints_english_alone_and_the_path_of_each_command(checkout: Path):
    # The register still names the deleted ledger, which is a warning.
    (checkout / VILLAGE / "finance/2026-09.csv").unlink()
    environment = os.environ | {"CUNWU_LANG": "en"}

    done = subprocess.run(MAKE, cwd=checkout, env=environment, capture_output=True, text=True, check=True)

    assert "run .venv/bin/cunwu check" in done.stdout
    assert not re.search("[一-鿿]", done.stdout + done.stderr)


def test_no_history_is_replayed_into_a_repository_that_has_commits(replayed: Path):
    done = subprocess.run([*MAKE, "--replay-into", replayed], cwd=ROOT, capture_output=True, check=False)

    assert done.returncode == 1
    assert b"already has commits" in done.stderr


def test_the_largest_correction_is_income_that_was_left_out(replayed: Path):
    assert "收入 24800.00 → 44800.00" in cunwu("diff", "2026-09-01", "2026-09-03", cwd=replayed).stdout
