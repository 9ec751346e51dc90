"""The demonstration: the sample county on a server of its own, its site, and a desk with every role."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

from generator.admin.county.create_repository import (
    EngineVersion,
    county_files,
    create_sample_repository,
    write_repository_files,
)
from generator.admin.county.engine_lock import requirement_for
from generator.admin.county.template_files import shipped_folder
from generator.admin.server.desk_service import DeskPaths
from generator.core.config.engine_version import engine_version
from generator.core.config.people import EVERYWHERE
from generator.core.config.settings import Settings, load_settings
from generator.core.config.strict_yaml.yaml_edit import with_values
from generator.core.git.init_repository import commit_new_files, init_repository
from generator.core.git.run_git import git_output, git_text
from generator.core.language import _
from generator.core.language.languages import ENGLISH, SOURCE
from generator.core.system.console import Console
from generator.core.system.file_lock import LockTimeoutError, file_lock
from generator.core.system.loopback_server import serving_audit_site, serving_folder, with_address
from generator.core.system.run_program import run_program
from generator.core.system.windows import IS_WINDOWS
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import AccountState
from generator.desk.accounts.demo_accounts import DEMO_ACCOUNTS
from generator.desk.hosting.desk_clones import has_clones
from generator.desk.hosting.server_link import link_to_server
from generator.desk.pages.sign_in.supervisor_keys import new_key
from generator.desk.web.access_control import AccessControl, free_port
from generator.desk.web.app_context import AppContext
from generator.desk.web.county_desk import CountyDesk
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.storage.release_folders import CURRENT

PASSWORD = "yanshi-kouling"  # noqa: S105 (the sign-in page shows it)
# Marks a folder as the demonstration's; it is empty until all is made.
_MARKER = "cunwu-demonstration"
_COMPLETE = b"complete\n"
_LOCK = "running.lock"
_SETTINGS = "site_config/county.yaml"
_SAMPLE_LISTS = "content_private/"


@dataclass(frozen=True, slots=True)
class Demonstration:
    """Where the demonstration's desk is to be served from."""

    root: Path
    home: Path
    port: int
    address: str
    site: Path


@contextmanager
def open_demonstration(
    folder: Path, port: int, clock: Callable[[], datetime], console: Console
) -> Iterator[Demonstration]:
    """Serve the site of the demonstration in ``folder``, which is made the first time; raises SetupError."""
    if IS_WINDOWS:
        raise SetupError(_("The demonstration installs a server, and does not run on Windows"))
    marker = folder / _MARKER
    paths = DeskPaths(folder / "server/county.git")
    target = folder / "www"
    if not marker.is_file() and folder.exists() and any(folder.iterdir()):
        raise SetupError(_("{folder} contains other files. Choose an empty folder").format(folder=folder))
    port = free_port(port, ["127.0.0.1"])
    if not marker.is_file() or marker.read_bytes() != _COMPLETE:
        console.say(
            _("Making the sample county and publishing its site; only the first start takes a while…")
        )
        if marker.is_file():
            shutil.rmtree(folder)
        write_repository_files(folder, {_MARKER: b""})
        _make_county(folder, _site_url(port))
        _install(paths, target, port)
        _run("sync", paths.repository, "--root", folder / "county")
        marker.write_bytes(_COMPLETE)
    try:
        with file_lock(folder / _LOCK, seconds=0):
            _move(folder / "county", paths, target, port, console)
            yield from _serve(paths, target, port, clock, console)
    except LockTimeoutError:
        raise SetupError(
            _("The demonstration in {folder} is already running").format(folder=folder)
        ) from None


def _serve(
    paths: DeskPaths, target: Path, port: int, clock: Callable[[], datetime], console: Console
) -> Iterator[Demonstration]:
    root = link_to_server(paths, paths.home, port, console)
    address = _address(port)
    settings = _require_demonstration(root)
    work = Path(git_text(paths.repository, "config", "cunwu.work"))
    with (
        serving_folder(urlsplit(settings.site_url).port or 0, target / CURRENT),
        serving_audit_site(BuildPaths.below(work).audit, console.say),
    ):
        _make_accounts(root, paths.home, address, clock)
        console.say(with_address(_("The public site is at {address}"), settings.site_url, target / CURRENT))
        console.say(
            _(
                "The demonstration accounts are on the sign-in page, one click each; "
                "their passphrase is {password}"
            ).format(password=PASSWORD)
        )
        yield Demonstration(root, paths.home, port, address, target)


