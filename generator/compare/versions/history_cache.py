"""Each village's git history in the build's cache; new commits update only the villages that they touch."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from generator.compare.versions.timeline import FileVersion, Timeline, VillageHistory
from generator.core.git.git_log import Commit
from generator.core.git.queries import HeadState, LastCommit, LastCommits, reaches
from generator.core.git.trailers import Trailers
from generator.core.system.cache_database import CacheDatabase
from generator.core.system.packed_text import digest_of, pack_text, unpack_text
from generator.read.folders.find_files import COUNTY

if TYPE_CHECKING:
    from generator.compare.versions.history_index import Gathered, HistoryIndex

_SUMMARY = "history"
_FOLDERS = "history of folder"


class PackedHistory(NamedTuple):
    """A village's history for a build job: compressed, since thousands of jobs may be waiting.

    ``facts`` is the JSON of ``history_to_json``, ``logged`` the village's text from the publication log;
    either may be empty. ``changed`` are the uncommitted files, and untracked folders with a final "/".
    """

    head: str
    facts: bytes
    changed: frozenset[str]
    logged: bytes = b""
    is_shallow: bool = False

    @classmethod
    def of(cls, part: VillageHistory) -> PackedHistory:
        """Return a village's history compressed."""
        commits, timeline = part
        facts = pack_text(json.dumps(history_to_json(commits, timeline)))
        return cls(commits.head, facts, commits.changed, pack_text(timeline.logged), timeline.is_shallow)

    def part(self) -> VillageHistory:
        """Return the village's history unpacked."""
        commits = LastCommits(self.head, {}, self.changed)
        timeline = Timeline(self.head, False, {})
        if self.facts:
            commits, timeline = history_from_json(
                json.loads(unpack_text(self.facts)), self.head, self.changed
            )
        folders = tuple(path for path in self.changed if path.endswith("/"))
        untracked = {path for path in commits.by_path if path.startswith(folders)}
        logged = unpack_text(self.logged) if self.logged else ""
        return (
            commits._replace(changed=self.changed | untracked),
            timeline._replace(is_shallow=self.is_shallow, logged=logged),
        )


class HistoryCache:
    """Caches the git history of the records in ``content``, up to the commit in ``state``.

    ``display_path`` is the path of ``content`` in messages. ``digests`` has a digest of the history of each
    village folder, such as "dong/xi". Entries cached under another ``setup_digest`` are ignored. Raises
    SetupError if git fails.
    """

    def __init__(
        self,
        content: Path,
        display_path: str,
        state: HeadState | None,
        cache: CacheDatabase,
        setup_digest: str,
        last_day: date = date.max,
    ) -> None:
        self._content = content
        self._last_day = last_day
        self._display_path = display_path
        self._cache = cache
        self.digests: dict[str, str] = {}
        if state is not None:
            self._update(state, setup_digest)

    def packed(self, folder: str) -> bytes:
        """Return a folder's git history as compressed JSON, for ``PackedHistory.facts``."""
        return self._cache.require(_FOLDERS, folder) if folder in self.digests else b""

    def _update(self, state: HeadState, setup_digest: str) -> None:
        length = state.short_length
        key = digest_of(setup_digest, repr((state.prefix, state.is_shallow, length)))
        # Never reuse the cache in a shallow clone: a fetch can deepen its history without moving HEAD.
        cached = None if state.is_shallow else self._cache.get_json(_SUMMARY, key)
        index = None
        if cached is not None:
            head, day, count, self.digests = cached
            if head == state.head:
                return
            if reaches(self._content, state.head, head):
                index = self._read(state, length, head, date.fromisoformat(day), count)
                index = index if index.continues(head) else None
        if index is None:
            self.digests = {}
            self._cache.delete(_FOLDERS)
            index = self._read(state, length, "", date.min, 0)
        for folder in index.folders:
            commits, chains = index.of(folder)
            facts = PackedHistory.of(
                (LastCommits("", commits, frozenset()), Timeline("", False, chains))
            ).facts
            self._cache.put(_FOLDERS, folder, facts)
            self.digests[folder] = digest_of(facts)
        summary = [state.head, index.last_day.isoformat(), index.count, self.digests]
        self._cache.replace_json(_SUMMARY, key, summary)

    def _read(self, state: HeadState, length: int, since: str, day: date, count: int) -> HistoryIndex:
        """Index the commits after the commit ``since``; all commits if ``since`` is "".

        ``count`` is the number of commits up to ``since``, and ``day`` is their latest date.
        """
        from generator.compare.versions.history_index import HistoryIndex
        from generator.core.git.git_log import stream_commits

        return HistoryIndex(
            stream_commits(self._content, state.head, since=since, last_day=self._last_day),
            [COUNTY],
            prefix=state.prefix,
            display_path=self._display_path,
            length=length,
            earlier=self._cached if since else None,
            first_day=day,
            earlier_count=count,
        )

    def _cached(self, folder: str) -> Gathered:
        commits, timeline = PackedHistory("", self.packed(folder), frozenset()).part()
        return dict(commits.by_path), dict(timeline.by_path)


