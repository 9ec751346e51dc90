"""Reports whether pushed commits are live, according to the publication log and the server."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from generator.core.config.settings import Settings
from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import stored_setting
from generator.core.git.remote.passwords import without_password
from generator.core.git.remote.push_outcome import Outcome
from generator.core.git.run_git import git_output, git_text, run_git, try_git
from generator.core.language import _, join_list
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import (
    SET_UP_PATHS,
    LogEntry,
    LogKind,
    read_log,
    record_changes,
    state_after,
)
from generator.core.values.shown_records import WAITS, ShownState, read_aspects, shown_after
from generator.publish.releases.record_hashes import hashes_below
from generator.publish.storage.release_folders import CURRENT
from generator.read.stems.standing_files import path_on_disk, spellings_of

# Keys in the clone's git configuration:
_SERVER = "cunwu.server"  # a remote that has published during a push
_CONFIRMED = "cunwu.confirmed"  # the last commit that this server confirmed
_WAITING = "cunwu.waiting"  # the length of the log at the last push that was not confirmed
_KEPT = "cunwu.kept"  # the length of the log when the server last reported keeping old pages
_MAX_PATHS_LISTED = 3
_HIDDEN = (ShownState.HELD, ShownState.MISSING)


@dataclass(frozen=True, slots=True)
class PublicationProof:
    """The message to print, and whether a publication that should have happened by now has not."""

    message: str
    has_failed: bool = False


def publication_proof(
    root: Path, settings: Settings, address: str, outcome: Outcome | None, *, has_sent: bool
) -> PublicationProof:
    """Return whether the clone's commits are live after a sync with ``address`` that reported ``outcome``.

    A county's own server publishes during the push. A code host such as GitHub publishes later, so a delay
    there is not a failure.
    """
    root = root.resolve()
    entries = read_log((root / LOG).read_bytes() if (root / LOG).is_file() else b"")[0]
    _remember_outcome(root, address, outcome, len(entries), has_sent=has_sent)
    is_server = is_own_server(root, address)
    if is_server:
        advice = _("Ask the administrator to run cunwu doctor on the server")
    else:
        advice = _(
            "On a code host, wait for the pipeline and run cunwu sync again; "
            "on your own server, run cunwu doctor"
        )
    if outcome is Outcome.UNLOGGED:
        message = _("Published, but the server has not committed the publication log. {advice}")
        return PublicationProof(message.format(advice=advice), has_failed=True)
    target = _local_target(address)
    if target and entries and _lacks_site(Path(target)):
        message = _("The remote is up to date, but there is no site in {folder}. {advice}")
        return PublicationProof(message.format(folder=target, advice=advice), has_failed=True)
    shown = logged_aspects(entries)
    stopped = sorted(path for path, aspects in shown.items() if WAITS in aspects)
    unlogged = [path for path in _unlogged(root, settings, entries) if path not in stopped]
    is_waiting = git_output(root, "config", _WAITING) == str(len(entries))
    if not is_waiting and _is_rolled_back(entries, unlogged):
        return PublicationProof(
            _(
                "The remote is up to date, but an administrator has rolled the site back, "
                "so it does not reflect the current repository"
            )
        )
    if unlogged:
        message = _(
            "The remote is up to date, but these files are not published yet "
            "({count} in all): {paths}. {advice}"
        )
        return PublicationProof(message.format(advice=advice, **_count_and_paths(root, unlogged)), is_server)
    if is_waiting:
        message = _(
            "The remote is up to date, but publication could not be confirmed: "
            "the remote did not report it, and the publication log has no new entry. {advice}"
        )
        return PublicationProof(message.format(advice=advice), is_server)
    if git_output(root, "config", _KEPT) == str(len(entries)):
        message = _(
            "The remote is up to date, but the server's last report says that some pages were not updated "
            "because of an error. {advice}"
        )
        return PublicationProof(message.format(advice=advice), has_failed=True)
    if not _is_config_published(root):
        message = _(
            "All records are published, "
            "but it could not be confirmed that the site uses the settings that changed since then. {advice}"
        )
        return PublicationProof(message.format(advice=advice))
    if stopped:
        message = _(
            "The remote is up to date, but the changes to {count} of the records have errors, "
            "so the site keeps their published versions: {paths}. Run cunwu check"
        )
        return PublicationProof(message.format(**_count_and_paths(root, stopped)))
    if hidden := sorted(path for path, aspects in shown.items() if aspects.get("state") in _HIDDEN):
        message = _(
            "Published, but errors or missing lists keep {count} of the records off the site: "
            "{paths}. Run cunwu check"
        )
        return PublicationProof(message.format(**_count_and_paths(root, hidden)))
    return PublicationProof(_("Synchronised"))


def _remember_outcome(
    root: Path, address: str, outcome: Outcome | None, log_length: int, *, has_sent: bool
) -> None:
    """Save the server's answer in the clone's git configuration, for later syncs that push nothing."""
    if outcome is not None and outcome.is_served:
        run_git(root, "config", _KEPT, str(log_length) if outcome is Outcome.KEPT else "")
        run_git(root, "config", _CONFIRMED, git_text(root, "rev-parse", "HEAD"))
        git_output(root, "config", "--unset", _WAITING)
    elif has_sent:
        run_git(root, "config", _WAITING, str(log_length))
    if outcome is not None:
        run_git(root, "config", _SERVER, without_password(address))


def logged_aspects(entries: Sequence[LogEntry]) -> dict[str, dict[str, str]]:
    """Return the newest logged properties (aspects) of each record's page, by the record's path."""
    return {
        f"{folder}/{record}": read_aspects(text)
        for folder, records in shown_after(entry.shown for entry in entries).items()
        for record, text in records.items()
    }


def _count_and_paths(root: Path, paths: Sequence[str]) -> dict[str, object]:
    listed = join_list(path_on_disk(root, path) for path in paths[:_MAX_PATHS_LISTED])
    if len(paths) > _MAX_PATHS_LISTED:
        listed = _("{paths} and others").format(paths=listed)
    return {"count": len(paths), "paths": listed}


def is_own_server(root: Path, address: str) -> bool:
    """Return whether the remote is known to be a county's own server."""
    return bool(_local_target(address)) or git_output(root, "config", _SERVER) == without_password(address)


