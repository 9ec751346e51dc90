"""A command that a standby runs behaves as if its asker had run it."""

from __future__ import annotations

import os
import socket
import subprocess
import sys
import uuid
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.standby import connected, started

pytestmark = pytest.mark.slow

_NOBODY = 65534
_STANDBY = """
import os, sys, time
from generator.commands.standby import stand_by
name, changed = sys.argv[1:]
stand_by(name, lambda: os.environ.update(LOADED="yes"), lambda: not os.path.exists(changed))
if sys.argv[1] == "wait":
    print(os.getpid(), flush=True)
    time.sleep(600)
print(*sys.argv[1:], os.getcwd(), input(), *(os.environ.get(one) for one in ("OWN", "LOADED", "ASKED")))
print("说明", oct(os.umask(0)), file=sys.stderr)
sys.exit(7)
"""
_ASKER = """
import os, sys
from generator.commands.standby import hand_over
hand_over(os.environ["ASKED"])
print("by itself")
"""


class Standby:
    def __init__(self, process: subprocess.Popen[bytes], name: str, folder: Path) -> None:
        self.process, self.name, self.folder = process, name, folder

    def ask(self, *words: str) -> subprocess.Popen[str]:
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        variables = os.environ | {"ASKED": self.name}
        command = [sys.executable, "-c", _ASKER, *words]
        return subprocess.Popen(
            command, env=variables, cwd=self.folder, encoding="utf-8", umask=0o27, **pipes
        )


@pytest.fixture
def standby(tmp_path: Path) -> Iterator[Standby]:
    name = uuid.uuid4().hex
    command = [sys.executable, "-c", _STANDBY, name, str(tmp_path / "changed")]
    with started(command, name, tmp_path, {"OWN": "yes"}) as process:
        yield Standby(process, name, tmp_path)


def test_a_command_runs_as_if_its_caller_had_started_it(standby: Standby):
    asker = standby.ask("青石村", "--x")

    assert asker.communicate("输入\n") == (
        f"青石村 --x {standby.folder} 输入 None yes {standby.name}\n",
        "说明 0o27\n",
    )
    assert asker.returncode == 7


def test_a_command_is_killed_with_its_asker(standby: Standby):
    asker = standby.ask("wait")
    asker.stdout.readline()

    asker.kill()

    # Its output ends only when the command has let go of it.
    assert asker.communicate(timeout=60) == ("", "")


def test_an_asker_whose_command_is_killed_fails_and_does_not_run_it_again(standby: Standby):
    asker = standby.ask("wait")

    os.kill(int(asker.stdout.readline()), 9)

    assert (asker.communicate(), asker.returncode) == (("", ""), 137)


def test_a_standby_ends_with_its_input_and_what_it_began_goes_on(standby: Standby):
    asker = standby.ask("wait")
    command = int(asker.stdout.readline())

    standby.process.communicate()

    assert standby.ask().communicate()[0] == "by itself\n"
    os.kill(command, 15)
    assert (asker.communicate(), asker.returncode) == (("", ""), 143)


def test_a_standby_whose_program_has_changed_runs_nothing_more(standby: Standby):
    (standby.folder / "changed").touch()

    assert standby.ask().communicate()[0] == "by itself\n"
    assert standby.process.wait() == 0


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can be another user")
def test_neither_side_talks_to_another_user(standby: Standby):
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as squatter:
        squatter.bind(f"\0{standby.name}-taken")
        os.seteuid(_NOBODY)
        try:
            stranger = connected(standby.name)
            squatter.listen()
        finally:
            os.seteuid(0)
        streams = (
            Standby(standby.process, f"{standby.name}-taken", standby.folder).ask().communicate(timeout=60)
        )

        with stranger, squatter.accept()[0] as asked:
            stranger.settimeout(60)
            assert (stranger.recv(1), asked.recv(1), streams[0]) == (b"", b"", "by itself\n")
