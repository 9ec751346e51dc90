"""The web app's entry point to submissions: submit, approve, reject, revert and sync.

A submission is a branch with a clerk's changed tables; a reviewer approves it with a signed merge.
"""

from __future__ import annotations

import shutil
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import date, datetime
from pathlib import Path

from generator._internal.desk.admission.admission_request import AdmissionRequest
from generator._internal.desk.admission.admissions import Admissions
from generator._internal.desk.submissions.approve import Approval
from generator._internal.desk.submissions.posting import Posting, Postings
from generator._internal.desk.submissions.record_roots import RecordRoots
from generator._internal.desk.submissions.revert import Revert
from generator._internal.desk.submissions.reviewers import Reviewers
from generator._internal.desk.submissions.submission import (
    Conflict,
    NewSubmission,
    Reviewer,
    Submission,
    SubmissionStatus,
    SubmittedTable,
)
from generator._internal.desk.submissions.submission_contents import BRANCH, SubmissionContents
from generator._internal.desk.submissions.submission_status import (
    find_submission,
    list_finished,
    list_waiting,
)
from generator._internal.desk.submissions.submit import Outcome, submit, submit_each
from generator._internal.desk.sync.sync import Sync
from generator._internal.git.repository import GitRefusedError
from generator._internal.messages import _
from generator._internal.records.find_files import ANSWERS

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
    """Handles the submissions of one county; keys are stored in ``home``, never in the repository.

    Every method may raise GitRefusedError with a message for the user, and SetupError for a
    broken configuration.
    """

    def __init__(self, root: Path, home_folder: Path) -> None:
        self.root, self.home = root, home_folder
        self._record_roots = RecordRoots(root)
        self._contents_store = SubmissionContents(self._record_roots, home_folder)
        self._reviewers = Reviewers(self._record_roots, home_folder)
        self._admissions = Admissions(self._record_roots, self._reviewers, home_folder)
        self._approval = Approval(self._record_roots, self._contents_store, self._reviewers)
        self._revert = Revert(self._record_roots, self._contents_store, self._reviewers, self._approval)
        self._postings = Postings(self._record_roots, self._contents_store, self._reviewers)
        self._sync = Sync(self._record_roots, self._reviewers, home_folder)
        # The web app serves several browsers at once, so operations on the repository take turns.
        self._lock = threading.RLock()

    @contextmanager
    def _locked(self) -> Iterator[None]:
        with self._lock:
            self._record_roots.refresh()
            yield

    def hand_in(
        self, new_submission: NewSubmission, moment: datetime, *, over: Sequence[str] = ()
    ) -> Submission | tuple[Conflict, ...]:
        """Commit a submission on a branch of its own, or return its conflicts.

        ``over`` are the display paths whose conflict the clerk has seen and chosen to override.
        """
        with self._locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcome = submit(self._record_roots, self._contents_store, new_submission, moment, over)
            self._withdraw_included(new_submission, outcome, moment)
            return outcome

    def hand_in_each(
        self, parts: Sequence[NewSubmission], moment: datetime, *, over: Sequence[str] = ()
    ) -> list[Outcome]:
        """Commit each of several submissions on a branch of its own, and return the outcome of each."""
        with self._locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcomes = submit_each(self._record_roots, self._contents_store, parts, moment, over)
            for part, outcome in zip(parts, outcomes, strict=True):
                self._withdraw_included(part, outcome, moment)
            return outcomes

    def _withdraw_included(self, new_submission: NewSubmission, outcome: Outcome, moment: datetime) -> None:
        """Withdraw the waiting submission that a form has continued, so that one is left to review."""
        if not isinstance(outcome, Submission) or all(
            table.includes is None for table in new_submission.tables
        ):
            return
        # Should this fail, the earlier one stays as replaced, and cannot be approved either.
        with suppress(GitRefusedError):
            stored = find_submission(self._record_roots.main_repository, self._contents_store, outcome.name)
            for name in stored.message.instead:
                self._revert.undo(name, new_submission.role, _("并进了后交的一份"), moment)

    def submissions(self) -> list[Submission]:
        """Return the waiting submissions, then the last fifty finished ones, each newest first."""
        self._record_roots.refresh()
        main_repository = self._record_roots.main_repository
        waiting = list_waiting(main_repository, self._contents_store)
        return [stored.submission for stored in (*waiting, *list_finished(main_repository))]

    def tables_of(self, name: str) -> tuple[tuple[str, bytes | None, bytes], ...]:
        """Return the display path, current content and submitted content of each table of a submission."""
        self._record_roots.refresh()
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        tables = self._contents_store.read([(stored.number, stored.commit, stored.message)])
        return tuple((table.sheet.path, table.now, table.ours) for table in tables.get(name, ()))

    def bases_of(self, name: str) -> dict[str, bytes | None]:
        """Return the tables of a submission as they were when it was made, by display path."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        tables = self._contents_store.read([(stored.number, stored.commit, stored.message)])
        return {table.sheet.path: table.before for table in tables.get(name, ())}

    def registers_of(self, name: str) -> dict[str, str]:
        """Return a submission's register lines by display path; cells that approval fills are empty."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        return {entry.path: entry.register for entry in stored.message.sheets if entry.register}

    def notes_of(self, name: str) -> dict[str, tuple[tuple[str, str], ...]]:
        """Return the notes on a submission's tables by display path; an older submission has none."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        return {entry.path: entry.notes for entry in stored.message.sheets if entry.notes}

    def reviewers(self) -> list[Reviewer]:
        """Return the county's reviewers."""
        self._record_roots.refresh()
        return self._reviewers.reviewers()

    def enrol(
        self, role: str, locations: Sequence[str], passphrase: str, moment: datetime, *, invitation: str = ""
    ) -> Reviewer:
        """Create a passphrase-protected key for a reviewer, and commit its public key.

        The caller answers for the admission. For an account's key, ``invitation`` says who consented.
        """
        with self._locked():
            return self._reviewers.enrol(role, locations, passphrase, moment, invitation=invitation)

    def account_keys(self) -> list[str]:
        """Return the names of the keys made here for accounts, until they are retired."""
        return self._reviewers.account_keys()

    def retire(self, name: str, reason: str, moment: datetime) -> None:
        """Delete a key, and take its reviewer off the list; what it has signed still verifies."""
        with self._locked():
            self._reviewers.retire(name, reason, moment)

    def ask_admission(
        self, role: str, locations: Sequence[str], passphrase: str, today: date
    ) -> AdmissionRequest:
        """Create a passphrase-protected key, which signs nothing until somebody else admits it."""
        with self._locked():
            return self._admissions.ask(role, locations, passphrase, today)

    def waiting_admissions(self, today: date) -> list[AdmissionRequest]:
        """Return the recent requests made here that nobody has admitted."""
        self._record_roots.refresh()
        return self._admissions.waiting(today)

    def admit(self, request: AdmissionRequest, reviewer: str, passphrase: str, moment: datetime) -> None:
        """List a new reviewer by a commit that a reviewer of the same places signs."""
        with self._locked():
            self._admissions.admit(request, reviewer, passphrase, moment)

    def sign_off(
        self, name: str, reviewer: str, passphrase: str, moment: datetime
    ) -> Submission | tuple[Conflict, ...]:
        """Merge a submission into the main branch with a commit that the reviewer signs."""
        with self._locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            return self._approval.sign_off(name, reviewer, passphrase, moment)

    def reject(self, name: str, reviewer: str, passphrase: str, reason: str, moment: datetime) -> Submission:
        """Return a submission to the clerk with a reason; its content is archived."""
        with self._locked():
            return self._revert.reject(name, reviewer, passphrase, reason, moment)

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

        A revert that changes other tables too is refused, with what would change, until it ``is_confirmed``.
        """
        with self._locked():
            return self._revert.undo(
                name, role, reason, moment, reviewer, passphrase, is_confirmed=is_confirmed
            )

    def add_posting(
        self, name: str, posting: Posting, reviewer: str, passphrase: str, moment: datetime
    ) -> None:
        """Record where and when a submission was posted, which is usually known only after approval."""
        with self._locked():
            self._postings.add(name, posting, reviewer, passphrase, moment)

    def unposted(self) -> frozenset[str]:
        """Return the display paths of approved tables that have no posting date yet."""
        self._record_roots.refresh()
        return self._postings.unposted()

    def push(self) -> str:
        """Push the main branch and the waiting submissions, and return a message for the user."""
        with self._locked():
            return self._sync.push()

    def unsent(self) -> frozenset[str] | None:
        """Return the commits that were not sent yet; None where there is nowhere to send them."""
        self._record_roots.refresh()
        return self._sync.unsent()

    def unpublished(self) -> str:
        """Return why the server did not publish the last push, or "" if it did."""
        return self._sync.unpublished()

    def bundle(self, folder: Path, today: date) -> tuple[Path, ...]:
        """Write the commits that the remote lacks as git bundles, and return their paths."""
        with self._locked():
            return self._sync.bundle(folder, today)

    def receive(self, bundle: Path) -> str:
        """Import a bundle, and return a message about its contents."""
        with self._locked():
            return self._sync.receive(bundle)


def delete_expired_copies(
    record_roots: RecordRoots, contents_store: SubmissionContents, home_folder: Path
) -> None:
    """Delete the copies in ``home_folder`` of approved lists that have expired in a root without git.

    These copies exist only to allow a revert, and must not outlive the list that ``cunwu
    privacy expire`` removes.
    """
    unversioned = [record_root for record_root in record_roots.all() if record_root.repository is None]
    copies = home_folder / "held"
    if not unversioned or not copies.is_dir():
        return
    for folder in sorted(copies.iterdir()):
        names = [path.relative_to(folder / "new") for path in (folder / "new").rglob("*") if path.is_file()]
        names = [name for name in names if name.name != ANSWERS]
        if any((record_root.folder / name).exists() for record_root in unversioned for name in names):
            continue
        try:
            stored = find_submission(record_roots.main_repository, contents_store, f"{BRANCH}{folder.name}")
        except GitRefusedError:
            continue
        if stored.submission.state is SubmissionStatus.LANDED:
            shutil.rmtree(folder)
