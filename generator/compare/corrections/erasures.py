"""Lists the purges that affected published data; the purge is reported, never the value.

A purge rewrites git history to remove personal data, and leaves a ``PurgeRecord``. An ``Erasure`` is such a
record with its place in the publication log.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import lru_cache
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.corrections.correction_kinds import GONE_UNREAD, Correction, CorrectionKind
from generator.compare.versions.public_versions import PublicVersion
from generator.core.git.file_versions import committed_version
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES, LogEntry, LogKind, days_of, read_log
from generator.read.folders.stored_files import search_keys
from generator.read.record_path import RecordPath

if TYPE_CHECKING:
    from generator.privacy.purge.purge_record import PurgeRecord


class Erasure(NamedTuple):
    """A purge with the number (``line``) and date of its log entry; 0 and None until it is published."""

    record: PurgeRecord
    line: int
    day: date | None

    @property
    def author(self) -> str:
        """Return the signer in the log's format for authors, "key:name"; "" if the purge is unsigned."""
        # Only the part of the signer's address before the "@" is used.
        return f"key:{self.record.signer.partition('@')[0]}" if self.record.signer else ""


def read_erasures(root: Path) -> tuple[Erasure, ...]:
    """Return the purges of the county at ``root``, oldest first, except those that no allowed key signed.

    An expired key is accepted, and so is an unsigned purge from before the county had allowed keys.
    """
    paths = [*sorted((root / PURGES).glob("*")), root / LOG] if (root / PURGES).is_dir() else []
    stats = tuple(
        (stat.st_size, stat.st_mtime_ns) for stat in (path.stat() for path in paths if path.is_file())
    )
    return _erasures(root, stats) if stats else ()


# Cached, because a build asks for the same purges once for every village.
@lru_cache(maxsize=1)
def _erasures(root: Path, _stats: tuple[tuple[int, int], ...]) -> tuple[Erasure, ...]:
    from generator.privacy.purge.purge_record import (
        ALLOWED,
        read_purge_record,
        record_digests,
        verify_record,
    )
    from generator.privacy.purge.unsigned_records import is_accepted_unsigned

    entries = read_log((root / LOG).read_bytes())[0] if (root / LOG).is_file() else []
    dated = zip(entries, days_of(entries), strict=True)
    lines = {entry.record: (entry.number, day) for entry, day in dated if entry.kind == LogKind.PURGE}
    erasures = []
    for digest, path in record_digests(root).items():
        try:
            record = read_purge_record(path)
            verdict = verify_record(path, root / ALLOWED)
        except SetupError:
            continue
        if verdict.holds or verdict.is_expired or is_accepted_unsigned(root, path):
            line, day = lines.get(digest, (0, None))
            erasures.append(Erasure(_as_logged(record, root, entries[: line or None]), line, day))
    return tuple(erasures)


def _as_logged(record: PurgeRecord, root: Path, earlier: Sequence[LogEntry]) -> PurgeRecord:
    """Return ``record`` with the paths added under which the log names its removed files.

    A path is not added if all its logged versions are still in git. The removed file was then only an
    unpublished duplicate under another spelling of the name.
    """
    from generator.compare.versions.purged_paths import PurgedPaths

    if not record.removed:
        return record
    removed = PurgedPaths(record.removed)
    lost = set()
    for entry in earlier:
        for path, digest in entry.changes.items():
            if not digest or path in record.removed or path not in removed:
                continue
            if committed_version(root, path, digest, search_keys) is None:
                lost.add(path)
    return replace(record, removed=(*record.removed, *sorted(lost)))


def erased_versions(erasures: Sequence[Erasure]) -> Mapping[str, str]:
    """Map the SHA-256 of each file version that a purge rewrote to its SHA-256 after all ``erasures``."""
    versions: dict[str, str] = {}
    for erasure in erasures:
        later = erasure.record.versions
        versions = {**later, **{old: later.get(new, new) for old, new in versions.items()}}
    return versions


def erasure_corrections(
    erasures: Sequence[Erasure], path: str, subject: RecordPath, public: Sequence[PublicVersion], as_of: date
) -> Iterator[Correction]:
    """Yield a correction for each purge that altered or removed a published version of a record."""
    for number, erasure in enumerate(erasures):
        record = erasure.record
        renamed = erased_versions(erasures[:number])
        # A purge that is not published yet comes after every published version.
        purge_line = erasure.line or inf
        earlier = [version for version in public if version.digest and 0 < version.line < purge_line]
        if not any(_is_purged(version, record, renamed) for version in earlier):
            continue
        day = erasure.day or max(as_of, public[-1].day)
        is_removed = any(version.path in record.removed for version in earlier)
        yield Correction(
            path=path,
            subject=subject,
            day=day,
            role=record.role,
            reason=record.reason,
            kind=CorrectionKind.ERASED,
            since=day,
            after=PublicVersion(erasure.line, day, day, "", path),
            gone=GONE_UNREAD if is_removed else FileChanges(),
            author=erasure.author,
        )


def _is_purged(version: PublicVersion, record: PurgeRecord, renamed: Mapping[str, str]) -> bool:
    """Return whether a purge rewrote or removed a version. ``renamed`` has the digests after earlier ones."""
    if renamed.get(version.digest, version.digest) in record.versions:
        return True
    # Match by path if the purge has no hashes: it removed the whole file, or an older program version wrote
    # its record.
    return record.names(version.path) and (version.path in record.removed or not record.versions)


def with_erasure(correction: Correction, erasures: Sequence[Erasure]) -> Correction:
    """Return ``correction`` with a purge's role, reason and signer, if that purge removed the file."""
    before, after = correction.before, correction.after
    if correction.kind != CorrectionKind.REMOVED or correction.commit or before is None or after is None:
        return correction
    for erasure in erasures:
        record = erasure.record
        is_between = before.line < (erasure.line or inf) <= (after.line or inf)
        if is_between and before.path in record.removed:
            return replace(correction, role=record.role, reason=record.reason, author=erasure.author)
    return correction
