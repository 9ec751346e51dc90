"""Routes for filling in a document field by field until it is submitted.

A document is a disclosure stored as YAML, such as a meeting's decision. Its form can be prefilled from a
source: a Word file, a sheet or pasted text. ``hints`` are its village, item and period.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from http import HTTPStatus

from flask import Blueprint, Response, redirect, request, url_for
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.desk.pages.clerk.documents.begin_document import (
    begin_document,
    filled_from_source,
    is_taken_test,
    with_stated_period,
)
from generator.desk.pages.clerk.documents.document_page import (
    hinted_item,
    period_choices,
)
from generator.desk.pages.clerk.documents.document_source import (
    PASTED,
    blocks_of,
)
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit
from generator.desk.pages.clerk.rows.thing_choice import with_link
from generator.desk.stores.import_cache import document_draft
from generator.desk.stores.row_drafts import is_row
from generator.desk.stores.source_account import read_document_source
from generator.desk.stores.table_location import (
    document_items,
    file_of,
    location_for,
    published_documents,
)
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError, text_field, uploads_of
from generator.desk.web.reader_language import flash
from generator.importer.dispositions.source_lines import OPEN
from generator.importer.documents.check_document import masked_draft
from generator.importer.documents.document_fields import tidy_fields, with_fields
from generator.importer.documents.fields.document_account import with_lines
from generator.importer.documents.reading.text_source import SourceError, read_source
from generator.importer.documents.recognise_document import recognise_document
from generator.read.documents.document_yaml import fields_of

document = Blueprint("document", __name__)
_PREFIX = "field."
_TEXT_LIMIT = 20_000


@document.post("/documents")
def begin() -> AnyResponse:
    """Begin a document: an empty one, or one that is public already and is to be corrected."""
    context = current_context()
    if not request.form.get("village"):
        # The document's page asks for the village.
        upload = begin_document(context, (), TableHints(item=text_field(request.form, "item", 60)))
        return redirect(url_for("sheet.show", key=upload.key))
    village, item = _chosen_village_and_item(context)
    file_stem = text_field(request.form, "stem", 60)
    if file_stem:
        hints, fields = _load_published_document(context, item, village.slug, file_stem)
        upload = context.begin_upload((), hints, fields)
    else:
        upload = begin_document(context, (), TableHints(village.slug, item.name))
    return redirect(url_for("sheet.show", key=upload.key))


def _with_line_choices(context: AppContext, upload: Upload, item: DisclosureItem, form: Form) -> Upload:
    """Return the upload with the ticked lines of its text kept or left out, as the pressed button says."""
    act = form.get("act", "")
    if act == "ask-again":
        return replace(upload, left_out=())
    if act not in ("keep-lines", "leave-lines"):
        return upload
    ticked = MultiDict(form).getlist("line")
    village = context.snapshot().county.village_named(upload.hints.village)
    lines = read_document_source(context.uploads, upload, item, village).lines
    open_numbers = [line.number for line in lines if line.disposition == OPEN]
    numbers = [number for number in open_numbers if "all" in ticked or str(number) in ticked]
    if act == "keep-lines":
        return replace(upload, document=with_lines(item, upload.document or {}, lines, numbers))
    return replace(upload, left_out=(*upload.left_out, *numbers))


@document.post("/works/<key>/what")
def choose_item_and_village(key: str) -> AnyResponse:
    """Store a text's item and village, and fill its form."""
    context = current_context()
    village, item = _chosen_village_and_item(context)

    def edit(upload: Upload, _form: Form) -> Upload:
        return filled_from_source(context, replace(upload, hints=TableHints(village.slug, item.name)))

    return apply_edit(context, key, edit, url_for("sheet.show", key=key))


def _chosen_village_and_item(context: AppContext) -> tuple[Village, DisclosureItem]:
    snapshot = context.snapshot()
    village = snapshot.county.village_named(text_field(request.form, "village", 60))
    name = text_field(request.form, "item", 60)
    item = next((candidate for candidate in document_items(snapshot) if candidate.name == name), None)
    if village is None or item is None:
        raise BadFormError(_("Choose the village and what to write."))
    if village.kind not in item.applies_to:
        raise BadFormError(
            _("{village} need not publish “{item}”.").format(village=village.name, item=item.title)
        )
    return village, item


