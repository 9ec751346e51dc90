"""The versions of every file on the main branch, followed through renames.

A "chain" is the list of one file's versions, oldest first, and a ``blob`` is git's id of a version's content.
The "spellings" of a record are the different file names that it may have, such as 2026-03.csv and 2026-3.csv.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import groupby, pairwise
from operator import itemgetter
from typing import NamedTuple

from generator.core.config.folder_names import in_own_folder
from generator.core.git.git_log import Commit, FileChange
from generator.core.git.queries import LastCommits, known_folder_of
from generator.core.git.trailers import NO_TRAILERS, Trailers
from generator.read.folders.stored_files import book_key, name_rank, possible_paths, record_key, renamed_books

# A renamed file counts as the same file from this similarity on, in percent.
_SAME_FILE = 90


@dataclass(frozen=True, slots=True)
class FileVersion:
    """One version of a file in the first-parent history."""

    path: str
    # "" if the file was deleted.
    blob: str
    # The commit that introduced the version.
    commit: Commit
    # If that commit is a merge: the last merged commit that changed the file.
    source: Commit | None
    # Never before the date of an earlier version: clocks may be wrong, but the order of commits is not.
    since: date
    # The file's intermediate blobs on the merged branch.
    passed: tuple[str, ...] = ()
    # If there are intermediate blobs: each merged commit that changed the file, with its blob, newest first.
    brought: tuple[tuple[str, Commit], ...] = field(default=(), compare=False)

    @property
    def trailers(self) -> Trailers:
        """Return the commit's trailers; for a merge, missing ones are taken from the merged commit."""
        direct = self.commit.trailers
        merged = self.source.trailers if self.source is not None else NO_TRAILERS
        return Trailers(
            direct.reason or merged.reason,
            direct.reviewed or merged.reviewed,
            direct.prepared or merged.prepared,
            direct.withdrawn or merged.withdrawn,
            direct.also_prepared or merged.also_prepared,
        )

    @property
    def reason(self) -> str:
        """Return why the file was corrected or withdrawn, "" where no commit says."""
        return self.trailers.reason or self.trailers.withdrawn

    @property
    def joins_branches(self) -> bool:
        """Return whether a merge combined two edits, so that no single commit wrote this content."""
        return len((self.source or self.commit).parents) > 1

    @property
    def authored(self) -> Commit:
        """Return the commit that names ``role``. A merge does so only if it says who prepared the change."""
        return self.commit if self.commit.trailers.preparers else self.source or self.commit

    @property
    def role(self) -> str:
        """Return who made this version, as a role or as the git author's name; never an email address."""
        return "、".join(self.trailers.preparers) or (self.source or self.commit).author


class Timeline(NamedTuple):
    """The versions of every file below one folder, oldest first, by the path that it has today.

    Paths are written as in findings. The last version of a deleted file has no blob. ``is_shallow`` marks a
    shallow clone, in which older versions may be missing. ``logged`` is one village's part of the publication
    log, which ``public_versions`` parses.
    """

    head: str
    is_shallow: bool
    by_path: Mapping[str, tuple[FileVersion, ...]]
    logged: str = ""

    def of(self, path: str) -> tuple[FileVersion, ...]:
        """Return the versions of the record at ``path``, oldest first; none where it was never committed."""
        if path in self.by_path:
            return self.by_path[path]
        folder = in_own_folder(path).rpartition("/")[0]
        key = record_key(path)
        beside = (other for other in self.by_path if in_own_folder(other).startswith(folder))
        chains = (self.by_path[other] for other in beside if self.by_path[other])
        return next((chain for chain in chains if key in map(record_key, possible_paths(chain[-1].path))), ())

    @property
    def digest(self) -> str:
        """Return a digest of the log's text and of every file that has more than one version."""
        digest = hashlib.blake2b(f"{bool(self.head)}{self.is_shallow}".encode(), digest_size=16)
        digest.update(self.logged.encode())
        for path, versions in self.by_path.items():
            if len(versions) > 1:
                ids = "".join(f"\0{version.commit.id}{version.blob}" for version in versions)
                digest.update(f"{path}{ids}\n".encode("utf-8", "surrogateescape"))
        return digest.hexdigest()

    def split_by_folder(self, folders: Iterable[str], display_path: str) -> dict[str, Timeline]:
        """Return a timeline for each village folder, such as "dong/xi", below the prefix ``display_path``."""
        known = dict.fromkeys(folders)
        parts: dict[str, dict[str, tuple[FileVersion, ...]]] = {folder: {} for folder in known}
        for path, versions in self.by_path.items():
            folder = known_folder_of(path, display_path, known)
            if folder is not None:
                parts[folder][path] = versions
        return {folder: Timeline(self.head, self.is_shallow, chains) for folder, chains in parts.items()}


