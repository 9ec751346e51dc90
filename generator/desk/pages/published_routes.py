"""Routes for approved submissions: show, print, revert, record the posting, push, and exchange git bundles.

The posting is when and where a table was put on the village's notice board. "Landed" means approved and
merged. Postings and reverts are handed in here, and decided on the review page.
"""

from __future__ import annotations

import tempfile
from dataclasses import replace
from pathlib import Path

from flask import (
    Blueprint,
    Response,
    get_flashed_messages,
    redirect,
    render_template,
    request,
    url_for,
)
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _, join_list, use_language
from generator.core.language.embedded_messages import file_with_chinese_messages
from generator.core.language.translate import ngettext
from generator.desk.accounts.rights import Action
from generator.desk.pages.auditor.records.record_filter import filtered
from generator.desk.pages.board.correctable_records import correctable_records
from generator.desk.pages.board.published_page import poster_response, published_page
from generator.desk.pages.board.published_view import (
    published_tables,
    revert_lag,
)
from generator.desk.pages.board.states import KnownPublication
from generator.desk.pages.clerk.submitting.submission_accounts import note_handed_in
from generator.desk.pages.reviewer.decision import show_signed
from generator.desk.pages.reviewer.request_page import request_page
from generator.desk.pages.views.choices import village_choices
from generator.desk.pages.views.submission_view import (
    submission_named,
    submission_slug,
    tell_of_included,
)
from generator.desk.submission_service import (
    GitRefusedError,
    Posting,
    Submission,
    SubmissionStatus,
)
from generator.desk.submissions.requests import posting_request, revert_request
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import current_context
from generator.desk.web.file_responses import download
from generator.desk.web.form_input import (
    BadFormError,
    parse_submission_form,
    text_field,
)
from generator.desk.web.reader_language import flash
from generator.read.record_path import parse_record_path
from generator.render.localised_sites import main_language
from generator.render.mkdocs.theme_folder import messages_in, words_script
from generator.render.templating.own_assets import PACKAGE_THEME

done = Blueprint("done", __name__)
_BUNDLE_LIMIT = 256 * 1024 * 1024


@done.get("/done")
def show() -> str:
    """Return the list of finished submissions, or that of the records which can be corrected."""
    if "correct" in request.args and current_context().may(Action.PREPARE):
        return _corrections_page()
    return _list_page()


def _corrections_page() -> str:
    context = current_context()
    snapshot = context.snapshot()
    villages = snapshot.county.villages
    chosen = villages[0].slug if len(villages) == 1 else text_field(request.args, "village", 60)
    village = snapshot.county.village_named(chosen) if chosen else None
    return render_template(
        "corrections.html.j2",
        villages=village_choices(snapshot) if len(villages) > 1 else [],
        village=village,
        by_item=correctable_records(context, village) if village else {},
    )


def _list_page(problem: str = "") -> str:
    context = current_context()
    snapshot = context.snapshot()
    paths = ((submission, path) for submission in context.submissions() for path in submission.paths)
    entries = [
        (submission, parse_record_path(path, snapshot.config), bool(submission.reason))
        for submission, path in paths
    ]
    wanted, choices = filtered(entries, snapshot)
    submissions = [(submission_slug(entry.name), entry) for entry in wanted]
    unsent = None if context.county_desk else context.office.sync.unsent()
    landed = [pair for pair in submissions if pair[1].state is SubmissionStatus.LANDED]
    closed = (SubmissionStatus.UNDONE, SubmissionStatus.RETURNED)
    proof = KnownPublication.at(context) if context.county_desk else None
    # For each reverted submission, why the site still shows it, if it does.
    lags = {name: proof and revert_lag(context, entry, proof) for name, entry in submissions}
    others = [(name, entry) for name, entry in submissions if entry.state in closed]
    bundles = sorted((path.name for path in _bundles()), reverse=True)
    unsent_names = {name for name, entry in landed if unsent and entry.commit in unsent}
    return render_template(
        "done.html.j2",
        lags=lags,
        landed=landed,
        choices=choices,
        others=others,
        bundles=bundles,
        has_remote=unsent is not None,
        unsent=unsent_names,
        unpublished=context.office.sync.unpublished(),
        problem=problem,
    )


@done.get("/done/<name>")
def show_submission(name: str) -> str | AnyResponse:
    """Return what became of a submission, and what there is still to do about it."""
    context = current_context()
    submission = submission_named(context, name)
    if submission.is_open:
        if submission.answer:
            get_flashed_messages()  # the approval was taken back, so drop the message that announced it
        return redirect(url_for("review.show_submission", name=name))
    return published_page(context, submission)


@done.get("/done/theme/<script>")
def theme_script(script: str) -> Response:
    """Return one of the public pages' scripts that draw the group's picture, in the site's main language."""
    if script not in ("qr.js", "picture.js"):
        raise NotFound
    source = (PACKAGE_THEME / "assets" / script).read_bytes()
    content = file_with_chinese_messages(source, ".js")
    language = main_language(current_context().whole_county().config.languages)
    if language is not None and script == "picture.js":
        with use_language(language):
            content = words_script(messages_in([content])) + content
    return Response(content, mimetype="text/javascript")


@done.get("/done/<name>/poster/<int:number>")
def poster(name: str, number: int) -> Response:
    """Return the poster of one table of an approved submission."""
    context = current_context()
    submission = submission_named(context, name)
    tables = published_tables(context, context.snapshot(), submission, KnownPublication.at(context))
    table = next((table for table in tables if table.number == number), None)
    if table is None or submission.state is not SubmissionStatus.LANDED:
        raise NotFound
    return poster_response(context, table)


