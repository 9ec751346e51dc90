"""Reads the versions that content/ had in a checkout of this project, without the sample's maintenance.

"Maintenance" is an edit to the sample's records that should not appear as a correction in the demo. Such an
edit is marked by adding its path to the maintenance list.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from generator.compare.versions.timeline import main_line
from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import Commit, FileChange, has_commits, list_commits
from generator.core.git.queries import list_files_at
from generator.core.git.run_git import git_text
from generator.core.git.trailers import NO_TRAILERS, Trailers
from generator.core.system.program_files import files_below
from generator.core.system.relative_paths import is_below

CONTENT = "content"
MAINTENANCE_LIST = "scripts/sample_maintenance.txt"
_FOLLOWED = (CONTENT, MAINTENANCE_LIST)


@dataclass(frozen=True, slots=True)
class Version:
    """All files of content/ and the maintenance list, after one commit or in the working folder.

    ``merged`` are the versions on the branch that a merge brought in, oldest first.
    """

    files: Mapping[str, bytes]
    trailers: Trailers = NO_TRAILERS
    merged: tuple[Version, ...] = ()


def checkout_versions(checkout: Path) -> list[Version]:
    """Return the versions along the checkout's first parents, oldest first, and then its working folder.

    A file that a version adds to the maintenance list has the same content in all earlier versions, so its
    maintenance is not a change. A source archive has only its working folder.
    """
    working = {name: path.read_bytes() for name, path in files_below(checkout, _FOLLOWED).items()}
    versions: list[Version] = []
    for version in (*_committed_versions(checkout), Version(working)):
        paths = _newly_listed(versions[-1], version) if versions else set()
        versions.append(version)
        if paths:
            versions = [_maintained(earlier, version.files, paths) for earlier in versions]
    return versions


def _committed_versions(checkout: Path) -> Iterator[Version]:
    if not (checkout / ".git").exists() or not has_commits(checkout):
        return
    first = _first_commit(checkout)
    with BlobReader(checkout, most=None) as reader:
        listed = (FileChange(name, blob) for name, blob in list_files_at(checkout, first, *_FOLLOWED))
        files = _after_changes({}, listed, reader)
        yield Version(files)
        for commit, merged_commits in main_line(list_commits(checkout, since=first)):
            after = _after_changes(files, commit.changes, reader)
            if after != files:
                merged = _branch_versions(files, reversed(merged_commits), reader)
                yield Version(after, commit.trailers, tuple(merged))
            files = after


def _first_commit(checkout: Path) -> str:
    """Return the commit that added the maintenance list; in a shallow clone, that may be its oldest commit.

    The list's first line names all of content/, so older commits need not be read.
    """
    options = ("--first-parent", "--diff-filter=A", "--max-count=1", "--no-patch", "--format=%H")
    added = git_text(checkout, "log", *options, "--", MAINTENANCE_LIST)
    return added or "HEAD"


def _branch_versions(
    files: Mapping[str, bytes], commits: Iterable[Commit], reader: BlobReader
) -> Iterator[Version]:
    for commit in commits:
        # Where a shallow clone cuts a branch off, the oldest commit seems to have written every file.
        if commit.parents:
            files = _after_changes(files, commit.changes, reader)
            yield Version(files, commit.trailers)


def _after_changes(
    files: Mapping[str, bytes], changes: Iterable[FileChange], reader: BlobReader
) -> dict[str, bytes]:
    after = dict(files)
    for change in changes:
        after.pop(change.former or change.path, None)
        if not change.blob or not is_below(change.path, _FOLLOWED):
            continue
        content = reader.read(change.blob)
        if content is not None:
            after[change.path] = content
    return after


def _newly_listed(before: Version, after: Version) -> set[str]:
    """Return the paths that the maintenance list names more often than before."""
    return set(_listed_paths(after) - _listed_paths(before))


def _listed_paths(version: Version) -> Counter[str]:
    text = version.files.get(MAINTENANCE_LIST, b"").decode("utf-8", "replace")
    paths = (line.partition("#")[0].strip().removesuffix("/") for line in text.splitlines())
    return Counter(path for path in paths if path)


def _maintained(version: Version, current: Mapping[str, bytes], paths: set[str]) -> Version:
    """Return ``version`` with the ``current`` files at ``paths`` in the place of its own."""
    files = {name: content for name, content in version.files.items() if not is_below(name, paths)}
    files |= {name: content for name, content in current.items() if is_below(name, paths)}
    merged = tuple(_maintained(merged_version, current, paths) for merged_version in version.merged)
    return replace(version, files=files, merged=merged)
