"""The portal: townships and villages, the county's own disclosures, the data dictionary."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from heapq import nlargest
from itertools import chain
from types import MappingProxyType
from typing import Any

from generator.config.county_config import CountyConfig
from generator.messages import _, translate_term
from generator.messages.languages import SOURCE, Language
from generator.messages.translate import spoken_language
from generator.model.site import File, NavEntry, Page, Site
from generator.model.village import Township
from generator.pages.atom.atom_feeds import NEWEST_OF_COUNTY, Posted, county_feed, feed_url, newest_posted
from generator.pages.atom.correction_feeds import CORRECTIONS, county_correction_feed, newest_corrections
from generator.pages.cached_parts import (
    CachedPart,
    LazyPage,
    Remember,
    Summary,
    by_township,
    made_of,
    without_cache,
)
from generator.pages.household_comparison import households_digest
from generator.pages.households_page import HOUSEHOLDS, households_page
from generator.pages.localised_sites import ONCE, build_per_language, placed_page
from generator.pages.page_views import ListLink, MenuEntry
from generator.pages.pagination import is_paged, villages_of
from generator.pages.pinyin import typed
from generator.pages.portal.desk_tutorial_page import how_page, how_pictures
from generator.pages.portal.dictionary_pages import (
    DICTIONARY,
    KIND_TITLES,
    dictionary_files,
    dictionary_pages,
)
from generator.pages.portal.downloads_page import DOWNLOADS, NO_DOWNLOADS, Downloads, downloads_page
from generator.pages.portal.guide_page import guide_page
from generator.pages.portal.help_pages import about_code_page, offline_page
from generator.pages.portal.portal_townships import township_doors
from generator.pages.portal.required_disclosures_page import codes_door, codes_page
from generator.pages.renderer import Renderer
from generator.pages.search_index.county_search import TitlesOf, county_search_page, search_parts
from generator.pages.search_index.village_names import names_fingerprint, names_pages, names_parts
from generator.pages.search_index.village_search import search_entry, search_url


def village_lines(summaries: Sequence[Summary]) -> dict[str, list[ListLink]]:
    """Return the villages of each township, by its folder, as lines of a list."""
    lines: dict[str, list[ListLink]] = {}
    for s in villages_of(summaries):
        line = ListLink(s["name"], _("已撤销") if s["closed"] else "", None, f"{s['slug']}/")
        lines.setdefault(s["township"], []).append(line)
    return lines


def portal_site(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[Summary],
    renderer: Renderer,
    titles: Mapping[str, Mapping[str, Any]] = MappingProxyType({}),
    downloads: Downloads = NO_DOWNLOADS,
    readings: Mapping[str, Page] = MappingProxyType({}),
) -> Site:
    """Return the portal, all of it, in one language; ``titles`` are the villages' own lists, by address."""
    site, parts = portal_plan(config, townships, summaries, renderer, titles.get, downloads, readings)
    made = [one for part in parts for one in part.make()]
    pages = tuple(one[1]() for one in made if not isinstance(one, File))
    return replace(site, pages=pages, files=tuple(one for one in made if isinstance(one, File)))


def portal_plan(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[Summary],
    renderer: Renderer,
    titles: TitlesOf,
    downloads: Downloads,
    readings: Mapping[str, Page],
    remember: Remember = without_cache,
    main: TitlesOf | None = None,
) -> tuple[Site, tuple[CachedPart, ...]]:
    """Return the portal without pages, with empty feeds, and the parts that make all of it.

    ``summaries`` are of all villages and offices, in order of folder. ``titles`` returns the list of titles
    that the site of an address holds (``titles_file``), ``main`` that in the county's main language where
    another is spoken: then there are no files but those that are told in words. ``downloads`` are the files
    of the whole county, where it has them; ``readings`` are the villagers' chapter of the manual, by
    language: what a language lacks is in the source's.
    """
    nav = _nav(townships, summaries)
    own = by_township(villages_of(summaries))
    compared = [remember(f"households {folder}", found, households_digest) for folder, found in own.items()]
    is_compared = any(compared)
    doors = partial(_doors, config, summaries, readings, downloads, is_compared=is_compared)
    parts = [
        CachedPart("pages", nav, partial(_lasting_pages, config, renderer, readings)),
        CachedPart(
            "names",
            (nav, names_fingerprint(summaries), townships, is_compared, bool(downloads.files)),
            partial(_name_pages, config, townships, summaries, renderer, doors),
        ),
        *search_parts(townships, summaries, titles, main, remember),
    ]
    if is_compared:
        parts.append(CachedPart(HOUSEHOLDS, (nav, compared), partial(_households, summaries, renderer)))
    if downloads.files:
        parts.append(CachedPart(DOWNLOADS, (nav, downloads), partial(_downloads, downloads, renderer)))
    site = Site(translate_term(config.settings.title), "", nav, ())
    if main is not None:
        return site, tuple(parts)
    feeds = _feed_parts(config, by_township(summaries), titles, remember)
    parts += [CachedPart("files", "", partial(_lasting_files, config)), *feeds]
    return replace(site, files=tuple(File(feed.name, b"") for feed in feeds)), tuple(parts)


