"""The part of cunwu install-server that sets up the county's desk."""

from __future__ import annotations

import os
import shlex
import shutil
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TypeVar
from urllib.parse import urlsplit

import click

from generator._internal.commands.clerk.county_desk import checked_address, invite_administrator
from generator._internal.config.config_reader import load_section
from generator._internal.git.run_git import run_git
from generator._internal.messages import N_, _
from generator._internal.model.finding import SetupError
from generator._internal.programs.server_user import (
    ServerUser,
    find_user,
    give_folders,
    make_service_user,
    run_as,
)
from generator._internal.programs.server_version import installed_version
from generator._internal.server.desk_service import DESK_PORT, DeskPaths, DeskService, installed_desk
from generator._internal.server.server_setup import install_services, serve_by_nginx
from generator._internal.server.server_state import read_state, server_key
from generator._internal.server.web_server import (
    DeskHost,
    nginx_desk_config,
    require_apart,
    require_desk_host,
)
from generator._internal.system.atomic_write import write_atomic

# Read after cunwu.conf, so that unknown names get the public site.
_NGINX_FILE = Path("/etc/nginx/conf.d/cunwu_desk.conf")
_ACCOUNTS = "accounts.sqlite"
_FILE = click.Path(dir_okay=False, path_type=Path)
_OPTIONS = (
    click.option(
        "--desk", default="", metavar="DOMAIN", help=N_("全县的填报台的域名，要和网站的不同；不写就没有")
    ),
    click.option("--desk-port", type=click.IntRange(1, 65535), help=N_("填报台在本机监听的端口，默认 8765")),
    click.option("--desk-certificate", type=_FILE, help=N_("填报台的 TLS 证书文件")),
    click.option("--desk-key", type=_FILE, help=N_("填报台的证书的私钥文件")),
)
_Command = TypeVar("_Command", bound=Callable[..., None])


@dataclass(frozen=True, slots=True)
class DeskPlan:
    """A desk to install; ``host`` is its part of the web server, None without a certificate."""

    service: DeskService
    administrator: str
    host: DeskHost | None = None


def desk_options(command: _Command) -> _Command:
    """Give a command the options that describe the desk's host."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def desk_address(name: str) -> str:
    """Return the address of a desk given by its host name; raises UsageError."""
    return checked_address(name if "://" in name else f"https://{name}")


def certificate_pair(certificate: Path | None, key: Path | None) -> tuple[Path, Path] | None:
    """Return the desk's certificate and its key; raises UsageError where only one is given."""
    if (certificate is None) != (key is None):
        raise click.UsageError(_("--desk-certificate 和 --desk-key 要一起写"))
    return (certificate.absolute(), key.absolute()) if certificate and key else None


def desk_host(address: str, port: int, certificate: tuple[Path, Path] | None, listen: str) -> DeskHost:
    """Return the web server's part for the desk at ``address``; ``listen`` is the public site's."""
    from generator._internal.desk.web.app import BODY_LIMIT

    url = urlsplit(address)
    if url.scheme != "https":
        raise click.UsageError(_("填报台的地址要写成 https://域名，后面不带路径"))
    host, _colon, tls_port = url.netloc.partition(":")
    return DeskHost(host, port, BODY_LIMIT, certificate, listen.rpartition(":")[0], tls_port)


def plan_desk(
    repository: Path,
    target: Path,
    name: str,
    port: int | None,
    certificate: tuple[Path, Path] | None,
    administrator: str,
    *,
    listen: str,
    domain: str,
    county: Path,
) -> DeskPlan | None:
    """Return the desk asked for by ``name``, else the one that is there; raises before anything changes."""
    before = installed_desk(repository)
    if not name and before is None:
        if port or certificate or administrator:
            raise click.UsageError(_("填报台的选项要和 --desk 一起写"))
        return None
    address = desk_address(name or (before.address if before else ""))
    service = DeskService(
        DeskPaths(repository), target, address, port or (before.port if before else DESK_PORT)
    )
    url = urlsplit(address)
    if url.scheme == "https":
        require_apart(url.hostname or "", (domain, f"audit.{domain}", _site_host(county)))
    else:
        # A trial without a web server.
        service = replace(service, port=int(url.netloc.partition(":")[2]))
    home_folder = service.paths.home
    for folder, marker in (
        (home_folder, _ACCOUNTS),
        (service.paths.socket.parent, service.paths.socket.name),
    ):
        is_foreign = os.access(folder, os.R_OK) and any(folder.iterdir()) and not (folder / marker).exists()
        if folder.is_symlink() or (is_foreign and before is None):
            raise SetupError(_("{folder} 里有别的东西。请给一个空文件夹").format(folder=folder))
    host = desk_host(address, service.port, certificate, listen) if certificate else None
    if host is not None:
        require_desk_host(host)
    return DeskPlan(service, administrator or "admin", host)


def _site_host(county: Path) -> str:
    """Return the host in the site_url of the county at ``county``, or ""."""
    file = county / "site_config/county.yaml"
    return urlsplit(load_section(file, county).text("site_url", "") if file.is_file() else "").hostname or ""


