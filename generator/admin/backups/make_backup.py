"""Backs up a server, and deletes backups that are too old or still contain purged data.

``parts`` is the module ``backup_state``, which names the files in a backup. The fields called ``parts`` are
unrelated: they count the subsets of which each run verifies one. "Lists" are lists of persons.
"""

from __future__ import annotations

import json
import math
import os
import secrets
import shutil
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from pathlib import Path

from generator.admin.backups import backup_state as parts
from generator.admin.backups.backup_state import BackupOutcome, read_outcome, tip_of, write_outcome
from generator.admin.backups.former_places import SETTING as FORMER_PLACES
from generator.admin.backups.former_places import remember_destination
from generator.admin.backups.published_lists import save_published
from generator.admin.backups.restic import Restic
from generator.admin.backups.waiting_lists import save_waiting
from generator.admin.server.server_state import ServerState
from generator.core.config.county_config import load_config
from generator.core.config.permissions import BANK_FOLDER
from generator.core.git.cat_file import BlobReader
from generator.core.git.remote.passwords import without_password
from generator.core.git.remote.receipt_refs import RECEIPTS
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.run_git import git_output, run_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic, write_unflushed
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import CHINA
from generator.publish.expire_lists import last_days_of_files
from generator.read.folders.find_files import FLAG_LOG, LINKS, walk_county
from generator.read.folders.stored_files import format_of
from generator.read.registers.receipt_store import ReceiptFolder, look_up, stored_of

KEPT_DAYS = 14
# Each run verifies one subset of the earlier backups: about this many bytes, in at most this many subsets.
READ_BYTES = 2**30
_MAX_SUBSETS = 30
_NOT_BEGUN = b"not begun\n"
_SETTINGS = ("alarm", "timestamp", FORMER_PLACES)


@dataclass(frozen=True, slots=True)
class BackupSummary:
    """What a backup holds, and how many earlier ones were deleted."""

    log_lines: int
    lists: int
    expired: int  # the lists that were left out because their display is over
    receipts: int
    removed: int  # the earlier backups that were deleted
    parts: int  # as in ``BackupOutcome``
    waiting: int = 0  # the submissions whose lists wait for review
    has_accounts: bool = False
    damaged: tuple[str, ...] = ()  # the receipts that were left out because they are damaged


def read_back_text(count: int) -> str:
    """Return how much a backup has read back, given ``BackupOutcome.parts``."""
    if count > 1:
        return _(
            "That backup verified all new data and 1/{parts} of the earlier data; the rest was not read"
        ).format(parts=count)
    if count:
        return _("That backup was read back and verified in full")
    return _("It is not known how much of that backup was verified")


def open_backups(repository: Path, destination: str) -> Restic:
    """Return the backups at ``destination`` with the server's key; raises SetupError without it."""
    key = parts.backup_key(repository)
    if not key.is_file():
        raise SetupError(
            _("The backup key {file} is missing. Restore it from the copy that you saved").format(file=key)
        )
    return Restic(destination, key.read_text("utf-8").strip())


def choose_destination(repository: Path, destination: str) -> bool:
    """Make ``destination`` the server's place for backups; return False where it holds some already.

    The key is made the first time. Raises SetupError.
    """
    key = parts.backup_key(repository)
    if not key.is_file():
        parts.write_secret(key, f"{secrets.token_hex(20)}\n".encode())
    restic = open_backups(repository, destination)
    is_new = restic.create()
    if not is_new and tip_of(repository):
        restic.snapshots()  # a place that our key does not open must not replace one that works
    marker = repository / parts.RESTORING
    if not is_new and not tip_of(repository) and destination != parts.backup_destination(repository):
        # A new server at an old backup must not begin a log of its own.
        marker.write_bytes(_NOT_BEGUN)
    elif is_new and marker.is_file() and marker.read_bytes() == _NOT_BEGUN:
        marker.unlink()
    former = parts.backup_destination(repository)
    outcome = read_outcome(repository)
    if former not in ("", destination):
        remember_destination(repository, former, outcome.erasures if outcome.place == former else "")
    run_git(repository, "config", "cunwu.backup", destination)
    return is_new


