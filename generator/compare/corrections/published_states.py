"""Completes the states of a village before and after a publication, from the log and from git.

The steps of the edited files are known already. This module adds the new files, the unchanged files that are
read differently, and words.csv. Log entry 0 stands for the next publication.

A "step" is one record before and after a "moment", which is the number of a log entry or, before the log
began, a commit's id (see ``file_steps``). An "arrival" is a record that is published for the first time. For
"rereads", see ``logged_readings``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from math import inf

from generator.check.check_village import CheckedVillage
from generator.compare.changes.record_change import Cause, RecordChange
from generator.compare.changes.village_state import RecordVersion, VersionReader, VillageState
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.file_steps import (
    FileStep,
    Moment,
    PublishedFile,
    commit_step,
    committed_record,
    published_record,
    with_shape,
)
from generator.compare.corrections.logged_readings import LoggedReadings
from generator.compare.corrections.logged_schemas import LoggedSchemas
from generator.compare.corrections.withdrawals import FIRST_WITH_FORMER_ROWS
from generator.compare.versions.public_versions import (
    PublicContents,
    PublicVersion,
    record_of,
    supporting_versions,
)
from generator.compare.versions.published_bytes import PublishedBytes
from generator.compare.versions.timeline import FileVersion, in_sequence, unmerged
from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import is_older
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import MAPPING_FILE, WORDS, Resource, WordLine
from generator.core.values.shown_records import book_digest
from generator.read.folders.stored_files import book_in_name, book_key, possible_paths, record_stem
from generator.read.mapping_versions import with_mapping_file
from generator.read.record_path import parse_record_path


class PublishedStates:
    """``public`` has the published versions by record name, and ``file_of`` returns a record's file."""

    def __init__(
        self,
        village: CheckedVillage,
        config: CountyConfig,
        contents: PublishedBytes,
        public: Mapping[str, Sequence[PublicVersion]],
        file_of: Callable[[str], PublishedFile | None],
        present: Mapping[str, Resource],
    ) -> None:
        self._package = village.package
        self._as_of = village.as_of
        self._config = config
        self._contents = contents
        self._timeline = contents.timeline
        self._read = contents.read_blob
        self._public = public
        self._file_of = file_of
        self._present = present
        self._readings = LoggedReadings(self._timeline.logged)
        self.schemas = LoggedSchemas(config, self._timeline)
        self._reader = VersionReader(config, village.package.village)
        self._words: dict[str, Sequence[WordLine] | None] = {"": ()}
        self._digests: dict[str, str] = {}
        self.folder = village.package.village.folder

    def moments(self) -> Iterator[tuple[Moment, str]]:
        """Yield the publications that may have changed a published figure without editing its file."""
        for line in {*self._rereads, *self._late_files}:
            yield line, self.folder

    def reports_books(self, moment: Moment) -> bool:
        """Return whether a book that joins a published period at ``moment`` counts as a correction.

        It does not in log entries that predate logged file names, so that an upgrade adds no corrections.
        """
        return isinstance(moment, int) and (not moment or self._readings.logs_names(moment))

    def further_steps(self, moment: Moment, steps: Sequence[FileStep]) -> Iterator[FileStep]:
        """Yield the steps of the new and of the unchanged files that may be part of a change."""
        known = {step.file.path for step in steps}
        if isinstance(moment, str):
            further = self._committed_arrivals(moment, steps)
        else:
            further = self._published_steps(moment, steps)
        return (step for step in further if step.file.path not in known)

    def completed(
        self, moment: Moment, before: VillageState, after: VillageState
    ) -> tuple[VillageState, VillageState]:
        """Return both states with a reader, their words, and the village's other records."""
        others = partial(self._others, moment, {*before.records, *after.records})
        old_words: Sequence[WordLine] | None = ()
        new_words: Sequence[WordLine] | None = ()
        day = self._as_of
        if isinstance(moment, int):
            old_words = self._words_at((moment or inf) - 1)
            new_words = self._words_at(moment) if moment else self._package.words
            if moment:
                line = self._readings.lines[moment]
                day = line.as_of
                if is_older(line.engine, FIRST_WITH_FORMER_ROWS):
                    return before, after
        return (
            VillageState(before.records, self._reader, old_words, others, day),
            VillageState(after.records, self._reader, new_words, others, day),
        )

    def with_sources(self, file: PublishedFile) -> PublishedFile:
        """Return ``file`` with the means to find the content, name and schema of each published version."""
        return file._replace(find=self._contents.read, name_of=self._stored_name, schemas=self.schemas)

    def _stored_name(self, version: PublicVersion, line: float) -> str:
        """Return the real path of a published version, which the log does not have."""
        committed = self._by_logged_name.get(record_of(version.path), ())
        paths = {file_version.path for file_version in committed}
        if not any(map(book_in_name, paths)):
            return version.path
        candidates = list(committed)
        if len(paths) > 1:
            digest = self._contents.erased.get(version.digest, version.digest)
            matching = [candidate for candidate in committed if self._digest(candidate.blob) == digest]
            candidates = matching or candidates
        logged = self._readings.named(record_of(version.path), line)
        named = (candidate for candidate in candidates if book_digest(book_in_name(candidate.path)) == logged)
        return next(named, candidates[0]).path

    def causing_versions(self, line: int, step: FileStep, change: RecordChange) -> Iterator[FileVersion]:
        """Yield the commits that changed a record through its name, a mapping or words.csv."""
        if Cause.FILE_NAME in change.causes and step.new is not None and step.new.named_book:
            versions = step.file.versions
            names = [book_in_name(version.path) for version in versions]
            # The versions at which the file's name first stated its present owner and account.
            renamed = [
                version
                for version, name, former in zip(versions, names, [None, *names], strict=False)
                if name == step.new.named_book != former and version.since <= step.correction.day
            ]
            yield from renamed[-1:]
        if Cause.WORDS in change.causes and (change.meanings or step.correction.is_reread):
            edits = self._edits_of(WORDS, line)
            yield from [version for version in edits if version.reason] or edits[-1:]
        if Cause.MAPPING in change.causes and step.old is not None and step.new is not None:
            mapping = step.old.mapping
            for version in self._edits_of(MAPPING_FILE, line):
                content = self._read(version.blob) if version.blob else None
                subject = with_mapping_file(step.file.subject, content, version.commit.id)
                # The digest of the mapping that this commit's mappings.yaml gives the record's new content.
                digest = RecordVersion(subject, partial(getattr, step.new, "content")).mapping
                if digest != mapping:
                    yield version
                mapping = digest

    def _published_steps(self, line: int, steps: Sequence[FileStep]) -> Iterator[FileStep]:
        for record in self._rereads.get(line, ()):
            file = self._file(record)
            version = _version_at(file, line) if file else None
            if file is None or version is None or not version.digest:
                continue
            # A version that this very entry published was edited, and has its step already.
            if line != 0 and version.line == line:
                continue
            step = self._step(file, version, line, published_record(file, version, (line or inf) - 1))
            yield step._replace(correction=replace(step.correction, before=version, is_reread=True))
        late = self._late_files.get(line, ())
        for record in self._arrivals.get(line, ()):
            file = self._file(record) if record in late or _may_take_rows(record, steps) else None
            if file is not None and file.subject.item is not None:
                yield self._step(file, file.public[0], line, None)

    def _step(
        self, file: PublishedFile, version: PublicVersion, line: int, old: RecordVersion | None
    ) -> FileStep:
        day = self._readings.day_of(line, self._as_of)
        is_back = bool(line) and self._readings.lines[line].is_back
        after = version._replace(line=line, day=day, is_back=is_back)
        kind = CorrectionKind.CHANGED
        correction = Correction(
            path=file.path,
            subject=file.subject,
            day=day,
            kind=kind,
            since=day,
            after=after,
        )
        versions: Sequence[FileVersion] = ()
        if old is None:
            chain = tuple(unmerged(file.versions))
            contents = PublicContents(chain, file.content, self._read, self._contents.erased)
            last = contents.places_of([version])[0]
            end = 0 if last is None else last + 1
            earlier_versions = (committed for committed in chain[:end] if committed.blob)
            # A new file may have taken over the history of the file that it was split from.
            versions = [
                committed
                for committed in earlier_versions
                if record_of(version.path) in map(record_of, possible_paths(committed.path))
            ]
        return FileStep(line, file, correction, old, published_record(file, version, line), versions)

    def _committed_arrivals(self, commit: str, steps: Sequence[FileStep]) -> Iterator[FileStep]:
        for path, version in self._first_versions.get(commit, ()):
            if _may_take_rows(record_of(path), steps):
                file = PublishedFile(path, parse_record_path(path, self._config), (version,), None)
                file = with_shape(file, self._read)
                new = committed_record(file.subject, version, self._read)
                if file.subject.item is not None:
                    yield commit_step(file, version, CorrectionKind.CHANGED, None, new)

    def _others(self, moment: Moment, listed: set[str], item: str) -> list[RecordVersion]:
        records = []
        if isinstance(moment, str):
            position = self._commit_positions[moment]
            for path, versions in self._timeline.by_path.items():
                if path in listed or not record_of(path).startswith(f"{item}/"):
                    continue
                # A later commit of the same day must not count, so dates cannot select the versions.
                earlier = [
                    version for version in in_sequence(versions) if version.commit.position <= position
                ]
                if earlier and earlier[-1].commit.id != moment:
                    records.append(
                        committed_record(parse_record_path(path, self._config), earlier[-1], self._read)
                    )
        else:
            for record, public in self._public.items():
                is_earlier = record.startswith(f"{item}/") and public[0].line < (moment or inf)
                file = self._file(record) if is_earlier else None
                if file and file.path not in listed and (version := _version_at(file, moment)):
                    records.append(published_record(file, version, moment))
        return [stored for stored in records if stored is not None and stored.subject.item is not None]

    def _file(self, record: str) -> PublishedFile | None:
        file = self._file_of(record)
        if file is None:
            return None
        return with_shape(self.with_sources(file), self._read)

    def _words_at(self, line: float) -> Sequence[WordLine] | None:
        newest_first = reversed(self._supporting[WORDS])
        version = next((published for published in newest_first if published.line <= line), None)
        if version is None:
            return ()
        if version.digest not in self._words:
            # Imported late, because most villages have no words.csv.
            from generator.read.registers.village_words import resolved_words

            content = self._contents.read(version)
            self._words[version.digest] = (
                None if content is None else resolved_words(content, self._config.catalogue)
            )
        return self._words[version.digest]

    def _edits_of(self, name: str, line: int) -> list[FileVersion]:
        """Return the commits to words.csv or mappings.yaml that log entry ``line`` published."""
        folder = self._config.display_path(self._config.settings.content / self.folder)
        chain = list(unmerged(self._timeline.by_path.get(f"{folder}/{name}", ())))
        public = self._supporting[name]
        places = PublicContents(chain, None, self._read, self._contents.erased).places_of(public)
        first = -1
        last = -1 if line else len(chain)
        for version, place in zip(public, places, strict=True):
            if place is not None and version.line < (line or inf):
                first = place
            elif place is not None and version.line == line:
                last = place
        return chain[first + 1 : last + 1]

    def _digest(self, blob: str) -> str:
        if blob not in self._digests:
            self._digests[blob] = hashlib.sha256(self._read(blob) or b"").hexdigest()
        return self._digests[blob]

    @cached_property
    def _supporting(self) -> dict[str, list[PublicVersion]]:
        return {name: supporting_versions(self._timeline.logged, name) for name in (WORDS, MAPPING_FILE)}

    @cached_property
    def _rereads(self) -> dict[int, list[str]]:
        """Return by log entry the records that have another schema, mapping, name or words."""
        rereads = dict(self._readings.rereads)
        if not self._public:
            return rereads
        has_new_words = self._words_at(inf) != self._package.words
        upcoming = []
        for record, resource in self._present.items():
            if record not in self._public or resource.item.is_private or resource.is_withheld:
                continue
            if has_new_words or self._readings.differs(record, resource):
                upcoming.append(record)
        if upcoming:
            rereads[0] = upcoming
        for line in self.schemas.edits():
            rereads[line] = list(dict.fromkeys((*rereads.get(line, ()), *self._redefined(line))))
        return rereads

    def _redefined(self, line: int) -> Iterator[str]:
        """Yield the published records whose pages log entry ``line`` changed, and that got other columns."""
        shown = self._readings.lines[line].shown if line else self._present
        for record in sorted(self._public.keys() & shown.keys()):
            file = self._file(record)
            if file is not None and self.schemas.is_edited(file.subject, line):
                yield record

    @cached_property
    def _arrivals(self) -> dict[int, list[str]]:
        """Return by log entry the records that it published for the first time."""
        arrivals: dict[int, list[str]] = {}
        for record, versions in self._public.items():
            arrivals.setdefault(versions[0].line, []).append(record)
        if self._public:
            unpublished = self._present.keys() - self._public.keys()
            arrivals[0] = sorted(record for record in unpublished if not self._present[record].is_held_back)
        return arrivals

    @cached_property
    def _late_files(self) -> dict[int, list[str]]:
        """Return by log entry the new ledger files whose period had a file before."""
        ledgers = {name for name, items in self._config.catalogue.versions.items() if items[-1].is_ledger}
        late: dict[int, list[str]] = {}
        covered: set[tuple[str, int, int]] = set()
        for line in sorted(self._arrivals, key=lambda line: line or inf):
            months = {
                record: _months_of(record)
                for record in self._arrivals[line]
                if record.partition("/")[0] in ledgers
            }
            records = [
                record for record, record_months in months.items() if not covered.isdisjoint(record_months)
            ]
            if records and self.reports_books(line):
                late[line] = records
            covered.update(*months.values())
        return late

    @cached_property
    def _by_logged_name(self) -> dict[str, list[FileVersion]]:
        """Return the committed versions by each name that the log may have for them."""
        by_name: dict[str, list[FileVersion]] = {}
        for versions in self._timeline.by_path.values():
            for version in versions:
                for path in possible_paths(version.path) if version.blob else ():
                    by_name.setdefault(record_of(path), []).append(version)
        return by_name

    @cached_property
    def _first_versions(self) -> dict[str, list[tuple[str, FileVersion]]]:
        first: dict[str, list[tuple[str, FileVersion]]] = {}
        for path, versions in self._timeline.by_path.items():
            # The record may have begun in another format, or under another spelling of its name.
            record = book_key(path)
            for version in in_sequence(versions):
                if version.blob and book_key(version.path).endswith(record):
                    first.setdefault(version.commit.id, []).append((path, version))
                    break
        return first

    @cached_property
    def _commit_positions(self) -> dict[str, int]:
        chains = self._timeline.by_path.values()
        commits = (version.commit for chain in chains for version in (*chain, *in_sequence(chain)))
        return {commit.id: commit.position for commit in commits}


def _version_at(file: PublishedFile, line: int) -> PublicVersion | None:
    """Return the last version that the log has, up to entry ``line``."""
    return next((version for version in reversed(file.public) if 0 < version.line <= (line or inf)), None)


def _period_of(record: str) -> Period | None:
    stem = record_stem(record)
    return read_stem(stem)[0] if stem else None


def _months_of(record: str) -> list[tuple[str, int, int]]:
    period = _period_of(record)
    if period is None:
        return []
    item = record.partition("/")[0]
    return [(item, period.start.year, month) for month in range(period.start.month, period.end.month + 1)]


def _may_take_rows(record: str, steps: Sequence[FileStep]) -> bool:
    """Return whether a new record may have rows of, or take the place of, one of the edited records."""
    period = _period_of(record)
    for step in steps:
        subject = step.file.subject
        if period is None or subject.item is None:
            continue
        if step.new is None:
            return True
        is_related = subject.item.cadence == "standing" or subject.period.overlaps(period)
        if is_related and record.startswith(f"{subject.name}/"):
            return True
    return False
