"""Routes that submit an upload for review, and resolve conflicts with other submissions.

An upload ("work" in URLs and templates) is a clerk's files with all edits so far. ``following`` are existing
tables whose balances are recomputed because of it. ``over`` are the paths whose conflicts are overridden.

A "clash" is such a conflict. To "take up" a submission is to reopen it as a new upload. An "original" is the
kept copy of the files that the clerk uploaded.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.county_language import in_county_language
from generator.core.language import _, join_list
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.accounts.rights import Action
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit, changes_since
from generator.desk.pages.clerk.rows.take_up import take_up_form
from generator.desk.pages.clerk.submitting.build_submission import (
    form_of,
    open_columns,
)
from generator.desk.pages.clerk.submitting.closing_consent import replaced_closings
from generator.desk.pages.clerk.submitting.following_view import hand_in_notices
from generator.desk.pages.clerk.submitting.previews import previewed_pages, work_base
from generator.desk.pages.clerk.submitting.removed_names import removed_names
from generator.desk.pages.clerk.submitting.same_day_events import (
    event_paths,
    movable_tables,
    moved_aside,
    taken_up_as_new,
)
from generator.desk.pages.clerk.submitting.submit_draft import (
    SubmitResult,
    asks_why,
    set_aside,
    submit_tables,
)
from generator.desk.pages.views.receipt_views import tables_with
from generator.desk.pages.views.submission_view import (
    clash_view,
    displaced_by,
    original_of,
    submission_named,
    submission_slug,
    tell_of_included,
)
from generator.desk.pages.views.upload_view import recognised_tables
from generator.desk.stores.follow_ups import FollowUp, FollowUpKind
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import TablesSoFar, is_row, row_draft
from generator.desk.stores.table_location import parse_table_path
from generator.desk.stores.uploads import (
    KEPT_DAYS,
    EditConflictError,
    TableHints,
    Upload,
)
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
)
from generator.desk.submissions.submission import SubmissionStatus
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError, parse_submission_form
from generator.desk.web.reader_language import flash
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.stored_rows import as_sheet
from generator.read.documents.document_yaml import fields_of
from generator.read.registers.party_file import read_party_lines, with_party_columns
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

submit = Blueprint("submit", __name__)


@submit.get("/works/<key>/submit")
def show(key: str) -> str:
    """Return the form that submits an upload."""
    context = current_context()
    return _form(context, context.read(context.uploads.load(key)), "")


def _form(
    context: AppContext,
    imported: ImportedUpload,
    problem: str,
    posted: Mapping[str, str] | None = None,
    *,
    is_changed: bool = False,
) -> str:
    form = dict(imported.upload.form) if posted is None else dict(posted)
    if not form.get("role"):
        form["role"] = next((entry.role for entry in context.handed_in()[0]), "")
    paths = {table.target.display_path: None for table in imported.tables}
    following = [table.target.display_path for table in imported.following]
    placed = imported.report.placed
    views = zip(recognised_tables(imported), placed, strict=True)
    tables = [view for view, table in views if table.target.display_path in paths]
    following_titles = [title for title, _address in previewed_pages(context, following)[: len(following)]]
    postings = [
        (table.draft.period.title, table.draft.footer)
        for table in imported.tables
        if table.entry and table.draft.footer.posted_from
    ]
    has_list = any(
        table.draft.item.is_private and not table.draft.item.withholds(table.draft.slug)
        for table in imported.tables
    )
    meanwhile = []
    if is_changed:
        meanwhile = changes_since(context, imported.upload, request.form.get("version", ""))
    is_all_same = bool(placed) and all(table.state == ImportState.SAME for table in placed)
    return render_template(
        "submit.html.j2",
        work=imported.upload,
        form=form,
        tables=tables,
        pages=previewed_pages(context, [*paths, *following]),
        following=following_titles,
        notices=hand_in_notices(context, imported),
        closings=replaced_closings(imported),
        base=work_base(imported.upload.key),
        has_receipts=bool(tables_with(imported)),
        others=len(placed) - len(imported.tables),
        asks_why=asks_why(context, imported),
        open_columns=open_columns(imported.tables),
        postings=postings,
        earlier=_continued_form(context, imported),
        has_list=has_list,
        problem=problem,
        attached=_attached(imported.upload),
        meanwhile=meanwhile,
        is_all_same=is_all_same,
    )


def _continued_form(context: AppContext, imported: ImportedUpload) -> dict[str, str]:
    """Return what was typed for the waiting submission that a row will be merged with."""
    row = row_draft(imported.upload, imported.snapshot)
    waiting = TablesSoFar(context.office, imported.snapshot.config).of(row).waiting if row else ""
    return form_of(context, waiting) if waiting else {}


@submit.post("/works/<key>/submit")
def hand_in(key: str) -> AnyResponse:
    """Submit an upload; conflicts are shown row by row, and nothing is lost."""
    context = current_context()
    imported = context.read(context.uploads.load(key))
    form = parse_submission_form(request.form) | {"role": context.role_in(request.form)}
    attached = _attached(imported.upload)
    if (
        request.form.get("version", "") != str(imported.upload.version)
        or request.form.get("attached", attached) != attached
    ):
        return _look_again(context, imported, form)
    if request.form.get("act") == "look" or "pending" in request.form:
        return apply_edit(context, key, _with_form, url_for("submit.show", key=key))
    problem = _form_problem(context, imported, form)
    if problem:
        return Response(_form(context, imported, problem, form), 422, mimetype="text/html")
    try:
        upload = context.uploads.save(replace(imported.upload, form=form))
    except EditConflictError as stale:
        return _look_again(context, context.read(stale.current), form)
    return _submit_upload(context, upload, form)


def _submit_upload(context: AppContext, upload: Upload, form: Mapping[str, str]) -> AnyResponse:
    """Submit the tables that are ready, keep their originals, and delete the upload if nothing remains."""
    imported = context.read(upload)
    is_complete = imported.is_all_handed_in
    is_whole = is_complete and not imported.upload.given_up
    submitted = submit_tables(context, imported, form, request.form.getlist("over"), is_whole=is_whole)
    if submitted.done:
        set_aside(context, upload.key, [path for submission in submitted.done for path in submission.paths])
    has_original = any(context.originals.find(submission.name) for submission in submitted.done)
    message = _confirmation(context, submitted.done, has_original=has_original)
    if submitted.clashes or submitted.problem:
        if submitted.done:
            flash(message)
        return _refusal_page(context, imported, submitted, form)
    if upload.document is None and not is_complete:
        flash(message + _("The others are still here."))
        return redirect(url_for("home.show"))
    context.uploads.drop(upload.key)
    context.reader.forget(upload)
    flash(message)
    if len(submitted.done) == 1:
        # The reviewer often sits beside the clerk.
        return redirect(url_for("review.show_submission", name=submission_slug(submitted.done[0].name)))
    return redirect(url_for("review.show"))


def _confirmation(context: AppContext, done: Sequence[Submission], *, has_original: bool) -> str:
    """Return the message that says what was submitted, and what happens next."""
    titles = join_list(title for submission in done for title in submission.titles)
    message = _("Submitted, waiting for a second person's review: {titles}.").format(titles=titles)
    if context.county_desk is not None:
        message += _("The reviewer is not notified, so please send them the submission's link.")
    if has_original:
        message += _("The original is kept for reviewers and auditors, for at most {days} days.").format(
            days=KEPT_DAYS
        )
    return message


def _refusal_page(
    context: AppContext, imported: ImportedUpload, submitted: SubmitResult, form: Mapping[str, str]
) -> Response:
    """Return the form with the reason for a refusal, or else the conflicts with other people's changes."""
    upload = context.uploads.load(imported.upload.key)
    if submitted.problem:
        return Response(
            _form(context, context.read(upload), submitted.problem, form), 409, mimetype="text/html"
        )
    conflicts = [clash_view(context, conflict) for conflict in submitted.clashes]
    over = request.form.getlist("over")
    paths = [clash.path for clash in submitted.clashes if clash.theirs]
    movable = [table.target.display_path for table in movable_tables(imported, paths)]
    displaced = [text for clash in submitted.clashes if (text := displaced_by(context, clash))]
    page = render_template(
        "clash.html.j2",
        work=upload,
        clashes=conflicts,
        over=over,
        form=form,
        movable=movable,
        displaced=displaced,
    )
    return Response(page, 409, mimetype="text/html")


