"""Finds the submissions that a form merged into a later one, and makes them wait again."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from generator._internal.desk.submissions.journal import move_or_refuse
from generator._internal.desk.submissions.submission_contents import WAITING, SubmissionContents
from generator._internal.desk.submissions.submission_index import MERGED, SubmissionRecord
from generator._internal.desk.submissions.submission_status import find_submission
from generator._internal.desk.sync.hand_back import commits_of_submission, replay
from generator._internal.git.repository import GitRefusedError, Repository
from generator._internal.messages import _


def included_in(repository: Repository, contents: SubmissionContents, name: str) -> list[SubmissionRecord]:
    """Return the submissions that were withdrawn because the one called ``name`` holds their rows."""
    records = []
    for earlier in find_submission(repository, contents, name).message.instead:
        with suppress(GitRefusedError):  # a purge may have deleted it
            records.append(find_submission(repository, contents, earlier))
    return [record for record in records if record.submission.answer in (MERGED, _(MERGED))]


def wait_again(repository: Repository, records: Iterable[SubmissionRecord]) -> None:
    """Hand withdrawn submissions in again as they were, under new names: the server keeps the old as done.

    Forms write no lists of persons, so the main repository has all of them.
    """
    for record in records:
        (submitted,) = commits_of_submission(repository, record.commit, 1)
        commit = replay(repository, submitted, submitted.parents[0], f"重交: {record.number}\n")
        ref = f"{WAITING}{record.number.rpartition('-')[0]}-{commit[:7]}"
        move_or_refuse(repository, [(ref, commit, repository.find(ref) or "")])
