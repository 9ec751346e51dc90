"""A publication of one village reads that village's files, and logs what reading all of them would."""

from __future__ import annotations

import shutil
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.manifest import Manifest
from generator.publish.log.log_file import LogFile
from generator.publish.releases.last_days import link_last_days
from generator.publish.releases.record_hashes import (
    committed_tree,
    hashes_from_log,
    record_hashes,
    save_logged_tree,
)
from generator.publish.storage.release_folders import LAST_DAYS, RELEASES, name_of
from generator.publish.storage.village_trees import (
    TREES,
    DisplayedList,
    TreeMetadata,
    VillageTree,
    garbage_collect,
)
from tests.support.cli import cunwu
from tests.support.counties import changed, county_at
from tests.support.git.repositories import Repo
from tests.support.publish.places import LEDGER
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

NOW = datetime(2026, 3, 5, 12, tzinfo=UTC)
SITE = Manifest({}, facts={"as_of": "2026-03-05", "engine": "1"})
PAGE = "xi/subsidy/2026Q1/index.html"


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path / "county")
    county_at(repo.root)
    repo.commit("起点")
    return repo


def logged(repo: Repo, target: Path, moment: datetime = NOW) -> LogFile:
    config = load_config(repo.root)
    log = LogFile().with_lines([LogFile().entry_for(SITE, record_hashes(config), moment)])
    save_logged_tree(config, target, log, committed_tree(repo.root / "content"), moment)
    return log


def test_hashes_from_the_log_are_those_of_reading_every_file(repo: Repo, tmp_path: Path):
    log, content = logged(repo, tmp_path), repo.root / "content"
    changed(repo.root, LEDGER, ("修三组路灯", "修水管"))
    (content / "dong/xi/publications.csv").rename(content / "dong/xi/新 名.csv")
    (content / "dong/.draft.csv").write_text("x", encoding="ascii")
    repo.commit("改动")
    config = load_config(repo.root)

    assert hashes_from_log(config, tmp_path, log, committed_tree(content), NOW) == record_hashes(config)


def test_another_day_another_log_or_a_damaged_note_means_reading_every_file(repo: Repo, tmp_path: Path):
    other = logged(repo, tmp_path, NOW - timedelta(hours=1))
    log, config, tree = logged(repo, tmp_path), load_config(repo.root), committed_tree(repo.root / "content")

    assert hashes_from_log(config, tmp_path, log, tree, NOW + timedelta(days=1)) is None
    assert hashes_from_log(config, tmp_path, other, tree, NOW) is None
    assert hashes_from_log(config, tmp_path, LogFile(), tree, NOW) is None
    (tmp_path / RELEASES / ".records").write_text("[1", encoding="ascii")
    assert hashes_from_log(config, tmp_path, log, tree, NOW) is None


@pytest.mark.parametrize("case", ["edited", "ignored", "link", "--assume-unchanged", "--skip-worktree"])
def test_git_is_not_relied_on_where_a_record_can_change_without_a_commit(repo: Repo, case: str):
    content = repo.root / "content"
    assert committed_tree(content)
    if case == "edited":
        changed(repo.root, LEDGER, ("修三组路灯", "修水管"))
    elif case == "ignored":
        (repo.root / ".gitignore").write_text("extra.csv\n", encoding="ascii")
        (content / "extra.csv").write_text("x", encoding="ascii")
    elif case == "link":
        (content / "extra.csv").symlink_to(repo.root / LEDGER)
        repo.commit("链接")
    else:
        repo.git("update-index", case, LEDGER)

    assert committed_tree(content) == ""


def release_until(target: Path, number: int, end: str, former: Path | None) -> Path:
    release = target / RELEASES / name_of(number, "0" * 64)
    release.mkdir(parents=True)
    tree = VillageTree(target, TreeMetadata("", (), (DisplayedList("subsidy", "2026Q1", end, (PAGE,)),)))
    link_last_days(release, [tree], date(2026, 3, 5), former)
    return release


def test_releases_share_their_last_days_until_a_list_changes(tmp_path: Path):
    first = release_until(tmp_path, 1, "2026-03-10", None)
    second = release_until(tmp_path, 2, "2026-03-10", first)
    third = release_until(tmp_path, 3, "2026-03-09", second)
    tenth = f"{LAST_DAYS}/paths/{PAGE}.until/10-Mar-2026"
    assert (first / LAST_DAYS).samefile(second / LAST_DAYS)

    shutil.rmtree(first)
    garbage_collect(tmp_path)
    assert ((second / tenth).is_file(), (third / tenth).is_file()) == (True, False)

    shutil.rmtree(second)
    garbage_collect(tmp_path)
    assert len(list((tmp_path / TREES).iterdir())) == 1
    assert (third / tenth).with_name("09-Mar-2026").is_file()


def test_no_web_server_s_clock_ends_a_demonstration_s_lists(tmp_path: Path):
    root, served = lean_sample(tmp_path / "county", "subsidy"), tmp_path / "www/current"
    Repo(root).commit("起点")
    assert cunwu("build", "--root", root, "--workers", "1").returncode == 0

    assert cunwu("publish", served.parent, "--root", root).returncode == 0

    assert "data-until" in (served / "qingshi/subsidy/2026Q3--elderly/index.html").read_text("utf-8")
    assert not (served / LAST_DAYS).exists()
