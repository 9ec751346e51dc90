"""The steps of attaching receipts to a row, shared by the routes for receipts, pictures and invoices."""

from __future__ import annotations

from collections.abc import Sequence

from flask import redirect, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, with_hint
from generator.core.language.translate import ngettext
from generator.core.values.receipt import Receipt
from generator.desk.pages.views.cover_view import PictureToCover, pictures_to_cover
from generator.desk.pages.views.receipt_views import (
    ReceiptRow,
    row_of,
    tables_with,
    unavailable_reason,
)
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import is_row
from generator.desk.submissions.plain_words import log_problem
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError
from generator.desk.web.reader_language import flash
from generator.importer.import_results import ImportedTable
from generator.importer.receipts.attach_receipts import (
    AttachResult,
    ReceiptTarget,
    UploadedFile,
    attach_files,
)
from generator.importer.receipts.receipt_changes import ReceiptChange, key_of, origin_of
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.ocr.reader import use_models
from generator.read.registers.receipt_store import store_of

# The most files that one form attaches to a row.
AT_ONCE = 4


def requested_table(imported: ImportedUpload, display_path: str) -> ImportedTable:
    """Return the upload's table at the path ``display_path``, or its first table for ""."""
    tables = tables_with(imported)
    matching = tables
    if display_path:
        matching = [table for table in tables if table.target.display_path == display_path]
    if not matching:
        raise BadFormError(
            _(
                "There is no table here to attach receipts to. Lists of names and documents cannot have any; "
                "go back to “Tidy up” and see."
            )
        )
    return matching[0]


def receipts_url(
    key: str, imported: ImportedTable, row: Sequence[str] = (), anchor: str | None = None
) -> str:
    """Return the URL of the page for a table's receipts, with ``row`` selected if one is given."""
    table = imported.target.display_path
    return url_for("receipts.show", key=key, table=table, key_=list(row) or None, _anchor=anchor)


def asked_row(key: str) -> tuple[AppContext, ImportedUpload, ImportedTable, ReceiptRow]:
    """Return the table and row that the posted form names; raises BadFormError for a missing row."""
    context = current_context()
    imported = context.read(context.uploads.load(key))
    table = requested_table(imported, request.form.get("table", ""))
    row = row_of(table, store_of(imported.snapshot.config.settings), request.form.getlist("key_"))
    if row is None:
        raise BadFormError(
            _(
                "This row is no longer there, or two rows have the same reference. "
                "First fix that under “Tidy up”, then choose from the rows listed."
            )
        )
    return context, imported, table, row


def show_attached(
    context: AppContext,
    imported: ImportedUpload,
    imported_table: ImportedTable,
    row: ReceiptRow,
    files: Sequence[UploadedFile],
    outcome: AttachResult,
) -> AnyResponse:
    """Attach the stored receipts to the row, and redirect to the page that shows them."""
    key = imported.upload.key
    context.uploads.let_go_of_pictures(key)
    context.uploads.put_receipts(
        key, [receipt_change(imported, imported_table, row, receipt, outcome) for receipt in outcome.added]
    )
    duplicates = len(files) - len(outcome.added)
    if outcome.added:
        flash(
            _("{count} attached; below is what is kept. Please look once more.").format(
                count=len(outcome.added)
            )
        )
    if duplicates:
        flash(
            ngettext(
                "{count} is already attached to this row and was not attached again.",
                "{count} are already attached to this row and were not attached again.",
                duplicates,
            ).format(count=duplicates)
        )
    for finding in outcome.findings:
        flash(finding.place.file + _(": ") + with_hint(finding.message, finding.desk_hint))
    return redirect(receipts_url(key, imported_table, row.key, "row"))


def held_pictures(
    context: AppContext, imported: ImportedUpload, table: ImportedTable, files: Sequence[UploadedFile]
) -> list[PictureToCover]:
    """Keep ``files`` until they are redacted, and return them with the areas proposed for that."""
    snapshot = imported.snapshot
    office_phones = public_phone_numbers(table.draft.village, snapshot.county.townships, snapshot.config)
    use_models(snapshot.config.settings.ocr_models)
    return pictures_to_cover(context.uploads, imported.upload.key, files, office_phones)


def attach_offers(
    context: AppContext,
    imported: ImportedUpload,
    imported_table: ImportedTable,
    row: ReceiptRow,
    files: Sequence[UploadedFile],
) -> AttachResult:
    """Clean and scan the files, and store them unless there is an error."""
    return attach_files(
        imported.snapshot.config,
        receipt_target(imported_table, row),
        files,
        has_looked=bool(request.form.get("looked")),
        as_of=context.day(imported.snapshot),
        county=imported.snapshot.county,
        before=imported_table.target.content,
    )


def receipt_target(table: ImportedTable, row: ReceiptRow) -> ReceiptTarget:
    """Return the row as the importer identifies it."""
    draft = table.draft
    return ReceiptTarget(draft.village, draft.item, draft.stem, row.key)


def receipt_change(
    imported: ImportedUpload, table: ImportedTable, row: ReceiptRow, receipt: Receipt, outcome: AttachResult
) -> ReceiptChange:
    """Return that ``outcome`` has attached a receipt to a row, or taken it away."""
    draft = table.draft
    # A typed row is identified by its key alone, because the table that it goes into may grow meanwhile.
    records = () if is_row(imported.upload) else draft.records
    origins = (
        origin_of(record, draft, table.file)
        for record in records
        if key_of(draft.item.schema, record.cells) == row.key
    )
    is_taken = receipt not in outcome.receipts
    invoices = outcome.invoices.get(receipt.sha256, ())
    return ReceiptChange(
        display_path=table.target.display_path,
        key=row.key,
        words=row.words,
        receipt=receipt,
        is_taken=is_taken,
        origin=next(origins, ()),
        invoices=invoices,
    )


def require_store(config: CountyConfig) -> None:
    """Raise BadFormError if the county cannot keep receipts."""
    if reason := why_unavailable(config):
        raise BadFormError(reason + _(". "))


def why_unavailable(config: CountyConfig) -> str:
    """Return the message that explains why receipts cannot be attached, or "" if they can."""
    reason = unavailable_reason(config)
    if reason and current_context().county_desk is not None:
        log_problem(reason)
        return _(
            "The county has not set up a place for receipts, so none can be attached yet. "
            "Tell the county's technician."
        )
    return reason