def portal_plans(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[Summary],
    renderer: Renderer,
    titles: Callable[[str], TitlesOf],
    downloads: Downloads,
    readings: Mapping[str, Page],
    remember: Remember,
) -> tuple[tuple[Language | None, Site, tuple[CachedPart, ...]], ...]:
    """Return the portal's plan in each language of the county, the main one with the files first.

    ``titles`` returns the villages' lists of titles in the language whose pages stand in a folder.
    """
    parts: list[tuple[CachedPart, ...]] = []

    def plan(prefix: str) -> Site:
        def remembered(name: str, villages: Sequence[Summary], make: Callable[..., Any]) -> Any:
            return remember(f"{prefix}{name}", villages, make)

        main = titles("") if prefix else None
        own = renderer.below(prefix) if prefix else renderer
        site, found = portal_plan(
            config, townships, summaries, own, titles(prefix), downloads, readings, remembered, main
        )
        parts.append(tuple(_placed(part, prefix) for part in found) if prefix else found)
        return site

    sites = build_per_language(config.languages, plan)
    return tuple((language, site, own) for (language, site), own in zip(sites, parts, strict=True))


def _placed(part: CachedPart, prefix: str) -> CachedPart:
    """Return a part whose pages and files stand below the folder of their language."""

    def make() -> Iterator[LazyPage | File]:
        for one in part.make():
            if isinstance(one, File):
                yield replace(one, path=f"{prefix}{one.path}")
            elif one[0] not in ONCE:
                yield f"{prefix}{one[0]}", partial(_placed_one, one[1], prefix)

    return replace(part, name=f"{prefix}{part.name}", make=make)


def _placed_one(make: Callable[[], Page], prefix: str) -> Page:
    return placed_page(make(), "", prefix)


def _reading_page(readings: Mapping[str, Page]) -> Page | None:
    """Return the villagers' chapter in the current language, or else in the source language."""
    language = spoken_language()
    return readings.get(language.code if language is not None else SOURCE) or readings.get(SOURCE)


def _lasting_pages(
    config: CountyConfig, renderer: Renderer, readings: Mapping[str, Page]
) -> Iterator[LazyPage]:
    """Yield the pages that tell of no village."""
    reading = _reading_page(readings)
    pages = [
        *([reading] if reading is not None else []),
        *dictionary_pages(config, renderer),
        *(guide_page(config, item, renderer, DICTIONARY, KIND_TITLES) for item in config.catalogue.latest()),
        *([codes_page(config, renderer, DICTIONARY)] if codes_door(config.codes) else []),
        how_page(renderer, DICTIONARY),
        offline_page(renderer),
        about_code_page(config.settings, renderer),
        Page("404.html", _("没有这一页"), "", renderer.content("lost.html.j2", "")),
    ]
    return made_of(pages)


def _name_pages(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[Summary],
    renderer: Renderer,
    doors: Callable[[], Sequence[MenuEntry]],
) -> Iterator[LazyPage]:
    """Yield the pages on which the villages stand by name."""
    names = names_parts(townships, summaries) if is_paged(summaries) else ()
    pages = [
        _home(config, townships, summaries, renderer, doors()),
        county_search_page(config, townships, summaries, renderer, names),
        *names_pages(names, renderer),
    ]
    return made_of(pages)


