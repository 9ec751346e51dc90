"""A township accountant downloads all pictures and texts, which her browser draws."""

from __future__ import annotations

import threading
from functools import partial
from zipfile import ZipFile

import pytest
from PIL import Image
from werkzeug.serving import make_server

from generator.desk.accounts.account import AccountRole
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import one_village


@pytest.mark.soak
def test_one_press_downloads_the_previewed_text_with_its_picture(browser, tmp_path, request):
    server = make_server("127.0.0.1", 0, None, threaded=True)
    address = f"http://127.0.0.1:{server.server_port}"
    desk = Desk(one_village(tmp_path / "county"), tmp_path / "home", address=address)
    server.app = desk.app
    threading.Thread(target=partial(server.serve_forever, 0.05), daemon=True).start()
    request.addfinalizer(server.shutdown)
    page = browser.new_context(service_workers="block").new_page()
    request.addfinalizer(page.context.close)
    invitation = desk.county_desk.accounts.invite("会计", AccountRole.TOWNSHIP, ("qingxi",), desk.now)
    page.goto(f"{address}/invitation/{invitation.token}")
    for name in ("password", "again"):
        page.fill(f"[name={name}]", PASSWORD)
    with page.expect_navigation():
        page.locator("main button").last.click()
    page.get_by_label("先看哪一份").select_option("qingshi/finance/2026-09/")
    page.get_by_role("button", name="复制这一条").wait_for()

    with page.expect_download() as download:
        page.get_by_role("button", name="份图和文字").click()

    with ZipFile(download.value.path()) as archive:
        path = "青石村/青石村 2026年9月 财务收支"
        text = archive.read(f"{path}.txt").decode("utf-8-sig")
        assert text.splitlines() == page.inner_text("#group-text").splitlines()
        assert Image.open(archive.open(f"{path}.png")).width == 750
