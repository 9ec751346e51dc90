"""Turns a checked village into pages, files and a menu.

A "set" of downloads is all of them in one language; see ``download_sets``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import NamedTuple

from generator.core.language import _
from generator.core.language.languages import SOURCE, Language
from generator.core.values.resource import Resource, without_lists
from generator.core.values.site import File, NavEntry, Page, Site
from generator.render.data.community_terms import own_terms
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import (
    ResourceFiles,
    package_file,
    publish_resource,
    stand_in_table,
    word_files,
)
from generator.render.downloads.data_zip import zipped_package
from generator.render.downloads.download_sets import DownloadSet, download_sets, linked_downloads
from generator.render.feeds.atom_feeds import feed_files, feed_urls
from generator.render.feeds.sitemaps import village_sitemap
from generator.render.guides.whom_to_ask import whom_to_ask_url, whom_to_ask_view
from generator.render.localised_sites import build_per_language
from generator.render.parts.links import ListLink
from generator.render.renderer import Renderer
from generator.render.search.answer_index import answers_file
from generator.render.search.village_search import (
    index_files,
    search_entry,
    search_page,
    titles_file,
)
from generator.render.village.calendar_page import (
    calendar_file,
    calendar_page,
    calendar_url,
    dates_file,
)
from generator.render.village.correction_feeds import correction_feed
from generator.render.village.correction_log import corrections_page
from generator.render.village.correction_pages import (
    corrections_entry,
    replaced_file,
)
from generator.render.village.entitlement.entitlement_page import entitlement_page
from generator.render.village.home_page import home_page, site_name
from generator.render.village.households.households_page import own_figures_file
from generator.render.village.item_page import category_pages, item_pages
from generator.render.village.kinds.kind_page import kind_pages
from generator.render.village.period.period_page import (
    former_period_pages,
    period_page,
    whole_period_pages,
)
from generator.render.village.schemes.scheme_page import scheme_pages
from generator.render.village.thing_page import thing_pages, thing_pictures
from generator.render.village.year.year_page import year_entry, year_pages


class _Downloads(NamedTuple):
    """A village's files for download in one language. ``published`` is keyed by path.

    ``stand_in`` is the table that keeps the package valid while the village has none of its own.
    """

    published: Mapping[str, ResourceFiles]
    package: File
    zipped: File
    stand_in: ResourceFiles | None

    @property
    def files(self) -> list[File]:
        records = self.published.values()
        files = [file for record in records for file in record.files]
        files += [record.copy for record in records if record.copy is not None]
        if self.stand_in is not None:
            files += self.stand_in.files
        return [*files, self.package, self.zipped]


class _AllDownloads(NamedTuple):
    """A village's downloads in each set, and by path the digest by which browsers notice a change."""

    by_set: Mapping[DownloadSet, _Downloads]
    digests: Mapping[str, str]


def _all_downloads(village_data: VillageData) -> _AllDownloads:
    """Return each set of a village's downloads, with its titles in the set's language."""
    downloads = {}
    for download_set in download_sets(village_data.config):
        with download_set.worded(village_data.config):
            downloads[download_set] = _downloads(village_data, download_set)
    published = downloads[download_sets(village_data.config)[0]].published
    digests = {}
    for resource in village_data.checked_village.package.resources:
        files = published[resource.path]
        if files.is_english:
            # A change of the site's language must not look like a change of every record.
            files = publish_resource(village_data, resource, DownloadSet(SOURCE))
        digests[resource.path] = files.digest
    return _AllDownloads(downloads, digests)


def _downloads(village_data: VillageData, download_set: DownloadSet) -> _Downloads:
    resources = village_data.checked_village.package.resources
    published = {
        resource.path: publish_resource(village_data, resource, download_set) for resource in resources
    }
    listed = list(published.values())
    public = [published[resource.path] for resource in without_lists(resources)]
    stand_in = stand_in_table(village_data, public)
    if stand_in is not None:
        listed.append(stand_in)
        public.append(stand_in)
    package = package_file(village_data, listed, download_set)
    return _Downloads(published, package, zipped_package(village_data, public, download_set), stand_in)


def village_site(village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()) -> Site:
    """Return the whole site of one village; ``villages`` are listed on a township office's home page."""
    return _main_site(village_data, renderer, villages, _all_downloads(village_data))


def _main_site(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...], downloads: _AllDownloads
) -> Site:
    with own_terms(village_data):
        pages = _pages(village_data, renderer, villages, downloads)
        nav = _nav(village_data)
        pictures = tuple(thing_pictures(village_data))
        index = (
            *index_files(village_data, pages),
            answers_file(village_data),
            titles_file(village_data, downloads.digests),
        )
    # A list's commitment belongs to every set.
    files = {file.path: file for each_set in downloads.by_set.values() for file in each_set.files}
    return Site(
        site_name(village_data),
        village_data.url,
        nav,
        pages,
        (
            *files.values(),
            *word_files(village_data),
            calendar_file(village_data),
            dates_file(village_data),
            *index,
            *pictures,
            *feed_files(village_data, pages),
            *correction_feed(village_data),
            *village_sitemap(village_data, pages),
            *replaced_file(village_data),
            *own_figures_file(village_data),
        ),
    )


