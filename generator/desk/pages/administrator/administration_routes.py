"""Routes for the administrator: add a village, invite a person, reset a password, close an account."""

from __future__ import annotations

from pathlib import Path

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator.admin.county.init_answers import AnswerError, VillageAnswer
from generator.admin.county.place_files import place_files
from generator.admin.county.plan_villages import plan_village
from generator.core.config.people import EVERYWHERE, folders_without_permission
from generator.core.language import _, for_user
from generator.core.values.period import Period
from generator.desk.accounts.account import Account, AccountError, AccountRole, AccountState
from generator.desk.accounts.account_store import LONGEST_NAME, Invitation, plain_name
from generator.desk.pages.sign_in.account_faults import account_faults
from generator.desk.pages.sign_in.account_view import account_view, event_lines
from generator.desk.pages.sign_in.supervisor_keys import retire_unused_keys
from generator.desk.pages.views.choices import place_choices
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, text_field
from generator.desk.web.reader_language import flash
from generator.render.parts.qr_code import qr_svg

administration = Blueprint("administration", __name__)
_MAX_LISTED = 100
_ONE = f"/accounts/<int(max={10**9}):number>"


@administration.get("/villages")
def village_form(problem: str = "", planned: VillageAnswer | None = None) -> str:
    """Return the form that adds a village. Once the village is ``planned``, the form shows its address."""
    snapshot = current_context().whole_county()
    return render_template(
        "village.html.j2",
        townships=snapshot.county.townships,
        months=_first_months(snapshot),
        # The server then takes a new village only from somebody who may change its settings.
        is_barred=snapshot.config.settings.signing.requires_sign_off,
        problem=problem,
        planned=planned,
        address=f"{snapshot.config.settings.site_url.rstrip('/')}/{planned.slug}/" if planned else "",
        posted=request.form,
    )


def _first_months(snapshot: CountySnapshot) -> list[Period]:
    """Return the months with which a village may begin: this one, and back to the county's first."""
    today = current_context().day(snapshot)
    months = [Period.holding(min(today, snapshot.config.settings.disclosure_start), "month")]
    while months[-1].end < today:
        months.append(months[-1].following)
    return months[::-1]


def _planned_village(snapshot: CountySnapshot) -> tuple[VillageAnswer, Period]:
    """Return the village that the form describes, and its first month; raises AnswerError."""
    name, code, township = (text_field(request.form, field) for field in ("name", "code", "township"))
    settings = snapshot.config.settings
    if settings.signing.requires_sign_off:
        raise AnswerError(_("This county adds no villages here"))
    month = next(
        (period for period in _first_months(snapshot) if period.text == request.form.get("month")), None
    )
    if month is None:
        raise AnswerError(_("Choose the first month to disclose"))
    village = plan_village(name, code, township, snapshot.county, settings)
    if (settings.content / township / village.slug).exists():
        raise AnswerError(_("The server already holds files of this village; ask the county's technician"))
    return village, month


@administration.post("/villages")
def add_village() -> AnyResponse:
    """Show a village's address. Once that is confirmed, commit its first files and go on to invitations."""
    context = current_context()

    def first_files() -> dict[Path, bytes]:
        # Plan again under the lock, because another administrator may have added a village.
        snapshot = context.whole_county()
        settings = snapshot.config.settings
        if _planned_village(snapshot) != (village, month):
            raise AnswerError(
                _("Somebody else was saving settings too. What you typed is still here; please try again")
            )
        files = place_files((), [village], snapshot.config.catalogue, month.start, settings.language)
        return {settings.content / path: content for path, content in files.items()}

    try:
        village, month = _planned_village(context.whole_county())
        if request.form.get("slug") != village.slug:
            return Response(village_form(planned=village), mimetype="text/html")
        context.office.write_evidence(first_files, context.role_in({}), context.clock(), _("Add a village"))
    except AnswerError as problem:
        page = village_form(_("Nothing was added: {problem}.").format(problem=problem))
        return Response(page, 422, mimetype="text/html")
    flash(_("{name} was added. Invite its clerk and its supervisory committee.").format(name=village.name))
    flash(
        _(
            "Its pages and QR code will follow shortly. For its division code to work as an address, "
            "a technician must update the web server's configuration."
        )
    )
    return redirect(
        url_for("administration.show", role=AccountRole.CLERK, place=f"{village.township}/{village.slug}")
    )


