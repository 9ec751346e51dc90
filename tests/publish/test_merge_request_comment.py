"""Comments: one below a merge request, on servers that answer as the three hosts do."""

from __future__ import annotations

import json
import socket
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from generator.commands.county.comment import CommentError, MergeRequest, put_comment
from tests.support.cli import cunwu
from tests.support.web import SHUTDOWN_POLL
from tests.support.web_answers import answering

MARK = "<!-- cunwu-check -->"
TOKEN = "secret-token"
PATHS = {
    "github": ("/repos/county/records/issues/7/comments", "/repos/county/records/issues/comments/{}"),
    "gitea": ("/repos/county/records/issues/7/comments", "/repos/county/records/issues/comments/{}"),
    "gitlab": (
        "/projects/county%2Frecords/merge_requests/7/notes",
        "/projects/county%2Frecords/merge_requests/7/notes/{}",
    ),
}


@dataclass
class Host:
    """A host of one kind with its comments, 100 to a page where the real one has pages."""

    kind: str
    address: str = ""
    comments: dict[int, str] = field(default_factory=dict)
    asked: list[str] = field(default_factory=list)
    status: int = 200
    # The token's account, which wrote every comment that is not in ``other_authors``.
    account: str = "county-robot"
    other_authors: dict[int, str] = field(default_factory=dict)
    reveals_account: bool = True

    def user(self, name: str) -> dict[str, str]:
        """Return an account as the host describes it."""
        return {"username" if self.kind == "gitlab" else "login": name}

    def entry(self, key: int) -> dict[str, object]:
        """Return a comment as the host lists it."""
        author = self.user(self.other_authors.get(key, self.account))
        return {"id": key, "body": self.comments[key], "author" if self.kind == "gitlab" else "user": author}

    def thread(self) -> MergeRequest:
        """Return the merge request of the tests."""
        return MergeRequest(self.kind, self.address, "county/records", 7)

    def answer(self, method: str, path: str, headers: dict[str, str], body: bytes) -> tuple[int, object]:
        """Return what the host says."""
        listed, single = PATHS[self.kind]
        name = "private-token" if self.kind == "gitlab" else "authorization"
        if TOKEN not in headers.get(name, ""):
            return 401, {"message": "no"}
        if self.status != 200:
            return self.status, {}
        self.asked.append(f"{method} {path}")
        place, _mark, query = path.partition("?")
        if method == "GET" and place == "/user":
            return (200, self.user(self.account)) if self.reveals_account else (403, {})
        if method == "GET" and place == listed:
            page = int(query.rpartition("page=")[2])
            entries = [self.entry(key) for key in sorted(self.comments)]
            return 200, entries if self.kind == "gitea" else entries[(page - 1) * 100 : page * 100]
        text = json.loads(body)["body"]
        if method == "POST" and place == listed:
            self.comments[max(self.comments, default=0) + 1] = text
            return 201, {}
        for key in self.comments:
            if place == single.format(key) and method == ("PUT" if self.kind == "gitlab" else "PATCH"):
                self.comments[key] = text
                return 200, {}
        return 404, {}


