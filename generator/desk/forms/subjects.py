"""Says what a form acts on, which is its subject, and in what state that subject is.

The subject follows from the route's arguments, so a new route about a draft or a submission needs no entry
here. A form without a subject creates something, or changes nothing.
"""

from __future__ import annotations

import hashlib
from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar

from flask import url_for

from generator.core.config.permissions import BANK_FOLDER
from generator.core.language import N_, _, translate_message
from generator.desk.accounts.account import AccountState
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.uploads import UploadNotFoundError
from generator.desk.submission_service import GitRefusedError, SubmissionStatus
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import AppContext
from generator.read.folders.find_files import LINKS

GONE = "gone"
_SUBMISSION_CHANGES: Mapping[str, str] = {
    SubmissionStatus.WAITING: N_("This submission is now waiting for review again."),
    SubmissionStatus.STALE: N_("The table on which this submission is based has changed."),
    SubmissionStatus.LANDED: N_("This submission has been approved."),
    SubmissionStatus.RETURNED: N_("This submission has been sent back."),
    SubmissionStatus.UNDONE: N_("This submission has been withdrawn."),
    GONE: N_("This submission can no longer be found."),
}
_ACCOUNT_CHANGES: Mapping[str, str] = {
    AccountState.INVITED: N_("A new invitation has been made for this account."),
    AccountState.ACTIVE: N_("The owner of this account has set a new passphrase."),
    AccountState.CLOSED: N_("This account has been disabled."),
}


@dataclass(frozen=True)
class FormSubject(ABC):
    """What a form acts on; ``name`` is the route's argument that identifies it."""

    name: str

    @abstractmethod
    def state(self, context: AppContext) -> str:
        """Return a short text that changes whenever an open form about the subject becomes outdated."""

    @abstractmethod
    def change(self, state: str) -> str:
        """Return the sentence that says what has happened, given the present ``state``."""

    def address(self) -> str:
        """Return the address of the page that shows the subject."""
        return url_for("home.show")


class Draft(FormSubject):
    """An upload, with its edits and receipts."""

    def state(self, context: AppContext) -> str:
        """Return the draft's version, and a digest of its receipts, which change without the version."""
        try:
            upload = context.uploads.load(self.name)
        except UploadNotFoundError:
            return GONE
        return f"{upload.version}-{_digest(upload.receipts)}"

    def change(self, state: str) -> str:
        """Return that the draft was edited, or is gone."""
        if state == GONE:
            return _("This one has been submitted or discarded.")
        return _("This draft or its receipts were changed in another window.")

    def address(self) -> str:
        """Return the address of the draft."""
        return url_for("sheet.show", key=self.name)


class SubmittedWork(FormSubject):
    """A submission, a posting or a revert. Its content never changes under one name."""

    def state(self, context: AppContext) -> str:
        """Return the submission's status, and a digest of the postings and reverts about it, if any."""
        # The whole county's submissions are many, so the account's own are searched first.
        for listed in (context.submissions, context.office.submissions):
            try:
                submissions = listed(kinds=EVERY_KIND)
            except GitRefusedError:
                break
            for submission in submissions:
                if submission_slug(submission.name) != self.name:
                    continue
                requests = [
                    (other.name, other.state) for other in submissions if submission.name in other.about
                ]
                return (
                    f"{submission.state}-{_digest(sorted(requests))}" if requests else submission.state.value
                )
        return GONE

    def change(self, state: str) -> str:
        """Return what has been decided."""
        status, _dash, requests = state.partition("-")
        if status == SubmissionStatus.LANDED and requests:
            return _(
                "This submission has been approved, and a posting or a revert has been submitted or decided."
            )
        return translate_message(_SUBMISSION_CHANGES[status])

    def address(self) -> str:
        """Return the address that shows a submission in any status."""
        return url_for("done.show_submission", name=self.name)


class ManagedAccount(FormSubject):
    """An account, as an administrator sees it."""

    def state(self, context: AppContext) -> str:
        """Return whether the account can sign in, and how often its passphrase has been set or voided."""
        accounts = context.require_county_desk().accounts
        account = accounts.numbered(int(self.name))
        return f"{account.state}-{accounts.revision(account)}" if account else GONE

    def change(self, state: str) -> str:
        """Return what last happened to the account."""
        return translate_message(_ACCOUNT_CHANGES.get(state.partition("-")[0], N_("Page not found")))

    def address(self) -> str:
        """Return the address of the account."""
        return url_for("administration.show_account", number=int(self.name))


