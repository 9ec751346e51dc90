"""Routes of the desk of one PC by which a person asks to be a reviewer, and a reviewer admits her."""

from __future__ import annotations

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.people import folders_without_permission
from generator.core.language import _, for_user
from generator.desk.pages.reviewer.enrolment_form import (
    enrolment_page,
    request_admission,
)
from generator.desk.pages.views.choices import place_titles
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.admission_request import AdmissionRequest, read_request
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, text_field
from generator.desk.web.reader_language import flash
from generator.render.parts.qr_code import qr_svg
from generator.render.parts.roles import role_text

enrolments = Blueprint("enrolments", __name__)
_LONGEST_CODE = 1000


@enrolments.get("/reviewers/new")
def enrolment() -> str:
    """Return the form that asks to be a reviewer, and the requests that wait."""
    return enrolment_page()


@enrolments.post("/reviewers/new")
def enrol() -> AnyResponse:
    """Take a request to become a reviewer."""
    return request_admission()


@enrolments.get("/reviewers/request")
def show_request() -> str:
    """Return a request, and the ways in which it can be admitted."""
    return _request_page(_named_request())


def _named_request() -> AdmissionRequest:
    try:
        return read_request(text_field(request.values, "code", _LONGEST_CODE))
    except GitRefusedError as refusal:
        raise BadFormError(str(refusal)) from None


def _request_page(asked: AdmissionRequest, problem: str = "") -> str:
    context = current_context()
    reviewers = context.office.keys.reviewers()
    admitted = next((reviewer for reviewer in reviewers if reviewer.name == asked.person.name), None)
    able_to_admit = [
        reviewer
        for reviewer in reviewers
        if reviewer.has_key and not folders_without_permission(reviewer.places, asked.person.places)
    ]
    return render_template(
        "enrol_request.html.j2",
        asked=asked,
        places=place_titles(asked.person.places, context.snapshot()),
        admitted=admitted,
        reviewers=able_to_admit,
        has_remote=context.office.sync.unsent() is not None,
        picture=qr_svg(asked.code, for_user(_("QR code of the request code"))),
        problem=problem,
        posted=request.form,
    )


@enrolments.post("/reviewers/request")
def admit() -> AnyResponse:
    """Admit a reviewer by another reviewer's passphrase; a refusal is shown on the same page."""
    context = current_context()
    asked = _named_request()
    try:
        context.office.keys.admit(asked, *context.signature_in(request.form), context.clock())
    except (BadFormError, GitRefusedError) as problem:
        status = 422 if isinstance(problem, BadFormError) else 409
        return Response(_request_page(asked, str(problem)), status, mimetype="text/html")
    flash(_("Reviewer admitted: {role}.").format(role=role_text(asked.person.role)))
    return redirect(url_for("enrolments.show_request", code=asked.code))
