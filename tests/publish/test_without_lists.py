"""A county on a code host needs no lists' repository until somebody has a list or a receipt."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.core.config.settings import load_settings
from generator.core.git.remote.remotes import repository_root
from generator.core.values.finding import SetupError
from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.git.repositories import Repo
from tests.support.publish.office import LIST, Office, commit, git
from tests.support.publish.shown_county import PERSONS, SETTINGS


@pytest.fixture
def owner(tmp_path: Path) -> Office:
    office = Office(tmp_path)
    host = Repo(tmp_path / "host/county.git", bare=True)
    commit(office.root)
    office.run("sync", host.root)
    return office


@pytest.fixture
def clerk(owner: Office) -> Path:
    git(owner.folder, "clone", "--quiet", "host/county.git", "clerk/county")
    return owner.folder / "clerk/county"


def output_of(root: Path, *words: str, code: int = 0) -> str:
    done = cunwu(*words, cwd=root)
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout + done.stderr


def has_arrived(root: Path, branch: str = "main") -> bool:
    return git(root, "rev-parse", "HEAD").strip() in git(root, "ls-remote", "origin", branch)


def test_a_missing_folder_of_lists_is_an_error_only_for_work_that_needs_it(tmp_path):
    written(tmp_path, "site_config/county.yaml", SETTINGS)
    (tmp_path / "content").mkdir()

    assert load_settings(tmp_path).lists.is_missing
    with pytest.raises(SetupError) as refused:
        load_settings(tmp_path, needs_private=True)
    assert refused.value.key == "private_content"


def test_a_plain_folder_that_is_named_from_a_repository_is_in_none(tmp_path):
    county = Repo(tmp_path / "county")
    (tmp_path / "lists").mkdir()

    assert repository_root(county.root / "../lists") is None


@pytest.mark.slow
def test_a_build_s_cache_does_not_hide_from_a_publication_that_the_folder_has_gone(owner):
    owner.run("build", "--workers=1")
    shutil.rmtree(owner.lists)

    assert "找不到名单的文件夹" in output_of(owner.root, "publish", "../elsewhere", code=3)


@pytest.mark.slow
def test_a_list_and_a_receipt_that_cannot_be_sent_fail_only_the_sync_that_holds_them(owner, clerk):
    written(owner.lists, LIST, PERSONS)
    owner.attach()
    commit(owner.root)

    report = output_of(owner.root, "sync", code=1)

    assert "名单没有传送" in report
    assert "票据图像没有传送" in report
    assert "公开记录已送到" in report
    assert has_arrived(owner.root)
    assert "没有传送" not in output_of(clerk, "sync")


@pytest.mark.slow
def test_a_list_is_refused_until_a_sync_has_brought_its_repository(owner, clerk):
    written(clerk.parent, "名单.csv", PERSONS)
    words = ("import", "--display", "../名单.csv", "--village=青石村", "--item=subsidy", "--period=2026Q2")
    assert "cunwu sync" in output_of(clerk, *words, code=1)
    assert not git(clerk, "status", "--porcelain")

    Repo(owner.folder / "host/county-private.git", bare=True)
    output_of(clerk, "sync")

    output_of(clerk, *words)


@pytest.mark.slow
def test_a_damaged_receipt_is_reported_and_not_sent(owner):
    private = Repo(owner.folder / "host/county-private.git", bare=True)
    owner.attach().write_bytes(b"damaged")
    commit(owner.root)

    assert "损坏了，没有送出" in output_of(owner.root, "sync", code=1)
    assert private.git("for-each-ref", "refs/receipts") == ""
