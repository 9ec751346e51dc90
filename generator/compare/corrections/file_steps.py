"""Lists the steps of one record after its first publication: pairs of versions, and the commits between.

A "record" here is one data file. The steps are compared later, together with those of the other records.

A "moment" is one publication, or one commit from before the publication log began. A ``line`` is the number
of a log entry, with 0 for the next publication; ``line or inf`` sorts that one last. A version without a
``digest`` or a ``blob`` is a deletion. ``posted`` is the record's first posting date in publications.csv.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from itertools import groupby, islice, pairwise
from math import inf
from typing import NamedTuple

from generator.compare.changes.rows.text_table import CompareProblem
from generator.compare.changes.village_state import RecordVersion
from generator.compare.corrections.correction_kinds import LOST, Correction, CorrectionKind
from generator.compare.corrections.logged_schemas import LoggedSchemas
from generator.compare.corrections.shown_amounts import ShownAmounts
from generator.compare.corrections.stated_reasons import Read
from generator.compare.versions.public_versions import (
    PublicContents,
    PublicVersion,
    is_same_record,
    record_of,
)
from generator.compare.versions.timeline import FileVersion, in_sequence, unmerged
from generator.read.folders.stored_files import canonical_path, record_stem
from generator.read.mapping_versions import as_committed, as_published, was_mapped
from generator.read.record_path import RecordPath

# The number of a log entry, or the id of a commit from before the log began.
Moment = int | str


class PublishedFile(NamedTuple):
    """A published file, with everything that is needed to list its steps."""

    path: str
    subject: RecordPath
    # The committed versions.
    versions: Sequence[FileVersion]
    posted: date | None
    # Up to this date, which is before the log began, corrections are detected by commit date.
    last: date = date.max
    # The published versions, followed by the one to be published next. Empty if the log lacks the file.
    public: Sequence[PublicVersion] = ()
    # The file's current content.
    content: bytes | None = None
    # Whether the clone lacks older commits.
    is_shallow: bool = False
    # Computes the derived cells of earlier publications.
    amounts: ShownAmounts | None = None
    # The deletions of the file's former names, where git saw a deletion and not a rename.
    departures: Sequence[FileVersion] = ()
    # Returns the content of a published version that is not among ``versions``.
    find: Callable[[PublicVersion], bytes | None] | None = None
    # Returns the real name that a version's file had as of a log entry.
    name_of: Callable[[PublicVersion, float], str] | None = None
    # Without this, all published versions are read with today's schemas.
    schemas: LoggedSchemas | None = None


class FileStep(NamedTuple):
    """One record before and after a ``moment``."""

    moment: Moment
    file: PublishedFile
    # It has its date, but no changes or reasons yet.
    correction: Correction
    old: RecordVersion | None
    new: RecordVersion | None
    # The commits between the two versions.
    versions: Sequence[FileVersion] = ()
    # See ``with_commits`` for these two.
    earlier: Sequence[FileVersion] = ()
    renames: Sequence[FileVersion] = ()
    # Why the comparison is incomplete.
    problem: CompareProblem | None = None
    # Whether a purge made both versions equal.
    is_erased: bool = False


def with_shape(file: PublishedFile, read: Read) -> PublishedFile:
    """Return ``file`` assigned to the item whose columns its newest version has.

    This matters only in a folder that may hold the tables of two items.
    """
    if file.subject.guest is None:
        return file
    stored = (read(version.blob) for version in reversed(file.versions) if version.blob)
    return file._replace(subject=file.subject.holding(file.content or next(stored, None)))


def steps_of(
    file: PublishedFile, read: Read, erased: Mapping[str, str], purges: Sequence[int]
) -> Iterator[FileStep]:
    """Yield the steps of one file, oldest first."""
    if not file.public:
        yield from _by_commit_dates(file, file.versions, read)
        return
    if file.posted is not None and any(file.posted < version.since <= file.last for version in file.versions):
        # The file was posted before the log began: its corrections until then still count.
        versions = tuple(in_sequence(file.versions))
        last = PublicContents(versions, file.content, read, erased).first_index_of(file.public[0].digest)
        yield from _by_commit_dates(file, versions[: last + 1], read)
    file = file._replace(versions=tuple(unmerged(file.versions)))
    contents = PublicContents(file.versions, file.content, read, erased)
    yield from _by_log(file, contents, erased, purges)


def _by_commit_dates(file: PublishedFile, versions: Sequence[FileVersion], read: Read) -> Iterator[FileStep]:
    """Yield a step for each commit to the file after its posting date, up to the date ``file.last``."""
    versions = [version for version in versions if version.since <= file.last]
    first = 0
    for position, version in enumerate(versions):
        if file.posted is not None and version.since <= file.posted:
            first = position
    later = versions[first + 1 :]
    if not later:
        return
    old = committed_record(file.subject, versions[first], read)
    existed = old is not None
    for version in later:
        new = committed_record(file.subject, version, read)
        if new is not None:
            kind = CorrectionKind.CHANGED if existed else CorrectionKind.RESTORED
            yield commit_step(file, version, kind, old, new)
            # A version that cannot be read is skipped: the next is compared with the last readable one.
            if new.content is not None and _replaces(old, new):
                old = new
        elif existed:
            yield commit_step(file, version, CorrectionKind.REMOVED, old, None)
        existed = new is not None


def commit_step(
    file: PublishedFile,
    version: FileVersion,
    kind: CorrectionKind,
    old: RecordVersion | None,
    new: RecordVersion | None,
) -> FileStep:
    """Return the step that one commit made."""
    day = version.commit.day
    bare = Correction(
        path=file.path,
        subject=file.subject,
        day=day,
        kind=kind,
        since=version.since,
    )
    return FileStep(version.commit.id, file, bare, old, new, (version,))


def committed_record(subject: RecordPath, version: FileVersion, read: Read) -> RecordVersion | None:
    """Return a committed version with the mappings of its commit; None for a deletion."""
    if not version.blob:
        return None
    subject = as_committed(subject, version.commit.id).saved_as(version.path)
    return RecordVersion(
        subject, lambda: read(version.blob), path=version.path, stem=record_stem(version.path)
    )


def published_record(
    file: PublishedFile, version: PublicVersion, line: float, contents: PublicContents | None = None
) -> RecordVersion | None:
    """Return a published version with its schema, mapping and name as of entry ``line``, if it has any."""
    if not version.digest:
        return None

    def read() -> bytes | None:
        content = contents.of(version.digest) if contents else None
        if content is None and not version.line:
            content = file.content
        return file.find(version) if content is None and file.find is not None else content

    path = version.path
    if not line:
        path = file.path
    elif file.name_of is not None:
        path = file.name_of(version, line)
    subject = file.schemas.as_of(file.subject, line) if file.schemas else file.subject
    subject = as_published(subject, version.path, line).saved_as(version.path)
    lost = None if file.is_shallow else LOST
    return RecordVersion(subject, read, path=path, stem=record_stem(version.path), lost=lost)


def _replaces(old: RecordVersion | None, new: RecordVersion) -> bool:
    """Return whether later versions are compared with ``new``, and no longer with ``old``."""
    return not new.is_refused or (old is not None and isinstance(old.tables, CompareProblem))


def _by_log(
    file: PublishedFile, contents: PublicContents, erased: Mapping[str, str], purges: Sequence[int]
) -> Iterator[FileStep]:
    """Yield the steps between successive publications.

    A step is dated by the log entry that first published it, because a commit can claim any date. Until
    there is such an entry, the date of the build is used.
    """
    # Every published version has the same content and name, so there is no step.
    if len({(public_version.digest, record_of(public_version.path)) for public_version in file.public}) == 1:
        return
    placed = list(_placed_versions(file, contents))
    baseline = placed[0]
    parsed: RecordVersion | None = None
    since = baseline.version.day
    is_mapped = was_mapped(file.subject)
    for previous, current in pairwise(placed):
        before = previous.version
        after = current.version
        if before.digest == after.digest and is_same_record(before.path, after.path):
            continue
        span = _Span(baseline, previous, current)
        # A new mapping or schema in the meantime was a correction of its own, and is not repeated.
        old = published_record(file, baseline.version, (after.line or inf) - 1, contents)
        if old and parsed and not is_mapped and old.subject.catalogue is parsed.subject.catalogue:
            old = old.with_tables(parsed.tables)
        new = published_record(file, after, after.line, contents)
        correction = _dated_correction(file, span, since)
        since = correction.since
        step = FileStep(
            after.line,
            file,
            correction,
            old,
            new,
            versions=_explaining_versions(file, span, contents),
            earlier=file.versions[1 : previous.position + 1],
            renames=_renaming_versions(file, span),
            is_erased=_is_erased_change(before, after, erased, purges),
        )
        if file.amounts is not None and old is not None and new is not None:
            first, second, problem = file.amounts.filled((old, baseline.version), (new, after))
            step = step._replace(old=first, new=second, problem=problem)
        yield step
        # A version that cannot be parsed does not become the baseline. A version that git has lost does,
        # so that the next change is reported as impossible to compare.
        if new is not None and _replaces(old, new):
            baseline = current
            parsed = new


class _Placed(NamedTuple):
    """A published version and its position in ``PublishedFile.versions``.

    A version that git lacks has the position of the version before it, or -1 if there is none.
    """

    version: PublicVersion
    position: int


class _Span(NamedTuple):
    """Two successive published versions of a file, and the ``baseline`` that ``after`` is compared with.

    The baseline is older than ``before`` if the file was removed or unreadable in between.
    """

    baseline: _Placed
    before: _Placed
    after: _Placed

    @property
    def kind(self) -> CorrectionKind:
        if not self.before.version.digest:
            return CorrectionKind.RESTORED
        if not self.after.version.digest:
            return CorrectionKind.REMOVED
        is_renamed = not is_same_record(self.before.version.path, self.after.version.path)
        return CorrectionKind.MOVED if is_renamed else CorrectionKind.CHANGED


def _placed_versions(file: PublishedFile, contents: PublicContents) -> Iterator[_Placed]:
    position = -1
    for version, place in zip(file.public, contents.places_of(file.public), strict=True):
        if place is not None:
            position = place
        yield _Placed(version, position)


def _dated_correction(file: PublishedFile, span: _Span, since: date) -> Correction:
    """Return a correction with its date; leave its changes, commit, role, reason and review empty.

    ``since`` is the date of the previous correction.
    """
    before = span.before.version
    after = span.after.version
    day = max(after.day if after.line else after.as_of, before.day)
    return Correction(
        path=file.path,
        subject=file.subject,
        day=day,
        kind=span.kind,
        since=max(day, since),
        before=before,
        after=after,
    )


def _explaining_versions(file: PublishedFile, span: _Span, contents: PublicContents) -> Sequence[FileVersion]:
    """Return the committed versions that led from one publication to the next; a rollback has none."""
    before = span.before.version
    after = span.after.version
    if after.is_back:
        return ()
    end = span.after.position + 1
    versions = file.versions[span.before.position + 1 : end]
    if span.kind == CorrectionKind.CHANGED and len(versions) > 1:
        # A first commit that still has the old content only moved the file to this path.
        if versions[0].blob and contents.holds(versions[0].blob, before.digest):
            versions = versions[1:]
    elif span.kind == CorrectionKind.RESTORED and versions and span.baseline.version.digest != after.digest:
        # Edits that were committed just before the file was removed become public only now.
        versions = [version for version in file.versions[span.baseline.position + 1 : end] if version.blob]
    versions = _without_reverted(versions, before.digest, contents) or versions
    if span.kind == CorrectionKind.RESTORED and versions:
        # The file may have been edited in another folder, so also add the commit that moved it back.
        later = file.versions[span.after.position :]
        arrivals = (version for version in later if canonical_path(version.path).endswith(after.path))
        versions = list(dict.fromkeys((*versions, *islice(arrivals, 1))))
    return versions


def _renaming_versions(file: PublishedFile, span: _Span) -> list[FileVersion]:
    """Return the version that gave a renamed file its new name, and any that deleted the old name."""
    after = span.after.version
    if span.kind != CorrectionKind.MOVED or after.is_back:
        return []
    by_name = groupby(file.versions, key=lambda version: record_of(version.path))
    arrivals = [next(versions) for name, versions in by_name if name == record_of(after.path)]
    in_time = [version for version in arrivals if version.since <= after.day]
    old_name = record_of(span.before.version.path)
    departures = [version for version in file.departures if record_of(version.path) == old_name]
    return [*(in_time[-1:] or arrivals[:1]), *departures]


def _is_erased_change(
    before: PublicVersion, after: PublicVersion, erased: Mapping[str, str], purges: Sequence[int]
) -> bool:
    """Return whether two published versions differed only in data that a later purge erased.

    A purge between the two versions does not count, because that purge is itself the change.
    """
    old, new = (erased.get(version.digest, version.digest) for version in (before, after))
    after_line = after.line or inf
    is_purge = any(before.line < (line or inf) <= after_line for line in purges)
    return before.digest != after.digest and old == new and not is_purge


def _without_reverted(
    versions: Sequence[FileVersion], start: str, contents: PublicContents
) -> list[FileVersion]:
    """Return ``versions`` without those that a later one undid; ``start`` is the SHA-256 before the first."""
    kept: list[FileVersion] = []
    for version in versions:
        blobs = [version.blob for version in kept]
        if version.blob in blobs:
            del kept[blobs.index(version.blob) + 1 :]
        elif kept and version.blob and contents.holds(version.blob, start):
            kept.clear()
        else:
            kept.append(version)
    return kept
