"""The demonstration opens with no set-up, and no real desk opens as it does."""

from __future__ import annotations

import re
import sys
from pathlib import Path

import pytest

from tests.support.browser.web_servers import free_port
from tests.support.cli import cunwu
from tests.support.desk.accounts import Desk
from tests.support.desk.running import Visitor, running, wait_until
from tests.support.sample import ROOT, lean_sample

ROLES = {
    "clerk": "报账员",
    "supervisor": "村务监督委员会",
    "township": "乡镇代理会计",
    "auditor": "审计人员",
    "administrator": "县管理员",
}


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


def addresses(output_file: Path) -> tuple[str, str]:
    wait_until(lambda: "填报台已经打开" in output_file.read_text("utf-8"), output_file)
    _audit, site, desk = dict.fromkeys(
        re.findall(r"(http://127\.0\.0\.1:\d+)/", output_file.read_text("utf-8"))
    )
    return site, desk


@pytest.mark.slow
def test_the_demonstration_lets_every_role_in_beside_its_site(tmp_path: Path):
    output_file = tmp_path / "output"
    program = (sys.executable, "-m", "tests.support.desk.small_demonstration")
    options = ("--home", tmp_path / "demo", "--no-browser", "--port", str(free_port()))

    with running([*program, "desk", "--demo", *options], output_file, cwd=ROOT):
        site, desk = addresses(output_file)

        for name, label in ROLES.items():
            assert f"· {label}</a>" in Visitor(desk).post("/sign-in", demo=name).text
        assert "580元" in Visitor(site).get("/qingshi/corrections/").text
