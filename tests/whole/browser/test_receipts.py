"""Receipts on a phone: nothing of a picture is loaded before it is opened, and then it fits."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, ViewportSize

from generator.core.config.county_config import load_config
from generator.importer.receipts.attach_receipts import ReceiptTarget, UploadedFile, attach_files
from generator.read.folders.find_files import walk_county
from tests.support.browser.browsing import DESK, PHONE
from tests.support.build.sample_site import build
from tests.support.receipts import paper, photograph
from tests.support.sample import AS_OF, lean_sample
from tests.support.web import served

PAGE = "qingshi/finance/2026-09/"


@pytest.fixture(scope="module")
def base(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = lean_sample(tmp_path_factory.mktemp("receipts") / "county", "finance")
    config = load_config(root)
    village = walk_county(config).village_named("qingshi")
    assert village is not None
    offers = [
        UploadedFile("1.jpg", photograph(3000, 4000, turn=6), "印刷费发票"),
        UploadedFile("2.jpg", photograph(800, 1100), "验收单"),
        UploadedFile("3.pdf", paper(), "合同"),
    ]
    for key, expected in (("007", offers), ("", offers[1:2])):
        spot = ReceiptTarget(
            village, config.catalogue.versions["finance"][-1], "2026-09", (key,) if key else ()
        )
        outcome = attach_files(config, spot, expected, has_looked=True, as_of=AS_OF)
        assert not outcome.has_errors
        outcome.path.write_bytes(outcome.content)
    build(root)
    with served(root / "site") as address:
        yield address


@pytest.mark.soak
@pytest.mark.parametrize("view", [PHONE, DESK], ids=["phone", "desk"])
def test_no_picture_is_loaded_until_somebody_opens_it(browser: Browser, base: str, view: ViewportSize):
    with browser.new_context(viewport=view, service_workers="block") as context:
        page = context.new_page()
        asked: list[str] = []
        page.on("request", lambda request: asked.append(request.url))
        page.goto(base + PAGE)
        page.evaluate("scrollTo(0, document.body.scrollHeight)")
        page.wait_for_load_state("networkidle")
        assert [url for url in asked if "/receipts/" in url] == []

        receipts = page.locator("table.rows details.receipts")
        assert receipts.count() == 1
        page.locator("tr:has(details.receipts) .lead summary").click()
        assert receipts.locator("summary").inner_text() == "票据 3 张"
        receipts.locator("summary").click()
        first = receipts.locator("img").first
        first.scroll_into_view_if_needed()
        room = first.bounding_box()
        page.wait_for_function(
            "[...document.querySelectorAll('table.rows .receipts img')][0].naturalWidth > 0", timeout=10_000
        )

        # The space was kept free: nothing moved when the picture came.
        assert first.bounding_box() == room
        assert first.get_attribute("alt") == "印刷费发票"
        assert receipts.locator("a", has_text="PDF").inner_text() == "合同（PDF，1 kB）"
        wide, shown = page.evaluate("[document.documentElement.scrollWidth, innerWidth]")
        assert wide <= shown