def record_site(village_data: VillageData, renderer: Renderer, resource: Resource) -> Site:
    """Return a site with one record's page, which prints as it does in the whole site; feeds are empty."""
    published = publish_resource(village_data, resource)
    with own_terms(village_data):
        page = period_page(village_data, renderer, resource, published)
    return _site_with_page(village_data, page)


def home_site(village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...]) -> Site:
    """Return a site with the home page alone, which prints as it does in the whole site; feeds are empty."""
    download_set = linked_downloads(village_data.config)
    with download_set.worded(village_data.config):
        downloads = _downloads(replace(village_data, prefix=""), download_set)
    with own_terms(village_data):
        page = _home_page(village_data, renderer, villages, downloads)
    return _site_with_page(village_data, page)


def _site_with_page(village_data: VillageData, page: Page) -> Site:
    with own_terms(village_data):
        nav = _nav(village_data)
    # Only the site in the main language has feeds.
    feeds = () if village_data.prefix else tuple(File(url, b"") for url in feed_urls(village_data))
    return Site(site_name(village_data), village_data.url, nav, (page,), feeds)


def in_each_language(
    village_data: VillageData, renderer: Renderer, make: Callable[[VillageData, Renderer], Site]
) -> tuple[tuple[Language | None, Site], ...]:
    """Return the site that ``make`` gives in each language of the county, the main one first."""

    def make_below(prefix: str) -> Site:
        if not prefix:
            return make(village_data, renderer)
        translated_data = replace(village_data, prefix=prefix)
        site = make(translated_data, renderer.below(prefix))
        translated_data.forget()
        return site

    return build_per_language(village_data.config.languages, make_below)


def village_sites(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()
) -> tuple[tuple[Language | None, Site], ...]:
    """Return the site of one village in each language of the county, the main one with the files first."""
    downloads = _all_downloads(village_data)

    def make(own_data: VillageData, own_renderer: Renderer) -> Site:
        make_site = _translated_site if own_data.prefix else _main_site
        return make_site(own_data, own_renderer, villages, downloads)

    return in_each_language(village_data, renderer, make)


def _translated_site(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...], downloads: _AllDownloads
) -> Site:
    """Return the site in a further language, which has only the files that differ by language."""
    pages = _pages(village_data, renderer, villages, downloads)
    files = (
        titles_file(village_data, downloads.digests),
        answers_file(village_data),
        *index_files(village_data, pages),
        *village_sitemap(village_data, pages),
    )
    return Site(site_name(village_data), village_data.url, _nav(village_data), pages, files)


def _pages(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...], downloads: _AllDownloads
) -> tuple[Page, ...]:
    resources = village_data.checked_village.package.resources
    linked = downloads.by_set[linked_downloads(village_data.config)]
    published = linked.published
    pages = (
        _home_page(village_data, renderer, villages, linked),
        calendar_page(village_data, renderer),
        entitlement_page(village_data, renderer),
        whom_to_ask_page(village_data, renderer),
        *category_pages(village_data, renderer),
        *item_pages(village_data, renderer),
        *(period_page(village_data, renderer, resource, published[resource.path]) for resource in resources),
        *whole_period_pages(village_data, renderer, published),
        *thing_pages(village_data, renderer),
        *year_pages(village_data, renderer),
        *kind_pages(village_data, renderer),
        *scheme_pages(village_data, renderer),
        *corrections_page(village_data, renderer),
        search_page(village_data, renderer),
    )
    return (*pages, *former_period_pages(village_data, renderer, published, pages))


def _home_page(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...], downloads: _Downloads
) -> Page:
    zipped = None if downloads.stand_in else downloads.zipped
    return home_page(village_data, renderer, package=downloads.package, zipped=zipped, villages=villages)


def _nav(village_data: VillageData) -> tuple[NavEntry, ...]:
    entries = [NavEntry(_("Home"), village_data.url), *year_entry(village_data)]
    items = village_data.shown_items()
    for category in dict.fromkeys(item.category for item in items):
        children = tuple(
            NavEntry(item.shown_title, village_data.item_url(item.name))
            for item in items
            if item.category == category
        )
        entries.append(
            NavEntry(village_data.category_title(category), village_data.category_url(category), children)
        )
    entries.append(NavEntry(_("Disclosure calendar"), calendar_url(village_data)))
    entries.extend(corrections_entry(village_data))
    entries.append(search_entry(village_data.url))
    return tuple(entries)


def whom_to_ask_page(village_data: VillageData, renderer: Renderer) -> Page:
    """Return a village's "whom to ask" page."""
    url = whom_to_ask_url(village_data)
    content = renderer.content("whom_to_ask.html.j2", url, view=whom_to_ask_view(village_data))
    description = _(
        "How to ask a question, whether you can ask anonymously, "
        "when to expect an answer and who to appeal to"
    )
    return Page(url, _("Who to ask"), description, content)