def _attached(upload: Upload) -> str:
    """Return a digest of an upload's receipts, which change without its version."""
    return hashlib.sha256(repr(upload.receipts).encode()).hexdigest()[:16]


def _look_again(context: AppContext, imported: ImportedUpload, form: Mapping[str, str]) -> AnyResponse:
    """Return the preview of an upload that has changed since it was shown: nobody submits it unseen."""
    upload = imported.upload
    shown = context.uploads.earlier(upload, request.form.get("version", ""))
    # Nothing has changed since the preview, except that this same form was saved.
    if shown and replace(shown, version=upload.version, seen=upload.seen, form=form) == upload:
        # The second request of a double click, whose first may be submitting it now.
        return redirect(url_for("submit.show", key=upload.key))
    problem = _(
        "Not submitted yet: the draft or its receipts were changed elsewhere after you looked. "
        "It is shown below as it is now; please look again before submitting."
    )
    return Response(_form(context, imported, problem, form, is_changed=True), 409, mimetype="text/html")


def _with_form(upload: Upload, form: Form) -> Upload:
    return replace(upload, form=parse_submission_form(form))


def _form_problem(context: AppContext, imported: ImportedUpload, form: Mapping[str, str]) -> str:
    if not imported.tables:
        # A row can become wrong while its preview is open, by what a colleague hands in.
        errors = (
            cell_finding.finding.desk_message
            for _file, cell_finding in imported.findings
            if cell_finding.finding.is_error
        )
        return _("No tables to submit: fix the errors first.") + (
            next(errors, "") if is_row(imported.upload) else ""
        )
    if not form["role"]:
        return _("Write who prepared it, such as “Accounts clerk”.")
    if not form["reason"] and asks_why(context, imported):
        return _(
            "To replace what is already published, write the reason for the correction; villagers can see it."
        )
    if any(name in form["reason"] for name in removed_names(imported)):
        return _(
            "The reason repeats a name that this correction removes. "
            "Leave the name out, because the reason appears on the site and on the poster."
        )
    return ""


