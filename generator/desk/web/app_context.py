"""The services and caches that all routes share.

A "packet" is the township accountant's list of one month's ledgers. "Places" are the folders of the villages
or townships that an account covers. ``pool_desk`` describes the pool and the request process.
"""

from __future__ import annotations

import secrets
import threading
from collections import OrderedDict
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from functools import partial
from pathlib import Path
from typing import NamedTuple

from flask import current_app, g

from generator.check.check_village import CheckedVillage
from generator.check.registry import require_valid_checks
from generator.core.config.county_language import in_county_language
from generator.core.config.people import EVERYWHERE
from generator.core.language import _
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.desk.accounts.account import Account, AccountRole
from generator.desk.accounts.rights import Action, is_allowed
from generator.desk.pool.job_queue import Job, QueueFullError
from generator.desk.pool.process_pool import RequestPool
from generator.desk.retention.clean_up import (
    copy_expiry,
    delete_decided,
    delete_expired_lists,
    delete_old,
    is_abandoned,
)
from generator.desk.retention.erasure_watch import ErasureWatch
from generator.desk.stores.county_cache import CountyCache, CountySnapshot
from generator.desk.stores.desk_flags import DeskFlags
from generator.desk.stores.follow_ups import FollowUp, FollowUpKind, FollowUps
from generator.desk.stores.import_cache import ImportCache, ImportedUpload
from generator.desk.stores.keyed_cache import KeyedCache
from generator.desk.stores.month_checks import MonthCheck
from generator.desk.stores.original_store import OriginalStore
from generator.desk.stores.page_data import PageDataLoader
from generator.desk.stores.preview_site import DraftChange, Previewer
from generator.desk.stores.record_status import RecordKey, RecordStatus, StatusCache
from generator.desk.stores.row_drafts import TablesSoFar, row_draft
from generator.desk.stores.sent_forms import SentForms
from generator.desk.stores.served_site import ServedSite
from generator.desk.stores.uploads import TableHints, Upload, UploadStore
from generator.desk.stores.village_cache import VillageCache
from generator.desk.stores.waiting_months import WaitingMonths
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionService,
)
from generator.desk.submissions.plain_words import plain_words
from generator.desk.submissions.submission import ONLY_TABLES, SubmissionKind
from generator.desk.web.access_control import AccessControl
from generator.desk.web.county_desk import CountyDesk
from generator.desk.web.form_input import BadFormError, signature_in, text_field
from generator.desk.web.personal_text import personal_text_filter
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.privacy.scan.private_folders import require_private_root
from generator.read.folders.find_files import LEDGER
from generator.read.record_path import parse_record_path
from generator.render.data.village_data import VillageData

NAME = "cunwu-desk"
_MAX_PENDING_FORMS = 50
_MAX_BARRED = 1000
_MAX_DRAFTS = 200
_MAX_MONTH_CHECKS = 2000
_MAX_DRAFT_BYTES = 1024**3


class PendingForms:
    """Forms that conflict with another person's edit, kept until their sender decides."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._forms: OrderedDict[str, dict[str, list[str]]] = OrderedDict()

    def put(self, form: dict[str, list[str]]) -> str:
        """Store a form and return its random name."""
        with self._lock:
            name = secrets.token_hex(8)
            self._forms[name] = form
            while len(self._forms) > _MAX_PENDING_FORMS:
                self._forms.popitem(last=False)
            return name

    def take(self, name: str) -> dict[str, list[str]] | None:
        """Remove and return a stored form; None when it is gone."""
        with self._lock:
            return self._forms.pop(name, None)


class PreviewCaches(NamedTuple):
    """The caches behind previews and checks. They may hold a draft's rows, so they are emptied together."""

    # The villages as they were read and checked.
    villages: VillageCache
    # The data from which a village's pages are rendered.
    pages: PageDataLoader
    # The rendered files.
    previewer: Previewer


def _no_previews() -> PreviewCaches:
    return PreviewCaches(VillageCache(), PageDataLoader(), Previewer())