def make_backup(
    state: ServerState, home_folder: Path | None, now: datetime, read_bytes: int = READ_BYTES
) -> BackupSummary:
    """Back up the server and note the outcome for the doctor; raises SetupError."""
    with parts.staging_folder(state.repository) as stage:
        before = read_outcome(state.repository)
        # The problem is saved before the backup starts, so that the doctor also sees a killed backup.
        write_outcome(state.repository, replace(before, problem=_("The backup did not finish")))
        destination = parts.backup_destination(state.repository)
        erasures = parts.erasure_tag(state)
        # After a failure, everything is verified: the next subset alone might miss the damage.
        is_proved = before.place == destination and not before.problem
        try:
            summary = _back_up(
                state=state,
                home_folder=home_folder,
                now=now,
                stage=stage,
                destination=destination,
                erasures=erasures,
                read_bytes=read_bytes if is_proved else None,
            )
        except SetupError as problem:
            write_outcome(state.repository, replace(before, problem=str(problem)))
            raise
        outcome = BackupOutcome(
            moment=now.isoformat(),
            place=destination,
            erasures=erasures,
            parts=summary.parts,
            has_accounts=summary.has_accounts,
        )
        write_outcome(state.repository, outcome)
        return summary


def _back_up(
    state: ServerState,
    home_folder: Path | None,
    now: datetime,
    stage: Path,
    destination: str,
    erasures: str,
    read_bytes: int | None,
) -> BackupSummary:
    if (state.repository / parts.RESTORING).exists():
        raise SetupError(_("A restore is unfinished, so nothing is backed up. Run cunwu restore again"))
    restic = open_backups(state.repository, destination)
    log = parts.stored_log(state.repository)
    earlier = restic.snapshots()
    if earlier and not parts.continues(log, earlier[-1]):
        raise SetupError(
            _(
                "The backup at {place} is newer than this server, or another county's, and was not changed. "
                "To bring it back, use cunwu restore; otherwise choose another place with cunwu backup --to"
            ).format(place=without_password(destination))
        )
    gathered = _gather(state, home_folder, now, stage)
    size = sum(path.stat().st_size for path in stage.rglob("*"))
    count = min(math.ceil(size / read_bytes), _MAX_SUBSETS) if read_bytes else 1
    known = restic.packs() if count > 1 else set()
    restic.save(stage, {"log": parts.log_tag(log), "erasures": erasures})
    # Read back before anything earlier is deleted.
    saved = restic.packs()
    restic.read_back(saved - known if count > 1 else ())
    # The date chooses the subset, so that daily runs take each in turn.
    restic.check(now.toordinal() % count + 1, count)
    oldest = now - timedelta(days=KEPT_DAYS)
    stale = [
        snapshot for snapshot in earlier if snapshot.moment < oldest or snapshot.tags["erasures"] != erasures
    ]
    restic.remove(stale)
    # Pruning repacks the remaining data, so verify the new packs.
    restic.read_back(restic.packs() - saved)
    return replace(gathered, log_lines=log.count(b"\n"), removed=len(stale), parts=count)


