"""The main job: makes the site of one village from its files. Start reading at ``SiteMaker.make_site``."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import NamedTuple

from generator.check.check_village import CheckedVillage
from generator.check.kept_versions import check_as_shown
from generator.compare.corrections.correction_kinds import CorrectionHistory
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import LastCommits
from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.language.translate import lazy_messages
from generator.core.values.receipt import Stored
from generator.core.values.resource import Package
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.site import File, Site
from generator.core.values.village import Superiors, Village
from generator.privacy.leaks import Leak
from generator.privacy.redact.jpeg_metadata import is_bare_jpeg
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.builder.closed_lists import closed_files
from generator.publish.builder.county_appearance import read_county_appearance
from generator.publish.builder.jobs import BuildContext
from generator.read.folders.find_files import VillageFiles
from generator.read.package_reader import PackageReader
from generator.read.tables.recent_tables import sharing_tables
from generator.read.village_receipts import read_with_receipts
from generator.render.data.load_village import load_village
from generator.render.data.public_receipts import receipt_file
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_zip import NAMES as ZIP_NAMES
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.moved_pages import has_moved_pages, moved_page
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES
from generator.render.village.period.receipt_list import receipt_paths
from generator.render.village.related_villages import VillageLink
from generator.render.village.shown_aspects import ShownAspects
from generator.render.village_site import home_site, in_each_language, record_site, village_sites

# A village's records, and the state of each receipt that they refer to, by its SHA-256.
Records = tuple[Package, Mapping[str, Stored]]


class VillageSources(NamedTuple):
    """The inputs of one village's site, apart from the county's configuration."""

    village: Village
    files: VillageFiles
    commits: LastCommits
    # The earlier versions of the village's records, from git and the publication log.
    timeline: Timeline
    superiors: Superiors
    # The villages that a township office lists on its home page.
    links: tuple[VillageLink, ...]


class ComparedVillage(NamedTuple):
    """A village whose records were checked, and compared with their published versions."""

    # The records and their corrections without masking, as the audit needs them.
    unmasked: tuple[CheckedVillage, CorrectionHistory]
    # Everything that the public pages are rendered from.
    village_data: VillageData


class VillageSite(NamedTuple):
    """A village's rendered site, in memory."""

    compared: ComparedVillage
    # The site in each language, Chinese first.
    editions: list[Site]
    files: list[File]
    # The receipts to publish, by their path in the site. Their contents are read only when needed.
    receipts: Mapping[str, Stored]


class Leaks(NamedTuple):
    """Personal data that was found in a rendered site, which therefore must not be written."""

    found: list[Leak]


