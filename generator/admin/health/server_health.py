"""The checks of ``cunwu doctor``: whether a server can keep publishing unattended, and what to fix."""

from __future__ import annotations

import os
import re
import shutil
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from itertools import chain, islice
from pathlib import Path

from generator.admin.health.certificates import certificate_end
from generator.admin.server.desk_service import installed_desk
from generator.admin.server.server_state import lists_beside, server_key
from generator.core.config.config_reader import load_section
from generator.core.config.engine_version import engine_of, is_older, release_of
from generator.core.git.remote.push_outcome import read_outcome
from generator.core.git.run_git import git_output
from generator.core.language import _, join_list
from generator.core.system.file_lock import LockTimeoutError, file_lock
from generator.core.system.windows import IS_WINDOWS
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log

_CLERK_PROGRAMS = ("git", "ssh-keygen")
_SERVER_PROGRAMS = (*_CLERK_PROGRAMS, "openssl", "flock")
_NIGHTLY_SUCCESS_FILE = "cunwu-night.good"
# The nightly job may start late and run long.
ONE_NIGHT = timedelta(hours=30)
_LONGEST_STEP = timedelta(hours=2)
_CERTIFICATE_WARNING = timedelta(days=21)
_MIN_FREE_BYTES = 2 * 1024**3
_MIN_FREE_FRACTION = 0.05
# With less free space than this, nothing can be published.
_NO_SPACE = 100 * 1024**2
_CLOCK_TOLERANCE = timedelta(minutes=10)
_CERTIFICATE = re.compile(r"^\s*ssl_certificate\s+\"?([^;\"]+)\"?\s*;", re.MULTILINE)


class Health(StrEnum):
    """The result of one of the doctor's checks."""

    GOOD = "good"
    DOUBTFUL = "doubtful"
    BAD = "bad"


@dataclass(frozen=True, slots=True)
class HealthReading:
    """The result of one check: its state, a message, and advice where the state is not good."""

    name: str
    state: Health
    message: str
    advice: str = ""


@dataclass(frozen=True, slots=True)
class ServerPaths:
    """The paths that are checked; ``root`` is the county's folder.

    ``store`` is the bare repository that receives pushes, ``target`` the folder of releases.
    """

    root: Path
    store: Path | None = None
    target: Path | None = None
    certificates: tuple[Path, ...] = ()
    nginx: Path = Path("/etc/nginx")


def examine(server_paths: ServerPaths, now: datetime, engine: str) -> Iterator[HealthReading]:
    """Yield every reading of a server at the moment ``now``, whose program is version ``engine``."""
    yield _programs()
    yield _clock(server_paths, now)
    if not IS_WINDOWS:
        yield _owner(server_paths)
    yield from _disks(server_paths)
    yield _identity(server_paths)
    if (server_paths.root / "site_config").is_dir():
        yield _versions(server_paths, engine)
    yield _private_root(server_paths)
    yield from _certificates(server_paths, now)
    if server_paths.store is not None:
        yield _last_night(server_paths.store, now)


def _programs() -> HealthReading:
    needed = _CLERK_PROGRAMS if IS_WINDOWS else _SERVER_PROGRAMS
    missing = [name for name in needed if shutil.which(name) is None]
    if not missing:
        return HealthReading("path", Health.GOOD, _("All required programs were found"))
    return HealthReading(
        "path",
        Health.BAD if "git" in missing else Health.DOUBTFUL,
        _("{names} cannot be found; PATH is {path}").format(
            names=join_list(missing), path=os.environ.get("PATH", "")
        ),
        _("Install them, or put their folder into PATH"),
    )


def _clock(server_paths: ServerPaths, now: datetime) -> HealthReading:
    log = server_paths.root / LOG
    moments = [entry.moment for entry in read_log(log.read_bytes() if log.is_file() else b"")[0]]
    committed = (
        git_output(server_paths.root, "log", "-1", "--format=%ct") if server_paths.root.is_dir() else None
    )
    if committed:
        moments.append(datetime.fromtimestamp(int(committed), UTC))
    now_text = now.astimezone().strftime("%Y-%m-%d %H:%M %z")
    if moments and max(moments) > now + _CLOCK_TOLERANCE:
        return HealthReading(
            "clock",
            Health.BAD,
            _("The clock says {now}, which is before the last commit or publication").format(now=now_text),
            _(
                "Synchronise the clock with timedatectl set-ntp true. "
                "If the clock is wrong, lists are removed from the site too early or too late"
            ),
        )
    return HealthReading("clock", Health.GOOD, _("The clock says {now}").format(now=now_text))