def history_to_json(versions: LastCommits, timeline: Timeline) -> dict[str, Any]:
    """Return a village's last commits and timeline as plain values, without its uncommitted files."""
    commits: dict[str, Commit] = {}
    chains: dict[str, list[list[Any]]] = {}
    for path, chain in timeline.by_path.items():
        rows = chains[path] = []
        for version in chain:
            commits.setdefault(version.commit.id, version.commit)
            source = version.source
            if source is not None:
                commits.setdefault(source.id, source)
            commits |= {commit.id: commit for _blob, commit in version.brought}
            rows.append(
                [
                    *(version.path, version.blob, version.commit.id),
                    *(source.id if source is not None else "", version.since.isoformat(), version.passed),
                    *([blob, commit.id] for blob, commit in version.brought),
                ]
            )
    return {
        "versions": {path: [last.commit, last.day.isoformat()] for path, last in versions.by_path.items()},
        "commits": {name: _commit_to_json(commit) for name, commit in commits.items()},
        "chains": chains,
        "logged": timeline.logged,
        "is_shallow": timeline.is_shallow,
    }


def history_from_json(
    facts: dict[str, Any], head: str, changed: frozenset[str]
) -> tuple[LastCommits, Timeline]:
    """Return the history in ``facts`` at ``head``; ``changed`` are the uncommitted files."""
    commits = {name: _commit(name, fields) for name, fields in facts["commits"].items()}
    by_path = {}
    for path, chain in facts["chains"].items():
        by_path[path] = tuple(_file_version(fields, commits) for fields in chain)
    versions = {
        path: LastCommit(commit, date.fromisoformat(day)) for path, (commit, day) in facts["versions"].items()
    }
    return LastCommits(head, versions, changed), Timeline(head, facts["is_shallow"], by_path, facts["logged"])


def _file_version(fields: list[Any], commits: dict[str, Commit]) -> FileVersion:
    path, blob, commit, source, since, passed, *brought = fields
    return FileVersion(
        path=path,
        blob=blob,
        commit=commits[commit],
        source=commits.get(source),
        since=date.fromisoformat(since),
        passed=tuple(passed),
        brought=tuple((merged_blob, commits[name]) for merged_blob, name in brought),
    )


def _commit_to_json(commit: Commit) -> list[Any]:
    trailers = commit.trailers
    return [
        *(list(commit.parents), commit.author, commit.committer, commit.day.isoformat()),
        [trailers.reason, trailers.reviewed, trailers.prepared, trailers.withdrawn, trailers.also_prepared],
        commit.position,
    ]


def _commit(name: str, fields: list[Any]) -> Commit:
    parents, author, committer, day, trailers, position = fields
    return Commit(
        id=name,
        parents=tuple(parents),
        author=author,
        committer=committer,
        day=date.fromisoformat(day),
        trailers=Trailers(*trailers),
        changes=(),
        position=position,
    )
