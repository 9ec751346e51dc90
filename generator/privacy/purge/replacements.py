"""Looks up what purges did to a commit or a file, in records of either format."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from generator.privacy.purge.id_digest import id_digest
from generator.privacy.purge.purge_record import PurgeRecord


class Replacements:
    """The commits and files that the purges of ``records`` replaced. Methods take and return plain ids."""

    def __init__(self, records: Iterable[PurgeRecord]) -> None:
        self._records = [record.with_digests() for record in records]
        self._successors: dict[str, str] = {}
        self._objects: set[str] = set()
        # For each purge, the commits that it rewrote or found clean beside the main branch.
        self._searched: list[set[str]] = []
        for record in self._records:
            self._successors.update(record.commits)
            self._objects.update(record.objects)
            self._searched.append({*record.commits, *record.examined})

    def is_replaced(self, commit: str) -> bool:
        """Return whether a purge rewrote ``commit``."""
        return id_digest(commit) in self._successors

    def is_erased(self, object_id: str) -> bool:
        """Return whether a purge replaced or removed a commit, a file or a tag."""
        digest = id_digest(object_id)
        return digest in self._successors or digest in self._objects

    def is_searched_by_any(self, commit: str) -> bool:
        """Return whether some purge searched ``commit``, which is beside the main branch."""
        digest = id_digest(commit)
        return any(digest in searched for searched in self._searched)

    def is_searched_by_all(self, commit: str) -> bool:
        """Return whether every purge searched ``commit``, or what an earlier purge made of it."""
        versions = self._versions(commit)
        return all(not searched.isdisjoint(versions) for searched in self._searched)

    def current(self, commit: str, candidates: Mapping[str, str]) -> str | None:
        """Return what all purges made of ``commit``, which may be itself; None if that is not a candidate.

        ``candidates`` come from ``by_digest``: a record alone does not reveal a new id either.
        """
        return candidates.get(self._versions(commit)[-1])

    def _versions(self, commit: str) -> list[str]:
        """Return the digests of ``commit`` and of its successors, oldest first."""
        versions = [id_digest(commit)]
        for _purge in self._records:
            if versions[-1] in self._successors:
                versions.append(self._successors[versions[-1]])
        return versions


def by_digest(commits: Iterable[str]) -> dict[str, str]:
    """Return the ids ``commits`` by their digests."""
    return {id_digest(commit): commit for commit in commits}
