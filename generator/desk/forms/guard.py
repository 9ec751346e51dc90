"""Lets a form through to its route once, and only if its subject is still as its page showed it.

A form's subject is what it acts on, such as a draft (see ``subjects``). Its stamp is a hidden field with the
state in which the page showed that subject (see ``stamps``). Forms about one subject are carried out one
after another, so the subject cannot be changed by another form between the check and the action.
"""

from __future__ import annotations

import hashlib
import secrets
from http import HTTPStatus

from flask import Flask, Response, g, redirect, render_template, request, session, template_rendered, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.desk.forms.answer_pages import answer_address, keep_answer_page, note_template
from generator.desk.forms.stamps import note_shown_state, requested_subject, stamped
from generator.desk.forms.subjects import GONE, MERGING_ROUTES, Draft, FormSubject
from generator.desk.stores.sent_forms import Autosave, FormOutcome
from generator.desk.web.app_context import current_context
from generator.desk.web.form_stamp import Stamp
from generator.desk.web.problem_page import problem_page
from generator.desk.web.reader_language import flash

# A second sign-in replaces the first session, whose cookie the browser may never have received.
# A search changes nothing, and should show the present records.
_REPEATABLE_ROUTES = ("account.enter", "records.show")
_REQUEST_ID = "cunwu.request_id"


def guard_forms(app: Flask) -> None:
    """Guard all forms of the application. Call it last, so that the check runs where the route runs."""
    app.before_request_funcs.setdefault(None, []).insert(0, _name_request)
    app.before_request(note_shown_state)
    app.before_request(_check_form)
    app.after_request(_finish_response)
    app.teardown_request(_release_subject)
    # The answer to a form cannot be opened again by the form's address.
    app.context_processor(lambda: {"after_choice": answer_address() if request.method == "POST" else None})
    template_rendered.connect(note_template, app)


def _check_form() -> AnyResponse | None:
    """Return the answer to a form that is repeated or outdated, or None to let a request through."""
    if request.method != "POST" or request.routing_exception is not None:
        return None
    stamp = Stamp.sent()
    if not stamp.page_id:
        return problem_page(400)
    if repeated := answer_if_repeated():
        return repeated
    subject = requested_subject()
    if subject is not None and request.endpoint not in MERGING_ROUTES:
        context = current_context()
        state = subject.state(context)
        # The page's own autosave also changes the state, and must not make the page outdated.
        if state not in (stamp.state, context.sent_forms.autosave(stamp.page_id).state):
            return _outdated_page(subject, state)
    return None


def answer_if_repeated() -> AnyResponse | None:
    """Wait for earlier forms about the same subject; if this form was among them, lead to its result."""
    context = current_context()
    if request.method != "POST":
        return None
    subject = requested_subject()
    context.sent_forms.acquire(request.environ[_REQUEST_ID], repr(subject) if subject else _fingerprint())
    outcome = context.sent_forms.outcome(_fingerprint())
    if outcome is None:
        return None
    g.is_repeated = True
    # After a double click, the browser has dropped the first answer with its messages.
    waiting = _waiting_messages()
    for message in outcome.messages:
        if message not in waiting:
            flash(message)
    return redirect(outcome.address)


def answer_if_draft_gone() -> Response | None:
    """Return the answer to a form whose draft has been submitted or discarded; None for other requests."""
    subject = requested_subject()
    if request.method != "POST" or not isinstance(subject, Draft):
        return None
    if subject.state(current_context()) != GONE:
        return None
    return _outdated_page(subject, GONE)


def _outdated_page(subject: FormSubject, state: str) -> Response:
    address = url_for("home.show") if state == GONE else subject.address()
    page = render_template("outdated.html.j2", change=subject.change(state), address=address)
    return Response(page, HTTPStatus.CONFLICT, mimetype="text/html")


def _fingerprint() -> str:
    """Return a digest of the form's address, stamp, fields and files.

    A form that is edited and sent again from the same page is therefore not a repetition.
    """
    if "form_fingerprint" not in g:
        parts: list[object] = [request.full_path, list(request.form.items(multi=True))]
        for name, file in request.files.items(multi=True):
            file.stream.seek(0)
            parts.append((name, file.filename, hashlib.sha256(file.stream.read()).digest()))
            file.stream.seek(0)
        g.form_fingerprint = hashlib.sha256(repr(parts).encode()).hexdigest()
    return str(g.form_fingerprint)


def _waiting_messages() -> tuple[str, ...]:
    return tuple(message for _category, message in session.get("_flashes", ()))


def _finish_response(response: Response) -> Response:
    # The pool has finished its own response, unless its process has died.
    if "pool_response" in g and response.status_code < HTTPStatus.INTERNAL_SERVER_ERROR:
        return response
    is_page = response.mimetype == "text/html" and "last_rendered" in g and not response.location
    if request.method != "POST":
        if is_page and not response.direct_passthrough:
            response.set_data(stamped(response.get_data(as_text=True)))
        return response
    if is_page:
        keep_answer_page(response)
    elif response.status_code == HTTPStatus.OK:
        _note_autosave()
    is_accepted = response.status_code < HTTPStatus.BAD_REQUEST and "is_repeated" not in g
    if is_accepted and (is_page or response.location) and request.endpoint not in _REPEATABLE_ROUTES:
        outcome = FormOutcome(response.location or answer_address(), _waiting_messages())
        current_context().sent_forms.note_outcome(_fingerprint(), outcome)
    return response


def _name_request() -> None:
    # The environment goes with the request to the pool.
    request.environ.setdefault(_REQUEST_ID, secrets.token_hex(8))


def _note_autosave() -> None:
    """Record the state of a draft whose form was answered without a new page, so that its page stays open."""
    subject = requested_subject()
    if isinstance(subject, Draft):
        context = current_context()
        autosave = Autosave(str(context.uploads.load(subject.name).version), subject.state(context))
        context.sent_forms.note_autosave(Stamp.sent().page_id, autosave)


def _release_subject(_error: BaseException | None) -> None:
    """Release a form's subject. The request process does this, because a pool process may be killed."""
    context = current_context()
    if request.method != "POST" or context.owner is not None:
        return
    request_id = request.environ.get(_REQUEST_ID, "")
    if "pool_response" in g:
        # The browser may have got the waiting page, while the pool is still carrying out the form.
        g.pool_response.add_done_callback(lambda _response: context.sent_forms.release(request_id))
    else:
        context.sent_forms.release(request_id)
