"""Chromes: what is filled into every page of the sample county is what Material's templates print whole."""

from __future__ import annotations

import re

import pytest

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import Site
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

# With a dozen items in its menu; the sample's fullest village has over sixty.
USUAL, FULLEST = "shiqiao", "qingshi"
# Bytes of a page around its own content and description, before it is compressed.
MOST = {USUAL: 6_800, FULLEST: 10_400}


@pytest.fixture(scope="module")
def shell(config: CountyConfig) -> PageRenderer:
    return PageRenderer(ROOT, config.settings)


@pytest.mark.parametrize("slug", MOST)
def test_the_frame_around_a_page_is_small(sites: dict[str, Site], shell: PageRenderer, slug: str):
    for page in sites[slug].pages:
        html = shell.render(sites[slug], page)
        own_text = page.content + page.description * html.count('description" content=')
        assert len(html.encode()) - len(own_text.encode()) < MOST[slug], page.url
        assert re.search(r"^[ \t]", html.replace(page.content, ""), re.MULTILINE) is None, page.url
