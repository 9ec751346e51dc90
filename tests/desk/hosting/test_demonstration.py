"""The demonstration opens with no set-up, and no real desk opens as it does."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.accounts import Desk
from tests.support.sample import lean_sample


def test_the_demonstration_leaves_a_real_desk_s_folder_alone(tmp_path: Path):
    (tmp_path / "accounts.sqlite").write_bytes(b"real")

    done = cunwu("desk", "--demo", "--home", tmp_path)

    assert (done.returncode, [path.name for path in tmp_path.iterdir()]) == (3, ["accounts.sqlite"])


@pytest.mark.parametrize("words", [("--lan",), ("--address", "https://tianbao.example.invalid")])
def test_the_demonstration_takes_no_other_address(tmp_path: Path, words: tuple[str, ...]):
    assert cunwu("desk", "--demo", "--home", tmp_path, *words).returncode == 2


def test_a_real_desk_lets_nobody_in_by_one_click(tmp_path: Path):
    desk = Desk(lean_sample(tmp_path / "county", "finance"), tmp_path / "home")
    desk.person("clerk", name="clerk")
    stranger = desk.browser()

    assert "演示账号" not in stranger.get("/sign-in").text
    assert stranger.post("/sign-in", {"demo": "clerk"}).status == 401
