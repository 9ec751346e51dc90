"""Clerks at the desk: a browser without a window, the sheets it hands over, and what the pages say to it."""

from __future__ import annotations

import os
import re
import secrets
import subprocess
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta, timezone
from html import unescape
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest

from generator.desk.forms.stamps import subject_at
from generator.desk.web.access_control import AccessControl
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_stamp import STAMP, Stamp
from tests.support.desk.apps import app_for
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.git.repositories import copy_of
from tests.support.sample import lean_sample, sample_with, since_august

NOW = datetime(2026, 11, 22, 9, 30, tzinfo=timezone(timedelta(hours=8)))
PORT = 8765
HOST = f"127.0.0.1:{PORT}"
PASSPHRASE = "合成的密码一二三"
HEADING = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注"
OPENING = "001,2026-10-01,,上月结转,村集体,银行,上月结转,,,612903.18,"
INCOME = "002,2026-10-05,记-001,收鱼塘承包费,村集体,银行,发包收入,3000.00,,615903.18,"
EXPENSE = "003,2026-10-09,记-002,修水渠,村集体,银行,维修养护,,1200.00,614703.18,"
TITLE = "青石村2026年10月财务收支公开表"
TARGET = "content/qingxi/qingshi/finance/2026-10.csv"
_MARKUP = re.compile(r"(?:(?<!\s)\s*\n +)?(<(?!/?textarea)[^>]+>)(?:\s*\n +)?")
_ITEMS = ("finance", "subsidy", "assets", "notice", "election", "roster", "village_rules")


def ledger(*rows: str, title: str = TITLE) -> bytes:
    """Return a month's sheet as an old spreadsheet saves it: commas, GBK."""
    return "\r\n".join((title, HEADING, *(rows or (OPENING, INCOME, EXPENSE)), "")).encode("gbk")


