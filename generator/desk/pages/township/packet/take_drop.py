"""Sorts a township's dropped files into waiting statements and drafts.

Each ledger file becomes a draft of its own, so that an answer or an error in one village affects no other.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from itertools import combinations

from generator.core.language import with_label
from generator.desk.pages.bank.waiting_statements import file_approved
from generator.desk.pages.board.owed_line import fill_from_line
from generator.desk.pages.clerk.documents.begin_files import begin_files
from generator.desk.pages.township.packet.take_statements import statement_in
from generator.desk.pages.township.packet.village_month import own_drafts
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.packet_store import WaitingStatement
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.importer.recognise.bank_statements import may_share_account
from generator.read.folders.find_files import LEDGER


@dataclass(slots=True)
class Drop:
    """What became of the files. ``ledgers`` include sheets that are not recognised yet."""

    ledgers: list[Upload] = field(default_factory=list)
    statements: list[WaitingStatement] = field(default_factory=list)
    others: list[Upload] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)


def take_drop(context: AppContext, files: Iterable[tuple[str, bytes]], line: TableHints) -> Drop:
    """Store the files. ``line`` is the row on which they were chosen, and is empty for the drop zone."""
    drop = Drop()
    village = context.snapshot().county.village_named(line.village) if line.village else None
    uploads = []
    for name, content in files:
        if statement := statement_in(context, name, content, village):
            context.require_county_desk().packets.add(statement)
            drop.statements.append(statement)
            continue
        try:
            uploads += begin_drafts(context, [(name, content)], line)
        except BadFormError as refusal:
            drop.refusals.append(with_label(name, refusal))
    _sort_drafts(context, uploads, drop)
    drop.ledgers = _without_copies(context, drop.ledgers)
    file_approved(context, [statement.village for statement in drop.statements])
    return drop


def begin_drafts(context: AppContext, files: Sequence[tuple[str, bytes]], line: TableHints) -> list[Upload]:
    """Return the drafts of files that are not statements; raises BadFormError."""
    uploads = begin_files(context, files, TableHints())
    for upload in uploads:
        fill_from_line(context, upload, line)
    return [context.uploads.load(upload.key) for upload in uploads]


def _sort_drafts(context: AppContext, uploads: Sequence[Upload], drop: Drop) -> None:
    """Add the drafts to ``drop``, joining the files that are parts of one record."""
    by_record: dict[tuple[str, ...], list[ImportedUpload]] = {}
    other_tables = []
    for upload in uploads:
        # Documents are read too: the board only knows a draft's record once the draft has been read.
        imported = context.read(upload)
        if upload.document is not None:
            drop.others.append(upload)
            continue
        items = {table.draft.item.name for table in imported.report.placed}
        if LEDGER in items:
            by_record.setdefault(imported.summary.paths, []).append(imported)
        elif items:
            other_tables.append(upload)
        else:
            drop.ledgers.append(upload)
    for group in by_record.values():
        drafts = [imported.upload for imported in group]
        drop.ledgers += [join_drafts(context, drafts)] if _are_separate_accounts(group) else drafts
    if other_tables:
        # The lists of a village's groups come as several files, and must be read together.
        drop.others.insert(0, join_drafts(context, other_tables))


def _without_copies(context: AppContext, uploads: Sequence[Upload]) -> list[Upload]:
    """Delete each new draft that repeats another, and return the drafts that now hold the dropped files.

    After fixing one file, an accountant often drops the whole folder again.
    """
    new_keys = {upload.key for upload in uploads}
    known = [draft for draft in own_drafts(context) if draft.key not in new_keys]
    kept = {}
    for upload in (context.uploads.load(draft.key) for draft in uploads):
        if original := next((other for other in known if _is_copy(context, upload, other)), None):
            context.uploads.drop(upload.key)
            kept[original.key] = original
        else:
            known.append(upload)
            kept[upload.key] = upload
    return list(kept.values())


def _is_copy(context: AppContext, upload: Upload, other: Upload) -> bool:
    """Return whether ``other`` is an open draft of the same records, from the same files without edits."""
    if other.given_up or other.edits or (other.found.paths, other.seen) != (upload.found.paths, upload.seen):
        return False
    ours = {content for _name, content in context.uploads.contents(upload)}
    theirs = {content for _name, content in context.uploads.contents(other)}
    return ours == theirs


def _are_separate_accounts(group: Sequence[ImportedUpload]) -> bool:
    """Return whether each file names accounts that no other has, as a cash book and a bank book do."""
    tables = (table.draft for imported in group for table in imported.report.placed)
    ledgers = [table for table in tables if table.item.name == LEDGER]
    has_rows = all(ledger.records for ledger in ledgers)
    return has_rows and not any(may_share_account(*pair) for pair in combinations(ledgers, 2))


def join_drafts(context: AppContext, uploads: Sequence[Upload]) -> Upload:
    """Replace several drafts by one that has all their files and answers."""
    if len(uploads) == 1:
        return uploads[0]
    files = [file for upload in uploads for file in context.uploads.contents(upload)]
    joined = context.begin_upload(files, TableHints())
    # Files with the same name have been numbered.
    new_names = iter(joined.files)
    unanswered = context.read(joined)
    for upload in uploads:
        names = {name: next(new_names) for name in upload.files}
        joined = _with_answers(joined, context.read(upload), unanswered, names)
    context.uploads.save(joined)
    joined = context.uploads.put_receipts(
        joined.key, [receipt for upload in uploads for receipt in upload.receipts]
    )
    context.read(joined)
    for upload in uploads:
        context.uploads.drop(upload.key)
    return context.uploads.load(joined.key)


def _with_answers(
    joined: Upload, source: ImportedUpload, target: ImportedUpload, names: dict[str, str]
) -> Upload:
    """Return ``joined`` with the answers of ``source``, whose files ``target`` has under new ``names``."""
    upload = source.upload
    sheets = {}
    # The sheet of a CSV file is named after the file, so its name changes too.
    new_sheets = {}
    for file, workbook in source.report.workbooks.items():
        renamed = target.report.workbooks.get(names[file], workbook)
        for old, new in zip(workbook.grids, renamed.grids, strict=False):
            sheets[names[file], new.name] = upload.hints_of(file, old.name)
            new_sheets[file, old.name] = new.name

    def moved(place: tuple[str, str, str]) -> tuple[str, str, str]:
        file, sheet, cell = place
        return names.get(file, file), new_sheets.get((file, sheet), sheet), cell

    edits = {moved(place): text for place, text in upload.edits.items()}
    rows = {moved(place): word for place, word in upload.rows.items()}
    links = {moved(place): answer for place, answer in upload.links.items()}
    return replace(
        joined,
        sheets={**joined.sheets, **sheets},
        edits={**joined.edits, **edits},
        rows={**joined.rows, **rows},
        links={**joined.links, **links},
        accepted=(*joined.accepted, *upload.accepted),
        columns={**joined.columns, **upload.columns},
        values={**joined.values, **upload.values},
        constants={**joined.constants, **upload.constants},
        figures={**joined.figures, **upload.figures},
        masks_names=joined.masks_names or upload.masks_names,
    )
