"""Computes the SHA-256 of every committed version of each file below a folder."""

from __future__ import annotations

import hashlib
from collections.abc import Container, Iterable, Iterator
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import NamesOf
from generator.core.git.git_log import FileChange, has_commits, stream_commits
from generator.core.git.run_git import git_output


def contents_by_path(
    folder: Path, display_path: str, only: Container[str] | None = None, names_of: NamesOf | None = None
) -> dict[str, frozenset[str]]:
    """Return by path the hashes of all versions that the history of HEAD holds; {} where there is none.

    ``display_path`` is the display path of ``folder``; ``only`` restricts the paths that are read. Blobs that
    the clone lacks are left out. A version also counts for the ``names_of`` its path.
    """
    digests: dict[str, set[str]] = {}
    for path, digest in _versions(folder, display_path, only, names_of):
        digests.setdefault(path, set()).add(digest)
    return {path: frozenset(versions) for path, versions in digests.items()}


class CommittedVersions:
    """The set of all committed versions of the files in ``content``. An empty set is false.

    It also covers the ``logged`` paths that were in a former folder of ``root``. A city has hundreds of
    thousands of versions, so each is stored as 16 bytes of a digest, in one of 256 byte arrays.
    """

    def __init__(
        self, root: Path, content: Path, logged: Iterable[str], names_of: NamesOf | None = None
    ) -> None:
        display_path = content.relative_to(root).as_posix()
        moved = {f"/{path}" for path in logged if not path.startswith(f"{display_path}/")}
        self._buckets: dict[int, bytearray] = {}
        for path, digest in _versions(content, display_path, None, names_of):
            self._add(path, digest)
        if not moved:
            return
        for path, digest in _versions(root, "", moved, names_of):
            self._add(path[1:], digest)

    def __bool__(self) -> bool:
        return bool(self._buckets)

    def holds(self, path: str, digest: str) -> bool:
        """Return whether the file ``path`` was ever committed with this SHA-256."""
        bucket, key = _key(path, digest)
        return key in self._buckets.get(bucket, b"")

    def _add(self, path: str, digest: str) -> None:
        bucket, key = _key(path, digest)
        self._buckets.setdefault(bucket, bytearray()).extend(key)


def _key(path: str, digest: str) -> tuple[int, bytes]:
    hashed = hashlib.sha256(f"{digest}{path}".encode("utf-8", "surrogatepass")).digest()
    return hashed[-1], hashed[:16]


def _versions(
    folder: Path, display_path: str, only: Container[str] | None, names_of: NamesOf | None
) -> Iterator[tuple[str, str]]:
    """Yield path and SHA-256 of each version that ``contents_by_path`` returns, some of them repeatedly."""
    if not has_commits(folder):
        return
    prefix = git_output(folder, "rev-parse", "--show-prefix") or ""
    with BlobReader(folder) as reader:
        for change in stream_commits(folder):
            if not isinstance(change, FileChange) or not change.blob or not change.path.startswith(prefix):
                continue
            path = f"{display_path}/{change.path.removeprefix(prefix)}"
            other_names = names_of(path) if names_of else ()
            for name in dict.fromkeys((path, *other_names)):
                if only is not None and name not in only:
                    continue
                if digest := reader.sha256(change.blob):
                    yield name, digest
