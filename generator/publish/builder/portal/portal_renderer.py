"""Plans the page groups of the portal and the audit site; a page is rendered only when it is written.

A "page group" is a set of files with the same inputs (see ``page_groups``). An "edition" is the audit site in
one language. ``site.top`` is the folder of a further language, and "" for the main one.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, lru_cache, partial
from pathlib import Path
from typing import Any

from generator.core.config.county_config import CountyConfig
from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.values.site import TITLES, File, Page, Site, page_path
from generator.core.values.village import Township, Village
from generator.privacy.redact.mask_pages import PageMasker
from generator.publish.builder.portal.page_groups import LazyFile, PageGroup
from generator.publish.builder.portal.portal_context import PortalContext
from generator.render.audit_editions import AuditEdition, audit_editions
from generator.render.cached_parts import CachedPageGroup, LazyPage, Remember
from generator.render.localised_sites import UNTRANSLATED_PAGES, prefixed_group
from generator.render.mkdocs.assets import language_files, linked_files, public_files, theme_files
from generator.render.mkdocs.own_pages import NOTES_STYLE, own_pages
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.reading_pages import reading_pages
from generator.render.moved_pages import MOVED_SCRIPT, has_moved_pages, moved_page
from generator.render.parts.file_links import with_file_links
from generator.render.portal.county_spending import spending_of
from generator.render.portal.downloads_page import DOWNLOADS, NO_DOWNLOADS, Downloads
from generator.render.portal.portal_site import portal_plans
from generator.render.portal.spending_chart import why_no_chart
from generator.render.renderer import Renderer
from generator.render.search.county_search import TitlesOf
from generator.render.search.village_search import search_url
from generator.render.village_summaries import VillageSummary, digest_of_villages

# News, feeds and search all read the titles of each changed township. The limit bounds a full build's memory.
_CACHED_TITLE_FILES = 128


class PortalRenderer:
    """Makes the lazy page groups of the portal and the audit site."""

    def __init__(
        self,
        config: CountyConfig,
        townships: Sequence[Township],
        summaries: Sequence[VillageSummary],
        context: PortalContext,
        remember: Remember,
        unbuilt: Sequence[Village] = (),
    ) -> None:
        root = config.root
        self._config = config
        self._townships = townships
        self._summaries = summaries
        self._context = context
        self._remember = remember
        self._unbuilt = unbuilt
        self._titles_at = lru_cache(_CACHED_TITLE_FILES)(_titles_at)
        self._page_renderer = PageRenderer(root, config.settings, context.cache, context.setup)
        self._renderer = Renderer(root / "site_config" / "theme")

    def portal(self) -> tuple[list[PageGroup], dict[str, str]]:
        """Return the portal's page groups, and the SHA-256 of the downloads, which are on disk already."""
        downloads = self._downloads()
        plans = portal_plans(
            config=self._config,
            townships=self._townships,
            summaries=self._summaries,
            renderer=self._renderer,
            titles=self._titles,
            downloads=downloads,
            readings=reading_pages(),
            remember=self._remember,
            unbuilt=self._unbuilt,
        )
        groups = [
            self._group(page_group, site, language)
            for language, site, page_groups in plans
            for page_group in (*page_groups, self._own_pages(site))
        ]
        download_digests = {f"{DOWNLOADS}{file.name}": file.sha256 for file in downloads.files}
        return [*groups, self._static_group("assets", self._public)], download_digests

    def why_no_chart(self) -> str:
        """Return why the portal has no chart of spending; "" if it has one."""
        built = [village for village in self._summaries if village.slug not in self._context.unbuilt]
        return why_no_chart(spending_of(built, self._remember))

    def board(self, worklists: Sequence[str] = ()) -> list[PageGroup]:
        """Return the audit site's page groups; each edition opens with its entry in ``worklists``."""
        editions = audit_editions(self._config)
        groups = []
        for edition, worklist in zip(editions, worklists or [""] * len(editions), strict=True):
            groups += self._audit_groups(edition, worklist)
        return [*groups, self._static_group("assets", partial(self._audit_assets, editions))]

    def _audit_groups(self, edition: AuditEdition, worklist: str) -> list[PageGroup]:
        context = self._context
        with use_language(edition.language):
            site, page_groups = context.audit_step.plan(
                config=self._config,
                townships=self._townships,
                summaries=self._summaries,
                as_of=context.as_of,
                renderer=self._renderer,
                remember=self._remember,
                worklist=worklist,
            )
        site = edition.localised(site)
        if edition.prefix:
            page_groups = [prefixed_group(page_group, edition.prefix) for page_group in page_groups]
        page_groups = [_with_moved_pages(page_group, edition) for page_group in page_groups]
        return [self._group(page_group, site, edition.language) for page_group in page_groups]

    def _audit_assets(self, editions: Sequence[AuditEdition]) -> tuple[File, ...]:
        config = self._page_renderer.config
        assets = (*self._assets, *linked_files(config.theme, [config.extra["audit_style"]]))
        if editions[0].has_moved_pages:
            assets += (MOVED_SCRIPT,)
        languages = [edition.language for edition in editions if edition.language]
        if not languages:
            return assets
        return (*assets, *language_files(self._page_renderer, languages))

    def keep(self) -> None:
        """Cache the rendered page frames for later builds."""
        self._page_renderer.keep()

    def _group(self, page_group: CachedPageGroup, site: Site, language: Language | None) -> PageGroup:
        def make() -> list[LazyFile]:
            with use_language(language):
                entries = list(page_group.make())
            if site.is_public and not site.top and has_moved_pages(self._config):
                urls = [entry[0] for entry in entries if not isinstance(entry, File)]
                entries += [moved_page(url) for url in urls if url not in UNTRANSLATED_PAGES]
            return [self._lazy_file(entry, site, language) for entry in entries]

        key = digest_of_villages(self._context.setup, repr(page_group.inputs), page_group.villages)
        return PageGroup(page_group.name, key, make)

    def _lazy_file(self, entry: LazyPage | File, site: Site, language: Language | None) -> LazyFile:
        if isinstance(entry, File):
            return entry.path, partial(_content, entry)
        url, make = entry
        return page_path(url), partial(self._rendered, make, site, language)

    def _rendered(self, make: Callable[[], Page], site: Site, language: Language | None) -> bytes:
        with use_language(language):
            page = self._page_renderer.print(site, make())
        # The audit site's links must also work when it is opened from a disk.
        return page if site.is_public else with_file_links(page)

    def _static_group(self, name: str, files: Callable[[], Sequence[File]]) -> PageGroup:
        """Return a group of files that depend on the configuration alone."""
        key = digest_of_villages(self._context.setup, name, ())
        return PageGroup(name, key, lambda: [(file.path, partial(_content, file)) for file in files()])

    @cached_property
    def _assets(self) -> tuple[File, ...]:
        return theme_files(self._config.root, self._config.settings, self._page_renderer)

    def _public(self) -> tuple[File, ...]:
        mkdocs_file = self._page_renderer.own_site
        names = (*mkdocs_file.linked, *mkdocs_file.of_domain, *([NOTES_STYLE] if mkdocs_file.pages else []))
        linked = linked_files(self._page_renderer.config.theme, names)
        ours = public_files(self._page_renderer, self._assets, self._config.languages)
        if has_moved_pages(self._config):
            ours += (MOVED_SCRIPT,)
        return tuple({file.path: file for file in (*linked, *self._assets, *ours)}.values())

    def _own_pages(self, site: Site) -> CachedPageGroup:
        masker = PageMasker(self._config, self._context.as_of)
        pages = partial(own_pages, self._page_renderer.own_site, site.top, masker)
        return CachedPageGroup(f"{site.top}own pages", (site.nav, masker.exceptions), pages)

    def _titles(self, prefix: str) -> TitlesOf:
        return partial(self._titles_at, self._context.site / prefix)

    def _downloads(self) -> Downloads:
        if not self._config.settings.has_downloads:
            return NO_DOWNLOADS
        from generator.publish.builder.portal.county_downloads import write_downloads

        context = self._context
        return write_downloads(self._config, context.site, context.work, context.as_of)


def _with_moved_pages(page_group: CachedPageGroup, edition: AuditEdition) -> CachedPageGroup:
    """Return a group of the audit site with the files that lead to its pages from below en/."""

    def make() -> list[LazyPage | File]:
        entries = list(page_group.make())
        urls = (entry[0] for entry in entries if not isinstance(entry, File))
        return [*entries, *edition.moved_pages(urls)]

    return page_group._replace(make=make)


def _content(file: File) -> bytes:
    return file.content


def _titles_at(site: Path, slug: str) -> Mapping[str, Any] | None:
    """Return the list of titles that a village's site holds; None where it has none."""
    try:
        titles: Mapping[str, Any] = json.loads((site / search_url(f"{slug}/") / TITLES).read_bytes())
    except FileNotFoundError:
        return None
    return titles
