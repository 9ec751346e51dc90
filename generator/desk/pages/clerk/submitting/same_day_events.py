"""Tells apart the events of one item and one date, which begin at the same path, and files them side by side.

A notice, a meeting or a list of one day is an event. Two meetings on 5 March both begin with the file stem
2026-03-05, so the path does not tell whether the second corrects the first. If it does not, it is filed as
2026-03-05--2.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import count

from generator.core.values.item import DisclosureItem
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import is_row
from generator.desk.stores.table_location import (
    file_of,
    has_same_heading,
    is_event,
    parse_table_path,
)
from generator.desk.stores.uploads import Upload
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.web.app_context import AppContext
from generator.importer.import_results import ImportedTable
from generator.read.documents.document_yaml import fields_of
from generator.read.folders.stored_files import record_key


def content_of(context: AppContext, submission: Submission, ending: str) -> bytes:
    """Return the submitted file whose path, less its suffix, has this ending; b"" if it is gone."""
    tables = context.office.details.tables_of(submission.name)
    return next((ours for path, _now, ours in tables if record_key(path).endswith(ending)), b"")


def is_same_event(item: DisclosureItem, first: bytes, second: bytes) -> bool:
    """Return whether two files are proven to be of one event: by their content, or their heading."""
    if not first or not second:
        return False
    return first == second or (item.is_document and is_draft_of(item, fields_of(item, first), second))


def is_draft_of(item: DisclosureItem, fields: Mapping[str, str] | None, content: bytes) -> bool:
    """Return whether a document's fields have the heading of the file ``content``."""
    if not fields or not content or not item.is_document:
        return False
    return has_same_heading(item, fields, content)


def event_paths(context: AppContext, submission: Submission) -> list[str]:
    """Return the paths of a submission that are those of events."""
    locations = (parse_table_path(path, context.snapshot()) for path in submission.paths)
    return [location.display_path for location in locations if location and is_event(location.item)]


def movable_tables(imported: ImportedUpload, paths: Collection[str]) -> list[ImportedTable]:
    """Return the new events at ``paths`` that can take the next number instead."""
    upload = imported.upload
    with_receipts = {change.display_path for change in upload.receipts}
    movable = []
    for table in imported.report.placed:
        path = table.target.display_path
        if path not in paths or not is_event(table.draft.item):
            continue
        is_tied_to_path = is_row(upload) or upload.seen.get(path) or path in with_receipts
        if not is_tied_to_path and table.draft.slug not in table.draft.item.schemes:
            movable.append(table)
    return movable


def moved_aside(context: AppContext, imported: ImportedUpload, paths: Collection[str]) -> Upload:
    """Return the upload with its new events at ``paths`` under the next free numbers."""
    upload, config = imported.upload, imported.snapshot.config
    taken = {path for submission in context.submissions() if submission.is_open for path in submission.paths}
    taken |= {table.target.display_path for table in imported.report.placed}
    for table in movable_tables(imported, paths):
        name = "" if table.draft.slug.isdecimal() else table.draft.slug
        period = table.draft.period.text
        for number in count(2):
            slug = f"{name}-{number}" if name else str(number)
            file = table.target.path.with_stem(f"{period}--{slug}")
            if not file.exists() and config.display_path(file) not in taken:
                break
        taken.add(config.display_path(file))
        if upload.document is not None:
            upload = replace(upload, hints=replace(upload.hints, period=period, slug=slug))
        else:
            moved = {key: replace(upload.hints_of(*key), period=period, slug=slug) for key in table.sheets}
            upload = replace(upload, sheets={**upload.sheets, **moved})
    return upload


def taken_up_as_new(context: AppContext, submission: Submission, upload: Upload) -> Upload:
    """Return the draft of a closed submission, with its new events marked as new.

    Another event may have taken the same path since, and must not be overwritten as if it were being
    corrected. A document with a different heading gets the next number; for a table, the clerk is asked.
    """
    if submission.is_open or submission.state is SubmissionStatus.LANDED:
        return upload
    bases = context.office.details.bases_of(submission.name)
    new = [path for path in event_paths(context, submission) if not bases.get(path)]
    if not new:
        return upload
    upload = context.uploads.save(replace(upload, seen={**upload.seen, **dict.fromkeys(new, "")}))
    location = parse_table_path(new[0], context.snapshot())
    if upload.document is None or location is None:
        return upload
    file = file_of(upload.hints, context.snapshot())
    others = [file.read_bytes()] if file.is_file() else []
    for other in context.submissions():
        if other.is_open and new[0] in other.paths:
            others.append(content_of(context, other, record_key(new[0])))
    if not others or any(is_draft_of(location.item, upload.document, other) for other in others):
        return upload
    imported = context.read(upload)
    return context.uploads.save(moved_aside(context, imported, new))
