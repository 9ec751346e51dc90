"""The web app's entry point to submissions: submit, approve, reject, revert and sync.

A submission is a branch with a clerk's changed tables, or with her request for a posting or a revert. A
reviewer approves it with a signed merge. A "posting" records when and where a table was put on the village's
notice board. To "hand in" is to submit, and to "sign off" is to approve.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from generator.audit.flags.flag_log import Step, with_step
from generator.core.config.county_language import in_county_language
from generator.core.git.repository import CommitAuthor, GitRefusedError
from generator.core.language import _
from generator.core.system.deletions import Deletions
from generator.core.values.finding import SetupError
from generator.core.values.fixed_reasons import FixedReason, reason_stored_as
from generator.desk.service.copies import ListCopies
from generator.desk.service.details import SubmissionDetails
from generator.desk.service.keys import KeyService
from generator.desk.service.syncing import SyncService
from generator.desk.service.workspace import Workspace, by_writer
from generator.desk.submissions.approve import Approval
from generator.desk.submissions.direct_write import write_directly
from generator.desk.submissions.expired_copies import delete_expired_copies
from generator.desk.submissions.merged_submissions import included_in, wait_again
from generator.desk.submissions.posting import Posting
from generator.desk.submissions.requests import Effects, effects_of, store_request
from generator.desk.submissions.revert import Revert
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.submissions.submission import (
    EVERY_KIND,
    ONLY_TABLES,
    Conflict,
    NewSubmission,
    Reviewer,
    Submission,
    SubmissionKind,
    SubmissionStatus,
    SubmittedTable,
)
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_message import desk_author
from generator.desk.submissions.submission_status import (
    LapsedError,
    find_submission,
    list_beside,
    list_submissions,
    list_waiting,
)
from generator.desk.submissions.submit import Outcome, submit, submit_each
from generator.read.folders.find_files import FLAG_FILES

__all__ = [
    "Conflict",
    "GitRefusedError",
    "NewSubmission",
    "Posting",
    "Reviewer",
    "Submission",
    "SubmissionService",
    "SubmissionStatus",
    "SubmittedTable",
]


class SubmissionService:
    """Submits, approves, returns and reverts the submissions of one county.

    Its parts ``details``, ``keys``, ``sync`` and ``copies`` do the related jobs. Keys are stored in ``home``,
    never in the repository.

    Every method may raise GitRefusedError with a message for the user, and SetupError for a broken
    configuration. On the county's desk (``is_county_desk``) no message names git or the server.

    In a pool process the service only reads. Its ``owner``, the request process's service, writes for it.
    """

    def __init__(
        self,
        root: Path,
        home_folder: Path,
        *,
        is_county_desk: bool = False,
        owner: SubmissionService | None = None,
    ) -> None:
        self.home = home_folder
        self.owner = owner
        self.workspace = Workspace(
            root, home_folder, is_county_desk=is_county_desk, is_in_pool=owner is not None
        )
        self._record_roots = self.workspace.record_roots
        shared_deletions = owner.deletions if owner else None
        self._contents_store = SubmissionContents(self._record_roots, home_folder, shared_deletions)
        self.deletions: Deletions = self._contents_store.deletions
        self._reviewers = Reviewers(self._record_roots, home_folder)
        self._approval = Approval(self._record_roots, self._contents_store, self._reviewers)
        self._revert = Revert(self._record_roots, self._contents_store, self._reviewers, self._approval)

        self.details = SubmissionDetails(self._contents_store)
        self.keys: KeyService = KeyService(self.workspace, self._reviewers, owner.keys if owner else None)
        self.sync: SyncService = SyncService(self.workspace, self._reviewers, owner.sync if owner else None)
        self.copies = ListCopies(self.workspace, self._contents_store, self._revert)
        self.workspace.clear_caches = self.details.clear_caches

    def submissions(
        self,
        is_wanted: Callable[[Submission], bool] | None = None,
        kinds: Container[SubmissionKind] = ONLY_TABLES,
    ) -> list[Submission]:
        """Return the waiting submissions, then each village's last fifty finished ones, each newest first.

        ``is_wanted`` chooses villages: it is asked about one submission of each.
        """
        self._record_roots.refresh()
        main_repository = self._record_roots.main_repository
        records = list_submissions(
            main_repository, self._contents_store, is_wanted or (lambda _any: True), kinds
        )
        state = self.sync.publisher_state()
        return [state.explained(stored.submission) for stored in records]

    def waiting(self) -> list[Submission]:
        """Return the submissions that can be approved as they are, newest first."""
        self._record_roots.refresh()
        records = list_waiting(self._record_roots.main_repository, self._contents_store)
        return [
            record.submission for record in records if record.submission.state is SubmissionStatus.WAITING
        ]

    def beside(
        self, submission: Submission, kinds: Container[SubmissionKind] = ONLY_TABLES
    ) -> list[Submission]:
        """Return the submissions that share a village with ``submission``."""
        return list_beside(self._contents_store, submission, kinds)

    def standing(self) -> tuple[list[Submission], frozenset[str]]:
        """Return the submissions and the ``unconfirmed`` commits, by the last settings that could be read."""
        with suppress(SetupError):
            self._record_roots.refresh()
        # Read the unconfirmed commits twice: an approval may be made or taken back during the listing.
        before = self.sync.unconfirmed()
        records = list_submissions(
            self._record_roots.main_repository, self._contents_store, lambda _any: True
        )
        return [record.submission for record in records], before | self.sync.unconfirmed()

    def is_all_in_git(self) -> bool:
        """Return whether every erasure leaves a record; a folder without git is simply edited."""
        return all(root.repository is not None for root in self._record_roots.all())

    @by_writer
    def hand_in(
        self, new_submission: NewSubmission, moment: datetime, *, over: Sequence[str] = ()
    ) -> Submission | tuple[Conflict, ...]:
        """Commit a submission on a branch of its own, or return its conflicts.

        ``over`` are the display paths whose conflict the clerk has seen and chosen to override.
        """
        with self.workspace.locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcome = submit(self._record_roots, self._contents_store, new_submission, moment, over)
            self._withdraw_included(new_submission, outcome, moment)
            return outcome

    @by_writer
    def hand_in_each(
        self, parts: Sequence[NewSubmission], moment: datetime, *, over: Sequence[str] = ()
    ) -> list[Outcome]:
        """Commit each of several submissions on a branch of its own, and return the outcome of each."""
        with self.workspace.locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcomes = submit_each(self._record_roots, self._contents_store, parts, moment, over)
            for part, outcome in zip(parts, outcomes, strict=True):
                self._withdraw_included(part, outcome, moment)
        return [
            self.workspace.worded(result) if isinstance(result, GitRefusedError) else result
            for result in outcomes
        ]

    def _withdraw_included(self, new_submission: NewSubmission, outcome: Outcome, moment: datetime) -> None:
        """Withdraw the waiting submission that a form has continued, so that one is left to review."""
        if not isinstance(outcome, Submission):
            return
        if all(table.includes is None for table in new_submission.tables):
            return
        # If this fails, the earlier submission still counts as replaced, and so cannot be approved.
        with suppress(GitRefusedError):
            stored = find_submission(self._record_roots.main_repository, self._contents_store, outcome.name)
            overwritten = {table.earlier for table in self.details.overwritten_by(outcome.name)}
            for name in stored.message.instead:
                reason = FixedReason.OVERWRITTEN if name in overwritten else FixedReason.MERGED
                self._revert.undo(name, new_submission.role, reason, moment)

    @by_writer
    def sign_off(
        self, name: str, reviewer: str, passphrase: str, moment: datetime
    ) -> Submission | tuple[Conflict, ...]:
        """Merge a submission into the main branch with a commit that the reviewer signs."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self.workspace.locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcome = self._approval.sign_off(name, reviewer, passphrase, moment)
            if isinstance(outcome, Submission):
                self._withdraw_lapsed(outcome)
            return outcome

    @by_writer
    def reject(self, name: str, reviewer: str, passphrase: str, reason: str, moment: datetime) -> Submission:
        """Return a submission to the clerk with a reason; its content is archived."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self.workspace.locked():
            return self._revert.reject(name, reviewer, passphrase, reason, moment)

    @by_writer
    def undo(
        self,
        name: str,
        role: str,
        reason: str,
        moment: datetime,
        reviewer: str = "",
        passphrase: str = "",
        *,
        is_confirmed: bool = False,
    ) -> Submission:
        """Revert an approved submission with a reviewer's signature, or withdraw a waiting one.

        What was merged into a withdrawn one waits again.
        A revert that changes other tables too is refused, with what would change, until it ``is_confirmed``.
        """
        with self._reviewers.unlocking(reviewer, passphrase, moment), self.workspace.locked():
            undone = self._revert.undo(
                name, role, reason, moment, reviewer, passphrase, is_confirmed=is_confirmed
            )
            if not undone.commit:
                repository = self._record_roots.main_repository
                wait_again(repository, included_in(repository, self._contents_store, name))
            return undone

    def effects_of(self, request: Submission) -> Effects:
        """Return what a posting or a revert would do now; raises GitRefusedError if it cannot be signed."""
        return effects_of(self._contents_store, request)

    @by_writer
    def ask(self, request: Submission) -> Submission:
        """Hand in a posting or a revert, in place of one that waits for the same tables."""
        with self.workspace.locked():
            effects = self.effects_of(request)
            others = self.beside(request, [request.kind])
            earlier = [
                submission for submission in others if not set(submission.about).isdisjoint(request.about)
            ]
            waiting = [submission for submission in earlier if submission.is_open]
            if not all(set(submission.about) <= set(request.about) for submission in waiting):
                raise GitRefusedError(
                    _(
                        "A posting for this and other tables awaits a signature. "
                        "To change it, take that one back first."
                    )
                )
            asked = store_request(self._contents_store, request, effects, earlier)
            for submission in waiting:
                self._revert.undo(submission.name, request.role, FixedReason.SUPERSEDED, request.moment)
            return asked

    @by_writer
    def sign_at_once(
        self, request: Submission, reviewer: str, passphrase: str, *, is_confirmed: bool = True
    ) -> None:
        """Write a posting or a revert that need not wait, because the reviewer is at the desk."""
        with self._reviewers.unlocking(reviewer, passphrase, request.moment), self.workspace.locked():
            self._approval.sign_request(
                request, reviewer, passphrase, request.moment, is_confirmed=is_confirmed
            )
            self._withdraw_lapsed(request)

    @by_writer
    def decline(self, name: str, role: str, moment: datetime) -> None:
        """Return a posting or a revert without reason or signature, as the desks of earlier releases did."""
        with self.workspace.locked():
            self._revert.decline(name, FixedReason.UNSTATED, CommitAuthor(role, moment))

    def _withdraw_lapsed(self, signed: Submission) -> None:
        """Withdraw the requests that ``signed`` has made obsolete; if that fails, their pages say so."""
        for record in list_waiting(self._record_roots.main_repository, self._contents_store, EVERY_KIND):
            if record.submission.is_request and not set(record.message.paths).isdisjoint(signed.paths):
                with suppress(GitRefusedError):
                    try:
                        self.effects_of(record.submission)
                    except LapsedError as lapse:
                        root = self._record_roots.root
                        reason = reason_stored_as(lapse.message) or in_county_language(root, lapse.message)
                        role = desk_author(root, signed.moment).role
                        self._revert.undo(record.number, role, reason, signed.moment)

    @by_writer
    def add_flag_step(
        self, log: Path, step: Step, moment: datetime, attached: Mapping[str, bytes] | None = None
    ) -> None:
        """Add a step to a village's private file of questions and answers; raises FlagLogError."""
        # A step involves no commit of the records, so an interrupted one is finished instead of undone.
        with self.workspace.locked(is_atomic=False):
            config = self._record_roots.open()
            stored = log.read_bytes() if log.is_file() else b""
            files = {log: with_step(stored, step.as_stored(config.root), config.settings.language)}
            files |= {log.parent / FLAG_FILES / name: content for name, content in (attached or {}).items()}
            author = desk_author(self._record_roots.root, moment)
            write_directly(self._record_roots, files, _("Note a step of a question"), author)

    @by_writer
    def write_evidence(
        self, make: Callable[[], Mapping[Path, bytes | None]], role: str, moment: datetime, subject: str = ""
    ) -> None:
        """Call ``make`` and commit the files that it returns, such as the bank's, all under one lock."""
        with self.workspace.locked():
            write_directly(self._record_roots, make(), subject or _("The bank"), CommitAuthor(role, moment))
