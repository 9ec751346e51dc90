"""cunwu server-config: generates the nginx or Caddy configuration for the published sites."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlsplit

import click

from generator.admin.server.desk_service import DESK_PORT
from generator.admin.server.server_version import installed_version, version_in
from generator.admin.server.web_server import (
    ServerOptions,
    caddy_config,
    nginx_config,
    redirects_by_code,
    require_apart,
    served_folder,
)
from generator.commands.common_options import output_option, root_option, write_report
from generator.commands.server.desk_options import (
    certificate_pair,
    desk_address,
    desk_host,
    desk_options,
)
from generator.commands.terminal import warn
from generator.core.config.county_config import load_config
from generator.core.language import N_, _, in_user_language
from generator.publish.serving_rules import languages_below, temporary_lists
from generator.read.folders.find_files import walk_county

_FOLDER = click.Path(file_okay=False, path_type=Path)
_FILE = click.Path(dir_okay=False, path_type=Path)


@click.command(name="server-config")
@click.argument("server", type=click.Choice(["nginx", "caddy"]))
@click.option(
    "--site",
    type=_FOLDER,
    default=Path("/srv/cunwu"),
    help=N_("Folder that cunwu publish publishes to; defaults to /srv/cunwu"),
)
@click.option(
    "--audit",
    type=_FOLDER,
    help=N_("Folder of the audit pages (site-audit), served at audit.DOMAIN behind a password"),
)
@click.option(
    "--passwords",
    type=_FILE,
    help=N_(
        "The password file for the audit pages; by default, it is in the web server's configuration folder"
    ),
)
@click.option("--name", default="", help=N_("The site's domain; taken from site_url by default"))
@click.option("--listen", default="", help=N_("Port or address to listen on: 8080, 127.0.0.1:8080"))
@click.option(
    "--certificate",
    type=_FILE,
    help=N_("TLS certificate file; if omitted, Caddy obtains a certificate automatically"),
)
@click.option("--key", type=_FILE, help=N_("The private key file of the TLS certificate"))
@click.option(
    "--brotli",
    is_flag=True,
    help=N_("Serve the Brotli copies of pages; nginx needs the brotli_static module for this"),
)
@click.option(
    "--part",
    is_flag=True,
    help=N_(
        "For nginx, generate only the part that belongs in conf.d; "
        "use this if the machine also serves other sites"
    ),
)
@click.option(
    "--server-version",
    default="",
    help=N_("The version of nginx or Caddy, such as 1.26.3; defaults to the installed version"),
)
@desk_options
@root_option
@output_option
def server_config(
    server: str,
    site: Path,
    audit: Path | None,
    passwords: Path | None,
    name: str,
    listen: str,
    certificate: Path | None,
    key: Path | None,
    brotli: bool,
    part: bool,
    root: Path,
    output: Path | None,
    server_version: str = "",
    desk: str = "",
    desk_port: int | None = None,
    desk_certificate: Path | None = None,
    desk_key: Path | None = None,
) -> None:
    """Write a complete configuration for SERVER; nothing on this machine is changed by it."""
    if (certificate is None) != (key is None):
        raise click.UsageError(_("Give --certificate and --key together"))
    if server_version and not version_in(server_version):
        raise click.UsageError(_("--server-version expects a version number such as 1.26.3"))
    config = load_config(root)
    address = urlsplit(config.settings.site_url)
    if address.path not in ("", "/"):
        raise click.UsageError(
            _("site_url has a path: the site needs its own domain and cannot be hosted under another site")
        )
    pair = (certificate.absolute(), key.absolute()) if certificate and key else None
    desk_pair = certificate_pair(desk_certificate, desk_key)
    host = None
    if desk:
        host = desk_host(desk_address(desk), desk_port or DESK_PORT, desk_pair or pair, listen)
        require_apart(host.name, [address.hostname or ""])
    elif desk_port or desk_pair:
        raise click.UsageError(_("The desk's options require --desk"))
    options = ServerOptions(
        site=served_folder(site),
        name=name or address.hostname or "",
        listen=listen,
        audit=audit.absolute() if audit is not None else None,
        passwords=passwords.absolute() if passwords is not None else None,
        certificate=pair,
        moved=redirects_by_code(walk_county(config).villages),
        lists=temporary_lists(config),
        languages=languages_below(config),
        brotli=brotli,
        version=version_in(server_version) or installed_version(server),
        desk=host,
    )
    with in_user_language():
        text = caddy_config(options) if server == "caddy" else nginx_config(options, not part)
    write_report(text, output)
    if audit is not None and certificate is None and server == "nginx":
        warn(
            _(
                "No certificate was given, so the password for the audit pages is sent in clear text; "
                "use this only on an internal network"
            )
        )