@pytest.fixture(params=PATHS)
def host(request: pytest.FixtureRequest) -> Iterator[Host]:
    host = Host(request.param)

    class Handler(BaseHTTPRequestHandler):
        def handle_any(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            status, reply = host.answer(
                self.command, self.path, {key.lower(): value for key, value in self.headers.items()}, body
            )
            content = json.dumps(reply).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_POST = do_PUT = do_PATCH = handle_any

        def log_message(self, format: str, *args: object) -> None:
            """Keep the tests' output clean."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    host.address = f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, args=(SHUTDOWN_POLL,), daemon=True).start()
    yield host
    server.shutdown()
    server.server_close()


def test_the_second_report_takes_the_place_of_the_first(host: Host):
    host.comments[1] = "谢谢"

    assert put_comment(host.thread(), f"{MARK}\n错误 3 处\n", TOKEN) is False
    assert put_comment(host.thread(), f"{MARK}\n没有问题\n", TOKEN) is True

    assert host.comments == {1: "谢谢", 2: f"{MARK}\n没有问题\n"}


def test_the_comment_is_found_behind_a_hundred_others(host: Host):
    host.comments |= dict.fromkeys(range(1, 131), "讨论")
    host.comments[125] = f"{MARK}\n旧的\n"

    assert put_comment(host.thread(), f"{MARK}\n新的\n", TOKEN) is True

    assert host.comments[125] == f"{MARK}\n新的\n"
    assert len(host.comments) == 130


def test_a_person_who_quotes_the_report_keeps_their_own_comment(host: Host):
    host.comments[1] = f"> {MARK}\n> 错误 3 处\n这里是不是看错了？"

    put_comment(host.thread(), f"{MARK}\n没有问题\n", TOKEN)

    assert len(host.comments) == 2


@pytest.mark.parametrize(
    ("account", "reveals_account"),
    [("county-robot", True), ("github-actions[bot]", False), ("gitea-actions", False)],
)
def test_a_person_who_pastes_the_report_keeps_their_own_comment(
    host: Host, account: str, reveals_account: bool
):
    host.account = account
    host.reveals_account = reveals_account
    pasted = f"{MARK}\n错误 3 处\n这里是不是看错了？"
    host.comments = {1: pasted, 2: f"{MARK}\n旧的\n"}
    host.other_authors[1] = "clerk"

    put_comment(host.thread(), f"{MARK}\n新的\n", TOKEN)

    assert host.comments == {1: pasted, 2: f"{MARK}\n新的\n"}


def test_a_host_that_refuses_is_quoted_without_the_token(host: Host):
    host.status = 403

    with pytest.raises(CommentError, match="回答 403") as caught:
        put_comment(host.thread(), f"{MARK}\n", TOKEN)
    assert TOKEN not in str(caught.value)


def test_a_host_that_is_not_there_is_one_message():
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        api = f"http://127.0.0.1:{not_listening.getsockname()[1]}"
        with pytest.raises(CommentError, match="连不上"):
            put_comment(MergeRequest("github", api, "a/b", 1), f"{MARK}\n", TOKEN)


@pytest.mark.parametrize(
    "answer",
    [
        b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n40\r\n[{",
        b"Service unavailable\r\n",
        b'HTTP/1.0 200 OK\r\n\r\n["text"]',
        b'HTTP/1.0 200 OK\r\n\r\n[{"body": "<!-- cunwu-check -->"}]',
    ],
    ids=["dropped chunk", "no status line", "list of texts", "comment without an id"],
)
def test_a_broken_answer_is_a_warning_and_does_not_fail_the_pipeline(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, answer: bytes
):
    monkeypatch.setenv("CUNWU_TOKEN", TOKEN)
    report = tmp_path / "comment.md"
    report.write_text(f"{MARK}\n", "utf-8")
    request = ("--host", "gitlab", "--repository", "7", "--number", "3")

    with answering(lambda handler: handler.wfile.write(answer)) as api:
        done = cunwu("comment", report, "--api", api, *request, "--lang", "en")

    assert done.returncode == 0
    assert done.stderr.startswith("No comment was posted")


def test_a_comment_that_github_would_not_take_is_cut_at_a_line(host: Host):
    text = f"{MARK}\n" + "第 3 行 应当是数字\n" * 8000

    put_comment(host.thread(), text, TOKEN)

    (comment,) = host.comments.values()
    assert len(comment) < 65_536
    assert comment.endswith("应当是数字\n\n还有没列出的，见流水线的日志。\n")


@pytest.fixture
def proxied_headers(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """Send all unencrypted requests to a local proxy, and yield the headers that the proxy receives."""
    headers = []

    def record(request: BaseHTTPRequestHandler) -> None:
        headers.append(str(request.headers))
        request.rfile.read(int(request.headers.get("Content-Length") or 0))
        request.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n[]")

    for name in ("no_proxy", "NO_PROXY", "GITHUB_SERVER_URL", "CI_SERVER_URL"):
        monkeypatch.delenv(name, raising=False)
    with answering(record) as proxy:
        monkeypatch.setenv("http_proxy", proxy)
        yield headers


def test_the_token_is_not_sent_unencrypted_to_another_machine(proxied_headers: list[str]):
    with pytest.raises(CommentError, match="https://"):
        put_comment(MergeRequest("gitea", "http://git.invalid/api/v1", "a/b", 1), f"{MARK}\n", TOKEN)

    assert proxied_headers == []


@pytest.mark.parametrize("variable", ["GITHUB_SERVER_URL", "CI_SERVER_URL"])
def test_a_pipeline_comments_on_its_own_server_without_a_certificate(
    proxied_headers: list[str], monkeypatch: pytest.MonkeyPatch, variable: str
):
    monkeypatch.setenv(variable, "http://git.invalid")

    put_comment(MergeRequest("gitea", "http://git.invalid/api/v1", "a/b", 1), f"{MARK}\n", TOKEN)

    assert TOKEN in proxied_headers[-1]
