"""Renders a page without the cached page frames, as the reference for the renderer."""

from __future__ import annotations

from generator.core.values.site import Page, Site
from generator.render.mkdocs.mkdocs_config import short_name, with_names
from generator.render.mkdocs.page_renderer import PageRenderer, feed_addresses, main_language_url
from generator.render.mkdocs.site_menu import Menu, feeds_of, frame_key
from generator.render.mkdocs.theme_template import base_of, context_of, home_of


def render_uncached(renderer: PageRenderer, site: Site, page: Page) -> str:
    """Return what ``renderer.render`` must return, by running the whole template for the page."""
    key = frame_key(page, site, addresses=Menu.of(site).addresses(), heading=site.name)
    languages = renderer._language_variables(
        site.edition, site.editions, main_language_url(page, site.edition)
    )
    return renderer._template.render(
        context_of(
            page,
            section=None if key.section is None else page.section,
            nav=site.nav,
            base=base_of(page.url, renderer._site_url),
            home_url=home_of(page, site, renderer._site_url),
            address=renderer._site_url + page.url if renderer._site_url and site.is_public else None,
            feeds=feeds_of(page, site, feed_addresses(site)),
            config=with_names(
                renderer.config,
                site.name,
                name=short_name(site),
                home=site.url,
                more={"is_public": site.is_public, "has_bill": key.has_bill, **languages},
            ),
        )
    )
