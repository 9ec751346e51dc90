"""Reads the status of every submission from git."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from generator._internal.desk.submissions.submission import Submission, SubmissionStatus
from generator._internal.desk.submissions.submission_contents import BRANCH, DONE, WAITING, SubmissionContents
from generator._internal.desk.submissions.submission_message import (
    NUMBER,
    PREPARED,
    REASON,
    RETURNED,
    REVIEWED,
    WITHDRAWN,
    SubmissionMessage,
    parse_message,
)
from generator._internal.git.commit_messages import CommitMessage, list_notes, list_ref_commits
from generator._internal.git.repository import GitRefusedError, Repository
from generator._internal.messages import _

_MAX_LISTED = 50


@dataclass(frozen=True, slots=True)
class SubmissionRecord:
    """A submission with its parsed message (``message``) and its commit in the main repository.

    The commit is the submitted one or, after approval, the merge.
    """

    submission: Submission
    commit: str
    message: SubmissionMessage

    @property
    def number(self) -> str:
        """Return the submission's name, which is that of its branch."""
        return self.submission.name


def list_waiting(repository: Repository, contents_store: SubmissionContents) -> list[SubmissionRecord]:
    """Return the submissions that await review, newest first; conflicting or replaced ones are STALE."""
    refs = (f"--no-merged={repository.branch()}", "--sort=-committerdate", f"{WAITING}{BRANCH}")
    commits = [
        (log_entry.ref.removeprefix(WAITING), log_entry)
        for log_entry in list_ref_commits(repository.repo_root, *refs)
    ]
    messages = {number: parse_message(log_entry.text) for number, log_entry in commits}
    replaced = {name for message in messages.values() for name in message.instead}
    tables = contents_store.read(
        (number, log_entry.commit, messages[number]) for number, log_entry in commits
    )
    records = []
    for number, log_entry in commits:
        message = messages[number]
        if not message.sheets:
            continue
        is_stale = number in replaced or any(table.has_moved for table in tables.get(number, ()))
        state = SubmissionStatus.STALE if is_stale else SubmissionStatus.WAITING
        records.append(_submission_record(number, log_entry, message, state, log_entry.commit))
    return records


def list_finished(repository: Repository) -> Iterator[SubmissionRecord]:
    """Yield the latest approved, reverted, rejected and withdrawn submissions, newest first."""
    grep = f"--grep={NUMBER}: {BRANCH}"
    commits = list_notes(repository.repo_root, "-F", grep, "-n", str(3 * _MAX_LISTED), "HEAD")
    records = list(_approved_submissions(commits))
    for kind, reason_trailer in (("returned", RETURNED), ("withdrawn", WITHDRAWN)):
        refs = (f"--count={_MAX_LISTED}", "--sort=-committerdate", f"{DONE}{kind}/")
        for log_entry in list_ref_commits(repository.repo_root, *refs):
            message = parse_message(log_entry.text)
            number = BRANCH + log_entry.ref.removeprefix(f"{DONE}{kind}/")
            if message.sheets and log_entry.parents:
                state = SubmissionStatus.RETURNED if kind == "returned" else SubmissionStatus.UNDONE
                records.append(
                    _submission_record(
                        number, log_entry, message, state, log_entry.parents[0], message.get(reason_trailer)
                    )
                )
    records.sort(key=lambda record: record.submission.moment, reverse=True)
    yield from records[:_MAX_LISTED]


def find_submission(
    repository: Repository, contents_store: SubmissionContents, number: str
) -> SubmissionRecord:
    """Return the submission called ``number``; raises GitRefusedError if there is none."""
    for record in list_waiting(repository, contents_store):
        if record.number == number:
            return record
    for record in list_finished(repository):
        if record.number == number:
            return record
    grep = f"--grep={NUMBER}: {number}"
    commits = list_notes(repository.repo_root, "-F", grep, "-n", "9", "HEAD")
    for record in _approved_submissions(
        log_entry for log_entry in commits if number in parse_message(log_entry.text).get(NUMBER)
    ):
        if record.number == number:
            return record
    raise GitRefusedError(_("没有编号为「{number}」的提交").format(number=number))


def _approved_submissions(commits: Iterator[CommitMessage]) -> Iterator[SubmissionRecord]:
    reverted: dict[str, tuple[CommitMessage, SubmissionMessage]] = {}
    approved: dict[str, tuple[CommitMessage, SubmissionMessage]] = {}
    for log_entry in commits:
        message = parse_message(log_entry.text)
        number = message.get(NUMBER)
        if not message.sheets or not number.startswith(BRANCH):
            continue
        if message.get(WITHDRAWN):
            reverted.setdefault(number, (log_entry, message))
        elif len(log_entry.parents) == 2 and message.get(REVIEWED):
            approved.setdefault(number, (log_entry, message))
    for number, (log_entry, message) in approved.items():
        if number not in reverted:
            yield _submission_record(number, log_entry, message, SubmissionStatus.LANDED, log_entry.commit)
            continue
        revert, revert_message = reverted[number]
        record = _submission_record(
            number,
            log_entry,
            message,
            SubmissionStatus.UNDONE,
            log_entry.commit,
            revert_message.get(WITHDRAWN),
        )
        yield replace(record, submission=replace(record.submission, moment=revert.moment))


def _submission_record(
    number: str,
    log_entry: CommitMessage,
    message: SubmissionMessage,
    state: SubmissionStatus,
    commit: str,
    answer: str = "",
) -> SubmissionRecord:
    is_approved = len(log_entry.parents) == 2
    submission = Submission(
        name=number,
        titles=message.titles,
        paths=message.paths,
        role=message.get(PREPARED),
        reason=message.get(REASON),
        moment=log_entry.moment,
        state=state,
        reviewer=message.reviewer[0],
        commit=log_entry.commit if is_approved else "",
        answer=answer,
    )
    return SubmissionRecord(submission, commit, message)