class BankStatement(FormSubject):
    """A bank statement that waits in a township's packet."""

    def state(self, context: AppContext) -> str:
        """Return a digest of the answers about the statement."""
        statement = context.require_county_desk().packets.numbered(int(self.name))
        if statement is None:
            return GONE
        return _digest((statement.village, statement.book, statement.overrides))

    def change(self, state: str) -> str:
        """Return that somebody has dealt with the statement."""
        return _("This bank statement has been filed or discarded, or a question about it has been answered.")


class RowOfPacket(FormSubject):
    """A village's row in a township's packet."""

    def state(self, context: AppContext) -> str:
        """Return a digest of the drafts that have a table of the village."""
        snapshot = context.counties.last()
        village = snapshot.county.village_named(self.name)
        if village is None:
            return GONE
        drafts = []
        for upload in context.uploads.listed(context.clock()):
            paths = [path for path in upload.found.paths if f"/{village.folder}/" in path]
            if paths:
                drafts.append((upload.key, upload.version))
        return _digest(drafts)

    def change(self, state: str) -> str:
        """Return that the drafts have changed."""
        return _("A draft of this village has been added, changed or submitted.")


class _PrivateFiles(FormSubject):
    """The files in a village's private folder that match ``pattern``."""

    pattern: ClassVar[str]

    def state(self, context: AppContext) -> str:
        snapshot = context.counties.last()
        village = snapshot.county.village_named(self.name)
        private = snapshot.config.settings.private_content
        if village is None or private is None:
            return GONE
        paths = sorted((private / village.folder).glob(self.pattern))
        return _digest([(path.name, path.read_bytes()) for path in paths if path.is_file()])


class BankReconciliation(_PrivateFiles):
    """A village's bank statements, with their matches and explanations."""

    pattern = f"{BANK_FOLDER}/*"

    def change(self, state: str) -> str:
        """Return that the reconciliation has changed."""
        return _("A bank statement, a match or an explanation of this village has been added or changed.")

    def address(self) -> str:
        """Return the address of the reconciliation."""
        return url_for("bank.of_village", village=self.name)


class EntryLinks(_PrivateFiles):
    """What a village's published entries belong to."""

    pattern = LINKS

    def change(self, state: str) -> str:
        """Return that the links have changed."""
        return _("The links of this village's entries have been changed.")

    def address(self) -> str:
        """Return the address of the links."""
        return url_for("links.of_village", village=self.name)


# The kind of subject by a route's blueprint and argument. "" stands for any blueprint.
_KINDS: Mapping[tuple[str, str], type[FormSubject]] = {
    ("", "key"): Draft,
    ("", "name"): SubmittedWork,
    ("administration", "number"): ManagedAccount,
    ("packet", "number"): BankStatement,
    ("packet", "village"): RowOfPacket,
    ("bank", "village"): BankReconciliation,
    ("links", "village"): EntryLinks,
}
# These routes compare the draft's version themselves, to show the differences and let the clerk choose.
# The routes of questions, contacts and settings do the same, and so have no kind of subject above.
MERGING_ROUTES = frozenset(
    {
        *("sheet.edit_cells", "sheet.place", "sheet.words", "pictures.compared"),
        *("answers.row", "answers.figure", "answers.names", "answers.link"),
        *("document.choose_item_and_village", "document.save", "rows.save"),
        *("submit.hand_in", "submit.keep_both", "submit.give_up"),
    }
)


def subject_of(
    endpoint: str, arguments: Mapping[str, object], query: Mapping[str, str]
) -> FormSubject | None:
    """Return the subject of a route with these ``arguments``, if it has one. The query may name a village."""
    if "village" in query:
        arguments = {"village": query["village"], **arguments}
    blueprint = endpoint.partition(".")[0]
    for (wanted, argument), kind in _KINDS.items():
        if wanted in ("", blueprint) and argument in arguments:
            return kind(str(arguments[argument]))
    return None


def _digest(value: object) -> str:
    return hashlib.sha256(repr(value).encode()).hexdigest()[:16]
