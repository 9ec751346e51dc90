"""Reads what a stored submission contains: its tables, notes, authors and other files.

A "display path" is a file's path as findings show it. "Parties" are the payees, handlers and approvers of a
ledger, which are stored privately. A table that ``is_apart`` is stored outside the main repository.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache

from generator.core.git.ref_stamp import ref_stamp
from generator.core.git.repository import GitRefusedError, Repository
from generator.core.values.resource import MAPPING_FILE, WORDS, WordLine
from generator.desk.submissions.merged_submissions import Overwritten, included_in, overwritten_by
from generator.desk.submissions.posting import superseded_paths
from generator.desk.submissions.submission import Submission, SubmissionStatus
from generator.desk.submissions.submission_contents import SubmissionContents, SubmittedVersions
from generator.desk.submissions.submission_index import SubmissionRecord
from generator.desk.submissions.submission_message import FORMERLY
from generator.desk.submissions.submission_status import find_submission, list_finished
from generator.read.registers.village_words import added_words

_KEPT_FILES = 4


class SubmissionDetails:
    """Looks up the contents of submissions by their names. It writes nothing."""

    def __init__(self, contents_store: SubmissionContents) -> None:
        self._record_roots = contents_store.record_roots
        self._contents_store = contents_store
        self._last_versions: tuple[object, Sequence[SubmittedVersions]] | None = None
        # A review asks several times for the same words and mappings.
        self._file_versions = lru_cache(_KEPT_FILES)(_before_and_after)

    def clear_caches(self) -> None:
        """Forget the cached versions, which a write may have outdated or erased."""
        self._last_versions = None
        self._file_versions.cache_clear()

    def tables_of(self, name: str) -> tuple[tuple[str, bytes | None, bytes], ...]:
        """Return the display path, current content and submitted content of each table of a submission."""
        self._record_roots.refresh()
        return tuple((table.sheet.path, table.now, table.ours) for table in self._versions_of(name))

    def _versions_of(self, name: str) -> Sequence[SubmittedVersions]:
        """Return a submission's tables; the last public ones are cached, as one page asks many times."""
        repository = self._record_roots.main_repository
        stamp = ref_stamp(repository.store)
        stored = find_submission(repository, self._contents_store, name)
        key = (name, stored.commit, stamp, self._record_roots.content_roots())
        last = self._last_versions
        if last is not None and last[0] == key:
            return last[1]
        tables = self._contents_store.read([(stored.number, stored.commit, stored.message)]).get(name, [])
        if not any(entry.is_apart for entry in stored.message.sheets):
            self._last_versions = key, tables
        return tables

    def bases_of(self, name: str) -> dict[str, bytes | None]:
        """Return the tables of a submission as they were when it was made, by display path."""
        return {table.sheet.path: table.before for table in self._versions_of(name)}

    def parties_of(self, name: str) -> dict[str, SubmittedVersions | None]:
        """Return the parties that came with a submission, by their ledger's path; None if not here."""
        tables = self._versions_of(name)
        by_path = dict.fromkeys(table.sheet.path for table in tables if table.sheet.has_parties)
        if by_path:
            commit = find_submission(self._record_roots.main_repository, self._contents_store, name).commit
            by_path |= {file.sheet.path: file for file in self._contents_store.parties(name, commit, tables)}
        return by_path

    def words_of(self, name: str, folder: str) -> tuple[WordLine, ...]:
        """Return the lines that a submission adds to the words.csv of the village in ``folder``."""
        return added_words(*self.village_file(name, f"{folder}/{WORDS}"))

    def mappings_of(self, name: str, folder: str) -> bytes | None:
        """Return the mappings.yaml that the village in ``folder`` has in a submission."""
        return self.village_file(name, f"{folder}/{MAPPING_FILE}")[1]

    def village_file(self, name: str, file: str) -> Sequence[bytes | None]:
        """Return a public file as it is before and after a submission."""
        roots = self._record_roots
        stored = find_submission(roots.main_repository, self._contents_store, name)
        path = roots.content_roots()[0] / file
        root = roots.of(path)
        if root.repository is None:
            return None, None
        try:
            commit = self._contents_store.commit_in(root, stored.number, stored.commit)
        except GitRefusedError:
            return None, None  # a list of persons has no branch in the public root
        return self._file_versions(root.repository, commit, root.name(path))

    def registers_of(self, name: str) -> dict[str, str]:
        """Return a submission's register lines by display path; cells that approval fills are empty."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        return {entry.path: entry.register for entry in stored.message.sheets if entry.register}

    def notes_of(self, name: str) -> dict[str, tuple[tuple[str, str], ...]]:
        """Return the notes on a submission's tables by display path; an older submission has none."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        return {entry.path: entry.notes for entry in stored.message.sheets if entry.notes}

    def reverted_content(self, display_path: str) -> bytes | None:
        """Return a table as it was before its last revert; None if there was none, or no git."""
        with suppress(GitRefusedError):
            for record in list_finished(self._record_roots.main_repository):
                entry = record.submission
                if entry.state is SubmissionStatus.UNDONE and entry.commit and display_path in entry.paths:
                    versions = self.tables_of(entry.name)
                    return next((ours for path, _now, ours in versions if path == display_path), None)
        return None

    def overwritten_by(self, name: str) -> list[Overwritten]:
        """Return where a submission replaces what a colleague had handed in for review."""
        return overwritten_by(self._record_roots.main_repository, self._contents_store, name)

    def superseded_paths(self, name: str) -> set[str]:
        """Return the paths of an approved submission that are gone, or that a later one has changed."""
        return superseded_paths(self._contents_store, name)

    def _included_in(self, name: str) -> list[SubmissionRecord]:
        repository = self._record_roots.main_repository
        return included_in(repository, self._contents_store, name)

    def included_in(self, name: str) -> list[Submission]:
        """Return the submissions that a form has merged into this one."""
        return [record.submission for record in self._included_in(name)]

    def authors_of(self, name: str) -> set[str]:
        """Return the roles that handed in a submission, or one that was merged into it."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        roles = {stored.submission.role}
        for record in self._included_in(name):
            roles |= self.authors_of(record.number)
        return roles

    def sources_of(self, name: str) -> list[str]:
        """Return the names under which a submission, and those merged into it, were handed in."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        merged = (source for record in self._included_in(name) for source in self.sources_of(record.number))
        return [*merged, stored.message.get(FORMERLY) or name]


def _before_and_after(repository: Repository, commit: str, name: str) -> tuple[bytes | None, ...]:
    return tuple(repository.read([f"{commit}^1:{name}", f"{commit}:{name}"]))
