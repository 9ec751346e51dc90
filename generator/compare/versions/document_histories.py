"""Gives the committed versions of freely named documents the paths under which they are published."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, partial
from pathlib import Path

from generator.compare.versions.timeline import FileVersion, Timeline
from generator.read.folders.stored_files import is_named_freely, record_key
from generator.read.stems.standing_files import logged_path


def with_document_stems(timeline: Timeline, root: Path) -> Timeline:
    """Return ``timeline`` with one history for each document, whose versions are named by its stem.

    The history stays under the real path of the document's file.
    """
    paths = {version.path for chain in timeline.by_path.values() for version in chain}
    if not any(map(is_named_freely, paths)):
        return timeline
    logged = cache(partial(logged_path, root))
    chains = dict(timeline.by_path)
    files: dict[str, list[str]] = {}
    for path, chain in timeline.by_path.items():
        if any(is_named_freely(version.path) for version in chain):
            chains[path] = tuple(replace(version, path=logged(version.path)) for version in chain)
        if chain:
            files.setdefault(record_key(chains[path][-1].path), []).append(path)
    for names in files.values():
        if any(map(is_named_freely, names)):
            _join_renamed(chains, names)
    return timeline._replace(by_path=chains)


def _join_renamed(chains: dict[str, tuple[FileVersion, ...]], paths: list[str]) -> None:
    """Join the histories of one document's files. Git detects no rename if a file was also rewritten."""
    paths.sort(key=lambda path: (bool(chains[path][-1].blob), chains[path][-1].commit.position))
    *earlier, last = paths
    for path in reversed(earlier):
        if not chains[path][-1].blob and chains[path][-1].commit.position <= chains[last][0].commit.position:
            chains[last] = (*chains.pop(path)[:-1], *chains[last])
