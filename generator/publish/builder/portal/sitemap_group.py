"""Plans the portal's sitemap and the index of all sitemaps, once the portal's other files are known."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from generator.core.config.county_config import CountyConfig
from generator.core.system.packed_text import digest_of
from generator.core.values.site import page_path
from generator.publish.builder.portal.page_groups import PageGroup
from generator.publish.builder.portal.portal_context import PortalContext
from generator.publish.serving_rules import languages_below
from generator.render.feeds.sitemaps import SITEMAP, portal_sitemap, sitemap_index
from generator.render.moved_pages import is_moved_page
from generator.render.portal.help_pages import OFFLINE
from generator.render.portal.lost_pages import TRANSLATED_404

_INDEX = page_path("")


def sitemap_group(
    config: CountyConfig, context: PortalContext, slugs: Sequence[str], portal_paths: Sequence[str]
) -> PageGroup:
    """Return the two files, for the villages ``slugs`` and the portal's files at ``portal_paths``.

    The group is empty without a ``site_url``, and if the county publishes a sitemap.xml of its own.
    """
    site_url = config.settings.site_url
    if not site_url or SITEMAP in portal_paths:
        # Calling ``tuple`` gives no files.
        return PageGroup(SITEMAP, "none", tuple)
    files = (
        portal_sitemap(site_url, _page_urls(config, portal_paths)),
        sitemap_index(site_url, _village_sitemaps(config, context, slugs)),
    )
    key = digest_of(*(file.content for file in files))
    return PageGroup(SITEMAP, key, lambda: [(file.path, partial(bytes, file.content)) for file in files])


def _page_urls(config: CountyConfig, paths: Sequence[str]) -> Iterator[str]:
    """Yield the addresses of the pages among ``paths``, except redirects and the pages for errors."""
    for_errors = {prefix + url for prefix in _prefixes(config) for url in (TRANSLATED_404, OFFLINE)}
    for path in paths:
        url = path.removesuffix(_INDEX)
        if path.rpartition("/")[2] == _INDEX and url not in for_errors and not is_moved_page(config, url):
            yield url


def _village_sitemaps(config: CountyConfig, context: PortalContext, slugs: Sequence[str]) -> Iterator[str]:
    for prefix in _prefixes(config):
        for slug in slugs:
            path = f"{prefix}{slug}/{SITEMAP}"
            # A village that was not built keeps its earlier files, among which there may be no sitemap.
            if slug not in context.unbuilt or (context.site / path).is_file():
                yield path


def _prefixes(config: CountyConfig) -> list[str]:
    """Return what precedes a page's address in each language."""
    return ["", *(f"{folder}/" for folder in languages_below(config))]