@administration.get("/accounts")
def show() -> str:
    """Return the form that invites a person, and the accounts."""
    return _page()


def _page(problem: str = "") -> str:
    context = current_context()
    snapshot = context.whole_county()
    wanted = text_field(request.args, "find", 60)
    accounts = context.require_county_desk().accounts.all()
    faults = account_faults(context, accounts)
    views = [account_view(entry, snapshot, faults.get(entry.number)) for entry in accounts]
    # Accounts with a fault come first, because the list is cut short and must not hide them.
    views.sort(key=lambda view: not view.advice)
    matching = [view for view in views if plain_name(wanted) in plain_name(view.search_text)]
    return render_template(
        "accounts.html.j2",
        accounts=matching[:_MAX_LISTED],
        total=len(matching),
        wanted=wanted,
        roles=list(AccountRole),
        places=place_choices(snapshot),
        longest=LONGEST_NAME,
        problem=problem,
        posted=request.values,
    )


@administration.post("/accounts")
def invite() -> AnyResponse:
    """Create an account, and show its invitation."""
    context = current_context()
    try:
        role = next((role for role in AccountRole if role == request.form.get("role")), None)
        if role is None:
            raise BadFormError(_("Choose what this person does."))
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
        raise BadFormError(_("Choose the place that this person is responsible for."))
    if role is AccountRole.CLERK and all(village.folder != place for village in snapshot.county.villages):
        raise BadFormError(
            _("A clerk serves one village only. For several villages, choose “Township agency accountant”.")
        )
    return place


def _invitation_page(invitation: Invitation) -> Response:
    context = current_context()
    county_desk = context.require_county_desk()
    account = invitation.account
    link = county_desk.link_of(invitation)
    has_supervisor = any(
        other.role is AccountRole.SUPERVISOR
        and other.state is not AccountState.CLOSED
        and not folders_without_permission(other.places, account.places)
        for other in county_desk.accounts.all()
    )
    page = render_template(
        "invited.html.j2",
        view=account_view(account, context.whole_county()),
        link=link,
        code=qr_svg(link, for_user(_("QR code of the invitation"))),
        expires=invitation.expires,
        lacks_supervisor=account.role is AccountRole.CLERK and not has_supervisor,
    )
    return Response(page, mimetype="text/html")


def _retire_key() -> None:
    if problem := retire_unused_keys(current_context()):
        flash(problem)


def _numbered(number: int) -> Account:
    account = current_context().require_county_desk().accounts.numbered(number)
    if account is None:
        raise NotFound
    return account


@administration.get(_ONE)
def show_account(number: int) -> str:
    """Return one account, with the buttons that reset and close it."""
    context = current_context()
    chosen = _numbered(number)
    county_desk = context.require_county_desk()
    return render_template(
        "account_one.html.j2",
        view=account_view(chosen, context.whole_county(), account_faults(context, [chosen]).get(number)),
        is_own=chosen == context.account,
        sessions=county_desk.sessions.count(chosen, context.clock()),
        events=event_lines(county_desk.accounts.events(chosen, context.clock().tzinfo)),
    )


@administration.post(_ONE)
def change(number: int) -> AnyResponse:
    """Reset an account, close it, or end its sessions."""
    context = current_context()
    act = request.form.get("act")
    county_desk = context.require_county_desk()
    actor = context.require_account()
    with county_desk.account_lock:
        chosen = _numbered(number)
        # So an administrator always remains, even if two close each other at once.
        if chosen.number == actor.number or _numbered(actor.number) != actor:
            raise BadFormError(_("Your own account must be reset or disabled by another administrator."))
        if act == "reset":
            invitation = county_desk.accounts.reset(chosen, context.clock(), actor)
            _retire_key()
            return _invitation_page(invitation)
        if act == "close":
            county_desk.accounts.close(chosen, context.clock(), actor)
            _retire_key()
            flash(
                _(
                    "“{name}” is disabled and can no longer sign in. "
                    "All that was done with the account remains."
                ).format(name=chosen.name)
            )
        elif act == "sign-out":
            county_desk.sessions.end_all(chosen, context.clock(), actor)
            flash(_("“{name}” has been signed out everywhere.").format(name=chosen.name))
    return redirect(url_for("administration.show"))
