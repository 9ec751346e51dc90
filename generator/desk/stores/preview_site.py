"""Renders a village's site, or one page of it, in memory, with the tables that are not published yet."""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial

from generator.compare.versions.kept_histories import KeptHistories
from generator.compare.versions.timeline import VillageHistory
from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.language.translate import user_language
from generator.core.values.period import stem_of
from generator.core.values.resource import Package, Publication
from generator.core.values.site import Site, page_path
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot, village_stats
from generator.desk.stores.keyed_cache import KeyedCache
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.publish.builder.make_site import print_site
from generator.read.package_reader import PackageReader
from generator.read.registers.receipt_store import look_up, store_of
from generator.read.village_receipts import check_receipts
from generator.render.data.load_village import load_village
from generator.render.data.public_receipts import receipt_file
from generator.render.localised_sites import editions_of, with_url_prefix
from generator.render.mkdocs.assets import content_styles, language_files, subsidy_files, theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.portal.dictionary_pages import DICTIONARY
from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from generator.render.village.period.receipt_list import receipt_paths
from generator.render.village.related_villages import SuperiorOffices, relatives_of
from generator.render.village_site import record_site, village_site

_CACHED_BYTES = 64 * 1024 * 1024
_BYTES_OF_ANY = 100_000


@dataclass(frozen=True, slots=True)
class DraftChange:
    """The unpublished tables of one village, and their lines of publications.csv."""

    village: Village
    tables: tuple[StagedTable, ...]
    lines: tuple[Publication, ...] = ()
    waiting: tuple[StagedTable, ...] = ()  # earlier months, which go out first


@dataclass(slots=True)
class _SiteRenderers:
    """The renderers, theme assets and portal guides of one county snapshot."""

    snapshot: CountySnapshot
    renderer: Renderer
    page_renderer: PageRenderer
    assets: dict[str, bytes]
    guides: dict[str, Site] = field(default_factory=dict)  # by language
    # MkDocs stores the page that it is rendering in its own objects, so only one thread may render at a time.
    lock: threading.Lock = field(default_factory=threading.Lock)


