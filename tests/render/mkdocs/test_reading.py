"""What the shell tells browsers and other programs of a page: its feeds, its summary, who may keep it."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from html import unescape
from pathlib import Path

import pytest

from generator.core.config.settings import Settings
from generator.core.values.site import File, Page, Site
from generator.render.mkdocs.assets import public_files, theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.pages.handmade import NASTY
from tests.support.pages.uncached import render_uncached

_FEED = re.compile(r'<link rel="alternate" type="application/atom\+xml" title="([^"]*)" href="([^"]*)">')
_META = re.compile(r'<meta property="(og:\w+)" content="([^"]*)">')


@pytest.fixture
def fed(village: Site) -> Site:
    """Return a village with a feed of its own and one of an item."""
    feeds = [File("qingshi/feed.xml", b""), File("qingshi/finance/feed.xml", b"")]
    return village._replace(files=(*village.files, *feeds))


def test_a_page_names_the_feed_of_its_village_and_that_of_its_item(shell: PageRenderer, fed: Site):
    feeds = {page.url: _FEED.findall(shell.render(fed, page)) for page in fed.pages}

    assert feeds["qingshi/"] == [("青石村 · 村务公开", "./feed.xml")]
    assert feeds["qingshi/finance/2026-03/"] == [
        ("青石村 · 村务公开", "../../feed.xml"),
        ("只看这一项", "../../finance/feed.xml"),
    ]
    assert feeds["qingshi/rules/"] == [("青石村 · 村务公开", "../feed.xml")]


def test_the_quick_way_gives_the_same_as_the_long_one_with_feeds(shell: PageRenderer, fed: Site):
    for page in fed.pages:
        assert shell.render(fed, page) == render_uncached(shell, fed, page), page.url


def test_a_site_without_feeds_is_kept_by_no_browser(shell: PageRenderer, fed: Site, village: Site):
    assert 'data-worker="../sw.js"' in shell.render(fed, fed.pages[0])
    assert "data-worker" not in shell.render(village, village.pages[0])


def test_a_page_tells_other_programs_its_title_and_what_it_says(
    root: Path, settings: Settings, village: Site
):
    page_renderer = PageRenderer(root, replace(settings, site_url="https://cunwu.example.cn/gongkai"))
    page = village.pages[3]
    meta = dict(_META.findall(page_renderer.render(village, page)))

    assert unescape(meta["og:title"]) == unescape(meta["og:description"]) == NASTY
    assert meta["og:url"] == "https://cunwu.example.cn/gongkai/qingshi/finance/2026-03/"
    assert meta["og:image"] == "https://cunwu.example.cn/gongkai/assets/share.png"


def test_a_page_with_persons_tells_other_programs_nothing(shell: PageRenderer, village: Site):
    html = shell.render(village, replace(village.pages[3], is_passing=True))

    assert "og:" not in html
    assert '<meta name="robots" content="noindex' in html


def test_only_a_search_page_asks_for_search(
    root: Path, settings: Settings, shell: PageRenderer, village: Site
):
    page = Page("qingshi/search/", "搜索", "", "<h1>搜索</h1>", "qingshi/search/")
    nav = (*village.nav, village.nav[0]._replace(title="搜索", url="qingshi/search/"))
    html = shell.render(village._replace(nav=nav), page)
    names = {file.path for file in public_files(shell, theme_files(root, settings))}

    scripts = re.findall(r'="\.\./\.\./(assets/(?:search|traditional|question|ranking|cards)\.[^"]+)"', html)
    assert len(scripts) == 5
    assert set(scripts) <= names
    assert "assets/search." not in shell.render(village, village.pages[0])


def test_the_service_worker_lists_the_assets_needed_for_reading(
    root: Path, settings: Settings, shell: PageRenderer
):
    assets = theme_files(root, settings)
    keeper = next(file for file in public_files(shell, assets) if file.path == "sw.js").content.decode()
    known = re.match(r"self\.cunwuAssets = (\[.*?\]);\n", keeper)

    assert known is not None
    assert json.loads(known[1]) == [
        file.path for file in assets if not re.match(r"assets/(qr|picture|share)\.", file.path)
    ]
