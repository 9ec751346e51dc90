"""Answers a request with the response of the pool.

A browser that has waited for a few seconds gets a waiting page, which asks for the response at the same
address with a ticket. Any other client simply waits, and so sees only the route's own responses.
"""

from __future__ import annotations

from concurrent.futures import Future, wait

from flask import Response, g, redirect, request
from werkzeug.wrappers import Response as AnyResponse

from generator.desk.forwarding.busy_pages import (
    TICKET,
    interrupted_page,
    own_url,
    queue_full_page,
    waiting_page,
)
from generator.desk.forwarding.forwarded_request import ForwardedResponse
from generator.desk.forwarding.request_jobs import is_download, is_for_pool, request_job
from generator.desk.forwarding.tickets import Tickets, is_of_form
from generator.desk.pages.sign_in.signing_in import signed_in_number
from generator.desk.pool.job_queue import QueueFullError
from generator.desk.web.app_context import current_context

# How long a browser waits for a response before it gets the waiting page, or gets that page again.
PATIENCE_SECONDS = 4.0


class Forwarder:
    """The two request hooks of an application whose context may have a pool."""

    def __init__(self) -> None:
        self._tickets = Tickets()

    def forward(self) -> Response | None:
        """Return the pool's response to an admitted request, or None for one that is answered here."""
        context = current_context()
        if context.pool is None or not is_for_pool(context):
            return None
        try:
            response: Future[ForwardedResponse] = context.pool.submit(request_job(context))
        except QueueFullError:
            return queue_full_page(context)
        g.pool_response = response
        if not _can_show_waiting_page() or _arrives_soon(response):
            return response.result().as_response()
        ticket = self._tickets.issue(response, signed_in_number(), is_form=request.method == "POST")
        return waiting_page(context, ticket, signed_in_number())

    def deliver(self) -> AnyResponse | None:
        """Answer a request that has a ticket; return None for any other.

        This hook comes before the check of rights, because the job may have deleted the draft that the
        address names. The rights were checked when the ticket was issued.
        """
        ticket = request.args.get(TICKET)
        if ticket is None or request.method != "GET":
            return None
        response = self._tickets.find(ticket, signed_in_number())
        if response is None:
            return interrupted_page() if is_of_form(ticket) else redirect(own_url())
        if not _arrives_soon(response):
            return waiting_page(current_context(), ticket, signed_in_number())
        self._tickets.forget(ticket)
        answer = response.result().as_response()
        # A ticket serves once, so a form's page is shown at the address that can be reloaded.
        kept_at = answer.headers.get("Content-Location")
        if kept_at is None:
            return answer
        onward = redirect(kept_at)
        onward.headers.setlist("Set-Cookie", answer.headers.getlist("Set-Cookie"))
        return onward


def _can_show_waiting_page() -> bool:
    """Return whether a browser asks for a page. Scripts and pictures do not name HTML as what they accept."""
    is_page = "text/html" in request.accept_mimetypes.values() and not is_download()
    return is_page and request.method in ("GET", "POST")


def _arrives_soon(response: Future[ForwardedResponse]) -> bool:
    return bool(wait([response], PATIENCE_SECONDS).done)
