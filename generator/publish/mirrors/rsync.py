"""Sends a release to another machine with rsync over ssh, and switches to it atomically."""

from __future__ import annotations

import re
import shlex
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from generator.core.language import _
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError

# An address such as user@host:/srv/site. The host may be an IPv6 address in brackets.
_ADDRESS = re.compile(
    r"(?P<host>([A-Za-z0-9._-]+@)?([A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9a-fA-F:]+\])):(?P<path>/.+)"
)
# Never prompt for a password, and give up on a dead connection.
_SSH_OPTIONS = ("-o", "BatchMode=yes", "-o", "ConnectTimeout=20", "-o", "ServerAliveInterval=15")
_SENT = re.compile(r"Number of regular files transferred: ([0-9,]+)")
_BYTES = re.compile(r"Total bytes sent: ([0-9,]+)")
# Interrupted uploads are deleted only after a day, since another upload may be running now.
_PREPARE_SCRIPT = """\
set -e
umask 022
mkdir -p {path}
cd {path}
if [ ! -e .cunwu-releases ] && [ -n "$(ls -A)" ]; then
    exit 44
fi
mkdir -p releases
: >.cunwu-releases
find releases -maxdepth 1 -name '.part-*' -mtime +0 -exec rm -rf {{}} +
rm -rf releases/.part-{name}
"""
# One rename serves the new site; only then is the old one removed, including its lists of persons.
# A release is recognised by its name: the number of a log entry, a hyphen and twelve hex digits.
_SWITCH_SCRIPT = """\
set -e
cd {path}
rm -rf releases/replaced
[ ! -e releases/{name} ] || mv releases/{name} releases/replaced
mv releases/.part-{name} releases/{name}
rm -f .current.part
ln -s releases/{name} .current.part
mv -T .current.part current
cd releases
for other in replaced [0-9][0-9][0-9][0-9][0-9][0-9]*-{digits}; do
    [ "$other" = {name} ] || rm -rf "$other"
done
"""
# The status with which the remote scripts exit if the folder is not marked as ours.
_NOT_OURS = 44


@dataclass(frozen=True, slots=True)
class RsyncResult:
    """The number of files that the remote lacked, and the bytes sent."""

    files: int
    sent: int


def rsync_release(folder: Path, address: str, name: str, ssh: str) -> RsyncResult:
    """Put the files of ``folder`` below ``address`` (user@host:/path) as the release ``name`` and serve it.

    ``ssh`` is the command that connects to the machine. Files that the current release there already has are
    not sent. Raises SetupError, in which case the current release stays in place.
    """
    host, path = _host_and_path(address)
    for program in ("rsync", shlex.split(ssh)[0]):
        if shutil.which(program) is None:
            raise SetupError(_("{program} is not installed").format(program=program))
    ssh_command = _ssh_command(ssh)
    quoted = {"path": shlex.quote(path), "name": shlex.quote(name)}
    _run_remotely(ssh_command, host, _PREPARE_SCRIPT.format(**quoted))
    options = [
        "-rlts",
        "--copy-unsafe-links",  # the villages' files are outside the release's folder
        "--delete",
        # Since its fixes of 2025, some builds of rsync fail to patch a file from a linked --link-dest.
        "--whole-file",
        "--modify-window=-1",
        "--chmod=D755,F644",
        "--stats",
        "--no-human-readable",
    ]
    destination = f"{host}:{path}/releases/.part-{name}/"
    command = [
        "rsync",
        *options,
        "-e",
        shlex.join(ssh_command),
        "--link-dest=../../current/",
        f"{folder}/",
        destination,
    ]
    result = run_program(command)
    if result.returncode:
        raise SetupError(_problem(host, result))
    _run_remotely(ssh_command, host, _SWITCH_SCRIPT.format(**quoted, digits="[0-9a-f]" * 12))
    return RsyncResult(_number(_SENT, result.stdout), _number(_BYTES, result.stdout))


def has_releases(address: str, ssh: str) -> bool:
    """Return whether the folder at ``address`` still holds releases; raises SetupError."""
    host, path = _host_and_path(address)
    script = f"test -e {shlex.quote(path)}/.cunwu-releases || exit {_NOT_OURS}"
    result = run_program(_remote_command(_ssh_command(ssh), host, script))
    if result.returncode not in (0, _NOT_OURS):
        raise SetupError(_problem(host, result))
    return not result.returncode


def can_log_in(folder: Path, address: str, ssh: str, variables: Mapping[str, str]) -> bool:
    """Return whether ``ssh``, run in ``folder`` with these environment ``variables``, reaches ``address``."""
    command = _remote_command(_ssh_command(ssh), _host_and_path(address)[0], "true")
    return not run_program(command, folder=folder, extra=variables).returncode


def _host_and_path(address: str) -> tuple[str, str]:
    match = _ADDRESS.fullmatch(address)
    if match is None:
        raise SetupError(_("write the rsync address as user@host:/folder, with an absolute folder path"))
    return match["host"], match["path"].rstrip("/") or "/"


def _ssh_command(ssh: str) -> list[str]:
    return [*shlex.split(ssh), *_SSH_OPTIONS]


def _remote_command(ssh_command: list[str], host: str, script: str) -> list[str]:
    return [*ssh_command, host.replace("[", "").replace("]", ""), f"sh -c {shlex.quote(script)}"]


def _run_remotely(ssh_command: list[str], host: str, script: str) -> None:
    result = run_program(_remote_command(ssh_command, host, script))
    if result.returncode == _NOT_OURS:
        raise SetupError(
            _("that folder on {host} contains other files; choose an empty one").format(host=host)
        )
    if result.returncode:
        raise SetupError(_problem(host, result))


def _problem(host: str, result: subprocess.CompletedProcess[bytes]) -> str:
    output = [line.strip() for line in result.stderr.decode("utf-8", "replace").splitlines() if line.strip()]
    return _(
        "not sent to {host}; the site there stays as it was. It is published on this machine: "
        "run again when the connection is back. The remote machine reported: {problem}"
    ).format(host=host, problem=output[0] if output else result.returncode)


def _number(pattern: re.Pattern[str], output: bytes) -> int:
    match = pattern.search(output.decode("utf-8", "replace"))
    return int(match[1].replace(",", "")) if match else 0
