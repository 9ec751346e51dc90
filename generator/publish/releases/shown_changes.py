"""Adds to a log entry which pages the release changes, and who changed them.

``LogEntry.shown`` holds, by village and data file, the changed properties of its page (state, totals,
digests), which each built village lists in shown.json. ``LogEntry.by`` holds the authors by path.
``Manifest.parts`` maps the path of each village's manifest to its root hash.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path

from generator.compare.versions.public_versions import record_of
from generator.core.config.county_config import CountyConfig
from generator.core.config.site_address import SERVED_AT
from generator.core.git.cat_file import BlobReader
from generator.core.git.proved_authors import UNKNOWN, Push, authors_by_path, joint_authors
from generator.core.git.run_git import git_output
from generator.core.values.publication_log import (
    SET_UP,
    SET_UP_PATHS,
    LogEntry,
    LogKind,
    record_changes,
    state_after,
)
from generator.core.values.shown_records import (
    NAME,
    VILLAGE,
    ShownChanges,
    ShownVillage,
    read_shown,
    shown_after,
)
from generator.publish.releases.stage_release import StagedRelease, manifest_in
from generator.publish.storage.release_folders import current_release
from generator.read.stems.standing_files import logged_path, spellings_of

# Configuration files that affect no logged page property, so their authors are not logged.
_NOT_RENDERED = (
    "site_config/people.yaml",
    "site_config/allowed_signers",
    "site_config/engine.lock",
    SERVED_AT,
)


def shown_path(manifest_name: str) -> str:
    """Return the path of the shown.json (page properties) beside the village manifest ``manifest_name``."""
    return f"{manifest_name.rpartition('/')[0]}/{NAME}"


def with_shown_changes(
    config: CountyConfig,
    staged: StagedRelease,
    entries: Sequence[LogEntry],
    entry: LogEntry,
    pushes: Sequence[Push],
) -> LogEntry:
    """Return the new log ``entry`` for ``staged`` with its changed page properties and its authors added."""
    served = current_release(staged.target)
    shown = _changes(staged, served, entries)
    former = manifest_in(served)
    old, new = (manifest.facts.get("commit", "") for manifest in (former, staged.manifest))
    authors = {} if entry.kind == LogKind.ROLLBACK else authors_by_path(config.root, old, new, pushes)
    by = {path: names for path, names in _by_record(config.root, authors).items() if path in entry.changes}
    if entry.kind != LogKind.ROLLBACK and old and entry.changes:
        by = _with_earlier_authors(config.root, (old, new), authors, entries, entry, pushes)
    if any(VILLAGE in records for records in shown.values()):
        config_paths = (
            path for path in authors if path.partition("/")[0] in SET_UP_PATHS and path not in _NOT_RENDERED
        )
        by[SET_UP] = joint_authors(authors[path] for path in config_paths)
    named = {
        path: ",".join(sorted(names, reverse=True)) for path, names in sorted(by.items()) if names - {UNKNOWN}
    }
    return replace(entry, shown=shown, by=named)


def _with_earlier_authors(
    root: Path,
    span: tuple[str, str],
    authors: Mapping[str, set[str]],
    entries: Sequence[LogEntry],
    entry: LogEntry,
    pushes: Sequence[Push],
) -> dict[str, set[str]]:
    """Return the authors of each changed record, including those of older, still unpublished commits.

    ``authors`` covers only ``span``, from the live site's commit to the new one. But a change may have begun
    under another file name, or before that range while the file had no page.
    """
    old, new = span
    logged = state_after(entries)
    by = _by_record(root, authors)
    touched = _spellings(root, authors)
    since = cache(lambda commit: _by_record(root, authors_by_path(root, commit, new, pushes)))
    gone = [path for path, digest in entry.changes.items() if digest is None]
    authors_of = {}
    added = []
    with BlobReader(root, most=None) as reader:
        for path in entry.changes:
            names = touched.get(path) or spellings_of(root, path) or [path]
            file = next((name for name in names[1:] if _digest_at(reader, old, name)), names[0])
            digest = _digest_at(reader, old, file)
            if digest is None:
                added.append(path)
            if digest == logged.get(path):
                authors_of[path] = by.get(path, set())
                continue
            earlier = _before_changes(root, old, file)
            start = next(
                (commit for commit in earlier if _digest_at(reader, commit, file) == logged.get(path)), ""
            )
            authors_of[path] = since(start).get(path) or joint_authors([by.get(path, ()), ()])
    for path in added:
        former = (authors_of[source] for source in gone if source != path and _may_be_renamed(source, path))
        authors_of[path] = joint_authors([authors_of[path], *former])
    return authors_of


def _spellings(root: Path, paths: Iterable[str]) -> dict[str, list[str]]:
    by_record: dict[str, list[str]] = {}
    for path in paths:
        by_record.setdefault(logged_path(root, path), []).append(path)
    return by_record


def _by_record(root: Path, authors: Mapping[str, set[str]]) -> dict[str, set[str]]:
    return {
        record: {name for path in paths for name in authors[path]}
        for record, paths in _spellings(root, authors).items()
    }


def _digest_at(reader: BlobReader, commit: str, path: str) -> str | None:
    content = reader.read(f"{commit}:./{path}")
    return None if content is None else hashlib.sha256(content).hexdigest()


def _before_changes(root: Path, commit: str, path: str) -> list[str]:
    """Return the commit before each change of ``path`` up to ``commit``, newest first."""
    command = ("log", "--first-parent", "--format=%P")
    parents = git_output(root, *command, commit, "--", f":(literal){path}")
    return [line.split()[0] for line in (parents or "").splitlines() if line]


def _may_be_renamed(old: str, new: str) -> bool:
    return record_of(old) == record_of(new) or old.rpartition("/")[0] == new.rpartition("/")[0]


def _changes(staged: StagedRelease, served: Path | None, entries: Sequence[LogEntry]) -> ShownChanges:
    old = manifest_in(served)
    new = staged.manifest
    trees = {tree.metadata.part: tree.files for tree in (*staged.fresh, *staged.known)}
    trees.update(staged.left_out)
    if (
        served is not None
        and entries
        and entries[-1].site == old.root
        and any(earlier.shown for earlier in entries)
    ):
        # The log is up to date with the live release, so only the villages whose files differ need to be
        # read.
        former = [
            _read(served, manifest_name)
            for manifest_name, root_hash in old.parts.items()
            if new.parts.get(manifest_name) != root_hash
        ]
        now = [
            _read(trees[manifest_name], manifest_name)
            for manifest_name, root_hash in new.parts.items()
            if old.parts.get(manifest_name) != root_hash
        ]
        if all(former) and all(now):
            return _between(_by_folder(former), _by_folder(now))
    now = [_read(trees[manifest_name], manifest_name) for manifest_name in new.parts]
    before = shown_after(earlier.shown for earlier in entries)
    after = _by_folder(now)
    # Villages built by older program versions have no shown.json. If there are any, do not log the records of
    # absent villages as removed.
    return _between(before if all(now) else {folder: before.get(folder, {}) for folder in after}, after)


def _between(before: Mapping[str, Mapping[str, str]], after: Mapping[str, Mapping[str, str]]) -> ShownChanges:
    changes = (
        (folder, record_changes(before.get(folder, {}), after.get(folder, {})))
        for folder in sorted({*before, *after})
    )
    return {folder: dict(sorted(records.items())) for folder, records in changes if records}


def _by_folder(villages: Iterable[ShownVillage | None]) -> dict[str, Mapping[str, str]]:
    return {village.folder: village.records for village in villages if village is not None}


def _read(site: Path, manifest_name: str) -> ShownVillage | None:
    try:
        return read_shown((site / shown_path(manifest_name)).read_bytes())
    except OSError:
        return None
