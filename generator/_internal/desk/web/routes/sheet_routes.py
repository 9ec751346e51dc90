"""Routes that show an upload's sheets with their findings, and correct them in place.

An upload ("work" in URLs and templates) is a clerk's files with all edits so far, before they are submitted.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator._internal.desk.web.app_context import current_context
from generator._internal.desk.web.edit_conflicts import Form, apply_edit, sheet_url
from generator._internal.desk.web.form_input import CELL_LIMIT, BadFormError, parse_table_hints, text_field
from generator._internal.desk.web.import_cache import ImportedUpload
from generator._internal.desk.web.routes.document_routes import document_page
from generator._internal.desk.web.routes.home_routes import download
from generator._internal.desk.web.uploads import Upload
from generator._internal.desk.web.views.choices import item_choices, village_choices
from generator._internal.desk.web.views.disposition_view import GridMarks, dispositions_of, marks_of
from generator._internal.desk.web.views.following_view import upload_notices
from generator._internal.desk.web.views.proof_view import headline, withheld_balances, without_cells
from generator._internal.desk.web.views.receipt_views import tables_with
from generator._internal.desk.web.views.row_choices import answer_titles, choices_made, row_parts
from generator._internal.desk.web.views.sheet_view import SheetView, Viewport, view_sheet
from generator._internal.desk.web.views.upload_view import (
    Tab,
    filled_by_rule,
    findings_of,
    identity_view,
    mapping_view,
    recognised_tables,
    tabs_of,
)
from generator._internal.formats.cells.grid import Grid, parse_cell_name
from generator._internal.importer.excel_output.annotated_workbook import marked_copy
from generator._internal.importer.import_results import ImportedTable
from generator._internal.importer.prove.verdict import money
from generator._internal.importer.read.cell_edits import with_following
from generator._internal.messages import _

sheet = Blueprint("sheet", __name__)


def _number(name: str, limit: int = 2_000_000) -> int:
    text = request.args.get(name, "")
    return min(int(text), limit) if text.isascii() and text.isdigit() else 0


@sheet.get("/works/<key>")
def show(key: str) -> str:
    """Return the page of an upload at one of its sheets."""
    context = current_context()
    imported = context.read(context.uploads.load(key))
    snapshot, upload = imported.snapshot, imported.upload
    if upload.document is not None:
        return document_page(context, imported)
    tabs = tabs_of(imported)
    requested = (request.args.get("file", ""), request.args.get("sheet", ""))
    tab = next((tab for tab in tabs if (tab.file, tab.sheet) == requested), None) or _first_with_errors(tabs)
    view, marks, tables = None, None, []
    if tab is not None and tab.grid is not None:
        tables = [entry for entry in imported.report.placed if (tab.file, tab.sheet) in entry.sheets]
        view, marks = _marked_view(imported, tab, tab.grid, tables)
    return render_template(
        "sheet.html.j2",
        work=upload,
        tabs=tabs,
        tab=tab,
        view=view,
        tables=recognised_tables(imported),
        findings=findings_of(imported, tab, _number("findings")),
        errors=imported.errors,
        has_names=imported.has_names,
        notices=upload_notices(imported),
        has_doubts=any(finding.finding.code.startswith("picture-") for _file, finding in imported.findings),
        headline=headline(imported),
        marks=marks,
        money=money,
        dispositions=dispositions_of(imported.report, tab) if tab else [],
        by_rule=filled_by_rule(tab) if tab else [],
        has_tables=bool(tables),
        is_proved=bool(tables) and all(table.is_proved for table in tables),
        answer_titles=answer_titles(tables),
        answered=choices_made(upload, tab.file, tab.sheet) if tab else [],
        open_row=_number("row"),
        row_parts=row_parts(tables, _number("row")) if _number("row") else [],
        ready=len(imported.tables),
        has_receipts=bool(tables_with(imported)),
        place=identity_view(imported, tab) if tab else None,
        mapping=mapping_view(imported, tab, tables, context.hides(snapshot)) if tab else None,
        villages=village_choices(snapshot),
        items=item_choices(snapshot),
    )


def _marked_view(
    imported: ImportedUpload, tab: Tab, grid: Grid, tables: Sequence[ImportedTable]
) -> tuple[SheetView, GridMarks]:
    upload, is_personal = imported.upload, current_context().hides(imported.snapshot)
    skip_reasons = {
        entry.row: entry.why
        for file, entry in imported.report.skipped
        if (file, entry.sheet) == (tab.file, tab.sheet) and entry.row is not None
    }
    viewport = Viewport(_number("rows"), _number("left"), request.args.get("cell", ""), _number("row"))
    edits = {cell: text for (f, s, cell), text in upload.edits.items() if (f, s) == (tab.file, tab.sheet)}
    withheld = withheld_balances(imported, tab.file, tab.sheet)
    recalculated = without_cells(_grid(upload, tab.file, tab.sheet), withheld)
    view = view_sheet(
        without_cells(grid, withheld),
        edits,
        tab.findings,
        tables,
        skip_reasons,
        viewport,
        is_personal,
        recalculated,
    )
    return view, marks_of(imported.report, tab, tables, view, withheld)


def _first_with_errors(tabs: Sequence[Tab]) -> Tab | None:
    return next((tab for tab in tabs if tab.errors), tabs[0] if tabs else None)


@sheet.post("/works/<key>/cells")
def edit_cells(key: str) -> AnyResponse:
    """Store cell edits, or revert one."""
    context = current_context()
    file, name = request.form.get("file", ""), request.form.get("sheet", "")
    grid = _grid(context.uploads.load(key), file, name)
    next_url = sheet_url(key, file, name, request.form.get("stay") or None)
    return apply_edit(
        context, key, lambda upload, form: _with_cell_edits(upload, form, grid, file, name), next_url
    )


def _grid(upload: Upload, file: str, name: str) -> Grid:
    context = current_context()
    workbook = context.read(upload).report.workbooks.get(file)
    edits = {(sheet, cell): text for (edited, sheet, cell), text in upload.edits.items() if edited == file}
    workbook = with_following(workbook, edits) if workbook else None
    grid = next((entry for entry in workbook.grids if entry.name == name), None) if workbook else None
    if grid is None:
        raise BadFormError(_("没有这个工作表。请回到首页，从单子里进入。"))
    return grid


def _with_cell_edits(upload: Upload, form: Form, grid: Grid, file: str, name: str) -> Upload:
    edits = dict(upload.edits)
    reverted = form.get("revert", "")
    cleared = form.get("clear", "")
    for field, typed in form.items():
        kind, _dot, cell = field.partition(".")
        position = parse_cell_name(cell)
        if kind != "cell" or position is None or position[0] >= len(grid.rows) or position[1] >= grid.width:
            continue
        text = typed.replace("\r", " ").replace("\n", " ").replace("\0", " ")
        if len(text) > CELL_LIMIT:
            raise BadFormError(
                _("{cell} 写得太长了，不超过 {limit} 个字。").format(cell=cell, limit=CELL_LIMIT)
            )
        if text == form.get(f"was.{cell}", ""):
            continue
        edits[file, name, cell] = text
        if text == grid.rows[position[0]][position[1]].text:
            del edits[file, name, cell]
    if parse_cell_name(cleared) is not None:
        edits[file, name, cleared] = ""
    edits.pop((file, name, reverted), None)
    return replace(upload, edits=edits)


@sheet.post("/works/<key>/place")
def place(key: str) -> AnyResponse:
    """Store the village, item and period of a sheet."""
    context = current_context()
    snapshot = context.snapshot()
    file, name = request.form.get("file", ""), request.form.get("sheet", "")

    def edit(upload: Upload, form: Form) -> Upload:
        hints = parse_table_hints(form, snapshot)
        if form.get("all"):
            return replace(upload, hints=hints, sheets={})
        return replace(upload, sheets={**upload.sheets, (file, name): hints})

    return apply_edit(context, key, edit, sheet_url(key, file, name))


@sheet.post("/works/<key>/words")
def words(key: str) -> AnyResponse:
    """Store which column each heading is, fixed values for missing columns, and replacement values."""
    context = current_context()
    file, name = request.form.get("file", ""), request.form.get("sheet", "")

    def edit(upload: Upload, form: Form) -> Upload:
        columns, constants, values = dict(upload.columns), dict(upload.constants), dict(upload.values)
        for number in range(200):
            heading = form.get(f"heading.{number}")
            if heading is None:
                break
            chosen = text_field(form, f"column.{number}")
            columns.pop(heading, None)
            if chosen:
                columns[heading] = "" if chosen == "-" else chosen
        for field in form:
            kind, _dot, rest = field.partition(".")
            if kind == "set":
                constants.pop(rest, None)
                if text_field(form, field):
                    constants[rest] = text_field(form, field)
        for number in range(500):
            spelling, column = form.get(f"spelling.{number}"), form.get(f"of.{number}", "")
            if spelling is None:
                break
            values.pop((column, spelling), None)
            if text_field(form, f"word.{number}"):
                values[column, spelling] = text_field(form, f"word.{number}")
        return replace(upload, columns=columns, constants=constants, values=values)

    return apply_edit(context, key, edit, sheet_url(key, file, name))


@sheet.get("/works/<key>/marked/<int:number>")
def annotated_copy(key: str, number: int) -> Response:
    """Return a copy of a file with every cell to correct coloured and explained."""
    context = current_context()
    upload = context.uploads.load(key)
    contents = context.uploads.contents(upload)
    if number >= len(contents):
        raise BadFormError(_("没有这个文件。"))
    name, content = contents[number]
    imported = context.read(upload)
    workbook = imported.report.workbooks.get(name)
    if workbook is None or not workbook.grids:
        raise BadFormError(_("这个文件读不出来，没有可以标的。"))
    findings = [finding for file, finding in imported.findings if file == name]
    copy = marked_copy(content, imported.report.workbook_to_mark(name), findings)
    return download(copy, _("待修改-{name}.xlsx").format(name=name.rpartition(".")[0] or name))


@sheet.post("/works/<key>/drop")
def drop(key: str) -> AnyResponse:
    """Discard an upload."""
    current_context().uploads.drop(key)
    return redirect(url_for("home.show"))
