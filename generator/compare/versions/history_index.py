"""Groups one pass over ``git log`` by village, and assembles file versions on demand."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from struct import Struct
from typing import Any, TypeVar

from generator.compare.versions.timeline import (
    NO_TIMELINE,
    FileVersion,
    Timeline,
    add_version,
    join_spellings,
    main_line,
    move_village,
    passed_by,
    resume_period,
    source_of,
    with_book_renames,
)
from generator.core.git.git_log import (
    Commit,
    FileChange,
    GitLogItem,
    has_commits,
    is_shallow,
    list_commits,
)
from generator.core.git.queries import LastCommit
from generator.core.git.run_git import git_output
from generator.read.folders.stored_files import book_key, record_key

# A packed change: its position in the log, its commit, similarity, and lengths of blob, path and former path.
_HEAD = Struct("<IIBBHH")
# Marks a packed path that is not below the prefix. No path from git starts with a slash.
_OUTSIDE = "/"
_VILLAGE_FILE = "/village.yaml"
# A change's position in the log, the index of its commit, and the change.
Entry = tuple[int, int, FileChange]
# By path, a file's "chain": its versions, oldest first.
Chains = dict[str, tuple[FileVersion, ...]]
T = TypeVar("T")
# One folder's history: the last commit of each file, and all versions.
Gathered = tuple[dict[str, LastCommit], Chains]


class HistoryIndex:
    """The changes in the log ``log`` (newest first) to the files below ``prefix``, by folder.

    Changes stay packed, since only one of thousands of villages is needed at a time. Folders between which
    files were moved are assembled together. A folder is two levels deep unless ``folders`` names a shorter
    one. Paths are returned below ``display_path``, commit ids with ``length`` digits. Where the log holds
    only new commits, ``earlier`` returns a folder's versions before them, and ``first_day`` and
    ``earlier_count`` are the ``last_day`` and the ``count`` of the earlier commits.
    """

    def __init__(
        self,
        log: Iterable[GitLogItem],
        folders: Iterable[str],
        *,
        prefix: str,
        display_path: str,
        length: int,
        earlier: Callable[[str], Gathered] | None = None,
        first_day: date = date.min,
        earlier_count: int = 0,
    ) -> None:
        self._earlier = earlier
        self._first_day = first_day
        self._folders = frozenset(folders)
        self._prefix = prefix
        self._length = length
        self._base = f"{display_path}/" if display_path else ""
        self._commits: list[Commit] = []
        self._entries: dict[str, bytearray] = {}
        self._joined: dict[str, frozenset[str]] = {}
        self._pack(log)
        self.count = earlier_count + len(self._commits)
        self._number_commits()
        self._since, self._merged_by = self._main_line_days()
        self._last_assembled: tuple[frozenset[str], dict[str, Gathered]] = frozenset(), {}

    def of(self, folder: str) -> Gathered:
        """Return two mappings by path for the files of ``folder``: the last commit, and all versions."""
        together = self._joined.get(folder, frozenset((folder,)))
        if self._last_assembled[0] != together:
            self._last_assembled = together, self._assemble(together)
        return self._last_assembled[1].get(folder, ({}, {}))

    @property
    def folders(self) -> list[str]:
        """Return the folders that the commits touch; folders between which files moved are adjacent."""
        touched = {*self._entries, *self._joined} - {""}
        return sorted(touched, key=lambda folder: min(self._joined.get(folder, (folder,))))

    @property
    def last_day(self) -> date:
        """Return the latest date of any commit in the first-parent history."""
        return max(self._since.values(), default=self._first_day)

    def continues(self, commit: str) -> bool:
        """Return whether the indexed commits directly follow ``commit``, and move no file between folders."""
        return not self._joined and self._commits[max(self._since)].parents[:1] == (commit,)

    def all_versions(self) -> Chains:
        """Return all versions of every file, in order of path."""
        by_folder: Chains = {}
        for folder in self.folders:
            by_folder |= self.of(folder)[1]
        return dict(sorted(by_folder.items()))

    def _pack(self, log: Iterable[GitLogItem]) -> None:
        shared: dict[Any, Any] = {}
        for number, entry in enumerate(log):
            if isinstance(entry, Commit):
                self._commits.append(_interned(entry, shared))
                continue
            folder = self._folder(entry.path)
            if entry.former:
                self._join(folder, self._folder(entry.former))
            path = self._encode_path(entry.path)
            former = self._encode_path(entry.former)
            blob = bytes.fromhex(entry.blob)
            index = len(self._commits) - 1
            head = _HEAD.pack(number, index, entry.similarity, len(blob), len(path), len(former))
            self._entries.setdefault(folder, bytearray()).extend(head + blob + path + former)

    def _number_commits(self) -> None:
        """Give each commit its position. The log lists children before their parents."""
        for index, commit in enumerate(self._commits):
            self._commits[index] = replace(commit, position=self.count - index)

    def _folder(self, path: str) -> str:
        if not path.startswith(self._prefix):
            return ""
        names = path[len(self._prefix) :].split("/", 2)
        folder = "/".join(names[:2])
        return folder if folder in self._folders or names[0] not in self._folders else names[0]

    def _join(self, folder: str, other: str) -> None:
        if folder != other:
            first = self._joined.get(folder, frozenset((folder,)))
            second = self._joined.get(other, frozenset((other,)))
            both = first | second
            self._joined |= dict.fromkeys(both, both)

    def _encode_path(self, path: str) -> bytes:
        if not path:
            return b""
        is_inside = path.startswith(self._prefix)
        relative = path[len(self._prefix) :] if is_inside else _OUTSIDE + path
        return relative.encode("utf-8", "surrogateescape")

    def _decode_path(self, packed: bytes) -> str:
        path = packed.decode("utf-8", "surrogateescape")
        if path.startswith(_OUTSIDE):
            return path[len(_OUTSIDE) :]
        return self._prefix + path if path else ""

    def _main_line_days(self) -> tuple[dict[int, date], dict[int, int]]:
        """Return the date of each first-parent commit, and the merge that brought in each other commit.

        Commits are given by their index in ``_commits``.
        """
        positions = {commit.id: index for index, commit in enumerate(self._commits)}
        since: dict[int, date] = {}
        merge: dict[int, int] = {}
        latest = self._first_day
        for commit, merged_commits in main_line(self._commits):
            latest = since[positions[commit.id]] = max(latest, commit.day)
            merge |= {positions[merged.id]: positions[commit.id] for merged in merged_commits}
        return since, merge

    def _unpacked(self, folder: str) -> Iterator[Entry]:
        entries = bytes(self._entries.get(folder, b""))
        start = 0
        while start < len(entries):
            number, commit_index, similarity, *lengths = _HEAD.unpack_from(entries, start)
            start += _HEAD.size
            chunks = []
            for length in lengths:
                chunks.append(entries[start : start + length])
                start += length
            blob, path, former = chunks
            change = FileChange(self._decode_path(path), blob.hex(), self._decode_path(former), similarity)
            yield number, commit_index, change

    def _assemble(self, folders: frozenset[str]) -> dict[str, Gathered]:
        """Return last commits and versions for each of ``folders``, following files moved between them."""
        entries = sorted((entry for folder in folders for entry in self._unpacked(folder)), key=itemgetter(0))
        by_folder: dict[str, Gathered] = {folder: ({}, {}) for folder in folders}
        chains: dict[str, list[FileVersion]] = {}
        if self._earlier is not None:
            for folder in folders:
                commits, versions = self._earlier(folder)
                by_folder[folder][0].update(commits)
                chains |= {chain[-1].path: list(chain) for chain in versions.values()}
        self._extend_chains(chains, entries)
        for path, version in self._latest(entries).items():
            by_folder[self._folder(path)][0][self._display_name(path)] = version
        for path, chain in sorted(chains.items()):
            if path.startswith(self._prefix):
                by_folder[self._folder(path)][1][self._display_name(path)] = tuple(chain)
        return by_folder

    def _display_name(self, path: str) -> str:
        return self._base + path[len(self._prefix) :]

    def _latest(self, entries: Iterable[Entry]) -> dict[str, LastCommit]:
        """Return the last commit that changed each file, skipping merges in favour of the merged commits."""
        versions: dict[str, LastCommit] = {}
        for _number, index, change in entries:
            commit = self._commits[index]
            if len(commit.parents) > 1:
                continue
            for path in (change.path, change.former):
                if path.startswith(self._prefix) and path:
                    versions.setdefault(path, LastCommit(commit.id[: self._length], commit.day))
        return versions

    def _extend_chains(self, chains: dict[str, list[FileVersion]], entries: list[Entry]) -> None:
        """Append each file's versions in the first-parent history to its list in ``chains``, oldest first."""
        sources: dict[tuple[int, str], list[tuple[str, Commit]]] = {}
        removals: dict[tuple[int, str], list[tuple[str, Commit]]] = {}
        intermediate: dict[int, dict[str, dict[str, None]]] = {}
        for _number, index, change in entries:
            if index in self._merged_by:
                merge = self._merged_by[index]
                sources.setdefault((merge, change.path), []).append((change.blob, self._commits[index]))
                if change.former or not change.blob:
                    removed = change.former or change.path
                    removals.setdefault((merge, removed), []).append(("", self._commits[index]))
                if change.blob:
                    intermediate.setdefault(merge, {}).setdefault(change.path, {})[change.blob] = None
        # The changes of the first-parent commits, oldest first.
        on_line = sorted((entry for entry in entries if entry[1] in self._since), key=lambda entry: -entry[1])
        paths = {*chains, *(change.path for _number, _index, change in on_line)}
        of_period = _with_same_key(paths, record_key)
        twins = _with_same_key(of_period, book_key)
        for index, same in groupby(on_line, itemgetter(1)):
            commit, since = self._commits[index], self._since[index]
            changes = with_book_renames([change for _number, _index, change in same], chains)
            for change in changes:
                merged = sources.get((index, change.path)) or sources.get((index, change.former), [])
                # Git may pair a merge's files differently from those of the commits that it merged.
                remover = source_of(removals.get((index, change.former or change.path), []))
                source = remover if remover and not change.blob else source_of(merged)
                blobs = passed_by(change, intermediate.get(index, {}))
                version = FileVersion(
                    path=change.path,
                    blob=change.blob,
                    commit=commit,
                    source=source,
                    since=since,
                    passed=blobs,
                    brought=tuple(merged) if blobs else (),
                )
                add_version(chains, change, version, remover)
            for change in changes:
                if change.path in twins:
                    join_spellings(chains, twins[change.path], commit)
            for change in changes:
                if change.path in of_period:
                    resume_period(chains, of_period[change.path], commit)
            for old, new in _moved_villages(changes):
                move_village(chains, old, new, commit)