def _owner(server_paths: ServerPaths) -> HealthReading:
    folders = [
        folder
        for folder in (server_paths.store, server_paths.root, server_paths.target)
        if folder is not None and folder.exists()
    ]
    foreign = [folder for folder in folders if _is_foreign(folder.stat())]
    if server_paths.store is not None and not foreign:
        # One folder that root left in a repository is enough to refuse a push.
        tops = (
            server_paths.store,
            lists_beside(server_paths.store),
            server_key(server_paths.store).parent,
            server_paths.root / ".git",
        )
        foreign = [folder for top_folder in tops for folder in islice(_foreign_folders(top_folder), 1)]
    if not foreign:
        return HealthReading("owner", Health.GOOD, _("All folders belong to the current user"))
    return HealthReading(
        "owner",
        Health.BAD,
        _("Belongs to another user: {folders}").format(folders=join_list(map(str, foreign))),
        _("Run cunwu install-server again as root, with --user and the user that receives pushes"),
    )


def _is_foreign(stat: os.stat_result) -> bool:
    return sys.platform != "win32" and stat.st_uid != os.geteuid()


def _foreign_folders(top_folder: Path) -> Iterator[Path]:
    inner = (Path(location, name) for location, folders, _files in os.walk(top_folder) for name in folders)
    for folder in chain([top_folder], inner):
        with suppress(OSError):  # git makes and removes folders during a push
            if _is_foreign(folder.lstat()):
                yield folder


def _disks(server_paths: ServerPaths) -> Iterator[HealthReading]:
    folders = [
        folder
        for folder in (server_paths.store, server_paths.root, server_paths.target)
        if folder and folder.exists()
    ]
    # One folder for each file system.
    for folder in reversed({folder.stat().st_dev: folder for folder in folders or [Path("/")]}.values()):
        yield _disk(folder)
        if not IS_WINDOWS:
            yield _inodes(folder)


def _disk(folder: Path) -> HealthReading:
    free = shutil.disk_usage(folder).free
    total = shutil.disk_usage(folder).total
    # Less than 2 GB, or on a small disk less than a fifth of it.
    is_full = free < min(_MIN_FREE_BYTES, total * _MIN_FREE_FRACTION * 4)
    message = _("{folder} has {free:.1f} GB left").format(folder=folder, free=free / 1024**3)
    advice = _("Free up space, or keep fewer sites with cunwu publish --keep")
    if free < _NO_SPACE:
        state = Health.BAD
    elif is_full:
        state = Health.DOUBTFUL
    else:
        state = Health.GOOD
    return HealthReading("disk", state, message, advice if is_full else "")


def _inodes(folder: Path) -> HealthReading:
    stat = os.statvfs(folder)  # type: ignore[attr-defined, unused-ignore]  # not called on Windows
    # Some file systems have no fixed number of inodes.
    is_short = bool(stat.f_files) and stat.f_favail < stat.f_files * _MIN_FREE_FRACTION
    message = (
        _("Room for {count} more files").format(count=stat.f_favail)
        if stat.f_files
        else _("The number of files is not limited")
    )
    advice = _(
        "The disk is running out of inodes: "
        "remove old folders of many small files, or use a larger file system"
    )
    return HealthReading(
        "inodes", Health.DOUBTFUL if is_short else Health.GOOD, message, advice if is_short else ""
    )


def _identity(server_paths: ServerPaths) -> HealthReading:
    mail = git_output(server_paths.root, "config", "user.email") if server_paths.root.is_dir() else None
    if mail:
        return HealthReading("identity", Health.GOOD, _("git has a committer identity"))
    return HealthReading(
        "identity",
        Health.DOUBTFUL,
        _("git has no committer name"),
        _(
            "Run git config user.name publisher and git config user.email role@desk.invalid in {folder}"
        ).format(folder=server_paths.root),
    )


def _versions(server_paths: ServerPaths, engine: str) -> HealthReading:
    required = engine_of(server_paths.root)
    if is_older(engine, required):
        return HealthReading(
            "versions",
            Health.BAD,
            _("Version {engine} is installed, but the repository is for {made}").format(
                engine=engine, made=required
            ),
            _("Upgrade the program on this machine to {made}").format(made=required),
        )
    if is_older(required, engine):
        return HealthReading(
            "versions",
            Health.DOUBTFUL,
            _("Version {engine} is installed, but the repository is still for {made}").format(
                engine=engine, made=required
            ),
            _(
                "Run cunwu upgrade in your own clone and review the output, then run it with --apply, "
                "commit and push"
            ),
        )
    shared = engine if engine == required else release_of(engine)
    return HealthReading(
        "versions", Health.GOOD, _("Program and repository are both {engine}").format(engine=shared)
    )


