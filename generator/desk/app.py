"""Creates the Flask application: its routes, access checks and error pages.

The application is the "desk", on which clerks upload spreadsheets and reviewers approve them.
"""

from __future__ import annotations

import secrets
import traceback
from pathlib import Path

from flask import Flask, Response, g, redirect, request
from flask_wtf.csrf import CSRFError, CSRFProtect  # type: ignore[import-untyped]
from werkzeug.exceptions import HTTPException
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language.translate import _, for_terminal, lazy_messages
from generator.core.system.atomic_write import write_atomic
from generator.core.system.disk_errors import is_disk_full
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import AccountError
from generator.desk.accounts.rights import Action
from generator.desk.forms.answer_pages import show_answer_page
from generator.desk.forms.guard import answer_if_draft_gone, answer_if_repeated, guard_forms
from generator.desk.forwarding.busy_pages import interrupted_page
from generator.desk.forwarding.forward import Forwarder
from generator.desk.legacy.stored_requests import convert_stored_requests
from generator.desk.pages.administrator.administration_routes import administration
from generator.desk.pages.administrator.settings_routes import settings
from generator.desk.pages.auditor.evidence_routes import evidence
from generator.desk.pages.auditor.flags.flag_routes import flags
from generator.desk.pages.auditor.records.record_routes import records
from generator.desk.pages.bank.bank_routes import bank
from generator.desk.pages.clerk.answer_routes import answers
from generator.desk.pages.clerk.document_routes import document
from generator.desk.pages.clerk.invoice_routes import invoices
from generator.desk.pages.clerk.link_routes import links
from generator.desk.pages.clerk.nothing_routes import nothing
from generator.desk.pages.clerk.picture_routes import covers, pictures
from generator.desk.pages.clerk.preview_routes import preview
from generator.desk.pages.clerk.rows.contact_routes import contacts
from generator.desk.pages.clerk.rows.row_routes import rows
from generator.desk.pages.clerk.sheet_routes import sheet
from generator.desk.pages.clerk.submit_routes import submit
from generator.desk.pages.home_routes import home
from generator.desk.pages.published_routes import done
from generator.desk.pages.receipt_routes import receipts
from generator.desk.pages.reviewer.enrolment_routes import enrolments
from generator.desk.pages.reviewer.review_routes import review
from generator.desk.pages.sign_in.account_routes import account
from generator.desk.pages.sign_in.require_account import require_account
from generator.desk.pages.sign_in.signing_in import add_sessions
from generator.desk.pages.township.handouts.handout_routes import handouts
from generator.desk.pages.township.packet.packet_routes import packet
from generator.desk.pages.views.choices import place_titles
from generator.desk.pages.views.removal_notices import removals
from generator.desk.pages.views.template_wording import add_wording
from generator.desk.pool.channel import ProcessLostError
from generator.desk.stores.uploads import UploadNotFoundError
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.plain_words import log_problem, plain_words
from generator.desk.web.access_control import COOKIE, HEADERS
from generator.desk.web.app_context import NAME, AppContext, current_context
from generator.desk.web.form_input import SIZE_LIMIT, BadFormError
from generator.desk.web.problem_page import problem_page
from generator.desk.web.reader_language import add_languages

BODY_LIMIT = 10 * SIZE_LIMIT


def create_app(context: AppContext) -> Flask:
    """Return the application that answers for ``context``."""
    # Only a worker process has an owner; see ``pool_desk``.
    is_in_pool = context.owner is not None
    if not is_in_pool:
        with lazy_messages():
            convert_stored_requests(context.office, context.counties.last().config, context.clock())
    app = Flask(__name__, static_folder="static", template_folder="templates")
    app.config.update(
        SECRET_KEY=_secret(context.home),
        MAX_CONTENT_LENGTH=BODY_LIMIT,
        MAX_FORM_MEMORY_SIZE=8 * 1024 * 1024,
        MAX_FORM_PARTS=20_000,
        SESSION_COOKIE_NAME="cunwu-desk",
        SESSION_COOKIE_SAMESITE="Strict",
        SESSION_COOKIE_HTTPONLY=True,
        WTF_CSRF_TIME_LIMIT=None,
    )
    app.extensions[NAME] = context
    app.jinja_options = {"trim_blocks": True, "lstrip_blocks": True}
    app.jinja_env.autoescape = True  # Flask does not escape templates that end in .j2 by itself
    # A global, because macros cannot see the template's context.
    app.jinja_env.globals["is_county_desk"] = context.county_desk is not None
    add_wording(app.jinja_env)
    add_languages(app)
    forwarder = Forwarder()
    if not is_in_pool:
        # Look for erasures before every page, in case somebody has pulled a purge by hand.
        app.before_request(context.follow_erasures)
        if context.county_desk is None:
            app.before_request(_check_access)
        app.before_request(forwarder.deliver)
        app.before_request(show_answer_page)
    if context.county_desk is not None:
        add_sessions(app, context.county_desk)
        app.before_request(require_account)
        app.register_blueprint(account)
        app.register_blueprint(bank)
        app.register_blueprint(packet)
        app.register_blueprint(administration)
        app.register_blueprint(settings)
    CSRFProtect(app)
    # After all checks, so that only an admitted request takes room in the queue.
    app.before_request(forwarder.forward)
    guard_forms(app)
    app.after_request(_add_security_headers)
    app.context_processor(_template_globals)
    for blueprint in (
        links,
        home,
        sheet,
        answers,
        document,
        nothing,
        rows,
        contacts,
        receipts,
        invoices,
        covers,
        pictures,
        preview,
        submit,
        review,
        enrolments,
        evidence,
        removals,
        done,
        handouts,
        flags,
        records,
    ):
        app.register_blueprint(blueprint)
    _register_error_handlers(app)
    return app


