"""cunwu desk: starts the web app in which clerks submit spreadsheets, on one PC or for the county."""

from __future__ import annotations

import os
import sys
import threading
import webbrowser
from pathlib import Path

import click

from generator.commands.clerk.county_desk import checked_address, serve_county_desk
from generator.commands.common_options import china_now, root_option
from generator.commands.terminal import TERMINAL, say
from generator.core.language import N_, _
from generator.core.language.languages import ASKED
from generator.core.language.translate import lazy_messages
from generator.core.system.windows import IS_WINDOWS


@click.command()
@root_option
@click.option(
    "--port",
    type=click.IntRange(0, 65535),
    default=8765,
    show_default=True,
    help=N_("The port to listen on; choose another if it is in use"),
)
@click.option(
    "--lan",
    is_flag=True,
    help=N_(
        "Let phones on the same network open the desk by scanning a QR code (the connection is not encrypted)"
    ),
)
@click.option(
    "--home",
    type=click.Path(file_okay=False, resolve_path=True, path_type=Path),
    default=None,
    help=N_(
        "The folder for unfinished tables and reviewers' keys; defaults to the current user's data folder"
    ),
)
@click.option("--no-browser", is_flag=True, help=N_("Do not open the browser"))
@click.option(
    "--address",
    default="",
    metavar="URL",
    help=N_(
        "Run as the county's desk, where people sign in with an account; "
        "give the address as typed in a browser, such as https://tianbao.example.gov.cn"
    ),
)
@click.option(
    "--site",
    type=click.Path(file_okay=False, resolve_path=True, path_type=Path),
    help=N_(
        "For the county's desk: the folder of the published site, used to confirm that a record is online"
    ),
)
@click.option(
    "--invite",
    default="",
    metavar="NAME",
    help=N_(
        "For the county's desk: print an invitation link for this administrator and exit; "
        "an existing administrator's passphrase is reset"
    ),
)
@click.option(
    "--server",
    "repository",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    help=N_(
        "For the county's desk: the local repository that receives pushes. "
        "The desk clones it into --home and ignores --root. User accounts are backed up with this repository"
    ),
)
@click.option(
    "--demo",
    is_flag=True,
    help=N_("Run a local demo of the county's desk, with a fictitious county and an account for each role"),
)
def desk(
    root: Path,
    port: int,
    lan: bool,
    home: Path | None,
    no_browser: bool,
    address: str = "",
    site: Path | None = None,
    invite: str = "",
    repository: Path | None = None,
    demo: bool = False,
) -> None:
    """Serve the desk on the loopback address until interrupted."""
    from generator.commands.clerk.desk_server import listen
    from generator.desk.app import create_app
    from generator.desk.hosting.administrator import invite_administrator
    from generator.desk.pages.background import start_clean_up
    from generator.desk.pool_desk import running_pool
    from generator.desk.web.access_control import AccessControl, free_port, lan_address
    from generator.desk.web.app_context import AppContext

    # Git's hooks must not inherit the command line's language: the desk shows what they answer, and its pages
    # are in the county's language.
    os.environ.pop(ASKED, None)
    if demo:
        from generator.desk.hosting.demonstration import PASSWORD, open_demonstration

        if lan or address or site or invite or repository:
            raise click.UsageError(
                _(
                    "--demo opens a fictitious county on this machine only; "
                    "it accepts only --home, --port and --no-browser"
                )
            )
        folder = home or _user_folder() / "demo"
        with lazy_messages(), open_demonstration(folder, port, china_now, TERMINAL) as shown:
            if not no_browser:
                threading.Timer(2, webbrowser.open, [f"{shown.address}/"]).start()
            serve_county_desk(
                shown.root,
                shown.home,
                shown.port,
                shown.address,
                shown.site,
                demo_password=PASSWORD,
            )
        return
    home = home or _user_folder()
    if repository:
        from generator.admin.server.desk_service import DeskPaths
        from generator.desk.hosting.server_link import link_to_server

        if lan or invite or not address:
            raise click.UsageError(_("--server needs --address, and cannot be used with --lan or --invite"))
        root = link_to_server(DeskPaths(repository), home, port, TERMINAL)
        server_gate = DeskPaths(repository).gate_command()
    else:
        server_gate = ()
    if home.is_relative_to(root):
        raise click.UsageError(
            _(
                "--home must be outside the county folder, "
                "so that keys and unsubmitted tables stay out of the records."
            )
        )
    if address:
        if lan:
            raise click.UsageError(
                _("--lan is only for a single-computer desk and cannot be used with --address")
            )
        if invite:
            say(invite_administrator(checked_address(address), home, invite, china_now()))
        else:
            serve_county_desk(root, home, port, address, site, server_gate=server_gate)
        return
    if site or invite:
        raise click.UsageError(_("--site and --invite require --address"))
    lan_host = lan_address() if lan else ""
    if lan and not lan_host:
        raise click.UsageError(_("This computer is not connected to a network, so --lan cannot be used."))
    hosts = ["127.0.0.1", *([lan_host] if lan_host else [])]
    port = free_port(port, hosts)
    access = AccessControl(port, lan_host)
    context = AppContext.open(root, home, china_now, access)
    start_clean_up(context)
    app = create_app(context)
    # Listen before printing the address: a browser that opens it at once must get an answer.
    serve = listen(
        app,
        listen=" ".join(f"{host}:{port}" for host in hosts),
        clear_untrusted_proxy_headers=True,
    )
    address = f"http://127.0.0.1:{port}/"
    say(_("The desk is running; open {address} in a browser").format(address=address))
    if lan_host:
        message = _(
            "Connect the phone to the same network and scan the QR code on the home page, "
            "or open (works only once): {address}"
        )
        say(message.format(address=access.invitation))
        say(_("Note: this connection is not encrypted. Use it only on your own office network."))
    say(_("When done, press Ctrl+C or just close this window."))
    sys.stdout.flush()
    if not no_browser:
        threading.Timer(0.5, webbrowser.open, [address]).start()
    with running_pool(context):
        serve()


def _user_folder() -> Path:
    """Return where this user's programs keep their data."""
    if IS_WINDOWS:
        base = os.environ.get("LOCALAPPDATA")
        return Path(base) / "cunwu" if base else Path.home() / "AppData" / "Local" / "cunwu"
    if sys.platform == "darwin":
        return Path.home() / "Library" / "Application Support" / "cunwu"
    base = os.environ.get("XDG_DATA_HOME")
    return (Path(base) if base else Path.home() / ".local" / "share") / "cunwu"