def _load_published_document(
    context: AppContext, item: DisclosureItem, village: str, file_stem: str
) -> tuple[TableHints, Mapping[str, str]]:
    snapshot = context.snapshot()
    if all(candidate.stem != file_stem for candidate in published_documents(item, village, snapshot)):
        raise BadFormError(_("There is no such table. Go back and choose from the list."))
    period, _dash, slug = file_stem.partition("--")
    hints = TableHints(village, item.name, period, slug)
    file = file_of(hints, snapshot)
    return hints, fields_of(item, file.read_bytes(), file.name)


def _store_source(context: AppContext, key: str, form: Form) -> bool:
    """Store the file or pasted text of the posted form, and return whether there was one."""
    pasted = form.get("pasted", "")
    files = request.files.getlist("text")
    if not pasted.strip() and not any(file.filename for file in files):
        return False
    name, content = (PASTED, pasted.encode("utf-8")) if pasted.strip() else uploads_of(files)[0]
    try:
        read_source(name, content)
    except SourceError as problem:
        flash(str(problem))
        return False
    context.uploads.put_text(key, name, content)
    return True


@document.post("/works/<key>/document")
def save(key: str) -> AnyResponse:
    """Store the document's fields, and redirect according to the pressed button."""
    context = current_context()
    snapshot = context.snapshot()

    def edit(upload: Upload, form: Form) -> Upload:
        if upload.document is None or is_row(upload):
            raise BadFormError(
                _("This is not a document. Go back to the home page and choose one from the list.")
            )
        item = hinted_item(context, upload.hints)
        typed = {name.removeprefix(_PREFIX): text for name, text in form.items() if name.startswith(_PREFIX)}
        if any(len(text) > _TEXT_LIMIT for text in typed.values()):
            raise BadFormError(
                _("This is too long: at most {limit} characters. Please go back and shorten it.").format(
                    limit=_TEXT_LIMIT
                )
            )
        hints = upload.hints
        period = text_field(form, "period", 20)
        if period and period in {candidate.text for candidate in period_choices(context, item, hints)}:
            hints = replace(hints, period=period)
        fields = tidy_fields(item, with_link(item, typed, form))
        # An outdated form must not replace the source either.
        if form.get("version") == str(upload.version) and _store_source(context, key, form):
            village = context.snapshot().county.village_named(hints.village)
            recognised = recognise_document(item, blocks_of(context, context.uploads.load(key))[1], village)
            hints = hints if fields else with_stated_period(hints, item, recognised.fields, recognised.period)
            fields = tidy_fields(item, with_fields(item, fields, recognised.fields))
        changed = _with_line_choices(context, replace(upload, hints=hints, document=fields), item, form)
        changed = replace(changed, hints=location_for(changed, item, snapshot, is_taken_test(context)))
        draft = document_draft(changed, snapshot) if form.get("act") == "mask" else None
        if draft is None:
            return changed
        return replace(changed, document=masked_draft(draft, snapshot.config, context.day(snapshot)).fields)

    if request.form.get("act") == "keep":
        # Autosave while the clerk types; the page continues with the version in the response.
        response = apply_edit(context, key, edit, "")
        is_saved = response.status_code == HTTPStatus.FOUND
        return Response(
            str(context.uploads.load(key).version), 200 if is_saved else 409, mimetype="text/plain"
        )
    more = text_field(request.form, "more", 40)
    if more:
        return apply_edit(context, key, edit, url_for("sheet.show", key=key, more=more, _anchor=more))
    if request.form.get("act") == "next":
        return apply_edit(context, key, edit, url_for("document.continue_to_preview", key=key))
    return apply_edit(context, key, edit, url_for("sheet.show", key=key))


@document.get("/works/<key>/onward")
def continue_to_preview(key: str) -> AnyResponse:
    """Redirect to the preview of a document, or back to its form if it has errors."""
    context = current_context()
    is_ready = bool(context.read(context.uploads.load(key)).tables)
    return redirect(url_for("submit.show" if is_ready else "sheet.show", key=key))
