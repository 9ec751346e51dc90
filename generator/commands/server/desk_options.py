"""The options of install-server and server-config that describe the county's desk."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import TypeVar
from urllib.parse import urlsplit

import click

from generator.admin.server.desk_service import DESK_PORT, DeskPaths, DeskService, installed_desk
from generator.admin.server.web_server import (
    DeskHost,
    require_apart,
    require_desk_host,
)
from generator.commands.clerk.county_desk import checked_address
from generator.core.config.site_address import find_address
from generator.core.language import N_, _
from generator.desk.hosting.install_desk import DeskPlan, require_own_folders

_FILE = click.Path(dir_okay=False, path_type=Path)
_OPTIONS = (
    click.option(
        "--desk",
        default="",
        metavar="DOMAIN",
        help=N_(
            "Host name of the county's desk, which must differ from the site's; if omitted, no desk is set up"
        ),
    ),
    click.option(
        "--desk-port",
        type=click.IntRange(1, 65535),
        help=N_("Loopback port on which the desk listens; 8765 by default"),
    ),
    click.option("--desk-certificate", type=_FILE, help=N_("The desk's TLS certificate file")),
    click.option("--desk-key", type=_FILE, help=N_("Private key file of the desk's certificate")),
)
_Command = TypeVar("_Command", bound=Callable[..., None])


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
        raise click.UsageError(_("--desk-certificate and --desk-key must be used together"))
    return (certificate.absolute(), key.absolute()) if certificate and key else None


def desk_host(address: str, port: int, certificate: tuple[Path, Path] | None, listen: str) -> DeskHost:
    """Return the web server's part for the desk at ``address``; ``listen`` is the public site's."""
    from generator.desk.app import BODY_LIMIT

    url = urlsplit(address)
    if url.scheme != "https":
        raise click.UsageError(_("Give the desk's address as https://host, without a path"))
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
    """Return the plan for the desk ``name``, or else for the installed desk. Nothing is changed yet."""
    before = installed_desk(repository)
    if not name and before is None:
        if port or certificate or administrator:
            raise click.UsageError(_("The desk's options require --desk"))
        return None
    address = desk_address(name or (before.address if before else ""))
    service = DeskService(
        DeskPaths(repository), target, address, port or (before.port if before else DESK_PORT)
    )
    url = urlsplit(address)
    if url.scheme == "https":
        site_host = urlsplit(find_address(county)[0]).hostname or ""
        require_apart(url.hostname or "", (domain, f"audit.{domain}", site_host))
    else:
        # A trial without a web server.
        service = replace(service, port=int(url.netloc.partition(":")[2]))
    require_own_folders(service.paths, is_new=before is None)
    host = desk_host(address, service.port, certificate, listen) if certificate else None
    if host is not None:
        require_desk_host(host)
    return DeskPlan(service, administrator or "admin", host)
