"""The desk in real Chromium: from a clerk's untouched sheet to the public page, without a command."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
from flask import Flask
from playwright.sync_api import Browser
from werkzeug.serving import make_server

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import china_now
from generator.desk.app import create_app
from generator.desk.web.access_control import AccessControl
from generator.desk.web.app_context import AppContext
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.render.templating.template_cache import TemplateCache
from tests.support.browser.browsing import PHONE
from tests.support.browser.watched import Watched
from tests.support.cli import cunwu
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    PASSPHRASE,
    TARGET,
    git,
    ledger,
    one_village,
)
from tests.support.invoices import OTHER, code_picture, invoice_pdf, invoice_xml
from tests.support.receipts import photograph
from tests.support.sample import AS_OF

SHEET = ledger(OPENING, INCOME.replace("3000.00", "三千"), EXPENSE.replace("1200.00", "约一千"))


@pytest.fixture
def browser(browser: Browser) -> Iterator[Browser]:
    yield browser
    for context in browser.contexts:
        context.close()


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return one_village(tmp_path / "county")


@pytest.fixture
def address(county: Path, tmp_path: Path) -> Iterator[str]:
    """Serve the desk from this process, which has its modules and templates; yield the address."""
    server = make_server("127.0.0.1", 0, Flask(__name__), threaded=True)
    app = create_app(AppContext.open(county, tmp_path / "home", china_now, AccessControl(server.port)))
    app.jinja_env.bytecode_cache = TemplateCache(app.jinja_env)
    server.app = app
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    yield f"http://127.0.0.1:{server.port}/"
    server.shutdown()


def test_from_an_untouched_sheet_to_the_public_page(
    browser: Browser, address: str, county: Path, tmp_path: Path
):
    sheet = tmp_path / "十月账.csv"
    sheet.write_bytes(SHEET)
    watched = Watched(browser, address, PHONE, scripts=True)
    page = watched.page

    page.goto(address)
    watched.screen("home")
    with page.expect_navigation():
        page.set_input_files("#files", str(sheet))
    assert page.locator(".verdict").inner_text() == "有 2 处要改"
    watched.screen("sheet")

    page.locator('input[name="cell.H4"]').fill("3000")
    page.locator('input[name="cell.I5"]').fill("1200")
    watched.press(page.get_by_role("button", name="保存并重新检查").first)
    assert page.locator(".verdict").inner_text() == "都对上了，可以往下走"
    assert "原来：三千" in page.locator("#H4").inner_text()
    watched.screen("mended")

    photo = tmp_path / "照片.jpg"
    photo.write_bytes(photograph(900, 600))
    watched.press(page.get_by_role("link", name="附票据（发票、收据的照片）"))
    watched.press(page.get_by_role("link", name="修水渠"))
    page.set_input_files('input[name="file.0"]', str(photo))
    page.locator('input[name="caption.0"]').fill("水渠发票")
    watched.screen("receipt")
    watched.press(page.get_by_role("button", name="看一看，再附上"))
    assert page.locator(".cover img").evaluate("one => one.decode().then(() => one.naturalWidth)") == 900
    page.get_by_label("我已看过").check()
    watched.press(page.get_by_role("button", name="附上"))
    assert page.locator(".receipts img").evaluate("one => one.decode().then(() => one.naturalWidth)") == 900
    watched.screen("receipts")

    watched.press(page.get_by_role("link", name="下一步：看看公开后的样子"))
    frame = page.frame_locator("iframe.phone-frame")
    assert frame.locator("h1").inner_text() == "2026年10月 财务收支"
    assert "614,703.18" in frame.locator("article").inner_text()
    assert "票据 1 张" in frame.locator("details.receipts summary").first.inner_text()
    watched.screen("preview")
    page.locator("input[name=role]").fill("报账员")
    watched.press(page.get_by_role("button", name="提交", exact=True))
    assert "已提交，等第二个人审核" in page.locator(".flash").inner_text()
    watched.screen("one")

    submission = page.url
    watched.press(page.get_by_role("link", name="登记审核人"))
    page.locator("input[name=role]").fill("村务监督委员会")
    for name in ("passphrase", "again"):
        page.locator(f"input[name={name}]").fill(PASSPHRASE)
    watched.press(page.get_by_role("button", name="申请登记"))
    watched.screen("asked")
    assert (
        cunwu("admit", page.locator("#request-code").inner_text(), "--root", county, "--yes").returncode == 0
    )
    page.goto(submission)
    page.locator("input[name=passphrase]").fill(PASSPHRASE)
    watched.press(page.get_by_role("button", name="通过", exact=True))
    assert "审核通过，已写进公开的记录" in page.locator(".flash").inner_text()
    watched.screen("landed")

    assert watched.complaints == []
    assert git(county, "status", "--porcelain") == ""
    assert "修水渠" in (county / TARGET).read_text(encoding="utf-8")
    run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)
    built = (county / "site/qingshi/finance/2026-10/index.html").read_text(encoding="utf-8")
    assert "614,703.18" in built
    assert "水渠发票" in built


def test_invoices_are_uploaded_proposed_and_confirmed(browser: Browser, address: str, tmp_path: Path):
    twins = (
        f"00{n},2026-10-1{n},记-00{n - 1},{summary},村集体,银行,办公费,,100.00,{balance},"
        for n, summary, balance in ((4, "买纸", "614603.18"), (5, "买墨", "614503.18"))
    )
    files = {
        "账.csv": ledger(OPENING, INCOME, EXPENSE, *twins),
        "水渠.pdf": invoice_pdf(total="1200.00", day="2026年10月08日", buyer="青石村股份经济合作社"),
        "文具.png": code_picture(f"01,32,,{OTHER},100.00,20261014,,A1B2"),
        "坏的.xml": invoice_xml()[:200],
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    sheet, *invoices = (tmp_path / name for name in files)
    watched = Watched(browser, address, PHONE, scripts=True)
    page = watched.page
    page.goto(address)
    with page.expect_navigation():
        page.set_input_files("#files", sheet)
    watched.press(page.get_by_role("link", name="附票据（发票、收据的照片）"))

    page.set_input_files('input[name="files"]', invoices)
    watched.press(page.get_by_role("button", name="找出各是哪一笔"))

    watched.screen("proposed")
    assert "坏的.xml：从这个 XML 文件里读不出发票" in page.get_by_role("alert").inner_text()
    assert [select.input_value() for select in page.locator("select").all()] == ["003", ""]
    page.locator("select").last.select_option("005")
    page.get_by_label("我已看过").check()
    watched.press(page.get_by_role("button", name="附上", exact=True))

    attached = page.locator(".list li", has_text="票据 1 张").all_inner_texts()
    assert [text.split(" · ")[1] for text in attached] == ["修水渠", "买墨"]
    assert watched.complaints == []


def test_a_typed_cell_survives_an_answer_and_a_link(browser: Browser, address: str, tmp_path: Path):
    sheet = tmp_path / "十月账.csv"
    sheet.write_bytes(SHEET)
    page = browser.new_page()
    page.goto(address)
    with page.expect_navigation():
        page.set_input_files("#files", str(sheet))
    work = page.url

    page.fill('[name="cell.H4"]', "3000")
    page.locator("summary", has_text="这张表是").click()
    with page.expect_navigation():
        page.locator('form[action$="/place"] button').click()
    page.fill('[name="cell.I5"]', "1200")
    with page.expect_navigation():
        page.locator('a[href="/"]').first.click()

    page.goto(work)
    assert page.locator(".verdict").inner_text() == "都对上了，可以往下走"
