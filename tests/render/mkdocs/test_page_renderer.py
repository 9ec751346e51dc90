"""The shell: what surrounds a page, and that the quick way gives the same as the long one."""

from __future__ import annotations

import re
from dataclasses import replace
from html import unescape
from pathlib import Path

import pytest

from generator.core.config.settings import Settings
from generator.core.values.finding import SetupError
from generator.core.values.site import NavEntry, Page, Site
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.portal.dictionary_pages import DICTIONARY, READING
from tests.support.pages.handmade import NASTY, village_named
from tests.support.pages.reading import links_in, words_in
from tests.support.pages.uncached import render_uncached


@pytest.mark.parametrize("site_url", ["", "https://cunwu.example.cn/gongkai/"])
def test_the_filled_chrome_equals_material_s_own_rendering(
    root: Path, settings: Settings, village: Site, portal: Site, site_url: str
):
    page_renderer = PageRenderer(root, replace(settings, site_url=site_url))
    sites = [village, portal, village_named("白水村", "baishui/"), village]

    for site in sites:
        for page in site.pages:
            assert page_renderer.render(site, page) == render_uncached(page_renderer, site, page), page.url


def test_a_title_never_becomes_markup_or_template_code(shell: PageRenderer, village: Site):
    page = next(page for page in village.pages if page.title == NASTY)

    html = shell.render(village, page)

    assert unescape(re.search("<title>(.*?)</title>", html)[1]) == f"{NASTY} - 青石村 · 村务公开"
    assert unescape(re.search('<meta name="description" content="(.*?)">', html)[1]) == NASTY
    assert "alert(1)</script>" not in html


def test_names_in_the_menu_are_escaped(shell: PageRenderer):
    page = Page("a/x/", "一", "", "", "a/x/")
    nav = (NavEntry(NASTY, "a/x/", (NavEntry(NASTY, "a/y/"),)),)

    html = shell.render(Site(NASTY, "a/", nav, (page,)), page)

    assert "alert(1)</script>" not in html
    assert html.count("&lt;b&gt;") >= 4


def test_a_mark_of_the_chrome_within_a_page_is_left_alone(shell: PageRenderer, village: Site):
    mark = "\ufdd0content\ufdd1"
    page = replace(village.pages[3], title=mark, content=f"<p>{mark}</p>")

    html = shell.render(village, page)

    assert f"<p>{mark}</p>" in html
    assert f"<title>{mark} - " in html


def _print_all(page_renderer: PageRenderer, site: Site) -> list[str]:
    return [page_renderer.render(site, page) for page in site.pages]


@pytest.mark.parametrize("category", ["finance", "welfare", "election", "rules", "assets"])
def test_the_tabs_are_those_of_the_whole_menu(shell: PageRenderer, village: Site, category: str):
    item = NavEntry("水井", "qingshi/wells/")
    entry = NavEntry("一类", f"qingshi/topics/{category}/", (item,))
    pages = tuple(Page(link.url, link.title, "", "", link.url) for link in (entry, item))
    site = village._replace(nav=(village.nav[0], entry, NavEntry("搜索", "qingshi/search/")), pages=pages)

    assert _print_all(shell, site) == [render_uncached(shell, site, page) for page in pages]


def test_only_the_frames_of_recent_menus_are_kept(
    root: Path, settings: Settings, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr("generator.render.mkdocs.page_frames._MAX_MENUS", 3)
    page_renderer = PageRenderer(root, settings)
    page = Page("w/", "", "", "")

    for number in range(5):
        page_renderer.render(Site("村", "w/", (NavEntry(f"{number}", "w/"),), (page,)), page)

    assert len(page_renderer._frames._frames) == 3


def test_the_current_entry_is_marked_and_its_category_stands_open(shell: PageRenderer, village: Site):
    html = shell.render(village, village.pages[3])

    assert re.findall(r'href="\S*?(\w+/)" aria-current="true"', html) == ["finance/"]
    assert html.count("<details open>") == 1
    assert 'aria-current="page"' in shell.render(village, village.pages[2])
    assert "<details open>" not in shell.render(village, village.pages[5])


@pytest.mark.parametrize(
    ("number", "name", "address"), [(3, "青石村", "http://site/qingshi/"), (0, "云溪县", "http://site/")]
)
def test_the_link_back_leads_to_the_village_and_from_there_to_the_county(
    shell: PageRenderer, village: Site, number: int, name: str, address: str
):
    page = village.pages[number]

    (link,) = re.findall('<a class="cw-back.*?</a>', shell.render(village, page))

    assert words_in(f"<nav>{link}</nav>", "nav") == [name]
    assert links_in(f"<nav>{link}</nav>", page.url, "nav")[0] == address


def test_links_are_relative_and_nothing_comes_from_elsewhere(
    shell: PageRenderer, village: Site, portal: Site
):
    for site in (village, portal):
        for page in site.pages:
            html = shell.render(site, page)
            targets = re.findall(r'(?:href|src)="([^"]*)"', html.replace(page.content, ""))
            assert not [target for target in targets if re.match("/|[a-z]+:", target)]
            assert "<script>" not in html.replace(page.content, "")
            assert "fonts.g" not in html
            assert "bundle" not in html


def test_a_root_without_mkdocs_yml_is_a_broken_set_up(tmp_path: Path, settings: Settings):
    with pytest.raises(SetupError, match=r"mkdocs\.yml"):
        PageRenderer(tmp_path, settings)


def test_the_keyboard_reaches_the_tabs_before_the_controls_to_their_right(shell: PageRenderer, village: Site):
    html = shell.render(village, village.pages[3])

    assert re.findall(r'class="(cw-back|cw-tabs|cw-tools)\b', html) == ["cw-back", "cw-tabs", "cw-tools"]


def test_every_page_s_footer_leads_to_the_villagers_chapter_and_the_dictionary(
    shell: PageRenderer, village: Site
):
    page = village.pages[3]
    links = links_in(shell.render(village, page), page.url, "footer")

    assert {f"http://site/{READING}", f"http://site/{DICTIONARY}"} <= set(links)
