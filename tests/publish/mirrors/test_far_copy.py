"""Far copies: a release goes by real rsync to a real ssh server, which switches to it when it is whole."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.core.values.finding import SetupError
from generator.publish.mirrors.rsync import rsync_release
from generator.publish.storage.release_folders import files_below
from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.publish.machines import ssh_server
from tests.support.publish.shown_county import ShownCounty

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str]]:
    with ssh_server(tmp_path_factory.mktemp("machine") / "ssh") as reached:
        yield reached


def read(folder: Path) -> dict[str, bytes]:
    return {path: (folder / path).read_bytes() for path in files_below(folder)}


def test_a_folder_that_holds_something_else_is_not_touched(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    (tmp_path / "far").mkdir()
    (tmp_path / "far/letter.txt").write_text("x", encoding="ascii")

    with pytest.raises(SetupError, match="有别的东西"):
        rsync_release(tmp_path, f"{who}:{tmp_path}/far", "000001-0", ssh)

    assert [path.name for path in (tmp_path / "far").iterdir()] == ["letter.txt"]


def test_only_releases_are_removed_from_the_folder_of_releases(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    site = written(tmp_path / "site", "index.html", "公开")
    rsync_release(site, f"{who}:{tmp_path}/far", "000001-0123456789ab", ssh)
    written(tmp_path, "far/releases/202610-notes", "theirs")

    rsync_release(site, f"{who}:{tmp_path}/far", "000002-0123456789ab", ssh)

    names = {path.name for path in (tmp_path / "far/releases").iterdir()}
    assert names == {"000002-0123456789ab", "202610-notes"}


def test_a_path_with_blanks_and_quotes_is_one_path(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    site = written(tmp_path / "site", "index.html", "公开")

    rsync_release(site, f"{who}:{tmp_path}/far 'away $HOME", "000001-0", ssh)

    assert read(tmp_path / "far 'away $HOME/current") == read(site)


@pytest.mark.parametrize("address", ["host", "host:relative", "-oProxyCommand=x:/a", "a b:/c", ":/c"])
def test_a_malformed_address_is_refused(tmp_path: Path, address: str):
    with pytest.raises(SetupError, match="写成"):
        rsync_release(tmp_path, address, "000001-0", "ssh")


def test_a_machine_that_cannot_be_reached_leaves_what_was_put_out_here(county: ShownCounty):
    options = ("--rsync", f"nobody@127.0.0.1:{county.root}/far", "--ssh", "ssh -p 9")
    done = cunwu("publish", county.www, "--root", county.root, *options)

    assert done.returncode == 3
    assert "已发布" in done.stdout
    assert "那里的网站保持不动" in done.stderr
    assert (county.www / "current").resolve().name.startswith("000002")


def test_an_upload_that_fails_halfway_leaves_the_old_site(tmp_path: Path, server: tuple[str, str]):
    who, ssh = server
    site = written(tmp_path / "site", "index.html", "旧")
    rsync_release(site, f"{who}:{tmp_path}/far", "000001-0", ssh)
    written(site, "index.html", "新")
    (site / "village").symlink_to(tmp_path / "missing")

    with pytest.raises(SetupError):
        rsync_release(site, f"{who}:{tmp_path}/far", "000002-0", ssh)

    assert read(tmp_path / "far/current") == {"index.html": "旧".encode()}
