"""A lock has one holder at a time, whether that is cunwu or the server's shell hook."""

from __future__ import annotations

import fcntl
from pathlib import Path

import pytest

from generator.core.system.file_lock import LockTimeoutError, file_lock


def test_a_lock_that_flock_holds_is_announced_once_and_waited_for(tmp_path: Path):
    events = []
    with (tmp_path / "lock").open("w") as hook:
        fcntl.flock(hook, fcntl.LOCK_EX)

        def finish_hook() -> None:
            events.append("waiting")
            hook.close()

        with file_lock(tmp_path / "lock", finish_hook):
            events.append("locked")

    assert events == ["waiting", "locked"]


def test_flock_is_refused_until_the_block_ends(tmp_path: Path):
    with (tmp_path / "lock").open("w") as hook:
        with file_lock(tmp_path / "lock"), pytest.raises(BlockingIOError):
            fcntl.flock(hook, fcntl.LOCK_EX | fcntl.LOCK_NB)

        fcntl.flock(hook, fcntl.LOCK_EX | fcntl.LOCK_NB)


@pytest.mark.parametrize(("seconds", "announced"), [(0, []), (0.01, ["waiting"])])
def test_waiting_ends_after_the_given_time(tmp_path: Path, seconds: float, announced: list[str]):
    events = []
    second = file_lock(tmp_path / "lock", lambda: events.append("waiting"), seconds=seconds)

    with file_lock(tmp_path / "lock"), pytest.raises(LockTimeoutError), second:
        pass

    assert events == announced
