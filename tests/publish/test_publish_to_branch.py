"""Branching: the branch shows what is served, and of a village that did not change nothing is read again."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.publish.mirrors.copy_release import put_on_branch
from generator.publish.storage.release_folders import files_below
from tests.support.git.repositories import Repo
from tests.support.publish.released import County

pytestmark = pytest.mark.slow


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repository = Repo(tmp_path / "county")
    repository.commit("起点")
    return repository


@pytest.fixture
def county(tmp_path: Path) -> County:
    return County(tmp_path)


def branched(repo: Repo, release: Path, omitted: frozenset[str] = frozenset()) -> dict[str, bytes]:
    """Put a release on the branch; return what the branch holds, after git has looked it all through."""
    put_on_branch(repo.root, release, "pages", "", "公开", forgets=False, omitted=omitted)
    assert repo.git("fsck", "--strict", "--no-dangling") == ""
    paths = repo.git("ls-tree", "-r", "--name-only", "pages").split("\n")
    return {path: repo.output("cat-file", "blob", f"pages:{path}") for path in paths}


def shown(release: Path) -> dict[str, bytes]:
    return {".nojekyll": b"", **{path: (release / path).read_bytes() for path in files_below(release)}}


def spoil(release: Path, slug: str) -> Path:
    """Change a page of a village on the disk, behind the back of all that looked at it."""
    page = release / slug / "index.html"
    page.write_bytes(b"<p>spoilt</p>")
    return page


def test_a_village_that_did_not_change_is_not_read_again_and_one_that_did_is(repo: Repo, county: County):
    before = branched(repo, county.release())
    county.villages["hekou"]["hekou/index.html"] += "新的一行"
    release = county.release()
    new = (release / "hekou/index.html").read_bytes()
    spoil(release, "qingshi")

    held = branched(repo, release)

    assert held["hekou/index.html"] == new
    assert held["qingshi/index.html"] == before["qingshi/index.html"]


def test_a_village_that_is_gone_leaves_the_branch(repo: Repo, county: County):
    branched(repo, county.release())
    del county.villages["qingshi"]
    release = county.release()

    assert branched(repo, release) == shown(release)


def test_an_omitted_file_leaves_the_branch_although_its_village_did_not_change(repo: Repo, county: County):
    omitted = frozenset({"qingshi/data/finance.csv"})
    before = branched(repo, county.release())

    after = branched(repo, county.release(), omitted)

    assert before.keys() - after.keys() == omitted


def test_a_branch_that_somebody_changed_by_hand_shows_what_is_served_again(repo: Repo, county: County):
    branched(repo, county.release())
    repo.git("worktree", "add", "--quiet", repo.root / "hand", "pages")
    hand = repo.root / "hand"
    (hand / "shiqiao/index.html").write_text("另一页", encoding="utf-8")
    repo.git("-C", hand, "commit", "--quiet", "--all", "--message", "手改")
    repo.git("worktree", "remove", "--force", hand)
    release = county.release()

    assert branched(repo, release) == shown(release)


@pytest.mark.parametrize("lost", ["pages:qingshi/index.html", "pages:qingshi/data", "pages:qingshi"])
def test_an_object_that_git_has_lost_is_hashed_anew(repo: Repo, county: County, lost: str):
    branched(repo, county.release())
    name = repo.git("rev-parse", lost)
    (repo.root / ".git/objects" / name[:2] / name[2:]).unlink()
    release = county.release()

    assert branched(repo, release) == shown(release)