def _secret(folder: Path) -> bytes:
    """Return the key that signs cookies; it survives a restart, so that open forms can still be sent."""
    path = folder / "secret"
    # A killed earlier version may have left the file empty.
    if not path.is_file() or not path.stat().st_size:
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        write_atomic(path, secrets.token_bytes(32), mode=0o600)
    return path.read_bytes()


def _check_access() -> AnyResponse | None:
    access = current_context().gate
    if not access.knows_host(request.host):
        return problem_page(403)
    if access.is_allowed(request.remote_addr, request.cookies.get(COOKIE, "")):
        return None
    cookie = access.exchange_token(request.args.get("token", ""))
    if cookie is None:
        return problem_page(403)
    # Redirect to take the token out of the URL, so that it is not stored or passed on.
    response = redirect("/")
    response.set_cookie(COOKIE, cookie, httponly=True, samesite="Strict")
    return response


def _add_security_headers(response: Response) -> Response:
    for name, value in HEADERS.items():
        response.headers.setdefault(name, value)
    if request.is_secure:
        response.headers["Strict-Transport-Security"] = "max-age=31536000"
    if request.path.startswith("/static/"):
        response.headers["Cache-Control"] = "no-cache"
    return response


def _template_globals() -> dict[str, object]:
    context = current_context()
    is_county_desk = context.county_desk is not None
    # Use the last loaded settings, because the page that reports broken settings needs these variables too.
    snapshot = context.counties.last()
    own_places = place_titles(context.account.places, snapshot) if context.account else ""
    return {
        # Whether another device, such as a phone, is using the desk of one PC.
        "is_far": not is_county_desk and not context.gate.is_local(request.remote_addr),
        "path": request.path,
        "county_name": snapshot.config.settings.county_name,
        "is_demo": snapshot.config.settings.is_demo,
        "has_packet": context.has_packet,
        "signed_in": context.account,
        "own_places": own_places,
        "may": lambda action: context.may(Action(action)),
    }


def _register_error_handlers(app: Flask) -> None:
    def http(error: Exception) -> Response:
        assert isinstance(error, HTTPException)
        return problem_page(error.code or 500)

    def stale_form(_error: Exception) -> Response:
        return problem_page(400)

    def upload_gone(_error: Exception) -> AnyResponse:
        # The first request of a double click may have submitted or discarded the draft.
        return answer_if_repeated() or answer_if_draft_gone() or problem_page(404)

    def bad_form(error: Exception) -> Response:
        return problem_page(422, _("Please change this before you submit"), str(error))

    def refused(error: Exception) -> Response:
        is_plain = current_context().county_desk is not None
        return problem_page(409, _("Not done"), plain_words(error) if is_plain else str(error))

    def process_lost(error: Exception) -> Response:
        log_problem(for_terminal(_("A worker process stopped, possibly because it ran out of memory")))
        if str(error):
            log_problem(error)
        return interrupted_page()

    def setup_error(error: Exception) -> Response:
        context = current_context()
        if is_disk_full(error, context.root, context.home):
            return problem_page(507)
        if context.county_desk is not None:
            log_problem(error)
            advice = _(
                "All that was saved is there. Tell the county's technician; the reason is in the desk's log."
            )
            return problem_page(503, _("The desk cannot be used just now"), advice)
        return problem_page(
            503,
            _("Error in the county's settings"),
            _("{problem}. Please tell the county's technical staff.").format(problem=error),
        )

    def bug(error: Exception) -> Response:
        g.pop("csrf_token", None)
        if is_disk_full(error, current_context().root, current_context().home):
            log_problem(error)
            return problem_page(507)
        print(traceback.format_exc(), flush=True)
        advice = _(
            "The program had an error; everything you saved is still there. "
            "Go back to the home page and try again; "
            "if it still fails, take a photo of the text in the black window and send it to technical staff."
        )
        if current_context().county_desk is not None:
            advice = _(
                "The program ran into an error; all that was saved is still there. "
                "Go back to the home page and try again; if it still fails, tell the county's technician."
            )
        return problem_page(500, _("Something went wrong"), advice)

    app.register_error_handler(HTTPException, http)
    app.register_error_handler(CSRFError, stale_form)
    app.register_error_handler(UploadNotFoundError, upload_gone)
    app.register_error_handler(BadFormError, bad_form)
    app.register_error_handler(GitRefusedError, refused)
    app.register_error_handler(AccountError, refused)
    app.register_error_handler(ProcessLostError, process_lost)
    app.register_error_handler(SetupError, setup_error)
    app.register_error_handler(Exception, bug)
