"""A desk that has a user of its own reaches the gate through a socket."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.admin.server.desk_gate import COMMAND, IS_READY, LOAD, SAVE
from generator.admin.server.desk_service import DeskPaths

# The gate's kind of socket needs Linux.
pytestmark = pytest.mark.usefixtures("system_tools")

REFUSED = 2
UNREACHABLE = 3


def ask(paths: DeskPaths, *request: str, given: bytes = b"") -> tuple[int, bytes]:
    command = [*COMMAND, "ask", str(paths.socket), *request]
    done = subprocess.run(command, input=given, capture_output=True, check=False)
    return done.returncode, done.stdout


@pytest.fixture
def served(tmp_path: Path) -> Iterator[DeskPaths]:
    """Yield the paths of a server whose gate is listening."""
    paths = DeskPaths(tmp_path / "county.git")
    paths.socket.parent.mkdir()
    paths.accounts_copy.parent.mkdir()
    with subprocess.Popen(paths.listener_command()) as gate:
        try:
            while ask(paths, LOAD)[0] == UNREACHABLE:
                assert gate.poll() is None
                time.sleep(0.05)
            yield paths
        finally:
            gate.terminate()


def test_streams_and_exit_codes_pass_through_the_socket(served: DeskPaths):
    assert ask(served, SAVE, "8", given=b"accounts") == (0, b"")
    assert ask(served, SAVE, "8", given=b"cut") == (REFUSED, b"")
    assert ask(served, LOAD) == (0, b"accounts")


def test_a_gate_that_is_not_running_is_unreachable(tmp_path: Path):
    assert ask(DeskPaths(tmp_path / "county.git"), IS_READY) == (UNREACHABLE, b"")