def _address(port: int) -> str:
    return f"http://127.0.0.1:{port}"


def _site_url(desk_port: int) -> str:
    # Search from the port after the desk's; port 65535 is followed by port 1.
    return _address(free_port(desk_port % 65535 + 1, ["127.0.0.1"])) + "/"


def _install(paths: DeskPaths, target: Path, port: int) -> None:
    desk_options = ("--desk", _address(port), "--desk-port", port)
    _run("install-server", paths.repository, target, "--no-night", *desk_options)


def _move(county: Path, paths: DeskPaths, target: Path, port: int, console: Console) -> None:
    """Publish the site beside a desk that has another port than before: its pages state their address."""
    if git_output(paths.repository, "config", "cunwu.deskport") == str(port):
        return
    _require_demonstration(county)
    console.say(_("The port has changed; publishing the demonstration's site again…"))
    settings = county / _SETTINGS
    settings.write_bytes(with_values(settings.read_bytes(), {"site_url": _site_url(port)}))
    if git_output(county, "status", "--porcelain", _SETTINGS):
        commit_new_files(county, [settings], _("Change the port of the demonstration's site"))
    _run("sync", paths.repository, "--root", county)
    if has_clones(clone := paths.clone_in(paths.home)):
        _run("sync", "--root", clone)
    # Installing records the new port. It comes last, so that an interrupted move is repeated at the next
    # start.
    _install(paths, target, port)


def _require_demonstration(root: Path) -> Settings:
    settings = load_settings(root)
    if not settings.is_demo:
        raise SetupError(
            _("{folder} is not the sample county, and cannot be opened without passwords").format(folder=root)
        )
    return settings


def _make_county(folder: Path, site_url: str) -> None:
    """Make the sample county as a real one is: with its lists in a repository of their own."""
    version = engine_version()
    files = county_files(None, EngineVersion(version, requirement_for("", version), ()), "")
    names = [name for name in files if name.startswith(_SAMPLE_LISTS)]
    lists = {f"content/{name.removeprefix(_SAMPLE_LISTS)}": files.pop(name) for name in names}
    places = {"site_url": site_url, "private_content": "../county-private/content"}
    files[_SETTINGS] = with_values(files[_SETTINGS], {**places, "languages": [SOURCE, ENGLISH]})
    # The made-up receipts travel as real ones do.
    shutil.copytree(shipped_folder() / "site_config/demo_receipts", folder / "county/receipts")
    write_repository_files(folder / "county-private", lists)
    init_repository(folder / "county-private", tuple(lists), _("Create the repository of the private lists"))
    create_sample_repository(folder / "county", files)


def _run(*words: str | int | Path) -> None:
    done = run_program([sys.executable, "-P", "-m", "generator.cli", *map(str, words)])
    if done.returncode:
        problem = (done.stdout + done.stderr).decode("utf-8", "replace")
        raise SetupError(_("The demonstration could not be made: {problem}").format(problem=problem))


def _make_accounts(root: Path, home_folder: Path, address: str, clock: Callable[[], datetime]) -> None:
    """Create the demonstration's accounts; one that a visitor has closed or reset opens again."""
    county_desk = CountyDesk.open(address, home_folder)
    context = AppContext.open(root, home_folder, clock, AccessControl(0), county_desk)
    accounts = county_desk.accounts
    county = context.whole_county().county
    places = {
        EVERYWHERE,
        *(township.folder for township in county.townships),
        *(village.folder for village in county.villages),
    }
    for name, role, place in DEMO_ACCOUNTS:
        # A demonstration that an earlier version created may lack a village.
        if place not in places:
            continue
        existing = accounts.named(name)
        if existing and existing.state is AccountState.ACTIVE:
            continue
        invitation = (
            accounts.reset(existing, clock()) if existing else accounts.invite(name, role, (place,), clock())
        )
        accounts.accept(invitation, PASSWORD, clock(), signer=new_key(context, invitation.account, PASSWORD))
