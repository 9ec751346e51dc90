"""Branch copies: with real git, a site goes on a branch of its own and nothing else is touched."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import pytest

from generator.core.git.remote.copy_to_branch import copy_to_branch
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import manifest_of
from generator.core.values.site import File
from generator.publish.storage.release_folders import files_below
from tests.support.git.repositories import Repo


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repository = Repo(tmp_path / "county")
    repository.write("site_config/county.yaml", "x: y\n")
    repository.write(".gitattributes", "* text eol=lf\n")
    repository.commit("起点")
    return repository


@pytest.fixture
def far(repo: Repo, tmp_path: Path) -> Repo:
    hub = Repo(tmp_path / "hub.git", bare=True)
    repo.git("remote", "add", "origin", hub.root)
    repo.git("push", "--quiet", "origin", "main")
    return hub


@pytest.fixture
def site(tmp_path: Path) -> Path:
    folder = tmp_path / "www"
    (folder / "xi").mkdir(parents=True)
    (folder / "index.html").write_bytes(b"<p>1</p>\r\n")
    (folder / "xi" / "index.html").write_bytes(b"<p>2</p>\n")
    pages = [File(path, (folder / path).read_bytes()) for path in files_below(folder)]
    (folder / MANIFEST).write_bytes(manifest_of(pages).content())
    return folder


def publish(root: Path, site: Path, *, forgets: bool = False) -> None:
    copy_to_branch(root, site, partial(files_below, site), "pages", "", "Publication", forgets=forgets)


def paths_on_branch(repo: Repo) -> set[str]:
    return set(repo.git("ls-tree", "-r", "--name-only", "pages").splitlines())


def start_branch_with(repo: Repo, path: str) -> None:
    repo.git("switch", "--quiet", "--orphan", "pages")
    repo.write(path, "theirs")
    repo.commit("By hand")
    repo.git("switch", "--quiet", "main")


def test_the_branch_holds_the_site_to_the_byte_and_nothing_else(repo: Repo, site: Path):
    done = copy_to_branch(
        repo.root, site, partial(files_below, site), "pages", "", "第 1 次公开", forgets=False
    )

    assert repo.git("ls-tree", "-r", "--name-only", "pages").split() == [
        ".nojekyll",
        "index.html",
        "manifest.json",
        "xi/index.html",
    ]
    assert repo.attempt("cat-file", "-s", "pages:index.html").stdout.strip() == "10"
    assert repo.git("log", "--format=%H %s", "pages") == f"{done.commit} 第 1 次公开"
    assert repo.git("status", "--porcelain") == ""
    assert repo.git("branch", "--show-current") == "main"


def test_the_branch_grows_by_one_commit_and_drops_what_is_gone(repo: Repo, far: Repo, site: Path):
    copy_to_branch(
        repo.root, site, partial(files_below, site), "pages", "origin", "第 1 次公开", forgets=False
    )
    (site / "xi" / "index.html").unlink()
    (site / "index.html").write_bytes(b"<p>3</p>\n")

    done = copy_to_branch(
        repo.root, site, partial(files_below, site), "pages", "origin", "第 2 次公开", forgets=False
    )

    assert done.changed == 2
    assert far.git("log", "--format=%s", "pages").splitlines() == ["第 2 次公开", "第 1 次公开"]
    assert "xi/index.html" not in far.git("ls-tree", "-r", "--name-only", "pages")


def test_forgetting_history_leaves_one_publication(repo: Repo, far: Repo, site: Path):
    copy_to_branch(
        repo.root, site, partial(files_below, site), "pages", "origin", "第 1 次公开", forgets=False
    )

    copy_to_branch(
        repo.root, site, partial(files_below, site), "pages", "origin", "第 2 次公开", forgets=True
    )

    assert far.git("log", "--format=%s", "pages") == "第 2 次公开"


@pytest.mark.parametrize("path", ["index.html", "manifest.json", "scans/minutes.pdf"])
def test_a_branch_with_other_files_is_refused(repo: Repo, site: Path, path: str):
    start_branch_with(repo, path)

    with pytest.raises(SetupError, match=path):
        publish(repo.root, site, forgets=True)

    assert repo.git("log", "--format=%s", "pages") == "By hand"


def test_a_branch_with_only_the_host_s_domain_file_is_used(repo: Repo, site: Path):
    start_branch_with(repo, "CNAME")

    publish(repo.root, site)

    assert {"CNAME", "index.html"} <= paths_on_branch(repo)


@pytest.mark.parametrize(("forgets", "folder"), [(False, "."), (True, "site_config")])
def test_only_our_own_files_are_dropped_even_if_the_manifest_was_deleted(
    repo: Repo, site: Path, forgets: bool, folder: str
):
    (site / "xi/index.html.gz").write_bytes(b"compressed")
    publish(repo.root / folder, site)
    repo.git("switch", "--quiet", "pages")
    repo.write("xi/minutes.pdf", "theirs")
    (repo.root / MANIFEST).unlink()
    repo.commit("By hand")
    repo.git("switch", "--quiet", "main")
    (site / "xi/index.html").unlink()
    (site / "xi/index.html.gz").unlink()

    publish(repo.root / folder, site, forgets=forgets)

    assert paths_on_branch(repo) == {".nojekyll", "index.html", MANIFEST, "xi/minutes.pdf"}
    assert repo.git("show", "pages:xi/minutes.pdf") == "theirs"


@pytest.mark.parametrize("branch", ["main", "records", "a..b", "-x", ""])
def test_the_records_are_never_written_over(repo: Repo, site: Path, branch: str):
    repo.git("branch", "records")

    with pytest.raises(SetupError):
        copy_to_branch(repo.root, site, partial(files_below, site), branch, "", "x", forgets=True)
    assert repo.git("rev-parse", "records") == repo.git("rev-parse", "main")


def test_a_far_side_that_is_not_there_is_one_message(repo: Repo, site: Path):
    with pytest.raises(SetupError, match="连不上远端"):
        copy_to_branch(repo.root, site, partial(files_below, site), "pages", "nowhere", "x", forgets=False)


@pytest.mark.usefixtures("far")
def test_a_remote_that_never_answers_is_given_up(repo: Repo, site: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("generator.core.git.remote.copy_to_branch._PROBE_SECONDS", 0.2)
    # The remote waits for git to speak first, and git waits for the remote.
    repo.git("config", "remote.origin.uploadpack", "read -r line #")

    with pytest.raises(SetupError, match=r"0\.2 秒"):
        copy_to_branch(repo.root, site, partial(files_below, site), "pages", "origin", "x", forgets=False)
