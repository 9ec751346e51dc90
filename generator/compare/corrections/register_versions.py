"""Reads the history of publications.csv, to find the commit that declared each correction.

That file is the village's "register" of what was posted when. An ``Arrival`` names the commit and the
publication that first contained one of its lines.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from hashlib import sha256
from itertools import pairwise

from generator.compare.corrections.correction_kinds import Arrival
from generator.compare.corrections.register_rows import RegisterRows, Row, Rows
from generator.compare.versions.logged_lines import logged_lines
from generator.compare.versions.public_versions import PublicContents, PublicVersion, is_record, record_of
from generator.compare.versions.timeline import FileVersion, Timeline
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.resource import Publication, RegisterKind
from generator.read.folders.stored_files import canonical_path
from generator.read.registers.publications_file import IDENTITY, KIND, NOTE, PERIOD

# The reasons that one version gives, by the identifying cells of their rows; None for a lost version.
_Reasons = Mapping[tuple[str | None, ...], Sequence[str | None]] | None


class RegisterVersions:
    """Lazily reads the committed and the published versions of the publications.csv at ``path``.

    ``content`` is the file's current content.
    """

    def __init__(
        self,
        content: bytes,
        path: str,
        timeline: Timeline,
        as_of: date,
        read: Callable[[str], bytes | None],
        erased: Mapping[str, str],
        schema: TableSchema,
    ) -> None:
        self._content = content
        self._path = path
        self._timeline = timeline
        self._as_of = as_of
        self._read = read
        self._erased = erased
        self._rows = RegisterRows(schema)

    def arrivals(self, lines: Sequence[Publication]) -> Iterator[tuple[int, Arrival]]:
        """Yield the line number and the first appearance of each row in ``lines`` that declares a correction.

        A row that exists only in a preview has line number 0, and appears with the next publication.
        """
        corrections = [line for line in lines if line.kind == RegisterKind.CORRECTED]
        if any(not line.line for line in corrections):
            yield 0, Arrival("", PublicVersion(0, self._as_of, self._as_of, "", self._path), True)
        numbers = [line.line for line in corrections if line.line]
        if not numbers:
            return
        current = self._rows.of(self._content) or {}
        wanted = {number: current[number] for number in numbers if number in current}
        kinds = {row.get(KIND) for row in wanted.values()}
        versions = self._timeline.of(self._path)
        in_commits = [_reasons(self._rows.of(self._committed[version.blob]), kinds) for version in versions]
        in_public = [_reasons(self._public_rows(version), kinds) for version in self._public]
        for number, row in wanted.items():
            committed, is_commit_proved = _first_version_with(in_commits, row)
            public_index, is_publication_proved = _first_version_with(in_public, row)
            commit = versions[committed].commit.id if committed is not None and is_commit_proved else ""
            # Index 0 is the village's first publication. A row that it already had was written at an unknown
            # earlier time, so that row gets no published version.
            yield (
                number,
                Arrival(commit, self._public[public_index] if public_index else None, is_publication_proved),
            )

    def changed_beside_purge(self) -> Iterator[tuple[int, frozenset[str]]]:
        """Yield the number of each log entry that follows a purge of publications.csv, with a set of periods.

        These are the periods whose rows were also edited, apart from what the purge changed.
        """
        if not self._erased:
            return
        for before, after in pairwise(self._public):
            if before.digest not in self._erased:
                continue
            # The old version is read as the purge rewrote it, so only other edits appear as differences.
            old = self._public_rows(before)
            new = self._public_rows(after)
            if old is not None and new is not None:
                lost = [row for row in old.values() if row not in new.values()]
                added = [
                    row
                    for row in new.values()
                    if row not in old.values() and row.get(KIND) != RegisterKind.CORRECTED
                ]
                yield after.line, frozenset(row.get(PERIOD, "") for row in (*lost, *added))

    def taken_back(self, items: Mapping[str, Sequence[DisclosureItem]]) -> Iterator[tuple[int, str]]:
        """Yield (log entry number, record) for each published correction whose declaration was reverted."""
        undone = {}
        for path, committed in self._timeline.by_path.items():
            is_reverted = len({version.blob for version in committed}) < len(committed)
            if is_reverted and is_record(canonical_path(path)):
                undone[record_of(path)] = committed
        if not undone:
            return
        names = {item.title: name for name, versions in items.items() for item in versions}
        for before, after in pairwise(self._public):
            old = self._public_rows(before)
            new = self._public_rows(after)
            if new is not None:
                for declaration in _declarations(old) - _declarations(new):
                    item, period = declaration[:2]
                    for record, versions in undone.items():
                        is_its_file = record.startswith(f"{names.get(item, item)}/{period}.")
                        if is_its_file and self._went_with_its_change(declaration, versions):
                            yield after.line, record

    def _went_with_its_change(self, declaration: tuple[str, ...], file: Sequence[FileVersion]) -> bool:
        """Return whether the commit that removed a declared correction also undid the change to ``file``."""
        register = self._timeline.of(self._path)
        is_declared = [
            declaration in _declarations(self._rows.of(self._committed[version.blob])) for version in register
        ]
        places = {version.commit.id: index for index, version in enumerate(file)}
        # For each commit that added or removed the declaration, the version of ``file`` in that commit.
        turns = [
            places.get(version.commit.id, 0)
            for version, (had, has_now) in zip(register, pairwise((False, *is_declared)), strict=True)
            if had != has_now
        ]
        # The turns alternate between adding and removing. A position of 0 means that the commit did not edit
        # ``file``.
        spans = list(zip(turns[::2], turns[1::2], strict=False))
        for added, removed in spans:
            if not (added and removed) or file[added - 1].blob != file[removed].blob:
                return False
        return bool(spans)

    @cached_property
    def _committed(self) -> dict[str, bytes | None]:
        return {
            version.blob: self._read(version.blob) if version.blob else b""
            for version in self._timeline.of(self._path)
        }

    @cached_property
    def _contents(self) -> PublicContents:
        def read(blob: str) -> bytes | None:
            return self._committed.get(blob) or self._read(blob)

        return PublicContents(self._timeline.of(self._path), self._content, read, self._erased)

    @cached_property
    def _public(self) -> list[PublicVersion]:
        """Return the published versions of publications.csv, followed by the current one if it differs."""
        lines = logged_lines(self._timeline.logged)
        public = [
            PublicVersion(line.number, line.day, line.as_of, line.register, self._path, line.is_back)
            for line in lines
            if line.register is not None
        ]
        digest = sha256(self._content).hexdigest()
        if public and public[-1].digest != digest:
            day = max(self._as_of, lines[-1].day)
            public.append(PublicVersion(0, day, self._as_of, digest, self._path))
        return public

    def _public_rows(self, version: PublicVersion) -> Rows:
        return self._rows.of(self._contents.of(version.digest) if version.digest else b"")


def _declarations(rows: Rows) -> set[tuple[str, ...]]:
    """Return the identifying cells and the reason of each row that declares a correction."""
    corrected = (row for row in (rows or {}).values() if row.get(KIND) == RegisterKind.CORRECTED)
    return {tuple(row.get(name, "") for name in (*IDENTITY, NOTE)) for row in corrected}


def _reasons(rows: Rows, kinds: Container[str | None]) -> _Reasons:
    """Return the reasons in those of a version's ``rows`` that are of one of the ``kinds``."""
    if rows is None:
        return None
    reasons: dict[tuple[str | None, ...], list[str | None]] = {}
    for row in rows.values():
        if row.get(KIND) in kinds:
            reasons.setdefault(tuple(map(row.get, IDENTITY)), []).append(row.get(NOTE))
    return reasons


def _first_version_with(versions: Sequence[_Reasons], wanted: Row) -> tuple[int | None, bool]:
    """Return the index of the first version with the row ``wanted``, and whether it is certainly new there.

    That is uncertain if the previous version is lost, or had the same row with a different reason. Once a row
    has been removed, for example by a revert, a later row with the same identifying cells counts as new.
    """
    is_new = True
    identity = tuple(map(wanted.get, IDENTITY))
    for index, reasons in enumerate(versions):
        if reasons is None:
            continue
        if wanted.get(NOTE) in reasons.get(identity, ()):
            return index, is_new and (not index or versions[index - 1] is not None)
        is_new = identity not in reasons
    return None, False
