"""A county extends base.html as Material's manual describes, and pages keep what they must have."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.admin.county.template_files import template_text
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.settings import Settings
from generator.core.values.site import Page
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.counties import written
from tests.support.pages.handmade import NASTY, village_named

FILING_NUMBER = "某ICP备 00000000 号"


def list_page(root: Path, settings: Settings, blocks: dict[str, str], options: str = "") -> str:
    filled = "".join(f"{{% block {name} %}}{text}{{% endblock %}}\n" for name, text in blocks.items())
    written(root, "site_config/theme/main.html", '{% extends "base.html" %}\n' + filled)
    written(root, "mkdocs.yml", template_text("mkdocs.yml") + options)
    renderer = PageRenderer(root, replace(settings, filing_numbers=(FILING_NUMBER,)))
    page = Page("xi/list/", NASTY, NASTY, "<h1>List</h1>", is_passing=True)
    return renderer.render(village_named("溪口村", "xi/"), page)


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
