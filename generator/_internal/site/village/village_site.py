"""Turns a checked village into pages, files and a menu."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from generator._internal.messages import _, translate_term
from generator._internal.messages.languages import Language
from generator._internal.model.resource import Resource
from generator._internal.model.site import File, NavEntry, Page, Site
from generator._internal.site.downloads.data_package import ResourceFiles, package_file, publish_resource
from generator._internal.site.downloads.data_zip import zipped_package
from generator._internal.site.feeds.atom_feeds import feed_files
from generator._internal.site.feeds.correction_feeds import correction_feed
from generator._internal.site.households_page import own_lines
from generator._internal.site.localised_sites import build_per_language
from generator._internal.site.page_views import ListLink
from generator._internal.site.renderer import Renderer
from generator._internal.site.search.village_search import (
    index_files,
    search_entry,
    search_page,
    titles_file,
    translated_file,
)
from generator._internal.site.village.calendar_page import calendar_file, calendar_url, calendar_view
from generator._internal.site.village.correction_pages import (
    corrections_entry,
    corrections_page,
    replaced_file,
)
from generator._internal.site.village.home_page import home_view
from generator._internal.site.village.item_page import category_lines, item_view, rule_book_jumps
from generator._internal.site.village.period.expired_list import until_notice
from generator._internal.site.village.period.period_page import period_view
from generator._internal.site.village.thing_links import item_things
from generator._internal.site.village.thing_page import thing_pages
from generator._internal.site.village_data import VillageData


def village_site(book: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()) -> Site:
    """Return the whole site of one village; ``villages`` are listed on a township office's home page."""
    published = published_of(book)
    package = package_file(book, published)
    zipped = zipped_package(book, published)
    pages = _pages(book, renderer, villages, published, package, len(zipped.content))
    digests = {path: downloads.digest for path, downloads in published.items()}
    files = [file for downloads in published.values() for file in downloads.files]
    files += [downloads.copy for downloads in published.values() if downloads.copy is not None]
    return Site(
        site_name(book),
        book.url,
        _nav(book),
        pages,
        (
            *files,
            package,
            zipped,
            calendar_file(book),
            *index_files(book, pages),
            titles_file(book, digests),
            *feed_files(book, pages),
            *correction_feed(book),
            *replaced_file(book),
        ),
    )


def village_sites(
    book: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()
) -> tuple[tuple[Language | None, Site], ...]:
    """Return the site of one village in each language of the county, the main one with the files first."""
    languages = book.config.languages
    if len(languages) < 2:
        return build_per_language(languages, lambda _prefix: village_site(book, renderer, villages))
    published = published_of(book)
    package = package_file(book, published)
    size = len(zipped_package(book, published).content)
    digests = {path: downloads.digest for path, downloads in published.items()}

    def make(prefix: str) -> Site:
        if not prefix:
            return village_site(book, renderer, villages)
        localised, localised_renderer = replace(book, prefix=prefix), renderer.below(prefix)
        pages = _pages(localised, localised_renderer, villages, published, package, size)
        return Site(
            site_name(localised),
            localised.url,
            _nav(localised),
            pages,
            (translated_file(localised, digests, pages),),
        )

    return build_per_language(languages, make)


def published_of(book: VillageData) -> dict[str, ResourceFiles]:
    """Return what is published of each resource, by its path."""
    return {r.path: publish_resource(book, r) for r in book.checked_village.package.resources}


def _pages(
    book: VillageData,
    renderer: Renderer,
    villages: tuple[ListLink, ...],
    published: Mapping[str, ResourceFiles],
    package: File,
    size: int,
) -> tuple[Page, ...]:
    return (
        _home(book, renderer, package, villages, size),
        _calendar(book, renderer),
        *_categories(book, renderer),
        *_items(book, renderer),
        *_periods(book, renderer, published),
        *thing_pages(book, renderer),
        *corrections_page(book, renderer),
        search_page(book, renderer),
    )


def site_name(book: VillageData) -> str:
    """Return the name over every page: 青石村 · 村务公开."""
    kinds = {"village": _("村务公开"), "community": _("居务公开")}
    return f"{book.village.name} · {kinds.get(book.village.kind, _('政务公开'))}"


def _nav(book: VillageData) -> tuple[NavEntry, ...]:
    entries = [NavEntry(_("首页"), book.url)]
    titles = book.config.settings.categories
    items = book.shown_items()
    for category in dict.fromkeys(item.category for item in items):
        children = tuple(
            NavEntry(translate_term(item.title), book.item_url(item.name))
            for item in items
            if item.category == category
        )
        entries.append(NavEntry(translate_term(titles[category]), book.category_url(category), children))
    entries.append(NavEntry(_("公开日历"), calendar_url(book)))
    entries.extend(corrections_entry(book))
    entries.append(search_entry(book.url))
    return tuple(entries)


def _home(
    book: VillageData, renderer: Renderer, package: File, villages: tuple[ListLink, ...], size: int
) -> Page:
    view = home_view(book, digest=package.sha256, villages=villages, size=size, household=own_lines(book))
    content = renderer.content("home.html.j2", book.url, view=view)
    description = view.cards[0].sentence if view.cards else site_name(book)
    return Page(book.url, site_name(book), description, content, section=book.url)


def _calendar(book: VillageData, renderer: Renderer) -> Page:
    url, view = calendar_url(book), calendar_view(book)
    sections = (
        (_("公示到哪一天"), view.on_display),
        (_("该公开、还没公开"), view.open),
        (_("最晚哪一天公开"), view.coming),
        (_("村里登记没有的"), view.nil),
    )
    content = renderer.content("calendar.html.j2", url, sections=sections, file=view.file)
    description = _("{village}公开日历").format(village=book.village.name)
    return Page(url, _("公开日历"), description, content, section=url)


def _categories(book: VillageData, renderer: Renderer) -> Iterator[Page]:
    titles = book.config.settings.categories
    for category in dict.fromkeys(item.category for item in book.shown_items()):
        url, title = book.category_url(category), translate_term(titles[category])
        items = tuple(category_lines(book, category))
        things = {item.name: item_things(book, item.name) for item, *_lines in items}
        jumps = {item.name: rule_book_jumps(book, item) for item, *_lines in items}
        content = renderer.content(
            "category.html.j2", url, title=title, items=items, home=book.url, things=things, jumps=jumps
        )
        description = _("{village}{title}公开").format(village=book.village.name, title=title)
        yield Page(url, title, description, content, section=url)


def _items(book: VillageData, renderer: Renderer) -> Iterator[Page]:
    for item in book.shown_items():
        url = book.item_url(item.name)
        content = renderer.content("item.html.j2", url, view=item_view(book, item))
        yield Page(url, translate_term(item.title), translate_term(item.question), content, section=url)


def _periods(book: VillageData, renderer: Renderer, published: Mapping[str, ResourceFiles]) -> Iterator[Page]:
    for resource in book.checked_village.package.resources:
        yield _period(book, renderer, resource, published[resource.path])


def _period(book: VillageData, renderer: Renderer, resource: Resource, published: ResourceFiles) -> Page:
    url = book.resource_url(resource)
    view = period_view(book, resource, published)
    content = renderer.content(renderer.template_for(resource.item), url, view=view)
    content = f"{until_notice(book, resource)}{content}"
    title = view.title
    description = view.sentences[0] if view.sentences else f"{book.village.name} {title}"
    is_passing = resource.item.is_private and resource.path in book.tables
    return Page(url, title, description, content, book.item_url(resource.item.name), is_passing)
