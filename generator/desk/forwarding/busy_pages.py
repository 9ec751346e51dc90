"""The pages for a request that is waiting, that found the queue full, or whose process died.

If a process dies, a GET is tried once more. A form gets status 503, because it is never repeated unasked.
"""

from __future__ import annotations

from contextlib import suppress
from urllib.parse import quote, urlencode

from flask import Response, render_template, request, url_for

from generator.core.language import _
from generator.desk.forwarding.request_jobs import uploaded_names
from generator.desk.pages.township.packet.packet_routes import progress_text
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError, parse_table_hints, uploads_of
from generator.desk.web.problem_page import page_before, problem_page
from generator.importer.documents.identify_document import may_be_document

# The query parameter with which a waiting page asks for its response.
TICKET = "waiting"
_RETRY_SECONDS = 30
_SECRET_FIELDS = ("passphrase", "password", "again")


def own_url(ticket: str = "") -> str:
    """Return the address of the current request, with ``ticket`` in place of any that it has."""
    query = [(name, value) for name, value in request.args.items(multi=True) if name != TICKET]
    if ticket:
        query.append((TICKET, ticket))
    # Two slashes at the start would name another host.
    path = quote("/" + request.path.lstrip("/"))
    return f"{path}?{urlencode(query)}" if query else path


def waiting_page(context: AppContext, ticket: str, account_number: int | None) -> Response:
    """Return the page that says that the work is in progress, and that asks for its result."""
    counts = context.drop_progress.get(account_number) if account_number is not None else None
    page = render_template(
        "waiting.html.j2",
        next_url=own_url(ticket),
        counts=counts,
        progress=progress_text(*counts) if counts else "",
    )
    return Response(page, 202, mimetype="text/html")


def queue_full_page(context: AppContext) -> Response:
    """Return the page that asks to try again, with whatever of the request can be kept for that."""
    is_secret = any(name in request.form for name in _SECRET_FIELDS)
    can_send_again = request.method == "POST" and not is_secret and not uploaded_names()
    again_url = _keep_sheets(context) if request.method == "POST" else own_url()
    form_url = ""
    fields = []
    if can_send_again:
        form_url = own_url()
        fields = list(request.form.items(multi=True))
    page = render_template(
        "busy.html.j2",
        again_url=again_url,
        form_url=form_url,
        fields=fields,
        back=page_before() or url_for("home.show"),
        has_files=bool(uploaded_names()),
    )
    return Response(page, 503, {"Retry-After": str(_RETRY_SECONDS)}, mimetype="text/html")


def _keep_sheets(context: AppContext) -> str:
    """Store uploaded sheets as an unread draft, and return its address; "" for other requests."""
    # Whether a Word or text file is a table or a document can be told only by reading it.
    if request.endpoint != "home.begin" or any(map(may_be_document, uploaded_names())):
        return ""
    with suppress(BadFormError):
        hints = parse_table_hints(request.form, context.snapshot())
        upload = context.begin_upload(uploads_of(request.files.getlist("files")), hints)
        return url_for("sheet.show", key=upload.key)
    return ""


def interrupted_page() -> Response:
    """Return the page for a request whose result is not known."""
    advice = _(
        "Everything that you saved is still there. Go to the home page to see whether this step was done, "
        "and repeat it if it was not."
    )
    return problem_page(503, _("The result of this step cannot be shown"), advice)
