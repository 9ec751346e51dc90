"""Plans the county's portal: the pages that do not belong to any one village.

A plan is a ``Site`` without pages, and a list of page groups. Each group states its inputs, and is rendered
again only when they change. These arguments recur:

- ``summaries`` describe all villages and offices, in order of folder.
- ``titles`` takes a village's slug, and returns the titles of its pages (see ``titles_file``).
- ``readings`` hold the page "How to read this site" by language. Each is rendered when it is looked up.
- ``remember`` caches a function's result for some villages until their summaries change.
- ``unbuilt`` are the villages that failed or were withheld in this build.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import Any

from generator.core.config.county_config import CountyConfig
from generator.core.language.languages import SOURCE, Language
from generator.core.language.translate import current_language
from generator.core.values.site import File, Page, Site
from generator.core.values.village import Township, Village
from generator.render.cached_parts import (
    CachedPageGroup,
    LazyPage,
    Remember,
    by_township,
    made_of,
    without_cache,
)
from generator.render.downloads.download_sets import linked_downloads
from generator.render.localised_sites import (
    build_per_language,
    prefixed_group,
)
from generator.render.parts.page_language import is_english_only, is_english_throughout
from generator.render.parts.pagination import VILLAGE_KINDS, is_paged, villages_of
from generator.render.parts.place_names import KIND_TITLES, county_title, place_name
from generator.render.portal.county_site_changes import county_site_changes
from generator.render.portal.desk_tutorial_page import how_page, site_pictures
from generator.render.portal.dictionary_pages import (
    DICTIONARY,
    dictionary_files,
    dictionary_pages,
)
from generator.render.portal.downloads_page import DOWNLOADS, NO_DOWNLOADS, Downloads, downloads_page
from generator.render.portal.front_page import front_news, front_page
from generator.render.portal.guide_page import guide_page
from generator.render.portal.help_pages import about_code_page, offline_page
from generator.render.portal.lost_pages import lost_pages
from generator.render.portal.portal_feeds import feed_groups
from generator.render.portal.portal_menus import home_entries, portal_nav
from generator.render.portal.required_disclosures_page import codes_link, codes_page
from generator.render.portal.township_page import township_pages
from generator.render.renderer import Renderer
from generator.render.search.county_search import TitlesOf, county_search_page, retitled, search_parts
from generator.render.search.synonyms import words_file
from generator.render.search.village_names import names_digest, names_pages, names_parts
from generator.render.village.households.household_comparison import households_digest
from generator.render.village.households.households_page import households_page, marking_script
from generator.render.village.kinds.kind_comparison import comparison_script, kind_comparison_pages
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import VillageSummary


def portal_site(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    titles: Mapping[str, Mapping[str, Any]] = MappingProxyType({}),
    downloads: Downloads = NO_DOWNLOADS,
    readings: Mapping[str, Page] = MappingProxyType({}),
    *,
    also_described: Iterable[str] = (),
) -> Site:
    """Return the whole portal in one language; ``titles`` are the villages' lists of page titles, by slug."""
    site, page_groups = portal_plan(
        config=config,
        townships=townships,
        summaries=summaries,
        renderer=renderer,
        titles=titles.get,
        downloads=downloads,
        readings=readings,
        also_described=also_described,
    )
    pages = []
    files = []
    for page_group in page_groups:
        for output in page_group.make():
            if isinstance(output, File):
                files.append(output)
            else:
                _url, render_page = output
                pages.append(render_page())
    return site._replace(pages=tuple(pages), files=tuple(files))


