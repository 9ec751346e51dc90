"""Routes that take several invoices at once, propose the payment of each, and attach what is confirmed."""

from __future__ import annotations

from collections.abc import Sequence

from flask import Blueprint, Response, redirect, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _, ngettext, with_hint
from generator.core.values.finding import Finding, Place
from generator.desk.pages.clerk.submitting.attaching import (
    attach_offers,
    held_pictures,
    receipt_change,
    requested_table,
    require_store,
)
from generator.desk.pages.views.cover_view import PictureToCover, cover_page, offers_of, pictures_in
from generator.desk.pages.views.receipt_views import row_of
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import FILE_LIMIT, BadFormError, display_file_name
from generator.desk.web.reader_language import flash
from generator.importer.import_results import ImportedTable
from generator.importer.receipts import attach_receipts
from generator.importer.receipts.clean_receipt import cleaned
from generator.importer.receipts.propose_rows import invoice_files, payments_in, propose
from generator.privacy.redact.receipt_format import ReceiptRejectedError
from generator.read.registers.invoice_file import village_invoices

invoices = Blueprint("invoices", __name__)


def _asked_table(key: str) -> tuple[AppContext, ImportedUpload, ImportedTable]:
    context = current_context()
    imported = context.read(context.uploads.load(key))
    require_store(imported.snapshot.config)
    return context, imported, requested_table(imported, request.form.get("table", ""))


@invoices.post("/works/<key>/invoices")
def read(key: str) -> AnyResponse:
    """Show each uploaded invoice with the payment proposed for it; nothing is attached."""
    context, imported, table = _asked_table(key)
    chosen = [file for file in request.files.getlist("files") if file.filename]
    if not chosen:
        raise BadFormError(_("No photo or PDF chosen yet. Go back, take a photo or choose a file."))
    if len(chosen) > FILE_LIMIT:
        raise BadFormError(_("You can upload at most {limit} files at a time.").format(limit=FILE_LIMIT))
    uploads = [
        attach_receipts.UploadedFile(
            display_file_name(file.filename or ""),
            file.stream.read(attach_receipts.FILE_LIMIT + 1),
            _("Invoice"),
        )
        for file in chosen
    ]
    files, findings = invoice_files(uploads)
    pictures = []
    for file in files:
        try:
            if not (held := held_pictures(context, imported, table, [file])):
                cleaned(file.content)  # says why it cannot be shown
            pictures += held
        except ReceiptRejectedError as problem:
            findings.append(Finding.of(problem.code, Place(file.name), **problem.facts))
    return _page(imported, table, pictures, findings, {})


@invoices.post("/works/<key>/invoices/confirm")
def confirm(key: str) -> AnyResponse:
    """Attach each invoice to its chosen row, and show again those that the privacy guard refuses."""
    context, imported, table = _asked_table(key)
    pictures = pictures_in(request.form, FILE_LIMIT, context.uploads, key)
    chosen = {cover.name: request.form.get(f"row.{number}", "") for number, cover in enumerate(pictures)}
    if request.form.get("act") == "add":
        return _page(imported, table, pictures, (), chosen)
    refused = []
    findings = list[Finding]()
    added = 0
    for picture in pictures:
        row = row_of(table, None, chosen[picture.name].split(","))
        if row is None:
            flash(_("No payment was chosen for “{name}”, so it was not attached.").format(name=picture.file))
            continue
        outcome = attach_offers(context, imported, table, row, offers_of(context.uploads, key, [picture]))
        if outcome.has_errors:
            refused.append(picture)
            findings += outcome.findings
            continue
        changes = [receipt_change(imported, table, row, receipt, outcome) for receipt in outcome.added]
        context.uploads.put_receipts(key, changes)
        added += len(changes)
        for finding in outcome.findings:
            flash(finding.place.file + _(": ") + with_hint(finding.message, finding.desk_hint))
    flash(ngettext("Attached {count} invoice.", "Attached {count} invoices.", added).format(count=added))
    if refused:
        return _page(context.read(context.uploads.load(key)), table, refused, findings, chosen)
    context.uploads.let_go_of_pictures(key)
    return redirect(url_for("receipts.show", key=key, table=table.target.display_path))


def _page(
    imported: ImportedUpload,
    table: ImportedTable,
    pictures: Sequence[PictureToCover],
    findings: Sequence[Finding],
    chosen: dict[str, str],
) -> Response:
    draft, config = table.draft, imported.snapshot.config
    known = village_invoices(config, draft.village.folder)
    known |= {
        change.receipt.sha256: change.invoices for change in imported.upload.receipts if change.invoices
    }
    parties = (
        file.content
        for file in current_context().package_of(draft.village).parties
        if file.stem == draft.stem
    )
    named = table.parties.content if table.parties else next(parties, b"")
    payments = payments_in(draft.item.schema, draft.stem, table.target.content, named, known)
    proposals = propose([picture.invoices for picture in pictures], payments)
    rows = [
        (proposal, chosen.get(picture.name, ",".join(proposal.payment.key) if proposal.payment else ""))
        for picture, proposal in zip(pictures, proposals, strict=True)
    ]
    page = cover_page(imported, table, None, pictures, findings=findings, proposals=rows)
    is_refused = findings and (chosen or not pictures)
    return Response(page, 422 if is_refused else 200, mimetype="text/html")
