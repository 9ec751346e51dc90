"""Routes for the administrator: invite a person, reset a password, close an account."""

from __future__ import annotations

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator._internal.config.people import EVERYWHERE
from generator._internal.desk.accounts.account import Account, AccountError, AccountRole
from generator._internal.desk.accounts.account_store import LONGEST_NAME, Invitation, plain_name
from generator._internal.desk.web.app_context import current_context
from generator._internal.desk.web.county.account_faults import account_faults
from generator._internal.desk.web.county.supervisor_keys import retire_unused_keys
from generator._internal.desk.web.county_cache import CountySnapshot
from generator._internal.desk.web.form_input import BadFormError, text_field
from generator._internal.desk.web.views.account_view import account_view, event_lines
from generator._internal.desk.web.views.choices import place_choices
from generator._internal.messages import _
from generator._internal.site.parts.qr_code import qr_svg

administration = Blueprint("administration", __name__)
_MAX_LISTED = 100


@administration.get("/accounts")
def show() -> str:
    """Return the form that invites a person, and the accounts."""
    return _page()


def _page(problem: str = "") -> str:
    context = current_context()
    snapshot, wanted = context.whole_county(), text_field(request.args, "find", 60)
    accounts = context.require_county_desk().accounts.all()
    faults = account_faults(context, accounts)
    views = [account_view(entry, snapshot, faults.get(entry.number)) for entry in accounts]
    # The list is cut short, and must not hide these.
    views.sort(key=lambda view: not view.advice)
    found = [view for view in views if plain_name(wanted) in plain_name(view.search_text)]
    return render_template(
        "accounts.html.j2",
        accounts=found[:_MAX_LISTED],
        total=len(found),
        wanted=wanted,
        roles=list(AccountRole),
        places=place_choices(snapshot),
        longest=LONGEST_NAME,
        problem=problem,
        posted=request.form,
    )


@administration.post("/accounts")
def invite() -> AnyResponse:
    """Create an account, and show its invitation this once."""
    context = current_context()
    try:
        role = next((role for role in AccountRole if role == request.form.get("role")), None)
        if role is None:
            raise BadFormError(_("请选这个人做什么。"))
        place = _place_for(role, text_field(request.form, "place"), context.whole_county())
        invitation = context.require_county_desk().accounts.invite(
            text_field(request.form, "login"), role, (place,), context.clock(), context.account
        )
    except (AccountError, BadFormError) as problem:
        return Response(_page(str(problem)), 422, mimetype="text/html")
    return _invitation_page(invitation)


def _place_for(role: AccountRole, place: str, snapshot: CountySnapshot) -> str:
    """Return the chosen place; raises BadFormError if it is none, or does not suit the role."""
    if role is AccountRole.ADMINISTRATOR:
        return EVERYWHERE
    if place not in {choice.value for group in place_choices(snapshot) for choice in group.choices}:
        raise BadFormError(_("请选这个人管哪里。"))
    if role is AccountRole.CLERK and all(village.folder != place for village in snapshot.county.villages):
        raise BadFormError(_("报账员只管一个村。管几个村的，请选「乡镇代理会计」。"))
    return place


def _invitation_page(invitation: Invitation) -> Response:
    context = current_context()
    link = context.require_county_desk().link_of(invitation)
    page = render_template(
        "invited.html.j2",
        view=account_view(invitation.account, context.whole_county()),
        link=link,
        code=qr_svg(link, _("邀请的二维码")),
        expires=invitation.expires,
    )
    return Response(page, mimetype="text/html")


def _retire_key() -> None:
    if problem := retire_unused_keys(current_context()):
        flash(problem)


def _numbered(number: int) -> Account:
    found = current_context().require_county_desk().accounts.numbered(number)
    if found is None:
        raise NotFound
    return found


@administration.get("/accounts/<int(max=1000000000):number>")
def show_account(number: int) -> str:
    """Return one account, with the buttons that reset and close it."""
    context, chosen = current_context(), _numbered(number)
    county_desk = context.require_county_desk()
    return render_template(
        "account_one.html.j2",
        view=account_view(chosen, context.whole_county(), account_faults(context, [chosen]).get(number)),
        is_own=chosen == context.account,
        sessions=county_desk.sessions.count(chosen, context.clock()),
        events=event_lines(county_desk.accounts.events(chosen, context.clock().tzinfo)),
    )


@administration.post("/accounts/<int(max=1000000000):number>")
def change(number: int) -> AnyResponse:
    """Reset an account, close it, or end its sessions."""
    context, act = current_context(), request.form.get("act")
    county_desk, actor = context.require_county_desk(), context.require_account()
    with county_desk.account_lock:
        chosen = _numbered(number)
        # So an administrator always remains, even if two close each other at once.
        if chosen.number == actor.number or _numbered(actor.number) != actor:
            raise BadFormError(_("自己的账号，要由另一位管理员重设或停用。"))
        if act == "reset":
            invitation = county_desk.accounts.reset(chosen, context.clock(), actor)
            _retire_key()
            return _invitation_page(invitation)
        if act == "close":
            county_desk.accounts.close(chosen, context.clock(), actor)
            _retire_key()
            flash(_("「{name}」已停用，不能再登录。以前办的事都还在。").format(name=chosen.name))
        elif act == "sign-out":
            county_desk.sessions.end_all(chosen, context.clock(), actor)
            flash(_("「{name}」在各处的登录都已结束。").format(name=chosen.name))
    return redirect(url_for("administration.show"))
