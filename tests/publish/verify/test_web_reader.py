"""Reading a site over the web: only the server's "there is none" makes a file missing."""

from __future__ import annotations

from http.server import BaseHTTPRequestHandler

import pytest

from generator.core.values.finding import SetupError
from generator.publish.verify.web_reader import WebReader
from tests.support.web_answers import Answer, answering


def reply(status: int, body: bytes = b"", **headers: str) -> Answer:
    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(status)
        for name, value in headers.items():
            request.send_header(name.replace("_", "-"), value)
        request.end_headers()
        request.wfile.write(body)

    return answer


def successively(*answers: Answer) -> Answer:
    left = iter(answers)

    def answer(request: BaseHTTPRequestHandler) -> None:
        next(left)(request)

    return answer


@pytest.mark.parametrize(
    ("first", "pause"),
    [
        (reply(502), 0.5),
        (reply(429, Retry_After="7"), 7),
        (reply(503, Retry_After="86400"), 60),
        (reply(200, b"pa", Content_Length="4"), 0.5),
        (lambda request: None, 0.5),
    ],
)
def test_a_passing_failure_is_waited_out(first: Answer, pause: float):
    pauses: list[float] = []

    with answering(successively(first, reply(200, b"page"))) as address:
        assert WebReader(address, set(), pauses.append)("a.html") == b"page"

    assert pauses == [pause]


@pytest.mark.parametrize("status", [401, 403, 429, 500])
def test_a_lasting_failure_is_no_verdict_on_the_site(status: int):
    with answering(reply(status)) as address, pytest.raises(SetupError, match=f"没有核对完.*{status}"):
        WebReader(address, set(), lambda seconds: None)("a.html")


@pytest.mark.parametrize("answer", [reply(404), reply(403, b"<Error><Code>AccessDenied</Code></Error>")])
def test_a_file_that_a_server_or_a_bucket_lacks_is_missing(answer: Answer):
    with answering(answer) as address:
        assert WebReader(address, set())("a.html") is None


def test_a_publication_during_the_check_is_not_reported_as_damage():
    with answering(successively(reply(200, b"one"), reply(200, b"two"))) as address:
        read = WebReader(address, set())
        read("manifest.json")

        with pytest.raises(SetupError, match="换了一版"):
            read("manifest.json")