def portal_plan(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    titles: TitlesOf,
    downloads: Downloads,
    readings: Mapping[str, Page],
    *,
    remember: Remember = without_cache,
    main_language_titles: TitlesOf | None = None,
    unbuilt: Sequence[Village] = (),
    also_described: Iterable[str] = (),
) -> tuple[Site, tuple[CachedPageGroup, ...]]:
    """Return the portal without pages and with empty feeds, and the page groups that render its content.

    ``main_language_titles`` is given only when planning another language than the county's main one. That
    plan leaves out the files that have no translated text. ``downloads`` are the county-wide files, if any.
    The data dictionary covers the items ``also_described`` even if no village uses them.
    """
    is_main_language = main_language_titles is None
    nav = portal_nav(townships, summaries)
    villages_by_township = by_township(villages_of(summaries))
    comparison_digests = [
        remember(f"households {folder}", villages, households_digest)
        for folder, villages in villages_by_township.items()
    ]
    has_comparison = any(comparison_digests)
    home_links = partial(home_entries, summaries, readings, downloads, has_comparison=has_comparison)
    # The summary of an unbuilt village may link to pages that no longer exist.
    unbuilt_slugs = {village.slug for village in unbuilt}
    built = [summary for summary in summaries if summary.slug not in unbuilt_slugs]
    news = front_news(built, titles, remember, has_table=not is_paged(summaries))
    site_changes = county_site_changes(config.root, summaries, remember)
    name_inputs = (nav, names_digest(summaries), townships)
    used_items = [*_used_items(summaries, remember), *also_described] if config.uses_built_in else []
    described = [item.name for item in config.described_items(used_items)]
    searched_titles = main_language_titles
    if main_language_titles is not None and is_english_throughout(config.settings.language):
        # Readers of such a site search for the main language's pages only by their translated titles.
        searched_titles = retitled(main_language_titles, titles)
    page_groups = [
        CachedPageGroup(
            "pages", (nav, described), partial(_static_pages, config, renderer, readings, described)
        ),
        CachedPageGroup("names", name_inputs, partial(_name_pages, config, townships, summaries, renderer)),
        CachedPageGroup(
            "front",
            (name_inputs, has_comparison, bool(downloads.files), news, site_changes),
            partial(
                front_page,
                config.settings,
                townships,
                summaries,
                renderer,
                doors=home_links,
                news=news,
                site_changes=site_changes,
            ),
        ),
        *search_parts(townships, summaries, titles, searched_titles, remember),
    ]
    for township in townships:
        if township.folder not in villages_by_township:
            continue
        villages = villages_by_township[township.folder]
        unbuilt_names = _unbuilt_names(township, unbuilt)
        make_pages = partial(
            township_pages,
            township,
            villages,
            renderer,
            unbuilt_names,
            titles=titles,
            rates=news["rates"],
            requires_register=config.settings.requires_register,
        )
        inputs = (nav, township, unbuilt_names, news["rates"])
        page_groups.append(CachedPageGroup(f"township {township.folder}", inputs, make_pages, villages))
    if has_comparison:
        make_comparison = partial(_comparison_pages, summaries, renderer, is_main_language=is_main_language)
        page_groups.append(CachedPageGroup(HOUSEHOLDS, (nav, comparison_digests), make_comparison))
    if downloads.files:
        page_groups.append(
            CachedPageGroup(DOWNLOADS, (nav, downloads), partial(_downloads, config, downloads, renderer))
        )
    site = Site(county_title(config.settings.title, config.settings.county_name), "", nav, ())
    if not is_main_language:
        return site, tuple(page_groups)
    feeds = feed_groups(config, by_township(summaries), titles, remember)
    page_groups += [CachedPageGroup("files", described, partial(_static_files, config, described)), *feeds]
    empty_feeds = tuple(File(feed.name, b"") for feed in feeds)
    return site._replace(files=empty_feeds), tuple(page_groups)


