"""Ensures that a restored server appends to the newest version of the publication log.

``given_log`` is a copy of the log that the operator passes with --log. "Lists" are lists of persons, which
have a private repository. A purge is a rewrite of history that removes personal data.
"""

from __future__ import annotations

import hashlib
import tempfile
from collections.abc import Sequence
from pathlib import Path

from generator.admin.backups.backup_state import (
    RESTORING,
    purges_in,
    stored_file,
    stored_log,
    tip_of,
)
from generator.admin.server.server_state import ServerState
from generator.compare.versions.county_erasures import REDONE, stale_lists_problem
from generator.core.config.config_reader import load_section
from generator.core.config.county_language import county_language
from generator.core.git.cat_file import BlobReader
from generator.core.git.init_repository import hash_option
from generator.core.git.queries import list_changes
from generator.core.git.run_git import git_text, run_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, LogKind, is_append_only, read_log
from generator.publish.log.log_file import SKIP_CI, LogFile
from generator.read.folders.stored_files import is_named_freely, record_stem

_SETTINGS = "site_config/county.yaml"


def open_work(state: ServerState) -> Path | None:
    """Create the server's working clone with only county.yaml; return the private content folder."""
    if not (state.work / ".git").is_dir():
        state.work.mkdir(parents=True, exist_ok=True)
        run_git(state.work, "init", "--quiet", hash_option(state.repository))
    # The remote is configured by hand, not by git clone, so that a killed run can simply be repeated.
    run_git(state.work, "config", "remote.origin.url", str(state.repository))
    run_git(state.work, "config", "remote.origin.fetch", "+refs/heads/*:refs/remotes/origin/*")
    write_atomic(state.work / _SETTINGS, stored_file(state.repository, _SETTINGS))
    name = load_section(state.work / _SETTINGS, state.work).text("private_content", "")
    return state.work / name if name else None


def commit_folder(repository: Path, folder: Path, message: str, *, parent: str) -> None:
    """Commit the files of ``folder`` on top of ``parent``, and make that the HEAD of a bare repository."""
    with tempfile.TemporaryDirectory(prefix="cunwu-") as scratch:
        variables = {"GIT_INDEX_FILE": f"{scratch}/index"}
        for role in ("AUTHOR", "COMMITTER"):
            variables |= {f"GIT_{role}_NAME": _("Publishing"), f"GIT_{role}_EMAIL": "role@desk.invalid"}
        run_git(repository, "read-tree", parent or "--empty", extra=variables)
        add = ("--work-tree", str(folder), "add", "--force", "--ignore-removal", ".")
        run_git(repository, *add, extra=variables)
        tree = git_text(repository, "write-tree", extra=variables)
        parents = ("-p", parent) if parent else ()
        commit = git_text(repository, "commit-tree", *parents, "-m", message, tree, extra=variables)
    run_git(repository, "update-ref", "HEAD", commit, *parents[1:])


def later_lines(stored: bytes, given_log: LogFile) -> Sequence[LogEntry]:
    """Return the lines that ``given_log`` has beyond ``stored``; raises SetupError where it has others."""
    entries, faults = read_log(given_log.log)
    if faults or not entries:
        raise SetupError(_("The file given with --log is not a complete publication log. Use another copy"))
    if not is_append_only(stored, given_log.log) and not is_append_only(given_log.log, stored):
        raise SetupError(
            _(
                "The log given with --log has diverged from the repository's log. "
                "Check that it belongs to this county"
            )
        )
    return entries[stored.count(b"\n") :]


def missing_purges(state: ServerState, entries: Sequence[LogEntry]) -> list[LogEntry]:
    """Return those of ``entries`` that record a purge which the server's repositories lack."""
    known = _purge_digests(state.repository) | _purge_digests(state.lists)
    purges = (entry for entry in entries if entry.kind in (LogKind.PURGE, LogKind.LISTS_PURGE))
    return [entry for entry in purges if entry.record not in known]


def stale_lists(lists: Path, log: bytes) -> str:
    """Return what to do where the repository ``lists`` is from before a purge that ``log`` names, or ""."""
    if not tip_of(lists):
        return ""
    return stale_lists_problem(read_log(log)[0], _purge_digests(lists), stored_file(lists, REDONE))


def _purge_digests(repository: Path) -> set[str]:
    return {hashlib.sha256(stored_file(repository, path)).hexdigest() for path in purges_in(repository)}


def lost_records(repository: Path, lines: Sequence[LogEntry]) -> list[str]:
    """Return the records of which ``lines`` published a version that the repository does not hold."""
    wanted: dict[str, str] = {}
    for entry in lines:
        if entry.kind == LogKind.PURGE:
            wanted.clear()  # a purge may have rewritten the records published before it
        wanted |= {digest: path for path, digest in entry.changes.items() if digest}
    # A list is logged under its own name, by the digest of the commitment beside it.
    stems = set(map(record_stem, wanted.values()))
    with BlobReader(repository, most=None) as reader:
        if wanted:
            for change in list_changes(repository, ["HEAD"]):
                if record_stem(change.path) in stems or is_named_freely(change.path):
                    wanted.pop(hashlib.sha256(reader.read(change.blob) or b"").hexdigest(), None)
    return sorted(set(wanted.values()))


def settle_log(state: ServerState, given_log: LogFile) -> None:
    """Commit what ``given_log`` has beyond the repository's log, and let the server publish again."""
    if len(given_log.log) > len(stored_log(state.repository)):
        signatures = stored_file(state.repository, SIGNATURES)
        is_longer = is_append_only(signatures, given_log.signatures)
        files = {
            LOG: given_log.log,
            SIGNATURES: given_log.signatures if is_longer else b"",
            **dict(given_log.timestamps),
        }
        with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
            for name in filter(files.get, files):
                write_atomic(Path(folder, name), files[name])
            with county_language(state.work):
                subject = _("Register publication {number}").format(number=given_log.log.count(b"\n"))
            message = f"{subject} {SKIP_CI}"
            commit_folder(state.repository, Path(folder), message, parent=tip_of(state.repository))
    open_work(state)
    # Without this file, the publishing script would treat the working clone as that of a new server.
    (state.work / ".git/cunwu-looked").write_bytes(b"")
    (state.repository / RESTORING).unlink(missing_ok=True)
