"""Serves the county's desk behind a web server."""

from __future__ import annotations

import re
import sys
from dataclasses import replace
from pathlib import Path

import click

from generator.commands.common_options import china_now
from generator.commands.terminal import say, warn
from generator.core.language import _
from generator.core.values.finding import SetupError

# Plain HTTP is allowed only for this machine itself, because it sends passwords unencrypted.
_ADDRESS = re.compile(r"https://[a-z0-9][a-z0-9.-]*(:\d{1,5})?|http://(127\.0\.0\.1|localhost):\d{1,5}")
# A request releases the GIL for each file that it reads, and by default would wait 5 ms to get it back.
_SWITCH_SECONDS = 0.001


def checked_address(address: str) -> str:
    """Return the desk's address as browsers send it; raises UsageError for any but a TLS or local one."""
    address = address.lower().rstrip("/").removesuffix(":443")
    if not _ADDRESS.fullmatch(address):
        raise click.UsageError(_("Give the desk's address as https://host, without a path"))
    return address


def serve_county_desk(
    root: Path,
    home_folder: Path,
    port: int,
    address: str,
    site: Path | None,
    *,
    demo_password: str = "",
    server_gate: tuple[str, ...] = (),
) -> None:
    """Serve the desk on the loopback address until interrupted; raises SetupError."""
    from generator.commands.clerk.desk_server import listen
    from generator.core.system.allocator import share_memory_between_threads
    from generator.desk.app import create_app
    from generator.desk.pages.background import start_clean_up, start_daily_warm_up
    from generator.desk.pages.sign_in.supervisor_keys import retire_unused_keys
    from generator.desk.pool_desk import running_pool
    from generator.desk.web.access_control import AccessControl
    from generator.desk.web.app_context import AppContext
    from generator.desk.web.county_desk import CountyDesk

    share_memory_between_threads()
    county_desk = CountyDesk.open(checked_address(address), home_folder, site, server_gate)
    county_desk = replace(county_desk, demo_password=demo_password)
    context = AppContext.open(root, home_folder, china_now, AccessControl(port), county_desk)
    app = create_app(context)
    try:
        serve = listen(
            app,
            listen=f"127.0.0.1:{port}",
            asyncore_use_poll=True,
            # Trust only the local web server to report the client's address and protocol.
            trusted_proxy="127.0.0.1",
            trusted_proxy_headers={"x-forwarded-for", "x-forwarded-proto"},
        )
    except OSError:
        raise SetupError(
            _("Port {port} cannot be used; most likely the desk or the site is already running").format(
                port=port
            )
        ) from None
    # Start only after the port is bound, which proves that no other desk is working in the clones.
    context.start_publishing()
    if problem := retire_unused_keys(context):
        warn(problem)
    start_clean_up(context)
    sys.setswitchinterval(_SWITCH_SECONDS)
    with running_pool(context):
        say(_("The desk is running; open {address} in a browser").format(address=f"{county_desk.address}/"))
        sys.stdout.flush()
        start_daily_warm_up(context)
        serve()
