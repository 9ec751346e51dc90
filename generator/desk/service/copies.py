"""Deletes the desk's copies of submitted lists of persons once they may no longer be kept."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from pathlib import Path

from generator.core.values.fixed_reasons import FixedReason
from generator.desk.service.workspace import Workspace
from generator.desk.submissions.expired_copies import delete_expired_copies
from generator.desk.submissions.revert import Revert
from generator.desk.submissions.submission import SubmissionStatus
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_index import SubmissionRecord
from generator.desk.submissions.submission_status import list_submissions, list_waiting, look_up_submission


class ListCopies:
    """The copies that the desk holds of lists whose folder is not under git."""

    def __init__(self, workspace: Workspace, contents_store: SubmissionContents, revert: Revert) -> None:
        self.workspace = workspace
        self._record_roots = workspace.record_roots
        self._contents_store = contents_store
        self._revert = revert

    def expire_copies(self, has_expired: Callable[[SubmissionRecord | Path], bool]) -> None:
        """Delete the copies of lists that have left their folder, and of closed ones that have expired."""
        with self.workspace.lock:
            self.delete_closed_copies(has_expired)
            delete_expired_copies(self._record_roots, self._contents_store, self.workspace.home)

    def withdraw_abandoned(self, is_abandoned: Callable[[SubmissionRecord], bool], moment: datetime) -> None:
        """Withdraw the waiting lists that nobody has reviewed in time, and delete the desk's copies."""
        store = self._contents_store
        if not (held := store.held()):
            return
        reason = FixedReason.ABANDONED
        for record in list_waiting(self._record_roots.main_repository, store):
            if record.number in held and is_abandoned(record):
                with self.workspace.locked():
                    self._revert.undo(record.number, record.submission.role, reason, moment)
                    store.deletions.delete(store.folder_of(record.number))

    def delete_closed_copies(self, is_due: Callable[[SubmissionRecord | Path], bool]) -> None:
        """Delete the due copies of returned, withdrawn and reverted lists, without taking the write lock.

        ``is_due`` is asked about the submission, or about the folder of copies if its submission is gone.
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
                store.deletions.delete(store.folder_of(number))
