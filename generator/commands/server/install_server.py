"""cunwu install-server: sets up a server to accept pushes, then check, publish and serve them."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator, Mapping
from datetime import datetime
from pathlib import Path

import click

from generator.admin.county.template_files import PUBLISH_SCRIPT, shipped_folder
from generator.admin.server.nightly_job import NightlyJob
from generator.admin.server.server_setup import (
    make_key,
    make_repository,
    require_repository,
    serve_by_nginx,
)
from generator.admin.server.server_state import lists_beside, server_key
from generator.admin.server.server_version import installed_version
from generator.admin.server.web_server import ServerOptions, nginx_config, redirects_by_code
from generator.commands.common_options import china_now
from generator.commands.privacy.privacy_hooks import hook_line
from generator.commands.server.backup import back_up_as_owner
from generator.commands.server.desk_options import (
    certificate_pair,
    desk_options,
    plan_desk,
)
from generator.commands.terminal import TERMINAL, say
from generator.core.config.county_config import load_config
from generator.core.git.hooks.hook_templates import NIGHT
from generator.core.git.hooks.install_hooks import install_list_hooks, install_publisher
from generator.core.git.init_repository import require_recent_git
from generator.core.git.queries import stored_setting
from generator.core.git.run_git import command, git_output
from generator.core.language import N_, NP_, _, in_user_language
from generator.core.system.server_user import find_user, give_folders, make_user, run_as
from generator.core.values.finding import SetupError
from generator.core.values.log_signatures import NAMESPACE
from generator.desk.hosting.install_desk import install_own_desk, install_separate_desk
from generator.publish.serving_rules import languages_below, temporary_lists
from generator.publish.storage.release_folders import CURRENT, require_target
from generator.read.folders.find_files import walk_county

_FOLDER = click.Path(file_okay=False, resolve_path=True, path_type=Path)
_SIGNERS = "site_config/allowed_signers"
_NGINX_FILE = Path("/etc/nginx/conf.d/cunwu.conf")
_GENERATED_HEADER = "# Written by cunwu install-server, which also renews it.\n"


@click.command(name="install-server")
@click.argument("repository", type=_FOLDER)
@click.argument("target", type=_FOLDER)
@click.option(
    "--work", type=_FOLDER, help=N_("Working folder for building the site; defaults to REPOSITORY-work")
)
@click.option(
    "--user",
    "name",
    default="",
    metavar="NAME",
    help=N_(
        "The system user that receives pushes, such as git; created if missing. "
        "This user owns the repositories, keys and site, and publishes daily (requires root)"
    ),
)
@click.option(
    "--name",
    "domain",
    default="",
    metavar="DOMAIN",
    help=N_("The site's domain, used in QR codes and to generate and load the nginx configuration"),
)
@click.option("--listen", default="", help=N_("Port or address to listen on: 8080, 127.0.0.1:8080"))
@click.option(
    "--county",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    help=N_("The county repository used to generate the nginx configuration before the first push"),
)
@click.option(
    "--alarm",
    default=None,
    metavar="COMMAND",
    help=N_(
        "Command to run when the nightly publication fails; it reads the reason from standard input, e.g. "
        "'mail -s failed root'"
    ),
)
@click.option(
    "--key",
    type=click.Path(exists=True, dir_okay=False, resolve_path=True, path_type=Path),
    help=N_(
        "Sign the publication log with this SSH key instead of the server's own; "
        "the user who receives pushes must be able to read it"
    ),
)
@click.option(
    "--timestamp",
    metavar="URL",
    help=N_("Ask this timestamp authority (RFC 3161) to timestamp every publication"),
)
@click.option(
    "--backup",
    "place",
    default="",
    metavar="PLACE",
    help=N_("Back up to this location every night, like cunwu backup --to"),
)
@click.option(
    "--no-night",
    is_flag=True,
    help=N_("Do not schedule a nightly publication; you must schedule one yourself"),
)
@click.option("--no-rules", is_flag=True, help=N_("Do not enforce the permissions in people.yaml"))
@click.option(
    "--own-log/--any-log",
    default=None,
    help=N_(
        "Whether only this server may write to the publication log (the default for a new server), "
        "or entries written elsewhere are also accepted; unchanged if omitted"
    ),
)
@click.option(
    "--force",
    is_flag=True,
    help=NP_(
        "server",
        "Replace existing hooks, which are renamed and disabled; by default, both old and new hooks run",
    ),
)
@desk_options
@click.option(
    "--administrator",
    default="",
    metavar="NAME",
    help=N_("Login name of the desk's first administrator; admin by default"),
)
@click.option("--address", hidden=True)
@click.option("--no-desk-setup", is_flag=True, hidden=True)
def install_server(
    repository: Path,
    target: Path,
    work: Path | None,
    name: str,
    alarm: str | None,
    no_night: bool,
    no_rules: bool,
    force: bool,
    key: Path | None = None,
    domain: str = "",
    listen: str = "",
    county: Path | None = None,
    timestamp: str | None = None,
    place: str = "",
    own_log: bool | None = None,
    desk: str = "",
    desk_port: int | None = None,
    desk_certificate: Path | None = None,
    desk_key: Path | None = None,
    administrator: str = "",
    no_desk_setup: bool = False,
    address: str | None = None,
) -> None:
    """Make REPOSITORY (bare, new or there already) take pushes, and publish its main branch into TARGET."""
    require_recent_git()
    work_folder = work or Path(stored_setting(repository, "work") or _default_work_folder(repository))
    if domain:
        address = _public_address(domain, listen)
    settings = _given_settings(alarm=alarm, key=key, timestamp=timestamp, address=address)
    if own_log is None:
        own_log = _owns_log_by_default(repository)
    if not domain and (listen or county):
        raise click.UsageError(_("--listen and --county require --name"))
    county = county or work_folder
    site = site_config(target, domain, listen, county) if domain else ""
    desk_plan = plan_desk(
        repository,
        target,
        desk,
        desk_port,
        certificate_pair(desk_certificate, desk_key),
        administrator,
        listen=listen,
        domain=domain,
        county=county,
    )
    has_systemd = Path("/run/systemd/system").is_dir()
    is_for_another = bool(name) and os.geteuid() == 0 and name != "root"
    if is_for_another:
        options = [f"--{option}={value}" for option, value in settings.items()]
        options += ["--no-rules"] * no_rules + ["--force"] * force + ["--own-log" if own_log else "--any-log"]
        options += ["--no-desk-setup"] * bool(desk_plan)
        _install_for(name, repository, target, work_folder, options)
    elif name and find_user(name).uid != os.geteuid():
        raise SetupError(_("To install for the user {user}, run this as root").format(user=name))
    else:
        settings |= {
            "rules": "false" if no_rules else "true",
            "target": str(target),
            "work": str(work_folder),
            "ownlog": "true" if own_log else "false",
        }
        for line in _install(repository, settings, force=force):
            say(line)
    if site:
        say(install_site(site, target, has_systemd=has_systemd))
    if is_for_another:
        _schedule_for(name, repository, is_wanted=not no_night, has_systemd=has_systemd)
    elif not name and not no_night:
        line = _nightly_job(repository, name).cron_line(datetime.now().astimezone(), with_user=False)
        say(
            _("A nightly publication is still needed; put this in the user's crontab: {line}").format(
                line=line
            )
        )
    if desk_plan and is_for_another:
        install_separate_desk(desk_plan, name, TERMINAL, has_systemd=has_systemd)
    elif desk_plan and not no_desk_setup:
        install_own_desk(desk_plan, china_now(), TERMINAL)
    if place:
        back_up_as_owner(repository, place)


def _default_work_folder(repository: Path) -> Path:
    """Return where the site is built: /srv/county-work/county for the repository /srv/county.git."""
    stem = repository.name.removesuffix(".git")
    return repository.with_name(f"{stem}-work") / stem


def _public_address(domain: str, listen: str) -> str:
    """Return the URL at which readers reach the site."""
    # A loopback port is behind a proxy, and readers never see it.
    port = "" if listen.startswith(("127.", "[::1]")) else listen.rpartition(":")[2]
    return f"http://{domain}/" if port in ("", "80") else f"http://{domain}:{port}/"


def _given_settings(**options: object) -> dict[str, str]:
    """Return the options that were given. An omitted one keeps the value of the previous installation."""
    return {option: str(value) for option, value in options.items() if value is not None}


def _owns_log_by_default(repository: Path) -> bool:
    """Return whether only this server may write the publication log, if no option decides it.

    Older installations accepted log entries written elsewhere, and their county may rely on that.
    """
    return stored_setting(repository, "ownlog") == "true" or not stored_setting(repository, "target")


def _nightly_job(repository: Path, name: str) -> NightlyJob:
    return NightlyJob(repository, repository / "hooks" / NIGHT, name)


def _schedule_for(name: str, repository: Path, *, is_wanted: bool, has_systemd: bool) -> None:
    """Install the nightly publication for the user ``name``, or record that none is wanted."""
    path = None
    if is_wanted:
        job = _nightly_job(repository, name)
        path = job.install(Path("/etc"), datetime.now().astimezone(), has_systemd=has_systemd)
        say(_("{user} publishes each night at 4:17 Beijing time: {path}").format(user=name, path=path))
    # The path is recorded so that ``cunwu doctor`` notices if the job's file disappears.
    run_as(find_user(name), command(repository, "config", "cunwu.schedule", str(path or "")))


def _install_for(name: str, repository: Path, target: Path, work: Path, options: list[str]) -> None:
    """Give the server's folders to the user ``name``, and install as that user, so that root owns nothing."""
    lists = lists_beside(repository)
    key = server_key(repository)
    # Never change the owner of a folder that holds unrelated files.
    require_repository(repository)
    require_repository(lists)
    require_target(target)
    for folder, marker in ((work, work / ".git"), (key.parent, key)):
        if folder.exists() and any(folder.iterdir()) and not marker.exists():
            raise SetupError(_("{folder} contains other files. Choose an empty folder").format(folder=folder))
    user = make_user(name, repository.parent)
    owns_parent = work == _default_work_folder(repository)
    give_folders(user, (repository, lists, key.parent, target, work.parent if owns_parent else work))
    program = (sys.executable, "-P", "-m", "generator.cli", "install-server")
    if code := run_as(
        user, [*program, str(repository), str(target), f"--work={work}", f"--user={name}", *options]
    ):
        raise SystemExit(code)


