"""Enrols, admits and retires reviewers, under the write lock.

To "enrol" is to make a key and list it at once. To "admit" is to list a key that somebody has asked for.
``locations`` are the folders of the villages or townships that the reviewer may sign for.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from generator.desk.admission.admissions import Admissions
from generator.desk.service.workspace import Workspace, by_writer
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.submissions.submission import Reviewer


class KeyService:
    """Manages the reviewers and their keys. In a pool process, ``owner`` writes for it."""

    def __init__(self, workspace: Workspace, reviewers: Reviewers, owner: KeyService | None) -> None:
        self.workspace = workspace
        self.owner = owner
        self._record_roots = workspace.record_roots
        self._reviewers = reviewers
        self._admissions = Admissions(workspace.record_roots, reviewers, workspace.home)

    def reviewers(self) -> list[Reviewer]:
        """Return the county's reviewers."""
        self._record_roots.refresh()
        return self._reviewers.reviewers()

    @by_writer
    def enrol(
        self, role: str, locations: Sequence[str], passphrase: str, moment: datetime, *, invitation: str = ""
    ) -> Reviewer:
        """Create a passphrase-protected key for a reviewer, and commit its public key.

        The caller must have checked that the reviewer may be admitted. For an account's key, ``invitation``
        says who consented.
        """
        with self.workspace.locked():
            return self._reviewers.enrol(role, locations, passphrase, moment, invitation=invitation)

    def account_keys(self) -> list[str]:
        """Return the names of the keys made here for accounts, until they are retired."""
        return self._reviewers.account_keys()

    @by_writer
    def retire(self, name: str, reason: str, moment: datetime) -> None:
        """Delete a key, and take its reviewer off the list; what it has signed still verifies."""
        with self.workspace.locked():
            self._reviewers.retire(name, reason, moment)

    @by_writer
    def ask_admission(
        self, role: str, locations: Sequence[str], passphrase: str, today: date
    ) -> AdmissionRequest:
        """Create a passphrase-protected key, which signs nothing until somebody else admits it."""
        with self.workspace.locked():
            return self._admissions.ask(role, locations, passphrase, today)

    def waiting_admissions(self, today: date) -> list[AdmissionRequest]:
        """Return the recent requests made here that nobody has admitted."""
        self._record_roots.refresh()
        return self._admissions.waiting(today)

    @by_writer
    def admit(self, request: AdmissionRequest, reviewer: str, passphrase: str, moment: datetime) -> None:
        """List a new reviewer by a commit that a reviewer of the same places signs."""
        with self._reviewers.unlocking(reviewer, passphrase, moment), self.workspace.locked():
            self._admissions.admit(request, reviewer, passphrase, moment)
