"""Deletes drafts, originals and other copies at the moment at which an erasure reaches the desk.

An erasure is a purge of either repository, or the deletion of a receipt. The desk looks after each of its
writes and before each request, so what it finds was begun before the erasure arrived.
"""

from __future__ import annotations

import hashlib
import threading
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime

from generator.compare.versions.county_erasures import ErasureNote, county_erasures, purged_lists
from generator.core.config.county_config import CountyConfig
from generator.core.git.ref_stamp import file_stamp
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import LogKind
from generator.desk.stores.original_store import Original, OriginalStore
from generator.desk.stores.uploads import (
    RemovalReason,
    Upload,
    UploadNotFoundError,
    UploadStore,
)
from generator.desk.submission_service import GitRefusedError, SubmissionService
from generator.privacy.purge.purge_record import list_records
from generator.privacy.redact.receipt_format import ReceiptRejectedError, form_of
from generator.read.registers.receipt_store import ERASED

# In the desk's folder: the digests of the erasures that have reached it.
_ERASURES = "erasures"


class ErasureWatch:
    """Acts once on each erasure of a county."""

    def __init__(self, office: SubmissionService, uploads: UploadStore, originals: OriginalStore) -> None:
        self._office = office
        self._uploads = uploads
        self._originals = originals
        self._owes_copies = False
        self._lock = threading.Lock()
        self._marker = marker = office.home / _ERASURES
        self._known = set(marker.read_text("ascii", "replace").split() if marker.is_file() else ())
        self._stamp: object = None
        self._purges = ""

    def purges(self) -> str:
        """Return a digest of all the county's purges, as of the last look."""
        return self._purges

    def look(self, config: CountyConfig, moment: datetime, forget_copies: Callable[[], None]) -> None:
        """Delete whatever may hold a value that was erased since the last look; others wait meanwhile."""
        root, private = config.root, config.settings.private_content
        with self._lock:
            records = (
                path for top in (root, purged_lists(root, private)) if top for path in list_records(top)
            )
            stamp = [file_stamp(path) for path in (root / ERASED, *records)]
            if stamp == self._stamp:
                return
            notes = list(county_erasures(root, private))
            purges = sorted(note.digest for note in notes if note.kind is not LogKind.RECEIPT_ERASURE)
            self._purges = hashlib.sha256(" ".join(purges).encode()).hexdigest()
            if new := [note for note in notes if note.digest not in self._known]:
                self._delete(new, moment)
                forget_copies()
                self._known |= {note.digest for note in new}
            # If this fails, for example on a full disk, the next look tries again without deleting drafts a
            # second time.
            with suppress(OSError, GitRefusedError, SetupError):
                if self._owes_copies:
                    self._office.copies.delete_closed_copies(lambda _any: True)
                    self._owes_copies = False
                self._office.deletions.save()
                if self._known:
                    write_atomic(self._marker, "\n".join(sorted(self._known)).encode())
                self._stamp = stamp

    def _delete(self, new: list[ErasureNote], moment: datetime) -> None:
        """Delete the drafts and originals that new erasures may concern.

        A purge record does not reveal the erased value, so a purge deletes all of them.
        """
        uploads, originals = self._uploads, self._originals
        is_purged = any(note.kind is not LogKind.RECEIPT_ERASURE for note in new)
        digests = {note.digest for note in new}
        for upload in list(uploads.listed(moment)):
            if is_purged or _may_hold_receipt(uploads, upload, digests):
                uploads.remove(upload, RemovalReason.PURGE if is_purged else RemovalReason.RECEIPT, moment)
            else:
                uploads.let_go_of_pictures(upload.key)
        for original in list(originals.listed()):
            draft = originals.draft(original)
            if is_purged or _original_may_hold_receipt(originals, original, draft, digests):
                originals.drop(original.submission)
        if is_purged:
            home, deletions = self._office.home, self._office.deletions
            # Bundles that were made to be carried hold the history from before the purge.
            for path in (*home.glob("bundles/*"), *uploads.unreadable(), *originals.incomplete()):
                deletions.delete(path)
            self._owes_copies = True


def _original_may_hold_receipt(
    originals: OriginalStore, original: Original, draft: Upload | None, digests: set[str]
) -> bool:
    """Return whether an original's draft may hold one of the receipts, or one of its files is a picture."""
    try:
        if draft and _may_hold_receipt(originals.drafts_of(original.submission), draft, digests):
            return True
        return any(_is_picture(originals.file(original, number)) for number in range(len(original.files)))
    except UploadNotFoundError:  # the original cannot be read, or was dropped meanwhile
        return True


def _may_hold_receipt(uploads: UploadStore, upload: Upload, digests: set[str]) -> bool:
    """Return whether an upload has one of the receipts attached, or a picture, which may be its source."""
    try:
        contents = [content for _name, content in uploads.contents(upload)]
    except UploadNotFoundError:
        # One that was handed in meanwhile is gone; one whose files are locked may hold anything.
        return uploads.size_of(upload) > 0
    if any(change.receipt.sha256 in digests for change in upload.receipts):
        return True
    return any(map(_is_picture, contents))


def _is_picture(content: bytes) -> bool:
    try:
        form_of(content)
    except ReceiptRejectedError:
        return False
    return True
