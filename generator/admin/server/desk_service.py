"""Where a server keeps its desk, and the two services that run it: the desk and its gate."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from generator.admin.server.desk_gate import COMMAND
from generator.admin.server.nightly_job import PATH, job_name, unit_word
from generator.admin.server.server_state import lists_beside, server_key
from generator.core.git.queries import stored_setting
from generator.core.system.text_templates import render_template

DESK_PORT = 8765
_TEMPLATES = Path(__file__).with_name("templates")


@dataclass(frozen=True, slots=True)
class DeskPaths:
    """The desk's files beside the server's bare ``repository``."""

    repository: Path

    @property
    def home(self) -> Path:
        """Return the desk's own folder: accounts, keys, drafts and clones."""
        return self._beside("desk")

    @property
    def socket(self) -> Path:
        """Return where the gate listens."""
        return self._beside("gate") / "socket"

    @property
    def accounts_copy(self) -> Path:
        """Return the server's copy of the accounts, which is backed up."""
        return server_key(self.repository).with_name("desk-accounts")

    def clone_in(self, home_folder: Path) -> Path:
        """Return the desk's clone of the records; that of the lists lies beside it."""
        return home_folder / "clones" / self.repository.name.removesuffix(".git")

    def gate_command(self) -> tuple[str, ...]:
        """Return the command to which the present user adds a request."""
        if self.repository.stat().st_uid == os.geteuid():
            return (*COMMAND, "run", *self._places())
        return (*COMMAND, "ask", str(self.socket))

    def listener_command(self) -> tuple[str, ...]:
        """Return the command that the server's user keeps running for a desk of another user."""
        return (*COMMAND, "serve", *self._places(), str(self.socket))

    def _places(self) -> tuple[str, ...]:
        return str(self.repository), str(lists_beside(self.repository)), str(self.accounts_copy)

    def _beside(self, suffix: str) -> Path:
        return self.repository.with_name(f"{self.repository.name.removesuffix('.git')}-{suffix}")


@dataclass(frozen=True, slots=True)
class DeskService:
    """A desk that browsers reach at ``address``, and the web server at the loopback ``port``."""

    paths: DeskPaths
    target: Path
    address: str
    port: int = DESK_PORT

    @property
    def name(self) -> str:
        """Return what the desk's service is called on this machine."""
        return f"{job_name(self.paths.repository)}-desk"

    @property
    def gate_unit(self) -> str:
        """Return the name of the file by which systemd runs the gate."""
        return f"{job_name(self.paths.repository)}-gate.service"

    def settings(self) -> dict[str, str]:
        """Return what the repository stores about its desk, as cunwu.*."""
        return {"desk": "true", "deskaddress": self.address, "deskport": str(self.port)}

    def command(self) -> tuple[str, ...]:
        """Return the command that runs the desk."""
        places = ("--server", str(self.paths.repository), "--site", str(self.target))
        return (*self._program(), *places, "--port", str(self.port), "--no-browser")

    def invitation_command(self, name: str) -> tuple[str, ...]:
        """Return the command that invites the administrator ``name``."""
        return (*self._program(), "--root", str(self.paths.repository), f"--invite={name}")

    def units(self, server_user: str, desk_user: str) -> dict[str, str]:
        """Return the files by which systemd runs the gate and the desk, by their names."""
        gate = self.gate_unit
        return {
            gate: render_template(
                _TEMPLATES / "gate.service.j2",
                user=server_user,
                path=PATH,
                command=_unit_command(self.paths.listener_command()),
            ),
            f"{self.name}.service": render_template(
                _TEMPLATES / "desk.service.j2",
                user=desk_user,
                path=PATH,
                command=_unit_command(self.command()),
                gate=gate,
                # systemd expands variables only in commands, so "$" is not doubled here.
                home=unit_word(str(self.paths.home)).replace("$$", "$"),
            ),
        }

    def _program(self) -> tuple[str, ...]:
        program = (sys.executable, "-P", "-m", "generator.cli", "desk")
        return (*program, "--address", self.address, "--home", str(self.paths.home))


def installed_desk(repository: Path) -> DeskService | None:
    """Return the desk of the server at ``repository``, None where it has none."""
    is_on, address, port, target = (
        stored_setting(repository, name) for name in ("desk", "deskaddress", "deskport", "target")
    )
    if is_on != "true" or not address or not re.fullmatch("[0-9]{1,5}", port):
        return None
    return DeskService(DeskPaths(repository), Path(target), address, int(port))


def _unit_command(words: Sequence[str]) -> str:
    return " ".join(map(unit_word, words))
