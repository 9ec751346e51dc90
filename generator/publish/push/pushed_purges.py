"""Finds and verifies the signed purge records with which a push justifies a rewritten history."""

from __future__ import annotations

import tempfile
from collections.abc import Sequence
from pathlib import Path

from generator.core.git.repository import Repository
from generator.core.git.run_git import git_lines
from generator.core.git.ssh_signatures import Verdict
from generator.core.language import _
from generator.core.values.publication_log import PURGES
from generator.privacy.purge.erased_history import rewritten_commit
from generator.privacy.purge.purge_record import PurgeRecord, is_named, read_purge_record, verify_record
from generator.publish.push.review_signatures import SIGNERS


def new_purges(repository: Repository, before: str, tip: str, prefix: str) -> list[str]:
    """Return the paths of the purge records that ``tip`` holds and ``before`` does not."""
    command = ("diff-tree", "-r", "--name-only", "--no-renames", "--diff-filter=A")
    added = git_lines(repository.repo_root, *command, before, tip, "--", f"{prefix}{PURGES}/")
    return sorted(path for path in added if path.endswith(".json"))


def after_purge(
    repository: Repository, before: str, tip: str, prefix: str, purges: Sequence[str]
) -> tuple[str, str]:
    """Return the commit into which a signed purge rewrote ``before``, or "" and the reason.

    Only keys that were allowed before the purge count, and only files named in its record may differ.
    """
    allowed = repository.read([f"{before}:{prefix}{SIGNERS}"])[0]
    problem = ""
    for path in reversed(purges):
        record, verdict = _read_purge(repository, tip, path, allowed)
        after = rewritten_commit(repository.repo_root, record, before, tip)
        if not verdict.holds:
            problem = verdict.problem
        elif after is None:
            problem = _("The record does not name the commit that preceded this rewrite")
        else:
            named = {*record.paths, *record.removed}
            unlisted = [name for name in repository.changes(before, after) if not _is_named(name, named)]
            if not unlisted:
                return after, ""
            problem = _("{path} is not among the files the record lists, yet it changed").format(
                path=unlisted[0]
            )
    return "", problem


def _read_purge(
    repository: Repository, tip: str, path: str, allowed: bytes | None
) -> tuple[PurgeRecord, Verdict]:
    """Return the purge record at ``path`` in ``tip``, and whether one of the ``allowed`` keys signed it."""
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        record_path = Path(folder) / PURGES / Path(path).name
        record_path.parent.mkdir()
        signers = Path(folder) / "allowed_signers"
        signers.write_bytes(allowed or b"")
        files = (record_path, record_path.with_name(f"{record_path.name}.sig"))
        contents = repository.read([f"{tip}:{path}", f"{tip}:{path}.sig"])
        for file, content in zip(files, contents, strict=True):
            if content is not None:
                file.write_bytes(content)
        return read_purge_record(record_path), verify_record(record_path, signers)


def why_purge_is_unproved(repository: Repository, tip: str, prefix: str, purges: Sequence[str]) -> str:
    """Return why one of the records ``purges`` proves nothing in a county that lists signers, or ""."""
    allowed = repository.read([f"{tip}:{prefix}{SIGNERS}"])[0] if purges else None
    verdicts = (_read_purge(repository, tip, path, allowed)[1] for path in purges if allowed is not None)
    return next((verdict.problem for verdict in verdicts if not verdict.holds), "")


def _is_named(path: str, named: set[str]) -> bool:
    return any(is_named(path, name) for name in named)
