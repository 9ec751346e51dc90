"""A server: what is pushed to it is on the page, or is refused and the page stays, and it says why."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest

from generator.commands.server.install_server import _public_address
from tests.support.cli import cunwu
from tests.support.counties import changed, county_at, lean, written
from tests.support.git.repositories import Repo, left_alone
from tests.support.privacy.generators import mobile

pytestmark = pytest.mark.slow

NOTICE = "content/dong/xi/notice/2026-02-20.yaml"
PEOPLE = """editors:
  - {name: dongxi, role: 西村报账员, places: [dong/xi]}
keepers:
  - {name: admin, role: 县管理员}
reviewers:
"""


class Hub:
    """A server with one clerk's clone before it."""

    def __init__(self, folder: Path) -> None:
        self.store, self.www = folder / "county.git", folder / "www"
        self.clone = Repo(folder / "clone")

    def push(self, user: str = "admin", *options: str) -> subprocess.CompletedProcess[str]:
        """Push as ``user`` and return what was said."""
        command = ["git", "-C", str(self.clone.root), "push", *options, "origin", "HEAD:main"]
        environment = left_alone() | {"CUNWU_USER": user}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    def store_git(self, *arguments: str) -> None:
        """Run git in the server's repository."""
        subprocess.run(["git", "-C", self.store, *arguments], env=left_alone(), check=True)

    def commit(self, message: str = "改") -> None:
        """Take in what the server wrote and commit what lies in the clone."""
        self.clone.git("add", "--all")
        self.clone.git("commit", "--quiet", "--message", message)

    def follow(self) -> None:
        """Bring the clone to what the server holds."""
        self.clone.git("fetch", "--quiet", "origin")
        self.clone.git("reset", "--quiet", "--hard", "origin/main")

    def page(self) -> str:
        """Return the notice's page as it is served."""
        return (self.www / "current" / "xi/notice/2026-02-20/index.html").read_text(encoding="utf-8")

    def release(self) -> str:
        """Return which release is served."""
        return str((self.www / "current").readlink())


@pytest.fixture(scope="module")
def installed_hub(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Hub]:
    """Return a server to which a county was pushed once; its tests leave it as it was pushed to."""
    with pytest.MonkeyPatch.context() as patch:
        for name in [name for name in os.environ if name.startswith("GIT_")]:
            patch.delenv(name)
        patch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
        hub = Hub(tmp_path_factory.mktemp("server"))
        lean(county_at(hub.clone.root))
        written(hub.clone.root, "site_config/people.yaml", PEOPLE)
        written(hub.clone.root, ".gitignore", "/site/\n/site-audit/\n/build/\n")
        mkdocs = Path(__file__).parents[3] / "generator/admin/county/files/mkdocs.yml"
        (hub.clone.root / "mkdocs.yml").write_bytes(mkdocs.read_bytes())
        hub.commit("起点")
        done = cunwu("install-server", hub.store, hub.www)
        assert done.returncode == 0, done.stderr
        hub.clone.git("remote", "add", "origin", hub.store)
        first = hub.push()
        assert first.returncode == 0, first.stderr
        yield hub


@pytest.fixture
def hub(installed_hub: Hub) -> Hub:
    installed_hub.follow()
    return installed_hub


def test_the_first_push_is_on_the_page_and_in_the_log(hub: Hub):
    assert "三组蓄水池清淤停水通知" in hub.page()
    log = (hub.clone.root / "disclosure-log.jsonl").read_bytes()
    assert log.count(b"\n") == hub.clone.git("log", "--format=%s").count("登记第")
    assert (hub.www / "current" / "disclosure-log.jsonl").read_bytes() == log


def test_a_push_with_a_telephone_number_is_refused_and_says_where(hub: Hub):
    before = hub.release()
    number = str(mobile(Random(5)))
    changed(hub.clone.root, NOTICE, ("请提前备水", f"请提前备水，电话 {number}"))
    hub.commit()

    done = hub.push("dongxi")

    assert done.returncode == 1
    assert NOTICE in done.stderr
    assert number not in done.stderr
    assert hub.release() == before


def test_a_push_to_another_village_is_refused_and_says_whose_it_is_not(hub: Hub):
    before = hub.release()
    written(hub.clone.root, "content/dong/he/notice/2026-02-20.yaml", "标题: 通知\n")
    hub.commit()

    done = hub.push("dongxi")

    assert done.returncode == 1
    assert "dongxi 不负责这个村或单位" in done.stderr
    assert "content/dong/he/notice/2026-02-20.yaml" in done.stderr
    assert hub.release() == before


def test_a_proposal_is_judged_and_not_published(hub: Hub):
    before = hub.release()
    changed(hub.clone.root, NOTICE, ("标题: ", "标题: 草稿 "))
    hub.commit()
    command = ["git", "-C", str(hub.clone.root), "push", "origin", "HEAD:refs/heads/mine"]
    environment = left_alone() | {"CUNWU_USER": "dongxi"}

    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stderr
    assert hub.release() == before


def test_a_village_repository_that_is_no_bare_one_is_not_made_a_server(hub: Hub, tmp_path: Path):
    done = cunwu("install-server", hub.clone.root, tmp_path / "www")

    assert done.returncode == 3
    assert "bare" in done.stderr


@pytest.mark.parametrize(
    ("listen", "address"),
    [
        ("", "http://county.test/"),
        ("80", "http://county.test/"),
        ("8080", "http://county.test:8080/"),
        ("[::]:8080", "http://county.test:8080/"),
        ("127.0.0.1:8080", "http://county.test/"),
        ("[::1]:8080", "http://county.test/"),
    ],
)
def test_the_public_address_names_only_a_port_that_readers_must_type(listen: str, address: str):
    assert _public_address("county.test", listen) == address
