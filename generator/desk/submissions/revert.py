"""Rejects or withdraws a waiting submission, and reverts an approved one with a new commit.

A submission is a clerk's branch of changed tables, and its ``number`` is the branch's name. A record root is
a repository or folder with data files.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from generator.core.git.locked_keys import UnlockedKey
from generator.core.git.remote.submission_refs import WAITING
from generator.core.git.repository import CommitAuthor, busy_error
from generator.core.language import _
from generator.desk.submissions.approve import Approval
from generator.desk.submissions.privacy_check import (
    reason_of,
    reject_personal_data,
    validate_role,
)
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.requests import require_nameless, revert_request
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.submissions.submission import Submission
from generator.desk.submissions.submission_contents import (
    SubmissionContents,
    done_ref,
)
from generator.desk.submissions.submission_message import (
    NUMBER,
    REASON,
    RETURNED,
    REVIEWED,
    WITHDRAWN,
    format_message,
    signed_as,
)
from generator.desk.submissions.submission_status import SubmissionRecord, find_submission


class Revert:
    """Takes submissions back without losing their content."""

    def __init__(
        self,
        record_roots: RecordRoots,
        contents_store: SubmissionContents,
        reviewers: Reviewers,
        approval: Approval,
    ) -> None:
        self._record_roots, self._contents_store = record_roots, contents_store
        self._reviewers, self._approval = reviewers, approval

    def reject(
        self, number: str, reviewer: str, passphrase: str, reason: str, moment: datetime
    ) -> Submission:
        """Return a submission to the clerk with a reason, by a commit that the reviewer's key signs."""
        reason_text = reason_of(reason, is_required=True)
        stored = self._find_submission(number)
        self._approval.waiting_tables(stored)
        person = self._approval.reviewer_of(stored.submission, reviewer)
        require_nameless(self._contents_store, stored, reason_text)
        trailers = {REVIEWED: signed_as(person), RETURNED: reason_text}
        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            self._archive(
                stored, "returned", _("Send back"), trailers, CommitAuthor(person.role, moment), key
            )
        return find_submission(self._record_roots.main_repository, self._contents_store, number).submission

    def undo(
        self,
        number: str,
        role: str,
        reason: str,
        moment: datetime,
        reviewer: str = "",
        passphrase: str = "",
        *,
        is_confirmed: bool = False,
    ) -> Submission:
        """Revert an approved submission with a reviewer's signature, or withdraw a waiting one.

        The author may withdraw alone. Reverting needs a second person, just as approving did.
        """
        author = CommitAuthor(validate_role(role), moment)
        reason_text = reason_of(reason, is_required=True)
        stored = self._find_submission(number)
        if stored.submission.is_open:
            require_nameless(self._contents_store, stored, reason_text)
            self._archive(stored, "withdrawn", _("Withdraw"), {WITHDRAWN: reason_text}, author, None)
        else:
            request = revert_request(stored.submission, role, reason, moment)
            self._approval.sign_request(request, reviewer, passphrase, moment, is_confirmed=is_confirmed)
        return self._find_submission(number).submission

    def decline(self, number: str, reason: str, author: CommitAuthor) -> None:
        """Return a posting or a revert without a signature, as the desks of earlier releases did."""
        self._archive(
            self._find_submission(number), "returned", _("Send back"), {RETURNED: reason}, author, None
        )

    def _find_submission(self, number: str) -> SubmissionRecord:
        self._record_roots.main_repository.branch()
        return find_submission(self._record_roots.main_repository, self._contents_store, number)

    def _archive(
        self,
        stored: SubmissionRecord,
        kind: str,
        verb: str,
        trailers: Mapping[str, str],
        author: CommitAuthor,
        key: UnlockedKey | None,
    ) -> None:
        """Archive the submission's branches; in the main repository, add a commit with the reason."""
        number, message = stored.number, stored.message
        lines = {NUMBER: number, **message.lasting, REASON: message.get(REASON), **trailers}
        text = format_message(
            self._record_roots.root,
            verb,
            message.sheets,
            lines,
            message.instead,
        )
        reject_personal_data(self._record_roots, {}, text, author.moment.date())
        for record_root in reversed(self._record_roots.all()):
            repository = record_root.repository
            tip = repository.find(f"{WAITING}{number}") if repository is not None else None
            if repository is None or tip is None:
                continue
            archived = tip
            if record_root.folder == self._record_roots.main_repository.repo_root:
                archived = repository.commit(tip, {}, text, author, parents=(tip,), key=key)
            refs = [(done_ref(kind, number), archived, ""), (f"{WAITING}{number}", "", tip)]
            if not repository.move(refs, number):
                raise busy_error(
                    _("Not done: another program is writing to this repository; try again in a moment")
                )
