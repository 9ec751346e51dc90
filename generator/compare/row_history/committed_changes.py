"""Dates and explains what each commit changed in a village's records, and finds its first publication.

A ``subject`` identifies a record by its path. The "supporting" files are words.csv and mappings.yaml, which
change how records are read. Files are "regrouped" when rows move between them.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace

from generator.check.check_village import CheckedVillage
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.village_state import VersionReader
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind, Withdrawal
from generator.compare.corrections.erasures import erased_versions, read_erasures
from generator.compare.corrections.file_steps import PublishedFile, commit_step, with_shape
from generator.compare.corrections.followers import with_followers_marked
from generator.compare.corrections.former_titles import with_former_titles
from generator.compare.corrections.masked_corrections import without_masked
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.corrections.record_corrections import of_commit
from generator.compare.corrections.register_corrections import corrected_lines, with_register
from generator.compare.corrections.stated_reasons import Read
from generator.compare.row_history.committed_states import SCHEMA_FILES, CommitReplay, CommittedChange
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.logged_lines import logged_lines, served_versions
from generator.compare.versions.public_versions import (
    PublicContents,
    PublicVersion,
    in_order,
    is_same_record,
    record_of,
    supporting_versions,
)
from generator.compare.versions.timeline import FileVersion, Timeline, in_sequence
from generator.core.config.county_config import CountyConfig
from generator.core.config.schema_files import SCHEMA_FOLDERS
from generator.core.git.cat_file import BlobReader
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.read.record_path import RecordPath
from generator.read.stems.standing_files import logged_path


def committed_changes(
    subjects: Sequence[RecordPath],
    village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    wanted: Container[str] | None = None,
) -> list[Correction]:
    """Return the changes of ``subjects``, oldest first; the first of a record adds all its rows.

    ``after`` is the first publication with that version or a later one. Changes that only carry a corrected
    balance forward are left out. Raises SetupError.

    Without ``wanted``, each file is followed alone. With it, ``subjects`` must be all records of their items,
    and those that are not ``wanted`` are read only if they are part of a change.
    """
    files = [
        PublishedFile(subject.path, subject, [*in_sequence(timeline.of(subject.path))], None)
        for subject in subjects
    ]
    place = village.package.village
    folder = config.display_path(config.settings.content / place.folder)
    names = () if wanted is None else (WORDS, MAPPING_FILE)
    supporting = {name: [*in_sequence(timeline.by_path.get(f"{folder}/{name}", ()))] for name in names}
    schemas = _schema_edits(config) if names else []
    if wanted is None or supporting[MAPPING_FILE] or schemas:
        wanted = {file.path for file in files}
    with BlobReader(config.settings.content) as reader:
        files = [with_shape(file, reader.read) for file in files]
        # With a reader, the comparison also finds changes of meaning, such as a new office holder.
        models = VersionReader(config, place) if names else None
        replay = CommitReplay(files, {**supporting, SCHEMA_FILES: schemas}, config, reader.read, models)
        steps = list(replay.changes(timeline.head, wanted))
        publications = _Publications(timeline, config, reader.read, supporting)
        edits = _edits(steps, village, timeline, config, reader.read)
        ordered = (
            publications.added_to(correction, step)
            for step in steps
            for correction in (*_without_edits(step, steps, reader.read), edits.get(_place(step)))
            if correction is not None
        )
        return list(with_former_titles(without_masked(list(ordered)), timeline))


def _schema_edits(config: CountyConfig) -> list[FileVersion]:
    """Return a version for each commit to the county's schemas; none if there is only one such commit."""
    folder = config.root / SCHEMA_FOLDERS[0]
    chains = read_timeline(folder, "").by_path.values() if folder.is_dir() else ()
    by_commit = {version.commit.id: version for chain in chains for version in in_sequence(chain)}
    return list(by_commit.values()) if len(by_commit) > 1 else []


def _place(step: CommittedChange) -> tuple[str, tuple[str, ...]]:
    return step.file.path, (step.version.commit.id,)


def _correction(step: CommittedChange, rows: FileChanges, read: Read) -> Correction:
    bare = commit_step(step.file, step.version, CorrectionKind.CHANGED, None, None).correction
    return of_commit(replace(bare, changes=rows), step.version, read)


