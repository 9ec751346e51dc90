"""Serves the county's desk behind a web server, and invites its administrators."""

from __future__ import annotations

import re
import sys
from dataclasses import replace
from pathlib import Path

import click

from generator._internal.commands.common_options import china_now
from generator._internal.config.people import EVERYWHERE
from generator._internal.messages import _
from generator._internal.model.finding import SetupError

# Passwords travel in the clear only to this machine itself.
_ADDRESS = re.compile(r"https://[a-z0-9][a-z0-9.-]*(:\d{1,5})?|http://(127\.0\.0\.1|localhost):\d{1,5}")
# Most threads only wait: for the write lock, or for their turn to have a picture read.
_THREADS, _CONNECTIONS = 128, 400
# A page lets go of the interpreter at every file that it reads, and would wait 5 ms each time for an import.
_SWITCH_SECONDS = 0.001


def checked_address(address: str) -> str:
    """Return the desk's address as browsers send it; raises UsageError for any but a TLS or local one."""
    address = address.lower().rstrip("/").removesuffix(":443")
    if not _ADDRESS.fullmatch(address):
        raise click.UsageError(_("填报台的地址要写成 https://域名，后面不带路径"))
    return address


def invite_administrator(address: str, home_folder: Path, name: str) -> str:
    """Return the sentence with a new invitation for the administrator ``name``; raises SetupError."""
    from generator._internal.desk.accounts.account import AccountError, AccountRole
    from generator._internal.desk.accounts.account_store import INVITATION_DAYS
    from generator._internal.desk.web.county.county_desk import CountyDesk

    county_desk = CountyDesk.open(checked_address(address), home_folder)
    accounts, existing = county_desk.accounts, county_desk.accounts.named(name)
    if existing is not None and existing.role is not AccountRole.ADMINISTRATOR:
        raise SetupError(_("「{name}」不是管理员，请换一个登录名").format(name=name))
    try:
        invitation = (
            accounts.reset(existing, china_now())
            if existing
            else accounts.invite(name, AccountRole.ADMINISTRATOR, (EVERYWHERE,), china_now())
        )
    except AccountError as refused:
        raise SetupError(str(refused)) from None
    text = _("请管理员「{name}」在 {days} 天内打开这份邀请，只能用一次：{link}")
    return text.format(
        name=invitation.account.name, days=INVITATION_DAYS, link=county_desk.link_of(invitation)
    )


def serve_county_desk(
    root: Path, home_folder: Path, port: int, address: str, site: Path | None, *, demo_password: str = ""
) -> None:
    """Serve the desk on the loopback address until interrupted; raises SetupError."""
    from generator._internal.commands.clerk.desk_server import listen
    from generator._internal.desk.web.access_control import AccessControl
    from generator._internal.desk.web.app import create_app
    from generator._internal.desk.web.app_context import AppContext
    from generator._internal.desk.web.background import start_clean_up, start_warm_up
    from generator._internal.desk.web.county.county_desk import CountyDesk
    from generator._internal.desk.web.county.supervisor_keys import retire_unused_keys
    from generator._internal.system.allocator import share_memory_between_threads

    share_memory_between_threads()
    county_desk = CountyDesk.open(checked_address(address), home_folder, site)
    county_desk = replace(county_desk, demo_password=demo_password)
    context = AppContext.open(root, home_folder, china_now, AccessControl(port), county_desk)
    app = create_app(context)
    try:
        serve = listen(
            app,
            listen=f"127.0.0.1:{port}",
            threads=_THREADS,
            connection_limit=_CONNECTIONS,
            asyncore_use_poll=True,
            # Only the web server's own word on the client's address and on TLS counts.
            trusted_proxy="127.0.0.1",
            trusted_proxy_headers={"x-forwarded-for", "x-forwarded-proto"},
        )
    except OSError:
        raise SetupError(_("端口 {port} 用不了，多半是填报台已经在运行").format(port=port)) from None
    # Only now: the port shows that no other desk is working in the clones.
    context.start_publishing()
    if problem := retire_unused_keys(context):
        click.echo(problem, err=True)
    start_clean_up(context)
    start_warm_up(context)
    sys.setswitchinterval(_SWITCH_SECONDS)
    click.echo(_("填报台已经打开，请用浏览器打开 {address}").format(address=f"{county_desk.address}/"))
    sys.stdout.flush()
    serve()