def _households(summaries: Sequence[Summary], renderer: Renderer) -> Iterator[LazyPage]:
    return made_of([households_page(villages_of(summaries), renderer)])


def _downloads(downloads: Downloads, renderer: Renderer) -> Iterator[LazyPage]:
    return made_of([downloads_page(downloads, renderer)])


def _lasting_files(config: CountyConfig) -> tuple[File, ...]:
    return (*dictionary_files(config), *how_pictures())


def _feed_parts(
    config: CountyConfig, own: Mapping[str, Sequence[Summary]], titles: TitlesOf, remember: Remember
) -> tuple[CachedPart, CachedPart]:
    def posted_of(villages: Sequence[Summary]) -> list[Posted]:
        found = ((s["slug"], told) for s in villages if (told := titles(s["slug"])) is not None)
        return newest_posted(found)

    def newest(what: str, make: Callable[[Sequence[Summary]], Any]) -> list[Any]:
        found = (remember(f"{what} {folder}", villages, make) for folder, villages in own.items())
        return nlargest(NEWEST_OF_COUNTY, chain.from_iterable(found))

    posted = newest("posted", posted_of)
    corrected = newest("corrected", partial(newest_corrections, config))
    return (
        CachedPart(feed_url(""), posted, lambda: (county_feed(config, posted),)),
        CachedPart(feed_url(CORRECTIONS), corrected, lambda: (county_correction_feed(config, corrected),)),
    )


def _nav(townships: Sequence[Township], summaries: Sequence[Summary]) -> tuple[NavEntry, ...]:
    entries = [NavEntry(_("首页"), "")]
    if not is_paged(summaries):
        entries += [NavEntry(township.name, f"{township.folder}/") for township in townships]
    if any(summary["kind"] == "county" for summary in summaries):
        entries.append(NavEntry(_("县里公开的"), "county/"))
    entries.append(NavEntry(_("数据字典"), DICTIONARY))
    entries.append(search_entry(""))
    return tuple(entries)


def _doors(
    config: CountyConfig,
    summaries: Sequence[Summary],
    readings: Mapping[str, Page],
    downloads: Downloads,
    *,
    is_compared: bool,
) -> list[MenuEntry]:
    """Return what the home page leads to beside the villages."""
    doors = [
        MenuEntry(_("搜索"), _("找村名，找各村公开的标题"), search_url("")),
        MenuEntry(_("数据字典"), _("每张表每一列是什么意思"), DICTIONARY),
    ]
    if (reading := _reading_page(readings)) is not None:
        doors.insert(1, MenuEntry(_("怎样看"), _("看懂账、颜色、提问、大字和朗读"), reading.url))
    if is_compared:
        doors.append(MenuEntry(_("每户多少钱"), _("和户数相近的村比，不排名次"), HOUSEHOLDS))
    if downloads.files:
        doors.append(MenuEntry(_("下载数据"), _("全县各村公开的数据，供统计和分析"), DOWNLOADS))
    if any(summary["kind"] == "county" for summary in summaries):
        doors.insert(
            0, MenuEntry(translate_term(config.settings.county_name), _("补贴标准、通知"), "county/")
        )
    return doors


def _home(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[Summary],
    renderer: Renderer,
    doors: Sequence[MenuEntry],
) -> Page:
    settings = config.settings
    common = {
        "title": translate_term(settings.title),
        "count": len(villages_of(summaries)),
        "doors": doors,
        "contacts": [(translate_term(c.title), c.phone, translate_term(c.hours)) for c in settings.contacts],
    }
    lines = village_lines(summaries)
    if is_paged(summaries):
        letters = township_doors(townships, summaries, lines)
        content = renderer.content("portal_townships.html.j2", "", letters=letters, **common)
    else:
        content = renderer.content(
            "portal.html.j2",
            "",
            townships=[(t.name, f"{t.folder}/", lines.get(t.folder, [])) for t in townships],
            typed={line.title: typed(line.title) for own in lines.values() for line in own},
            **common,
        )
    return Page("", translate_term(settings.title), translate_term(settings.title), content, section="")
