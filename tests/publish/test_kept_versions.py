"""An error stops a change, and what was published stays."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.git.repositories import Repo
from tests.support.privacy.purging import DONE, run
from tests.support.publish.published import LEDGER, served, shown_in, verified

pytestmark = pytest.mark.slow

JANUARY = LEDGER.replace("-02", "-01")
PAGE, DOWNLOAD = "xi/finance/2026-02/index.html", "xi/data/finance-2026-02.csv"
TYPO = ("320.50", "32O.50")
PAPER_COSTS_LESS = (",50.00,250.00", ",30.00,270.00")
BEHIND = "结余应多 20.00 元"


def publish(work: Path) -> str:
    """Commit, build and publish; return what was said."""
    root = work / "county"
    Repo(root).commit("记录")
    built = cunwu("build", "--root", root, "--workers", "1")
    done = cunwu("publish", work / "www", "--root", root)
    assert done.returncode == 0, done.stdout + done.stderr
    return built.stdout + built.stderr + done.stdout + done.stderr


def corrections(work: Path) -> list[tuple[str, float]]:
    done = cunwu("diff", "--corrections", "2025-01-01", "2099-12-31", "--format", "json", cwd=work / "county")
    return sorted(
        (correction["file"], float(correction["money"]))
        for correction in json.loads(done.stdout)["corrections"]
    )


def clone_anew(work: Path, *options: str) -> None:
    Repo(work / "county").commit("记录")
    origin = (work / "county").rename(work / "origin")
    Repo(origin).git("clone", *options, origin.as_uri(), str(work / "county"))
    shutil.copytree(origin / "content_private", work / "county/content_private")


def test_a_clean_clone_keeps_the_shown_version_and_the_site_is_proved(published: Path):
    root, before = published / "county", (served(published, DOWNLOAD), corrections(published))
    commit = Repo(root).git("log", "-1", "--format=%h", "--", LEDGER)
    changed(root, LEDGER, TYPO)
    clone_anew(published)

    assert "网页上仍是原来公开的" in publish(published)

    assert (served(published, DOWNLOAD), corrections(published)) == before
    assert "data-waiting" in served(published, PAGE)
    assert f"版本 <code>{commit}</code>" in served(published, PAGE)
    assert "[cell-type]" in cunwu("check", cwd=root).stdout
    assert "全部相符" in verified(published)
    assert cunwu("reproduce", "HEAD", published / "www/current", cwd=root).returncode == 0


def test_what_was_withheld_returns_only_when_it_is_mended(published: Path):
    changed(published / "county", LEDGER, TYPO, ("慰问老人", "慰问某某"))
    assert "[shown-withdrawn]" in publish(published)

    changed(published / "county", LEDGER, ("慰问某某", "慰问老人"))
    publish(published)

    assert "慰问老人" not in served(published, PAGE)


def test_an_erased_value_does_not_stay_through_a_kept_version(published: Path):
    county = Repo(published / "county")
    changed(county.root, LEDGER, TYPO)
    publish(published)
    county.commit("登记")

    run(county, *DONE, given="路灯和水管\n")
    publish(published)

    files = (path for path in (published / "www/current/xi").rglob("*") if path.is_file())
    assert [path for path in files if "路灯和水管".encode() in path.read_bytes()] == []
    assert "待更正" in served(published, PAGE)


def test_a_list_of_persons_without_a_private_repository_is_not_kept(published: Path):
    (path,) = (published / "county/content_private").rglob("*elderly.csv")
    path.write_bytes(path.read_bytes().replace(b".00", b".O0", 1))

    publish(published)

    assert shown_in(published / "www/current") == []


@pytest.fixture
def left_behind(published: Path) -> Path:
    changed(published / "county", JANUARY, PAPER_COSTS_LESS)
    publish(published)
    return published


def test_a_month_left_behind_stays_with_the_difference_and_can_be_corrected(left_behind: Path):
    assert BEHIND in served(left_behind, PAGE)
    assert BEHIND in served(left_behind, "xi/index.html")

    changed(left_behind / "county", LEDGER, ("慰问老人", "买米和油"))
    publish(left_behind)

    assert "买米和油" in served(left_behind, DOWNLOAD)
    assert BEHIND in served(left_behind, PAGE)


def test_a_mistyped_opening_waits(published: Path):
    before = served(published, DOWNLOAD)
    changed(published / "county", LEDGER, ("250.00", "520.00"), ("150.00", "420.00"))

    publish(published)

    assert served(published, DOWNLOAD) == before
