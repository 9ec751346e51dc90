"""The portal: townships and villages, the county's own disclosures, the data dictionary."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from heapq import nlargest
from itertools import chain
from types import MappingProxyType
from typing import Any

from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import Settings
from generator.core.language import _, translate_term
from generator.core.language.languages import SOURCE, Language
from generator.core.language.translate import current_language
from generator.core.values.site import File, NavEntry, Page, Site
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
from generator.render.feeds.atom_feeds import (
    NEWEST_OF_COUNTY,
    Posted,
    county_feed,
    feed_url,
    newest_posted,
)
from generator.render.localised_sites import (
    build_per_language,
    prefixed_group,
)
from generator.render.parts.links import MenuEntry
from generator.render.parts.page_language import is_english_only, is_english_throughout
from generator.render.parts.pagination import VILLAGE_KINDS, is_paged, villages_of
from generator.render.parts.place_names import county_title, place_name
from generator.render.parts.qr_code import qr_svg
from generator.render.portal.county_site_changes import county_site_changes
from generator.render.portal.desk_tutorial_page import how_page, site_pictures
from generator.render.portal.dictionary_pages import (
    DICTIONARY,
    KIND_TITLES,
    READING,
    dictionary_files,
    dictionary_pages,
)
from generator.render.portal.downloads_page import DOWNLOADS, NO_DOWNLOADS, Downloads, downloads_page
from generator.render.portal.front_page import front_news, front_page
from generator.render.portal.guide_page import guide_page
from generator.render.portal.lost_pages import lost_pages
from generator.render.portal.required_disclosures_page import codes_link, codes_page
from generator.render.portal.township_page import township_pages
from generator.render.renderer import Renderer
from generator.render.search.county_search import TitlesOf, county_search_page, retitled, search_parts
from generator.render.search.village_names import names_digest, names_pages, names_parts
from generator.render.search.village_search import search_entry, search_url
from generator.render.search.vocabulary import words_file
from generator.render.village.correction_feeds import (
    CORRECTIONS,
    county_correction_feed,
    newest_corrections,
)
from generator.render.village.households.household_comparison import households_digest
from generator.render.village.households.households_page import households_page, marking_script
from generator.render.village.kinds.kind_comparison import comparison_script, kind_comparison_pages
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import VillageSummary

ABOUT_CODE = "about-qr/"
OFFLINE = "offline/"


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
    outputs = [output for page_group in page_groups for output in page_group.make()]
    pages = tuple(output[1]() for output in outputs if not isinstance(output, File))
    return site._replace(pages=pages, files=tuple(output for output in outputs if isinstance(output, File)))


def portal_plan(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    titles: TitlesOf,
    downloads: Downloads,
    readings: Mapping[str, Page],
    remember: Remember = without_cache,
    main: TitlesOf | None = None,
    unbuilt: Sequence[Village] = (),
    *,
    also_described: Iterable[str] = (),
) -> tuple[Site, tuple[CachedPageGroup, ...]]:
    """Return the portal without pages and with empty feeds, and the page groups that render its content.

    ``summaries`` cover all villages and offices, in order of folder. ``titles`` returns a village's list of
    titles (``titles_file``). ``main`` is given outside the main language and returns the main language's
    list; the plan then has only the files with translated text. ``downloads`` are the county-wide files, if
    any. ``readings`` hold the villagers' guide by language, and are looked up only when a
    page needs them. ``unbuilt`` are the villages that failed or were withheld in this build. The data
    dictionary covers the items ``also_described`` even if no village uses them.
    """
    nav = _nav(townships, summaries)
    grouped = by_township(villages_of(summaries))
    compared = [
        remember(f"households {folder}", villages, households_digest) for folder, villages in grouped.items()
    ]
    is_compared = any(compared)
    stale: dict[str, dict[str, str]] = {folder: {} for folder in grouped}
    for village in unbuilt:
        if village.township in stale and village.kind in VILLAGE_KINDS:
            stale[village.township][village.slug] = place_name(village)
    entries = partial(_home_entries, summaries, readings, downloads, is_compared=is_compared)
    # The summary of a withheld village may link to pages that no longer exist.
    withheld = {village.slug for village in unbuilt}
    built = [summary for summary in summaries if summary.slug not in withheld]
    news = front_news(built, titles, remember, has_table=not is_paged(summaries))
    site_changes = county_site_changes(config.root, summaries, remember)
    names = (nav, names_digest(summaries), townships)
    township_page = partial(
        township_pages,
        titles=titles,
        rates=news["rates"],
        county_language=config.settings.language,
        requires_register=config.settings.requires_register,
    )
    used = [*_used_items(summaries, remember), *also_described] if config.uses_built_in else []
    described = [item.name for item in config.described_items(used)]
    searched_main = main
    if main is not None and is_english_throughout(config.settings.language):
        searched_main = retitled(main, titles)
    page_groups = [
        CachedPageGroup(
            "pages", (nav, described), partial(_static_pages, config, renderer, readings, described)
        ),
        CachedPageGroup("names", names, partial(_name_pages, config, townships, summaries, renderer)),
        CachedPageGroup(
            "front",
            (names, is_compared, bool(downloads.files), news, site_changes),
            partial(
                front_page,
                config.settings,
                townships,
                summaries,
                renderer,
                doors=entries,
                news=news,
                site_changes=site_changes,
            ),
        ),
        *search_parts(townships, summaries, titles, searched_main, remember),
        *(
            CachedPageGroup(
                f"township {township.folder}",
                (nav, township, stale[township.folder], news["rates"]),
                partial(township_page, township, grouped[township.folder], renderer, stale[township.folder]),
                grouped[township.folder],
            )
            for township in townships
            if township.folder in grouped
        ),
    ]
    if is_compared:
        page_groups.append(
            CachedPageGroup(
                HOUSEHOLDS, (nav, compared), partial(_households, summaries, renderer, is_main=main is None)
            )
        )
    if downloads.files:
        page_groups.append(
            CachedPageGroup(DOWNLOADS, (nav, downloads), partial(_downloads, config, downloads, renderer))
        )
    site = Site(county_title(config.settings.title, config.settings.county_name), "", nav, ())
    if main is not None:
        return site, tuple(page_groups)
    feeds = _feed_groups(config, by_township(summaries), titles, remember)
    page_groups += [CachedPageGroup("files", described, partial(_static_files, config, described)), *feeds]
    return site._replace(files=tuple(File(feed.name, b"") for feed in feeds)), tuple(page_groups)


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

        main = titles("") if prefix else None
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
            main=main,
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
    if codes_link(config.codes):
        pages.append(codes_page(config, renderer, DICTIONARY, used))
    pages += [
        how_page(renderer, DICTIONARY),
        offline_page(renderer),
        about_code_page(config.settings, renderer),
        *lost_pages(config, renderer),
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


def _households(
    summaries: Sequence[VillageSummary], renderer: Renderer, *, is_main: bool
) -> Iterator[LazyPage | File]:
    yield from made_of([households_page(villages_of(summaries), renderer)])
    yield from made_of(list(kind_comparison_pages(villages_of(summaries), renderer)))
    if is_main:
        yield marking_script()
        yield comparison_script()


def _downloads(config: CountyConfig, downloads: Downloads, renderer: Renderer) -> Iterator[LazyPage]:
    return made_of([downloads_page(downloads, linked_downloads(config), renderer)])


def _static_files(config: CountyConfig, used: Sequence[str]) -> tuple[File, ...]:
    words = words_file(config.everyday_words, is_english_only=is_english_only(config.settings))
    return (*dictionary_files(config, used), *site_pictures(config.settings), words)


def _feed_groups(
    config: CountyConfig,
    grouped: Mapping[str, Sequence[VillageSummary]],
    titles: TitlesOf,
    remember: Remember,
) -> tuple[CachedPageGroup, CachedPageGroup]:
    def posted_of(villages: Sequence[VillageSummary]) -> list[Posted]:
        entries = (
            (summary.slug, listing) for summary in villages if (listing := titles(summary.slug)) is not None
        )
        return newest_posted(entries)

    def newest(what: str, make: Callable[[Sequence[VillageSummary]], Any]) -> list[Any]:
        entries = (remember(f"{what} {folder}", villages, make) for folder, villages in grouped.items())
        return nlargest(NEWEST_OF_COUNTY, chain.from_iterable(entries))

    posted = newest("posted", posted_of)
    corrected = newest("corrected", partial(newest_corrections, config))
    return (
        CachedPageGroup(feed_url(""), posted, lambda: (county_feed(config, posted),)),
        CachedPageGroup(
            feed_url(CORRECTIONS), corrected, lambda: (county_correction_feed(config, corrected),)
        ),
    )


def _nav(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> tuple[NavEntry, ...]:
    entries = [NavEntry(_("Home"), "")]
    if not is_paged(summaries):
        entries += [NavEntry(place_name(township), f"{township.folder}/") for township in townships]
    if any(summary.kind == "county" for summary in summaries):
        entries.append(NavEntry(_("Published by the county"), "county/"))
    entries.append(NavEntry(_("Data dictionary"), DICTIONARY))
    entries.append(search_entry(""))
    return tuple(entries)


def _home_entries(
    summaries: Sequence[VillageSummary],
    readings: Mapping[str, Page],
    downloads: Downloads,
    *,
    is_compared: bool,
) -> list[MenuEntry]:
    """Return the home page's links other than those to villages."""
    entries = [
        MenuEntry(_("Search"), _("Search for a village or a record title"), search_url(""), "find"),
        MenuEntry(_("Data dictionary"), _("What each column of each table means"), DICTIONARY, "rules"),
    ]
    # Looking the page up for its address would convert the whole chapter from Markdown.
    if readings:
        entries.insert(
            1,
            MenuEntry(
                _("How to read this site"),
                _("Accounts, colours, questions, large text and reading aloud"),
                READING,
                "ask",
            ),
        )
    if is_compared:
        entries.append(
            MenuEntry(
                _("How much per household"),
                _("Compare with villages of similar size (not ranked)"),
                HOUSEHOLDS,
                "chart",
            )
        )
    if downloads.files:
        entries.append(
            MenuEntry(
                _("Download data"),
                _("Data published by all villages of the county, for statistics and analysis"),
                DOWNLOADS,
            )
        )
    if any(summary.kind == "county" for summary in summaries):
        entries.insert(
            0, MenuEntry(_("Published by the county"), _("Subsidy rates and notices"), "county/", "gov")
        )
    return entries


def about_code_page(settings: Settings, renderer: Renderer) -> Page:
    """Return the page that explains QR codes; without a ``site_url`` it shows no code."""
    site = f"{settings.site_url.rstrip('/')}/" if settings.site_url else ""
    content = renderer.content(
        "about_code.html.j2",
        ABOUT_CODE,
        site=site,
        code=qr_svg(site, _("QR code of this site's address")) if site else "",
        contacts=[
            (translate_term(office.title), office.phone, translate_term(office.hours))
            for office in settings.contacts
        ],
    )
    title = _("What the QR code is and how to check that it is genuine")
    return Page(
        ABOUT_CODE,
        title,
        _("Where the QR code on the wall leads, and how to check that the notice matches the website"),
        content,
    )


def offline_page(renderer: Renderer) -> Page:
    """Return the page that is displayed offline in place of a page that is not cached."""
    content = renderer.content("offline.html.j2", OFFLINE)
    return Page(
        OFFLINE, _("Reading offline"), _("Pages you have opened can be read offline"), content, section=""
    )
