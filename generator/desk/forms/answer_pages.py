"""Keeps the page that answers a form, so that it can be shown again without sending the form again.

The page is rendered at once in every language of the desk. Its address holds only a random name, which is of
no use outside the session that sent the form.
"""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Mapping

from flask import Flask, Response, g, redirect, request, session, url_for
from jinja2 import Template
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.desk.forms.stamps import stamped
from generator.desk.forms.unsaved_input import with_unsaved_input
from generator.desk.pages.sign_in.signing_in import signed_in_number
from generator.desk.stores.sent_forms import AnswerPage
from generator.desk.web.app_context import current_context
from generator.desk.web.reader_language import flash, language_globals, offered_codes, reader_code, reading_in

_ANSWER = "answer"


def answer_address() -> str:
    """Return the address at which the page that answers the current form will be kept."""
    return url_for("home.show", answer=_answer_name())


def _answer_name() -> str:
    return str(g.setdefault("answer_name", secrets.token_hex(16)))


def note_template(_app: Flask, template: Template, context: Mapping[str, object]) -> None:
    """Note the template that was rendered last, which is that of the whole page."""
    g.last_rendered = (template, context)


def keep_answer_page(response: Response) -> None:
    """Finish the page that answers the current form, and keep it."""
    rendered = g.get("last_rendered")
    if rendered is None:
        return
    template, variables = rendered
    status = response.status_code
    own_code = reader_code()
    html = {own_code: stamped(with_unsaved_input(response.get_data(as_text=True), status))}
    for code in offered_codes():
        if code != own_code:
            with reading_in(code):
                page = template.render({**variables, **language_globals()})
                html[code] = stamped(with_unsaved_input(page, status))
    context = current_context()
    context.sent_forms.keep_page(_answer_name(), AnswerPage(_reader(), context.clock(), status, html))
    response.set_data(html[own_code])
    response.headers["Content-Location"] = answer_address()


def show_answer_page() -> AnyResponse | None:
    """Answer a request for a kept page; return None for any other request."""
    if request.endpoint != "home.show" or _ANSWER not in request.args:
        return None
    context = current_context()
    page = context.sent_forms.page(request.args[_ANSWER], context.clock())
    if page is None or page.reader != _reader() or reader_code() not in page.html:
        flash(_("That page is no longer kept. Nothing was done again."))
        return redirect(url_for("home.show"))
    return Response(page.html[reader_code()], page.status, mimetype="text/html")


def _reader() -> str:
    """Return a digest of the browser's secret and of the account that is signed in."""
    # A browser without a secret has no session, and must not match another such browser.
    secret = session.get("csrf_token") or secrets.token_hex(16)
    return hashlib.sha256(f"{secret} {signed_in_number()}".encode()).hexdigest()
