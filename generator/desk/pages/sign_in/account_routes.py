"""Routes for one's own account: accept an invitation, sign in and out, change the password."""

from __future__ import annotations

import json
import re

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _, for_user
from generator.desk.accounts.account import Account, AccountError
from generator.desk.accounts.account_store import LONGEST_NAME, Invitation, plain_name
from generator.desk.accounts.passwords import LONGEST, SHORTEST, password_problem
from generator.desk.accounts.second_factor import setup_address, step_of
from generator.desk.accounts.throttle import WAIT_MINUTES
from generator.desk.pages.sign_in.account_view import account_view, event_lines
from generator.desk.pages.sign_in.sign_in_page import one_click_accounts, sign_in_page
from generator.desk.pages.sign_in.signing_in import sign_in, sign_out
from generator.desk.pages.sign_in.supervisor_keys import new_key, retire_unused_keys
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import local_target
from generator.desk.web.problem_page import problem_page
from generator.desk.web.reader_language import flash
from generator.render.parts.qr_code import qr_svg

account = Blueprint("account", __name__)


@account.get("/sign-in")
def sign_in_form() -> str:
    """Return the form for signing in."""
    return sign_in_page("", request.args.get("next", ""))


@account.post("/sign-in")
def enter() -> AnyResponse:
    """Sign in; the refusal does not say which of name, password and code was wrong."""
    context = current_context()
    form = request.form
    county_desk = context.require_county_desk()
    name = plain_name(form.get("login", "")[: 2 * LONGEST_NAME])
    address = request.remote_addr or ""
    target = form.get("next", "")
    held = form.get("held", "")
    if not county_desk.throttle.may_try(name, address):
        return Response(sign_in_page(_too_many_attempts(), target, held), 429, mimetype="text/html")
    password = form.get("password", "")[: LONGEST + 1]
    signed_in = next((offered for offered in one_click_accounts() if offered.name == form.get("demo")), None)
    if signed_in is None:
        signed_in = county_desk.accounts.authenticate(name, password, form.get("code", ""), context.clock())
    if signed_in is None:
        county_desk.throttle.note_failure(name, address)
        problem = _(
            "The login name or passphrase is wrong; administrators must also enter a new one-time code. "
            "If you forgot your passphrase, ask the county's administrator to reset it."
        )
        return Response(sign_in_page(problem, target, held), 401, mimetype="text/html")
    county_desk.throttle.note_success(name, address)
    sign_in(signed_in)
    target = local_target(target)
    if fields := _held_fields(held):
        page = render_template("resume.html.j2", target=target, fields=fields)
        return Response(page, mimetype="text/html")
    return redirect(target)


def _too_many_attempts() -> str:
    return _("Too many wrong passphrases. Try again in {minutes} min.").format(minutes=WAIT_MINUTES)


def _held_fields(held: str) -> list[tuple[str, str]]:
    try:
        return [(str(name), str(text)) for name, text in json.loads(held)]
    except (ValueError, TypeError, RecursionError):
        return []


@account.post("/sign-out")
def leave() -> AnyResponse:
    """End this session, or all of one's sessions."""
    context = current_context()
    if request.form.get("act") == "everywhere":
        context.require_county_desk().sessions.end_all(context.require_account(), context.clock())
    sign_out()
    flash(_("You are signed out."))
    return redirect(url_for("account.sign_in_form"))


@account.get("/invitation/<token>")
def invitation(token: str) -> AnyResponse:
    """Return the form that sets a password; opening it uses nothing up, as chat programs open links too."""
    context = current_context()
    try:
        invited = context.require_county_desk().accounts.invitation(token, context.clock())
    except AccountError as refused:
        return problem_page(410, _("This invitation cannot be used"), str(refused))
    return Response(_invitation_page(invited), mimetype="text/html")


