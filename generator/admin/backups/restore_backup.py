"""Restores a backup onto a new server, keeping any newer data that was pushed to it meanwhile.

``parts`` is the module ``backup_state``, which names the files in a backup.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Any

from generator.admin.backups import backup_state as parts
from generator.admin.backups.backup_state import ACCOUNTS, FILES, PUSH_KEYS, purges_in, tip_of
from generator.admin.backups.continue_log import commit_folder, open_work
from generator.admin.backups.former_places import remember_destination
from generator.admin.backups.make_backup import drop_expired, open_backups
from generator.admin.backups.published_lists import as_published
from generator.admin.backups.restic import Restic, ResticSnapshot
from generator.admin.backups.waiting_lists import restore_waiting
from generator.admin.server.server_state import ServerState, read_state, server_key
from generator.core.config.county_language import in_county_language
from generator.core.git.queries import reaches
from generator.core.git.remote.catch_up import CONTINUES
from generator.core.git.remote.passwords import without_password
from generator.core.git.remote.receipt_refs import RECEIPTS
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.run_git import git_lines, git_output, git_text, run_git
from generator.core.language import _, join_list, with_qualifier
from generator.core.system.atomic_write import write_atomic, write_unflushed
from generator.core.values.finding import HaltError, SetupError
from generator.privacy.purge.erased_history import prune
from generator.publish.storage.release_folders import open_target
from generator.read.registers.receipt_store import ReceiptFolder

_ACCESS = (ACCOUNTS, PUSH_KEYS)
_NEWEST = "newest"


def choose_snapshot(restic: Restic, name: str) -> tuple[ResticSnapshot, ResticSnapshot]:
    """Return the backup whose id begins with ``name`` (the newest for ""), and the newest."""
    snapshots = restic.snapshots()
    named = [snapshot for snapshot in snapshots if snapshot.name.startswith(name)]
    names = join_list(
        with_qualifier(snapshot.name[:8], f"{snapshot.moment:%Y-%m-%d %H:%M}") for snapshot in snapshots
    )
    facts = {"place": without_password(restic.place), "names": names or "0"}
    if not name and (damaged := restic.unreadable()):
        text = _(
            "backup {damaged} in {place} is damaged, and may be the newest. "
            "Choose an undamaged one with --snapshot: {names}"
        )
        raise SetupError(text.format(damaged=join_list(name[:8] for name in damaged), **facts))
    if not named:
        raise SetupError(_("There is no such backup at {place}. Available backups: {names}").format(**facts))
    return named[-1], snapshots[-1]


def restore_backup(
    state: ServerState,
    restic: Restic,
    snapshot: ResticSnapshot,
    home_folder: Path | None,
    today: date,
    *,
    accepts_older: bool,
) -> Iterator[str]:
    """Restore ``snapshot`` and yield what the operator must know; raises SetupError.

    Every step can be repeated, and until ``settle_log`` has run the server neither publishes nor backs up.
    """
    with parts.staging_folder(state.repository) as stage:
        restic.fetch(snapshot, stage)
        access = take_newest_access(restic, snapshot, stage, accepts_older=accepts_older)
        metadata = json.loads((stage / parts.FACTS).read_bytes())
        write_atomic(state.repository / parts.RESTORING, snapshot.tags["log"].encode())
        erased = parts.erased_digests(state)
        pinned = metadata["pinned_day"]
        drop_expired(stage, metadata["last_days"], date.fromisoformat(pinned) if pinned else today)
        yield from _restore_records(state.repository, stage / parts.BUNDLE, metadata)
        private = open_work(state)
        state = read_state(state.repository)
        if metadata["lists_tip"]:
            subject = in_county_language(state.work, _("Restore the lists from a backup"))
            yield from _restore_lists(state.lists, stage / parts.LISTS, metadata["lists_tip"], subject)
            yield from _restore_waiting(state, stage)
        if private is not None and (stage / parts.LOOSE_LISTS).is_dir():
            shutil.copytree(stage / parts.LOOSE_LISTS, private, dirs_exist_ok=True)
        _restore_receipts(state, stage / parts.RECEIPTS, erased | parts.erased_digests(state))
        yield from _restore_files(state, stage / parts.FILES, home_folder, access.beijing_time)
        _take_over_backups(state.repository, restic)
        settings = metadata["settings"]
        if (key_file := stage / parts.FILES / parts.GIVEN_KEY).is_file():
            settings["key"] = str(server_key(state.repository).with_name(parts.GIVEN_KEY))
            parts.write_secret(Path(settings["key"]), key_file.read_bytes())
        for name, value in settings.items():
            if value and git_output(state.repository, "config", f"cunwu.{name}") is None:
                run_git(state.repository, "config", f"cunwu.{name}", value)
        # The restored repository may be only a copy of the place that the old server backed up to.
        destination = without_password(parts.backup_destination(state.repository))
        for former in sorted({without_password(restic.place), metadata.get("place", "")} - {destination, ""}):
            remember_destination(state.repository, former, snapshot.tags["erasures"])
            yield _("Backups now go to {place}; those in {former} are no longer pruned").format(
                place=destination, former=former
            )


def _take_over_backups(repository: Path, restic: Restic) -> None:
    """Keep backing up to the restored repository, unless the server has working backups of its own."""
    if destination := parts.backup_destination(repository):
        with suppress(SetupError):
            open_backups(repository, destination).snapshots()
            return
    parts.write_secret(parts.backup_key(repository), f"{restic.key}\n".encode())
    run_git(repository, "config", "cunwu.backup", destination or restic.place)


def _restore_records(repository: Path, bundle: Path, metadata: dict[str, Any]) -> Iterator[str]:
    existing = purges_in(repository)
    saved = set(metadata["purges"])
    if existing - saved:
        yield _(
            "The pushed history was purged after the backup was made, "
            "so it was kept instead of the backup's history"
        )
        return
    tip = tip_of(repository)
    present = refs_below(repository)
    heads = dict(line.split()[::-1] for line in git_lines(repository, "bundle", "unbundle", str(bundle)))
    newest = heads.pop("HEAD")
    is_purged = bool(tip and saved - existing)
    if is_purged:
        for ref in present:
            run_git(repository, "update-ref", "-d", ref)
    for ref, name in heads.items():
        if is_purged or ref not in present:
            run_git(repository, "update-ref", ref, name)
    if not tip or not reaches(repository, tip, newest):
        run_git(repository, "update-ref", "HEAD", newest)
    if is_purged:
        prune(repository)
        yield _(
            "The pushed history was from before a purge and was deleted: delete that clone and clone again"
        )
    elif tip and not reaches(repository, "HEAD", tip):
        yield _(
            "The pushed history was missing commits that are in the backup, "
            "so the backup's history replaced it. Run git pull --rebase in that clone, then push again"
        )


def _restore_lists(lists: Path, folder: Path, saved_tip: str, subject: str) -> Iterator[str]:
    trailer = f"{CONTINUES}: {saved_tip}"
    tip = tip_of(lists)
    if tip:
        is_restored = git_output(lists, "log", "--format=%H", "--fixed-strings", f"--grep={trailer}")
        is_purged_since = any(not (folder / path).exists() for path in purges_in(lists))
        if is_restored or is_purged_since or reaches(lists, tip, saved_tip):
            return
        yield _(
            "The pushed lists were missing changes that are in the backup, "
            "so the backup's lists replaced them. Run cunwu sync again in that clone"
        )
    with as_published(folder, folder.with_name(parts.PUBLISHED_LISTS)) as published:
        commit_folder(lists, published, f"{subject}\n\n{trailer}", parent="")
        if published != folder:
            commit_folder(lists, folder, subject, parent=tip_of(lists))
    if tip:
        prune(lists)


def _restore_waiting(state: ServerState, stage: Path) -> Iterator[str]:
    # Lists that were waiting before a later purge may contain the purged data.
    if any(not (stage / parts.LISTS / path).exists() for path in purges_in(state.lists)):
        return
    if paths := list(restore_waiting(state.lists, state.repository, stage / parts.WAITING)):
        text = _(
            "These lists awaiting review were not restored, "
            "because the lists they would replace have changed; submit them again: {paths}"
        )
        yield text.format(paths=join_list(paths))


def _restore_receipts(state: ServerState, folder: Path, erased: set[str]) -> None:
    names = [name for name in ReceiptFolder(folder).names() if Path(name).stem not in erased]
    if names:
        paths = "".join(f"{folder / name}\n" for name in names).encode()
        blobs = git_text(state.lists, "hash-object", "-w", "--no-filters", "--stdin-paths", content=paths)
        updates = (
            f"update {RECEIPTS}{name} {blob}\n" for name, blob in zip(names, blobs.split(), strict=True)
        )
        run_git(state.lists, "update-ref", "--stdin", content="".join(updates).encode())
    if state.receipts is None:
        return
    for name in names:
        ReceiptFolder(state.receipts).put(name, (folder / name).read_bytes())


def _restore_files(state: ServerState, folder: Path, home_folder: Path | None, moment: str) -> Iterator[str]:
    """Restore the small files; ``moment`` is when the accounts and keys among them were backed up."""
    open_target(state.target)
    for name, path in parts.single_files(state, home_folder).items():
        if not (folder / name).is_file():
            continue
        saved = (folder / name).read_bytes()
        existing = path.read_bytes() if path.is_file() else b""
        if path.parent == server_key(state.repository).parent:
            # The county's list of signers knows the old key, not the one that this server made.
            parts.write_secret(path, saved)
            if name == parts.ACCOUNTS:
                yield _(
                    "The desk's accounts have been restored. "
                    "A newly installed desk adopts them automatically, "
                    "which invalidates the invitation printed during installation. Accounts disabled since "
                    "the backup of {moment} are active again, and changed passwords have reverted, so an "
                    "administrator must disable and reset them again. "
                    "Drafts and unused invitations are not in the backup"
                ).format(moment=moment)
        elif name == parts.PUSH_KEYS:
            if missing := [line for line in saved.splitlines() if line not in existing.splitlines()]:
                parts.write_secret(path, b"\n".join([*existing.splitlines(), *missing, b""]))
                yield _(
                    "The public keys of users who can push were restored to {file}; "
                    "remove any that were revoked after the backup of {moment}"
                ).format(file=path, moment=moment)
        elif not existing:
            write_atomic(path, saved)


def take_newest_access(
    restic: Restic, chosen: ResticSnapshot, stage: Path, *, accepts_older: bool
) -> ResticSnapshot:
    """Replace the accounts and keys of ``chosen`` in ``stage``, and return the backup that they are from.

    Accounts and keys come from the newest backup, whichever backup is restored. An older backup would let in
    again everybody whose account, password or key has been revoked since.

    Raises HaltError if a backup that may be newer than that one is damaged, unless ``accepts_older``.
    """
    newest = restic.snapshots()[-1]
    source = chosen
    if newest != chosen:
        with suppress(SetupError):
            restic.fetch(newest, stage / _NEWEST, only=FILES)
            for name in _ACCESS:
                if (path := stage / _NEWEST / FILES / name).is_file():
                    write_unflushed(stage / FILES / name, path.read_bytes())
            source = newest
    has_access = any((stage / FILES / name).is_file() for name in _ACCESS)
    if has_access and not accepts_older and (source != newest or restic.unreadable()):
        raise HaltError(
            _(
                "Nothing was restored: the newest accounts cannot be read, so accounts and keys that were "
                "revoked after {moment}, Beijing time, would work again. "
                "To restore them anyway and revoke them yourself, add --accept-older"
            ).format(moment=source.beijing_time)
        )
    return source
