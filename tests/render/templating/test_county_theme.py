"""A published template that fails is replaced by the built-in one; any other is an error."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME as LOG
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.theme_folder import content_of
from generator.render.mkdocs.theme_template import sample_site
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.own_assets import PACKAGE_THEME
from tests.support.counties import written
from tests.support.git.plain_repository import Repository
from tests.support.git.released_counties import unpack_county
from tests.support.pages.drawing import SmallCounty, ledger, page_at

THEME = "site_config/theme"
ITEM = f"{THEME}/items/finance.html.j2"
LEDGER = ledger("1,期初,村委会,银行,期初,,,1000.00", "6,购纸,村委会,银行,办公费,,30.00,970.00")
PAGE = "finance/2026-09/"


def publish(root: Path, files: dict[str, str]) -> Repository:
    """Commit ``files`` together with a change of the log."""
    repository = Repository(root)
    for name, text in {**files, LOG: "\n"}.items():
        repository.write(name, text)
    repository.commit("2026-10-01")
    return repository


@pytest.mark.parametrize(
    "files",
    [{ITEM: "{% if %}"}, {f"{THEME}/_frame.html.j2": "{% macro head() %}{% endmacro %}"}],
    ids=["syntax", "macro with other arguments"],
)
def test_the_built_in_template_replaces_a_published_one_that_fails(county: SmallCounty, caplog, files):
    county.put("finance/2026-09.csv", LEDGER)
    built_in = page_at(county.site(), PAGE).content
    publish(county.root, files)

    content = page_at(county.site(), PAGE).content

    assert content.partition('<details class="proof"')[0] == built_in.partition('<details class="proof"')[0]
    assert [next(iter(files)) in message for message in caplog.messages] == [True]


def test_the_built_in_frame_replaces_a_published_one_that_fails(county: SmallCounty):
    settings = load_config(county.root).settings
    site = sample_site(settings)
    publish(county.root, {f"{THEME}/partials/footer.html": '{% include "partials/gone.html" %}Ours'})

    html = PageRenderer(county.root, settings).render(site, site.pages[0])

    assert "Ours" not in html
    assert "</html>" in html


def test_an_unedited_copy_of_an_earlier_release_s_template_is_not_used(tmp_path: Path):
    root = unpack_county("1522c920f", tmp_path).root

    theme = CountyTheme(root / THEME)

    assert "layouts/ledger.html.j2" in theme.copies
    assert theme.used == {"items/water.html.j2", "main.html"}


@pytest.mark.parametrize("name", ["assets/cunwu.css", "assets/cunwu.js", "styles/tokens.css"])
@pytest.mark.parametrize(("edit", "is_built_in"), [("", True), ("/* Ours */", False)])
def test_only_an_edited_copy_replaces_a_style_sheet_or_script(
    county: SmallCounty, name: str, edit: str, is_built_in: bool
):
    settings = load_config(county.root).settings
    built_in = content_of(PageRenderer(county.root, settings).config.theme, name)
    written(county.root, f"{THEME}/{name}", (PACKAGE_THEME / name).read_text("utf-8") + edit)

    published = content_of(PageRenderer(county.root, settings).config.theme, name)

    assert (published == built_in) is is_built_in
