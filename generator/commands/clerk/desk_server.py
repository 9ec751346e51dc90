"""The HTTP server of both desks: waitress, whose own refusals are pages in the desk's language."""

from __future__ import annotations

from collections.abc import Callable
from html import escape
from typing import Any

from waitress.channel import HTTPChannel
from waitress.server import BaseWSGIServer, create_server
from waitress.task import ErrorTask

from generator.core.language import _
from generator.desk.app import BODY_LIMIT
from generator.desk.pool_desk import REQUEST_THREADS
from generator.desk.web.problem_page import problem_words

_TOO_LARGE = 413
_CONNECTIONS = 400
_PAGE = (
    '<!doctype html><html lang="zh-CN"><meta charset="utf-8"><title>{title}</title>'
    '<meta name="viewport" content="width=device-width, initial-scale=1">'
    '<link rel="stylesheet" href="/static/desk.css">'
    '<main><h1>{title}</h1><p class="say">{advice}</p><p><a class="main" href="/">{home}</a></p></main>'
)


class _RefusalPage(ErrorTask):
    """Answers a request that never reaches the application."""

    def execute(self) -> None:
        request: Any = self.request
        error = request.error
        title, advice = problem_words(error.code if error.code == _TOO_LARGE else 500)
        page = _PAGE.format(
            title=escape(title), advice=escape(advice), home=escape(_("Back to the home page"))
        ).encode()
        self.status = f"{error.code} {error.reason}"
        self.response_headers = [("Content-Type", "text/html; charset=utf-8"), ("Connection", "close")]
        self.close_on_finish = True
        self.content_length = len(page)
        self.write(page)


class _Channel(HTTPChannel):
    error_task_class = _RefusalPage


def listen(app: Any, **options: Any) -> Callable[[], None]:
    """Listen with waitress's ``options``, and return the function that serves; raises OSError."""
    sockets: dict[int, Any] = {}
    # A little above the application's own limit, so that it answers most oversized requests itself.
    server = create_server(
        app,
        sockets,
        max_request_body_size=BODY_LIMIT + 1_000_000,
        threads=REQUEST_THREADS,
        connection_limit=_CONNECTIONS,
        ident=None,
        **options,
    )
    for listener in sockets.values():
        if isinstance(listener, BaseWSGIServer):
            listener.channel_class = _Channel
    return server.run
