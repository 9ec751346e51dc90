"""Routes of the township's packet: drop files, answer a row's question, and submit all ready rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from flask import Blueprint, abort, jsonify, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from generator.audit.bank.reconcile import reconciliations
from generator.audit.bank.sheets import sheets_of
from generator.check.bank_marks.lines import BankError, Override
from generator.check.figures import money
from generator.core.language import for_user, join_list, with_label
from generator.core.language.translate import _, ngettext
from generator.core.values.period import Period
from generator.desk.accounts.rights import Action
from generator.desk.pages.bank.waiting_statements import books_with, file_approved, plan_filing
from generator.desk.pages.board.owed_line import owed_line_in
from generator.desk.pages.clerk.edit_conflicts import board_url
from generator.desk.pages.clerk.submitting.submit_draft import set_aside
from generator.desk.pages.township.packet.ledger_questions import can_join, is_submitted
from generator.desk.pages.township.packet.packet_rows import first_question
from generator.desk.pages.township.packet.submit_packet import settle, submit_row
from generator.desk.pages.township.packet.take_drop import Drop, begin_drafts, join_drafts, take_drop
from generator.desk.pages.township.packet.village_month import VillageMonth, village_months
from generator.desk.submission_service import GitRefusedError
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError, text_field, uploads_of
from generator.desk.web.reader_language import flash
from generator.read.folders.find_files import LEDGER

packet = Blueprint("packet", __name__)


@packet.before_request
def _require_packet() -> None:
    if request.method == "POST" and not current_context().has_packet:
        abort(404)


@packet.post("/packet")
def drop() -> Response:
    """Take ledgers, bank statements and any other files at once."""
    context = current_context()
    files = uploads_of(request.files.getlist("files"))
    line = owed_line_in(request.form, context.snapshot())
    act = request.form.get("act")
    if act == "as-ledger":
        # The file was mistaken for a statement. If that stayed, the ledger would be matched with itself.
        for statement in _requested_row(context, line.village).statements:
            if str(statement.number) == request.form.get("statement"):
                context.require_county_desk().packets.delete(statement)
        begin_drafts(context, files, line)
        return redirect(board_url())
    try:
        taken = take_drop(context, _with_progress(context, files), line)
    finally:
        context.drop_progress.pop(context.require_account().number, None)
    if act == "replace":
        _keep_only(context, _requested_row(context, line.village), [upload.key for upload in taken.ledgers])
    if len(taken.others) == 1 and not (taken.ledgers or taken.statements or taken.refusals):
        return redirect(url_for("sheet.show", key=taken.others[0].key))
    for message in _drop_messages(context, taken):
        flash(message)
    return redirect(board_url(_common_month(context, taken)))


def _common_month(context: AppContext, taken: Drop) -> str:
    """Return the month of most of the dropped ledgers, or "" if the board should stay at its own month.

    A single ledger of another month may be the wrong file, so its row asks about it instead.
    """
    tables = (table.draft for upload in taken.ledgers for table in context.read(upload).report.placed)
    months = Counter(table.period for table in tables if table.item.name == LEDGER)
    for month, count in months.items():
        if month.kind == "month" and count > 1 and 2 * count > months.total():
            return month.text
    return ""


def _with_progress(context: AppContext, files: Sequence[tuple[str, bytes]]) -> Iterator[tuple[str, bytes]]:
    for done, file in enumerate(files):
        context.drop_progress.update({context.require_account().number: (done, len(files))})
        yield file


def _drop_messages(context: AppContext, taken: Drop) -> Iterator[str]:
    """Yield a sentence for the files that the month's rows may not show."""
    yield from taken.refusals
    store = context.require_county_desk().packets
    for statement in taken.statements:
        if not statement.export:
            continue
        waiting_exports = [waiting.export for waiting in store.statements(statement.village)]
        if statement.export not in waiting_exports:
            text = _(
                "“{file}” is the statement for {month}. "
                "That month is already approved, so the statement has been filed."
            )
            yield text.format(file=statement.file, month=statement.months[-1].title)
    for upload in taken.ledgers:
        if upload.found.is_published:
            yield with_label(
                join_list(upload.files), _("Same as what is published, no need to submit it again")
            )
    if taken.others:
        names = join_list(name for upload in taken.others for name in upload.files)
        yield _("These files are under “Subsidies and other tables”: {files}.").format(files=names)


@packet.get("/packet/progress")
def progress() -> Response:
    """Return how many files of the account's running drop are read; an empty object if none is running."""
    context = current_context()
    counts = context.drop_progress.get(context.require_account().number)
    if counts is None:
        return jsonify({})
    done, total = counts
    return jsonify(done=done, total=total, text=for_user(progress_text(done, total)))


def progress_text(done: int, total: int) -> str:
    """Return the sentence for a drop of which ``done`` files are read."""
    return _("Reading file {number} of {total}").format(number=done + 1, total=total)


