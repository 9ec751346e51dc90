"""A new auditor's first question: rows, receipt, the village's answer, the closing, and nothing in public."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import Browser, expect
from werkzeug.serving import make_server

from generator.desk.accounts.account import AccountRole
from tests.support.browser.browsing import DESK, PHONE
from tests.support.browser.watched import Watched
from tests.support.browser.web_servers import free_port
from tests.support.build.light import build
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk
from tests.support.desk.clerks import git
from tests.support.flags.paid_twice import SUMMARY, planted_flag, small_county
from tests.support.sample import tree

ANSWER, REASON = "两台挖机各干了一天", "看过两张台班单"


@contextmanager
def serving(desk: Desk, port: int) -> Iterator[None]:
    server = make_server("127.0.0.1", port, desk.app, threaded=True)
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    try:
        yield
    finally:
        server.shutdown()


def signed_in(browser: Browser, desk: Desk, role: AccountRole, place: str, size: dict[str, int]) -> Watched:
    accounts = desk.county_desk.accounts
    accounts.accept(accounts.invite(role, role, (place,), desk.now), PASSWORD, desk.now)
    user = Watched(browser, desk.county_desk.address, size, scripts=True)
    user.page.goto(user.address)
    user.page.get_by_label("登录名").fill(role)
    user.page.get_by_label("密码").fill(PASSWORD)
    user.press(user.page.get_by_role("button", name="登录"))
    return user


def open_receipt(user: Watched, flag: str) -> None:
    """Go from the worklist to the row, and on to its receipt: two clicks."""
    user.press(user.page.locator(f".wl-rows a[href$='#{flag}-1']"))
    row = user.page.locator(":target")
    expect(row).to_contain_text(SUMMARY)
    user.press(row.get_by_role("link", name="看票据"))
    assert user.page.evaluate("document.contentType") == "image/jpeg"
    user.page.go_back()


def send(user: Watched, text: str, button: str) -> None:
    user.screen(button)
    user.page.get_by_role("textbox").fill(text)
    user.press(user.page.get_by_role("button", name=button, exact=True))


def test_an_auditor_finds_the_receipt_asks_is_answered_and_closes(browser: Browser, tmp_path: Path):
    root, port = small_county(tmp_path / "county"), free_port()
    (root / ".gitignore").write_text("/site/\n/site-audit/\n/build/\n/content_private/\n", "utf-8")
    for command in (("init", "--quiet"), ("add", "--all"), ("commit", "--quiet", "--message=开始")):
        git(root, *command)
    flag, desk = planted_flag(root), Desk(root, tmp_path / "home", address=f"http://127.0.0.1:{port}")
    with serving(desk, port):
        auditor = signed_in(browser, desk, AccountRole.AUDITOR, ".", DESK)
        auditor.press(auditor.page.get_by_role("link", name="要问的事"))
        open_receipt(auditor, flag.id)
        send(auditor, "为什么付了两次？", "问村里")

        clerk = signed_in(browser, desk, AccountRole.CLERK, QINGSHI, PHONE)
        clerk.press(clerk.page.get_by_role("link", name="去答复"))
        send(clerk, ANSWER, "交上答复")

        auditor.page.reload()
        expect(auditor.page.locator(".wl-answer")).to_contain_text(ANSWER)
        auditor.press(auditor.page.get_by_role("link", name="办结或追问"))
        send(auditor, REASON, "办结")
        clerk.page.reload()
        expect(clerk.page.locator("#questions")).to_have_count(0)
        assert auditor.complaints == clerk.complaints == []

    build(root)
    auditor.page.goto((root / "site-audit/index.html").as_uri())
    expect(auditor.page.locator(".wl-answer")).to_contain_text(REASON)
    open_receipt(auditor, flag.id)
    public = b"".join(tree(root / "site").values())
    assert [text for text in (ANSWER, REASON, flag.id, flag.message) if text.encode() in public] == []
    for user in (auditor, clerk):
        user.page.context.close()
