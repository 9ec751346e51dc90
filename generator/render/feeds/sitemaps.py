"""Lists the site's pages for search engines, in the format of sitemaps.org.

The sitemap at the root is an index. Each village has its own sitemap in each language, because a sitemap may
list only addresses below its own folder, and so that a changed village rewrites no file of another.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from html import escape
from urllib.parse import quote

from generator.core.values.site import File, Page
from generator.render.data.village_data import VillageData

SITEMAP = "sitemap.xml"
PORTAL_SITEMAP = "sitemap-county.xml"
_NAMESPACE = "http://www.sitemaps.org/schemas/sitemap/0.9"


def village_sitemap(village_data: VillageData, pages: Sequence[Page]) -> tuple[File, ...]:
    """Return the sitemap of a village's ``pages`` in one language; nothing without a ``site_url``.

    The folders of lists of people are left out whether or not a list is on display. The sitemap therefore
    stays right when a list is removed from a release without a build.
    """
    config = village_data.config
    if not config.settings.site_url:
        return ()
    lists = tuple(village_data.item_url(item.name) for item in config.catalogue.private_items())
    listed = [page for page in pages if not (page.is_copy or page.url.startswith(lists))]
    urls = [village_data.prefix + page.url for page in listed]
    return (File(village_data.url + SITEMAP, _xml("urlset", "url", config.settings.site_url, urls)),)


def portal_sitemap(site_url: str, urls: Iterable[str]) -> File:
    """Return the sitemap of the county's pages at ``urls``."""
    return File(PORTAL_SITEMAP, _xml("urlset", "url", site_url, urls))


def sitemap_index(site_url: str, village_paths: Iterable[str]) -> File:
    """Return the index of the portal's sitemap and the villages' sitemaps."""
    return File(SITEMAP, _xml("sitemapindex", "sitemap", site_url, (PORTAL_SITEMAP, *village_paths)))


def _xml(root: str, element: str, site_url: str, paths: Iterable[str]) -> bytes:
    base = escape(site_url.rstrip("/"))
    lines = [
        '<?xml version="1.0" encoding="UTF-8"?>',
        f'<{root} xmlns="{_NAMESPACE}">',
        *(f"<{element}><loc>{base}/{quote(path)}</loc></{element}>" for path in sorted(set(paths))),
        f"</{root}>\n",
    ]
    return "\n".join(lines).encode()
