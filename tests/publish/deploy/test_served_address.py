"""The address at which a site is served reaches the repository, and from there every clone."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.core.config.site_address import find_address
from generator.core.values.finding import HaltError
from generator.publish.deploy.served_address import commit_address
from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.git.repositories import Repo
from tests.support.publish.hooked_server import published_server

ADDRESS = "https://anhe.invalid/county/"


@pytest.mark.soak
def test_a_server_s_address_is_no_correction_and_an_auditor_reproduces_it(
    tmp_path_factory: pytest.TempPathFactory,
):
    server = published_server(tmp_path_factory)
    assert "site_url" in cunwu("doctor", server.root).stdout
    server.install("--address", ADDRESS)

    assert server.night().returncode == 0

    assert 'href="/county/assets/' in server.page("404.html")
    assert f"{ADDRESS}qingshi/" in server.page("qingshi/index.html")
    assert not json.loads(server.page("disclosure-log.jsonl").splitlines()[-1]).get("shown")
    assert "site_url" not in cunwu("doctor", server.root).stdout
    commit = json.loads(server.page("manifest.json"))["made"]["commit"]
    server.run("reproduce", commit, server.www / "current", "--workers", "1")


@pytest.mark.parametrize("address", [ADDRESS, "anhe", "https://1391234" + "5670.pages.invalid/"])
def test_an_address_that_cannot_be_pushed_or_shown_leaves_nothing(tmp_path: Path, address: str):
    clone = Repo(root := written(tmp_path / "county", "README.md", "县"))
    clone.commit("建县")
    if address != ADDRESS:
        Repo(tmp_path / "host.git", bare=True)
    clone.attempt("remote", "add", "origin", str(tmp_path / "host.git"))

    with pytest.raises(HaltError):
        commit_address(root, address, "main")

    assert find_address(root)[0] == ""
    assert clone.attempt("log", "--format=%s").stdout == "建县\n"


def test_the_county_s_own_address_is_not_replaced(tmp_path: Path):
    commit_address(written(tmp_path, "mkdocs.yml", "site_url: https://own.invalid/"), ADDRESS, "main")

    assert [path.name for path in tmp_path.iterdir()] == ["mkdocs.yml"]
