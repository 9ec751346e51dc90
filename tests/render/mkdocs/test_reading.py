"""What the shell tells browsers and other programs of a page: its feeds, its summary, who may keep it."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from generator.core.values.site import File, Site
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.pages.uncached import render_uncached

_FEED = re.compile(r'<link rel="alternate" type="application/atom\+xml" title="([^"]*)" href="([^"]*)">')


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


def test_a_page_with_persons_tells_other_programs_nothing(shell: PageRenderer, village: Site):
    html = shell.render(village, replace(village.pages[3], is_passing=True))

    assert "og:" not in html
    assert '<meta name="robots" content="noindex' in html
