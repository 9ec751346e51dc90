"""Last days: a list of persons goes on its day though nobody builds, from phones and from web servers."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from generator.admin.server.web_server import ServerOptions, caddy_config, nginx_config
from generator.core.config.settings import load_settings
from generator.core.values.clock import china_date
from generator.publish.releases.last_days import names_of_day, write_last_days
from generator.publish.storage.village_trees import DisplayedList, TreeMetadata, VillageTree
from generator.render.mkdocs.load_site import load_site
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.browser.browsing import hosted
from tests.support.browser.web_servers import NAME, Server, caddy, free_port, nginx

LIST = "qingshi/subsidy/2026Q3--elderly/"
POSTED_UNTIL_28TH = "qingshi/debts/2026Q3/"
LAST_MINUTE = datetime(2026, 10, 29, 15, 59, tzinfo=UTC)  # 23:59 in China
PAGE, DATA = "xi/subsidy/2026Q3/index.html", "xi/data/subsidy-2026q3.csv"


@pytest.fixture(scope="module")
def real_address(sample: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Serve the sample's list and its debts in the page frame of a county that is no demonstration."""
    folder = tmp_path_factory.mktemp("real")
    site = load_site(sample, "qingshi")
    frame = PageRenderer(sample, replace(load_settings(sample), is_demo=False))
    for page in site.pages:
        if page.url in (LIST, POSTED_UNTIL_28TH):
            (folder / page.url).mkdir(parents=True)
            (folder / page.url / "index.html").write_bytes(frame.print(site, page))
    shutil.copytree(sample / "site/assets", folder / "assets")
    with hosted(folder) as base:
        yield base


def open_page(browser: Browser, url: str, moment: datetime) -> Page:
    context = browser.new_context(
        viewport={"width": 360, "height": 740}, service_workers="block", timezone_id="America/Vancouver"
    )
    page = context.new_page()
    page.clock.install(time=moment)
    page.goto(url)
    return page


@pytest.fixture
def opened(browser: Browser, real_address: str) -> Callable[[datetime], Page]:
    return lambda moment: open_page(browser, real_address + LIST, moment)


def test_a_page_that_lies_open_loses_its_names_when_the_day_ends_in_china(opened: Callable[[datetime], Page]):
    page = opened(LAST_MINUTE)
    assert page.locator("table.rows tbody tr").count() == 41

    page.clock.run_for(120_000)

    assert page.locator("table.rows").count() == 0
    assert "公示期已满（到2026年10月29日为止）" in page.locator("article").inner_text()


def test_a_page_that_is_opened_too_late_shows_nobody_and_leads_on(opened: Callable[[datetime], Page]):
    page = opened(LAST_MINUTE + timedelta(minutes=2))

    assert page.locator("article").inner_text().count("某") == 0
    assert page.locator("article nav a").count() > 0


def test_a_page_asks_its_server_when_the_phone_s_clock_is_behind(opened: Callable[[datetime], Page]):
    page = opened(LAST_MINUTE - timedelta(days=300))
    page.route("**/*", lambda route: route.fulfill(status=410))

    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")

    page.locator("table.rows").wait_for(state="detached")


@pytest.fixture(scope="module", params=["nginx", "caddy"])
def server(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Serve one list until today, and the same of another village until yesterday."""
    work, port = tmp_path_factory.mktemp("days"), free_port()
    today = china_date(datetime.now(UTC))
    trees = []
    for slug, end in (("xi", today), ("he", today - timedelta(days=1))):
        paths = tuple(path.replace("xi/", f"{slug}/", 1) for path in (PAGE, DATA))
        trees.append(
            VillageTree(
                work, TreeMetadata("", (), (DisplayedList("subsidy", "2026Q3", end.isoformat(), paths),))
            )
        )
        for path in (*paths, f"{slug}/subsidy/2026Q2/index.html"):
            (work / "site" / path).parent.mkdir(parents=True, exist_ok=True)
            (work / "site" / path).write_text("田某甲", encoding="utf-8")
    (work / "site/404.html").write_text("没有这一页", encoding="utf-8")
    write_last_days(work / "site", trees, today - timedelta(days=5))
    options = ServerOptions(work / "site", name=NAME, listen=f"127.0.0.1:{port}", lists=("subsidy",))
    run, config = (nginx, nginx_config) if request.param == "nginx" else (caddy, caddy_config)
    with run(config(options), work / request.param, port) as running:
        yield running


@pytest.mark.parametrize("path", [PAGE, PAGE.removesuffix("index.html"), DATA])
def test_a_server_stops_showing_a_list_on_its_day_by_its_own_clock(server: Server, path: str):
    shown, over = server.get(f"/{path}"), server.get(f"/{path.replace('xi/', 'he/', 1)}")

    assert (shown.status, shown.headers["cache-control"]) == (200, "no-store")
    assert over.status == 410
    assert "田某甲" not in over.body.decode()


def test_a_page_that_shows_nobody_stays(server: Server):
    assert server.get("/he/subsidy/2026Q2/").status == 200


def test_a_day_in_china_begins_at_four_in_the_afternoon_in_greenwich():
    assert names_of_day(date(2027, 1, 1)) == ("01-Jan-2027", "31-Dec-2026-16")
