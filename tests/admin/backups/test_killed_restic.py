"""A backup that was killed leaves nothing behind that stops the next one."""

from __future__ import annotations

import os
import socket
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.admin.backups.restic import Restic, _has_ended, _is_abandoned
from tests.support.publish.restic_keys import cheapen_key

pytestmark = pytest.mark.slow


@pytest.fixture
def backups(tmp_path: Path) -> Restic:
    repository = Restic(str(tmp_path / "disk"), "key")
    repository.create()
    cheapen_key(tmp_path / "disk", repository.key)
    (tmp_path / "stage").mkdir()
    (tmp_path / "stage/file").write_text("账", "utf-8")
    return repository


@pytest.fixture
def holder(backups: Restic) -> Iterator[subprocess.Popen[bytes]]:
    """Yield a restic that holds its lock until it is killed, since its input never ends."""
    variables = os.environ | {"RESTIC_REPOSITORY": backups.place, "RESTIC_PASSWORD": backups.key}
    command = ["restic", "backup", "--quiet", "--no-cache", "--stdin"]
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE) as process:
        while not any(Path(backups.place).glob("locks/" + "?" * 64)):
            assert process.poll() is None
            time.sleep(0.05)
        yield process
        process.kill()


def test_the_lock_of_a_killed_restic_that_nobody_has_waited_for_is_taken_away(backups, holder, tmp_path):
    holder.kill()
    os.waitid(os.P_PID, holder.pid, os.WEXITED | os.WNOWAIT)

    backups.save(tmp_path / "stage", {})
    backups.check(1, 1)

    assert len(backups.snapshots()) == 1


def test_a_lock_is_abandoned_if_its_holder_on_this_machine_is_gone():
    with subprocess.Popen(["sh", "-c", "read line"], stdin=subprocess.PIPE) as process:
        assert not _has_ended(process.pid)

    assert _is_abandoned({"hostname": socket.gethostname(), "pid": process.pid})
    assert not _is_abandoned({"hostname": "another.invalid", "pid": process.pid})
