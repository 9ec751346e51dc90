"""The demonstration opens with no set-up, and no real desk opens as it does."""

from __future__ import annotations

import os
import re
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from tests.support.browser.web_servers import free_port
from tests.support.cli import cunwu
from tests.support.desk.accounts import Desk
from tests.support.desk.running import Visitor, running, wait_until
from tests.support.sample import ROOT, lean_sample, tree

ROLES = {
    "clerk": "报账员",
    "supervisor": "村务监督委员会",
    "township": "乡镇代理会计",
    "auditor": "审计人员",
    "administrator": "县管理员",
}


def started(home: Path) -> list[str | Path]:
    program = Path(sys.executable).with_name("cunwu")
    return [program, "desk", "--demo", "--home", home, "--no-browser", "--port", str(free_port())]


def addresses(output_file: Path) -> tuple[str, str]:
    wait_until(lambda: "填报台已经打开" in output_file.read_text("utf-8"), output_file)
    _audit, site, desk = dict.fromkeys(
        re.findall(r"(http://127\.0\.0\.1:\d+)/", output_file.read_text("utf-8"))
    )
    return site, desk


@pytest.mark.soak
@pytest.mark.parametrize("size", ["one village", "whole"])
def test_the_demonstration_lets_every_role_in_beside_its_site_and_is_made_once(tmp_path: Path, size: str):
    home, output_file = tmp_path / "demo", tmp_path / "said"
    command = started(home)
    small = [sys.executable, "-m", "tests.support.desk.small_demonstration", *command[1:]]
    with running(command if size == "whole" else small, output_file, cwd=ROOT):
        site, desk = addresses(output_file)

        assert f"公开的网站在 {site}/" in output_file.read_text("utf-8")
        assert "yanshi-kouling" in Visitor(desk).get("/sign-in").text
        for name, label in ROLES.items():
            assert f"· {label}</a>" in Visitor(desk).post("/sign-in", demo=name).text
        offered = re.findall(r'value="(willow-\w+)"', Visitor(desk).get("/sign-in").text)
        assert offered == (["willow-clerk", "willow-supervisor"] if size == "whole" else [])
        assert "580元" in Visitor(site).get("/qingshi/corrections/").text
        audit = Visitor(re.findall(r"审计页在 (\S+)/", output_file.read_text("utf-8"))[0])
        assert "580元" in audit.get("/corrections/").text
        assert audit.get("/").text.encode() not in tree(home / "www").values()
        assert list((home / "server/county-desk/clones/county-private/content").rglob("*.csv"))

    with running(command, output_file, env=os.environ | {"TZ": "UTC"}):
        site_again, desk = addresses(output_file)

        assert site_again == site
        assert "正在" not in output_file.read_text("utf-8")
        assert "演示已经在运行" in cunwu(*started(home)[1:]).stderr
        assert "· 报账员</a>" in Visitor(desk).post("/sign-in", login="clerk", password="yanshi-kouling").text
        clerk = Visitor(desk)
        clerk.post("/sign-in", demo="clerk")
        signed_in = re.findall(r"\d{4}-\d\d-\d\d \d\d:\d\d", clerk.get("/account").text)[0]
        # The demo has a fixed date, but the time of day is Beijing's.
        elapsed = datetime.now(UTC) - datetime.fromisoformat(f"{signed_in}+08:00")
        assert elapsed % timedelta(days=1) < timedelta(minutes=10)


@pytest.mark.soak
def test_the_demonstration_s_site_moves_with_the_desk_s_port(tmp_path: Path):
    home, output_file = tmp_path / "demo", tmp_path / "said"
    with running(started(home), output_file):
        before, _desk = addresses(output_file)

    with running(started(home), output_file):
        site, _desk = addresses(output_file)
        page = Visitor(site).get("/qingshi/").text

    assert site != before
    assert f"{site}/" in page
    assert f"{before}/" not in page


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
