"""Finds the places that still cite a replaced id after a purge, because the purge could not edit them."""

from __future__ import annotations

from pathlib import Path

from generator.core.git.queries import list_changes
from generator.core.git.remote.remote_sync import refs_below
from generator.privacy.purge.cited_ids import CitedIds
from generator.privacy.purge.find_value import list_objects
from generator.privacy.purge.value_patterns import is_text

_SHORT = 7


def find_citations(root: Path, replaced: CitedIds) -> list[str]:
    """Return the paths, refs and abbreviated commits at ``root`` that cite a ``replaced`` object."""
    blobs = set()
    commits = []
    for object_id, kind, content in list_objects(root):
        if kind == b"blob":
            if is_text(content) and replaced.occur_in(content, is_message=False):
                blobs.add(object_id)
        elif kind != b"tree":
            message = content.partition(b"\n\n")[2]
            if replaced.occur_in(message, is_message=True):
                commits.append(object_id[:_SHORT])
    paths = set()
    for change in list_changes(root, ("--all",)):
        if change.blob in blobs or replaced.occur_in(_encoded(change.path), is_message=False):
            paths.add(change.path)
    refs = [ref for ref in refs_below(root) if replaced.occur_in(_encoded(ref), is_message=True)]
    return [*sorted(paths), *refs, *commits]


def _encoded(name: str) -> bytes:
    return name.encode("utf-8", "surrogateescape")
