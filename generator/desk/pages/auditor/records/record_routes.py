"""Routes by which the auditor finds any published row, opens it, and asks about it."""

from __future__ import annotations

from itertools import islice

from flask import Blueprint, abort, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.audit.flags.flag_log import StepKind, read_flag_log
from generator.audit.pages.worklist import Question
from generator.core.language import _
from generator.core.values.spoken_references import row_keys, row_references
from generator.desk.pages.auditor.flags.flag_routes import note_step, step_form, version_of, village_named
from generator.desk.pages.auditor.flags.village_questions import unseen_notice
from generator.desk.pages.auditor.records.opened_record import OpenedRecord, open_record
from generator.desk.pages.auditor.records.record_filter import filtered
from generator.desk.pages.auditor.records.record_search import search_rows
from generator.desk.pages.clerk.rows.asked_rows import referred_row
from generator.desk.pages.views.receipt_views import ReceiptView
from generator.desk.pages.views.submission_view import original_of, submission_slug
from generator.desk.stores.table_location import parse_table_path
from generator.desk.submission_service import Submission
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import text_field
from generator.desk.web.reader_language import flash
from generator.read.registers.receipt_store import look_up, store_of

records = Blueprint("records", __name__)
_MOST_FOUND = 100


# The search is sent by POST, so that a villager's words do not appear in the web server's log.
@records.route("/records", methods=["GET", "POST"])
def show() -> str | AnyResponse:
    """Return the published tables, newest first; or the rows that a ``reference`` names or matches."""
    context = current_context()
    snapshot = context.snapshot()
    villages = snapshot.county.villages
    query = text_field(request.form, "reference", 600)
    if referred := referred_row(query, villages, context.shown_package):
        resource, reference = referred
        numbers = row_keys(resource.table, resource.item.schema)
        key = dict(zip(row_references(resource.table), numbers, strict=True)).get(reference, "")
        if not key and not resource.item.is_document:
            flash(_("This is the table, but it is unclear which row is meant."))
        table = url_for(".table", village=resource.village.slug, item=resource.item.name, stem=resource.stem)
        return redirect(f"{table}/{key}" if key else table)
    whole = context.whole_county()
    listed = context.flags.records(villages, whole, context.day(whole))
    listed.sort(key=lambda entry: entry[0].period.start, reverse=True)
    entries = [(place, path, record.is_corrected) for place, (path, record) in enumerate(listed)]
    places, choices = filtered(entries, snapshot)
    chosen = [listed[place] for place in places]
    rows = list(islice(search_rows(query, chosen, villages), _MOST_FOUND + 1)) if query else []
    return render_template(
        "records.html.j2",
        records=[(path, record.is_corrected) for path, record in chosen],
        rows=rows[:_MOST_FOUND],
        has_more_rows=len(rows) > _MOST_FOUND,
        villages={village.folder: village for village in villages},
        choices=choices,
        first=max(0, request.args.get("first", 0, int)),
    )


@records.get("/records/<village>/<item>/<stem>")
def table(village: str, item: str, stem: str) -> str:
    """Return every row of a table, and what was changed in it."""
    context = current_context()
    record = open_record(context, village_named(context, village), item, stem) or abort(404)
    return _page(context, "record.html.j2", record)


@records.route("/records/<village>/<item>/<stem>/<row>", methods=["GET", "POST"])
def row(village: str, item: str, stem: str, row: str) -> AnyResponse | tuple[str, int]:
    """Return one row with all that is known of it, or note a question about it."""
    context = current_context()
    record = open_record(context, village_named(context, village), item, stem) or abort(404)
    books = record.books
    card = record.rows.get(row) or abort(404)
    flag = record.flag(card)
    status = read_flag_log(books.village, books.config, books.as_of).status(flag)
    receipts = [
        ReceiptView(receipt, look_up(store_of(books.config.settings), receipt.sha256))
        for receipt in card.receipts
    ]
    unseen = unseen_notice(context, books.village)

    def render(**form: object) -> str:
        facts = {"row": card, "receipts": receipts, "flag": flag, "status": status, "unseen": unseen}
        return _page(context, "record_row.html.j2", record, **facts, **form)

    def note(kind: StepKind) -> AnyResponse:
        note_step(context, books.village, flag, kind)
        if unseen:
            flash(_("Noted. {notice}").format(notice=unseen))
        else:
            flash(_("Asked. The village sees it on its month board."))
        return redirect(url_for("flags.one", village=books.village.slug, flag=flag.id))

    version = version_of(Question(flag, books.village, status))
    return step_form(render, version, [StepKind.ASK], StepKind.ASK, note)


def _page(context: AppContext, template: str, record: OpenedRecord, **facts: object) -> str:
    approved = (
        submission
        for submission in context.handed_in()[0]
        if submission.commit and record.resource.path in submission.paths
    )
    sources = [
        (
            submission_slug(submission.name),
            submission,
            original_of(context, submission),
            _carried_from(context, submission, record),
        )
        for submission in approved
    ]
    return render_template(template, record=record, resource=record.resource, sources=sources, **facts)


def _carried_from(context: AppContext, submission: Submission, record: OpenedRecord) -> list[str]:
    """Return the titles of the uploaded tables, if their balance was only carried into ``record``."""
    # Only the tables that the clerk uploaded have notes.
    uploaded = context.office.details.notes_of(submission.name)
    if record.resource.path in uploaded:
        return []
    snapshot = context.snapshot()
    return [table.title for path in uploaded if (table := parse_table_path(path, snapshot))]
