"""A standby for the hooks and scripts that a test starts, as a server has one while its desk runs.

Without it, each command of a hook imports the program again, which takes longer than its work. A file of
tests asks for it with ``pytest.mark.usefixtures("standby")``, unless it watches or kills those processes.
"""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
import sys
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import pytest

from tests.support.desk.running import wait_until

# A server's hook asks `stat` for its standby's name, which differs for each repository. Here one serves all.
_STAT = """#!/bin/sh
case $2 in
    cunwu-*) echo {name} ;;
    *) exec {stat} "$@" ;;
esac
"""


@pytest.fixture(scope="module")
def standby(standby_variables: dict[str, str]) -> Iterator[None]:
    """Let ``python -m generator.cli`` hand its command to the standby."""
    with patch.dict(os.environ, standby_variables):
        yield


@pytest.fixture(scope="session")
def standby_variables(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    """Run a standby, and yield the environment variables that lead to it. Only Linux can have one."""
    if sys.platform != "linux":
        yield {}
        return
    folder = tmp_path_factory.mktemp("standby")
    name = uuid.uuid4().hex
    stat = folder / "stat"
    stat.write_text(_STAT.format(name=name, stat=shutil.which("stat")), "utf-8")
    stat.chmod(0o755)
    variables = {"CUNWU_STANDBY": name, "PATH": f"{folder}:{os.environ['PATH']}"}
    with started([sys.executable, "-P", "-m", "generator.cli", "--stand-by"], name, folder, variables):
        yield variables


def connected(name: str) -> socket.socket:
    """Return a connection to the standby ``name``."""
    connection = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    try:
        connection.connect(f"\0{name}")
    except OSError:
        connection.close()
        raise
    return connection


@contextmanager
def started(
    command: list[str], name: str, folder: Path, variables: dict[str, str]
) -> Iterator[subprocess.Popen[bytes]]:
    """Yield a standby once it listens; the block's end closes its input and waits for it."""
    with (
        (folder / "said").open("wb") as output_file,
        subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=output_file, stderr=output_file, env=os.environ | variables
        ) as process,
    ):
        wait_until(lambda: connected(name).close() is None, folder / "said")
        yield process
