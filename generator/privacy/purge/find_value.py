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
    """Where the values occur; no field repeats a value.

    ``texts`` and ``packed`` map paths to the commits that wrote a value there: a text can be
    edited, a packed file must be removed. ``files`` are the files requested for removal, with their
    commits, and ``missing`` those that never existed. ``names`` are paths that contain a value.
    ``loose`` counts unreachable objects, and ``notes`` are git's own files. ``unread`` are packed
    files with an unreadable part. ``shared`` are other paths with the same content as ``files``;
    ``gone`` are the blob ids of ``files`` that are not shared. ``edited`` are the blob ids of ``texts``.
    ``chained`` are the log and earlier purge records where they hold a value. ``spared`` are the blob ids of
    all versions of the log and those records: hashes and signatures prove them, so they are never edited.
    """

    texts: Mapping[str, tuple[str, ...]]
    packed: Mapping[str, tuple[str, ...]]
    files: Mapping[str, tuple[str, ...]]
    missing: tuple[str, ...]
    names: tuple[str, ...]
    messages: tuple[str, ...]
    loose: int
    notes: tuple[str, ...]
    unread: tuple[str, ...]
    shared: tuple[str, ...]
    gone: frozenset[str]
    edited: frozenset[str] = frozenset()
    chained: tuple[str, ...] = ()
    spared: frozenset[str] = frozenset()

    @property
    def is_empty(self) -> bool:
        """Return whether there is nothing to remove."""
        return not (
            *(self.texts or self.packed or self.files or ()),
            *(*self.names, *self.messages, *self.notes, *self.chained),
            *range(self.loose),
        )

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
    changes += [
        AddedBlob("", blob, path, False) for blob, path in list_all_blobs(root) if blob in uncommitted
    ]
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
    return SearchResult(
        texts=_by_path(staying, edited, redact),
        packed=_by_path(staying, matches.packed, redact),
        files=_by_path(leaving, frozenset(paths), redact),
        missing=tuple(redact(f) for f in files if not any(is_below(c.path, (f,)) for c in leaving)),
        names=tuple(sorted({redact(c.path) for c in staying if patterns.occur_in_text(c.path)})),
        messages=tuple(sorted(oid[:_SHORT] for oid in matches.messages & reachable)),
        loose=len((matches.messages | matches.texts | matches.packed | matches.trees) - reachable),
        notes=tuple(_git_files_with_value(root, patterns)),
        unread=tuple(sorted({redact(change.path) for change in staying if change.blob in matches.unread})),
        shared=tuple(sorted({redact(change.path) for change in staying if change.blob in shared})),
        gone=frozenset(change.blob for change in leaving) - shared,
        edited=edited,
        chained=tuple(sorted({change.path for change in chained if change.blob in matches.texts})),
        spared=spared,
    )


def _is_chained(path: str) -> bool:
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