@done.post("/done/<name>/undo")
def undo(name: str) -> AnyResponse:
    """Withdraw a submission that waits, or hand in the revert of an approved one."""
    context = current_context()
    submission = submission_named(context, name, EVERY_KIND)
    role = context.role_in(request.form)
    reason = text_field(request.form, "reason")
    try:
        if not role or not reason:
            raise BadFormError(
                _("To withdraw, write who withdraws it and why. The withdrawal is kept on record too.")
            )
        if not submission.is_open:
            return _hand_in(revert_request(submission, role, reason, context.clock()))
        context.office.undo(submission.name, role, reason, context.clock())
    except (BadFormError, GitRefusedError) as problem:
        return _refusal_page(problem, submission)
    if submission.is_request:
        return redirect(url_for("done.show_submission", name=submission_slug(submission.about[0])))
    if role == submission.role:
        context.originals.drop(submission.name)
    flash(
        _("Withdrawn: {titles}. The earlier content is all still in the records.").format(
            titles=join_list(submission.titles)
        )
    )
    tell_of_included(context, submission)
    return redirect(url_for("done.show"))


@done.post("/done/<name>/posting")
@done.post("/done/<name>/ask-posting", endpoint="ask_posting")
def post(name: str) -> AnyResponse:
    """Hand in one posting for an approved submission, and for those of its village that went up with it."""
    context = current_context()
    names = dict.fromkeys((name, *" ".join(request.form.getlist("with")).split()))
    approved = [submission_named(context, slug) for slug in names]
    if any(context.folders_of(submission) - context.folders_of(approved[0]) for submission in approved):
        raise NotFound
    # A reviewer who enters the days herself signs them for whoever prepared the table.
    role = approved[0].role if context.may(Action.APPROVE) else context.role_in(request.form)
    try:
        form = parse_submission_form(request.form)
        if not form["posted_from"]:
            raise BadFormError(_("Enter the first day of posting."))
        posting = Posting.read(form["posted_from"], form["posted_to"], form["place"])
        is_again = bool(request.form.get("again"))
        return _hand_in(posting_request(approved, posting, role, context.clock(), is_again=is_again))
    except (BadFormError, GitRefusedError) as problem:
        return _refusal_page(problem, approved[0])


def _hand_in(asked: Submission) -> AnyResponse:
    """Let a request wait; a reviewer signs it at once instead, after a preview if the form has ``look``."""
    context = current_context()
    form = request.form
    if not context.may(Action.APPROVE):
        asked = context.office.ask(asked)
        note_handed_in(context, [asked])
        return redirect(url_for("review.show_submission", name=submission_slug(asked.name)))
    effects = context.office.effects_of(asked)
    if "look" in form:
        return Response(request_page(context, asked), mimetype="text/html")
    try:
        context.office.sign_at_once(
            asked, *context.signature_in(form), is_confirmed=bool(form.get("following"))
        )
    except (BadFormError, GitRefusedError) as problem:
        return _refusal_page(problem, asked)
    return show_signed(replace(asked, titles=tuple(sheet.title for sheet in effects.sheets)))


def _refusal_page(problem: Exception, submission: Submission) -> AnyResponse:
    if submission.is_request:
        page = request_page(current_context(), submission, str(problem))
    elif submission.is_open:
        page = _list_page(str(problem))
    else:
        page = published_page(current_context(), submission, str(problem))
    return Response(page, 422 if isinstance(problem, BadFormError) else 409, mimetype="text/html")


@done.post("/done/<name>/dismiss")
def dismiss(name: str) -> AnyResponse:
    """Take a returned submission off the board."""
    context = current_context()
    submission = submission_named(context, name, EVERY_KIND)
    if submission.is_sent_back:
        context.dismiss(submission_slug(submission.name), submission)
    return redirect(url_for("home.show"))


@done.post("/send")
def send() -> AnyResponse:
    """Push to the remote."""
    flash(current_context().office.sync.push())
    return redirect(url_for("done.show"))


@done.post("/bundles")
def pack() -> AnyResponse:
    """Write the commits that the other side lacks as git bundles."""
    context = current_context()
    folder = context.home / "bundles"
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    written = context.office.sync.bundle(folder, context.clock().date())
    for path in written:
        context.office.deletions.cancel(folder / path.name)
    if written:
        flash(
            ngettext(
                "Saved as {count} file; download it below and copy it to a USB stick.",
                "Saved as {count} files; download them below and copy them to a USB stick.",
                len(written),
            ).format(count=len(written))
        )
    else:
        flash(_("They have everything already; nothing to take along."))
    return redirect(url_for("done.show"))


def _bundles() -> list[Path]:
    context = current_context()
    return [
        path for path in context.home.glob("bundles/*.bundle") if not context.office.deletions.is_owed(path)
    ]


@done.get("/bundles/<name>")
def bundle(name: str) -> Response:
    """Return a git bundle as a download."""
    path = next((path for path in _bundles() if path.name == name), None)
    if path is None:
        raise NotFound
    return download(path.read_bytes(), path.name)


@done.post("/receive")
def receive() -> AnyResponse:
    """Import an uploaded git bundle."""
    context = current_context()
    upload = request.files.get("bundle")
    if upload is None or not upload.filename:
        raise BadFormError(_("Please choose the file you brought first."))
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "carried.bundle"
        upload.save(path)
        if path.stat().st_size > _BUNDLE_LIMIT:
            raise BadFormError(_("The file is too large to be records brought here."))
        flash(context.office.sync.receive(path))
    return redirect(url_for("done.show"))