def _gather(state: ServerState, home_folder: Path | None, now: datetime, stage: Path) -> BackupSummary:
    """Put the files of a backup into ``stage``, and return what they are."""
    run_git(state.repository, "bundle", "create", "--quiet", str(stage / parts.BUNDLE), "--all")
    config = load_config(state.work)
    private = config.settings.private_content
    tip = tip_of(state.lists)
    # Only the current lists are saved, because their history has every name that was ever displayed.
    if tip:
        top_folder = state.lists_work
        folder = stage / parts.LISTS
        folder.mkdir()
        checkout = ("-c", "core.symlinks=false", "--work-tree", str(folder), "read-tree", "--reset", "-u")
        run_git(state.lists, *checkout, tip, extra={"GIT_INDEX_FILE": str(stage / "index")})
        (stage / "index").unlink()
    if not tip or top_folder is None:
        top_folder = private and private.resolve()
        folder = stage / parts.LOOSE_LISTS
        if top_folder is not None:
            shutil.copytree(top_folder, folder, ignore=shutil.ignore_patterns(".git"))
    else:
        save_published(config, top_folder, stage / parts.PUBLISHED_LISTS)
    last_days = {
        (folder / path.resolve().relative_to(top_folder)).relative_to(stage).as_posix(): day.isoformat()
        for path, day in last_days_of_files(config, walk_county(config))
        if top_folder is not None
    }
    pinned = config.settings.as_of
    metadata = {
        "purges": sorted(parts.purges_in(state.repository)),
        "lists_tip": tip,
        "place": without_password(parts.backup_destination(state.repository)),
        "last_days": last_days,
        "pinned_day": pinned and pinned.isoformat(),
        "settings": {name: git_output(state.repository, "config", f"cunwu.{name}") for name in _SETTINGS},
    }
    (stage / parts.FACTS).write_text(json.dumps(metadata), "utf-8")
    expired = drop_expired(stage, last_days, pinned or now.astimezone(CHINA).date())
    extra_key = {parts.GIVEN_KEY: state.key} if git_output(state.repository, "config", "cunwu.key") else {}
    for name, path in (parts.single_files(state, home_folder) | extra_key).items():
        if path.is_file():
            write_unflushed(stage / parts.FILES / name, path.read_bytes())
    damaged = _gather_receipts(state, stage / parts.RECEIPTS)
    list_count = sum(
        path.name not in (FLAG_LOG, LINKS) and path.parent.name != BANK_FOLDER
        for path in folder.rglob("*.[cC][sS][vV]")
    )
    return BackupSummary(
        log_lines=0,
        lists=list_count,
        expired=expired,
        receipts=len(list(ReceiptFolder(stage / parts.RECEIPTS).names())),
        removed=0,
        parts=0,
        waiting=save_waiting(state.lists, tip, stage / parts.WAITING) if tip else 0,
        has_accounts=(stage / parts.FILES / parts.ACCOUNTS).is_file(),
        damaged=damaged,
    )


def drop_expired(stage: Path, last_days: dict[str, str], today: date) -> int:
    """Delete the files below ``stage`` whose last day is over; return how many lists they were."""
    over = [stage / name for name, day in last_days.items() if date.fromisoformat(day) < today]
    count = sum(format_of(path.name) == "csv" and path.exists() for path in over)
    for path in over:
        path.unlink(missing_ok=True)
        if path.is_relative_to(stage / parts.LISTS):
            (stage / parts.PUBLISHED_LISTS / path.relative_to(stage / parts.LISTS)).unlink(missing_ok=True)
    return count


def _gather_receipts(state: ServerState, folder: Path) -> tuple[str, ...]:
    """Put the receipts of the store, and those that only a proposal names so far, into ``folder``.

    Returns the names of the receipts that have only damaged copies on the server.
    """
    erased = parts.erased_digests(state)
    store = state.receipts
    names = set(ReceiptFolder(store).names() if store else ())
    for name in sorted(names):
        # A damaged one is taken from the lists' repository below.
        if (
            store
            and Path(name).stem not in erased
            and look_up(ReceiptFolder(store), Path(name).stem).is_sound
        ):
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            try:
                os.link(store / name, folder / name)
            except OSError:  # another file system
                shutil.copy2(store / name, folder / name)
    if (state.lists / "HEAD").is_file():
        with BlobReader(state.lists, most=None) as reader:
            for ref, blob in refs_below(state.lists, RECEIPTS).items():
                names.add(ref.removeprefix(RECEIPTS))
                path = folder / ref.removeprefix(RECEIPTS)
                if path.stem not in erased and not path.exists():
                    content = reader.read(blob) or b""
                    if stored_of(path.stem, path.suffix[1:], content).is_sound:
                        write_atomic(path, content)
    left_out = (name for name in names if Path(name).stem not in erased and not (folder / name).exists())
    return tuple(sorted(left_out))
