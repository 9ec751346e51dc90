"""Renders the form of a document, or the page that first asks for its item and village."""

from __future__ import annotations

from flask import render_template, request

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem
from generator.desk.pages.clerk.documents.document_source import (
    blocks_of,
    source_view,
)
from generator.desk.pages.clerk.rows.row_form import row_page
from generator.desk.pages.clerk.rows.thing_choice import choices_by_role, thing_choice
from generator.desk.pages.clerk.submitting.earlier_submissions import return_reason, taken_up_reason
from generator.desk.pages.clerk.submitting.previews import previewed_pages
from generator.desk.pages.views.choices import document_choices, village_choices
from generator.desk.pages.views.document_view import document_view
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import row_draft
from generator.desk.stores.table_location import (
    is_event,
    published_documents,
)
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.importer.documents.reading.text_source import Paragraph

_YEARS = 4


def document_page(context: AppContext, imported: ImportedUpload) -> str:
    """Return the form of a document; once it is saved, its findings show beside the fields."""
    upload, snapshot = imported.upload, imported.snapshot
    hints = upload.hints
    fields = upload.document or {}
    if row := row_draft(upload, snapshot):
        return row_page(context, row, imported)
    if not hints.period:
        return _identity_page(context, upload)
    item = hinted_item(context, hints)
    village = snapshot.county.village_named(hints.village)
    source = source_view(context, upload, item)
    has_content = bool(fields or source)
    # Source lines that no field has used are listed separately on the page.
    findings = [
        cell_finding
        for _file, cell_finding in imported.findings
        if has_content and not cell_finding.finding.code.startswith("document-line")
    ]
    view = document_view(item, fields, findings, request.args.get("more", ""))
    published = [] if fields else published_documents(item, hints.village, snapshot)
    periods = period_choices(context, item, hints)
    returned_for = _return_reason(context, imported, item)
    pages = previewed_pages(context, [table.target.display_path for table in imported.tables])
    named = {}
    things = None
    if village:
        stem = "--".join(filter(None, (hints.period, hints.slug)))
        named = choices_by_role(context, village, item, stem)
        things = thing_choice(context, village, item, fields)
    return render_template(
        "document.html.j2",
        work=upload,
        item=item,
        village=village,
        view=view,
        is_begun=has_content,
        has_errors=bool(imported.errors),
        has_names=imported.has_names,
        placed=imported.report.placed[0] if imported.report.placed else None,
        published=published,
        periods=periods,
        source=source,
        returned_for=returned_for,
        pages=pages,
        named=named,
        things=things,
    )


def _return_reason(context: AppContext, imported: ImportedUpload, item: DisclosureItem) -> str:
    if is_event(item):
        return taken_up_reason(context, imported.upload.key)
    return return_reason(context, [table.target.display_path for table in imported.report.placed])


def _identity_page(context: AppContext, upload: Upload) -> str:
    """Return the page that asks for a text's item and village."""
    snapshot = context.snapshot()
    return render_template(
        "document_what.html.j2",
        work=upload,
        villages=village_choices(snapshot),
        documents=document_choices(snapshot),
        lines=[text.text for text in blocks_of(context, upload)[1] if isinstance(text, Paragraph)],
    )


def hinted_item(context: AppContext, hints: TableHints) -> DisclosureItem:
    """Return the item that ``hints`` name, as defined for their period; raises BadFormError."""
    item = context.snapshot().config.catalogue.governing(hints.item, read_stem(hints.period)[0])
    if item is None:
        raise BadFormError(_("There is no such disclosure item; please choose from the list."))
    return item


def period_choices(context: AppContext, item: DisclosureItem, hints: TableHints) -> list[Period]:
    """Return the periods to choose from; none for documents that are filed by their own date."""
    if item.period_kind is None:
        return []
    year = context.day(context.snapshot()).year
    # Next year, this year and the years before it, and the period that is already chosen.
    years = {*(str(year + 1 - back) for back in range(_YEARS)), hints.period}
    return [read_stem(text)[0] for text in sorted(years, reverse=True)]
