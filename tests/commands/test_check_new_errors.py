"""A merge request or a push answers for the errors that it brings, and for no others."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.check.reports.brought_findings import affected_paths
from tests.support.cli import cunwu
from tests.support.counties import AS_OF, EXAMPLES, changed, county_at, lean
from tests.support.git.repositories import Repo, copy_of

pytestmark = pytest.mark.slow

VILLAGE, SETTINGS = "content/dong/he", "site_config/county.yaml"
JANUARY, FEBRUARY = f"{VILLAGE}/finance/2026-01.csv", f"{VILLAGE}/finance/2026-02.csv"
NEXT_MONTH = "日期,摘要,收入,支出\n2026-02-01,上月结转,700,\n2026-02-05,修水渠,,100\n"


def make_county(root: Path) -> None:
    repo = Repo(lean(county_at(root, EXAMPLES / "good/empty-register")))
    repo.write(JANUARY, "日期,摘要,收入,支出\n2026-01-01,上月结转,1000,\n2026-01-05,路灯电费,,300\n")
    repo.commit()


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    return Repo(copy_of(make_county, tmp_path / "county"))


def edit(county: Repo, file: str, old: str, new: str) -> str:
    changed(county.root, file, (old, new))
    return county.commit()


def brought(county: Repo, span: str = "HEAD~..HEAD", how: str = "--proposed", severity: str = "error"):
    options = ("--as-of", str(AS_OF), "--workers", "1", "--format", "json")
    done = cunwu("check", "--root", county.root, "--range", span, how, *options)
    report = json.loads(done.stdout)
    assert done.returncode == any(finding["severity"] == "error" for finding in report)
    return [(finding["file"], finding["code"]) for finding in report if finding["severity"] == severity]


def test_of_queued_pushes_only_the_breaking_one_fails(county: Repo):
    edit(county, JANUARY, "300", "三百多")
    county.write(FEBRUARY, NEXT_MONTH)
    county.commit()

    assert brought(county, "HEAD~2..HEAD~", "--pushed") == [(JANUARY, "cell-type")]
    assert brought(county, "HEAD~..HEAD", "--pushed") == []
    assert brought(county, f"{'1' * 40}..HEAD", "--pushed") == []
    assert brought(county, f"{'0' * 40}..HEAD", "--pushed") == [(JANUARY, "cell-type")]


def test_an_old_error_that_moved_is_a_warning_and_a_second_of_its_kind_an_error(county: Repo):
    edit(county, JANUARY, "300", "三百多")
    edit(county, JANUARY, "2026-01-05", "2026-01-03,买纸,,20\n2026-01-05")
    assert brought(county) == []
    assert (JANUARY, "cell-type") in brought(county, severity="warning")

    edit(county, JANUARY, ",,20", ",,三百多")
    assert brought(county) == [(JANUARY, "cell-type")]


def test_an_old_error_whose_message_names_a_moved_line_is_not_brought(county: Repo):
    county.write(JANUARY, "日期,摘要,收入,支出,结余\n2026-01-01,上月结转,,,1000\n2026-01-05,电费,,300,600\n")
    county.commit()
    assert brought(county) == [(JANUARY, "running-balance")]

    edit(county, JANUARY, "2026-01-05", "2026-01-03,买纸,,20,980\n2026-01-05")
    assert brought(county) == []


def test_a_request_answers_for_a_file_that_main_got_meanwhile(county: Repo):
    request = edit(county, JANUARY, "300", "400")
    county.git("reset", "--hard", "HEAD~")
    county.write(FEBRUARY, NEXT_MONTH)
    county.commit()

    assert brought(county, f"main..{request}") == [(FEBRUARY, "continuity")]


def test_a_request_in_conflict_with_main_is_judged_alone(county: Repo):
    request = edit(county, JANUARY, "300", "四百多")
    county.git("reset", "--hard", "HEAD~")
    edit(county, JANUARY, "300", "500")

    assert brought(county, f"main..{request}") == [(JANUARY, "cell-type")]


def test_a_deleted_schema_brings_the_errors_of_its_records(county: Repo):
    county.git("rm", "schemas/notice.yaml")
    county.commit()

    assert ("content/dong/xi/notice", "item-unknown") in brought(county)


def test_broken_settings_are_a_finding_and_mending_them_brings_no_old_error(county: Repo):
    edit(county, JANUARY, "300", "三百多")
    edit(county, SETTINGS, "\ntitle:", "\ntitel:")
    assert brought(county) == [(SETTINGS, "setup-broken")]

    edit(county, SETTINGS, "\ntitel:", "\ntitle:")
    assert brought(county) == []


def test_a_request_is_told_that_nobody_will_ask_for_its_second_signature(county: Repo):
    edit(county, SETTINGS, "\ntitle:", "\nsign_off: required\ntitle:")
    edit(county, JANUARY, "300", "400")

    assert brought(county, severity="warning") == [(SETTINGS, "sign-off-unenforced")]


def test_a_record_has_its_own_village_checked_and_no_other(county: Repo):
    assert affected_paths(county.root, [JANUARY, "README.md"]) == [VILLAGE, "README.md"]
