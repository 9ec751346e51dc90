"""What differs on Windows, as far as Linux can show it."""

from __future__ import annotations

import errno
import os
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.admin.health import server_health
from generator.core.git.remote import remotes
from generator.core.system import disk_errors
from generator.core.values.finding import HaltError
from generator.publish.storage.release_folders import require_links


def test_a_pipe_gets_utf8_where_python_would_write_gbk(tmp_path: Path):
    program = "import sys, generator.cli; sys.stdout.reconfigure(encoding='gbk'); generator.cli.main()"
    environment = os.environ | {"PYTHONIOENCODING": "", "CUNWU_LANG": "zh-Hans"}

    printed = subprocess.check_output([sys.executable, "-c", program, "-h"], env=environment, cwd=tmp_path)

    assert "村务公开".encode() in printed


@pytest.mark.parametrize(
    ("url", "host"),
    [("D:/county-private.git", ""), ("E:\\county.git", ""), ("git@host.example:county.git", "host.example")],
)
def test_a_drive_letter_is_a_folder(monkeypatch: pytest.MonkeyPatch, url: str, host: str):
    monkeypatch.setattr(remotes, "IS_WINDOWS", True)

    assert remotes.host_of(url) == host


@pytest.mark.parametrize("exists", [True, False])
def test_only_a_file_that_exists_may_be_open_in_excel(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, exists: bool
):
    monkeypatch.setattr(disk_errors, "IS_WINDOWS", True)
    ledger = tmp_path / "2026-10.csv"
    if exists:
        ledger.touch()

    problem = disk_errors.disk_problem(OSError(errno.EACCES, "Access is denied", str(ledger)))

    assert ("Excel" in problem) == exists


def test_the_doctor_skips_owners_and_inodes(monkeypatch: pytest.MonkeyPatch, tmp_path: Path):
    monkeypatch.setattr(server_health, "IS_WINDOWS", True)
    paths = server_health.ServerPaths(tmp_path, nginx=tmp_path)

    readings = server_health.examine(paths, datetime(2026, 10, 1, tzinfo=UTC), "0.5.0")

    assert [reading.name for reading in readings] == ["path", "clock", "disk", "identity", "private"]


def test_a_folder_without_links_is_refused_and_left_empty(monkeypatch: pytest.MonkeyPatch, tmp_path: Path):
    def refuse(*_arguments: object) -> None:
        raise OSError(errno.EINVAL, "A required privilege is not held by the client")

    monkeypatch.setattr(os, "symlink", refuse)

    with pytest.raises(HaltError, match="符号链接"):
        require_links(tmp_path)
    assert list(tmp_path.iterdir()) == []
