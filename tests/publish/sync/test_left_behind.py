"""A sync calls itself done only when nothing stays behind, and the doctor asks only for what should exist."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.settings import load_settings
from generator.core.system.console import Console
from generator.core.values.finding import HaltError
from generator.publish.sync.left_behind import left_behind
from generator.publish.sync.sync_clone import sync_clone
from tests.support.git.repositories import Repo
from tests.support.publish.office import append
from tests.support.publish.shown_county import AUGUST, LIST, SETTINGS


@pytest.fixture
def clone(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path / "county")
    append(repo.root / "site_config/county.yaml", SETTINGS)
    append(repo.root / ".gitignore", "/content_private/\n*-09.csv\n~$*\n")
    append(repo.root / AUGUST, "账")
    repo.git("config", "status.showUntrackedFiles", "no")
    repo.commit()
    return repo


def reminders(clone: Repo) -> str:
    return "".join(left_behind(clone.root, load_settings(clone.root, needs_private=False), "origin"))


@pytest.mark.parametrize(
    "file", ["site_config/erased_receipts.txt", AUGUST, AUGUST.replace("-08", "-09"), LIST]
)
def test_a_file_of_the_county_that_is_not_committed_is_left_behind(clone: Repo, file: str):
    append(clone.root / file, "\n")

    assert "没有送出" in reminders(clone)


@pytest.mark.parametrize("file", ["名单.xlsx", "content/qingxi/~$账.csv"])
def test_a_file_that_is_not_the_county_s_is_not_missed(clone: Repo, file: str):
    append(clone.root / file, "\n")

    assert reminders(clone) == ""


def test_a_submission_that_the_remote_lacks_is_left_behind(clone: Repo):
    waiting = clone.git("commit-tree", "-p", "HEAD", "-m", "待审核", "HEAD^{tree}").strip()
    clone.git("branch", "desk/qingshi", waiting)
    assert "等待审核" in reminders(clone)

    clone.git("update-ref", "refs/remotes/origin/desk/qingshi", waiting)

    assert reminders(clone) == ""


def test_a_clone_on_no_branch_is_told_where_to_merge_its_commits(clone: Repo):
    clone.git("checkout", "--quiet", "--detach")

    with pytest.raises(HaltError, match=r"main.*cunwu sync") as refusal:
        sync_clone(clone.root, "", Console(print, print), lambda *_commits: pytest.fail("Nothing is sent"))

    assert str(clone.root) in str(refusal.value)
    assert "refs/heads" not in str(refusal.value)
