"""Far copies: a release goes by real rsync to a real ssh server, which switches to it when it is whole."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.core.values.finding import SetupError
from generator.publish.mirrors.rsync import rsync_release
from generator.publish.storage.release_folders import files_below
from tests.support.cli import cunwu
from tests.support.counties import ROOT, county_at, lean, written
from tests.support.git.repositories import Repo
from tests.support.publish.machines import ssh_server

pytestmark = pytest.mark.slow

PAGE = "xi/finance/2026-02/index.html"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str]]:
    with ssh_server(tmp_path_factory.mktemp("machine") / "ssh") as reached:
        yield reached


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    repo = Repo(tmp_path_factory.mktemp("far") / "county")
    lean(county_at(repo.root))
    (repo.root / "mkdocs.yml").write_bytes((ROOT / "mkdocs.yml").read_bytes())
    (repo.root / ".gitignore").write_text("/site/\n/site-audit/\n/build/\n/content_private/\n", "utf-8")
    repo.commit("起点")
    assert cunwu("build", "--root", repo.root, "--workers", "1").returncode == 0
    return repo.root


@pytest.fixture
def work(county: Path, tmp_path: Path) -> Path:
    subprocess.run(["cp", "-a", str(county), str(tmp_path / "county")], check=True)
    return tmp_path


def sent(work: Path, server: tuple[str, str]) -> str:
    who, ssh = server
    options = ("--rsync", f"{who}:{work}/far", "--ssh", ssh)
    done = cunwu("publish", work / "www", "--root", work / "county", *options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def read(folder: Path) -> dict[str, bytes]:
    return {path: (folder / path).read_bytes() for path in files_below(folder)}


def count(output: str) -> int:
    match = re.search(r"传了 (\d+) 个文件", output)
    assert match is not None, output
    return int(match[1])


def test_an_uploaded_site_is_served_there_and_holds(work: Path, server: tuple[str, str]):
    output = sent(work, server)

    assert read(work / "far/current") == read(work / "www/current")
    assert count(output) == len(files_below(work / "www/current"))
    verified = cunwu("verify", work / "far/current", "--root", work / "county")
    assert verified.returncode == 0, verified.stdout
    assert not any(path.is_symlink() for path in (work / "far/current/").resolve().rglob("*"))


def test_a_folder_that_holds_something_else_is_not_touched(work: Path, server: tuple[str, str]):
    who, ssh = server
    (work / "far").mkdir()
    (work / "far/letter.txt").write_text("x", encoding="ascii")

    with pytest.raises(SetupError, match="有别的东西"):
        rsync_release(work / "county/site", f"{who}:{work}/far", "000001-0", ssh)

    assert [path.name for path in (work / "far").iterdir()] == ["letter.txt"]


def test_only_releases_are_removed_from_the_folder_of_releases(work: Path, server: tuple[str, str]):
    who, ssh = server
    rsync_release(work / "county/site", f"{who}:{work}/far", "000001-0123456789ab", ssh)
    (work / "far/releases/202610-notes").write_text("theirs", encoding="ascii")

    rsync_release(work / "county/site", f"{who}:{work}/far", "000002-0123456789ab", ssh)

    assert {path.name for path in (work / "far/releases").iterdir()} == {
        "000002-0123456789ab",
        "202610-notes",
    }


def test_a_path_with_blanks_and_quotes_is_one_path(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    site = written(tmp_path / "site", "index.html", "公开")

    rsync_release(site, f"{who}:{tmp_path}/far 'away $HOME", "000001-0", ssh)

    assert read(tmp_path / "far 'away $HOME/current") == read(site)


@pytest.mark.parametrize("address", ["host", "host:relative", "-oProxyCommand=x:/a", "a b:/c", ":/c"])
def test_a_malformed_address_is_refused(work: Path, address: str):
    with pytest.raises(SetupError, match="写成"):
        rsync_release(work, address, "000001-0", "ssh")


def test_a_machine_that_cannot_be_reached_leaves_what_was_put_out_here(work: Path):
    options = ("--rsync", f"nobody@127.0.0.1:{work}/far", "--ssh", "ssh -p 9")
    done = cunwu("publish", work / "www", "--root", work / "county", *options)

    assert done.returncode == 3
    assert "已发布" in done.stdout
    assert "那里的网站保持不动" in done.stderr
    assert (work / "www/current" / PAGE).is_file()


def test_an_upload_that_fails_halfway_leaves_the_old_site(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    site = written(tmp_path / "site", "index.html", "旧")
    rsync_release(site, f"{who}:{tmp_path}/far", "000001-0", ssh)
    written(site, "index.html", "新")
    (site / "village").symlink_to(tmp_path / "missing")

    with pytest.raises(SetupError):
        rsync_release(site, f"{who}:{tmp_path}/far", "000002-0", ssh)

    assert read(tmp_path / "far/current") == {"index.html": "旧".encode()}