NO_TIMELINE = Timeline("", False, {})
# The history of one village's files: the last commit of each file, and all their versions.
VillageHistory = tuple[LastCommits, Timeline]


def passed_by(change: FileChange, passed: Mapping[str, Iterable[str]]) -> tuple[str, ...]:
    """Return the blobs that the file of ``change`` held on a merged branch before its final one."""
    blobs = (*passed.get(change.path, ()), *passed.get(change.former, ()))
    return tuple(dict.fromkeys(blob for blob in blobs if blob != change.blob))


def source_of(merged: Sequence[tuple[str, Commit]]) -> Commit | None:
    """Return the commit that wrote the newest of the ``merged`` blobs, which are listed newest first.

    A nested merge that only passed the blob on is skipped, unless it has trailers.
    """
    for (blob, commit), (earlier_blob, _earlier) in pairwise(merged):
        if blob != earlier_blob or len(commit.parents) < 2 or commit.trailers != NO_TRAILERS:
            return commit
    return merged[-1][1] if merged else None


def unmerged(versions: Iterable[FileVersion]) -> Iterator[FileVersion]:
    """Yield ``versions``, expanding each merge into the merged commits and any change of its own.

    This is needed because after a merging ``git pull``, a published version may be one of the merged commits.

    A merge is yielded unchanged if the file had no intermediate versions on the merged branch.
    """
    for version in versions:
        if not version.passed or not version.brought:
            yield version
            continue
        # A nested merge has the same blob as the commit that it merged, so keep only the first of equal
        # blobs.
        steps = [next(same) for _blob, same in groupby(version.brought[::-1], itemgetter(0))]
        last = steps.pop()[1] if steps[-1][0] == version.blob else None
        is_explained = version.commit.trailers != NO_TRAILERS
        for blob, commit in steps:
            yield FileVersion(
                version.path, blob, version.commit if is_explained else commit, commit, version.since
            )
        yield replace(version, source=last, brought=())


def in_sequence(versions: Iterable[FileVersion]) -> Iterator[FileVersion]:
    """Yield ``versions`` as a linear history, in which each version was made from the one before.

    A merge is not expanded if it combines two edits of the file, or has trailers such as a reason of its own.
    """
    for version in versions:
        steps = list(unmerged([version]))
        is_whole = version.commit.trailers != NO_TRAILERS or any(step.joins_branches for step in steps)
        yield from [version] if is_whole else steps


def add_version(
    chains: dict[str, list[FileVersion]],
    change: FileChange,
    version: FileVersion,
    remover: Commit | None = None,
) -> None:
    """Append ``version``, the result of ``change``, to its file's list of versions in ``chains``.

    A renamed file takes its history to the new path, unless the files are not similar enough or that path has
    a different history. Files with the same name always count as similar, because renaming a village or an
    item keeps the file names. A file that leaves its folder also keeps its history under the old path, where
    it ends with a deletion. In a merge, ``remover`` is the merged commit that removed the old path.
    """
    if not change.former:
        chains.setdefault(change.path, []).append(version)
        return
    former = chains.get(change.former, [])
    chain = chains.get(change.path, [])
    at_target = chain[:-1]
    old_folder, _slash, old_name = change.former.rpartition("/")
    folder, _slash, name = change.path.rpartition("/")
    is_same = (old_name == name or change.similarity >= _SAME_FILE) and former[: len(at_target)] == at_target
    # A file that returns to an old path keeps that path's history, including the commit that removed it.
    chains[change.path] = [*chain, *(former[len(chain) :] if is_same else ()), version]
    if is_same and in_own_folder(f"{old_folder}/") == in_own_folder(f"{folder}/"):
        chains.pop(change.former, None)
    else:
        chains[change.former] = [
            *former,
            replace(
                version, path=change.former, blob="", source=remover or version.source, passed=(), brought=()
            ),
        ]


def join_spellings(chains: dict[str, list[FileVersion]], paths: Iterable[str], commit: Commit) -> None:
    """Merge the histories of ``paths``, which are different file names of one record, after ``commit``.

    A new name continues the history even if git detects no rename. The record counts as deleted only when its
    last file is.
    """
    spelling_chains = {path: chains[path] for path in sorted(paths) if path in chains}
    earlier = (
        [version for version in chain if version.commit != commit] for chain in spelling_chains.values()
    )
    longest = max(earlier, key=len, default=[])
    present = [chain for chain in spelling_chains.values() if chain[-1].blob]
    gone = [chains.pop(path) for path, chain in spelling_chains.items() if present and not chain[-1].blob]
    for chain in present:
        if chain[0].commit == commit:
            chain[:0] = longest
        # Remember the blobs of the deleted duplicates too, because any of the files may have been published.
        blobs = (version.blob for other in gone for version in other if version.blob and version not in chain)
        chain[-1] = replace(chain[-1], passed=(*chain[-1].passed, *blobs))