def _install(repository: Path, settings: Mapping[str, str], *, force: bool) -> Iterator[str]:
    """Install as the present user, and yield the lines to print; ``settings`` are stored as cunwu.*."""
    lists = lists_beside(repository)
    key = server_key(repository)
    require_repository(lists)
    make_repository(repository, {})
    make_repository(lists, {}, peer=repository)
    lists.chmod(0o700)
    public_key = make_key(key)
    Path(settings["work"]).parent.mkdir(parents=True, exist_ok=True)
    stored = {
        f"cunwu.{name}": str(value) for name, value in {**settings, "lists": lists, "ownkey": key}.items()
    }
    yield from map(hook_line, install_publisher(repository, PUBLISH_SCRIPT, stored, force=force))
    install_list_hooks(lists, repository, force=force)
    yield _("After each push to {repository}, the site is published to {target}").format(
        repository=repository, target=settings["target"]
    )
    yield _("Each push also sends lists and receipts to {lists}, which is private").format(lists=lists)
    if settings["ownlog"] != "true":
        yield _(
            "Log entries written elsewhere are also accepted, so anyone who can push can add false ones. "
            "If you publish only here, run this again with --own-log"
        )
    signers = git_output(repository, "cat-file", "blob", f"HEAD:{_SIGNERS}") or ""
    if not stored_setting(repository, "key") and public_key not in signers:
        yield _("To have the publication log signed, add this line to {file}: {line}").format(
            file=_SIGNERS, line=f'server namespaces="{NAMESPACE}" {public_key}'
        )
    if git_output(repository, "rev-parse", "--verify", "--quiet", "HEAD") is None:
        yield _("Next, in the county's repository: cunwu sync {repository}").format(repository=repository)


