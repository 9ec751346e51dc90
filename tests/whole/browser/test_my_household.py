"""The calculator remembers a household if asked, and the home page opens with its next payment."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.support.browser.browsing import PHONE, hosted
from tests.support.browser.passing_on import VOICE, WATCH_PEN, heard, shared
from tests.support.build.sample_site import build
from tests.support.sample import sample_with

HOME = "qingshi/"
CALCULATOR = "qingshi/entitlement/"
CARD = ".my-household"
NEXT = f"{CARD} [data-next]"
PAYMENTS = f"{CARD} [role=status] b"
KEY = "cunwuHousehold qingshi"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = tmp_path_factory.mktemp("household") / "county"
    build(sample_with(root, "distribution", villages=("qingxi/qingshi", "_county")))
    with hosted(root / "site") as base:
        yield base


@pytest.fixture
def page(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, base_url=address, service_workers="block") as context:
        context.add_init_script(WATCH_PEN + VOICE)
        yield context.new_page()


def fill_in(page: Page) -> None:
    page.goto(CALCULATOR)
    page.get_by_label("我家有几份？").fill("七份半")
    page.get_by_label("多少周岁？").fill("89")
    page.get_by_label("有多少亩？").fill("3")


def remember(page: Page) -> None:
    fill_in(page)
    page.get_by_role("button", name="记住我家").click()


def republish(page: Page, url: str, old: str, new: str) -> None:
    """Serve the page at ``url`` with one text replaced, as a later build would."""

    def serve(route: Route) -> None:
        html = route.fetch().text()
        assert old in html
        route.fulfill(body=html.replace(old, new), content_type="text/html")

    page.route(f"**/{url}", serve)


def test_nothing_is_stored_or_loaded_unless_the_reader_asks(page: Page):
    fill_in(page)
    page.goto(HOME)

    assert page.evaluate("key => localStorage.getItem(key)", KEY) is None
    assert page.locator("script[src*=my_household]").count() == 0


def test_the_household_is_never_sent_spoken_or_shared(page: Page):
    requests = []
    page.on("request", lambda request: requests.append((request.method, request.url)))
    remember(page)
    page.goto(HOME)
    page.locator(NEXT).wait_for()
    spoken = "".join(heard(page))
    picture, text = shared(page)

    assert "分红" in text
    assert [word for word in ("375", "7.5", "周岁", "330") if word in spoken + picture.words + text] == []
    assert [url for method, url in requests if method != "GET" or "?" in url] == []


def test_a_button_forgets_the_household(page: Page):
    remember(page)
    page.goto(HOME)
    page.locator(NEXT).click()
    page.get_by_role("button", name="忘掉我家").click()

    assert page.evaluate("key => localStorage.getItem(key)", KEY) is None
    expect(page.locator("article")).not_to_contain_text("375")


def test_a_rate_with_a_warning_gives_no_estimate(page: Page):
    remember(page)
    republish(page, CALCULATOR, '<div class="typed"', '<p class="held">已有变更</p><div class="typed"')
    page.goto(HOME)

    expect(page.locator(PAYMENTS)).to_have_text(["每月 50 元", "约 330 元"])


def test_remembering_emptied_fields_forgets_the_household(page: Page):
    remember(page)
    for field in page.locator("[data-bill] .typed input").all():
        field.fill("")
    page.get_by_role("button", name="记住我家").click()

    assert page.evaluate("key => localStorage.getItem(key)", KEY) is None
