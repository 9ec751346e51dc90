"""Routes that attach photographs and PDF files to the rows of a table, before or after submission.

To "cover" is to black out parts of a picture. In URLs and templates, a "work" is an upload that has not been
submitted yet.
"""

from __future__ import annotations

from collections.abc import Sequence

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.county_language import in_county_language
from generator.core.language import _, join_list, join_texts, with_hint
from generator.core.values.receipt import CAPTION_LIMIT, SHA256
from generator.desk.pages.clerk.submitting.attaching import (
    AT_ONCE,
    asked_row,
    attach_offers,
    held_pictures,
    receipt_change,
    receipt_target,
    receipts_url,
    requested_table,
    require_store,
    show_attached,
    why_unavailable,
)
from generator.desk.pages.sign_in.receipt_rights import may_see_receipt
from generator.desk.pages.views.choices import village_choices
from generator.desk.pages.views.cover_view import cover_page
from generator.desk.pages.views.receipt_views import (
    ReceiptRow,
    published_tables,
    row_of,
    rows_page,
    tables_with,
)
from generator.desk.pages.views.upload_view import recognised_tables
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import TableHints
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.file_responses import stored_response
from generator.desk.web.form_input import BadFormError, display_file_name, text_field
from generator.desk.web.reader_language import flash
from generator.importer.import_results import ImportedTable
from generator.importer.receipts.attach_receipts import (
    FILE_LIMIT,
    AttachResult,
    UploadedFile,
    detach_receipt,
)
from generator.importer.receipts.read_invoices import with_invoices
from generator.importer.staging.stored_rows import as_sheet
from generator.ocr.reader import ocr_problem
from generator.read.registers.receipt_store import store_of
from generator.read.stems.standing_files import stored_table

receipts = Blueprint("receipts", __name__)


@receipts.get("/works/<key>/receipts")
def show(key: str) -> str:
    """Return the rows of a table with their receipts; of a chosen row the form that takes more."""
    context = current_context()
    imported = context.read(context.uploads.load(key))
    return _page(
        context,
        imported,
        requested_table(imported, request.args.get("table", "")),
        request.args.getlist("key_"),
    )


def _page(
    context: AppContext,
    imported: ImportedUpload,
    table: ImportedTable,
    row: Sequence[str],
    outcome: AttachResult | None = None,
    captions: Sequence[str] = (),
) -> str:
    config = imported.snapshot.config
    store = store_of(config.settings)
    titles = {
        entry.target.display_path: view.title
        for entry, view in zip(imported.report.placed, recognised_tables(imported), strict=True)
    }
    search_text = text_field(request.args, "words", 60)
    first = request.args.get("first", "")
    # This page shows no picture, so it leaves out the reminder to check the pictures.
    receipt_findings = outcome.findings if outcome else ()
    findings = [(entry, entry.desk_hint) for entry in receipt_findings if entry.code != "attach-unlooked"]
    display_path = table.target.display_path
    tables = [
        (titles[entry.target.display_path], receipts_url(imported.upload.key, entry), entry is table)
        for entry in tables_with(imported)
    ]
    chosen_row = row_of(table, store, row) if row else None
    first_row = int(first) if first.isdecimal() and len(first) < 8 else 0
    is_ready = any(entry.target.display_path == display_path for entry in imported.tables)
    return render_template(
        "receipts.html.j2",
        work=imported.upload,
        shown=display_path,
        title=titles[display_path],
        tables=tables,
        row=chosen_row,
        page=rows_page(table, search_text, first_row),
        words=search_text,
        address=lambda entry: receipts_url(imported.upload.key, table, entry.key, "row"),
        whole=receipts_url(imported.upload.key, table),
        findings=findings,
        # One caption for each of the form's file boxes, padded with empty ones.
        captions=[*captions, *[""] * AT_ONCE][:AT_ONCE],
        trouble=why_unavailable(config),
        store=config.settings.receipts,
        can_read=not ocr_problem(),
        limit=FILE_LIMIT // 1_000_000,
        has_payments=table.draft.item.name == "finance",
        caption_limit=CAPTION_LIMIT,
        ready=is_ready,
    )