class SiteMaker:
    """Makes the sites of villages. One instance serves many villages, so templates are loaded once."""

    def __init__(self, context: BuildContext, gate: PrivacyGate, page_renderer: PageRenderer) -> None:
        root = context.config.root
        self._context = context
        self._gate = gate
        self._page_renderer = page_renderer
        self._reader = PackageReader(context.config)
        self._renderer = Renderer(root / "site_config" / "theme")
        built_in_renderer = Renderer(TEMPLATES)
        self._aspects = ShownAspects(read_county_appearance(root), self._renderer, built_in_renderer)

    def make_site(
        self, sources: VillageSources, needs_pages: Callable[[VillageData], bool]
    ) -> VillageSite | ComparedVillage | Leaks:
        """Read a village's records, check them, compare them with the log, render the pages and scan them.

        The source files must already have passed the privacy scan. The work stops before rendering if
        ``needs_pages`` returns False.
        """
        # Lazy messages can be translated later, so the records are checked once for all languages.
        with lazy_messages(), sharing_tables():
            records = self.read_records(sources)
            checked = self._check_records(records)
            compared = self._compare_with_log(sources, records, checked)
        if not needs_pages(compared.village_data):
            return compared
        site = self._render_pages(sources, compared)
        return self._scan_pages(sources.village, site) or site

    def first_pages(self, sources: VillageSources, village_data: VillageData) -> Iterator[list[File]]:
        """Yield the page of the record that was saved last, and then the home page, each in all languages.

        Nothing more is yielded after a page with personal data; the scan of the whole site will report it.
        """
        links = tuple(link.line() for link in sources.links)
        makers: list[Callable[[VillageData, Renderer], Site]] = [partial(home_site, villages=links)]
        if resources := village_data.checked_village.package.resources:
            saved = {file.display_path: file.modified() for file in sources.files.files}
            newest = max(resources, key=lambda resource: saved.get(resource.path, 0))
            makers.insert(0, partial(record_site, resource=newest))
        for make in makers:
            sites = in_each_language(village_data, self._renderer, make)
            files = print_sites(self._page_renderer, sites)
            pages = [file for file in files if file.path.endswith(".html")]
            if self._gate.leaks_of_files(sources.village, pages):
                return
            yield pages

    def read_records(self, sources: VillageSources) -> Records:
        """Parse the village's files into typed tables, and look up their receipts."""
        return read_with_receipts(self._reader, sources.village, self._context.config, sources.files)

    def _check_records(self, records: Records) -> CheckedVillage:
        """Run all checks. A record with an error is replaced by its last published version, if it has one."""
        package, _receipts = records
        return check_as_shown(package, self._context.config, self._context.as_of)

    def _compare_with_log(
        self, sources: VillageSources, records: Records, checked: CheckedVillage
    ) -> ComparedVillage:
        """Find what has changed since it was published, and gather the data that the pages need."""
        context = self._context
        corrections = read_corrections(checked, sources.timeline, context.config)
        village_data = load_village(
            records,
            context.config,
            context.as_of,
            history=(sources.commits, sources.timeline),
            describe=self._aspects.of,
            today=context.today,
            checked=(checked, corrections),
        )
        return ComparedVillage((checked, corrections), replace(village_data, superiors=sources.superiors))

    def _render_pages(self, sources: VillageSources, compared: ComparedVillage) -> VillageSite:
        village_data = compared.village_data
        links = tuple(link.line() for link in sources.links)
        sites = village_sites(village_data, self._renderer, links)
        files = print_sites(self._page_renderer, sites)
        if self._context.has_closed_pages:
            files += closed_files(village_data, sites, self._renderer, self._page_renderer)
        if has_moved_pages(village_data.config):
            files += [moved_page(page.url) for page in sites[0][1].pages]
        if village_data.shown:
            files.append(File(f"{village_data.url}{SHOWN}", village_data.shown.content()))
        editions = [site for _language, site in sites]
        return VillageSite(compared, editions, files, receipt_paths(village_data))

    def _scan_pages(self, village: Village, site: VillageSite) -> Leaks | None:
        # A ZIP is skipped because each of its members is also among the files.
        files = (file for file in site.files if not file.path.endswith(ZIP_NAMES))
        receipts = receipt_files(self._context.config, site.receipts)
        # A JPEG without metadata, as the importer writes them, has no text to scan.
        receipts_with_text = (file for file in receipts if not is_bare_jpeg(file.content))
        leaks = self._gate.leaks_of_files(village, chain(files, receipts_with_text))
        return Leaks(leaks) if leaks else None


def receipt_files(config: CountyConfig, receipts: Mapping[str, Stored]) -> Iterator[File]:
    """Yield receipts one by one: a village may have more of them than should be in memory at once."""
    for path, stored in receipts.items():
        yield receipt_file(config, path, stored)


def print_site(page_renderer: PageRenderer, site: Site) -> list[File]:
    """Return the finished pages of a site as files."""
    return [File(page.path, page_renderer.print(site, page)) for page in site.pages]


def print_sites(page_renderer: PageRenderer, sites: Iterable[tuple[Language | None, Site]]) -> list[File]:
    """Return the pages of a site in all its languages, and its files."""
    files: list[File] = []
    for language, site in sites:
        with use_language(language):
            files += print_site(page_renderer, site)
        files += site.files
    return files
