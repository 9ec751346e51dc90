"""Keeps the jobs of browsers that are showing the waiting page, until each fetches its response."""

from __future__ import annotations

import secrets
import threading
from concurrent.futures import Future
from dataclasses import dataclass

from generator.desk.forwarding.forwarded_request import ForwardedResponse

# A response may show a list of persons, so one that nobody fetches is soon forgotten.
_KEPT_SECONDS = 120
_OF_FORM = "form-"


@dataclass(frozen=True, slots=True)
class _Ticket:
    account_number: int | None
    response: Future[ForwardedResponse]


class Tickets:
    """The unfetched responses by a random name. On the desk of one PC, every account number is None."""

    def __init__(self) -> None:
        self._tickets: dict[str, _Ticket] = {}

    def issue(self, response: Future[ForwardedResponse], account_number: int | None, *, is_form: bool) -> str:
        """Keep a future response for one account, and return its name."""
        name = (_OF_FORM if is_form else "") + secrets.token_hex(16)
        self._tickets[name] = _Ticket(account_number, response)
        timer = threading.Timer(_KEPT_SECONDS, self.forget, [name])
        timer.daemon = True
        response.add_done_callback(lambda _response: timer.start())
        return name

    def find(self, name: str, account_number: int | None) -> Future[ForwardedResponse] | None:
        """Return a future response; None if it is gone or belongs to another account."""
        ticket = self._tickets.get(name)
        if ticket is None or ticket.account_number != account_number:
            return None
        return ticket.response

    def forget(self, name: str) -> None:
        """Forget a response."""
        self._tickets.pop(name, None)


def is_of_form(name: str) -> bool:
    """Return whether a ticket was issued for a form. This can be told even after a restart."""
    return name.startswith(_OF_FORM)
