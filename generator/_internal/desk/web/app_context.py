"""The services and caches that all routes share."""

from __future__ import annotations

import secrets
import threading
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date, datetime
from pathlib import Path

from flask import current_app

from generator._internal.checks.registry import require_valid_checks
from generator._internal.desk.submissions.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionService,
)
from generator._internal.desk.web.access_control import AccessControl
from generator._internal.desk.web.county_cache import CountyCache, CountySnapshot
from generator._internal.desk.web.import_cache import ImportCache, ImportedUpload
from generator._internal.desk.web.preview_site import Previewer
from generator._internal.desk.web.uploads import Upload, UploadStore
from generator._internal.desk.web.views.sheet_view import personal_text_filter
from generator._internal.importer.prove.preview_checks import public_phone_numbers
from generator._internal.privacy.scan.private_folders import require_private_root

NAME = "cunwu-desk"
_MAX_PENDING_FORMS = 50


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


@dataclass(slots=True)
class AppContext:
    """The services of one county's web app (the "desk").

    ``gate`` controls access, ``reader`` imports uploads, and ``office`` handles submissions. ``home`` is the
    user's data folder, and ``clock`` returns the current time with its zone.
    """

    root: Path
    home: Path
    clock: Callable[[], datetime]
    gate: AccessControl
    counties: CountyCache
    uploads: UploadStore
    reader: ImportCache
    office: SubmissionService
    previewer: Previewer = field(default_factory=Previewer)
    pending: PendingForms = field(default_factory=PendingForms)

    @classmethod
    def open(
        cls, root: Path, home_folder: Path, clock: Callable[[], datetime], gate: AccessControl
    ) -> AppContext:
        """Return the desk of the county at ``root``; raises SetupError for a county that cannot be read."""
        uploads = UploadStore(home_folder / "works")
        context = cls(
            root,
            home_folder,
            clock,
            gate,
            CountyCache(root),
            uploads,
            ImportCache(uploads),
            SubmissionService(root, home_folder),
        )
        snapshot = context.snapshot()
        require_valid_checks(snapshot.config.catalogue)
        require_private_root(snapshot.config)
        return context

    def snapshot(self) -> CountySnapshot:
        """Return the county's current configuration and villages; raises SetupError."""
        return self.counties.now()

    def day(self, snapshot: CountySnapshot) -> date:
        """Return the day on which records are checked: the county's pinned day, else today."""
        return snapshot.config.settings.as_of or self.clock().date()

    def read(self, upload: Upload) -> ImportedUpload:
        """Return the import result of an upload; raises SetupError and UploadNotFoundError."""
        snapshot = self.snapshot()
        return self.reader.read(upload, snapshot, self.day(snapshot))

    def handed_in(self) -> tuple[list[Submission], str]:
        """Return the submissions, and git's error or "": sheets can be checked without git."""
        try:
            return self.office.submissions(), ""
        except GitRefusedError as refused:
            return [], str(refused)

    def hides(self, snapshot: CountySnapshot) -> Callable[[str], bool]:
        """Return the function that says whether a text is personal."""
        return personal_text_filter(public_phone_numbers(None, snapshot.county.townships, snapshot.config))


def current_context() -> AppContext:
    """Return the context of the application that handles the current request."""
    desk = current_app.extensions[NAME]
    assert isinstance(desk, AppContext)
    return desk
