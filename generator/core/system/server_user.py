"""Finds the user who owns a server's folders, and runs commands as that user."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from generator.core.language import _
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError


class ServerUser(NamedTuple):
    """A user of this machine."""

    name: str
    uid: int
    gid: int
    home: str


def find_user(name: str) -> ServerUser:
    """Return the user called ``name``; raises SetupError where this machine has none."""
    import pwd

    try:
        entry = pwd.getpwnam(name)
    except KeyError:
        raise SetupError(
            _(
                "This machine has no user {name}. Create it first: "
                "useradd --system --create-home --home-dir /srv/{name} --shell /usr/bin/git-shell {name}"
            ).format(name=name)
        ) from None
    return ServerUser(name, entry.pw_uid, entry.pw_gid, entry.pw_dir)


def make_user(name: str, beside: Path) -> ServerUser:
    """Return the user called ``name``. A missing user is created, with permission only to push.

    The home is ``beside``, the folder of the repositories, unless that holds other things.
    """
    with suppress(SetupError):
        return find_user(name)
    home_folder = Path("/var/lib") / name if beside.exists() and any(beside.iterdir()) else beside
    shell = shutil.which("git-shell") or "/usr/bin/git-shell"
    # sshd refuses keys for a locked account. "*" does not lock it, and matches no password.
    user = _add_user(name, home_folder, "--shell", shell, "--password", "*")
    keys = home_folder / ".ssh/authorized_keys"
    keys.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    keys.touch(mode=0o600)
    for path in (home_folder, keys.parent, keys):
        os.chown(path, user.uid, user.gid)
    # The web server reads the audit site below it.
    home_folder.chmod(0o711)
    return user


def make_service_user(name: str, home_folder: Path) -> ServerUser:
    """Return the user called ``name``. A missing user is created, without permission to log in."""
    with suppress(SetupError):
        return find_user(name)
    return _add_user(name, home_folder, "--user-group", "--shell", "/usr/sbin/nologin")


def _add_user(name: str, home_folder: Path, *more: str) -> ServerUser:
    options = ("--system", "--no-create-home", "--home-dir", str(home_folder), *more)
    result = run_program([shutil.which("useradd") or "/usr/sbin/useradd", *options, "--", name])
    if result.returncode:
        problem = result.stderr.decode("utf-8", "replace").strip()
        raise SetupError(_("Could not create the user {name}: {problem}").format(name=name, problem=problem))
    return find_user(name)


def give_folders(user: ServerUser, folders: Iterable[Path]) -> None:
    """Create missing folders, and make ``user`` the owner of everything in them.

    Symlinks are not followed.
    """
    for folder in folders:
        folder.mkdir(parents=True, exist_ok=True)
        os.chown(folder, user.uid, user.gid)
        for parent, subfolders, files in os.walk(folder):
            for name in (*subfolders, *files):
                os.lchown(f"{parent}/{name}", user.uid, user.gid)


def run_as(user: ServerUser, command: Sequence[str]) -> int:
    """Run ``command`` as ``user`` and return its exit code; raises SetupError where that user may not."""
    inherited = {key: value for key, value in os.environ.items() if not key.startswith("GIT_")}
    environment = inherited | {"HOME": user.home, "USER": user.name, "LOGNAME": user.name}
    try:
        return subprocess.run(
            command, user=user.uid, group=user.gid, extra_groups=[], env=environment, cwd="/", check=False
        ).returncode
    except PermissionError:
        raise SetupError(
            _(
                "The user {user} cannot run {program}. "
                "Install cunwu in a location that all users can read, such as /opt/cunwu"
            ).format(user=user.name, program=command[0])
        ) from None


def owner_of(folder: Path) -> ServerUser | None:
    """Return the owner of ``folder``, or None on Windows."""
    if sys.platform == "win32":
        return None
    import pwd

    stat = folder.stat()
    try:
        entry = pwd.getpwuid(stat.st_uid)
    except KeyError:
        return ServerUser(str(stat.st_uid), stat.st_uid, stat.st_gid, "/")
    return ServerUser(entry.pw_name, entry.pw_uid, entry.pw_gid, entry.pw_dir)


def would_leave_root_files(folder: Path) -> bool:
    """Return whether root is working in another user's folder, who could not change root's files."""
    owner = owner_of(folder)
    return owner is not None and os.geteuid() == 0 and owner.uid != 0


def require_owner(folder: Path) -> None:
    """Raise SetupError if root is about to write into another user's folder."""
    owner = owner_of(folder)
    if owner is None or not would_leave_root_files(folder):
        return
    words = shlex.join(["cunwu", *sys.argv[1:]])
    raise SetupError(
        _(
            "{folder} belongs to the user {owner}, and you are root: nothing was changed. "
            "Run it like this: {command}"
        ).format(
            folder=folder, owner=owner.name, command=f"su {owner.name} -s /bin/sh -c {shlex.quote(words)}"
        )
    )
