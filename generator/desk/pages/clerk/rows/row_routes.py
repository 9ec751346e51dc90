"""Routes that add one row to a table, or change one, without a spreadsheet."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator.compare.changes.rows.row_updates import is_kept_by_row, status_columns
from generator.core.language import _, join_clauses
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit
from generator.desk.pages.clerk.rows.contact_routes import contacts_file
from generator.desk.pages.clerk.rows.row_form import current_period, new_row, row_page, row_title, typed_row
from generator.desk.pages.views.choices import table_items, village_choices, worded_cell
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.row_drafts import TablesSoFar, row_draft, stored
from generator.desk.stores.uploads import Upload
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError, text_field
from generator.importer.import_row import RowDraft, update_text
from generator.importer.write.masked_wording import masked_fields
from generator.privacy.allowlist import load_allowances
from generator.privacy.county_context import offices_at

rows = Blueprint("rows", __name__)


@rows.get("/rows")
def show() -> str:
    """Return what can be written in a form for a village."""
    snapshot = current_context().snapshot()
    name = text_field(request.args, "village", 60)
    villages = snapshot.county.villages
    village = None
    if name:
        village = snapshot.county.village_named(name)
    elif len(villages) == 1:
        village = villages[0]
    items = _items_of(village, snapshot) if village else []
    usual = [item for item in items if item.things or item.schema.name_of("asked")]
    others = [item for item in items if item not in usual]
    return render_template(
        "rows.html.j2",
        villages=village_choices(snapshot) if len(villages) > 1 else [],
        village=village,
        usual=usual,
        groups=snapshot.config.item_groups(others),
        has_contacts=village is not None and contacts_file(village, snapshot.config).is_file(),
    )


def _items_of(village: Village, snapshot: CountySnapshot) -> list[DisclosureItem]:
    return [
        item for item in table_items(snapshot) if is_kept_by_row(item) and village.kind in item.applies_to
    ]


def _empty_row(context: AppContext, slug: str, name: str) -> RowDraft:
    snapshot = context.snapshot()
    village = snapshot.county.village_named(slug)
    if village is None:
        raise NotFound
    item = next((item for item in _items_of(village, snapshot) if item.name == name), None)
    if item is None:
        raise NotFound
    period = current_period(item, context.day(snapshot))
    return RowDraft(village, snapshot.config.catalogue.governing(name, period) or item, period)


@rows.get("/rows/<village>/<item>")
def choose(village: str, item: str) -> str:
    """Return the rows that can be changed; questions without an answer come first."""
    context = current_context()
    empty = _empty_row(context, village, item)
    listed = TablesSoFar(context.office, context.snapshot().config).rows(empty.village, empty.item)
    answered = empty.item.schema.name_of("answered")
    # Each row's draft, title and status, and whether it is a question without an answer.
    entries = [
        (
            draft,
            row_title(draft.item, row),
            _status(draft.item, row),
            bool(answered and not row.get(answered)),
        )
        for draft, row in listed
    ]
    unanswered_first = sorted(entries, key=lambda entry: not entry[3])
    return render_template("rows_of.html.j2", empty=empty, entries=unanswered_first)


def _status(item: DisclosureItem, row: Mapping[str, str]) -> str:
    names = status_columns(item)
    return join_clauses(worded_cell(cell, item, name) for name, cell in row.items() if cell and name in names)


def _requested_row(context: AppContext, village: str, item: str) -> RowDraft:
    """Return the empty draft of the row that the address names, or of a new one."""
    empty = _empty_row(context, village, item)
    key = tuple(request.args.getlist("row"))
    tables = TablesSoFar(context.office, context.snapshot().config)
    if not key:
        return new_row(context, tables, empty)
    for table in tables.newest(empty.village, empty.item):
        if table.stem == request.args.get("table"):
            return replace(table, key=key)
    raise BadFormError(_("There is no such table. Go back and choose from the list."))


@rows.get("/rows/<village>/<item>/form")
def form(village: str, item: str) -> str:
    """Return the form for a new row, or filled with an existing one."""
    context = current_context()
    return row_page(context, _requested_row(context, village, item))


@rows.post("/rows/<village>/<item>/form")
def begin(village: str, item: str) -> AnyResponse:
    """Store a form as a new draft."""
    context = current_context()
    draft = typed_row(context, _requested_row(context, village, item), request.form)
    if request.form.get("act") == "list":
        return Response(row_page(context, draft), mimetype="text/html")
    return _onward(context, begin_row(context, draft).key, has_seen=False)


def begin_row(context: AppContext, draft: RowDraft) -> Upload:
    """Store a row as a new draft, which keeps the reason of a waiting correction that it will take over."""
    upload = context.begin_upload((), *stored(draft))
    tables = TablesSoFar(context.office, context.snapshot().config)
    so_far = tables.of(draft)
    reason = next((entry.reason for entry in tables.waiting if entry.name == so_far.waiting), "")
    if (
        reason
        and so_far.is_open
        and not update_text(draft.item, so_far.published, so_far.content, so_far.file)
    ):
        return context.uploads.save(replace(upload, form={"reason": reason}))
    return upload


@rows.post("/works/<key>/row")
def save(key: str) -> AnyResponse:
    """Store the form of a draft."""
    context = current_context()
    config = context.snapshot().config
    version = context.uploads.load(key).version

    def edit(upload: Upload, posted: Form) -> Upload:
        draft = row_draft(upload, context.snapshot())
        if draft is None:
            raise BadFormError(
                _("This draft was not made with a form. Go back to the first page and open it from the list.")
            )
        draft = typed_row(context, draft, posted)
        if posted.get("act") == "mask":
            display_path = config.display_path(draft.path(config))
            day = context.day(context.snapshot())
            is_allowed = load_allowances(config.root).of_file(display_path, day)
            draft = replace(draft, cells=masked_fields(draft.cells, is_allowed, offices_at(config.root)))
        hints, fields = stored(draft)
        return replace(upload, hints=hints, document=fields)

    response = apply_edit(context, key, edit, url_for("sheet.show", key=key))
    if not response.location or request.form.get("act") != "next":
        return response
    return _onward(context, key, has_seen=context.uploads.load(key).version == version)


def _onward(context: AppContext, key: str, *, has_seen: bool) -> AnyResponse:
    """Redirect to the preview; or to the form, for an error or for reminders that the clerk has not seen."""
    imported = context.read(context.uploads.load(key))
    has_reminders = any(cell_finding.cell for _file, cell_finding in imported.findings)
    is_ready = imported.tables and (has_seen or not has_reminders)
    return redirect(url_for("submit.show" if is_ready else "sheet.show", key=key))
