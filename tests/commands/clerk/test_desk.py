"""cunwu desk: what it refuses to begin with, and where it listens when its port is taken."""

from __future__ import annotations

import http.client
import socket
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from generator.commands.clerk import desk as command
from generator.desk.web import access_control
from tests.support.browser.web_servers import free_port
from tests.support.desk.running import running, wait_until


def test_an_unsubmitted_upload_never_lies_among_the_records(county: Path):
    done = CliRunner().invoke(
        command.desk, ["--root", str(county), "--home", str(county / "home"), "--no-browser"]
    )

    assert done.exit_code == 2
    assert "不能放在县的文件夹里" in done.output
    assert not (county / "home").exists()


def test_a_machine_without_a_network_cannot_be_opened_to_one(
    county: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(access_control, "lan_address", lambda: "")
    home = str(tmp_path / "home")
    done = CliRunner().invoke(command.desk, ["--root", str(county), "--home", home, "--lan", "--no-browser"])

    assert done.exit_code == 2
    assert "没有连上网络" in done.output


def test_a_port_that_is_taken_gives_way_to_a_free_one():
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]

        assert access_control.free_port(port, ["127.0.0.1"]) not in (port, 0)


def test_a_port_that_is_free_is_kept():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]

    assert access_control.free_port(port, ["127.0.0.1"]) == port


@pytest.mark.soak
def test_a_huge_upload_is_refused_in_chinese_and_a_restart_keeps_the_port(county: Path, tmp_path: Path):
    port, output_file = free_port(), tmp_path / "said"
    words = ["desk", "--root", str(county), "--home", str(tmp_path / "home"), "--port", str(port)]
    sender, browser = (http.client.HTTPConnection("127.0.0.1", port) for _ in range(2))
    with running([sys.executable, "-m", "generator.cli", *words, "--no-browser"], output_file):
        wait_until(lambda: "填报台已经打开" in output_file.read_text("utf-8"), output_file)
        sender.request("POST", "/works", headers={"Content-Length": str(330 << 20)})
        answer = sender.getresponse()
        page = answer.read().decode()
        browser.request("GET", "/static/desk.css")
        browser.getresponse().read()
    browser.close()

    assert (answer.status, "<h1>文件太大</h1>" in page, "Entity" in page) == (413, True, False)
    assert access_control.free_port(port, ["127.0.0.1"]) == port