@packet.post("/packet/submit")
def submit() -> Response:
    """Submit the rows that the page showed as ready, unless they have changed since."""
    context = current_context()
    shown = set(request.form.get("rows", "").split())
    count = 0
    for source in village_months(context, context.snapshot().county.villages, _requested_month()):
        if (
            source.digest not in shown
            or not (source.draft or source.is_nil)
            or first_question(context, source)
        ):
            continue
        shown.remove(source.digest)
        try:
            submit_row(context, source)
        except GitRefusedError as refusal:
            flash(
                _("{village} was not submitted: {problem}").format(
                    village=source.village.name, problem=refusal
                )
            )
        else:
            count += 1
    if count:
        flash(
            ngettext(
                "{count} village was submitted to its supervisory committee.",
                "{count} villages were submitted to their supervisory committees.",
                count,
            ).format(count=count)
        )
    if shown:
        flash(
            _(
                "Some villages were skipped because they changed after you saw them, "
                "or were already submitted. Please check them again."
            )
        )
    return redirect(board_url())


@packet.post("/packet/villages/<village>")
def answer_row(village: str) -> Response:
    """Take an answer about a village's month. An answer that no longer applies changes nothing."""
    context = current_context()
    store = context.require_county_desk().packets
    source = _requested_row(context, village)
    key = request.form.get("draft", "")
    match request.form.get("act"):
        case "nil" if not (source.has_ledger or source.is_before_start):
            store.mark_nil(source.village.folder, source.month)
        case "not-nil":
            store.unmark_nil(source.village.folder, source.month)
        case "keep":
            _keep_only(context, source, [key])
        case "join" if can_join(source):
            join_drafts(context, [draft.upload for draft in reversed(source.drafts)])
        case "set-aside":
            _set_aside(context, source, key, request.form.get("path", ""))
        case "settle" if source.draft and source.submission and is_submitted(context, source):
            settle(context, source.draft, source.submission)
        case "defer" if request.form.get("digest") == source.digest:
            for statement in source.statements:
                store.update(replace(statement, deferred_for=source.digest))
    return redirect(board_url())


def _keep_only(context: AppContext, source: VillageMonth, keys: Sequence[str]) -> None:
    """Set aside the row's other drafts, provided that one of ``keys`` is a draft of this row."""
    others = [draft for draft in source.drafts if draft.upload.key not in keys]
    if len(others) < len(source.drafts):
        for draft in others:
            set_aside(context, draft.upload.key, [draft.path])


def _set_aside(context: AppContext, source: VillageMonth, key: str, path: str) -> None:
    if any((draft.upload.key, draft.path) == (key, path) for draft in (*source.drafts, *source.other_drafts)):
        set_aside(context, key, [path])


@packet.post("/packet/statements/<int:number>")
def answer_statement(number: int) -> Response:
    """Discard a waiting statement, name its village or book, or confirm what the program cannot verify."""
    context = current_context()
    store = context.require_county_desk().packets
    statement = store.numbered(number)
    if statement is None:
        return redirect(board_url())
    if not context.may(Action.PACKET, statement.folders):
        abort(403)
    act = request.form.get("act", "")
    if act == "discard":
        store.delete(statement)
        return redirect(board_url())
    if act == "place" and statement.export and not statement.village:
        village = context.snapshot().county.village_named(request.form.get("village", ""))
        if village is None:
            raise BadFormError(_("There is no such village; please choose from the list."))
        # The accountant's answer replaces the holder's name. The figures must still fit the village's ledger.
        statement = replace(statement, village=village.folder, export=replace(statement.export, holder=""))
    if act == "book":
        statement = replace(statement, book=text_field(request.form, "book"))
    confirmed = tuple(override for override in Override if override in (*statement.overrides, act))
    store.update(replace(statement, overrides=confirmed))
    file_approved(context, [statement.village])
    return redirect(board_url())


@packet.get("/bank/<village>/waiting")
def waiting(village: str) -> str:
    """Show a month's waiting statements, and their reconciliation (调节表) with the unapproved ledger.

    An auditor cannot open drafts, and so sees the comparison only after the ledger is submitted.
    """
    context = current_context()
    source = _requested_row(context, village)
    filing = plan_filing(books_with(context, source.change(context)), source.statements)
    sheets = []
    # If a file on record is damaged, each statement's refusal reports that.
    with suppress(BankError):
        sheets = sheets_of(
            (result for result in filing.books.once(reconciliations) if result.month == source.month), ()
        )
    accounts = context.require_county_desk().accounts
    return render_template(
        "bank_waiting.html.j2",
        village=source.village,
        month=source.month,
        statements=[(waiting, accounts.numbered(waiting.account)) for waiting in source.own_statements],
        refusals=filing.refusals if source.month in filing.books.months else {},
        sheets=sheets,
        money=money,
    )


def _requested_month() -> Period:
    try:
        month = Period.parse(request.values.get("month", ""))
    except ValueError:
        abort(404)
    if month.kind != "month":
        abort(404)
    return month


def _requested_row(context: AppContext, slug: str) -> VillageMonth:
    village = context.snapshot().county.village_named(slug) or abort(404)
    return next(village_months(context, [village], _requested_month()))
