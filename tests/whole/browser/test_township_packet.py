"""A township accountant takes twelve ledgers and their statements from the drop to the public pages."""

from __future__ import annotations

import re
import threading
from decimal import Decimal
from functools import partial

import pytest
from playwright.sync_api import expect
from werkzeug.serving import make_server

from tests.support.browser.axe import violations_of_whole
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.packets import VILLAGES, approve_all, township_of
from tests.support.desk.running import certificate_in

_LOG_THE_DROP_ZONE = """label => new MutationObserver(() => {
  sessionStorage.labels += label.textContent;
}).observe(label, { childList: true })"""


@pytest.mark.soak
def test_twelve_villages_are_submitted_in_two_actions_and_published_as_in_the_files(
    browser, tmp_path, request
):
    county = township_of(tmp_path / "county", 12)
    office = Desk(county, tmp_path / "home")
    accountant = office.person("township", "qingxi")
    supervisor = office.person("supervisor", "qingxi")
    certificate = tuple(map(str, certificate_in(tmp_path)))
    server = make_server("127.0.0.1", 0, None, threaded=True, ssl_context=certificate)
    address = f"https://127.0.0.1:{server.server_port}"
    server.app = Desk(county, tmp_path / "home", address=address).app
    threading.Thread(target=partial(server.serve_forever, 0.05), daemon=True).start()
    request.addfinalizer(server.shutdown)
    page = browser.new_context(ignore_https_errors=True, service_workers="block").new_page()
    request.addfinalizer(page.context.close)
    page.set_default_timeout(120_000)
    page.goto(address)
    page.fill("[name=login]", accountant.name)
    page.fill("[name=password]", PASSWORD)
    page.press("[name=password]", "Enter")
    page.locator(".scripted [data-zone]").evaluate(_LOG_THE_DROP_ZONE)
    page.wait_for_load_state()
    files = [file for books in VILLAGES for file in (books.ledger(), books.statement())]

    page.set_input_files(
        "#files", [{"name": name, "mimeType": "text/csv", "buffer": content} for name, content in files]
    )
    page.get_by_role("heading", name="12 个村的账都对上了，可以交").wait_for()
    assert re.search(r"正在读第 \d+ 个，共 24 个", page.evaluate("sessionStorage.labels"))
    assert violations_of_whole(page) == []
    page.get_by_role("button", name="提交这 12 个村").click()
    page.get_by_text("已提交 12 个村").wait_for()

    expect(page.locator(".packet").get_by_role("link", name="等审核")).to_have_count(12)
    assert [len(submission.paths) for submission in office.context.office.waiting()] == [1] * 12
    approve_all(supervisor)
    assert cunwu("build", "--workers", "1", cwd=county).returncode == 0
    for books in VILLAGES:
        page.goto((county / f"site/{books.slug}/finance/2026-10/index.html").as_uri())
        text = page.text_content("article")
        shown = {Decimal(figure.replace(",", "")) for figure in re.findall(r"\d[\d,]*(?:\.\d\d?)?", text)}
        assert {books.opening, books.received, books.repairs, books.paper, books.paid, books.closing} <= shown
        assert "已与银行对账" in text
