"""Routes for the phone numbers at which villagers can ask; a change needs approval like any other."""

from __future__ import annotations

import hashlib
import unicodedata
from collections.abc import Mapping, Sequence
from pathlib import Path

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.values.village import Contact, Village
from generator.desk.pages.clerk.submitting.submission_accounts import note_handed_in
from generator.desk.pages.views.submission_view import submission_named, submission_slug
from generator.desk.stores.row_drafts import TablesSoFar
from generator.desk.submission_service import (
    GitRefusedError,
    NewSubmission,
    Submission,
    SubmissionStatus,
    SubmittedTable,
)
from generator.desk.submissions.contacts import (
    CONTACTS,
    FILE,
    STEM,
    contacts_in,
    is_office_number,
    with_contacts,
)
from generator.desk.submissions.privacy_check import validate_cell
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.form_input import BadFormError, text_field
from generator.desk.web.reader_language import flash
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.privacy.detectors.detect_personal_data import detect, office_lines
from generator.privacy.detectors.person_names import names_person

contacts = Blueprint("contacts", __name__)
_MOST_CONTACTS = 20
_LONGEST_TEXT = 40


def contacts_file(village: Village, config: CountyConfig) -> Path:
    """Return the file with a village's phone numbers; the office of a township or county has none."""
    return config.settings.content / village.folder / FILE


def _village_and_file(context: AppContext, slug: str) -> tuple[Village, bytes]:
    """Return a village, and its file with the change that waits for review."""
    snapshot = context.snapshot()
    village = snapshot.county.village_named(slug)
    if village is None or not (path := contacts_file(village, snapshot.config)).is_file():
        raise NotFound
    for submission in TablesSoFar(context.office, snapshot.config).waiting:
        if submission.paths == (snapshot.config.display_path(path),):
            return village, context.office.details.tables_of(submission.name)[0][2]
    return village, path.read_bytes()


def _digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


@contacts.get("/contacts/<village>")
def show(village: str) -> str:
    """Return the form, filled with the present numbers or with those of the returned submission ``again``."""
    context = current_context()
    place, content = _village_and_file(context, village)
    shown = content
    reason = ""
    if again := request.args.get("again"):
        earlier = submission_named(context, again)
        if earlier.state is SubmissionStatus.RETURNED:
            reason = earlier.answer
        versions = context.office.details.tables_of(earlier.name)
        shown = next(
            (ours for path, _now, ours in versions if path.endswith(f"/{place.folder}/{FILE}")), shown
        )
    return _page(context, place, content, contacts_in(shown) or (), {}, reason)


def _page(
    context: AppContext,
    village: Village,
    content: bytes,
    offices: Sequence[Contact],
    problems: Mapping[str, str],
    returned_for: str = "",
) -> str:
    blank = [Contact("", "", "")] * (1 if offices else 2)
    return render_template(
        "contacts.html.j2",
        village=village,
        offices=[*offices, *blank][:_MOST_CONTACTS],
        seen=_digest(content),
        is_waiting=content != contacts_file(village, context.snapshot().config).read_bytes(),
        role=request.form.get("role") or next((entry.role for entry in context.handed_in()[0]), ""),
        problems=problems,
        returned_for=returned_for,
    )


@contacts.post("/contacts/<village>")
def hand_in(village: str) -> AnyResponse:
    """Submit the numbers; a refused form comes back filled in."""
    context = current_context()
    place, content = _village_and_file(context, village)
    offices = _typed_offices(request.form)
    problems = _problems(context, place, offices)
    if not problems:
        try:
            submission = _submit(context, place, content, offices)
        except (BadFormError, GitRefusedError) as problem:
            problems = {"": str(problem)}
        else:
            flash(
                _("Submitted, waiting for a second person's review: {titles}.").format(
                    titles=join_list(submission.titles)
                )
            )
            return redirect(url_for("review.show_submission", name=submission_slug(submission.name)))
    return Response(_page(context, place, content, offices, problems), 422, mimetype="text/html")


def _typed_offices(form: Mapping[str, str]) -> list[Contact]:
    offices = []
    for number in range(_MOST_CONTACTS):
        title, phone, hours = (text_field(form, f"{name}.{number}") for name in ("title", "phone", "hours"))
        if title or phone or hours:
            offices.append(Contact(title, unicodedata.normalize("NFKC", phone).replace("—", "-"), hours))
    return offices


def _problems(context: AppContext, village: Village, offices: Sequence[Contact]) -> dict[str, str]:
    """Return what is wrong, by the name of its field."""
    snapshot = context.snapshot()
    public = public_phone_numbers(village, snapshot.county.townships, snapshot.config)
    problems = {}
    for number, office in enumerate(offices):
        if office in village.contacts:
            continue
        for name, what, text in (("title", _("Office"), office.title), ("hours", _("Hours"), office.hours)):
            try:
                if text or name == "title":
                    validate_cell(text, what, longest=_LONGEST_TEXT)
            except GitRefusedError as problem:
                problems[f"{name}.{number}"] = str(problem)
        if names_person(office.title):
            problems[f"title.{number}"] = _(
                "Write the office here (such as the supervisory committee), not a person's name."
            )
        lines = office_lines([office.phone])
        if not is_office_number(office.phone) and not (lines and lines <= public):
            is_mobile = any(hit.kind == "mobile" for hit in detect(office.phone))
            problems[f"phone.{number}"] = (
                _(
                    "This is a mobile number, and once public it cannot be deleted. Write the office's "
                    "landline; if it really is a shared duty phone, ask the county to list it."
                )
                if is_mobile
                else _(
                    "Write a landline with its area code, such as 0xx-xxxxxxxx, or a hotline such as 12345."
                )
            )
    return problems


def _submit(context: AppContext, village: Village, content: bytes, offices: Sequence[Contact]) -> Submission:
    path = contacts_file(village, context.snapshot().config)
    changed_meanwhile = _(
        "Somebody has just changed this village's numbers. They are now: {numbers}. Check them; "
        "to replace them with those below, submit again."
    )
    present = contacts_in(content) or ()
    numbers = join_list(f"{entry.title} {entry.phone}" for entry in present) or _("None")
    if request.form.get("seen") != _digest(content):
        raise BadFormError(changed_meanwhile.format(numbers=numbers))
    if tuple(offices) == contacts_in(content):
        raise BadFormError(_("The numbers are unchanged, so there is nothing to submit."))
    published = path.read_bytes()
    table = SubmittedTable(
        village=village,
        item=CONTACTS.name,
        stem=STEM,
        path=path,
        content=with_contacts(published, offices),
        seen=_digest(published),
        register={},
        notes=(),
        includes=content,
    )
    outcome = context.office.hand_in(NewSubmission((table,), context.role_in(request.form)), context.clock())
    note_handed_in(context, [outcome])
    if not isinstance(outcome, Submission):
        raise BadFormError(
            _(
                "Another change to this village's details is not finished, so this cannot be submitted now. "
                "Try later, or tell the county."
            )
        )
    return outcome