def _without_edits(
    step: CommittedChange, steps: Sequence[CommittedChange], read: Read
) -> Iterator[Correction]:
    """Yield a regrouped file's rows of dates that had no record before, and those that only moved."""
    change = step.change
    if change.first_rows:
        yield replace(_correction(step, change.first_rows, read), is_rearranged=True)
    if change.kept_rows:
        beside = (
            other_step.file.path
            for other_step in steps
            if other_step is not step and _is_beside(other_step, step)
        )
        sources = change.sources or tuple(beside)
        yield replace(_correction(step, change.kept_rows, read), is_rearranged=True, sources=sources)


def _is_beside(change: CommittedChange, other: CommittedChange) -> bool:
    """Return whether one commit made both changes, to files of the same item and period."""
    first, second = (
        (step.version.commit.id, step.file.subject.name, step.file.subject.period) for step in (change, other)
    )
    return first == second


def _edits(
    steps: Sequence[CommittedChange],
    village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    read: Read,
) -> dict[tuple[str, tuple[str, ...]], Correction]:
    """Return by path and commit the changes that are more than a carried balance, with their reasons."""
    corrections = []
    for step in steps:
        compared = step.change
        if not (compared.rows or compared.meanings or compared.masked):
            continue
        correction = replace(
            _correction(step, compared.rows, read),
            meanings=compared.meanings,
            is_redefined=compared.is_redefined,
            file_digest=compared.file_digest,
            sources=compared.sources,
            withdrawal=Withdrawal(False, compared.successors, compared.refiled, compared.masked),
        )
        corrections.append(correction)
    marked = with_followers_marked(reversed(corrections))
    changes: Sequence[Correction] = [change for change in marked if not change.only_carries]
    if lines := list(corrected_lines(village.package, config)):
        declared = replace(read_corrections(village, timeline, config), entries=tuple(changes))
        registered = with_register(declared, lines)
        # A row's history also lists the edits that are not mistakes.
        changes = (
            *registered.entries,
            *(follower for follower in registered.followers if not follower.only_carries),
        )
    return {(change.path, change.origin.commits): change for change in changes}


class _Publications:
    """Finds the log entry that first published a commit's version of a file, or a later version."""

    def __init__(
        self,
        timeline: Timeline,
        config: CountyConfig,
        read: Read,
        supporting: Mapping[str, list[FileVersion]],
    ) -> None:
        self._root = config.root
        self._read = read
        self._public = served_versions(timeline.logged)
        self._erased = erased_versions(read_erasures(config.root))
        self._authors = {line.number: line.by for line in logged_lines(timeline.logged)}
        self._of_files: dict[str, dict[str, PublicVersion | None]] = {}
        self._of_supporting: dict[str, PublicVersion | None] = {}
        for name, versions in supporting.items():
            self._of_supporting |= self._by_commit(versions, supporting_versions(timeline.logged, name))

    def added_to(self, correction: Correction, step: CommittedChange) -> Correction:
        """Return ``correction`` with its publication, and with who pushed or signed it."""
        file = step.file
        if file.path not in self._of_files:
            self._of_files[file.path] = self._by_commit(file.versions, self._shown(file))
        commit = step.version.commit.id
        after = self._of_files[file.path].get(commit, self._of_supporting.get(commit))
        author = self._authors.get(after.line, {}).get(record_of(after.path), "") if after else ""
        return replace(correction, after=after, author=author)

    def _shown(self, file: PublishedFile) -> Sequence[PublicVersion]:
        name = record_of(logged_path(self._root, file.path))
        formats = {record_of(version.path) for version in file.versions if is_same_record(version.path, name)}
        records = sorted({name, *formats})
        return in_order(version for record in records for version in self._public.get(record, ()))

    def _by_commit(
        self, versions: Sequence[FileVersion], shown: Sequence[PublicVersion]
    ) -> dict[str, PublicVersion | None]:
        places = PublicContents(versions, None, self._read, self._erased).places_of(shown) if shown else []
        by_commit = {}
        for index, version in enumerate(versions):
            later = (
                public_version
                for public_version, place in zip(shown, places, strict=True)
                if place is not None and place >= index
            )
            after = next(later, None)
            # Link no edit to a publication that removed the file, and no deletion to one that restored it.
            is_alike = after is not None and bool(after.digest) == bool(version.blob)
            by_commit[version.commit.id] = after if is_alike else None
        return by_commit
