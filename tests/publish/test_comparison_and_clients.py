"""The comparison of two built sites, and the clients that read a site or call a code host."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import ClassVar

import pytest

from generator.commands.county.comment import MergeRequest, put_comment
from generator.publish.builder.reproduce_site import MismatchKind, compare_sites
from generator.publish.http_client import HttpResponse, ResponseTooLargeError, http_request
from generator.publish.private_pages import is_list_file
from generator.publish.storage.precompress import is_worth_compressing
from generator.publish.verify.verify_folder import reader_of
from tests.support.web import SHUTDOWN_POLL


class Host(BaseHTTPRequestHandler):
    """Answers with two letters, packed when asked below /packed, and keeps what it was asked."""

    asked: ClassVar[list[tuple[str, str, bytes]]] = []

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.asked.append((self.command, self.headers.get("Authorization", ""), body))
        self.send_response(200)
        if self.path == "/packed":
            self.send_header("Content-Encoding", "gzip")
        self.end_headers()
        self.wfile.write(b"[]")

    do_POST = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture
def address() -> Iterator[str]:
    Host.asked.clear()
    with ThreadingHTTPServer(("127.0.0.1", 0), Host) as server:
        threading.Thread(target=server.serve_forever, args=(SHUTDOWN_POLL,), daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_two_sites_differ_by_what_one_lacks_and_by_what_is_not_the_same():
    published = {"a.html": "1", "b.html": "1", "d.html": "1"}
    anew = {"b.html": "2", "c.html": "1", "d.html": "1"}

    mismatches = [(mismatch.path, mismatch.kind) for mismatch in compare_sites(published, anew)]

    assert mismatches == [
        ("a.html", MismatchKind.MISSING),
        ("b.html", MismatchKind.DIFFERENT),
        ("c.html", MismatchKind.EXTRA),
    ]


def test_an_answer_may_be_as_long_as_the_limit_and_no_longer(address: str):
    assert http_request(address, seconds=30, largest=2) == HttpResponse(b"[]", "")
    assert http_request(f"{address}/packed", seconds=30).encoding == "gzip"
    with pytest.raises(ResponseTooLargeError):
        http_request(address, seconds=30, largest=1)


@pytest.mark.parametrize("place", ["file:///etc/hostname", "ftp://127.0.0.1/a", "127.0.0.1", ""])
def test_an_address_that_is_not_of_the_web_is_not_asked(place: str):
    with pytest.raises(ValueError, match=place or None):
        http_request(place, seconds=1)


@pytest.mark.parametrize(("host", "word"), [("github", "Bearer key"), ("gitea", "token key")])
def test_a_host_is_shown_the_token_in_its_own_way_and_asked_without_a_body(
    address: str, host: str, word: str
):
    assert put_comment(MergeRequest(host, address, "county/records", 7), "标记\n正文", "key") is False

    (first, second) = Host.asked
    assert first == ("GET", word, b"")
    assert second[:2] == ("POST", word)


@pytest.mark.parametrize(
    ("path", "size", "is_packed"),
    [("a.html", 1024, False), ("a.html", 1025, True), ("a.png", 4096, False), ("data/a.csv", 4096, True)],
)
def test_only_a_long_text_is_worth_compressing(path: str, size: int, is_packed: bool):
    assert is_worth_compressing(path, size) is is_packed


@pytest.mark.parametrize(
    ("path", "is_list"),
    [("xi/data/subsidy-2026.csv", True), ("xi/notice/subsidy-2026.csv", False), ("subsidy-2026.csv", False)],
)
def test_a_file_is_of_a_list_by_its_name_only_among_the_data(path: str, is_list: bool):
    assert is_list_file(path, {"subsidy"}) is is_list


def test_a_site_is_read_with_the_trees_beside_it_and_nothing_else(tmp_path: Path):
    release, tree = tmp_path / "www/releases/000001", tmp_path / "www/villages/xi-1/files/xi"
    for folder in (release, tree):
        folder.mkdir(parents=True)
    (tree / "index.html").write_bytes(b"village")
    (release / "xi").symlink_to(tree)
    (tmp_path / "secret").write_bytes(b"secret")
    (release / "file").symlink_to(tmp_path / "secret")
    (release / "folder").symlink_to(tmp_path)

    read = reader_of(release)

    assert read("xi/index.html") == b"village"
    outside = ["file", "folder/secret", "../../../secret", "xi/../../../../secret", f"{tmp_path}/secret"]
    assert [read(path) for path in (*outside, "xi/none", "none/none")] == [None] * 7
