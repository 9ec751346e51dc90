"""The scripts of the county's desk draw pictures for group chats, and show the progress of an upload."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from zipfile import ZipFile

from PIL import Image
from playwright.sync_api import Browser, Page
from werkzeug.serving import make_server

from tests.support.browser.axe import violations_of_whole
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in, ledger, one_village, waiting
from tests.support.desk.packets import VILLAGES, two_villages

_LOG_THE_DROP_ZONE = """label => new MutationObserver(() => {
  sessionStorage.labels += label.textContent;
}).observe(label, { childList: true })"""


@contextmanager
def signed_in(browser: Browser, county: Path, home: Path, login: str) -> Iterator[Page]:
    """Serve the desk whose accounts are in ``home``, and yield the first page that ``login`` sees."""
    server = make_server("127.0.0.1", 0, None, threaded=True)
    address = f"http://127.0.0.1:{server.server_port}"
    server.app = Desk(county, home, address=address).app
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    try:
        with browser.new_context(base_url=address, service_workers="block") as context:
            page = context.new_page()
            page.goto("/")
            page.fill("[name=login]", login)
            page.fill("[name=password]", PASSWORD)
            with page.expect_navigation():
                page.press("[name=password]", "Enter")
            yield page
    finally:
        server.shutdown()


def test_one_press_downloads_the_previewed_text_with_its_picture(browser: Browser, tmp_path: Path):
    county, home = one_village(tmp_path / "county"), tmp_path / "home"
    accountant = Desk(county, home).person("township", "qingxi")

    with signed_in(browser, county, home, accountant.name) as page:
        page.get_by_label("先看哪一份").select_option("qingshi/finance/2026-09/")
        page.get_by_role("button", name="复制这一条").wait_for()
        with page.expect_download() as download:
            page.get_by_role("button", name="份图和文字").click()

        with ZipFile(download.value.path()) as archive:
            path = "青石村/青石村 2026年9月 财务收支"
            text = archive.read(f"{path}.txt").decode("utf-8-sig")
            assert text.splitlines() == page.inner_text("#group-text").splitlines()
            assert Image.open(archive.open(f"{path}.png")).width == 750


def test_dropped_files_show_their_progress_and_lead_to_an_accessible_page(browser: Browser, tmp_path: Path):
    county, home = two_villages(tmp_path / "county"), tmp_path / "home"
    accountant = Desk(county, home).person("township", "qingxi")
    files = [file for books in VILLAGES[:2] for file in (books.ledger(), books.statement())]

    with signed_in(browser, county, home, accountant.name) as page:
        sending = page.locator("[data-progress]").get_attribute("data-sending")
        page.locator(".scripted [data-zone]").evaluate(_LOG_THE_DROP_ZONE)
        page.set_input_files(
            "#files", [{"name": name, "mimeType": "text/csv", "buffer": content} for name, content in files]
        )
        page.get_by_role("button", name="提交这 2 个村").wait_for()

        assert sending in page.evaluate("sessionStorage.labels")
        assert violations_of_whole(page) == []


def test_an_approved_ledger_has_its_picture_on_an_accessible_page(browser: Browser, tmp_path: Path):
    county, home = one_village(tmp_path / "county"), tmp_path / "home"
    desk = Desk(county, home)
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    outcome = supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD}).onward

    with signed_in(browser, county, home, clerk.name) as page:
        page.goto(outcome)

        assert page.locator("#group img").evaluate("one => one.decode().then(() => one.naturalWidth)") == 750
        assert violations_of_whole(page) == []
