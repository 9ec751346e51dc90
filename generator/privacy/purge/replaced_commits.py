"""Keeps the ids of the commits that a purge replaced in a file outside the repository.

The host's support needs the ids, and so does a repeated check of the host. A purge record has only digests.
"""

from __future__ import annotations

import hashlib
import os
import tempfile
from collections.abc import Mapping
from pathlib import Path

from generator.core.git.run_git import git_lines, run_git
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError
from generator.privacy.purge.erased_history import prune, site_refs, stale_refs, stored_objects
from generator.privacy.purge.purge_record import PurgeRecord, list_records, read_purge_record
from generator.privacy.purge.replacements import Replacements, by_digest

# Marks a replaced commit without a replaced parent. Every other replaced commit descends from such a commit,
# so a host that has none of these has lost the whole old history.
_FIRST = "first-changed"
_PRIVATE = 0o600
_LIST_PREFIX = "cunwu-purge-"
_MAP_PREFIX = "cunwu-commit-map-"


def list_path(root: Path, record: Path) -> Path:
    """Return the file for the commits that ``record`` replaced; clones in one folder share that file."""
    digest = hashlib.sha256(record.read_bytes()).hexdigest()
    return _folder_outside(root) / f"{_LIST_PREFIX}{record.stem}-{digest[:8]}.txt"


def write_list(root: Path, record: Path, successors: Mapping[str, str | None]) -> Path:
    """Write the replaced commits, given with their current ids or None, and return the file's path."""
    parents = {}
    for line in git_lines(root, "rev-list", "--parents", "--all", "--"):
        commit, *its_parents = line.split()
        parents[commit] = its_parents
    rewritten = set(successors.values())
    first = []
    later = []
    for old, new in successors.items():
        if new is None or rewritten.isdisjoint(parents.get(new, ())):
            first.append(f"{old} {_FIRST}\n")
        else:
            later.append(f"{old}\n")
    path = list_path(root, record)
    write_atomic(path, "".join([*first, *later]).encode(), mode=_PRIVATE)
    return path


def write_commit_map(root: Path, id_list: Path) -> Path:
    """Write the commits of ``id_list`` as the lines "OLD NEW" that GitLab's cleanup reads; return the path.

    NEW is all zeros for a commit without a successor, as in the map that git-filter-repo writes.
    """
    replacements = Replacements(readable_records(root).values())
    present = by_digest(git_lines(root, "rev-list", "--all", "--"))
    lines = []
    for old, *_marks in _listed_words(id_list):
        new = replacements.current(old, present) or "0" * len(old)
        lines.append(f"{old} {new}\n")
    path = id_list.with_name(id_list.name.replace(_LIST_PREFIX, _MAP_PREFIX, 1))
    write_atomic(path, "".join(lines).encode(), mode=_PRIVATE)
    return path


def first_changed(path: Path) -> list[str]:
    """Return the earliest of the replaced commits in the file at ``path``."""
    return [words[0] for words in _listed_words(path) if words[1:] == [_FIRST]]


def _listed_words(path: Path) -> list[list[str]]:
    lines = path.read_text("utf-8-sig", "replace").splitlines()
    return [line.split() for line in lines if line.strip()]


def drop_fetched_again(root: Path) -> None:
    """Delete the old sites and unreachable commits that a fetch has brought back since their purge.

    A search would take them for a new leak, and a repeated command would then leave a second record.
    """
    listed = set()
    for record in list_records(root):
        path = list_path(root, record)
        if path.is_file():
            listed.update(first_changed(path))
    remains = listed.intersection(stored_objects(root))
    if not remains:
        return
    for ref in set(site_refs(root)).intersection(stale_refs(root, remains)):
        run_git(root, "update-ref", "--no-deref", "-d", ref)
    prune(root)


def published_ids(root: Path) -> dict[Path, dict[str, str | None]]:
    """Return, for each record that has plain ids, its replaced commits with their current ids or None."""
    records = readable_records(root)
    replacements = Replacements(records.values())
    present = by_digest(git_lines(root, "rev-list", "--all", "--"))
    published = {}
    for path, record in records.items():
        if not record.has_digests:
            published[path] = {old: replacements.current(old, present) for old in record.commits}
    return published


def readable_records(root: Path) -> dict[Path, PurgeRecord]:
    """Return the records below ``root`` in order; a damaged one must not stop a purge."""
    records = {}
    for path in list_records(root):
        try:
            records[path] = read_purge_record(path)
        except SetupError:
            continue
    return records


def _folder_outside(root: Path) -> Path:
    """Return the nearest writable folder above ``root`` that is in no repository, or the temporary folder."""
    for folder in root.resolve().parents:
        is_in_repository = any(os.path.lexists(above / ".git") for above in (folder, *folder.parents))
        if not is_in_repository and os.access(folder, os.W_OK):
            return folder
    return Path(tempfile.gettempdir())