def _local_target(address: str) -> str:
    """Return the publishing folder if the remote is a server on this machine, otherwise ""."""
    return stored_setting(Path(address), "target") if Path(address).is_absolute() else ""


def _lacks_site(target: Path) -> bool:
    """Return whether ``target`` certainly has no site; a permission error gives False."""
    try:
        (target / CURRENT / MANIFEST).stat()
    except OSError as error:
        return isinstance(error, FileNotFoundError)
    return False


def _unlogged(root: Path, settings: Settings, entries: Sequence[LogEntry]) -> list[str]:
    """Return the paths of the public files that differ from their last published version in the log."""
    content = settings.content.resolve()
    display_path = content.relative_to(root).as_posix() if content.is_relative_to(root) else content.name
    logged = state_after(entries)
    on_disk = hashes_below(content, display_path) if content.is_dir() else {}
    unlogged = []
    with BlobReader(root, most=None) as reader:
        for path in sorted(record_changes(logged, on_disk)):
            # Compare the committed bytes too, because the checkout may have different line endings.
            blobs = (reader.read(f"HEAD:./{name}") for name in spellings_of(root, path) or [path])
            digests = (None if blob is None else hashlib.sha256(blob).hexdigest() for blob in blobs)
            if logged.get(path) not in digests:
                unlogged.append(path)
    return unlogged


def _is_rolled_back(entries: Sequence[LogEntry], unlogged: Sequence[str]) -> bool:
    """Return whether the last log entry is a rollback, or a rollback last changed all ``unlogged`` files."""
    kinds = {
        next((entry.kind for entry in reversed(entries) if path in entry.changes), "") for path in unlogged
    }
    return kinds == {LogKind.ROLLBACK} or any(entry.kind == LogKind.ROLLBACK for entry in entries[-1:])


def _is_config_published(root: Path) -> bool:
    bases = (git_output(root, "log", "-1", "--format=%H", "--", LOG), git_output(root, "config", _CONFIRMED))
    diffs = (("--end-of-options", base, "HEAD", "--", *SET_UP_PATHS) for base in bases if base)
    return any(try_git(root, "diff", "--quiet", *arguments).returncode == 0 for arguments in diffs)
