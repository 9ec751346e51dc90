"""Sets up the county's desk on its server: its user, folders, services and part of nginx."""

from __future__ import annotations

import os
import shlex
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from generator.admin.server.desk_service import DeskPaths, DeskService
from generator.admin.server.server_setup import install_services, serve_by_nginx
from generator.admin.server.server_state import read_state, server_key
from generator.admin.server.server_version import installed_version
from generator.admin.server.web_server import (
    DeskHost,
    nginx_desk_config,
)
from generator.core.git.run_git import command as git_command
from generator.core.git.run_git import run_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.console import Console
from generator.core.system.server_user import (
    ServerUser,
    find_user,
    give_folders,
    make_service_user,
    run_as,
)
from generator.core.values.finding import SetupError

# Read after cunwu.conf, so that unknown names get the public site.
_NGINX_FILE = Path("/etc/nginx/conf.d/cunwu_desk.conf")
_ACCOUNTS = "accounts.sqlite"


@dataclass(frozen=True, slots=True)
class DeskPlan:
    """A desk to install; ``host`` is its part of the web server, None without a certificate."""

    service: DeskService
    administrator: str
    host: DeskHost | None = None


def require_own_folders(paths: DeskPaths, *, is_new: bool) -> None:
    """Raise SetupError where a folder of the desk is a link, or holds somebody else's files."""
    for folder, marker in ((paths.home, _ACCOUNTS), (paths.socket.parent, paths.socket.name)):
        is_foreign = os.access(folder, os.R_OK) and any(folder.iterdir()) and not (folder / marker).exists()
        if folder.is_symlink() or (is_foreign and is_new):
            raise SetupError(_("{folder} contains other files. Choose an empty folder").format(folder=folder))


def install_own_desk(plan: DeskPlan, now: datetime, console: Console) -> None:
    """Set up a desk that runs as the present user."""
    service, paths = plan.service, plan.service.paths
    paths.home.mkdir(mode=0o700, exist_ok=True)
    if paths.home.stat().st_uid != os.geteuid():
        console.say(
            _(
                "The desk belongs to another user and was left alone; "
                "to renew it, run again as root with --user"
            )
        )
        return
    for key, value in service.settings().items():
        run_git(paths.repository, "config", f"cunwu.{key}", value)
    console.say(
        _(
            "Note: the desk and the server are one user, so the desk can read the log's key. "
            "For real use, install as root with --user"
        )
    )
    console.say(_("Run the desk: {command}").format(command=shlex.join(service.command())))
    if plan.host is not None:
        path = paths.home / "nginx.conf"
        write_atomic(path, nginx_desk_config(plan.host, installed_version("nginx")).encode())
        console.say(
            _("The desk's nginx configuration is in {path}; put it into nginx's conf.d").format(path=path)
        )
    if _needs_administrator(plan, "", console):
        from generator.desk.hosting.administrator import invite_administrator

        console.say(invite_administrator(service.address, paths.home, plan.administrator, now))
    _say_last_lines(plan, console)


def install_separate_desk(plan: DeskPlan, server_user: str, console: Console, *, has_systemd: bool) -> None:
    """As root, set up a desk with a user of its own, its services and its part of nginx."""
    service = plan.service
    paths = plan.service.paths
    owner = find_user(server_user)
    user = make_service_user(f"{server_user}-desk", paths.home)
    paths.home.mkdir(mode=0o700, exist_ok=True)
    if paths.home.stat().st_uid != user.uid:
        give_folders(user, [paths.home])
    paths.socket.parent.mkdir(exist_ok=True)
    os.lchown(paths.socket.parent, owner.uid, user.gid)
    paths.socket.parent.chmod(0o750)
    _require_rights(user, service)
    for key, value in service.settings().items():
        if code := run_as(owner, git_command(paths.repository, "config", f"cunwu.{key}", value)):
            raise SystemExit(code)
    console.say(_("The desk runs as the user {user}, who cannot read the log's key").format(user=user.name))
    if _needs_administrator(plan, user.name, console):
        code = run_as(user, service.invitation_command(plan.administrator))
        if code:
            raise SystemExit(code)
    if has_systemd:
        install_services(Path("/etc"), service.units(owner.name, user.name))
        console.say(_("The desk's service is installed and starts at boot: {name}").format(name=service.name))
    else:
        console.say(_("This machine has no systemd. Keep these two commands running:"))
        for name, command in ((owner.name, paths.listener_command()), (user.name, service.command())):
            console.say(f"  {_command_line(command, name)}")
    if plan.host is not None:
        _install_host(plan.host, console, has_systemd=has_systemd)
    _say_last_lines(plan, console)


def _require_rights(user: ServerUser, service: DeskService) -> None:
    """Raise SetupError unless the desk's user reaches its folders, and none of the server's keys."""
    repository = service.paths.repository
    for key in (server_key(repository), read_state(repository).key):
        if run_as(user, ["test", "-r", str(key)]) == 0:
            text = _(
                "The desk's user {user} can read the key {path}, so the desk was not installed. "
                "chmod 600 it and run again"
            )
            raise SetupError(text.format(user=user.name, path=key))
    for folder in (service.paths.home, service.target):
        if run_as(user, ["test", "-x", str(folder)]):
            text = _(
                "The desk's user {user} cannot enter {folder}. "
                "chmod o+x it and the folders above it, and run again"
            )
            raise SetupError(text.format(user=user.name, folder=folder))


def _needs_administrator(plan: DeskPlan, user: str, console: Console) -> bool:
    """Return whether there are no accounts yet; else say where they are."""
    paths = plan.service.paths
    if (paths.home / _ACCOUNTS).exists():
        command = _command_line(plan.service.invitation_command(plan.administrator), user)
        console.say(
            _(
                "Existing accounts were left alone. "
                "If the administrator cannot get in, make a new invitation with: {command}"
            ).format(command=command)
        )
        return False
    if paths.accounts_copy.exists():
        console.say(_("The server holds earlier accounts, which the desk takes over when it opens"))
        return False
    return True


def _command_line(command: Sequence[str], user: str) -> str:
    """Return what to type; with a ``user``, what root types to run it as that user."""
    runuser = (shutil.which("runuser") or "/usr/sbin/runuser", "-u", user, "--")
    return f"cd / && {shlex.join((*runuser, *command))}" if user else shlex.join(command)


def _install_host(host: DeskHost, console: Console, *, has_systemd: bool) -> None:
    if not _NGINX_FILE.parent.is_dir():
        raise SetupError(_("nginx is not installed; for another web server use cunwu server-config --desk"))
    text = nginx_desk_config(host, installed_version("nginx"))
    if not serve_by_nginx(_NGINX_FILE, text, has_systemd=has_systemd):
        raise SetupError(
            _("{path} was written, but nginx is not running: start it and run this again").format(
                path=_NGINX_FILE
            )
        )
    console.say(_("nginx has loaded {path}").format(path=_NGINX_FILE))


def _say_last_lines(plan: DeskPlan, console: Console) -> None:
    address = plan.service.address
    if plan.host is None and address.startswith("https:"):
        text = _(
            "No nginx configuration was written for the desk this time. If there is none yet, "
            "run again with --desk-certificate and --desk-key, or use cunwu server-config --desk"
        )
        console.say(text)
    console.say(
        _("Once the server has the county's records, the running desk opens at {address}").format(
            address=f"{address}/"
        )
    )
