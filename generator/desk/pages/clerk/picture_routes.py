"""Routes for redacting receipt pictures, and for comparing a photographed table with its cells.

To "cover" is to redact: a bar is an area of a picture to black out.
"""

from __future__ import annotations

from dataclasses import replace

from flask import Blueprint, Response, request
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit, sheet_url
from generator.desk.pages.clerk.submitting.attaching import AT_ONCE, asked_row, attach_offers, show_attached
from generator.desk.pages.views.cover_view import cover_page, offers_of, pictures_in
from generator.desk.stores.uploads import Upload, UploadNotFoundError
from generator.desk.web.app_context import current_context
from generator.desk.web.file_responses import download
from generator.desk.web.form_input import BadFormError
from generator.importer.workbooks.picture_sheet import piece_of
from generator.privacy.redact.receipt_format import form_of
from generator.read.formats.cells.grid import parse_cell_name

covers = Blueprint("covers", __name__)
pictures = Blueprint("pictures", __name__)


@covers.post("/works/<key>/receipts/cover")
def cover(key: str) -> AnyResponse:
    """Attach pictures with their bars blacked out, or show them again with one more bar."""
    context, imported, table, row = asked_row(key)
    pictures = pictures_in(request.form, AT_ONCE, context.uploads, key)
    if not pictures:
        raise BadFormError(_("No photo or PDF chosen yet. Go back, take a photo or choose a file."))
    if request.form.get("act") == "add":
        return Response(cover_page(imported, table, row, pictures), mimetype="text/html")
    files = offers_of(context.uploads, key, pictures)
    outcome = attach_offers(context, imported, table, row, files)
    if outcome.has_errors:
        return Response(cover_page(imported, table, row, pictures, outcome), 422, mimetype="text/html")
    return show_attached(context, imported, table, row, files, outcome)


@covers.get("/works/<key>/pictures/<name>")
def picture(key: str, name: str) -> Response:
    """Return an uploaded picture or PDF that awaits the clerk's check for personal data."""
    content = current_context().uploads.held_picture(key, name)
    return (
        download(content, f"{name[:8]}.pdf")
        if form_of(content) == "PDF"
        else Response(content, mimetype="image/jpeg")
    )


@pictures.get("/works/<key>/piece")
def piece(key: str) -> Response:
    """Return the crop of a photograph from which OCR read a cell."""
    context = current_context()
    upload = context.uploads.load(key)
    file = request.args.get("file", "")
    sheet = request.args.get("sheet", "")
    workbook = context.read(upload).report.workbooks.get(file)
    for number, grid in enumerate(workbook.grids if workbook else ()):
        cell = grid.seen.get(parse_cell_name(request.args.get("cell", "")) or (-1, -1))
        if grid.name == sheet and cell is not None:
            content = dict(context.uploads.contents(upload))[file]
            return Response(piece_of(content, number, cell), mimetype="image/png")
    raise UploadNotFoundError(key)


@pictures.post("/works/<key>/compared")
def compared(key: str) -> AnyResponse:
    """Record that the clerk has compared the OCR result with the photographs."""
    context = current_context()
    next_url = sheet_url(key, request.form.get("file", ""), request.form.get("sheet", ""))

    def edit(upload: Upload, form: Form) -> Upload:
        return replace(upload, has_compared=bool(form.get("compared")) or upload.has_compared)

    return apply_edit(context, key, edit, next_url)
