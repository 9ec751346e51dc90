"""The clone from which a server or a pipeline publishes."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.core.git.queries import reaches
from generator.core.git.remote.receipt_refs import CHANGED_RECEIPTS
from generator.core.git.remote.remote_sync import with_prompts
from generator.core.git.run_git import git_output, git_text, run_git, try_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import owner_of, would_leave_root_files
from generator.core.values.finding import HaltError
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import SET_UP_PATHS
from generator.publish.storage.release_folders import CURRENT

_RESTORING = "cunwu-restoring"  # see backups/backup_state.py
# The name of the note that holds a date and the commit up to which everything was examined on that date.
_LOOKED = "cunwu-looked"
_SET_UP = (*SET_UP_PATHS, "ci")


def require_own(folder: Path) -> None:
    """Raise HaltError if this user cannot write in ``folder``, or would leave files that its owner cannot."""
    owner = owner_of(folder) if folder.is_dir() else None
    if owner is None or owner.uid == os.geteuid():
        return
    if would_leave_root_files(folder) or not os.access(folder, os.W_OK):
        raise HaltError(
            _("{folder} belongs to the user {owner}: run this as that user").format(
                folder=folder, owner=owner.name
            )
        )


class WorkClone(NamedTuple):
    """The county at ``root``, with its git folder ``store`` and the address of its ``origin``, or "".

    Notes are stored in ``store`` and not in a cache, so that tampering with a cache cannot skip a check.
    """

    root: Path
    store: Path
    origin: str
    is_shallow: bool = False

    @classmethod
    def at(cls, root: Path) -> WorkClone:
        """Return the clone at ``root``; raises SetupError if there is none."""
        if not (root / "site_config/county.yaml").is_file() and not (root / LOG).is_file():
            raise HaltError(_("This is not a county's repository (no site_config/county.yaml)"))
        output = git_output(root, "rev-parse", "--is-shallow-repository", "--absolute-git-dir")
        if output is None:
            raise HaltError(_("There is no history here: install git, and run this in a clone"))
        shallow, store = output.split("\n", 1)
        return cls(
            root, Path(store), git_output(root, "config", "remote.origin.url") or "", shallow == "true"
        )

    def fetch_history(self) -> None:
        """Fetch the commits that a code host left out: corrections need all of them."""
        if self.is_shallow:
            run_git(self.root, "fetch", "--quiet", "--unshallow", extra=with_prompts())

    def refresh_index(self) -> None:
        """Let git note once that the files of a fresh checkout are unchanged.

        Git distrusts the times of files that are as new as its index, so each later command would hash them.
        """
        try_git(self.root, "update-index", "-q", "--refresh")

    def reset_to(self, branch: str) -> None:
        """Move to the newest commit: a job that waited or runs again has an older log, or purged data."""
        run_git(self.root, "fetch", "--quiet", "origin", f"+refs/heads/{branch}:refs/remotes/origin/{branch}")
        if not reaches(self.root, "HEAD", "FETCH_HEAD"):
            run_git(self.root, "reset", "--quiet", "--hard", "FETCH_HEAD")

    def fast_forward(self, branch: str) -> None:
        """Move to the newest commit if that loses no local work."""
        try_git(self.root, "pull", "--quiet", "--ff-only", "origin", branch, extra=with_prompts())

    def require_restored(self) -> None:
        """Raise HaltError on a new server that may lack log entries which the old server published."""
        if (self.root / self.origin / _RESTORING).exists():
            raise HaltError(_("The restore is not finished: the administrator must run cunwu restore again"))
        log = self.root / LOG
        if log.is_file() and log.stat().st_size and not (self.store / _LOOKED).is_file():
            problem = _(
                "This county has published elsewhere, so the log here may not be the newest. "
                "The administrator must run cunwu restore {server} and give it the newest log"
            )
            raise HaltError(problem.format(server=self.origin))

    def restore_log(self, target: Path) -> Iterator[str]:
        """Copy back the served log files that were deleted, cut or changed here, and yield their names."""
        for name in (LOG, SIGNATURES):
            served = target / CURRENT / name
            if served.is_file() and self._is_replaced_by(self.root / name, content := served.read_bytes()):
                write_atomic(self.root / name, content)
                yield name

    def _is_replaced_by(self, file: Path, served: bytes) -> bool:
        """Return whether ``served`` continues ``file``, or is what was committed before an edit."""
        present = file.read_bytes() if file.is_file() else b""
        if present.startswith(served) or not served.endswith(b"\n"):
            return False
        if served.startswith(present):
            return True
        blob = git_text(self.root, "hash-object", "--no-filters", "--stdin", content=served)
        return present.count(b"\n") <= served.count(b"\n") and self._agrees("cat-file", "-e", blob)

    def examined_commit(self, day: date) -> str:
        """Return the commit up to which all was examined on ``day`` under the present settings, or ""."""
        noted, _space, commit = self.note(_LOOKED).partition(" ")
        holds = noted == day.isoformat() and (self.root / LOG).is_file()
        return commit if holds and self.continues(commit) else ""

    def continues(self, commit: str) -> bool:
        """Return whether the history has only grown since ``commit``, under the same settings."""
        # True if ``commit`` is HEAD or one of its ancestors.
        is_behind = reaches(self.root, "HEAD", commit)
        return is_behind and self._agrees("diff", "--quiet", commit, "HEAD", "--", *_SET_UP)

    def note_examined(self, day: date) -> None:
        """Note that all up to the present commit was examined on ``day``."""
        self.write_note(_LOOKED, f"{day} {git_text(self.root, 'rev-parse', 'HEAD')}")

    def names_new_receipts(self, since: str) -> bool:
        """Return whether a row with a receipt has changed after the commit ``since``."""
        return bool(run_git(self.root, "diff", "--name-only", since, "HEAD", *CHANGED_RECEIPTS))

    def note(self, name: str) -> str:
        """Return what an earlier publication noted under ``name``, or ""."""
        path = self.store / name
        return path.read_text("utf-8", "replace").strip() if path.is_file() else ""

    def write_note(self, name: str, text: str) -> None:
        """Record finished work. If the disk is full, the note is lost and the work is repeated later."""
        with suppress(OSError):
            write_atomic(self.store / name, f"{text}\n".encode())

    def _agrees(self, *arguments: str) -> bool:
        return try_git(self.root, *arguments).returncode == 0
