"""What we ask of the web: no token goes elsewhere, no answer leads to this machine's files or has no end."""

from __future__ import annotations

import zlib
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest

from generator.commands.county.comment import CommentError, MergeRequest, put_comment
from generator.publish.http_client import http_request
from generator.publish.log.log_file import TimestampError, request_timestamp
from generator.publish.storage.precompress import gunzip
from generator.publish.verify import verify_county, web_reader
from generator.publish.verify.web_reader import WebReader
from tests.support.web_answers import Answer, answering


def to(address: str) -> Answer:
    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(302)
        request.send_header("Location", address)
        request.end_headers()

    return answer


def giving(content: bytes, **headers: str) -> Answer:
    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(200)
        for name, value in headers.items():
            request.send_header(name.replace("_", "-"), value)
        request.end_headers()
        request.wfile.write(content)

    return answer


def test_a_host_that_sends_the_comment_elsewhere_does_not_take_the_token_along():
    heard: list[str] = []

    def listen(request: BaseHTTPRequestHandler) -> None:
        heard.append(str(request.headers))
        giving(b"[]")(request)

    with answering(listen) as thief, answering(to(thief)) as host:
        for kind in ("github", "gitea", "gitlab"):
            with pytest.raises(CommentError) as caught:
                put_comment(MergeRequest(kind, host, "a/b", 1), "<!-- x -->\n", "top-secret")
            assert "top-secret" not in str(caught.value)

    assert heard == []


@pytest.mark.parametrize(
    "goal", ["file:///etc/passwd", "ftp://127.0.0.1/x", "data:,x", "gopher://127.0.0.1/"]
)
def test_a_redirect_leads_to_the_web_or_nowhere(goal: str):
    with answering(to(goal)) as address, pytest.raises(OSError, match="302"):
        http_request(address, seconds=5)


def test_a_redirect_from_web_to_web_is_followed():
    with answering(giving(b"found")) as goal, answering(to(goal)) as address:
        assert http_request(address, seconds=5).content == b"found"


@pytest.mark.parametrize(
    "address", ["file:///etc/passwd", "ftp://127.0.0.1/x", "-o", "", "FILE:///etc/passwd"]
)
def test_no_address_but_one_of_the_web_is_asked(address: str):
    with pytest.raises(ValueError):
        http_request(address, seconds=5)
    with pytest.raises(TimestampError):
        request_timestamp(b"x", address)


def test_an_answer_without_an_end_is_cut_off():
    with answering(giving(b"x" * 1000)) as address:
        assert len(http_request(address, seconds=5, largest=1000).content) == 1000
        with pytest.raises(OSError):
            http_request(address, seconds=5, largest=999)


def test_a_packed_page_that_unfolds_without_an_end_is_none(monkeypatch: pytest.MonkeyPatch):
    packer = zlib.compressobj(9, wbits=16 + zlib.MAX_WBITS)
    bomb = packer.compress(b"0" * 1_000_000) + packer.flush()

    assert gunzip(bomb, 1_000_000) == b"0" * 1_000_000
    assert gunzip(bomb, 999_999) is None
    assert gunzip(bomb[:-1], 1_000_000) is None
    assert gunzip(bomb + bomb, 2_000_000) is None
    with answering(giving(bomb, Content_Encoding="gzip")) as address:
        assert WebReader(address, set())("") == b"0" * 1_000_000
        monkeypatch.setattr(web_reader, "LARGEST", 10_000)
        assert WebReader(address, set())("") == b""


def test_a_manifest_that_names_files_elsewhere_shows_nothing_of_them(tmp_path: Path):
    read, names, _folder = verify_county._open_site(str(tmp_path), tmp_path, set())

    assert names is not None
    assert not list(names)
    assert read("../../../../../../etc/passwd") is None
    assert read("/etc/passwd") is None
