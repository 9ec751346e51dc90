"""The web app's entry point to submissions: submit, approve, reject, revert and sync.

A submission is a branch with a clerk's changed tables, or with her request for a posting or a revert.
A reviewer approves it with a signed merge.
"""

from __future__ import annotations

import threading
import traceback
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import date, datetime
from functools import lru_cache, partial, wraps
from pathlib import Path
from typing import Any, TypeVar, cast

from generator.audit.flags.flag_log import Step, with_step
from generator.core.config.county_language import in_county_language
from generator.core.git.ref_stamp import ref_stamp
from generator.core.git.repository import CommitAuthor, GitRefusedError, Repository
from generator.core.language import N_, _, translate_message
from generator.core.system.deletions import Deletions
from generator.core.system.disk_errors import is_disk_full, require_room
from generator.core.values.finding import SetupError
from generator.core.values.fixed_reasons import FixedReason, reason_stored_as
from generator.core.values.resource import MAPPING_FILE, WORDS, WordLine
from generator.desk.admission.admissions import Admissions
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.submissions.approve import Approval
from generator.desk.submissions.direct_write import write_directly
from generator.desk.submissions.expired_copies import (
    delete_expired_copies,
)
from generator.desk.submissions.journal import is_unfinished, journalled, remove_stale_locks
from generator.desk.submissions.merged_submissions import (
    Overwritten,
    included_in,
    overwritten_by,
    wait_again,
)
from generator.desk.submissions.plain_words import log_problem, plain_words
from generator.desk.submissions.posting import Posting, superseded_paths
from generator.desk.submissions.record_roots import RecordRoots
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
from generator.desk.submissions.submission_contents import SubmissionContents, SubmittedVersions
from generator.desk.submissions.submission_index import SubmissionRecord
from generator.desk.submissions.submission_message import FORMERLY, desk_author
from generator.desk.submissions.submission_status import (
    LapsedError,
    find_submission,
    list_beside,
    list_finished,
    list_submissions,
    list_waiting,
    look_up_submission,
)
from generator.desk.submissions.submit import Outcome, submit, submit_each
from generator.desk.submissions.writer import Writer
from generator.desk.sync.merge_remote import RemoteMerge
from generator.desk.sync.publisher import Publisher
from generator.desk.sync.publisher_state import PublisherState
from generator.desk.sync.publisher_thread import PublisherThread
from generator.desk.sync.server_clone import ServerError
from generator.desk.sync.sync import Sync
from generator.read.folders.find_files import FLAG_FILES, County
from generator.read.registers.village_words import added_words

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

_NOT_SENT = N_(
    "The site cannot be updated just now. All that was submitted or approved is saved, "
    "and the desk tries again by itself; if this stays, tell the county's technician."
)
_NOT_PUBLISHED = N_(
    "All that was approved is saved, but the site was not updated this time. The desk tries again by itself; "
    "if this stays, tell the county's technician."
)
_DISK_FULL = N_(
    "The server's disk is full, so the site cannot be updated for now. All that was saved is there; "
    "tell the county's technician."
)
_KEPT_FILES = 4
_Method = TypeVar("_Method", bound=Callable[..., Any])


def _by_writer(method: _Method) -> _Method:
    """Have the desk's one writer run a method of the service, whichever thread or process calls it."""

    @wraps(method)
    def hand_over(service: SubmissionService, *arguments: object, **keywords: object) -> object:
        if service.owner is None:
            return service.writer.run(partial(method, service, *arguments, **keywords))
        try:
            return getattr(service.owner, method.__name__)(*arguments, **keywords)
        finally:
            service.look_for_changes()

    return cast(_Method, hand_over)


def _by_owner(method: _Method) -> _Method:
    """Have the process that publishes answer a method of the service."""

    @wraps(method)
    def ask(service: SubmissionService, *arguments: object) -> object:
        if service.owner is None:
            return method(service, *arguments)
        return getattr(service.owner, method.__name__)(*arguments)

    return cast(_Method, ask)


