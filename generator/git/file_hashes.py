"""Computes the SHA-256 of every committed version of each file below a folder."""

from __future__ import annotations

import hashlib
from collections.abc import Container, Iterable
from pathlib import Path

from generator.git.cat_file import BlobReader
from generator.git.git_log import has_commits, list_commits
from generator.git.run_git import git_output


def contents_by_path(
    folder: Path, shown: str, only: Container[str] | None = None
) -> dict[str, frozenset[str]]:
    """Return by path the hashes of all versions that the history of HEAD holds; {} where there is none.

    ``shown`` is the display path of ``folder``; ``only`` restricts the paths that are read. Blobs that the
    clone lacks, or that exceed 32 MB, are left out.
    """
    if not has_commits(folder):
        return {}
    prefix = git_output(folder, "rev-parse", "--show-prefix") or ""
    blobs: dict[str, set[str]] = {}
    for commit in list_commits(folder):
        for change in commit.changes:
            path = f"{shown}/{change.path.removeprefix(prefix)}"
            if change.blob and change.path.startswith(prefix) and (only is None or path in only):
                blobs.setdefault(change.blob, set()).add(path)
    digests_by_path: dict[str, set[str]] = {}
    with BlobReader(folder) as reader:
        for paths, content in zip(blobs.values(), reader.read_all(blobs), strict=True):
            if content is not None:
                digest = hashlib.sha256(content).hexdigest()
                for path in paths:
                    digests_by_path.setdefault(path, set()).add(digest)
    return {path: frozenset(digests) for path, digests in digests_by_path.items()}


def logged_contents(root: Path, content: Path, logged: Iterable[str]) -> dict[str, frozenset[str]]:
    """Return ``contents_by_path`` of ``content``, and of ``logged`` paths in a former folder."""
    shown = content.relative_to(root).as_posix()
    moved = {f"/{path}" for path in logged if not path.startswith(f"{shown}/")}
    former = contents_by_path(root, "", moved) if moved else {}
    return contents_by_path(content, shown) | {path[1:]: digests for path, digests in former.items()}
