"""Deletes the drafts and originals that may not be kept any longer.

A list of persons is public only during its display. An erasure is a purge of either repository, or the
deletion of a receipt.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Sequence
from datetime import date, datetime, timedelta
from pathlib import Path

from generator._internal.desk.submissions.submission_service import Submission, SubmissionStatus
from generator._internal.desk.web.county_cache import CountySnapshot
from generator._internal.desk.web.retention.original_store import Original, OriginalStore
from generator._internal.desk.web.table_location import parse_table_path
from generator._internal.desk.web.uploads import (
    KEPT_DAYS,
    RemovalReason,
    Upload,
    UploadNotFoundError,
    UploadStore,
)
from generator._internal.history.county_erasures import county_erasures
from generator._internal.model.publication_log import LogKind
from generator._internal.privacy.redact.receipt_format import ReceiptRejectedError, form_of
from generator._internal.publish.display_periods import PublicationRegisters
from generator._internal.system.atomic_write import write_atomic

# In the desk's folder: the digests of the erasures that have reached it.
_ERASURES = "erasures"
_OPEN_STATES = (SubmissionStatus.WAITING, SubmissionStatus.STALE, SubmissionStatus.RETURNED)
_LONGEST_WRITE = timedelta(hours=1)


def needs_original(submission: Submission, moment: datetime) -> bool:
    """Return whether a submission is still to be decided or taken up, and has not lain too long."""
    return submission.state in _OPEN_STATES and moment - submission.moment <= timedelta(days=KEPT_DAYS)


def delete_old(uploads: UploadStore, originals: OriginalStore, moment: datetime) -> None:
    """Delete old drafts, and what a process that was stopped left half written."""
    list(uploads.listed(moment))
    uploads.forget_removals(moment)
    for folder in (*uploads.incomplete(), *originals.incomplete()):
        if folder.is_dir() and moment.timestamp() - folder.stat().st_mtime > _LONGEST_WRITE.total_seconds():
            shutil.rmtree(folder, ignore_errors=True)


def delete_decided(
    originals: OriginalStore, kept: Iterable[Original], submissions: Sequence[Submission], moment: datetime
) -> None:
    """Delete those of the originals ``kept`` that none of ``submissions`` needs."""
    needed = {submission.name for submission in submissions if needs_original(submission, moment)}
    for original in kept:
        if original.submission not in needed:
            originals.drop(original.submission)


def delete_expired_lists(
    uploads: UploadStore, originals: OriginalStore, snapshot: CountySnapshot, moment: datetime
) -> bool:
    """Delete what holds a list whose display has ended, and return whether there was any.

    A draft that was begun after the end is a correction or a new posting, and stays like any other.
    """
    registers = PublicationRegisters(snapshot.config, county=snapshot.county)

    def has_expired(paths: Iterable[str], posted_to: str, begun: datetime) -> bool:
        for location in (parse_table_path(path, snapshot) for path in paths):
            if location is not None and location.item.is_private:
                span = registers.spans(location.village.slug, date.max).get(
                    (location.item.name, location.stem)
                )
                end = max(posted_to, span[1].isoformat() if span else "")
                if begun.date().isoformat() <= end < moment.date().isoformat():
                    return True
        return False

    drafts = [u for u in uploads.listed(moment) if has_expired(u.seen, u.form.get("posted_to", ""), u.begun)]
    kept = [one for one in originals.listed() if has_expired(one.paths, one.posted_to, one.begun)]
    for upload in drafts:
        uploads.remove(upload, RemovalReason.DISPLAY_ENDED, moment)
    for original in kept:
        originals.drop(original.submission)
    return bool(drafts or kept)


def delete_erased(
    home_folder: Path,
    uploads: UploadStore,
    originals: OriginalStore,
    snapshot: CountySnapshot,
    moment: datetime,
) -> bool:
    """Delete whatever may hold a value that was erased since the last call, and return whether one was.

    A purge record does not tell the value, so after a purge nothing from before it stays.
    """
    marker, config = home_folder / _ERASURES, snapshot.config
    known = marker.read_text("ascii", "replace").split() if marker.is_file() else []
    new = [
        note
        for note in county_erasures(config.root, config.settings.private_content)
        if note.digest not in known
    ]
    if not new:
        return False
    is_purged = any(note.kind is not LogKind.RECEIPT_ERASURE for note in new)
    digests = {note.digest for note in new}
    for upload in list(uploads.listed(moment)):
        if is_purged or _may_hold_receipt(uploads, upload, digests):
            uploads.remove(upload, RemovalReason.PURGE if is_purged else RemovalReason.RECEIPT, moment)
        else:
            uploads.let_go_of_pictures(upload.key)
    for original in list(originals.listed()):
        draft = originals.draft(original)
        if (
            is_purged
            or any(_is_picture(originals.file(original, number)) for number in range(len(original.files)))
            or (draft and _may_hold_receipt(originals.drafts_of(original.submission), draft, digests))
        ):
            originals.drop(original.submission)
    if is_purged:
        # Bundles that were made to be carried hold the history from before the purge.
        for folder in (home_folder / "bundles", *uploads.incomplete(), *originals.incomplete()):
            shutil.rmtree(folder, ignore_errors=True)
    write_atomic(marker, "\n".join((*known, *sorted(digests))).encode())
    return True


def _may_hold_receipt(uploads: UploadStore, upload: Upload, digests: set[str]) -> bool:
    """Return whether an upload has one of the receipts attached, or a picture, which may be its source."""
    try:
        contents = [content for _name, content in uploads.contents(upload)]
    except UploadNotFoundError:
        return False
    return any(change.receipt.sha256 in digests for change in upload.receipts) or any(
        map(_is_picture, contents)
    )


def _is_picture(content: bytes) -> bool:
    try:
        form_of(content)
    except ReceiptRejectedError:
        return False
    return True
