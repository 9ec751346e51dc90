"""Deletes the drafts, originals and other copies that may not be kept any longer.

A list of persons is public only during its display, which ends on the last day of its posting (张贴止 in the
register). An "original" is the kept copy of the files that a submission was made from.
"""

from __future__ import annotations

import csv
from collections.abc import Callable, Container, Iterable, Sequence
from datetime import date, datetime, timedelta
from pathlib import Path

from generator.core.system.deletions import Deletions
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.original_store import Original, OriginalStore
from generator.desk.stores.table_location import parse_table_path
from generator.desk.stores.uploads import (
    KEPT_DAYS,
    RemovalReason,
    UploadStore,
)
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.submission_status import SubmissionRecord
from generator.publish.display_periods import PublicationRegisters

_LONGEST_WRITE = timedelta(hours=1)
_LONGEST_REVIEW = timedelta(days=90)


def needs_original(submission: Submission, original: Original, moment: datetime) -> bool:
    """Return whether a submission is still to be decided, taken up or audited, and is not too old."""
    if submission.state is SubmissionStatus.LANDED:
        return original.is_for_audit and moment - original.begun <= timedelta(days=KEPT_DAYS)
    is_open = submission.is_open or submission.is_sent_back
    return is_open and moment - submission.moment <= timedelta(days=KEPT_DAYS)


def delete_old(
    home_folder: Path, uploads: UploadStore, originals: OriginalStore, deletions: Deletions, moment: datetime
) -> None:
    """Delete old drafts and bundles, and what a process that was stopped left half written."""

    def is_old(path: Path, span: timedelta = timedelta(days=KEPT_DAYS)) -> bool:
        try:
            return moment.timestamp() - path.stat().st_mtime > span.total_seconds()
        except FileNotFoundError:
            return False

    list(uploads.listed(moment))
    half_written = (
        path for path in (*uploads.incomplete(), *originals.incomplete()) if is_old(path, _LONGEST_WRITE)
    )
    for path in (*half_written, *filter(is_old, (*uploads.unreadable(), *home_folder.glob("bundles/*")))):
        deletions.delete(path)
    uploads.forget_removals(moment)


def delete_decided(
    originals: OriginalStore,
    kept: Iterable[Original],
    submissions: Sequence[Submission],
    unconfirmed: Container[str],
    moment: datetime,
) -> None:
    """Delete those of the originals ``kept`` that none of ``submissions`` needs.

    ``unconfirmed`` are the commits of approvals that may yet be taken back.
    """
    by_name = {stored.name: stored for stored in submissions}
    for original in kept:
        submission = by_name.get(original.submission)
        if submission is not None and submission.commit in unconfirmed:
            continue
        # An original is stored first, so the submission of a new one may be about to appear.
        if submission is None and original.stored and moment - original.stored <= _LONGEST_WRITE:
            continue
        if submission is None or not needs_original(submission, original, moment):
            originals.drop(original.submission)
        elif submission.state is SubmissionStatus.LANDED:
            originals.drop_draft(original.submission)


def delete_expired_lists(
    uploads: UploadStore, originals: OriginalStore, snapshot: CountySnapshot, moment: datetime
) -> bool:
    """Delete what holds a list whose display has ended, and return whether there was any.

    A draft that was begun after the end is a correction or a new posting, and stays like any other.
    """
    has_expired = _display_check(snapshot, moment)
    drafts = [
        upload
        for upload in uploads.listed(moment)
        if has_expired(upload.seen, upload.form.get("posted_to", ""), upload.begun)
    ]
    kept = [
        original
        for original in originals.listed()
        if has_expired(original.paths, original.posted_to, original.begun)
    ]
    for upload in drafts:
        uploads.remove(upload, RemovalReason.DISPLAY_ENDED, moment)
    for original in kept:
        originals.drop(original.submission)
    return bool(drafts or kept)


def copy_expiry(snapshot: CountySnapshot, moment: datetime) -> Callable[[SubmissionRecord | Path], bool]:
    """Return the function that says whether the lists of a closed submission may no longer be taken up."""
    has_expired = _display_check(snapshot, moment)

    def is_due(record: SubmissionRecord | Path) -> bool:
        if isinstance(record, Path):
            return moment.timestamp() - record.stat().st_mtime > timedelta(days=KEPT_DAYS).total_seconds()
        closed = record.submission.moment
        for sheet in record.message.sheets:
            if has_expired([sheet.path], _last_day(sheet.register, snapshot), closed):
                return True
        return moment - closed > timedelta(days=KEPT_DAYS)

    return is_due


def is_abandoned(snapshot: CountySnapshot, moment: datetime, record: SubmissionRecord) -> bool:
    """Return whether a submission's lists have waited too long, and none of them can still be displayed."""
    last_days = []
    for sheet in record.message.sheets:
        location = parse_table_path(sheet.path, snapshot)
        if location and location.item.is_private:
            last_days.append(_last_day(sheet.register, snapshot))
    has_ended = bool(last_days) and max(last_days) < moment.date().isoformat()
    return has_ended and moment - record.submission.moment > _LONGEST_REVIEW


def _last_day(register_line: str, snapshot: CountySnapshot) -> str:
    columns = [column.name for column in snapshot.config.catalogue.register.schema.columns_of(())]
    cells = dict(zip(columns, next(csv.reader([register_line]), ()), strict=False))
    return cells.get("张贴止", "")


def _display_check(
    snapshot: CountySnapshot, moment: datetime
) -> Callable[[Iterable[str], str, datetime], bool]:
    """Return the function that says whether the display of a list has ended since something was begun."""
    registers = PublicationRegisters(snapshot.config, county=snapshot.county)

    def has_expired(paths: Iterable[str], posted_to: str, begun: datetime) -> bool:
        for location in (parse_table_path(path, snapshot) for path in paths):
            if location is not None and location.item.is_private:
                span = registers.spans(location.village.slug, date.max).get(
                    (location.item.name, location.stem)
                )
                end = max(posted_to, span[1].isoformat() if span else "")
                # ISO dates compare as text. An unknown end is "", which never expires.
                if begun.date().isoformat() <= end < moment.date().isoformat():
                    return True
        return False

    return has_expired
