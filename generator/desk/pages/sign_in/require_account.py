"""Lets a request through only with a session that has the right to it.

If the session has ended, a form that was just filled in is "held": the sign-in page carries its fields, so
that it can be sent again afterwards.
"""

from __future__ import annotations

import json
from dataclasses import replace
from urllib.parse import urlsplit

from flask import Response, g, redirect, request, url_for
from flask_wtf.csrf import validate_csrf  # type: ignore[import-untyped]
from werkzeug.wrappers import Response as AnyResponse
from wtforms import ValidationError  # type: ignore[import-untyped]

from generator.core.language import _
from generator.desk.accounts.rights import Action
from generator.desk.pages.sign_in.route_rights import OPEN_ROUTES, requested_action, requested_folders
from generator.desk.pages.sign_in.sign_in_page import sign_in_page
from generator.desk.pages.sign_in.signing_in import signed_in_account
from generator.desk.web.app_context import current_context
from generator.desk.web.problem_page import problem_page

# Before a session is known, a request may bring no more than a long form.
_LARGEST_FORM = 2 * 1024 * 1024
_HELD_ACTIONS = (Action.PREPARE, Action.INQUIRE, Action.CLOSE)
_NEVER_HELD = ("csrf_token", "passphrase", "password")


def require_account() -> AnyResponse | None:
    """Return the refusal of a request to the county's desk, or None to let it through."""
    context = current_context()
    county_desk = context.require_county_desk()
    if not county_desk.is_at(request.scheme, request.host):
        advice = _("Open it at this address: {address}").format(address=county_desk.address)
        return problem_page(403, _("Wrong address"), advice)
    if request.endpoint in OPEN_ROUTES:
        request.max_content_length = _LARGEST_FORM
        return None
    account = signed_in_account()
    if account is None:
        return _ask_to_sign_in()
    context = g.context = replace(context, account=account)
    if request.routing_exception is not None:
        return None
    if context.owner is not None:
        # The request process has checked the rights. A double click may since have deleted the draft.
        return None
    action = requested_action()
    if action is None or not context.may(action):
        advice = _(
            "This is not a task for the role {role}. Go back to the home page; "
            "if you need to do it, ask the county's administrator."
        )
        return problem_page(403, _("Your account cannot do this"), advice.format(role=account.role.label))
    if not context.may(action, requested_folders(context)):
        advice = _(
            "This belongs to another village, or is a draft of the township. Go back to the home page; "
            "to serve another village, ask the county's administrator."
        )
        return problem_page(403, _("This is not your responsibility"), advice)
    has_files = any(file.filename for file in request.files.values())
    if has_files and not county_desk.throttle.may_upload(account.number):
        advice = _(
            "There were too many uploads in this hour. This one was not accepted; "
            "the earlier ones are all there. Upload it again later."
        )
        return problem_page(429, _("Please wait a while"), advice)
    return None


def _ask_to_sign_in() -> AnyResponse:
    if request.method in ("GET", "HEAD"):
        target = request.full_path.removesuffix("?")
        return redirect(url_for("account.sign_in_form", next=None if target == "/" else target))
    request.max_content_length = _LARGEST_FORM
    referrer = urlsplit(request.referrer or "")
    target = referrer.path if referrer.netloc == request.host else "/"
    held = _held_form()
    problem = (
        _(
            "Your session has ended. "
            "The draft and what you just filled in are still there: sign in again, then press Save once more."
        )
        if held
        else _(
            "Your session has ended, so what you just pressed was not done. "
            "All drafts are still there: sign in and do it again."
        )
    )
    page = sign_in_page(problem, request.full_path.removesuffix("?") if held else target, held)
    return Response(page, 401, mimetype="text/html")


def _held_form() -> str:
    """Return a typed form as JSON, to be sent again after signing in; "" for any other request."""
    is_typed = requested_action() in _HELD_ACTIONS or request.blueprint == "settings"
    if not is_typed or (request.content_length or 0) > _LARGEST_FORM // 4:
        return ""
    try:
        # Only a form of this desk is held; one that another site sends would be a forged request.
        validate_csrf(request.form.get("csrf_token"))
    except ValidationError:
        return ""
    if any(file.filename for file in request.files.values()):
        return ""
    fields = [(name, text) for name, text in request.form.items(multi=True) if name not in _NEVER_HELD]
    return json.dumps(fields, ensure_ascii=False)
