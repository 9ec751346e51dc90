"""Requests: the submissions that bring no tables, but ask for a posting or a revert.

A posting records when and where a table was put on the notice board. A request waits as a branch whose commit
changes no file. Its files are worked out when it is signed, because other approvals write to the same
register meanwhile. One that is signed on the spot has no branch or name.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from generator.core.git.remote.submission_refs import BRANCH, WAITING
from generator.core.git.repository import CommitAuthor
from generator.core.language import _
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.submissions.journal import move_or_refuse
from generator.desk.submissions.posting import Posting, posted_registers
from generator.desk.submissions.privacy_check import (
    reason_of,
    reject_listed_names,
    reject_party_names,
    reject_personal_data,
    validate_role,
)
from generator.desk.submissions.revert_files import following_files, restored_files
from generator.desk.submissions.submission import Submission, SubmissionKind, SubmissionStatus
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_message import (
    AGAIN,
    KIND,
    POSTED,
    PREPARED,
    REASON,
    SubmittedTableEntry,
    csv_line,
    format_message,
)
from generator.desk.submissions.submission_name import submission_name
from generator.desk.submissions.submission_status import (
    LapsedError,
    SubmissionRecord,
    find_submission,
)


@dataclass(frozen=True, slots=True)
class Effects:
    """What signing a request would write, for which of its tables, and what it does to other tables."""

    files: Mapping[Path, bytes | None]
    sheets: Sequence[SubmittedTableEntry]
    notices: Sequence[str] = ()


def posting_request(
    approved: Sequence[Submission], posting: Posting, role: str, moment: datetime, *, is_again: bool = False
) -> Submission:
    """Return the request to register one posting for the tables of all the ``approved`` submissions."""
    request = _request(SubmissionKind.POSTING, approved, role, moment)
    return replace(request, posting=tuple(posting.cells().values()), is_again=is_again)


def revert_request(approved: Submission, role: str, reason: str, moment: datetime) -> Submission:
    """Return the request to revert an approved submission."""
    request = _request(SubmissionKind.REVERT, [approved], role, moment)
    return replace(request, reason=reason_of(reason, is_required=True))


def _request(kind: SubmissionKind, approved: Sequence[Submission], role: str, moment: datetime) -> Submission:
    titles: list[str] = []
    paths: list[str] = []
    about: list[str] = []
    for submission in approved:
        titles += submission.titles
        paths += submission.paths
        about += [submission.name] * len(submission.paths)
    return Submission(
        name="",
        titles=tuple(titles),
        paths=tuple(paths),
        role=validate_role(role),
        reason="",
        moment=moment,
        state=SubmissionStatus.WAITING,
        kind=kind,
        about=tuple(about),
    )


def effects_of(contents: SubmissionContents, request: Submission) -> Effects:
    """Return what a request would do now; raises GitRefusedError if it cannot be signed.

    Later periods are checked only once the request has a ``reviewer``, because until then they may be
    reverted too.
    """
    roots = contents.record_roots
    if request.kind is SubmissionKind.POSTING:
        registers, posted = posted_registers(contents, request)
        tables = zip(request.paths, request.titles, request.about, strict=True)
        sheets = [
            SubmittedTableEntry(path, title, about=name)
            for path, title, name in tables
            if (path, name) in posted
        ]
        return Effects(registers, sheets)
    stored = find_submission(roots.main_repository, contents, request.about[0])
    approved = stored.submission
    if (
        approved.state is not SubmissionStatus.LANDED
        or approved.is_request
        or approved.paths != request.paths
    ):
        raise LapsedError(FixedReason.ALREADY_DECIDED.text)
    require_nameless(contents, stored, reason_of(request.reason, is_required=True))
    restored = restored_files(contents, stored)
    recomputed, notices = following_files(roots, request, restored) if request.reviewer else ({}, [])
    sheets = [replace(sheet, about=approved.name) for sheet in stored.message.sheets]
    return Effects({**restored, **recomputed}, sheets, notices)


def request_trailers(request: Submission) -> dict[str, str]:
    """Return the lines of a commit message that say who asks for what."""
    again = "1" if request.is_again else ""
    return {KIND: request.kind, POSTED: csv_line(request.posting), AGAIN: again, PREPARED: request.role}


def store_request(
    contents: SubmissionContents, request: Submission, effects: Effects, earlier: Sequence[Submission]
) -> Submission:
    """Commit a request on a new branch. Its message names the ``earlier`` requests, so its id is new."""
    roots, sheets = contents.record_roots, effects.sheets
    trailers = request_trailers(request) | {REASON: request.reason}
    text = format_message(
        roots.root,
        _("Awaiting review"),
        sheets,
        trailers,
        [submission.name for submission in earlier],
    )
    reject_personal_data(roots, {}, text, request.moment.date())
    repository = roots.main_repository
    tip = repository.tip(repository.branch())
    commit = repository.commit(tip, {}, text, CommitAuthor(request.role, request.moment), parents=(tip,))
    name = submission_name(f"{BRANCH}{request.kind}-{request.moment:%Y-%m-%d}", commit)
    move_or_refuse(repository, [(f"{WAITING}{name}", commit, "")])
    return find_submission(repository, contents, name).submission


def require_nameless(contents: SubmissionContents, stored: SubmissionRecord, reason: str) -> None:
    """Refuse a reason that names a person on a submission's lists, or a payee, handler or approver."""
    locations = list(map(contents.record_roots.locate, stored.message.paths))
    tables = contents.read([(stored.number, stored.commit, stored.message)]).get(stored.number, ())
    versions = [(table.location, text) for table in tables for text in (table.before, table.ours, table.now)]
    versions += [(location, location.path.read_bytes()) for location in locations if location.path.is_file()]
    reject_listed_names(reason, versions, contents.record_roots.root)
    parties = contents.parties(stored.number, stored.commit, tables)
    handed_in = (text for party in parties for text in (party.before, party.ours))
    reject_party_names(reason, contents.record_roots, locations, handed_in)