def install_own_desk(plan: DeskPlan) -> None:
    """Set up a desk that runs as the present user."""
    service, paths = plan.service, plan.service.paths
    paths.home.mkdir(mode=0o700, exist_ok=True)
    if paths.home.stat().st_uid != os.geteuid():
        click.echo(_("填报台归另一个用户，没有动；要更新它，请用 root 加 --user 再运行一次"))
        return
    for key, value in service.settings().items():
        run_git(paths.repository, "config", f"cunwu.{key}", value)
    click.echo(_("注意：填报台和服务器是同一个用户，它读得到日志的密钥。正式使用，请用 root 加 --user 安装"))
    click.echo(_("运行填报台：{command}").format(command=shlex.join(service.command())))
    if plan.host is not None:
        path = paths.home / "nginx.conf"
        write_atomic(path, nginx_desk_config(plan.host, installed_version("nginx")).encode())
        click.echo(_("填报台的 nginx 配置写在 {path}，请放进 nginx 的 conf.d").format(path=path))
    if _needs_administrator(plan):
        click.echo(invite_administrator(service.address, paths.home, plan.administrator))
    _print_last_lines(plan)


def install_separate_desk(plan: DeskPlan, server_user: str, *, has_systemd: bool) -> None:
    """As root, set up a desk with a user of its own, its services and its part of nginx."""
    service, paths, owner = plan.service, plan.service.paths, find_user(server_user)
    user = make_service_user(f"{server_user}-desk", paths.home)
    paths.home.mkdir(mode=0o700, exist_ok=True)
    if paths.home.stat().st_uid != user.uid:
        give_folders(user, [paths.home])
    paths.socket.parent.mkdir(exist_ok=True)
    os.lchown(paths.socket.parent, owner.uid, user.gid)
    paths.socket.parent.chmod(0o750)
    _require_rights(user, service)
    for key, value in service.settings().items():
        if code := run_as(owner, ["git", "-C", str(paths.repository), "config", f"cunwu.{key}", value]):
            raise SystemExit(code)
    click.echo(_("填报台由用户 {user} 运行，它读不到日志的密钥").format(user=user.name))
    if _needs_administrator(plan, user.name) and (
        code := run_as(user, service.invitation_command(plan.administrator))
    ):
        raise SystemExit(code)
    if has_systemd:
        install_services(Path("/etc"), service.units(owner.name, user.name))
        click.echo(_("填报台的服务已经装好，开机自己启动：{name}").format(name=service.name))
    else:
        click.echo(_("这台机器上没有 systemd。请让下面两条命令一直运行："))
        for name, command in ((owner.name, paths.listener_command()), (user.name, service.command())):
            click.echo(f"  {_command_line(command, name)}")
    if plan.host is not None:
        _install_host(plan.host, has_systemd=has_systemd)
    _print_last_lines(plan)


def _require_rights(user: ServerUser, service: DeskService) -> None:
    """Raise SetupError unless the desk's user reaches its folders, and none of the server's keys."""
    repository = service.paths.repository
    for key in (server_key(repository), read_state(repository).key):
        if run_as(user, ["test", "-r", str(key)]) == 0:
            text = _("填报台的用户 {user} 读得到密钥 {path}，没有装填报台。请 chmod 600，再运行一次")
            raise SetupError(text.format(user=user.name, path=key))
    for folder in (service.paths.home, service.target):
        if run_as(user, ["test", "-x", str(folder)]):
            text = _("填报台的用户 {user} 进不了 {folder}。请给它和上面的文件夹 chmod o+x，再运行一次")
            raise SetupError(text.format(user=user.name, folder=folder))


def _needs_administrator(plan: DeskPlan, user: str = "") -> bool:
    """Return whether there are no accounts yet; else say where they are."""
    paths = plan.service.paths
    if (paths.home / _ACCOUNTS).exists():
        command = _command_line(plan.service.invitation_command(plan.administrator), user)
        click.echo(_("已有的账号没有动。管理员进不去了，这样再做一份邀请：{command}").format(command=command))
        return False
    if paths.accounts_copy.exists():
        click.echo(_("服务器上留有以前的账号，填报台打开时接过去"))
        return False
    return True


def _command_line(command: Sequence[str], user: str) -> str:
    """Return what to type; with a ``user``, what root types to run it as that user."""
    runuser = (shutil.which("runuser") or "/usr/sbin/runuser", "-u", user, "--")
    return f"cd / && {shlex.join((*runuser, *command))}" if user else shlex.join(command)


def _install_host(host: DeskHost, *, has_systemd: bool) -> None:
    if not _NGINX_FILE.parent.is_dir():
        raise SetupError(_("没有装 nginx；别的网站服务器用 cunwu server-config --desk"))
    text = nginx_desk_config(host, installed_version("nginx"))
    if not serve_by_nginx(_NGINX_FILE, text, has_systemd=has_systemd):
        raise SetupError(
            _("写好了 {path}，但 nginx 没有运行起来：请启动它，再运行一次").format(path=_NGINX_FILE)
        )
    click.echo(_("nginx 已载入 {path}").format(path=_NGINX_FILE))


def _print_last_lines(plan: DeskPlan) -> None:
    address = plan.service.address
    if plan.host is None and address.startswith("https:"):
        text = _(
            "这次没有写填报台的 nginx 配置。还没有的，加 --desk-certificate 和 --desk-key 再运行一次，"
            "或用 cunwu server-config --desk"
        )
        click.echo(text)
    click.echo(_("服务器有了本县的记录，运行着的填报台就在 {address} 打开").format(address=f"{address}/"))
