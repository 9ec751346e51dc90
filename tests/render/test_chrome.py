"""Chromes: what is filled into every page of the sample county is what Material's templates print whole."""

from __future__ import annotations

import re

import pytest

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import Page, Site
from generator.render.data.village_data import VillageData
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from tests.support.pages.summaries import summary_of
from tests.support.pages.uncached import render_uncached
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

# With a dozen items in its menu; the sample's fullest village has over sixty.
USUAL, FULLEST = "shiqiao", "qingshi"
# Bytes of a page around its own content and description, before it is compressed.
MOST = {USUAL: 6_800, FULLEST: 10_400}


@pytest.fixture(scope="module")
def all_sites(config: CountyConfig, books: dict[str, VillageData], sites: dict[str, Site]) -> dict[str, Site]:
    summaries = [summary_of(books[slug]) for slug in MOST]
    portal = portal_site(config, (), summaries, Renderer(ROOT / "site_config" / "theme"))
    return {"": portal} | {slug: sites[slug] for slug in MOST}


@pytest.fixture(scope="module")
def shell(config: CountyConfig) -> PageRenderer:
    return PageRenderer(ROOT, config.settings)


def kinds(site: Site) -> list[Page]:
    """Return the first page of each section of a site, and of each depth in it."""
    pages_by_kind = {
        (page.section, page.url.count("/"), page.is_passing): page for page in reversed(site.pages)
    }
    return list(pages_by_kind.values())


@pytest.mark.soak
@pytest.mark.parametrize("slug", ["", *MOST])
def test_every_kind_of_page_is_filled_as_material_prints_it_whole(
    all_sites: dict[str, Site], shell: PageRenderer, slug: str
):
    site = all_sites[slug]
    for page in kinds(site):
        assert shell.render(site, page) == render_uncached(shell, site, page), page.url


@pytest.mark.parametrize("slug", MOST)
def test_the_frame_around_a_page_is_small(sites: dict[str, Site], shell: PageRenderer, slug: str):
    for page in sites[slug].pages:
        html = shell.render(sites[slug], page)
        own_text = page.content + page.description * html.count('description" content=')
        assert len(html.encode()) - len(own_text.encode()) < MOST[slug], page.url
        assert re.search(r"^[ \t]", html.replace(page.content, ""), re.MULTILINE) is None, page.url
