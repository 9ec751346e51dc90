"""install-server with a desk: off unless asked for, invited once, and up by itself after the first push."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from generator.admin.health.server_health import Health, ServerPaths, examine
from generator.admin.server.desk_service import DeskPaths, DeskService
from tests.support.cli import cunwu
from tests.support.desk.running import (
    certificate_in,
    printed_commands,
)
from tests.support.git.repositories import Repo, left_alone
from tests.support.server_places import readable_place

pytestmark = pytest.mark.slow

USER = f"cunwu-d{os.getpid()}"


def install(folder: Path, *words: str | Path) -> subprocess.CompletedProcess[str]:
    return cunwu("install-server", folder / "srv/county.git", folder / "srv/www", "--no-night", *words)


def test_a_server_has_no_desk_unless_one_is_asked_for(tmp_path: Path):
    assert "填报台" not in install(tmp_path).stdout
    assert not (tmp_path / "srv/county-desk").exists()
    assert "desk" not in (tmp_path / "srv/county.git/config").read_text("utf-8").replace(str(tmp_path), "")
    assert install(tmp_path, "--desk-port", "9000").returncode == 2


def test_a_second_installation_keeps_the_desk_and_resets_nobody(tmp_path: Path):
    first = install(tmp_path, "--desk", "tianbao.test", "--desk-port", "9000").stdout
    accounts = (tmp_path / "srv/county-desk/accounts.sqlite").read_bytes()

    second = install(tmp_path).stdout

    assert "https://tianbao.test/invitation/" in first
    assert "它读得到日志的密钥" in first
    assert "/invitation/" not in second
    assert printed_commands(second) == printed_commands(first)
    assert (tmp_path / "srv/county-desk/accounts.sqlite").read_bytes() == accounts


@pytest.mark.parametrize("name", ["http://tianbao.test", "tianbao.test/desk", "a b"])
def test_a_desk_s_name_that_is_refused_installs_nothing(tmp_path: Path, name: str):
    assert install(tmp_path, "--desk", name).returncode == 2
    assert list(tmp_path.iterdir()) == []


def test_the_doctor_sees_that_the_desk_s_own_certificate_has_run_out(tmp_path: Path):
    certificate, key = certificate_in(tmp_path)
    install(tmp_path, "--desk", "tianbao.test", "--desk-certificate", certificate, "--desk-key", key)
    server = tmp_path / "srv"
    paths = ServerPaths(tmp_path, server / "county.git", server / "www", nginx=server / "county-desk")

    readings = examine(paths, datetime.now(UTC) + timedelta(days=3), "0.2.0")

    assert [reading.state for reading in readings if str(certificate) in reading.message] == [Health.BAD]


def test_systemd_accepts_both_services(tmp_path: Path):
    service = DeskService(DeskPaths(tmp_path / "a 100%/county.git"), tmp_path, "https://tianbao.test")
    units = service.units("daemon", "www-data")
    for name, text in units.items():
        (tmp_path / name).write_text(text, "utf-8")

    command = ["systemd-analyze", "verify", *(tmp_path / name for name in units)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert (done.returncode, [line for line in done.stderr.splitlines() if "cunwu-county" in line]) == (0, [])


@pytest.fixture
def place(system_tools: None) -> Iterator[tuple[Path, Path]]:
    with readable_place() as (folder, program):
        try:
            yield folder, program
        finally:
            for name in (f"{USER}-desk", USER):
                subprocess.run(["userdel", name], check=False, capture_output=True)


def as_user(name: str, *words: str | Path) -> subprocess.CompletedProcess[str]:
    command = ["/usr/sbin/runuser", "-u", name, "--", *words]
    return subprocess.run(command, cwd="/", env=left_alone(), capture_output=True, text=True, check=False)


@pytest.mark.skipif(
    os.geteuid() != 0 or Path("/run/systemd/system").is_dir(),
    reason="only root makes users, and no service of a test may outlive it",
)
def test_the_desk_s_user_cannot_read_the_log_s_key_or_write_outside_its_home(place: tuple[Path, Path]):
    folder, program = place
    server = folder / "srv"
    desk_user = f"{USER}-desk"
    options = ("--no-night", "--user", USER, "--desk", "tianbao.test")
    command = [program, "install-server", server / "county.git", server / "www", *options]

    subprocess.run(command, env=left_alone(), capture_output=True, check=True)

    assert as_user(USER, "cat", server / "county-keys/log").returncode == 0
    assert as_user(desk_user, "cat", server / "county-keys/log").returncode == 1
    outside_home = ("-path", server / "county-desk", "-prune", "-o")
    assert as_user(desk_user, "find", server, *outside_home, "-writable", "-print").stdout == ""
    # Whoever can enter the folder of the gate's socket can use the gate.
    gate_folder = DeskPaths(server / "county.git").socket.parent
    assert as_user(desk_user, "test", "-x", gate_folder).returncode == 0
    assert as_user("nobody", "test", "-x", server).returncode == 0
    assert as_user("nobody", "test", "-x", gate_folder).returncode == 1


def test_the_gate_refuses_other_repositories_other_verbs_and_a_cut_copy(tmp_path: Path):
    paths = DeskPaths(Repo(tmp_path / "county.git", bare=True).root)
    paths.accounts_copy.parent.mkdir()
    other = Repo(tmp_path / "other.git", bare=True).root

    for request in (("upload-pack", other), ("config", paths.repository), ("save", "1")):
        done = subprocess.run([*paths.gate_command(), *request], input=b"", capture_output=True, check=False)

        assert (done.returncode, done.stdout) == (2, b""), request
    assert not paths.accounts_copy.exists()
