"""cunwu backup: copies what a server cannot rebuild to another disk or host, encrypted.

``place`` is the backup's destination. An erasure is a removal of personal data, after which older backups
must go.
"""

from __future__ import annotations

import os
import sys
from datetime import UTC, datetime
from pathlib import Path

import click

from generator.admin.backups.backup_state import (
    backup_destination,
    backup_key,
    erasure_tag,
    read_outcome,
    tip_of,
)
from generator.admin.backups.former_places import forget_destination, former_readings
from generator.admin.backups.make_backup import (
    KEPT_DAYS,
    choose_destination,
    make_backup,
    read_back_text,
)
from generator.admin.backups.restic import local_folder
from generator.admin.server.server_state import read_state
from generator.commands.terminal import say, warn
from generator.core.git.remote.passwords import without_password
from generator.core.git.remote.push_outcome import NOT_BACKED_UP
from generator.core.language import N_, _, join_texts, ngettext, with_hint
from generator.core.system.server_user import give_folders, owner_of, run_as, would_leave_root_files
from generator.core.values.finding import HaltError, SetupError
from generator.publish.storage.release_folders import CURRENT

repository_argument = click.argument(
    "repository", type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path)
)


@click.command()
@repository_argument
@click.option(
    "--to",
    "place",
    default="",
    metavar="PLACE",
    help=N_("Back up to this location from now on: a folder on another disk, or sftp:user@host:/folder"),
)
@click.option(
    "--if-erased",
    is_flag=True,
    help=N_("Back up only if personal data was purged since the last backup (used by hooks)"),
)
@click.option(
    "--forget",
    default="",
    metavar="PLACE",
    help=N_("Stop warning about this former backup location, which has been deleted"),
)
def backup(repository: Path, place: str, if_erased: bool, forget: str = "") -> None:
    """Back up the server at REPOSITORY; any failure is exit code 3."""
    state = read_state(repository)
    place = full_destination(place)
    forget = full_destination(forget)
    if place:
        prepare_destination(repository, place)
    home_folder = become_owner(repository)
    if forget:
        forget_destination(repository, forget)
    try:
        if place:
            had_backups = read_outcome(repository).place == place and read_outcome(repository).erasures
            is_new = choose_destination(repository, place)
            if is_new and had_backups:
                lost = _(
                    "The earlier backups in {place} are missing, so a new set is being started. If this is "
                    "because the disk is not mounted, delete the new set, mount the disk and back up again"
                )
                warn(lost.format(place=without_password(place)))
            _print_destination(repository, place, is_new=is_new)
        if not backup_destination(repository):
            raise SetupError(_("No backup location is set. Add --to and a folder on another disk"))
        if not tip_of(repository):
            if (state.target / CURRENT).is_symlink():
                raise SetupError(
                    _("The records repository {folder} is empty or damaged").format(folder=repository)
                )
            say(_("The repository is still empty: there is nothing to back up"))
            return
        if if_erased and read_outcome(repository).erasures == erasure_tag(state):
            return
        done = make_backup(state, home_folder, datetime.now(UTC))
    except SetupError as problem:
        if if_erased:
            say(NOT_BACKED_UP)
        raise HaltError(_("The backup failed: {problem}").format(problem=problem)) from None
    say(
        _(
            "Backed up to {place}. Log entries: {done.log_lines}; "
            "lists: {done.lists} ({done.expired} expired and left out); receipts: {done.receipts}. "
            "Old backups deleted (more than {days} days old, or made before a purge): {done.removed}"
        ).format(place=without_password(backup_destination(repository)), done=done, days=KEPT_DAYS)
    )
    if done.has_accounts:
        say(
            _(
                "It also contains the desk's accounts and the reviewers' passphrase-protected keys; "
                "drafts and originals are not backed up"
            )
        )
    if done.waiting:
        say(
            ngettext(
                "It also includes {count} list submission awaiting review",
                "It also includes {count} list submissions awaiting review",
                done.waiting,
            ).format(count=done.waiting)
        )
    if done.damaged:
        text = ngettext(
            "{count} receipt image is damaged and missing from this backup. Run cunwu check to find the "
            "affected rows, then attach it again or restore it from an earlier backup within {days} days",
            "{count} receipt images are damaged and missing from this backup. Run cunwu check to find the "
            "affected rows, then attach them again or restore them from an earlier backup within {days} days",
            len(done.damaged),
        )
        warn(join_texts("\n  ", (text.format(count=len(done.damaged), days=KEPT_DAYS), *done.damaged)))
    say(read_back_text(done.parts))
    for diagnosis in former_readings(state):
        warn(with_hint(diagnosis.message, diagnosis.advice))


def back_up_as_owner(repository: Path, destination: str) -> None:
    """Run ``cunwu backup --to``, in a process of its own where that would give up root's rights."""
    if not would_leave_root_files(repository):
        click.get_current_context().invoke(backup, repository=repository, place=destination)
        return
    destination = full_destination(destination)
    owner = owner_of(repository)
    assert owner is not None
    prepare_destination(repository, destination)
    if code := run_as(
        owner, [sys.executable, "-P", "-m", "generator.cli", "backup", str(repository), "--to", destination]
    ):
        raise SystemExit(code)


def _print_destination(repository: Path, destination: str, *, is_new: bool) -> None:
    if is_new:
        text = _(
            "Backups go to {place} each night. "
            "Copy the key {file} off this machine now: without it they cannot be opened"
        )
    else:
        text = _(
            "Backups go to {place} each night. That location already contains backups. "
            "If this is a new server, run cunwu restore first"
        )
    say(text.format(place=without_password(destination), file=backup_key(repository)))


def full_destination(destination: str) -> str:
    """Return ``destination`` so that it means the same from any folder."""
    folder = local_folder(destination)
    return str(folder.resolve()) if destination and folder else destination


def prepare_destination(repository: Path, destination: str) -> None:
    """Give the server's user a folder for backups and one for their key; a foreign folder is refused."""
    folder = local_folder(destination)
    owner = owner_of(repository)
    if folder is not None and folder.exists():
        is_empty = folder.is_dir() and all(path.name == "lost+found" for path in folder.iterdir())
        if not is_empty and not all((folder / name).is_dir() for name in ("keys", "snapshots")):
            raise SetupError(_("{folder} contains other files. Choose an empty folder").format(folder=folder))
    if owner is not None and would_leave_root_files(repository):
        keys = backup_key(repository).parent
        # Servers that an earlier version installed lack this folder.
        keys.mkdir(mode=0o700, exist_ok=True)
        is_writable = folder is not None and (not folder.exists() or os.access(folder, os.W_OK))
        give_folders(owner, (keys, folder) if folder and is_writable else (keys,))


def become_owner(repository: Path) -> Path | None:
    """Switch to the server's user, so that root owns no file; return their home if it is the server's."""
    owner = owner_of(repository)
    if owner is None or owner.uid == 0:
        return None
    if would_leave_root_files(repository):
        os.chdir("/")
        os.setgroups([])
        os.setgid(owner.gid)
        os.setuid(owner.uid)
        os.environ.update(HOME=owner.home, USER=owner.name, LOGNAME=owner.name)
    return Path(owner.home) if owner.home != "/" and repository.is_relative_to(owner.home) else None