def _no_month_checks() -> KeyedCache[MonthCheck]:
    return KeyedCache(_MAX_MONTH_CHECKS, lambda _check: 1)


@dataclass(slots=True)
class AppContext:
    """The services of one county's web app (the "desk").

    On the county's desk each request has a copy with its ``account``, and the methods return only what that
    account may see. A desk with neither ``pool`` nor ``owner`` does all its work in the calling thread.
    """

    root: Path
    home: Path  # the user's data folder
    clock: Callable[[], datetime]  # returns the current time with its zone
    gate: AccessControl
    counties: CountyCache
    uploads: UploadStore
    reader: ImportCache  # imports uploads
    office: SubmissionService  # handles submissions
    previews: PreviewCaches = field(default_factory=_no_previews)
    pending: PendingForms = field(default_factory=PendingForms)
    sent_forms: SentForms = field(default_factory=SentForms)
    # None on the desk of one PC, where everybody may do everything.
    county_desk: CountyDesk | None = None
    account: Account | None = None
    statuses: StatusCache = field(default_factory=StatusCache)
    served: ServedSite = field(default_factory=ServedSite)
    month_checks: KeyedCache[MonthCheck] = field(default_factory=_no_month_checks)
    # How many files of a running drop are read, and how many it has, by the number of the account.
    drop_progress: dict[int, tuple[int, int]] = field(default_factory=dict)
    cleaned_on: date | None = None
    erasures: ErasureWatch | None = None
    has_clean_up_failed: bool = False
    flags: DeskFlags = field(default_factory=DeskFlags)
    # Why a waiting ledger cannot be approved, or "", by the name of its submission.
    barred: KeyedCache[str] = field(default_factory=lambda: KeyedCache(_MAX_BARRED, lambda _reason: 1))
    # Fills the caches again in the background, after the settings have changed.
    warm_up_again: Callable[[], None] = field(default=lambda: None)
    # Only the request process has the pool.
    pool: RequestPool | None = None
    # In a pool process, this stands in for the request process's context.
    owner: AppContext | None = None

    @classmethod
    def open(
        cls,
        root: Path,
        home_folder: Path,
        clock: Callable[[], datetime],
        gate: AccessControl,
        county_desk: CountyDesk | None = None,
    ) -> AppContext:
        """Return the desk of the county at ``root``; raises SetupError for a county that cannot be read."""
        office = SubmissionService(root, home_folder, is_county_desk=county_desk is not None)
        uploads = UploadStore(home_folder / "works", office.deletions)
        context = cls(
            root=root,
            home=home_folder,
            clock=clock,
            gate=gate,
            counties=CountyCache(root),
            uploads=uploads,
            reader=ImportCache(uploads, office.details.reverted_content),
            office=office,
            county_desk=county_desk,
            flags=_new_flags(county_desk),
        )
        context.office.workspace.recover()
        snapshot = context.whole_county()
        require_valid_checks(snapshot.config.catalogue)
        require_private_root(snapshot.config)
        context.erasures = ErasureWatch(office, uploads, context.originals)
        context.office.workspace.after_write = context.follow_erasures
        return context

    @classmethod
    def in_pool(
        cls,
        root: Path,
        home_folder: Path,
        owner: AppContext,
        county_desk: CountyDesk | None,
    ) -> AppContext:
        """Return the context of a pool process, which shares all but its caches with ``owner``."""
        is_county_desk = county_desk is not None
        office = SubmissionService(root, home_folder, is_county_desk=is_county_desk, owner=owner.office)
        context = cls(
            root=root,
            home=home_folder,
            clock=owner.clock,
            gate=AccessControl(0),
            counties=CountyCache(root),
            uploads=owner.uploads,
            reader=ImportCache(owner.uploads, office.details.reverted_content),
            office=office,
            pending=owner.pending,
            sent_forms=owner.sent_forms,
            county_desk=county_desk,
            drop_progress=owner.drop_progress,
            erasures=owner.erasures,
            flags=_new_flags(county_desk),
            warm_up_again=owner.warm_up_again,
            owner=owner,
        )
        context.whole_county()
        context._watch()
        return context

    @property
    def originals(self) -> OriginalStore:
        """Return the store of what submissions were made from."""
        return OriginalStore(self.home / "originals", self.office.deletions)

    @property
    def has_packet(self) -> bool:
        """Return whether the board is a packet: for a township accountant, if the ledger is monthly."""
        config = self.counties.last().config
        versions = config.catalogue.versions.get(LEDGER)
        if self.account is None or not versions or LEDGER not in (config.settings.items or (LEDGER,)):
            return False
        return self.may(Action.PACKET) and versions[-1].period_kind == "month"

    @property
    def purges(self) -> str:
        """Return a digest that changes with each purge of the county's records."""
        return self.erasures.purges() if self.erasures else ""

    def follow_ups(self) -> FollowUps:
        """Return what clerks have done about returned submissions, as it is now."""
        return FollowUps(self.home, self.office.deletions)

    def clean_up(self) -> None:
        """Delete whatever may not be kept; raises the first failure, after every step has been tried.

        The desk's process calls it at its start and every few minutes, on the context that requests copy.
        With broken settings it goes by the last good ones.
        """
        moment = self.clock()
        deletions = self.office.deletions
        steps: tuple[Callable[[], object], ...] = (
            deletions.retry,
            lambda: self.sent_forms.forget_old_pages(moment),
            lambda: delete_old(self.home, self.uploads, self.originals, deletions, moment),
            self.whole_county,
            self.follow_erasures,
            self._erase_statements,
            lambda: self._delete_expired_lists(moment),
            lambda: self._delete_decided(moment),
            lambda: self.office.copies.expire_copies(copy_expiry(self.counties.last(), moment)),
            lambda: self.office.copies.withdraw_abandoned(
                partial(is_abandoned, self.counties.last(), moment), moment
            ),
        )
        failures = []
        for step in steps:
            try:
                step()
            except Exception as failure:  # a failing step must not stop the other deletions
                failures.append(failure)
        self.has_clean_up_failed = bool(failures)
        if failures:
            raise failures[0]

    def clean_up_failures(self) -> tuple[int, bool]:
        """Return how many deletions are owed, and whether the last clean-up failed."""
        if self.owner is not None:
            return self.owner.clean_up_failures()
        return self.office.deletions.owed_count, self.has_clean_up_failed

    def _erase_statements(self) -> None:
        if self.county_desk is not None and self.purges:
            self.county_desk.packets.erase_outdated(self.purges, self.clock())

    def _delete_expired_lists(self, moment: datetime) -> None:
        has_expired = delete_expired_lists(self.uploads, self.originals, self.counties.last(), moment)
        # A display ends at midnight, and a cache may still hold its list from a draft that is long gone.
        is_new_day = self.cleaned_on not in (None, moment.date())
        self.cleaned_on = moment.date()
        if has_expired or is_new_day:
            self._forget_drafts()

    def _delete_decided(self, moment: datetime) -> None:
        if kept := list(self.originals.listed()):
            delete_decided(self.originals, kept, *self.office.standing(), moment)

    def follow_erasures(self) -> None:
        """Delete what a purge or an erased receipt concerns; for the context that requests copy."""

        def forget_copies() -> None:
            self._erase_statements()
            self.month_checks = _no_month_checks()
            self._forget_drafts()
            self.statuses = StatusCache()
            self.flags = _new_flags(self.county_desk)

        if self.erasures is not None:
            self.erasures.look(self.counties.last().config, self.clock(), forget_copies)

    def _forget_drafts(self) -> None:
        # New caches, so that a request that is still running fills only the old ones.
        self.reader = ImportCache(self.uploads, self.office.details.reverted_content)
        self.previews = _no_previews()
        self.pending = PendingForms()
        self.sent_forms.forget_pages()
        if self.pool is not None:
            self.pool.renew()

    def start_publishing(self) -> None:
        """Have the county's desk publish in the background, and watch its clone for all requests."""
        self._watch()
        self.office.sync.start_publisher(self.clock)

    def _watch(self) -> None:
        self.counties.is_watched = True
        self.office.workspace.watch(lambda: self.whole_county().county, self.counties.look)

    def snapshot(self) -> CountySnapshot:
        """Return the county's configuration, and the villages of the account; raises SetupError."""
        whole = self.whole_county()
        if self.county_desk is None:
            return whole
        permitted = tuple(
            village for village in whole.county.villages if self.may(Action.OVERVIEW, [village.folder])
        )
        return replace(whole, county=replace(whole.county, villages=permitted))

    def whole_county(self) -> CountySnapshot:
        """Return the county's configuration and all its villages; raises SetupError."""
        return self.counties.now()

    def may(self, action: Action, folders: Iterable[str] = ()) -> bool:
        """Return whether the person at the desk may do ``action`` in all of ``folders``."""
        if self.county_desk is None:
            return action not in (Action.MANAGE, Action.TRACE)
        return self.account is not None and is_allowed(self.account, action, folders)

    def require_county_desk(self) -> CountyDesk:
        """Return the county's desk, for a route that only it has."""
        assert self.county_desk is not None
        return self.county_desk

    def require_account(self) -> Account:
        """Return the account, for a route that takes one."""
        assert self.account is not None
        return self.account

    def role_in(self, form: Mapping[str, str]) -> str:
        """Return the role of who sends a form: the account's, or on the desk of one PC the one typed."""
        return self.stored_role(self.account.role) if self.account else text_field(form, "role")

    def stored_role(self, role: AccountRole) -> str:
        """Return the role of an account as this county's registers and commits name it."""
        return in_county_language(self.root, role.label)

    def signature_in(self, form: Mapping[str, str]) -> tuple[str, str]:
        """Return who signs and their passphrase; an account signs only for itself. Raises BadFormError."""
        return signature_in({**form, "reviewer": self.account.signer} if self.account else form)

    def begin_upload(
        self,
        files: Sequence[tuple[str, bytes]],
        hints: TableHints,
        document: Mapping[str, str] | None = None,
        *,
        is_taken_up: bool = False,
    ) -> Upload:
        """Store a new upload, which belongs to the account's places; raises BadFormError past a limit."""
        if self.account is None:
            return self.uploads.begin(files, hints, self.clock(), document, is_taken_up=is_taken_up)
        places = self.account.places
        drafts = [upload for upload in self.drafts() if upload.places == places]
        size = sum(map(self.uploads.size_of, drafts)) + sum(len(content) for _name, content in files)
        if len(drafts) >= _MAX_DRAFTS or size > _MAX_DRAFT_BYTES:
            text = _(
                "Too many drafts are unfinished (at most {count}, and 1 GB in total), "
                "so this one was not accepted. Submit or discard some first."
            )
            raise BadFormError(text.format(count=_MAX_DRAFTS))
        return self.uploads.begin(
            files, hints, self.clock(), document, is_taken_up=is_taken_up, places=places
        )

    def drafts(self) -> list[Upload]:
        """Return the uploads that the account may open, newest first."""
        return [
            upload for upload in self.uploads.listed(self.clock()) if self.may(Action.PREPARE, upload.places)
        ]

    def submissions(
        self, action: Action = Action.READ, kinds: Container[SubmissionKind] = ONLY_TABLES
    ) -> list[Submission]:
        """Return the submissions for which the account has the right ``action``; raises GitRefusedError."""
        return self.office.submissions(lambda entry: self.may(action, self.folders_of(entry)), kinds)

    def folders_of(self, submission: Submission) -> set[str]:
        """Return the folders of the villages that a submission changes; an unknown path counts for all."""
        config = self.counties.last().config
        return {parse_record_path(path, config).village or EVERYWHERE for path in submission.paths}

    def is_dismissed(self, submission: Submission, dismissal: FollowUp | None) -> bool:
        """Return whether a submission is off this person's board; nobody dismisses it for its authors."""
        if dismissal is None or self.account is None:
            return dismissal is not None
        role = self.stored_role(self.account.role)
        if role in (dismissal.role, *dismissal.fields):
            return True
        return role not in self.office.details.authors_of(submission.name)

    def dismiss(self, name: str, submission: Submission) -> None:
        """Take the submission with the short ``name`` off this person's board."""
        follow_ups = self.follow_ups()
        earlier = follow_ups.get(name, FollowUpKind.DISMISSAL)
        roles = dict.fromkeys((earlier.role, *earlier.fields) if earlier else (), "")
        follow_ups.put(name, FollowUpKind.DISMISSAL, FollowUp(self.role_in({}), roles))

    def day(self, snapshot: CountySnapshot) -> date:
        """Return the day on which records are checked: the county's pinned day, else today."""
        return snapshot.config.settings.as_of or self.clock().date()

    def dated(self, moment: datetime) -> datetime:
        """Return a moment of the clock as pages show it: in a demo, on its fixed date."""
        pinned = self.counties.last().config.settings.demo_day
        return datetime.combine(pinned, moment.timetz()) if pinned else moment

    def read(self, upload: Upload) -> ImportedUpload:
        """Return the import result of an upload; raises SetupError and UploadNotFoundError."""
        snapshot = self.whole_county()
        row = row_draft(upload, snapshot)
        so_far = TablesSoFar(self.office, snapshot.config).of(row) if row else None
        return self.reader.read(upload, snapshot, self.day(snapshot), so_far, self.months())

    def status_of(self, village: Village, *, delay: float = 0) -> Mapping[RecordKey, RecordStatus]:
        """Return the status of a village's records today. The pool checks a village that has changed.

        Do not call this during a write: the pool's processes may all be waiting for the writer.
        """
        snapshot = self.whole_county()
        day = self.day(snapshot)
        pool = self.pool
        if pool is not None:
            job = Job("village_status", (village, day), village.folder, delay, is_repeatable=True)
            # The board leads to all drafts, so it must open even while the queue is full.
            with suppress(QueueFullError):
                self.statuses.refresh(village, snapshot, day, lambda: pool.submit(job).result())
                return self.statuses.last(village)
        return self.statuses.of(village, snapshot, day)

    def months(self) -> WaitingMonths:
        """Return the ledgers that wait for review."""
        return WaitingMonths(self.office, self.whole_county(), self.package_of)

    def package_of(self, village: Village) -> Package:
        """Return a village's records as they are on disk; raises SetupError."""
        return self.previews.villages.package(village, self.whole_county(), self.statuses.read)

    def page_data(self, village: Village) -> VillageData:
        """Return the data of a village's public pages; raises SetupError."""
        snapshot = self.whole_county()
        return self.previews.pages.load(village, snapshot, self.day(snapshot))

    def shown_package(self, village: Village) -> Package:
        """Return a village's records as its pages show them, with the rows' references; raises SetupError."""
        return self.page_data(village).checked_village.package

    def checked_with(self, change: DraftChange) -> CheckedVillage:
        """Return a village checked with a change in place; raises SetupError."""
        snapshot = self.whole_county()
        return self.previews.villages.checked_with(change, snapshot, self.day(snapshot), self.statuses.read)

    def handed_in(self) -> tuple[list[Submission], str]:
        """Return the submissions, and git's error or "": sheets can be checked without git."""
        try:
            return self.submissions(), ""
        except GitRefusedError as refused:
            return [], plain_words(refused) if self.county_desk else str(refused)

    def hides(self, snapshot: CountySnapshot) -> Callable[[str], bool]:
        """Return the function that says whether a text is personal."""
        return personal_text_filter(public_phone_numbers(None, snapshot.county.townships, snapshot.config))


def _new_flags(county_desk: CountyDesk | None) -> DeskFlags:
    return DeskFlags(county_desk.server_gate if county_desk else ())


def current_context() -> AppContext:
    """Return the context of the application that handles the current request."""
    desk = g.get("context") or current_app.extensions[NAME]
    assert isinstance(desk, AppContext)
    return desk