def _invitation_page(invited: Invitation, problem: str = "") -> str:
    snapshot = current_context().whole_county()
    setup = invited.code_secret and setup_address(
        invited.code_secret, invited.account.name, snapshot.config.settings.county_name
    )
    return render_template(
        "invitation.html.j2",
        view=account_view(invited.account, snapshot),
        # In groups of four characters, for typing into the authenticator app.
        secret=" ".join(re.findall("....", invited.code_secret)),
        code=qr_svg(setup, for_user(_("QR code for the authenticator"))) if setup else "",
        least=SHORTEST,
        problem=problem,
    )


@account.post("/invitation/<token>")
def accept(token: str) -> AnyResponse:
    """Set the password of an invited account, and sign in."""
    context = current_context()
    county_desk = context.require_county_desk()
    moment = context.clock()
    with county_desk.account_lock:
        try:
            invited = county_desk.accounts.invitation(token, moment)
        except AccountError as refused:
            return problem_page(410, _("This invitation cannot be used"), str(refused))
        problem = _new_password_problem(invited.account)
        step = (
            step_of(request.form.get("code", ""), invited.code_secret, moment) if invited.code_secret else 0
        )
        if problem or step is None:
            problem = problem or _(
                "The one-time code is wrong. Enter the 6 digits that the authenticator shows now; "
                "the phone's clock must be right."
            )
            return Response(_invitation_page(invited, problem), 422, mimetype="text/html")
        password = request.form["password"]
        signer = new_key(context, invited.account, password)
        accepted = county_desk.accounts.accept(invited, password, moment, signer=signer, code_step=step)
        retire_unused_keys(context)
    county_desk.throttle.note_success(plain_name(accepted.name), request.remote_addr or "")
    sign_in(accepted)
    flash(
        _(
            "Your passphrase is set. From now on, sign in with the login name “{name}” and this passphrase."
        ).format(name=accepted.name)
    )
    return redirect(url_for("home.show"))


def _new_password_problem(owner: Account) -> str:
    password = request.form.get("password", "")
    if password != request.form.get("again", ""):
        return _("The two passphrases are not the same; please enter them again.")
    places = [word for place in owner.places for word in place.split("/")]
    return password_problem(password, [owner.name, *places])


@account.get("/account")
def show() -> str:
    """Return one's own account."""
    return _page()


def _page(problem: str = "") -> str:
    context = current_context()
    county_desk = context.require_county_desk()
    signed_in = context.require_account()
    return render_template(
        "account.html.j2",
        view=account_view(signed_in, context.whole_county()),
        sessions=county_desk.sessions.count(signed_in, context.clock()),
        events=event_lines(county_desk.accounts.events(signed_in, context.clock().tzinfo)),
        least=SHORTEST,
        problem=problem,
    )


@account.post("/account")
def change_password() -> AnyResponse:
    """Change one's password, which ends the other sessions."""
    context = current_context()
    county_desk = context.require_county_desk()
    signed_in = context.require_account()
    name = plain_name(signed_in.name)
    address = request.remote_addr or ""
    if not county_desk.throttle.may_try(name, address):
        return Response(_page(_too_many_attempts()), 429, mimetype="text/html")
    with county_desk.account_lock:
        if not county_desk.accounts.has_password(signed_in, request.form.get("current", "")[: LONGEST + 1]):
            county_desk.throttle.note_failure(name, address)
            return Response(
                _page(_("The current passphrase is wrong; nothing was changed.")), 422, mimetype="text/html"
            )
        county_desk.throttle.note_success(name, address)
        if problem := _new_password_problem(signed_in):
            return Response(_page(problem), 422, mimetype="text/html")
        password = request.form["password"]
        signer = new_key(context, signed_in, password)
        county_desk.accounts.change_password(signed_in, password, context.clock(), signer=signer)
        retire_unused_keys(context)
    sign_in(signed_in)
    flash(_("Your passphrase is changed. Sign in again on other computers and phones."))
    return redirect(url_for("account.show"))