def git(root: Path, *arguments: str) -> str:
    """Run git on ``root`` without anybody's own settings, and return what it prints."""
    environment = {**os.environ, "GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull}
    for who in ("AUTHOR", "COMMITTER"):
        environment |= {f"GIT_{who}_NAME": "x", f"GIT_{who}_EMAIL": "x@desk.invalid"}
    command = ["git", "-C", str(root), *arguments]
    return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout


def git_county(folder: Path) -> Path:
    """Return the sample, with the records that tests of the desk use, as a repository with one commit."""
    return copy_of(_with_all_schemas, folder)


def lean_git_county(folder: Path) -> Path:
    """Return ``git_county`` with three villages and no other items: each request looks at every schema."""
    return copy_of(_with_few_schemas, folder)


def in_county(make: Callable[[Path], Path]) -> pytest.MarkDecorator:
    """Return the mark by which the fixture ``county`` is what ``make`` makes."""
    return pytest.mark.parametrize("county", [make], indirect=True)


def one_village(folder: Path) -> Path:
    """Return 青石村 with two ledgers, a list and its notices, committed."""
    return copy_of(_with_one_village, folder)


def _with_one_village(root: Path) -> None:
    _commit(since_august(lean_sample(root, "finance", "subsidy", "notice")))


def _with_all_schemas(root: Path) -> None:
    _commit(since_august(sample_with(root, *_ITEMS)))


def _with_few_schemas(root: Path) -> None:
    _commit(since_august(lean_sample(root, *_ITEMS, villages=("qingxi", "baiyun/shiqiao"))))


def _commit(root: Path) -> None:
    ignored = "/site/\n/site-audit/\n/build/\n/content_private/\n/receipts/\n"
    (root / ".gitignore").write_text(ignored, encoding="utf-8")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message=开始")


def _unindented(match: re.Match[str]) -> str:
    """Return a tag on one line, without the template's indentation around it."""
    return re.sub(r'("[^"]*")|\s+(?=>)|(\s+)', lambda part: part[1] or " " * bool(part[2]), match[1])


class Page:
    """What came back: its status, where it leads, and what a reader sees of it."""

    def __init__(self, answer: Any) -> None:
        self.status: int = answer.status_code
        self.onward: str = answer.headers.get("Location", "")
        self.headers = answer.headers
        self.content: bytes = answer.data
        self.html: str = _MARKUP.sub(_unindented, answer.data.decode("utf-8", "replace"))

    @property
    def text(self) -> str:
        """Return the page without its tags."""
        return re.sub(r"\s+", " ", unescape(re.sub(r"<[^>]+>", " ", self.html)))

    def field(self, name: str) -> str:
        """Return what an input begins with; the test fails where there is no such input."""
        match = re.search(rf'name="{re.escape(name)}"[^>]*? value="([^"]*)"', self.html)
        assert match is not None, f"no field {name}"
        return unescape(match[1])

    def has_field(self, name: str) -> bool:
        """Return whether there is such an input."""
        return f'name="{name}"' in self.html


class Clerk:
    """A clerk with a browser of their own at the desk of one county."""

    _token = ("", "")
    # The first page would check every village.
    _FORM = "/forms"

    def __init__(self, root: Path, home: Path, *, lan: str = "", address: str = "127.0.0.1") -> None:
        self.context = AppContext.open(root, home, lambda: NOW, AccessControl(PORT, lan))
        self._app = app_for(self.context)
        self.client = self._app.test_client()
        self.address, self.host = address, HOST

    def beside(self) -> Clerk:
        """Return another clerk at the same desk, with another browser."""
        other = object.__new__(Clerk)
        other.context, other._app, other.address, other.host = (
            self.context,
            self._app,
            self.address,
            self.host,
        )
        other.client = self._app.test_client()
        return other

    def get(self, url: str) -> Page:
        """Open a page."""
        return Page(self.client.get(url, **self._from()))

    def post(self, url: str, form: Mapping[str, Any] | None = None, *, token: str | None = None) -> Page:
        """Send a form as from a page that has just been opened, unless it brings a ``stamp`` of its own."""
        sent = {"csrf_token": self.token() if token is None else token, **(form or {})}
        if STAMP not in sent:
            sent[STAMP] = self._fresh_stamp(url)
        return Page(self.client.post(url, data=sent, content_type="multipart/form-data", **self._from()))

    def _fresh_stamp(self, url: str) -> str:
        """Return the stamp that a page would now give a form for ``url``, without the time to render one."""
        with self.client.application.test_request_context():
            subject = subject_at(url)
            return str(Stamp(secrets.token_hex(12), subject.state(self.context) if subject else ""))

    def token(self) -> str:
        """Return the token that every form carries; it holds while the session's cookie is the same."""
        if not self._token[1] or self._token[1] != self._cookie():
            self._token = (self.get(self._FORM).field("csrf_token"), self._cookie())
        return self._token[0]

    def _cookie(self) -> str:
        name = self.client.application.config["SESSION_COOKIE_NAME"]
        cookie = self.client.get_cookie(name, self.host.partition(":")[0])
        return cookie.value if cookie else ""

    def put_in(self, name: str, content: bytes, **says: str) -> Page:
        """Hand a file over and return the page of its sheets."""
        return self.follow(self.post("/works", {"files": (BytesIO(content), name), **says}))

    def follow(self, page: Page) -> Page:
        """Return the page that an answer leads to; it remembers from where."""
        assert page.status == 302, page.text
        next_page = self.get(page.onward)
        next_page.onward = page.onward
        return next_page

    def mend(self, page: Page, cells: Mapping[str, str], file: str = "账.csv", sheet: str = "账") -> Page:
        """Send the cells of the sheet on ``page``, and return the page after it."""
        form = {f"cell.{cell}": text for cell, text in cells.items()}
        sent = {"version": page.field("version"), "file": file, "sheet": sheet, **form}
        answer = self.post(f"{work_of(page)}/cells", sent)
        return self.follow(answer) if answer.status == 302 else answer

    def _from(self) -> dict[str, Any]:
        return {"headers": {"Host": self.host}, "environ_base": {"REMOTE_ADDR": self.address}}


def work_of(page: Page) -> str:
    """Return the address of the work on a page."""
    match = re.search(r"/works/[0-9a-f]{16}", page.onward + page.html)
    assert match is not None
    return match[0]


def hand_in(clerk: Clerk, page: Page, **form: str) -> Page:
    """Hand a work in by its last page, and agree to any closing balances that it replaces."""
    work = work_of(page)
    preview = clerk.get(f"{work}/submit")
    sent = {"version": preview.field("version"), "role": "报账员"}
    if preview.has_field("closings"):
        sent["closings"] = preview.field("closings")
    return clerk.post(f"{work}/submit", sent | form)


def enrolled(clerk: Clerk) -> Page:
    """List a reviewer of 青石村 whose key is at this desk, and return the page of reviews."""
    with cheap_keys():
        clerk.context.office.keys.enrol("村务监督委员会", ["qingxi/qingshi"], PASSPHRASE, NOW)
    return clerk.get("/review")


def waiting(clerk: Clerk) -> str:
    """Return the address of the one submission that waits."""
    matches = re.findall(r'href="(/review/[0-9a-f]{16})"', clerk.get("/review").html)
    assert len(matches) == 1
    return str(matches[0])


def reviewed(clerk: Clerk, address: str, **form: str) -> Page:
    reviewer = clerk.context.office.keys.reviewers()[0].name
    return clerk.post(address, {"reviewer": reviewer, "passphrase": PASSPHRASE, "act": "pass", **form})


def signed(clerk: Clerk, **form: str) -> dict[str, str]:
    """Return ``form`` as the first reviewer signs it."""
    reviewer = clerk.context.office.keys.reviewers()[0].name
    return {"reviewer": reviewer, "passphrase": PASSPHRASE, **form}
