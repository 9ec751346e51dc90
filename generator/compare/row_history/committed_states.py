"""Replays a village's commits, and asks ``compare_village`` what each of them changed."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.rows.file_diff import FileChanges, effects_in
from generator.compare.changes.rows.text_table import CompareProblem
from generator.compare.changes.village_state import RecordVersion, VersionReader, VillageState
from generator.compare.corrections.file_steps import PublishedFile, committed_record
from generator.compare.corrections.stated_reasons import Read
from generator.compare.versions.timeline import FileVersion
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_text
from generator.core.language import _
from generator.core.values.resource import MAPPING_FILE, WORDS, WordLine
from generator.read.mapping_versions import with_schemas
from generator.read.record_path import has_other_schema
from generator.read.registers.village_words import resolved_words

# The key under which the commits to any of the county's schema files are listed together.
SCHEMA_FILES = "schemas"


class CommittedChange(NamedTuple):
    """An unmasked change. ``version`` is that of the record's file, or else of the file that caused it."""

    file: PublishedFile
    version: FileVersion
    change: RecordChange


class CommitReplay:
    """Compares the records before and after each commit.

    ``supporting`` has the versions of words.csv, mappings.yaml and the ``SCHEMA_FILES`` by name.

    Without a ``reader``, each file is only compared with its own earlier versions.
    """

    def __init__(
        self,
        files: Sequence[PublishedFile],
        supporting: Mapping[str, Sequence[FileVersion]],
        config: CountyConfig,
        read: Read,
        reader: VersionReader | None,
    ) -> None:
        self._files = {file.path: file for file in files}
        self._chains = {**{file.path: file.versions for file in files}, **supporting}
        self._config = config
        self._read = read
        self._reader = reader
        self._words: Sequence[WordLine] | None = ()
        self._catalogue: Catalogue | None = None
        # By path, the last version that could be compared row by row, and how it was committed.
        self._standing: dict[str, RecordVersion] = {}
        self._committed: dict[str, FileVersion] = {}
        # By path, the last version whose amounts could all be read, if a later one has an unreadable amount.
        self._countable: dict[str, RecordVersion | None] = {}

    def changes(self, head: str, wanted: Container[str]) -> Iterator[CommittedChange]:
        """Yield the changes, oldest first. A commit that only adds files is read for the ``wanted`` ones."""
        commits: dict[str, dict[str, FileVersion]] = {}
        for key, versions in self._chains.items():
            for version in versions:
                commits.setdefault(version.commit.id, {})[key] = version
        order = list(commits)
        # One file's versions are in order already. Git is asked only if several files have versions.
        if len(order) > 1 and sum(map(bool, self._chains.values())) > 1:
            listed = git_text(self._config.root, "rev-list", "--topo-order", "--reverse", head).split()
            order = [commit for commit in listed if commit in commits]
        for commit in order:
            yield from self._of_commit(commits[commit], wanted)

    def _of_commit(
        self, versions: dict[str, FileVersion], wanted: Container[str]
    ) -> Iterator[CommittedChange]:
        day = next(iter(versions.values())).since
        old_words = self._words
        words = versions.pop(WORDS, None)
        mappings = versions.pop(MAPPING_FILE, None)
        if words is not None:
            self._words = self._words_in(words)
        schemas = versions.pop(SCHEMA_FILES, None)
        if schemas is not None:
            self._catalogue = self._catalogue_in(schemas)
        cause = mappings or words or schemas
        later = {path: self._record(path, version) for path, version in versions.items()}
        if cause is not None:
            reread = {path: self._reread(path, mappings or schemas) for path in self._standing}
            if cause is schemas:
                reread = {
                    path: record_version
                    for path, record_version in reread.items()
                    if self._is_redefined(path, record_version)
                }
            later = reread | later
        is_edit = not self._standing.keys().isdisjoint(later)
        listed = [path for path in later if is_edit or path in wanted]
        others = partial(self._others, set(listed))
        before = VillageState(_among(self._standing, listed), self._reader, old_words, others, day)
        after = VillageState(_among(later, listed), self._reader, self._words, others, day)
        skipped = set()
        for change in compare_village(before, after).unmasked:
            checked = self._checked(change)
            if checked.rows.refusal is not None:
                skipped.add(change.key)
            version = versions.get(change.key, cause)
            assert version is not None
            yield CommittedChange(self._files[change.key], version, checked)
        for path, record in later.items():
            if record is None:
                self._standing.pop(path, None)
            elif path not in skipped:
                self._standing[path] = record
                self._committed[path] = versions.get(path) or self._committed[path]

    def _record(self, path: str, version: FileVersion) -> RecordVersion | None:
        subject = with_schemas(self._files[path].subject, self._catalogue, self._config.catalogue)
        return committed_record(subject, version, self._read)

    def _reread(self, path: str, cause: FileVersion | None) -> RecordVersion | None:
        """Return an unchanged record as it is read after the commit that wrote the mappings or a schema."""
        if cause is None:
            return self._standing[path]
        return self._record(path, replace(self._committed[path], commit=cause.commit))

    def _is_redefined(self, path: str, later: RecordVersion | None) -> bool:
        return later is not None and has_other_schema(self._standing[path].subject, later.subject)

    def _catalogue_in(self, version: FileVersion) -> Catalogue | None:
        """Return the schemas of a commit; those before it, if the program refuses them."""
        # Imported late, because most counties never edit a schema.
        from generator.read.folders.schema_versions import committed_catalogue

        with BlobReader(self._config.root) as reader:
            return committed_catalogue(self._config, version.commit.id, reader) or self._catalogue

    def _checked(self, change: RecordChange) -> RecordChange:
        """Return a change that later versions can be compared with, or else one with a refusal."""
        if change.before is None and _repeats_a_key(change.rows):
            return replace(
                change, rows=FileChanges(refusal=CompareProblem(_("two rows have the same number")))
            )
        if change.rows.refusal is not None:
            return change
        counted = change.rows
        countable = self._countable.pop(change.key, change.before)
        if countable is not change.before:
            # The previous version had an unreadable amount, so its balances say nothing.
            states = (VillageState(_among({"": version}, [""])) for version in (countable, change.after))
            counted = next(
                (record_change.rows for record_change in compare_village(*states).unmasked), counted
            )
            effects = tuple(effects_in(counted))
            tables = (
                replace(table, entered=replace(table.entered, effects=effects))
                for table in change.rows.tables
            )
            change = replace(change, rows=FileChanges(tuple(tables)))
        if any(table.entered.unreadable for table in counted.tables):
            self._countable[change.key] = countable
        return change

    def _others(self, listed: Container[str], item: str) -> list[RecordVersion]:
        return [
            version
            for path, version in self._standing.items()
            if path not in listed and version.subject.name == item
        ]

    def _words_in(self, version: FileVersion) -> Sequence[WordLine] | None:
        if not version.blob:
            return ()
        content = self._read(version.blob)
        return None if content is None else resolved_words(content, self._config.catalogue)


def _among(records: Mapping[str, RecordVersion | None], paths: Sequence[str]) -> dict[str, RecordVersion]:
    return {path: record for path in paths if (record := records.get(path)) is not None}


def _repeats_a_key(changes: FileChanges) -> bool:
    keyed = (table.difference for table in changes.tables if table.difference.key)
    return any(len({*map(table.key_of, table.added)}) < len(table.added) for table in keyed)
