"""Routes that show an upload's sheets with their findings, and correct them in place.

An upload ("work" in URLs and templates) is a clerk's files with all edits so far, before they are submitted.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from flask import Blueprint, Response, redirect, request
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.desk.pages.clerk.documents.document_page import document_page
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit, board_url, next_url
from generator.desk.pages.clerk.reconcile.sheet_page import sheet_page
from generator.desk.pages.clerk.rows.take_up import put_back
from generator.desk.stores.uploads import Upload
from generator.desk.submission_service import GitRefusedError
from generator.desk.web.app_context import current_context
from generator.desk.web.file_responses import download
from generator.desk.web.form_input import BadFormError, parse_table_hints, text_field
from generator.desk.web.typed_cells import with_typed_cells

sheet = Blueprint("sheet", __name__)


@sheet.get("/works/<key>")
def show(key: str) -> str:
    """Return the page of an upload at one of its sheets."""
    context = current_context()
    imported = context.read(context.uploads.load(key))
    if imported.upload.document is not None:
        return document_page(context, imported)
    return sheet_page(context, imported)


@sheet.post("/works/<key>/cells")
def edit_cells(key: str) -> AnyResponse:
    """Store cell edits, or revert one."""
    context = current_context()
    return apply_edit(
        context, key, lambda upload, form: with_typed_cells(context, upload, upload, form), next_url(key)
    )


@sheet.post("/works/<key>/place")
def place(key: str) -> AnyResponse:
    """Store the village, item and period of a sheet."""
    context = current_context()
    snapshot = context.snapshot()
    file = request.form.get("file", "")
    name = request.form.get("sheet", "")

    def edit(upload: Upload, form: Form) -> Upload:
        hints = parse_table_hints(form, snapshot)
        if form.get("all"):
            return replace(upload, hints=hints, sheets={})
        return replace(upload, sheets={**upload.sheets, (file, name): hints})

    return apply_edit(context, key, edit, next_url(key))


@sheet.post("/works/<key>/words")
def words(key: str) -> AnyResponse:
    """Store an accepted proposal, or what each heading is, with fixed values and replacement values."""
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        columns = dict(upload.columns)
        constants = dict(upload.constants)
        values = dict(upload.values)
        for number in range(200):
            heading = form.get(f"heading.{number}")
            if heading is None:
                break
            chosen = text_field(form, f"column.{number}")
            columns.pop(heading, None)
            if chosen:
                # The choice "-" leaves the column out.
                columns[heading] = "" if chosen == "-" else chosen
        for field in form:
            kind, _dot, rest = field.partition(".")
            if kind == "set":
                constants.pop(rest, None)
                if text_field(form, field):
                    constants[rest] = text_field(form, field)
        for number in range(500):
            spelling = form.get(f"spelling.{number}")
            column = form.get(f"of.{number}", "")
            if spelling is None:
                break
            values.pop((column, spelling), None)
            if text_field(form, f"word.{number}"):
                values[column, spelling] = text_field(form, f"word.{number}")
        accepted = upload.accepted
        if digest := text_field(form, "accept"):
            accepted = (*accepted, digest)
        return replace(upload, columns=columns, constants=constants, values=values, accepted=accepted)

    return apply_edit(context, key, edit, next_url(key))


@sheet.get("/works/<key>/marked/<int:number>")
def annotated_copy(key: str, number: int) -> Response:
    """Return a copy of a file with every cell to correct coloured and explained."""
    # Imported here, because openpyxl would take 17 MB in each of the desk's processes.
    from generator.importer.excel_output.annotated_workbook import marked_copy

    context = current_context()
    upload = context.uploads.load(key)
    contents = context.uploads.contents(upload)
    if number >= len(contents):
        raise BadFormError(_("There is no such file."))
    name, content = contents[number]
    imported = context.read(upload)
    workbook = imported.report.workbooks.get(name)
    if workbook is None or not workbook.grids:
        raise BadFormError(_("This file cannot be read, so there is nothing to mark."))
    findings = [finding for file, finding in imported.findings if file == name]
    language = imported.snapshot.config.settings.language
    copy = marked_copy(content, imported.report.workbook_to_mark(name, language), findings, language)
    return download(copy, _("to-fix-{name}.xlsx").format(name=name.rpartition(".")[0] or name))


@sheet.post("/works/<key>/drop")
def drop(key: str) -> AnyResponse:
    """Discard an upload."""
    context = current_context()
    context.uploads.drop(key)
    with suppress(GitRefusedError):
        put_back(context, key)
    return redirect(board_url())
