"""Searches all objects of a repository, and git's own files, for leaked values.

A "packed" file is a binary one, such as a workbook, a PDF or an image.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from generator.core.git.cat_file import next_object
from generator.core.git.queries import AddedBlob, list_all_blobs, list_changes
from generator.core.git.run_git import git_lines, git_output, start_git
from generator.core.system.relative_paths import is_below
from generator.core.values.publication_log import PURGES, is_log_file
from generator.privacy.purge.erased_history import site_refs
from generator.privacy.purge.value_patterns import ValuePatterns, is_text

# Yields the texts packed into a file (a workbook, a PDF, an image), None for a part that cannot be read.
ExtractTexts = Callable[[str, bytes], Iterator[str | None]]
_SHORT = 7


@dataclass(frozen=True, slots=True)
class SearchResult:
    """Where the values occur. No field repeats a value."""

    # The text files that hold a value, each with the commits that wrote it there. These can be edited.
    texts: Mapping[str, tuple[str, ...]]
    # The same for packed files, which must be removed.
    packed: Mapping[str, tuple[str, ...]]
    # The files whose removal was requested, with their commits.
    files: Mapping[str, tuple[str, ...]]
    # The requested files that never existed.
    missing: tuple[str, ...]
    # The paths that contain a value.
    names: tuple[str, ...]
    # The short ids of the commits and tags that contain a value.
    messages: tuple[str, ...]
    # The number of unreachable objects that contain a value.
    loose: int
    # Git's own files that contain a value, such as the reflog.
    notes: tuple[str, ...]
    # The packed files that have an unreadable part.
    unread: tuple[str, ...]
    # The other paths that have the same content as one of ``files``.
    shared: tuple[str, ...]
    # The blob ids of the ``files`` that are not shared.
    gone: frozenset[str]
    # The blob ids of ``texts``.
    edited: frozenset[str] = frozenset()
    # The log and the earlier purge records, if they hold a value.
    chained: tuple[str, ...] = ()
    # The blob ids of all versions of the log and of the purge records. Hashes and signatures prove these
    # files, so they are never edited.
    spared: frozenset[str] = frozenset()

    @property
    def is_empty(self) -> bool:
        """Return whether there is nothing to remove."""
        places = (self.texts, self.packed, self.files, self.names, self.messages, self.notes, self.chained)
        return not any(places) and not self.loose

    @property
    def is_purgeable(self) -> bool:
        """Return whether a purge would change anything.

        A value in the log is also in every copy of the log, such as the one on a built site's branch.
        Matches outside the history therefore count only if the log and the purge records are clean.
        """
        if self.texts or self.packed or self.files or self.names or self.messages:
            return True
        return bool(self.loose or self.notes) and not self.chained

    @property
    def commits(self) -> frozenset[str]:
        """Return the commits, abbreviated, that wrote a value or a file to be dropped."""
        written = (*self.texts.values(), *self.packed.values(), *self.files.values())
        return frozenset((*self.messages, *(commit for commits in written for commit in commits)))


def find_values(
    root: Path, patterns: ValuePatterns, files: tuple[str, ...], extract_texts: ExtractTexts
) -> SearchResult:
    """Return where the values, and the paths ``files``, occur in the repository at ``root``."""
    everything = (*(f"--exclude={ref}" for ref in site_refs(root)), "--all")
    reachable = frozenset(git_lines(root, "rev-list", "--objects", *everything, "--no-object-names"))
    changes = list_changes(root, everything)
    uncommitted = reachable - {change.blob for change in changes}
    changes += [AddedBlob("", blob, path) for blob, path in list_all_blobs(root) if blob in uncommitted]
    paths: dict[str, set[str]] = {}
    for change in changes:
        paths.setdefault(change.blob, set()).add(change.path)
    matches = _search(root, patterns, paths, extract_texts)
    staying = [change for change in changes if not is_below(change.path, files)]
    leaving = [change for change in changes if is_below(change.path, files)]
    shared = {change.blob for change in leaving} & {change.blob for change in staying}
    prefix = git_output(root, "rev-parse", "--show-prefix") or ""
    chained = [change for change in staying if _is_chained(change.path.removeprefix(prefix))]
    spared = frozenset(change.blob for change in chained)
    edited = frozenset(change.blob for change in staying if change.blob in matches.texts) - spared
    redact = patterns.removed_from_text

    def staying_paths(blobs: set[str]) -> tuple[str, ...]:
        return tuple(sorted({redact(change.path) for change in staying if change.blob in blobs}))

    missing = []
    for file in files:
        if not any(is_below(change.path, (file,)) for change in leaving):
            missing.append(redact(file))
    names = {redact(change.path) for change in staying if patterns.occur_in_text(change.path)}
    chained_paths = {change.path for change in chained if change.blob in matches.texts}
    return SearchResult(
        texts=_by_path(staying, edited, redact),
        packed=_by_path(staying, matches.packed, redact),
        files=_by_path(leaving, frozenset(paths), redact),
        missing=tuple(missing),
        names=tuple(sorted(names)),
        messages=tuple(sorted(oid[:_SHORT] for oid in matches.messages & reachable)),
        loose=len((matches.messages | matches.texts | matches.packed | matches.trees) - reachable),
        notes=tuple(_git_files_with_value(root, patterns)),
        unread=staying_paths(matches.unread),
        shared=staying_paths(shared),
        gone=frozenset(change.blob for change in leaving) - shared,
        edited=edited,
        chained=tuple(sorted(chained_paths)),
        spared=spared,
    )


def _is_chained(path: str) -> bool:
    # The publication log and the purge records, which a purge may not edit.
    return is_log_file(path) or is_below(path, (PURGES,))


@dataclass(slots=True)
class _MatchingObjects:
    texts: set[str] = field(default_factory=set)
    packed: set[str] = field(default_factory=set)
    unread: set[str] = field(default_factory=set)
    messages: set[str] = field(default_factory=set)
    trees: set[str] = field(default_factory=set)


def _search(
    root: Path, patterns: ValuePatterns, paths: Mapping[str, set[str]], extract_texts: ExtractTexts
) -> _MatchingObjects:
    matches = _MatchingObjects()
    if not patterns.values:
        return matches
    for oid, kind, content in list_objects(root):
        if kind != b"blob":
            if patterns.occur_in(content):
                (matches.trees if kind == b"tree" else matches.messages).add(oid)
        elif is_text(content):
            if patterns.occur_in(content):
                matches.texts.add(oid)
        else:
            _search_packed(oid, content, patterns, sorted(paths.get(oid, {""})), extract_texts, matches)
    return matches


def _search_packed(
    oid: str,
    content: bytes,
    patterns: ValuePatterns,
    names: list[str],
    extract_texts: ExtractTexts,
    matches: _MatchingObjects,
) -> None:
    if patterns.occur_in(content):
        matches.packed.add(oid)
    for text in extract_texts(names[0], content):
        if text is None:
            matches.unread.add(oid)
        elif oid not in matches.packed and patterns.occur_in_text(text):
            matches.packed.add(oid)


def list_objects(root: Path) -> Iterator[tuple[str, bytes, bytes]]:
    """Yield id, kind and bytes of every object that the repository stores, reachable or not."""
    with start_git(root, "cat-file", "--batch", "--batch-all-objects", "--unordered", "--buffer") as process:
        assert process.stdout is not None
        while git_object := next_object(process.stdout):
            yield git_object


def _by_path(
    changes: list[AddedBlob], blobs: set[str] | frozenset[str], redact: Callable[[str], str]
) -> dict[str, tuple[str, ...]]:
    commits: dict[str, dict[str, None]] = {}
    for change in changes:
        if change.blob in blobs:
            ids = commits.setdefault(redact(change.path), {})
            if change.commit:
                ids[change.commit[:_SHORT]] = None
    return {path: tuple(ids) for path, ids in sorted(commits.items())}


def _git_files_with_value(root: Path, patterns: ValuePatterns) -> Iterator[str]:
    """Yield git's own files, other than its objects, that hold a value: logs, messages, the index."""
    folder = Path(git_output(root, "rev-parse", "--absolute-git-dir") or root)
    objects = folder / "objects"
    for path in sorted(folder.rglob("*")):
        if path.is_file() and not path.is_relative_to(objects) and patterns.occur_in(path.read_bytes()):
            yield patterns.removed_from_text(path.relative_to(folder).as_posix())