def _with_same_key(paths: Iterable[str], key: Callable[[str], str]) -> dict[str, set[str]]:
    """Map each path that shares its ``key`` with another one to all the paths with that key."""
    by_key: dict[str, set[str]] = {}
    for path in paths:
        by_key.setdefault(key(path), set()).add(path)
    return {path: group for group in by_key.values() if len(group) > 1 for path in group}


def _moved_villages(changes: Sequence[FileChange]) -> Iterator[tuple[str, str]]:
    """Yield the old and the new folder of each village that one commit moved.

    Git sees no rename of a village.yaml that was rewritten on the way, but the other files show the move.
    """
    files = {
        change.path.removesuffix(_VILLAGE_FILE): change
        for change in changes
        if change.path.endswith(_VILLAGE_FILE)
    }
    written = [folder for folder, file in files.items() if file.blob and not file.former]
    for folder, file in files.items():
        if file.former.endswith(_VILLAGE_FILE):
            yield file.former.removesuffix(_VILLAGE_FILE), folder
        elif not file.blob:
            paths = [change.path for change in changes if change.former.startswith(f"{folder}/")]
            targets = [other for other in written if any(path.startswith(f"{other}/") for path in paths)]
            if len(targets) == 1:
                yield folder, targets[0]


def read_timeline(folder: Path, display_path: str, revision: str = "HEAD") -> Timeline:
    """Return the versions of the files below ``folder``, by paths that start with ``display_path``.

    Where there is no git, or nothing was committed, there are none. Raises SetupError where git fails.
    """
    if not has_commits(folder):
        return NO_TIMELINE
    commits = list_commits(folder, revision)
    prefix = git_output(folder, "rev-parse", "--show-prefix") or ""
    by_path = follow_files(commits, prefix, display_path)
    return Timeline(commits[0].id if commits else "", is_shallow(folder), by_path)


def follow_files(
    commits: Iterable[Commit], prefix: str = "", display_path: str = ""
) -> dict[str, tuple[FileVersion, ...]]:
    """Return each file's versions, ``prefix`` replaced by ``display_path``; ``commits`` newest first."""
    log: list[Commit | FileChange] = []
    for commit in commits:
        log.append(commit)
        log += commit.changes
    return HistoryIndex(log, (), prefix=prefix, display_path=display_path, length=0).all_versions()


def _interned(commit: Commit, shared: dict[Any, Any]) -> Commit:
    """Return ``commit`` without changes, sharing equal values with other commits to save memory."""

    def same(value: T) -> T:
        first: T = shared.setdefault(value, value)
        return first

    return Commit(
        id=same(commit.id),
        parents=tuple(map(same, commit.parents)),
        author=same(commit.author),
        committer=same(commit.committer),
        day=same(commit.day),
        trailers=same(commit.trailers),
        changes=(),
    )
