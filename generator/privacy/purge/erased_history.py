"""Detects purged commits and objects that reappear in a push or remain in a repository.

The ``records`` are purge records, each of which describes one rewrite; see ``purge_record``.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import commit_of, list_changes, reaches
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.run_git import git_lines, git_output, git_text
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.publication_log import PURGES
from generator.privacy.purge.purge_record import (
    ALLOWED,
    PurgeRecord,
    line_digests,
    read_purge_record,
    verify_record,
)
from generator.privacy.purge.replacements import Replacements, by_digest

# Files of git that quote commit messages, or point to commits that must be deleted.
_MESSAGE_FILES = (
    "COMMIT_EDITMSG",
    "MERGE_MSG",
    "SQUASH_MSG",
    "TAG_EDITMSG",
    "NOTES_EDITMSG",
    "EDIT_DESCRIPTION",
)
_POINTER_FILES = ("ORIG_HEAD", "FETCH_HEAD", "AUTO_MERGE", "description.old")
_SHORT = 7


def proved_records(repo_root: Path, commit: str, trusted: str) -> list[PurgeRecord]:
    """Return the purge records in ``commit`` that a key which is allowed in ``trusted`` has signed."""
    paths = git_lines(repo_root, "ls-tree", "--name-only", commit, "--", f"{PURGES}/")
    if not paths:
        return []
    records = []
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder, BlobReader(repo_root, most=None) as reader:
        allowed = Path(folder) / "allowed"
        allowed.write_bytes(reader.read(f"{trusted}:{ALLOWED}") or b"")
        copies = [Path(folder) / Path(path).name for path in paths if path.endswith((".json", ".json.sig"))]
        for copy in copies:
            copy.write_bytes(reader.read(f"{commit}:{PURGES}/{copy.name}") or b"")
        for copy in (copy for copy in copies if copy.suffix == ".json"):
            try:
                record = read_purge_record(copy)
            except SetupError:
                continue
            verdict = verify_record(copy, allowed)
            # What was erased stays erased when the key expires.
            if verdict.holds or (verdict.is_expired and commit == trusted):
                records.append(record)
    return records


def check_push(repo_root: Path, pushed: str) -> tuple[str, list[Finding]]:
    """Return the part of the range ``pushed`` that is new, and where it brings back what was erased.

    The commits that a purge rewrote are not new: another leak in them must not block the push of the purge.
    """
    old, _dots, new = pushed.rpartition("..")
    new = new or "HEAD"
    # A server's hook names its repository in the environment.
    repo_root = Path(git_output(repo_root, "rev-parse", "--absolute-git-dir", in_hook=True) or repo_root)
    # An id of zeros means a deleted branch, and git would read a leading hyphen as an option.
    if not new.strip("0") or new.startswith("-") or old.startswith("-"):
        return pushed, []
    has_base = bool(old.strip("0.") and commit_of(repo_root, old))
    if has_base and not reaches(repo_root, new, old):
        for record in proved_records(repo_root, new, old):
            if after := rewritten_commit(repo_root, record, old, new):
                old = after
                pushed = f"{after}..{new}"
                break
    records = proved_records(repo_root, "HEAD", "HEAD")
    if not records or not commit_of(repo_root, new):
        return pushed, []
    return pushed, list(_reintroduced(repo_root, records, [new, f"^{old if has_base else 'HEAD'}"]))


def rewritten_commit(repo_root: Path, record: PurgeRecord, commit: str, tip: str) -> str | None:
    """Return the commit in the history of ``tip`` into which the purge of ``record`` rewrote ``commit``."""
    replacements = Replacements([record])
    if not replacements.is_replaced(commit):
        return None
    return replacements.current(commit, by_digest(git_lines(repo_root, "rev-list", tip, "--")))


def _reintroduced(repo_root: Path, records: Sequence[PurgeRecord], revisions: list[str]) -> Iterator[Finding]:
    commits = git_lines(repo_root, "rev-list", *revisions, "--")
    purges = [(record, Replacements([record])) for record in records]
    for record, replacements in purges:
        if stale := next(filter(replacements.is_replaced, commits), None):
            yield Finding.of("push-erased", Place(PURGES), commit=stale[:_SHORT], day=record.day.isoformat())
            return
    with BlobReader(repo_root) as reader:
        for change in list_changes(repo_root, revisions):
            for record, replacements in purges:
                if not record.names(change.path):
                    continue
                digests = line_digests(reader.read(change.blob) or b"")
                erased = (number for number, digest in enumerate(digests, 1) if digest in record.lines)
                line = next(erased, None)
                if line is not None or replacements.is_erased(change.blob):
                    details = {"commit": change.commit[:_SHORT], "day": record.day.isoformat()}
                    yield Finding.of("push-erased", Place(change.path, line), **details)
                    break


def site_refs(repo_root: Path) -> list[str]:
    """Return the branches that hold a built site and no records; they are replaced, never rewritten."""
    refs = refs_below(repo_root, "refs/heads/", "refs/remotes/")
    with BlobReader(repo_root) as reader:
        return [
            ref
            for ref, commit in refs.items()
            if reader.read(f"{commit}:.nojekyll") is not None
            and reader.read(f"{commit}:{MANIFEST}") is not None
            and reader.read(f"{commit}:site_config/county.yaml") is None
        ]


def stored_objects(repo_root: Path) -> dict[str, str]:
    """Return the kind of every object that ``repo_root`` stores, reachable or not, by id."""
    listing = ("--batch-all-objects", "--unordered", "--buffer", "--batch-check=%(objectname) %(objecttype)")
    return dict(line.split() for line in git_text(repo_root, "cat-file", *listing).splitlines())


def stored_remains(repo_root: Path, records: Sequence[PurgeRecord]) -> set[str]:
    """Return the ids of the erased commits, files and tags that ``repo_root`` still stores."""
    return set(filter(Replacements(records).is_erased, stored_objects(repo_root)))


def stale_refs(repo_root: Path, remains: set[str]) -> list[str]:
    """Return the refs that still lead to one of the objects ``remains``."""
    return [
        ref
        for ref, name in refs_below(repo_root).items()
        if name in remains or not remains.isdisjoint(git_lines(repo_root, "rev-list", name, "--"))
    ]


def unseen_refs(repo_root: Path, records: Sequence[PurgeRecord], *prefixes: str) -> list[str]:
    """Return the refs below ``prefixes`` that predate a purge, and that no purge has searched."""
    replacements = Replacements(records)
    added_files = ("diff", "--name-only", "--diff-filter=A")
    return [
        ref
        for ref, tip in refs_below(repo_root, *prefixes).items()
        if not replacements.is_searched_by_any(tip)
        and git_output(repo_root, *added_files, tip, "HEAD", "--", PURGES)
    ]


def prune(repo_root: Path) -> None:
    """Delete the remains of an old history: reflogs, message files and unreachable objects.

    A failure of git is not reported, so the caller must check again.
    """
    folder = git_folder(repo_root)
    for name in (*_MESSAGE_FILES, *_POINTER_FILES):
        (folder / name).unlink(missing_ok=True)
    git_output(repo_root, "reflog", "expire", "--expire=now", "--expire-unreachable=now", "--all")
    git_output(repo_root, "-c", "gc.bigPackThreshold=0", "gc", "--quiet", "--prune=now")


def git_folder(repo_root: Path) -> Path:
    """Return the folder in which git keeps the repository around ``repo_root``."""
    return Path(git_output(repo_root, "rev-parse", "--absolute-git-dir") or repo_root)
