"""Sends the desk's commits to the server: in the background, at the press of a button, or in bundles."""

from __future__ import annotations

import traceback
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path

from generator.core.git.repository import GitRefusedError
from generator.core.language import N_, translate_message
from generator.core.system.disk_errors import is_disk_full
from generator.core.values.finding import SetupError
from generator.desk.service.workspace import Workspace, by_writer
from generator.desk.submissions.journal import remove_stale_locks
from generator.desk.submissions.plain_words import log_problem
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.sync.merge_remote import RemoteMerge
from generator.desk.sync.publisher import Publisher
from generator.desk.sync.publisher_state import PublisherState
from generator.desk.sync.publisher_thread import PublisherThread
from generator.desk.sync.server_clone import ServerError
from generator.desk.sync.sync import Sync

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


class SyncService:
    """Runs the publisher and reports on it. In a pool process, ``owner`` writes and answers for it."""

    def __init__(self, workspace: Workspace, reviewers: Reviewers, owner: SyncService | None) -> None:
        self.workspace = workspace
        self.owner = owner
        self._record_roots = workspace.record_roots
        self._sync = Sync(self._record_roots, reviewers, workspace.home)
        remote_merge = RemoteMerge(self._record_roots, reviewers)
        self._publisher = Publisher(
            self._record_roots, self._sync, remote_merge, workspace.writing, workspace.home
        )
        # Why the last round failed: for users, and as it was written to the log.
        self._problem = ""
        self._logged_problem = ""

    def start_publisher(self, clock: Callable[[], datetime]) -> None:
        """Publish, and look for changes, in the background; nothing else may be working in the clones."""

        def run_round() -> bool | None:
            has_more = self.publish_round(clock())
            if not has_more:
                # Notice changes made by hand. The lock waits for a write that has updated only some files.
                with self.workspace.lock, suppress(OSError):
                    self.workspace.look_for_changes()
            return None if self._problem else has_more

        with suppress(GitRefusedError):
            remove_stale_locks(self._record_roots)
        self.workspace.recover()
        self.workspace.publisher_thread = PublisherThread(run_round)
        self.workspace.publisher_thread.start()

    def stop_publisher(self) -> None:
        """Return once the background publisher has ended."""
        if self.workspace.publisher_thread is not None:
            self.workspace.publisher_thread.stop()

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
            self._problem = _DISK_FULL if is_disk_full(error, self.workspace.root) else _NOT_SENT
            return False
        self._problem = self._logged_problem = ""
        return has_more

    def publisher_state(self) -> PublisherState:
        """Return a copy of what the publisher remembers."""
        if self.owner is not None:
            return self.owner.publisher_state()
        state = self._publisher.state
        return replace(state, handed_back=dict(state.handed_back), still_public=list(state.still_public))

    def problem(self) -> str:
        """Return, in plain words, what keeps the county's desk from publishing; "" if nothing does."""
        if self.owner is not None:
            return self.owner.problem()
        return translate_message(self._problem) if self._problem else self.unpublished()

    def loss(self, today: date) -> str:
        """Return the warning that a recent change, such as a posting, had to be taken back; or ""."""
        return self.publisher_state().loss(today)

    @by_writer
    def push(self) -> str:
        """Push the main branch and the waiting submissions, and return a message for the user."""
        with self.workspace.locked(is_atomic=False):
            return self._sync.push()

    def unsent(self) -> frozenset[str] | None:
        """Return the commits that were not sent yet; None where there is nowhere to send them."""
        self._record_roots.refresh()
        return self._sync.unsent()

    def unconfirmed(self) -> frozenset[str]:
        """Return the commits that the county's desk may yet have to take back: the server lacks them."""
        if not self.workspace.is_county_desk:
            return frozenset()
        return self._sync.unsent() or frozenset()

    def unpublished(self) -> str:
        """Return why the server did not publish the last push, or "" if it did."""
        if self.workspace.is_county_desk:
            return translate_message(_NOT_PUBLISHED) if self.publisher_state().has_failed else ""
        return self._sync.unpublished()

    @by_writer
    def bundle(self, folder: Path, today: date) -> tuple[Path, ...]:
        """Write the commits that the remote lacks as git bundles, and return their paths."""
        with self.workspace.locked():
            return self._sync.bundle(folder, today)

    @by_writer
    def receive(self, bundle: Path) -> str:
        """Import a bundle, and return a message about its contents."""
        with self.workspace.locked(is_atomic=False):
            return self._sync.receive(bundle)
