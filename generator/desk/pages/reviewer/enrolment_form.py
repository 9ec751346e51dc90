"""The form with which a person asks to become a reviewer."""

from __future__ import annotations

from flask import Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.desk.accounts.passwords import SHORTEST, password_problem
from generator.desk.pages.views.choices import place_choices, place_titles
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, text_field


def enrolment_page(problem: str = "") -> str:
    """Return the form; after a ``problem`` it keeps the posted values."""
    context = current_context()
    snapshot = context.snapshot()
    waiting = context.office.keys.waiting_admissions(context.clock().date())
    return render_template(
        "enrol.html.j2",
        waiting=[(entry, place_titles(entry.person.places, snapshot)) for entry in waiting],
        places=place_choices(snapshot),
        least=SHORTEST,
        problem=problem,
        posted=request.values,
    )


def request_admission() -> AnyResponse:
    """Make a locked key and the request to admit it; a refusal is shown on the same page."""
    try:
        asked = _request_from_form()
    except (BadFormError, GitRefusedError) as problem:
        return Response(enrolment_page(str(problem)), 422, mimetype="text/html")
    return redirect(url_for("enrolments.show_request", code=asked.code))


def _request_from_form() -> AdmissionRequest:
    context = current_context()
    role = text_field(request.form, "role", 60)
    scopes = [scope for scope in request.form.getlist("places") if scope]
    passphrase = request.form.get("passphrase", "")
    if not role:
        raise BadFormError(_("Write the reviewer's role, such as “Village affairs supervision committee”."))
    if not scopes:
        raise BadFormError(_("Choose which villages this reviewer is responsible for."))
    if passphrase != request.form.get("again", ""):
        raise BadFormError(_("The two passphrases are not the same; please enter them again."))
    if len(passphrase) < SHORTEST:
        raise BadFormError(_("The passphrase must have {count} characters or more.").format(count=SHORTEST))
    if problem := password_problem(passphrase, [role, *"/".join(scopes).split("/")]):
        raise BadFormError(problem)
    return context.office.keys.ask_admission(role, scopes, passphrase, context.clock().date())
