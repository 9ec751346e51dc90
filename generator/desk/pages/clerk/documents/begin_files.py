"""Turns dropped files into drafts: one for all tables, and one for each document."""

from __future__ import annotations

from collections.abc import Sequence

from generator.desk.pages.clerk.documents.begin_document import begin_from_text
from generator.desk.pages.clerk.documents.document_source import is_text
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.importer.documents.identify_document import statement_sheets
from generator.importer.workbooks.open_file import holds_anything


def begin_files(context: AppContext, files: Sequence[tuple[str, bytes]], hints: TableHints) -> list[Upload]:
    """Store the files and return their drafts, the tables first; raises BadFormError."""
    texts = [file for file in files if is_text(*file, context.snapshot(), hints.item)]
    sheets = [file for file in files if file not in texts]
    uploads = [begin_from_text(context, *text, hints) for text in texts]
    if sheets:
        uploads = [*_begin_sheets(context, sheets, hints), *uploads]
    return uploads


def _begin_sheets(context: AppContext, files: Sequence[tuple[str, bytes]], hints: TableHints) -> list[Upload]:
    """Begin the upload of tables, and a document for each statement among their sheets."""
    upload = context.begin_upload(files, hints)
    imported = context.read(upload)
    report = imported.report
    contents = context.uploads.contents(upload)
    table_sheets = {key for table in report.placed for key in table.sheets}
    documents = []
    rest = []
    for name, content in contents:
        workbook = report.workbooks.get(name)
        if not workbook:
            rest.append((name, content))
            continue
        sheets = [sheet for sheet in statement_sheets(workbook) if (name, sheet) not in table_sheets]
        documents += [begin_from_text(context, name, content, hints, sheet) for sheet in sheets]
        grids = [grid for grid in workbook.grids if holds_anything(grid) and not grid.is_hidden]
        if not sheets or len(sheets) < len(grids):
            rest.append((name, content))
    if not documents and len(files) == 1 and _is_document_sheet(imported):
        # An election's result is a sheet, and fills a form all the same.
        documents = [begin_from_text(context, *files[0], hints)]
        rest = []
    if len(rest) == len(files):
        return [upload, *documents]
    context.uploads.drop(upload.key)
    return [context.begin_upload(rest, hints), *documents] if rest else documents


def _is_document_sheet(imported: ImportedUpload) -> bool:
    codes = {finding.finding.code for _file, finding in imported.findings}
    return not imported.report.placed and "sheet-item-document" in codes
