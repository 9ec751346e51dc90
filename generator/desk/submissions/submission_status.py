"""Reads the status of every submission from git."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from weakref import WeakKeyDictionary

from generator.core.git.commit_messages import list_notes
from generator.core.git.remote.submission_refs import BRANCH
from generator.core.git.repository import GitRefusedError, Repository
from generator.core.language import _
from generator.desk.submissions.submission import (
    EVERY_KIND,
    ONLY_TABLES,
    Submission,
    SubmissionKind,
)
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_index import (
    ARCHIVES,
    FinishedIndex,
    SubmissionRecord,
    Villages,
    WaitingIndex,
    approved_submissions,
    archived_submissions,
    newest_first,
    of_wanted_villages,
    villages_of,
)
from generator.desk.submissions.submission_message import number_greps

__all__ = ["SubmissionRecord", "find_submission", "list_finished", "list_waiting"]


class LapsedError(GitRefusedError):
    """The tables of a posting or a revert have changed since the request, so nothing is left to sign."""


_waiting: WeakKeyDictionary[SubmissionContents, WaitingIndex] = WeakKeyDictionary()
_finished: WeakKeyDictionary[Repository, FinishedIndex] = WeakKeyDictionary()


def list_waiting(
    repository: Repository, contents_store: SubmissionContents, kinds: Container[SubmissionKind] = ONLY_TABLES
) -> list[SubmissionRecord]:
    """Return the submissions that await review, newest first; conflicting or replaced ones are STALE."""
    records = _waiting.setdefault(contents_store, WaitingIndex()).records(repository, contents_store)
    return [record for record in records if record.submission.kind in kinds]


def finished_by_village(repository: Repository) -> Mapping[Villages, Sequence[SubmissionRecord]]:
    """Return each village's latest approved, reverted, rejected and withdrawn submissions."""
    return _finished.setdefault(repository, FinishedIndex()).groups(repository)


def list_finished(repository: Repository) -> Iterator[SubmissionRecord]:
    """Yield the latest finished submissions of tables of every village, newest first."""
    groups = finished_by_village(repository).values()
    yield from newest_first(
        record for group in groups for record in group if not record.submission.is_request
    )


def list_submissions(
    repository: Repository,
    contents_store: SubmissionContents,
    is_wanted: Callable[[Submission], bool],
    kinds: Container[SubmissionKind] = ONLY_TABLES,
) -> list[SubmissionRecord]:
    """Return the waiting, then the finished submissions of the villages for which one ``is_wanted``."""
    waiting = list(of_wanted_villages(list_waiting(repository, contents_store, kinds), is_wanted))
    groups = [group for group in finished_by_village(repository).values() if is_wanted(group[0].submission)]
    finished = newest_first(record for group in groups for record in group if record.submission.kind in kinds)
    # A submission may have been finished between the two readings, and would then be listed twice.
    numbers = {record.number for record in finished}
    return [*(record for record in waiting if record.number not in numbers), *finished]


def list_beside(
    contents_store: SubmissionContents, submission: Submission, kinds: Container[SubmissionKind] = ONLY_TABLES
) -> list[Submission]:
    """Return the submissions that share a village with ``submission``."""
    repository = contents_store.record_roots.main_repository
    folders = villages_of(submission)
    records = list_submissions(
        repository,
        contents_store,
        lambda other_submission: bool(villages_of(other_submission) & folders),
        kinds,
    )
    return [record.submission for record in records]


def find_submission(
    repository: Repository, contents_store: SubmissionContents, number: str
) -> SubmissionRecord:
    """Return the submission called ``number``; raises GitRefusedError if there is none."""
    if record := look_up_submission(repository, contents_store, number):
        return record
    raise GitRefusedError(_("There is no submission numbered “{number}”").format(number=number))


def look_up_submission(
    repository: Repository, contents_store: SubmissionContents, number: str
) -> SubmissionRecord | None:
    """Return the submission called ``number``, or None."""
    return next(
        (record for record in _candidates(repository, contents_store, number) if record.number == number),
        None,
    )


def _candidates(
    repository: Repository, contents_store: SubmissionContents, number: str
) -> Iterator[SubmissionRecord]:
    yield from list_waiting(repository, contents_store, EVERY_KIND)
    for group in finished_by_village(repository).values():
        yield from group
    greps = number_greps(number)
    yield from approved_submissions(list_notes(repository.repo_root, "-F", *greps, "-n", "9", "HEAD"))
    yield from archived_submissions(repository, [folder + number.removeprefix(BRANCH) for folder in ARCHIVES])