class SubmissionService:
    """Handles the submissions of one county; keys are stored in ``home``, never in the repository.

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
        self.root, self.home = root, home_folder
        self.owner = owner
        self.writer = Writer()
        self._is_county_desk = is_county_desk
        self._record_roots = RecordRoots(root)
        shared_deletions = owner.deletions if owner else None
        self._contents_store = SubmissionContents(self._record_roots, home_folder, shared_deletions)
        self.deletions: Deletions = self._contents_store.deletions
        self._reviewers = Reviewers(self._record_roots, home_folder)
        self._admissions = Admissions(self._record_roots, self._reviewers, home_folder)
        self._approval = Approval(self._record_roots, self._contents_store, self._reviewers)
        self._revert = Revert(self._record_roots, self._contents_store, self._reviewers, self._approval)
        self._sync = Sync(self._record_roots, self._reviewers, home_folder)
        remote_merge = RemoteMerge(self._record_roots, self._reviewers)
        self._publisher = Publisher(self._record_roots, self._sync, remote_merge, self._writing, home_folder)
        self._thread: PublisherThread | None = None
        self._on_change: Callable[[], object] = lambda: None
        # Called at the end of every write, before another begins.
        self.after_write: Callable[[], object] = lambda: None
        self._problem = self._logged_problem = ""
        self._last_versions: tuple[object, Sequence[SubmittedVersions]] | None = None
        # A review asks several times for the same words and mappings.
        self._file_versions = lru_cache(_KEPT_FILES)(_before_and_after)
        # The writer, the publisher and the clean-up take turns in the repositories.
        self._lock = threading.RLock()

    @contextmanager
    def _locked(self, *, is_atomic: bool = True) -> Iterator[None]:
        """Hold the write lock for somebody's request; the publisher then sends what it wrote."""
        try:
            with self._writing(is_atomic=is_atomic):
                yield
        except GitRefusedError as refusal:
            self._worded(refusal)
            raise
        finally:
            if self._thread is not None:
                self._thread.wake()

    @contextmanager
    def _writing(self, *, is_atomic: bool) -> Iterator[None]:
        assert self.owner is None, "a method that writes lacks @_by_writer"
        with self._lock:
            self._record_roots.refresh()
            # Better not to begin than to be stopped halfway.
            require_room(self.root)
            repository = self._record_roots.main_repository
            stamp = ref_stamp(repository.store)
            try:
                with journalled(self._record_roots, is_atomic=is_atomic):
                    yield
            finally:
                self._last_versions = None
                self._file_versions.cache_clear()
                if self._thread is not None and stamp != ref_stamp(repository.store):
                    self.look_for_changes()
                with suppress(SetupError, OSError):
                    self.after_write()

    def _worded(self, refusal: GitRefusedError) -> GitRefusedError:
        """Return a refusal in the words of this desk; raises OSError if a full disk is behind it."""
        require_room(self.root)
        if self._is_county_desk:
            refusal.args = (plain_words(refusal),)
            refusal.detail = ""
        return refusal

    def watch(self, counties: Callable[[], County], on_change: Callable[[], object]) -> None:
        """Let only ``look_for_changes`` look at the county's files from now on, and not every request.

        ``counties`` returns the villages. ``on_change`` is called whenever the files may have changed.
        """
        self._record_roots.counties = counties
        self._record_roots.is_watched = True
        self._on_change = on_change

    def look_for_changes(self) -> None:
        """Reload the county's settings and villages if their files have changed."""
        # With broken settings the last good ones serve, so that their correction can be fetched.
        # Without a repository, tables can still be checked.
        with suppress(SetupError, GitRefusedError):
            self._record_roots.reload()
        self._on_change()

    def recover(self) -> None:
        """Finish or undo the write during which the desk was stopped; failing that, the next write does."""
        with suppress(GitRefusedError, SetupError, OSError):
            if is_unfinished(self._record_roots):
                with self._writing(is_atomic=True):
                    return

    def start_publisher(self, clock: Callable[[], datetime]) -> None:
        """Publish, and look for changes, in the background; nothing else may be working in the clones."""

        def run_round() -> bool | None:
            has_more = self.publish_round(clock())
            if not has_more:
                # For a change made by hand; not while a write has updated only some files.
                with self._lock, suppress(OSError):
                    self.look_for_changes()
            return None if self._problem else has_more

        with suppress(GitRefusedError):
            remove_stale_locks(self._record_roots)
        self.recover()
        self._thread = PublisherThread(run_round)
        self._thread.start()

    def stop_publisher(self) -> None:
        """Return once the background publisher has ended."""
        if self._thread is not None:
            self._thread.stop()

    def publish_round(self, moment: datetime) -> bool:
        """Take in what the server has and send what it lacks; return whether another round is needed.

        It raises nothing: ``problem`` says what went wrong, and the log has the details.
        """
        try:
            self._record_roots.refresh()
            has_more = self._publisher.run_round(moment)
        except Exception as error:  # the publisher must outlive whatever goes wrong
            is_expected = isinstance(error, ServerError | GitRefusedError | SetupError | OSError)
            details = str(error) if is_expected else traceback.format_exc()
            if details != self._logged_problem:
                log_problem(details)
            self._logged_problem = details
            self._problem = _DISK_FULL if is_disk_full(error, self.root) else _NOT_SENT
            return False
        self._problem = self._logged_problem = ""
        return has_more

    @_by_owner
    def publisher_state(self) -> PublisherState:
        """Return a copy of what the publisher remembers."""
        state = self._publisher.state
        return replace(state, handed_back=dict(state.handed_back), still_public=list(state.still_public))

    @_by_owner
    def problem(self) -> str:
        """Return, in words for anybody, what keeps the county's desk from publishing; "" if nothing does."""
        return translate_message(self._problem) if self._problem else self.unpublished()

    def loss(self, today: date) -> str:
        """Return the sentence on postings or keys that the server lately could not have, or ""."""
        return self.publisher_state().loss(today)

    @_by_writer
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

    @_by_writer
    def hand_in_each(
        self, parts: Sequence[NewSubmission], moment: datetime, *, over: Sequence[str] = ()
    ) -> list[Outcome]:
        """Commit each of several submissions on a branch of its own, and return the outcome of each."""
        with self._locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcomes = submit_each(self._record_roots, self._contents_store, parts, moment, over)
            for part, outcome in zip(parts, outcomes, strict=True):
                self._withdraw_included(part, outcome, moment)
        return [
            self._worded(result) if isinstance(result, GitRefusedError) else result for result in outcomes
        ]

    def _withdraw_included(self, new_submission: NewSubmission, outcome: Outcome, moment: datetime) -> None:
        """Withdraw the waiting submission that a form has continued, so that one is left to review."""
        if not isinstance(outcome, Submission) or all(
            table.includes is None for table in new_submission.tables
        ):
            return
        # Should this fail, the earlier one stays as replaced, and cannot be approved either.
        with suppress(GitRefusedError):
            stored = find_submission(self._record_roots.main_repository, self._contents_store, outcome.name)
            overwritten = {
                overwritten_table.earlier for overwritten_table in self.overwritten_by(outcome.name)
            }
            for name in stored.message.instead:
                reason = FixedReason.OVERWRITTEN if name in overwritten else FixedReason.MERGED
                self._revert.undo(name, new_submission.role, reason, moment)

    def overwritten_by(self, name: str) -> list[Overwritten]:
        """Return where a submission replaces what a colleague had handed in for review."""
        return overwritten_by(self._record_roots.main_repository, self._contents_store, name)

    def reverted_content(self, display_path: str) -> bytes | None:
        """Return a table as it was before its last revert; None if there was none, or no git."""
        with suppress(GitRefusedError):
            for record in list_finished(self._record_roots.main_repository):
                entry = record.submission
                if entry.state is SubmissionStatus.UNDONE and entry.commit and display_path in entry.paths:
                    versions = self.tables_of(entry.name)
                    return next((ours for path, _now, ours in versions if path == display_path), None)
        return None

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
        state = self.publisher_state()
        return [state.explained(stored.submission) for stored in records]

    def beside(
        self, submission: Submission, kinds: Container[SubmissionKind] = ONLY_TABLES
    ) -> list[Submission]:
        """Return the submissions that share a village with ``submission``."""
        return list_beside(self._contents_store, submission, kinds)

    def standing(self) -> tuple[list[Submission], frozenset[str]]:
        """Return the submissions and the ``unconfirmed`` commits, by the last settings that could be read."""
        with suppress(SetupError):
            self._record_roots.refresh()
        # Asked twice: an approval may be made, or taken back, while the submissions are listed.
        before = self.unconfirmed()
        records = list_submissions(
            self._record_roots.main_repository, self._contents_store, lambda _any: True
        )
        return [record.submission for record in records], before | self.unconfirmed()

    def is_all_in_git(self) -> bool:
        """Return whether every erasure leaves a record; a folder without git is simply edited."""
        return all(root.repository is not None for root in self._record_roots.all())

    def expire_copies(self, has_expired: Callable[[SubmissionRecord | Path], bool]) -> None:
        """Delete the copies of lists that have left their folder, and of closed ones that have expired."""
        with self._lock:
            self.delete_closed_copies(has_expired)
            delete_expired_copies(self._record_roots, self._contents_store, self.home)

    def withdraw_abandoned(self, is_abandoned: Callable[[SubmissionRecord], bool], moment: datetime) -> None:
        """Withdraw the waiting lists that nobody has reviewed in time, and delete the desk's copies."""
        store = self._contents_store
        if not (held := store.held()):
            return
        reason = FixedReason.ABANDONED
        for record in list_waiting(self._record_roots.main_repository, store):
            if record.number in held and is_abandoned(record):
                with self._locked():
                    self._revert.undo(record.number, record.submission.role, reason, moment)
                    self.deletions.delete(store.folder_of(record.number))

    def delete_closed_copies(self, is_due: Callable[[SubmissionRecord | Path], bool]) -> None:
        """Delete the due copies of returned, withdrawn and reverted lists; it waits for no write.

        ``is_due`` is asked about the submission, or about the folder if that has none any more.
        """
        store = self._contents_store
        closed = (SubmissionStatus.RETURNED, SubmissionStatus.UNDONE)
        if not (held := store.held()):
            return
        repository = self._record_roots.main_repository
        recent = {record.number: record for record in list_submissions(repository, store, lambda _any: True)}
        for number in held:
            record = recent.get(number) or look_up_submission(repository, store, number)
            is_closed = record is None or record.submission.state in closed
            if is_closed and is_due(record or store.folder_of(number)):
                self.deletions.delete(store.folder_of(number))

    def waiting(self) -> list[Submission]:
        """Return the submissions that can be approved as they are, newest first."""
        self._record_roots.refresh()
        records = list_waiting(self._record_roots.main_repository, self._contents_store)
        return [
            record.submission for record in records if record.submission.state is SubmissionStatus.WAITING
        ]

    def tables_of(self, name: str) -> tuple[tuple[str, bytes | None, bytes], ...]:
        """Return the display path, current content and submitted content of each table of a submission."""
        self._record_roots.refresh()
        return tuple((table.sheet.path, table.now, table.ours) for table in self._versions_of(name))

    def _versions_of(self, name: str) -> Sequence[SubmittedVersions]:
        """Return a submission's tables; one page asks many times, so the last public ones are kept."""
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

    def bases_of(self, name: str) -> dict[str, bytes | None]:
        """Return the tables of a submission as they were when it was made, by display path."""
        return {table.sheet.path: table.before for table in self._versions_of(name)}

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

    @_by_writer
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

    @_by_writer
    def retire(self, name: str, reason: str, moment: datetime) -> None:
        """Delete a key, and take its reviewer off the list; what it has signed still verifies."""
        with self._locked():
            self._reviewers.retire(name, reason, moment)

    @_by_writer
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

    @_by_writer
    def admit(self, request: AdmissionRequest, reviewer: str, passphrase: str, moment: datetime) -> None:
        """List a new reviewer by a commit that a reviewer of the same places signs."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self._locked():
            self._admissions.admit(request, reviewer, passphrase, moment)

    @_by_writer
    def sign_off(
        self, name: str, reviewer: str, passphrase: str, moment: datetime
    ) -> Submission | tuple[Conflict, ...]:
        """Merge a submission into the main branch with a commit that the reviewer signs."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self._locked():
            delete_expired_copies(self._record_roots, self._contents_store, self.home)
            outcome = self._approval.sign_off(name, reviewer, passphrase, moment)
            if isinstance(outcome, Submission):
                self._withdraw_lapsed(outcome)
            return outcome

    @_by_writer
    def reject(self, name: str, reviewer: str, passphrase: str, reason: str, moment: datetime) -> Submission:
        """Return a submission to the clerk with a reason; its content is archived."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self._locked():
            return self._revert.reject(name, reviewer, passphrase, reason, moment)

    def effects_of(self, request: Submission) -> Effects:
        """Return what a posting or a revert would do now; raises GitRefusedError if it cannot be signed."""
        return effects_of(self._contents_store, request)

    @_by_writer
    def ask(self, request: Submission) -> Submission:
        """Hand in a posting or a revert, in place of one that waits for the same tables."""
        with self._locked():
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

    @_by_writer
    def sign_at_once(
        self, request: Submission, reviewer: str, passphrase: str, *, is_confirmed: bool = True
    ) -> None:
        """Write a posting or a revert that need not wait, because the reviewer is at the desk."""
        with self._reviewers.unlocking(reviewer, passphrase, request.moment), self._locked():
            self._approval.sign_request(
                request, reviewer, passphrase, request.moment, is_confirmed=is_confirmed
            )
            self._withdraw_lapsed(request)

    @_by_writer
    def decline(self, name: str, role: str, moment: datetime) -> None:
        """Return a posting or a revert without reason or signature, as the desks of earlier releases did."""
        with self._locked():
            self._revert.decline(name, FixedReason.UNSTATED, CommitAuthor(role, moment))

    def _withdraw_lapsed(self, signed: Submission) -> None:
        """Withdraw the requests of which a signature has left nothing; failing that, their page says so."""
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

    @_by_writer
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
        with self._reviewers.unlocking(reviewer, passphrase, moment), self._locked():
            undone = self._revert.undo(
                name, role, reason, moment, reviewer, passphrase, is_confirmed=is_confirmed
            )
            if not undone.commit:
                wait_again(self._record_roots.main_repository, self._included_in(name))
            return undone

    def _included_in(self, name: str) -> list[SubmissionRecord]:
        repository = self._record_roots.main_repository
        return included_in(repository, self._contents_store, name)

    def included_in(self, name: str) -> list[Submission]:
        """Return the submissions that a form has merged into this one."""
        return [record.submission for record in self._included_in(name)]

    def authors_of(self, name: str) -> set[str]:
        """Return the roles that handed in a submission, or one that was merged into it."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        return {stored.submission.role}.union(
            *(self.authors_of(record.number) for record in self._included_in(name))
        )

    def sources_of(self, name: str) -> list[str]:
        """Return the names under which a submission, and those merged into it, were handed in."""
        stored = find_submission(self._record_roots.main_repository, self._contents_store, name)
        merged = (source for record in self._included_in(name) for source in self.sources_of(record.number))
        return [*merged, stored.message.get(FORMERLY) or name]

    def superseded_paths(self, name: str) -> set[str]:
        """Return the paths of an approved submission that are gone, or that a later one has changed."""
        return superseded_paths(self._contents_store, name)

    @_by_writer
    def add_flag_step(
        self, log: Path, step: Step, moment: datetime, attached: Mapping[str, bytes] | None = None
    ) -> None:
        """Add a step to a village's private file of questions and answers; raises FlagLogError."""
        # No commit of the records belongs to it, so one that was cut short is finished.
        with self._locked(is_atomic=False):
            config = self._record_roots.open()
            stored = log.read_bytes() if log.is_file() else b""
            files = {log: with_step(stored, step.as_stored(config.root), config.settings.language)}
            files |= {log.parent / FLAG_FILES / name: content for name, content in (attached or {}).items()}
            author = desk_author(self._record_roots.root, moment)
            write_directly(self._record_roots, files, _("Note a step of a question"), author)

    @_by_writer
    def write_evidence(
        self, make: Callable[[], Mapping[Path, bytes | None]], role: str, moment: datetime, subject: str = ""
    ) -> None:
        """Commit the bank's files, or others, that ``make`` returns; no other write comes between the two."""
        with self._locked():
            write_directly(self._record_roots, make(), subject or _("The bank"), CommitAuthor(role, moment))

    @_by_writer
    def push(self) -> str:
        """Push the main branch and the waiting submissions, and return a message for the user."""
        with self._locked(is_atomic=False):
            return self._sync.push()

    def unsent(self) -> frozenset[str] | None:
        """Return the commits that were not sent yet; None where there is nowhere to send them."""
        self._record_roots.refresh()
        return self._sync.unsent()

    def unconfirmed(self) -> frozenset[str]:
        """Return the commits that the county's desk may yet have to take back: the server lacks them."""
        return (self._sync.unsent() if self._is_county_desk else None) or frozenset()

    def unpublished(self) -> str:
        """Return why the server did not publish the last push, or "" if it did."""
        if self._is_county_desk:
            return translate_message(_NOT_PUBLISHED) if self.publisher_state().has_failed else ""
        return self._sync.unpublished()

    @_by_writer
    def bundle(self, folder: Path, today: date) -> tuple[Path, ...]:
        """Write the commits that the remote lacks as git bundles, and return their paths."""
        with self._locked():
            return self._sync.bundle(folder, today)

    @_by_writer
    def receive(self, bundle: Path) -> str:
        """Import a bundle, and return a message about its contents."""
        with self._locked(is_atomic=False):
            return self._sync.receive(bundle)


def _before_and_after(repository: Repository, commit: str, name: str) -> tuple[bytes | None, ...]:
    return tuple(repository.read([f"{commit}^1:{name}", f"{commit}:{name}"]))