@submit.post("/submissions/<name>/take-up")
def take_up(name: str) -> AnyResponse:
    """Begin a new upload from a submission; one that still waits is withdrawn if the form says so."""
    context = current_context()
    submission = submission_named(context, name)
    upload = _reopened(context, submission)
    if submission.is_open and request.form.get("withdraw"):
        role = context.role_in({"role": submission.role})
        try:
            submission = context.office.undo(submission.name, role, FixedReason.TAKEN_BACK, context.clock())
        except GitRefusedError:
            if upload is not None:
                context.uploads.drop(upload.key)
            raise
        tell_of_included(context, submission)
    if not submission.is_open and submission.withdrawn_by != context.role_in({"role": submission.role}):
        context.originals.drop(submission.name)
    if upload is None and (form := take_up_form(context, submission)) is not None:
        return form
    upload = taken_up_as_new(context, submission, upload or _from_records(context, submission))
    if submission.is_sent_back and event_paths(context, submission):
        # The follow-up is the only link between the draft and the submission, as an event's heading and
        # number may change.
        taken = FollowUp(context.role_in({"role": submission.role}), {upload.key: ""})
        context.follow_ups().put(submission_slug(submission.name), FollowUpKind.TAKE_UP, taken)
    return redirect(url_for("sheet.show", key=upload.key))


def _reopened(context: AppContext, submission: Submission) -> Upload | None:
    """Return a copy of the clerk's own upload with her answers; None if it is gone or not hers to open."""
    original = original_of(context, submission)
    draft = context.originals.draft(original) if original else None
    if draft is None or not context.may(Action.PREPARE, draft.places):
        return None
    contents = context.originals.drafts_of(submission.name).contents(draft)
    return context.uploads.copy(draft, contents, context.clock())


def _from_records(context: AppContext, submission: Submission) -> Upload:
    """Return a new upload of the files that were submitted; raises BadFormError if there are none."""
    snapshot = context.snapshot()
    files = []
    sheets = {}
    # The parties of an approved submission are on record and stay with their rows, so the sheet need not
    # carry them.
    parties = {}
    if submission.state is not SubmissionStatus.LANDED:
        parties = context.office.details.parties_of(submission.name)
    form = {"role": submission.role} | ({} if submission.commit else form_of(context, submission.name))
    for display_path, _before, content in context.office.details.tables_of(submission.name):
        location = parse_table_path(display_path, snapshot)
        if location is None or not content:
            continue
        hints = TableHints(location.village.slug, location.item.name, location.period.text, location.slug)
        if location.item.is_document:
            upload = context.begin_upload((), hints, fields_of(location.item, content, location.display_path))
            return context.uploads.save(replace(upload, form=form))
        sheet = as_sheet(content, display_path, location.village, snapshot.config)
        if named := parties.get(display_path):
            table = read_csv(sheet, display_path, TableReader(location.item.schema))[0]
            lines = read_party_lines(named.ours, location.period.start.year) or ()
            sheet = with_party_columns(sheet, table, lines, snapshot.config.settings.language)
        title = in_county_language(context.root, location.title)
        files.append((f"{title}.csv", sheet))
        sheets[f"{title}.csv", title] = hints
    if not files:
        raise BadFormError(
            _(
                "No table is left in this submission, so it cannot be continued here. "
                "To submit it, upload the sheet again on the first page."
            )
        )
    upload = context.begin_upload(files, TableHints(), is_taken_up=True)
    return context.uploads.save(replace(upload, sheets=sheets, form=form))


@submit.post("/works/<key>/keep-both")
def keep_both(key: str) -> AnyResponse:
    """File the events that clash with others of their date under the next free numbers."""
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        return moved_aside(context, context.read(upload), MultiDict(form).getlist("paths"))

    return apply_edit(context, key, edit, url_for("submit.show", key=key))


@submit.post("/works/<key>/give-up")
def give_up(key: str) -> AnyResponse:
    """Give up the tables that another clerk submitted first; the rest of the upload stays.

    With the act "resume" they are to be submitted after all.
    """
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        paths = MultiDict(form).getlist("paths")
        if form.get("act") == "resume":
            return replace(upload, given_up=tuple(path for path in upload.given_up if path not in paths))
        return replace(upload, given_up=tuple(dict.fromkeys((*upload.given_up, *paths))))

    response = apply_edit(context, key, edit, url_for("submit.show", key=key))
    if response.status_code != 409 and not context.read(context.uploads.load(key)).tables:
        flash(
            _(
                "Nothing else is to be submitted. "
                "Your table stays on the first page: open it to submit it after all, or discard it."
            )
        )
        return redirect(url_for("home.show"))
    return response
