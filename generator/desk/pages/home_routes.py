"""Routes of the home page: show the month board, upload sheets, begin corrections, download blank forms."""

from __future__ import annotations

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.check.figures import money
from generator.core.config.county_language import county_language, in_county_language
from generator.core.language import _, for_user
from generator.core.values.period import read_stem
from generator.desk.pages.auditor.flags.village_questions import closed_questions, questions_on_board
from generator.desk.pages.board.month_board import BoardTab, month_board
from generator.desk.pages.board.moved_villages import moved_notices
from generator.desk.pages.board.owed_line import fill_from_line, owed_line_in
from generator.desk.pages.clerk.documents.begin_files import begin_files
from generator.desk.pages.township.handouts.handout_cards import handout_cards
from generator.desk.pages.township.packet.month_packet import month_packet
from generator.desk.pages.township.packet.village_month import identify_drafts
from generator.desk.pages.township.year_end.year_end_list import year_end_list
from generator.desk.pages.views.choices import (
    document_choices,
    item_choices,
    table_items,
    village_choices,
)
from generator.desk.stores.table_location import document_items, parse_table_path
from generator.desk.stores.uploads import KEPT_DAYS, TableHints
from generator.desk.web.app_context import current_context
from generator.desk.web.file_responses import download
from generator.desk.web.form_input import (
    BadFormError,
    parse_period,
    parse_table_hints,
    text_field,
    uploads_of,
)
from generator.desk.web.reader_language import flash
from generator.importer.staging.stored_rows import as_sheet
from generator.ocr.reader import ocr_problem, use_models
from generator.read.stems.standing_files import stored_records
from generator.render.parts.qr_code import qr_svg
from generator.render.portal.guide_page import guide_url

home = Blueprint("home", __name__)


@home.get("/")
def show() -> str:
    """Return the month board."""
    context = current_context()
    snapshot = context.snapshot()
    villages = snapshot.county.villages
    invitation = context.gate.invitation if context.gate.is_local(request.remote_addr) else ""
    use_models(snapshot.config.settings.ocr_models)
    if context.has_packet:
        identify_drafts(context)
    board = month_board(context, snapshot, request.args)
    packet = month_packet(context, board) if context.has_packet else None
    cards = handout_cards(context, board, packet) if packet else None
    year_end = year_end_list(context, board) if board.tab is BoardTab.YEAR_END else None
    return render_template(
        "home.html.j2",
        can_read=not ocr_problem(),
        board=board,
        packet=packet,
        cards=cards,
        year_end=year_end,
        money=money,
        questions=questions_on_board(context),
        closed_questions=closed_questions(context),
        loss=context.office.sync.loss(context.clock().date()),
        moved=list(moved_notices(context)),
        only_village=villages[0].slug if len(villages) == 1 else "",
        villages=village_choices(snapshot),
        items=item_choices(snapshot),
        documents=document_choices(snapshot),
        kept_days=KEPT_DAYS,
        invitation=invitation,
        code=qr_svg(invitation, for_user(_("QR code to scan with a phone"))) if invitation else "",
    )


@home.post("/works")
def begin() -> AnyResponse:
    """Store the uploaded files and redirect to their sheets, or to the form that a text fills."""
    context = current_context()
    hints = parse_table_hints(request.form, context.snapshot())
    # The village, item and period of the board's row whose upload button was pressed, if any.
    line = owed_line_in(request.form, context.snapshot())
    files = uploads_of(request.files.getlist("files"))
    uploads = begin_files(context, files, hints)
    for upload in uploads:
        fill_from_line(context, upload, line)
    if len(uploads) > 1:
        flash(
            _(
                "What you put in became {count} documents; "
                "the others are on the home page below “Not submitted yet”."
            ).format(count=len(uploads))
        )
    return redirect(url_for("sheet.show", key=uploads[0].key))


@home.post("/works/correction")
def correct() -> AnyResponse:
    """Begin an upload from a table that is on record, to correct it."""
    context = current_context()
    snapshot = context.snapshot()
    settings = snapshot.config.settings
    hints = parse_table_hints(request.form, snapshot)
    village = snapshot.county.village_named(hints.village)
    stem = text_field(request.form, "stem", 60)
    roots = filter(None, (settings.content, settings.private_content))
    folders = []
    if village and hints.item:
        folders = [root / village.folder / hints.item for root in roots]
    # The name is looked up among the folders' files, and never becomes a path.
    path = next((by_stem[stem] for by_stem in map(stored_records, folders) if stem in by_stem), None)
    location = parse_table_path(snapshot.config.display_path(path), snapshot) if path else None
    if path is None or location is None:
        raise BadFormError(
            _(
                "The table is no longer here; a list is deleted when it expires. "
                "Put the corrected sheet in on the first page."
            )
        )
    hints = TableHints(location.village.slug, location.item.name, location.period.text, location.slug)
    content = as_sheet(path.read_bytes(), location.display_path, location.village, snapshot.config)
    title = in_county_language(context.root, location.title)
    upload = context.begin_upload([(f"{title}.csv", content)], hints, is_taken_up=True)
    return redirect(url_for("sheet.show", key=upload.key))


@home.get("/forms")
def forms() -> str:
    """Return the list of blank forms."""
    snapshot = current_context().snapshot()
    chosen = text_field(request.args, "village", 60)
    village = snapshot.county.village_named(chosen) if chosen else None
    period = text_field(request.args, "period", 40)
    items = (*table_items(snapshot), *document_items(snapshot))
    listed = [item for item in items if village is None or village.kind in item.applies_to]
    return render_template(
        "forms.html.j2",
        groups=dict(snapshot.config.item_groups(listed)),
        guide_url=guide_url,
        villages=village_choices(snapshot),
        village=village,
        period=period,
    )


@home.get("/forms/<item>.xlsx")
def form(item: str) -> Response:
    """Return the blank form of an item, its village and period filled in where they are given."""
    # Imported here, because openpyxl would take 17 MB in each of the desk's processes.
    from generator.importer.excel_output.document_template import document_template_bytes
    from generator.importer.excel_output.workbook_template import form_period, form_title, template_bytes

    snapshot = current_context().snapshot()
    items = (*table_items(snapshot), *document_items(snapshot))
    chosen = next((candidate for candidate in items if candidate.name == item), None)
    if chosen is None:
        raise BadFormError(_("There is no such disclosure item; please choose from the list."))
    name = text_field(request.args, "village", 60)
    village = snapshot.county.village_named(name) if name else None
    text = parse_period(text_field(request.args, "period", 40))
    period = read_stem(text)[0] if text else None
    if period:
        chosen = snapshot.config.catalogue.governing(item, period) or chosen
    village_name = village.name if village else ""
    with county_language(snapshot.config.root):
        when = "" if chosen.is_document else form_period(period)
        title = form_title(chosen, village_name, when)
        if chosen.is_document:
            content = document_template_bytes(chosen, village_name)
        else:
            content = template_bytes(chosen, village=village_name, period=when)
    return download(content, f"{title}.xlsx")
