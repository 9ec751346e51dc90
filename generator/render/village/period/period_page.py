"""Renders the page of one item and period."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from generator.core.language import _
from generator.core.values.resource import Resource
from generator.core.values.site import Page
from generator.render.answers.time_spans import (
    ledgers_together,
    shows_whole_period,
    whole_period_url,
)
from generator.render.answers.village_answers import page_lead
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import ResourceFiles
from generator.render.parts.links import ListLink
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.period.former_addresses import former_addresses
from generator.render.village.period.former_entries import former_entries, signpost
from generator.render.village.period.period_view import PeriodView, period_view, record_variables
from generator.render.village.period.whole_period import as_whole_period


def period_page(
    village_data: VillageData, renderer: Renderer, resource: Resource, published: ResourceFiles
) -> Page:
    """Return the page of one resource, rendered with its item's layout."""
    return _page_at(village_data.resource_url(resource), village_data, renderer, resource, published)


def whole_period_pages(
    village_data: VillageData, renderer: Renderer, published: Mapping[str, ResourceFiles]
) -> Iterator[Page]:
    """Yield a page for each period in several ledgers, none of which has the period's own address."""
    for resource in village_data.checked_village.package.resources:
        files = ledgers_together(village_data, resource) if resource.position == 1 else []
        if files and not shows_whole_period(village_data, files[0]):
            url = whole_period_url(village_data, resource)
            yield _page_at(url, village_data, renderer, files[0], published[files[0].path])


def former_period_pages(
    village_data: VillageData,
    renderer: Renderer,
    published: Mapping[str, ResourceFiles],
    pages: Sequence[Page],
) -> Iterator[Page]:
    """Yield a copy of a record's page, or links to it, at each former address that is not in ``pages``."""
    taken = {page.url for page in pages}
    for url, resource in former_addresses(village_data):
        if url not in taken:
            taken.add(url)
            page = _page_at(url, village_data, renderer, resource, published[resource.path])
            content = signpost(village_data, resource, url, page.title) or page.content
            yield replace(page, content=content, is_copy=True)


def _page_at(
    url: str, village_data: VillageData, renderer: Renderer, resource: Resource, published: ResourceFiles
) -> Page:
    view = _page_view(village_data, resource, published, url=url, is_stock=renderer.is_stock)
    if view.table and (notices_html := former_entries(village_data, resource, url, view.rows.keys)):
        view = replace(view, rows=replace(view.rows, table=notices_html + view.table))
    content = renderer.content(resource.item, url, **record_variables(village_data, resource, view))
    notices = (view.until, view.payments.notice) if view.payments else (view.until,)
    if not any(notice in content for notice in notices):
        content = f"{view.until}{content}"
    title = view.title
    description = view.sentences[0] if view.sentences else f"{place_name(village_data.village)} {title}"
    answer = view.answer if view.files else page_lead(village_data, resource)
    if answer is not None:
        # Feeds keep a description, so it names nobody.
        description = answer.without_names
    is_passing = resource.item.is_private and resource.path in village_data.tables
    return Page(url, title, description, content, village_data.item_url(resource.item.name), is_passing)


def _page_view(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, url: str, is_stock: bool
) -> PeriodView:
    """Return the view for the page at ``url``. Posters and the log use ``period_view``, of one file."""
    view = period_view(village_data, resource, published, is_stock=is_stock)
    files = ledgers_together(village_data, resource)
    if not files:
        return view
    whole_url = whole_period_url(village_data, resource)
    if url == whole_url:
        return as_whole_period(village_data, view, files)
    link = ListLink(_("All published tables of this period"), resource.period_title, None, whole_url)
    return replace(view, ledger=replace(view.ledger, whole_period=link))