@receipts.post("/works/<key>/receipts")
def attach(key: str) -> AnyResponse:
    """Show the files for redaction; attach them if the clerk has checked them, or show the findings."""
    context, imported, table, row = asked_row(key)
    require_store(imported.snapshot.config)
    captions = [text_field(request.form, f"caption.{number}") for number in range(AT_ONCE)]
    files = _uploaded_files(captions)
    if not files:
        raise BadFormError(_("No photo or PDF chosen yet. Go back, take a photo or choose a file."))
    read, refusals = with_invoices(files)
    is_asked = any(file.is_asked for file in read)
    needs_check = request.form.get("act") == "cover" or not request.form.get("looked") or is_asked
    files = files if refusals else read
    if needs_check and not refusals and (page := _redaction_page(context, imported, table, row, files)):
        return Response(page, mimetype="text/html")
    outcome = attach_offers(context, imported, table, row, files)
    if outcome.has_errors:
        page = _redaction_page(context, imported, table, row, files, outcome) if outcome.is_coverable else ""
        page = page or _page(context, imported, table, row.key, outcome, captions)
        return Response(page, 422, mimetype="text/html")
    return show_attached(context, imported, table, row, files, outcome)


def _redaction_page(
    context: AppContext,
    imported: ImportedUpload,
    table: ImportedTable,
    row: ReceiptRow,
    files: Sequence[UploadedFile],
    outcome: AttachResult | None = None,
) -> str:
    """Return the page on which the files are redacted; "" when one of them cannot be shown."""
    pictures = held_pictures(context, imported, table, files)
    # Photographs need no findings: the areas proposed for blacking out show what was found.
    reported = outcome if any(picture.is_pdf for picture in pictures) else None
    return cover_page(imported, table, row, pictures, reported) if pictures else ""


def _uploaded_files(captions: Sequence[str]) -> list[UploadedFile]:
    files = []
    for number, caption in enumerate(captions):
        file = request.files.get(f"file.{number}")
        if file is not None and file.filename:
            # One byte over the limit is enough to refuse the file.
            content = file.stream.read(FILE_LIMIT + 1)
            files.append(UploadedFile(display_file_name(file.filename), content, caption))
    return files


@receipts.post("/works/<key>/receipts/remove")
def remove(key: str) -> AnyResponse:
    """Take one receipt from its row; the picture stays in the store, as other rows may name it."""
    context, imported, table, row = asked_row(key)
    digest = text_field(request.form, "digest", 64)
    outcome = detach_receipt(
        imported.snapshot.config, receipt_target(table, row), digest, table.target.content
    )
    if outcome.has_errors:
        problems = (with_hint(entry.message, entry.desk_hint) + _(". ") for entry in outcome.findings)
        raise BadFormError(join_texts(" ", problems))
    context.uploads.put_receipts(
        key, [receipt_change(imported, table, row, entry, outcome) for entry in outcome.added]
    )
    flash(_("Took off “{caption}”.").format(caption=join_list(entry.caption for entry in outcome.added)))
    return redirect(receipts_url(key, table, row.key, "row"))


@receipts.get("/receipts")
def choose() -> str:
    """Return the public tables whose rows may have receipts, village by village."""
    context = current_context()
    snapshot = context.snapshot()
    chosen = text_field(request.args, "village", 60)
    village = snapshot.county.village_named(chosen) if chosen else None
    return render_template(
        "receipts_choose.html.j2",
        villages=village_choices(snapshot),
        village=village,
        tables=published_tables(context, village.folder) if village else [],
        trouble=why_unavailable(snapshot.config),
    )


@receipts.post("/receipts")
def begin() -> AnyResponse:
    """Begin an upload from a published table, to attach receipts and submit it again."""
    context = current_context()
    chosen = context.snapshot().county.village_named(text_field(request.form, "village", 60))
    wanted = request.form.get("table", "")
    tables = published_tables(context, chosen.folder) if chosen is not None else []
    location = next((entry.location for entry in tables if entry.location.display_path == wanted), None)
    if location is None:
        raise BadFormError(_("There is no such table. Go back and choose from the list."))
    config = context.snapshot().config
    path = stored_table(
        config.settings.content / location.village.folder, location.item.name, location.stem, config
    )
    content = as_sheet(path.read_bytes(), location.display_path, location.village, config)
    hints = TableHints(location.village.slug, location.item.name, location.period.text, location.slug)
    title = in_county_language(context.root, location.title)
    upload = context.begin_upload([(f"{title}.csv", content)], hints, is_taken_up=True)
    return redirect(url_for("receipts.show", key=upload.key))


@receipts.get("/receipts/<sha256>")
def file(sha256: str) -> Response:
    """Return the stored file of a receipt, as it will be published."""
    context = current_context()
    store = store_of(context.whole_county().config.settings)
    is_seen = SHA256.fullmatch(sha256) and may_see_receipt(context, sha256, request.args.get("village", ""))
    return stored_response(store if is_seen else None, sha256)
