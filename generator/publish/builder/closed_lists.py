"""Renders in advance the page that replaces each list of persons when its display period ends.

A release that is still online on that date can then swap the page in without a rebuild. Each file is
stored at its final path with the suffix ``AFTER`` added.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import nullcontext
from dataclasses import replace

from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.values.site import AFTER, File, Site
from generator.render.answers.expired_list import until_notice
from generator.render.data.community_terms import own_terms
from generator.render.data.village_data import VillageData, after_display
from generator.render.downloads.data_package import publish_resource
from generator.render.localised_sites import with_language_prefix
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.renderer import Renderer
from generator.render.village.period.period_page import period_page


def closed_files(
    village_data: VillageData,
    sites: Iterable[tuple[Language | None, Site]],
    renderer: Renderer,
    page_renderer: PageRenderer,
) -> list[File]:
    """Return the replacement pages in each language, and the lists' salted hashes that they link to."""
    lists = [
        resource
        for resource in village_data.checked_village.package.resources
        if until_notice(village_data, resource)
    ]
    contents: dict[str, bytes] = {}
    closings = [(resource, after_display(village_data, resource)) for resource in lists]
    for language, site in sites:
        for resource, in_main_language in closings:
            # ``site.top`` is the folder of a further language, such as "en/", and "" for the main language.
            closed = replace(in_main_language, prefix=site.top) if site.top else in_main_language
            with use_language(language):
                published = publish_resource(closed, resource)
                _totals, *commitment = published.files
                contents |= {file.path: file.content for file in commitment}
                with nullcontext() if site.top else own_terms(closed):
                    page = period_page(closed, renderer.below(site.top), resource, published)
                page = with_language_prefix(page, closed.url, site.top)
                contents[page.path] = page_renderer.print(site, page)
    return [File(f"{path}{AFTER}", content) for path, content in contents.items()]