def with_book_renames(
    changes: Sequence[FileChange], chains: Mapping[str, Sequence[FileVersion]]
) -> Sequence[FileChange]:
    """Return one commit's ``changes``, with a rename for each file whose name gains, loses or changes a book.

    Git reports a deletion and additions if the file was also split or edited. The file that is published
    under the old one's name continues its history. ``chains`` are the files' histories before the commit.
    """
    departures = {}
    for change in changes:
        if _is_renamed_within_period(change) or not change.blob:
            departures[change.former or change.path] = change
    if not departures:
        return changes
    arrivals = {}
    for change in changes:
        is_new_path = change.blob and change.path not in chains
        if is_new_path and (not change.former or change.former in departures):
            arrivals[change.path] = change
    # ``join_spellings`` follows a file that keeps its book, such as one that is converted to YAML.
    kept_books = set(map(book_key, departures)).intersection(map(book_key, arrivals))
    deleted = {path for path in departures if book_key(path) not in kept_books}
    added = {path for path in arrivals if book_key(path) not in kept_books}
    kept = (path for path, chain in chains.items() if chain[-1].blob and path not in deleted)
    revised = {change.path: change for change in changes}
    for change in changes:
        if change.former in deleted and change.path in added:
            # Git found the contents similar, which is enough for two books of one period.
            revised[change.path] = FileChange(change.path, change.blob, change.former, 100)
    for path, former in renamed_books(deleted, added, kept).items():
        departure = departures[former]
        if departure.blob:
            revised[departure.path] = FileChange(departure.path, departure.blob)
        else:
            del revised[departure.path]
        if displaced := revised[path].former:
            revised[displaced] = FileChange(displaced, "")
        revised[path] = FileChange(path, arrivals[path].blob, former, 100)
    return list(revised.values())


def _is_renamed_within_period(change: FileChange) -> bool:
    return bool(change.former) and record_key(change.former) == record_key(change.path)


def resume_period(chains: dict[str, list[FileVersion]], paths: Iterable[str], commit: Commit) -> None:
    """Give a period's new main file the history of the one that an earlier commit deleted.

    ``paths`` are all the names that the period's files have had. If 2026-03.csv is deleted, a later
    "2026-03 bank.csv" is published under the same name, so it restores that record.
    """
    last_versions = {path: chains[path][-1] for path in paths if path in chains}
    existing = sorted((path for path, last in last_versions.items() if last.blob), key=name_rank)
    if not existing or chains[existing[0]][0].commit != commit:
        return
    deleted = (path for path, last in last_versions.items() if not last.blob and last.commit != commit)
    for path, former in renamed_books(deleted, existing[:1], existing[1:]).items():
        chains[path][:0] = chains.pop(former)


def move_village(chains: dict[str, list[FileVersion]], old: str, new: str, commit: Commit) -> None:
    """Move the file histories of the village folder ``old`` to ``new``, after ``commit`` renamed it.

    Git detects no rename for a file that was deleted earlier, or that was rewritten in the same commit.
    """
    for path in [path for path, chain in chains.items() if path.startswith(f"{old}/") and not chain[-1].blob]:
        *earlier, deletion = chains.pop(path)
        destination = f"{new}{path.removeprefix(old)}"
        added = [version for version in chains.get(destination, [])[-1:] if version.commit == commit]
        if added and deletion.commit == commit:
            chains[destination] = [*earlier, *added]
        elif added or destination not in chains:
            chains[destination] = [*earlier, replace(deletion, path=destination), *added]


def main_line(commits: Iterable[Commit]) -> Iterator[tuple[Commit, tuple[Commit, ...]]]:
    """Yield the commits along first parents, oldest first, each with those it merged, newest first."""
    ordered = list(commits)
    by_id = {commit.id: commit for commit in ordered}
    position = {commit.id: index for index, commit in enumerate(ordered)}
    line: list[Commit] = []
    step = ordered[0] if ordered else None
    while step is not None:
        line.append(step)
        step = by_id.get(step.parents[0]) if step.parents else None
    on_line = {commit.id for commit in line}
    for commit in reversed(line):
        merged: list[str] = []
        pending = list(commit.parents[1:])
        while pending:
            name = pending.pop()
            if name in on_line or name not in by_id:
                continue
            on_line.add(name)
            merged.append(name)
            pending.extend(by_id[name].parents)
        yield commit, tuple(by_id[name] for name in sorted(merged, key=position.__getitem__))