def _private_root(server_paths: ServerPaths) -> HealthReading:
    if not (server_paths.root / "site_config/county.yaml").is_file():
        return HealthReading(
            "private",
            Health.DOUBTFUL,
            _("There is no county repository yet"),
            _("Push once from your own computer, then run cunwu doctor again"),
        )
    setting = load_section(server_paths.root / "site_config/county.yaml", server_paths.root).text(
        "private_content", ""
    )
    if not setting:
        return HealthReading("private", Health.GOOD, _("This county has no private lists"))
    folder = server_paths.root / setting
    if folder.is_dir() and any(folder.iterdir()):
        return HealthReading(
            "private", Health.GOOD, _("The lists of people are in {folder}").format(folder=folder.resolve())
        )
    return HealthReading(
        "private",
        Health.DOUBTFUL,
        _("{folder} holds no lists of people; the site shows none").format(folder=folder.resolve()),
        _("Run cunwu sync on a computer that has the lists; ignore this if the county has no lists"),
    )


def _certificates(server_paths: ServerPaths, now: datetime) -> Iterator[HealthReading]:
    for path in dict.fromkeys((*server_paths.certificates, *_nginx_certificates(server_paths))):
        end = certificate_end(path)
        if end is None:
            yield HealthReading(
                "certificate",
                Health.DOUBTFUL,
                _("{path} is not a certificate that can be read").format(path=path),
                _("Check the path in the web server's configuration"),
            )
            continue
        message = _("{path} is valid until {day}").format(path=path, day=end.date().isoformat())
        if end >= now + _CERTIFICATE_WARNING:
            yield HealthReading("certificate", Health.GOOD, message)
        else:
            state = Health.BAD if end < now else Health.DOUBTFUL
            advice = _("Renew the certificate, then reload the web server")
            yield HealthReading("certificate", state, message, advice)


def _nginx_certificates(server_paths: ServerPaths) -> Iterator[Path]:
    """Yield the certificates that nginx shows for the server's site and its desk."""
    served = [str(server_paths.target)] if server_paths.target else []
    if server_paths.store and (desk := installed_desk(server_paths.store)):
        served.append(f"http://127.0.0.1:{desk.port};")
    locations = ("nginx.conf", "conf.d/*", "sites-enabled/*")
    for path in (file for location in locations for file in sorted(server_paths.nginx.glob(location))):
        try:
            text = path.read_text("utf-8")
        except (OSError, UnicodeDecodeError):
            continue
        if any(place in text for place in served):
            yield from (Path(setting) for setting in _CERTIFICATE.findall(text))


def _changed_at(path: Path) -> datetime | None:
    try:
        return datetime.fromtimestamp(path.stat().st_mtime, UTC)
    except OSError:
        return None


def is_publishing(store: Path) -> bool:
    """Return whether the server at ``store`` is publishing at this moment."""
    if not store.is_dir():
        return False
    try:
        with file_lock(store / "cunwu.lock", seconds=0):
            return False
    except LockTimeoutError:
        return True
    except OSError:
        return False


def _has_published(output_file: Path) -> bool:
    """Return whether the status line in a run's output says that the main site was published."""
    try:
        outcome = read_outcome(output_file.read_text("utf-8", "replace").splitlines())
    except OSError:
        return False
    return outcome is not None and outcome.is_served


def _last_night(store: Path, now: datetime) -> HealthReading:
    output_file = store / "cunwu-night.txt"
    last_success = _changed_at(store / _NIGHTLY_SUCCESS_FILE)
    last_run = _changed_at(output_file)
    advice = _(
        "See {file} for the reason, "
        "and check that the timer exists with systemctl list-timers or in /etc/cron.d"
    ).format(file=output_file)
    # A successful nightly run writes its marker after its last output.
    if last_run is not None and (last_success is None or last_run > last_success):
        if now - last_run < _LONGEST_STEP and is_publishing(store):
            return HealthReading(
                "night",
                Health.DOUBTFUL,
                _("Publishing is under way; tonight's result is not known yet"),
                advice,
            )
        if _has_published(output_file):
            advice = _("See {file} for the cause").format(file=output_file)
            return HealthReading(
                "night",
                Health.BAD,
                _("The last nightly publication finished, but reported a problem"),
                advice,
            )
        return HealthReading("night", Health.BAD, _("The last nightly publication failed"), advice)
    if last_success is None:
        # This file is written at each push.
        pushed = _changed_at(store / "cunwu-pushes")
        state = Health.BAD if pushed is not None and now - pushed > ONE_NIGHT else Health.DOUBTFUL
        return HealthReading("night", state, _("No nightly publication has succeeded yet"), advice)
    message = _("Last successful nightly publication: {moment}").format(
        moment=last_success.astimezone().strftime("%Y-%m-%d %H:%M")
    )
    if now - last_success < ONE_NIGHT:
        return HealthReading("night", Health.GOOD, message)
    return HealthReading("night", Health.BAD, message, advice)
