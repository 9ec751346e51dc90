"""Carries out a reviewer's decision, and leads to the page that shows its result."""

from __future__ import annotations

from flask import Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _, join_list
from generator.desk.pages.bank.waiting_statements import file_approved
from generator.desk.pages.clerk.submitting.following_view import review_notices
from generator.desk.pages.clerk.submitting.submission_accounts import note_approved
from generator.desk.pages.reviewer.enrolment_form import request_admission
from generator.desk.pages.reviewer.return_reasons import reason_in
from generator.desk.pages.reviewer.submission_page import submission_page
from generator.desk.pages.views.submission_view import (
    clash_view,
    submission_named,
    submission_slug,
)
from generator.desk.retention.clean_up import delete_decided
from generator.desk.submission_service import GitRefusedError, Submission, SubmissionStatus
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError
from generator.desk.web.reader_language import flash


def apply_decision(name: str) -> AnyResponse:
    """Approve or reject a submission; a refusal is shown on the same page."""
    if _is_approved(name):
        return _show_approved(submission_named(current_context(), name, EVERY_KIND))
    try:
        return _approve_or_reject(name)
    except (BadFormError, GitRefusedError) as problem:
        if _is_approved(name):
            return _show_approved(submission_named(current_context(), name, EVERY_KIND))
        status = 422 if isinstance(problem, BadFormError) else 409
        page = submission_page(name, str(problem), is_returning=request.form.get("act") == "return")
        return Response(page, status, mimetype="text/html")


def _is_approved(name: str) -> bool:
    """Return whether the first request of a double click has approved the submission already."""
    submission = submission_named(current_context(), name, EVERY_KIND)
    return request.form.get("act") != "return" and submission.state is SubmissionStatus.LANDED


def show_signed(asked: Submission) -> AnyResponse:
    """Lead from a posting or a revert that has been signed to the page of its table."""
    text = (
        _("Registered as posted: {titles}.")
        if asked.posting
        else _("Withdrawn: {titles}. The earlier content is all still in the records.")
    )
    flash(text.format(titles=join_list(asked.titles)))
    return redirect(url_for("done.show_submission", name=submission_slug(asked.about[0])))


def _show_approved(submission: Submission) -> AnyResponse:
    if submission.is_request:
        return show_signed(submission)
    text = _("Review passed, written to the public records: {titles}.")
    if submission.commit in current_context().office.sync.unconfirmed():
        text = _("Approved: {titles}. It is finished only when this page says that it is public.")
    flash(text.format(titles=join_list(submission.titles)))
    return redirect(url_for("done.show_submission", name=submission_slug(submission.name)))


def _approve_or_reject(name: str) -> AnyResponse:
    context = current_context()
    submission = submission_named(context, name, EVERY_KIND)
    if "again" in request.form and context.county_desk is None:
        # An enrolment sent with the decision: it asks for admission, and decides nothing.
        return request_admission()
    reviewer, passphrase = context.signature_in(request.form)
    if request.form.get("act") == "return":
        reason = reason_in(request.form)
        context.office.reject(submission.name, reviewer, passphrase, reason, context.clock())
        flash(_("Returned: {titles}.").format(titles=join_list(submission.titles)))
        return redirect(url_for("review.show"))
    if (
        submission.state is SubmissionStatus.WAITING
        and not submission.is_request
        and any(notice.is_barred for notice in review_notices(context, submission))
    ):
        raise GitRefusedError(_("Not approved, for the reason above."))
    sources = context.office.details.sources_of(submission.name)
    outcome = context.office.sign_off(submission.name, reviewer, passphrase, context.clock())
    if isinstance(outcome, Submission):
        note_approved(context, submission.name, sources)
        if original := context.originals.find(submission.name):
            unconfirmed = context.office.sync.unconfirmed()
            delete_decided(context.originals, [original], [outcome], unconfirmed, context.clock())
        file_approved(context, context.folders_of(outcome))
        return _show_approved(outcome)
    conflicts = [clash_view(context, conflict) for conflict in outcome]
    page = render_template("review_clash.html.j2", name=name, submission=submission, clashes=conflicts)
    return Response(page, 409, mimetype="text/html")
