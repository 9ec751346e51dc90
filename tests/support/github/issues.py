"""A stand-in for GitHub's API for the issues of the repository ACCOUNT/county, on loopback."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from tests.support.github.host import JOB_TOKEN
from tests.support.web_answers import answering

BOT = "github-actions[bot]"


class Issues:
    """The repository's issues, in the order of their numbers."""

    def __init__(self) -> None:
        self.url = ""
        self.all: list[dict[str, Any]] = []

    def add(self, creator: str, title: str, body: str | None) -> dict[str, Any]:
        issue = {"number": len(self.all) + 1, "state": "open", "creator": creator}
        self.all.append(issue | {"title": title, "body": body})
        return self.all[-1]

    def answer(self, request: BaseHTTPRequestHandler) -> None:
        content = request.rfile.read(int(request.headers.get("Content-Length", 0)))
        is_allowed = request.headers["Authorization"] == f"Bearer {JOB_TOKEN}"
        result = self._result(request.command, request.path, content) if is_allowed else {}
        request.send_response(200 if is_allowed else 401)
        request.end_headers()
        request.wfile.write(json.dumps(result).encode())

    def _result(self, method: str, path: str, content: bytes) -> object:
        address = urlsplit(path)
        if method == "POST":
            return self.add(BOT, **json.loads(content))
        if method == "PATCH":
            issue = self.all[int(address.path.rpartition("/")[2]) - 1]
            issue.update(json.loads(content))
            return issue
        wanted = [(name, text) for name, text in parse_qsl(address.query) if name in ("state", "creator")]
        return [issue for issue in self.all if all(issue[name] == text for name, text in wanted)]


@contextmanager
def running_issues() -> Iterator[Issues]:
    """Yield a repository without issues."""
    issues = Issues()
    with answering(issues.answer) as url:
        issues.url = url.rstrip("/")
        yield issues
