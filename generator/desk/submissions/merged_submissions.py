"""Finds the submissions that a form merged into a later one, what it overwrote, and makes them wait again.

For example, a clerk types a row into a table that a colleague's submission has already changed. The new
submission includes both rows, and the colleague's is withdrawn. If the new one is withdrawn in turn, the
colleague's waits for review again.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass

from generator.core.git.remote.submission_refs import WAITING
from generator.core.git.repository import GitRefusedError, Repository
from generator.core.language import _, join_list, join_texts, translate_term
from generator.core.values.item import DisclosureItem
from generator.desk.submissions.contacts import CONTACTS, contacts_in
from generator.desk.submissions.journal import move_or_refuse
from generator.desk.submissions.replay import commits_of_submission, replay
from generator.desk.submissions.submission_contents import SubmissionContents, SubmittedVersions
from generator.desk.submissions.submission_index import SubmissionRecord
from generator.desk.submissions.submission_message import FORMERLY, trailer_line
from generator.desk.submissions.submission_name import submission_name
from generator.desk.submissions.submission_status import find_submission
from generator.importer.import_row import rows_in, without_worked_out
from generator.importer.receipts.receipt_changes import key_of

# A row's key and a column.
_Cell = tuple[tuple[str, ...], str]
_RowsByKey = Mapping[tuple[str, ...], Mapping[str, str]]


def included_in(repository: Repository, contents: SubmissionContents, name: str) -> list[SubmissionRecord]:
    """Return the submissions that were withdrawn because the one called ``name`` holds their rows."""
    records = []
    for earlier in find_submission(repository, contents, name).message.instead:
        with suppress(GitRefusedError):  # a purge may have deleted it
            records.append(find_submission(repository, contents, earlier))
    return [record for record in records if record.submission.is_merged]


@dataclass(frozen=True, slots=True)
class Overwritten:
    """A table in which a submission replaces what a colleague with ``role`` handed in as ``earlier``.

    ``changes`` say how; those of a list of persons quote nothing.
    """

    earlier: str
    role: str
    title: str
    changes: tuple[str, ...]


def overwritten_by(repository: Repository, contents: SubmissionContents, name: str) -> list[Overwritten]:
    """Return the tables in which a submission overwrites what colleagues entered in earlier ones."""

    def tables_of(record: SubmissionRecord) -> dict[str, SubmittedVersions]:
        tables = contents.read([(record.number, record.commit, record.message)]).get(record.number, ())
        return {table.sheet.path: table for table in tables}

    later = find_submission(repository, contents, name)
    overwritten = []
    later_tables = tables_of(later) if later.message.instead else {}
    retyped: dict[tuple[str, str], set[_Cell]] = {}
    for earlier in later.message.instead:
        with suppress(GitRefusedError):  # a purge may have deleted it
            chain = [find_submission(repository, contents, earlier)]
            while chain:
                record = chain.pop()
                included = included_in(repository, contents, record.number)
                chain += included
                if record.submission.role == later.submission.role:
                    continue
                bases = {
                    path: table.ours
                    for submission_record in included
                    for path, table in tables_of(submission_record).items()
                }
                for path, theirs in tables_of(record).items():
                    if path not in later_tables:
                        continue
                    base = bases.get(path, theirs.before)
                    seen = retyped.setdefault((record.submission.role, path), set())
                    if changes := tuple(_changes(theirs, base, later_tables[path].ours, seen)):
                        overwritten.append(
                            Overwritten(earlier, record.submission.role, theirs.sheet.title, changes)
                        )
    return overwritten


def _changes(
    theirs: SubmittedVersions, base: bytes | None, ours: bytes, retyped: set[_Cell]
) -> Iterator[str]:
    """Yield a message for each change that ``theirs`` made to ``base`` and that ``ours`` overwrites.

    Cells in ``retyped`` are skipped, because their author changed them again later. The cells that ``theirs``
    changed are added to that set.
    """
    item = theirs.location.item
    if ours == theirs.ours:
        return
    if not theirs.ours:
        yield _("it was “nothing to report”")
        return
    if item is CONTACTS:
        yield from _lost_contacts(base, theirs.ours, ours)
        return
    versions = [
        None if item.is_document else rows_in(content, item, theirs.sheet.path, theirs.location.mappings)
        for content in (base, theirs.ours, ours)
    ]
    if item.is_private or None in versions or not item.schema.primary_key:
        yield _("different content")
        return
    before, entered, after = (_rows_by_key(item, rows or ()) for rows in versions)
    yield from _overwritten_rows(item, before, entered, after, retyped)


def _rows_by_key(item: DisclosureItem, rows: Iterable[Mapping[str, str]]) -> _RowsByKey:
    return {key_of(item.schema, row): row for row in rows}


def _lost_contacts(base: bytes | None, theirs: bytes, ours: bytes) -> Iterator[str]:
    """Yield a message for each phone number that ``theirs`` added to ``base`` and that ``ours`` lacks."""
    kept = (*(contacts_in(base) or ()), *(contacts_in(ours) or ()))
    for office in contacts_in(theirs) or ():
        if office not in kept:
            yield _("{row} is gone").format(row=f"{office.title} {office.phone} ")


def _overwritten_rows(
    item: DisclosureItem, before: _RowsByKey, entered: _RowsByKey, after: _RowsByKey, retyped: set[_Cell]
) -> Iterator[str]:
    """Yield a message for each change from ``before`` to ``entered`` that ``after`` does not keep."""
    for key in {**entered, **before}:
        was = before.get(key, {})
        row = entered.get(key)
        label = _("No. {row}").format(row=join_list(key))
        if row is None or key not in after:
            # The row was entered and is now gone, or it was deleted and is now back.
            if (row is None) != (key not in after) and row != was:
                yield (_("{row} is gone") if row else _("{row} is back")).format(row=label)
            continue
        changed = {column: cell for column, cell in row.items() if cell != was.get(column, "")}
        for column, cell in without_worked_out(item, row, changed).items():
            is_last_word = (key, column) not in retyped
            retyped.add((key, column))
            if is_last_word and cell != after[key][column]:
                change = " → ".join(text or _("(empty)") for text in (cell, after[key][column]))
                yield join_texts(" ", (label, translate_term(column), change))


def wait_again(repository: Repository, records: Iterable[SubmissionRecord]) -> None:
    """Resubmit withdrawn submissions unchanged. They get new names, as the server has archived the old ones.

    Forms write no lists of persons, so only the main repository is concerned.
    """
    for record in records:
        (submitted,) = commits_of_submission(repository, record.commit, 1)
        line = trailer_line(repository.repo_root, FORMERLY, record.number)
        commit = replay(repository, submitted, submitted.parents[0], f"{line}\n")
        ref = WAITING + submission_name(record.number.rpartition("-")[0], commit)
        move_or_refuse(repository, [(ref, commit, repository.find(ref) or "")])