class Previewer:
    """Renders previews. A cached one waits for no other, and each snapshot's renderers are set up once."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        # Python runs one thread at a time: previews side by side end no sooner, and slow every other page.
        self._rendering = threading.Lock()
        self._renderers: _SiteRenderers | None = None
        self._histories = KeptHistories()
        self._cache: KeyedCache[dict[str, bytes]] = KeyedCache(
            _CACHED_BYTES, lambda files: _BYTES_OF_ANY + sum(map(len, files.values()))
        )

    def files(
        self,
        changes: Sequence[DraftChange],
        snapshot: CountySnapshot,
        day: date,
        kept_as: object,
        read: Callable[[Village], Package] | None = None,
        wanted: str = "",
    ) -> dict[str, bytes]:
        """Return every file of the villages' sites by its path; ``kept_as`` is the cache key.

        If the page of a changed table is ``wanted``, only that is made: most people look at no other.
        """
        if page_changes := [change for change in changes if wanted in _table_pages(change)]:
            changes = page_changes
            kept_as = (kept_as, wanted)
        else:
            wanted = ""
        language = _site_language(snapshot)
        kept_as = (kept_as, language and language.code)
        stats = [village_stats(change.village, snapshot.config) for change in changes]
        made_from = (tuple(changes), stats, snapshot.generation, day)
        with self._lock:
            renderers = self._renderers_for(snapshot)

        read = read or (lambda village: PackageReader(snapshot.config).read_package(village))

        def history(village: Village) -> VillageHistory:
            folders = (place.folder for place in snapshot.county.villages)
            return self._histories.of(village.folder, folders, snapshot.config)

        def make() -> dict[str, bytes]:
            with self._rendering:
                sites = [
                    _render(renderers, change, read(change.village), history(change.village), day, wanted)
                    for change in changes
                ]
            return {path: content for site in sites for path, content in site.items()}

        return self._cache.get(kept_as, made_from, make)

    def asset(self, path: str, snapshot: CountySnapshot) -> bytes | None:
        """Return a file of the theme, which all previews share; None for any other path."""
        with self._lock:
            return self._renderers_for(snapshot).assets.get(path)

    def guide(self, path: str, snapshot: CountySnapshot) -> bytes | None:
        """Return a page or file of the guides to filling in; None for any other path."""
        with self._lock:
            renderers = self._renderers_for(snapshot)
        language = _site_language(snapshot)
        code = language.code if language else ""
        with renderers.lock, use_language(language):
            if code not in renderers.guides:
                county = snapshot.county
                # A clerk may need the guide of an item that no village has used yet.
                items = snapshot.config.catalogue.versions
                renderers.guides[code] = portal_site(
                    snapshot.config, county.townships, (), renderers.renderer, also_described=items
                )
            site = _as_edition(renderers.guides[code], language)
            if not path.startswith(DICTIONARY):
                return None
            page = next((page for page in site.pages if page.path == path), None)
            if page is None:
                return next((file.content for file in site.files if file.path == path), None)
            return renderers.page_renderer.print(site, page)

    def _renderers_for(self, snapshot: CountySnapshot) -> _SiteRenderers:
        if self._renderers is None or self._renderers.snapshot is not snapshot:
            root, settings = snapshot.config.root, snapshot.config.settings
            with use_language(None):
                page_renderer = PageRenderer(root, settings)
                files = (*theme_files(root, settings), *content_styles(), *subsidy_files())
                files += language_files(page_renderer, snapshot.config.languages)
            assets = {file.path: file.content for file in files}
            self._renderers = _SiteRenderers(
                snapshot, Renderer(root / "site_config" / "theme"), page_renderer, assets
            )
        return self._renderers


def _site_language(snapshot: CountySnapshot) -> Language | None:
    """Return the reader's language if the site has it, and otherwise None, for Chinese."""
    reader = user_language()
    return next(
        (language for language in snapshot.config.languages if reader and language.code == reader.code), None
    )


def _as_edition(site: Site, language: Language | None) -> Site:
    """Return a site as the only edition, so that a preview has the same addresses in every language."""
    if language is None:
        return site
    editions = editions_of([language])
    return with_url_prefix(site, editions[0], editions)


def _table_pages(change: DraftChange) -> list[str]:
    stems = ((table.item.name, stem_of(table.period, table.slug)) for table in change.tables)
    return [page_path(f"{change.village.slug}/{item}/{stem}/") for item, stem in stems]


def _render(
    renderers: _SiteRenderers,
    change: DraftChange,
    package: Package,
    history: VillageHistory,
    day: date,
    wanted: str,
) -> dict[str, bytes]:
    config, village = renderers.snapshot.config, change.village
    store = store_of(config.settings)
    staged = with_staged(package, (*change.waiting, *change.tables), change.lines)
    records = check_receipts(staged, config, partial(look_up, store))
    village_data = load_village(records, config, day, history)
    offices = SuperiorOffices(renderers.snapshot.county, renderers.snapshot.config)
    village_data = replace(village_data, superiors=offices.of(village))
    language = _site_language(renderers.snapshot)
    with renderers.lock, use_language(language):
        for resource in village_data.checked_village.package.resources:
            if page_path(village_data.resource_url(resource)) == wanted:
                site = _as_edition(record_site(village_data, renderers.renderer, resource), language)
                return {file.path: file.content for file in print_site(renderers.page_renderer, site)}
        site = village_site(
            village_data, renderers.renderer, relatives_of(renderers.snapshot.county, village, day)
        )
        pages = list(print_site(renderers.page_renderer, _as_edition(site, language)))
    receipts = (receipt_file(config, path, receipt) for path, receipt in receipt_paths(village_data).items())
    return {file.path: file.content for file in (*pages, *site.files, *receipts)}