def site_config(target: Path, domain: str, listen: str, county: Path) -> str:
    """Return nginx's configuration for the county at ``county``; raises SetupError if it cannot be installed.

    Before the first push it uses the shipped items, and has no redirects for village codes.
    """
    if os.geteuid() != 0 or not _NGINX_FILE.parent.is_dir():
        raise SetupError(
            _("--name requires root access and nginx; for other web servers use cunwu server-config")
        )
    has_county = (county / "site_config/county.yaml").is_file()
    config = load_config(county if has_county else shipped_folder())
    options = ServerOptions(
        site=target / CURRENT,
        name=domain,
        listen=listen,
        moved=redirects_by_code(walk_county(config).villages) if has_county else {},
        lists=temporary_lists(config),
        languages=languages_below(config) if has_county else (),
        version=installed_version("nginx"),
    )
    with in_user_language():
        return _GENERATED_HEADER + nginx_config(options, is_whole=False)


def install_site(text: str, target: Path, *, has_systemd: bool) -> str:
    """Install the configuration ``text`` unless somebody wrote another, and return the message to print."""
    before = _NGINX_FILE.read_text("utf-8") if _NGINX_FILE.is_file() else None
    if before is not None and not (
        before.startswith(_GENERATED_HEADER) and f'"{target / CURRENT}"' in before
    ):
        return _(
            "{path} has different content and was left unchanged; to rewrite it, use cunwu server-config"
        ).format(path=_NGINX_FILE)
    if serve_by_nginx(_NGINX_FILE, text, has_systemd=has_systemd):
        return _("nginx has loaded {path}").format(path=_NGINX_FILE)
    raise SetupError(
        _("{path} was written, but nginx is not running: start it and run this again").format(
            path=_NGINX_FILE
        )
    )
