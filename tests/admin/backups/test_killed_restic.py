"""A backup that was killed leaves nothing behind that stops the next one."""

from __future__ import annotations

import os
import select
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from generator.admin.backups.restic import Restic
from generator.core.values.finding import SetupError

pytestmark = pytest.mark.soak


@pytest.fixture
def backups(tmp_path: Path) -> Restic:
    repository = Restic(str(tmp_path / "disk"), "key")
    repository.create()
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


def test_a_holder_that_is_waited_for_just_after_restic_looked_leaves_no_lock(
    backups, holder, tmp_path, monkeypatch
):
    holder.kill()
    os.waitid(os.P_PID, holder.pid, os.WEXITED | os.WNOWAIT)
    run = Restic._run

    def then_wait(self: Restic, *words: str, **options: Any) -> bytes | None:
        answer = run(self, *words, **options)
        holder.wait()
        return answer

    monkeypatch.setattr(Restic, "_run", then_wait)
    backups.save(tmp_path / "stage", {})

    assert list(Path(backups.place).glob("locks/*")) == []


@pytest.mark.usefixtures("holder")
def test_the_lock_of_a_restic_that_is_running_stays(backups, tmp_path):
    backups.save(tmp_path / "stage", {})

    with pytest.raises(SetupError, match="另一个 restic"):
        backups.check(1, 1)


def test_restic_ends_when_the_program_that_started_it_is_killed(backups):
    # Restic waits for ever to read its key from this pipe.
    (key,) = Path(backups.place).glob("keys/*")
    key.unlink()
    os.mkfifo(key)
    code = f"from generator.admin.backups.restic import Restic; Restic({backups.place!r}, 'key').snapshots()"
    with subprocess.Popen([sys.executable, "-c", code]) as program, key.open("wb") as pipe:
        program.kill()
        watch = select.poll()
        watch.register(pipe, select.POLLERR)

        assert watch.poll(30_000), "the pipe still has its reader"