def portal_plans(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    titles: Callable[[str], TitlesOf],
    downloads: Downloads,
    readings: Mapping[str, Page],
    remember: Remember,
    unbuilt: Sequence[Village] = (),
) -> tuple[tuple[Language | None, Site, tuple[CachedPageGroup, ...]], ...]:
    """Return the portal's plan in each language of the county, the main one with the files first.

    ``titles`` takes a language's address prefix and returns the lookup of titles in that language.
    """
    page_groups: list[tuple[CachedPageGroup, ...]] = []

    def plan(prefix: str) -> Site:
        def remembered(name: str, villages: Sequence[VillageSummary], make: Callable[..., Any]) -> Any:
            return remember(f"{prefix}{name}", villages, make)

        main_language_titles = titles("") if prefix else None
        localised = renderer.below(prefix) if prefix else renderer
        site, planned = portal_plan(
            config=config,
            townships=townships,
            summaries=summaries,
            renderer=localised,
            titles=titles(prefix),
            downloads=downloads,
            readings=readings,
            remember=remembered,
            main_language_titles=main_language_titles,
            unbuilt=unbuilt,
        )
        page_groups.append(
            tuple(prefixed_group(page_group, prefix) for page_group in planned) if prefix else planned
        )
        return site

    sites = build_per_language(config.languages, plan)
    return tuple(
        (language, site, site_groups)
        for (language, site), site_groups in zip(sites, page_groups, strict=True)
    )


def _unbuilt_names(township: Township, unbuilt: Sequence[Village]) -> dict[str, str]:
    """Return the names of the township's unbuilt villages, by slug."""
    return {
        village.slug: place_name(village)
        for village in unbuilt
        if village.township == township.folder and village.kind in VILLAGE_KINDS
    }


def _reading_page(readings: Mapping[str, Page]) -> Page | None:
    """Return the villagers' chapter in the current language, or else in simplified Chinese."""
    language = current_language()
    return readings.get(language.code if language is not None else SOURCE) or readings.get(SOURCE)


def _used_items(summaries: Sequence[VillageSummary], remember: Remember) -> Iterator[str]:
    """Yield the names of the items of which a village or an office has a page."""

    def items_of(villages: Sequence[VillageSummary]) -> list[str]:
        return sorted({name for village in villages for name in village.details.items})

    for folder, villages in by_township(summaries).items():
        yield from remember(f"items {folder}", villages, items_of)


def _static_pages(
    config: CountyConfig, renderer: Renderer, readings: Mapping[str, Page], used: Sequence[str]
) -> Iterator[LazyPage]:
    """Yield the pages that show no village's records; ``used`` are the items for the data dictionary."""
    pages = []
    if (reading := _reading_page(readings)) is not None:
        pages.append(reading)
    pages += dictionary_pages(config, renderer, used)
    for item in config.described_items(used):
        pages.append(guide_page(config, item, renderer, DICTIONARY, KIND_TITLES))
    # These codes are the official lists of required disclosures, and have nothing to do with QR codes.
    if codes_link(config.codes):
        pages.append(codes_page(config, renderer, DICTIONARY, used))
    pages += [
        how_page(renderer, DICTIONARY),
        offline_page(renderer),
        about_code_page(config.settings, renderer),
        *lost_pages(config, renderer),  # "Page not found"
    ]
    return made_of(pages)


def _name_pages(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
) -> Iterator[LazyPage]:
    """Yield the pages that list villages by name."""
    names = names_parts(townships, summaries) if is_paged(summaries) else ()
    pages = [county_search_page(config, townships, summaries, renderer, names), *names_pages(names, renderer)]
    return made_of(pages)


def _comparison_pages(
    summaries: Sequence[VillageSummary], renderer: Renderer, *, is_main_language: bool
) -> Iterator[LazyPage | File]:
    """Yield the pages that compare villages, and in the main language also their scripts."""
    yield from made_of([households_page(villages_of(summaries), renderer)])
    yield from made_of(list(kind_comparison_pages(villages_of(summaries), renderer)))
    if is_main_language:
        yield marking_script()
        yield comparison_script()


def _downloads(config: CountyConfig, downloads: Downloads, renderer: Renderer) -> Iterator[LazyPage]:
    return made_of([downloads_page(downloads, linked_downloads(config), renderer)])


def _static_files(config: CountyConfig, used: Sequence[str]) -> tuple[File, ...]:
    words = words_file(config.everyday_words, is_english_only=is_english_only(config.settings))
    return (*dictionary_files(config, used), *site_pictures(config.settings), words)
