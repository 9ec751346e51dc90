"""The address at which a site is served reaches the repository, and from there every clone."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.site_address import find_address
from generator.core.values.finding import HaltError
from generator.publish.deploy.served_address import commit_address
from tests.support.counties import written
from tests.support.git.repositories import Repo

ADDRESS = "https://anhe.invalid/county/"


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
