"""A request that the HTTP server refuses itself is answered with a page of the desk."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection
from multiprocessing import get_context
from wsgiref.simple_server import demo_app

import pytest

from generator.commands.clerk.desk_server import listen
from generator.desk.app import BODY_LIMIT
from tests.support.pages.parsing import Parsed


def serve(listener: socket.socket) -> None:
    listen(demo_app, sockets=[listener])()


@pytest.fixture
def port() -> Iterator[int]:
    """Yield the port of a server, which runs in a child process because it cannot be asked to stop."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        server = get_context("fork").Process(target=serve, args=(listener,))
        server.start()
        yield listener.getsockname()[1]
        server.kill()
        server.join()


@pytest.mark.parametrize(
    ("length", "status", "title"), [(str(2 * BODY_LIMIT), 413, "文件太大"), ("many", 400, "出了问题")]
)
def test_a_refusal_is_a_page_in_the_desk_s_language(port: int, length: str, status: int, title: str):
    with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
        connection.request("POST", "/", headers={"Content-Length": length})
        response = connection.getresponse()
        page = Parsed(response.read().decode())

    assert response.status == status
    assert response.getheader("Content-Type") == "text/html; charset=utf-8"
    assert page.texts("h1") == [title]
