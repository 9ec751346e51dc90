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


def village_site(village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()) -> Site:
    """Return the whole site of one village; ``villages`` are listed on a township office's home page."""
    published = published_of(village_data)
    package = package_file(village_data, published)
    zipped = zipped_package(village_data, published)
    pages = _pages(village_data, renderer, villages, published, package, len(zipped.content))
    digests = {path: downloads.digest for path, downloads in published.items()}
    files = [file for downloads in published.values() for file in downloads.files]
    files += [downloads.copy for downloads in published.values() if downloads.copy is not None]
    return Site(
        site_name(village_data),
        village_data.url,
        _nav(village_data),
        pages,
        (
            *files,
            package,
            zipped,
            calendar_file(village_data),
            *index_files(village_data, pages),
            titles_file(village_data, digests),
            *feed_files(village_data, pages),
            *correction_feed(village_data),
            *replaced_file(village_data),
        ),
    )


def village_sites(
    village_data: VillageData, renderer: Renderer, villages: tuple[ListLink, ...] = ()
) -> tuple[tuple[Language | None, Site], ...]:
    """Return the site of one village in each language of the county, the main one with the files first."""
    languages = village_data.config.languages
    if len(languages) < 2:
        return build_per_language(languages, lambda _prefix: village_site(village_data, renderer, villages))
    published = published_of(village_data)
    package = package_file(village_data, published)
    size = len(zipped_package(village_data, published).content)
    digests = {path: downloads.digest for path, downloads in published.items()}

    def make(prefix: str) -> Site:
        if not prefix:
            return village_site(village_data, renderer, villages)
        localised, localised_renderer = replace(village_data, prefix=prefix), renderer.below(prefix)
        pages = _pages(localised, localised_renderer, villages, published, package, size)
        return Site(
            site_name(localised),
            localised.url,
            _nav(localised),
            pages,
            (translated_file(localised, digests, pages),),
        )

    return build_per_language(languages, make)


def published_of(village_data: VillageData) -> dict[str, ResourceFiles]:
    """Return what is published of each resource, by its path."""
    return {r.path: publish_resource(village_data, r) for r in village_data.checked_village.package.resources}


def _pages(
    village_data: VillageData,
    renderer: Renderer,
    villages: tuple[ListLink, ...],
    published: Mapping[str, ResourceFiles],
    package: File,
    size: int,
) -> tuple[Page, ...]:
    return (
        _home(village_data, renderer, package, villages, size),
        _calendar(village_data, renderer),
        *_categories(village_data, renderer),
        *_items(village_data, renderer),
        *_periods(village_data, renderer, published),
        *thing_pages(village_data, renderer),
        *corrections_page(village_data, renderer),
        search_page(village_data, renderer),
    )


def site_name(village_data: VillageData) -> str:
    """Return the name over every page: 青石村 · 村务公开."""
    kinds = {"village": _("村务公开"), "community": _("居务公开")}
    return f"{village_data.village.name} · {kinds.get(village_data.village.kind, _('政务公开'))}"


def _nav(village_data: VillageData) -> tuple[NavEntry, ...]:
    entries = [NavEntry(_("首页"), village_data.url)]
    titles = village_data.config.settings.categories
    items = village_data.shown_items()
    for category in dict.fromkeys(item.category for item in items):
        children = tuple(
            NavEntry(translate_term(item.title), village_data.item_url(item.name))
            for item in items
            if item.category == category
        )
        entries.append(
            NavEntry(translate_term(titles[category]), village_data.category_url(category), children)
        )
    entries.append(NavEntry(_("公开日历"), calendar_url(village_data)))
    entries.extend(corrections_entry(village_data))
    entries.append(search_entry(village_data.url))
    return tuple(entries)


def _home(
    village_data: VillageData, renderer: Renderer, package: File, villages: tuple[ListLink, ...], size: int
) -> Page:
    view = home_view(
        village_data, digest=package.sha256, villages=villages, size=size, household=own_lines(village_data)
    )
    content = renderer.content("home.html.j2", village_data.url, view=view)
    description = view.cards[0].sentence if view.cards else site_name(village_data)
    return Page(village_data.url, site_name(village_data), description, content, section=village_data.url)


def _calendar(village_data: VillageData, renderer: Renderer) -> Page:
    url, view = calendar_url(village_data), calendar_view(village_data)
    sections = (
        (_("公示到哪一天"), view.on_display),
        (_("该公开、还没公开"), view.open),
        (_("最晚哪一天公开"), view.coming),
        (_("村里登记没有的"), view.nil),
    )
    content = renderer.content("calendar.html.j2", url, sections=sections, file=view.file)
    description = _("{village}公开日历").format(village=village_data.village.name)
    return Page(url, _("公开日历"), description, content, section=url)


def _categories(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    titles = village_data.config.settings.categories
    for category in dict.fromkeys(item.category for item in village_data.shown_items()):
        url, title = village_data.category_url(category), translate_term(titles[category])
        items = tuple(category_lines(village_data, category))
        things = {item.name: item_things(village_data, item.name) for item, *_lines in items}
        jumps = {item.name: rule_book_jumps(village_data, item) for item, *_lines in items}
        content = renderer.content(
            "category.html.j2",
            url,
            title=title,
            items=items,
            home=village_data.url,
            things=things,
            jumps=jumps,
        )
        description = _("{village}{title}公开").format(village=village_data.village.name, title=title)
        yield Page(url, title, description, content, section=url)


def _items(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    for item in village_data.shown_items():
        url = village_data.item_url(item.name)
        content = renderer.content("item.html.j2", url, view=item_view(village_data, item))
        yield Page(url, translate_term(item.title), translate_term(item.question), content, section=url)


def _periods(
    village_data: VillageData, renderer: Renderer, published: Mapping[str, ResourceFiles]
) -> Iterator[Page]:
    for resource in village_data.checked_village.package.resources:
        yield _period(village_data, renderer, resource, published[resource.path])


def _period(
    village_data: VillageData, renderer: Renderer, resource: Resource, published: ResourceFiles
) -> Page:
    url = village_data.resource_url(resource)
    view = period_view(village_data, resource, published)
    content = renderer.content(renderer.template_for(resource.item), url, view=view)
    content = f"{until_notice(village_data, resource)}{content}"
    title = view.title
    description = view.sentences[0] if view.sentences else f"{village_data.village.name} {title}"
    is_passing = resource.item.is_private and resource.path in village_data.tables
    return Page(url, title, description, content, village_data.item_url(resource.item.name), is_passing)
