"""A county extends base.html as Material's manual describes, and pages keep what they must have."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.admin.county.template_files import template_text
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.settings import Settings
from generator.core.values.site import Page
from generator.render.mkdocs.assets import theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.counties import written
from tests.support.pages.handmade import NASTY, village_named

FILING_NUMBER = "某ICP备 00000000 号"
ESSENTIALS = ("noindex", '<script src="../../assets/cunwu.', 'class="cw-demo"', FILING_NUMBER)
BLOCKS = (
    *("site_meta", "htmltitle", "styles", "libs", "fonts", "analytics", "extrahead", "announce"),
    *("header", "hero", "tabs", "site_nav", "content", "footer", "config", "scripts"),
)


def list_page(root: Path, settings: Settings, blocks: dict[str, str], options: str = "") -> str:
    filled = "".join(f"{{% block {name} %}}{text}{{% endblock %}}\n" for name, text in blocks.items())
    written(root, "site_config/theme/main.html", '{% extends "base.html" %}\n' + filled)
    written(root, "mkdocs.yml", template_text("mkdocs.yml") + options)
    renderer = PageRenderer(root, replace(settings, filing_numbers=(FILING_NUMBER,)))
    page = Page("xi/list/", NASTY, NASTY, "<h1>List</h1>", is_passing=True)
    return renderer.render(village_named("溪口村", "xi/"), page)


@pytest.mark.parametrize("inherited", ["", "{{ super() }}"])
def test_every_block_can_be_filled_and_the_essentials_stay(
    tmp_path: Path, settings: Settings, inherited: str
):
    html = list_page(
        tmp_path, settings, {name: f"[{name}]{inherited}{{{{ page.title }}}}" for name in BLOCKS}
    )

    assert [name for name in BLOCKS if f"[{name}]" not in html] == []
    assert [html.count(text) for text in ESSENTIALS] == [1] * len(ESSENTIALS)
    assert "<script>alert" not in html


def test_a_template_that_has_the_essentials_does_not_get_them_twice(tmp_path: Path, settings: Settings):
    blocks = {
        "libs": '{% for one in config.extra_javascript %}<script src="{{ one | url }}"></script>{% endfor %}',
        "hero": '<aside class="cw-demo">Demo</aside>',
        "footer": "{{ config.extra.filing_numbers | join }}",
    }

    html = list_page(tmp_path, settings, blocks)

    assert [html.count(text) for text in ESSENTIALS] == [1] * len(ESSENTIALS)


def test_the_usual_variables_of_mkdocs_work(tmp_path: Path, settings: Settings):
    text = "[{{ page.url }} {{ page.is_homepage }} {{ nav.homepage.url | url }} {{ base_url }}/a]"

    assert "[xi/list/ False ../ ../../a]" in list_page(tmp_path, settings, {"announce": text})


def test_a_script_beside_the_template_is_published(tmp_path: Path, settings: Settings):
    written(tmp_path, "site_config/theme/extra.js", "")
    list_page(tmp_path, settings, {"scripts": """<script src="{{ 'extra.js' | url }}"></script>"""})

    assert "extra.js" in [file.path for file in theme_files(tmp_path, settings)]


def test_requests_to_other_sites_are_left_out_with_a_warning(tmp_path: Path, settings: Settings):
    blocks = {
        "extrahead": '<link rel="preconnect" href="//cdn.invalid">',
        "scripts": """<script src="{{ 'https://cdn.invalid/a.js' | url }}"></script>""",
        "announce": '<a href="https://county.invalid/">County</a>',
    }

    html = list_page(tmp_path, settings, blocks)

    assert "cdn.invalid" not in html
    assert blocks["announce"] in html
    assert "default-src 'self'" in html
    first, second = MkDocsFile(tmp_path).warnings
    assert "main.html 第 2 行" in first
    assert "main.html 第 3 行" in second


@pytest.mark.parametrize(
    ("address", "is_linked"), [("https://git.invalid/a/b", True), ("https://me:token@git.invalid/a/b", False)]
)
def test_a_repository_is_linked_unless_its_address_has_a_password(
    tmp_path: Path, settings: Settings, address: str, is_linked: bool
):
    assert (address in list_page(tmp_path, settings, {}, f"repo_url: {address}\n")) == is_linked


@pytest.mark.parametrize(("name", "count"), [("村务公开", 0), ("Demo", 0), ("Another", 1)])
def test_a_changed_site_name_points_to_the_county_settings(tmp_path: Path, name: str, count: int):
    written(tmp_path, "site_config/county.yaml", "title: Demo\n")
    written(tmp_path, "mkdocs.yml", f"site_name: {name}\n")

    assert ["county.yaml" in warning for warning in MkDocsFile(tmp_path).warnings] == [True] * count
