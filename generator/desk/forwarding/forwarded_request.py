"""A request and its response, as values that can be sent to another process."""

from __future__ import annotations

import io
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from flask import Flask, Request, Response


@dataclass(frozen=True, slots=True)
class ForwardedResponse:
    """A complete HTTP response."""

    status: str
    headers: Sequence[tuple[str, str]]
    body: bytes

    def as_response(self) -> Response:
        """Return the response to send to the browser."""
        # As a list, so that the answer to HEAD keeps its Content-Length.
        return Response([self.body], self.status, list(self.headers))


@dataclass(frozen=True, slots=True)
class ForwardedRequest:
    """The text variables of a request's WSGI environment, and its body."""

    variables: Mapping[str, str]
    body: bytes

    @classmethod
    def of(cls, request: Request) -> ForwardedRequest:
        """Return a copy of ``request``, whose form may have been parsed already."""
        variables = {name: value for name, value in request.environ.items() if isinstance(value, str)}
        # Waitress has received the whole body, so it can be read a second time.
        stream = request.environ["wsgi.input"]
        stream.seek(0)
        return cls(variables, stream.read(request.content_length or 0))

    def answered_by(self, app: Flask) -> ForwardedResponse:
        """Return the response of ``app`` to this request."""
        environment = {**self.variables, "wsgi.input": io.BytesIO(self.body), "wsgi.errors": sys.stderr}
        response = Response.from_app(app, environment, buffered=True)
        return ForwardedResponse(response.status, response.headers.to_wsgi_list(), response.get_data())
