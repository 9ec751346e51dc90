"""Doctor, sync and restore call nothing well that they have not seen to be so."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import BackedUp, server_with_lists

pytestmark = pytest.mark.slow

PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


@pytest.fixture
def server(standby: None, tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
    server, _lists = server_with_lists(tmp_path_factory)
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    return server


def faults(server: BackedUp) -> set[str]:
    done = cunwu("doctor", server.store, "--format", "json")
    bad_readings = {
        reading["name"] for reading in json.loads(done.stdout)["readings"] if reading["state"] == "bad"
    }
    assert done.returncode == bool(bad_readings)
    return bad_readings


@contextmanager
def without(path: Path, stand_in: str | None = None) -> Iterator[None]:
    away = path.rename(path.parents[1] / f"away-{path.name}")
    if stand_in is not None:
        path.write_text(stand_in, "utf-8")
        path.chmod(0o700)
    yield
    away.replace(path)


def test_the_doctor_misses_a_page_the_key_and_the_lists_repository(server):
    assert faults(server) == set()
    keys = server.folder / "srv/county-keys"

    with (
        without((server.www / "current" / PAGE).resolve()),
        without(keys / "log"),
        without(server.folder / "srv/county-private.git/objects"),
        without(server.store / "hooks/post-receive", "#!/bin/sh\n"),
    ):
        assert faults(server) >= {"served", "key", "lists-repository", "hooks"}


@pytest.mark.usefixtures("standby")
def test_the_night_fails_for_a_missing_receipt_and_for_an_emptied_repository(tmp_path_factory):
    server, _lists = server_with_lists(tmp_path_factory)
    alarm, carrier = server.folder / "alarm", f"--git-dir={server.folder}/srv/county-private.git"
    server.git(f"--git-dir={server.store}", "config", "cunwu.alarm", f"cat >{alarm}")
    server.git(f"--git-dir={server.store}", "config", "--unset", "cunwu.backup")
    ref = server.git(carrier, "for-each-ref", "--format=%(refname)", "refs/receipts").strip()
    server.git(carrier, "update-ref", "-d", ref)
    min(server.work.glob("receipts/*/*.jpg")).unlink()

    assert server.night().returncode == 1
    assert "票据不在这里" in alarm.read_text("utf-8")
    server.git(f"--git-dir={server.store}", "update-ref", "-d", "refs/heads/main")
    assert server.night().returncode == 1
    assert "空了，或有损坏" in alarm.read_text("utf-8")
    assert cunwu("backup", server.store, "--to", server.disk).returncode == 3
