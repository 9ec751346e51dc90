"""Renders the posters of one village and period, starting from the county's root folder."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator.check.registry import require_valid_checks
from generator.core.config.translations import load_language
from generator.core.language import _, use_language
from generator.core.language.languages import SOURCE, SOURCE_CODES, Language
from generator.core.language.translate import lazy_messages
from generator.core.values.finding import Finding, SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.resource import Resource
from generator.core.values.site import File
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.community_terms import own_terms
from generator.render.data.load_village import load_village, read_history
from generator.render.data.public_table import is_on_display
from generator.render.data.village_data import VillageData
from generator.render.localised_sites import main_language
from generator.render.mkdocs.poster_pdf import pdf_of
from generator.render.renderer import Renderer
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.poster_page import (
    MOST_ROWS,
    PosterView,
    poster_html,
    poster_view,
    resources_for,
)


@dataclass(frozen=True, slots=True)
class Poster:
    """One poster: its title, its PDF, and the facts that the command reports about it."""

    title: str
    file: File
    pages: int
    is_held_back: bool
    is_closed: bool  # whether the list's names are omitted
    # Whether the poster leaves out some rows.
    is_cut: bool
    missing: str  # the characters that no font covers
    is_list: bool = False  # whether it shows a list of persons
    is_lacking: bool = False  # whether the list should be on display, but is not on this machine


@dataclass(frozen=True, slots=True)
class Posters:
    """Renders a village's posters. None may be printed if the privacy scan found ``leaks``.

    ``language`` is that of the sheets; None is simplified Chinese.
    """

    village_data: VillageData
    leaks: tuple[Finding, ...]
    renderer: Renderer
    guard: PrivacyGate
    log_head: str = ""
    language: Language | None = None

    def in_language(self, code: str) -> Posters:
        """Return these posters in another language. The site need not have pages in that language."""
        if code in SOURCE_CODES:
            return replace(self, language=None)
        config = self.village_data.config
        of_site = {language.code: language for language in config.languages}
        return replace(self, language=of_site.get(code) or load_language(config.root, code))

    def print(
        self, file_stem: str, items: Sequence[str] = (), *, paper: str = "a4", most_rows: int = MOST_ROWS
    ) -> Iterator[Poster]:
        """Yield a PDF for each disclosure of the period; raises SetupError where no PDF can be made."""
        for resource in resources_for(self.village_data, file_stem, items):
            view = self._view(resource, most_rows)
            pdf = pdf_of(self._scanned_html(resource, view, paper))
            obligation = self.village_data.obligations.get(resource.path)
            yield Poster(
                title=self._title(resource),
                file=File(f"{self._file_stem(resource, paper)}.pdf", pdf.content),
                pages=pdf.pages,
                is_held_back=resource.is_held_back,
                is_closed=resource.path in self.village_data.closed,
                is_cut=bool(view.left_out),
                missing=pdf.missing,
                is_list=resource.item.is_private,
                is_lacking=resource.private_list.is_forgotten and is_on_display(obligation),
            )

    def html_of(self, resource: Resource) -> str:
        """Return one poster for A4 as a page that a browser can print; raises SetupError for a leak."""
        return self._scanned_html(resource, self._view(resource, MOST_ROWS), "a4")

    def _view(self, resource: Resource, most_rows: int) -> PosterView:
        with use_language(self.language):
            return poster_view(self.village_data, resource, most_rows=most_rows, log_head=self.log_head)

    def _title(self, resource: Resource) -> str:
        """Return a poster's title for a message to the user, whose language may differ from the sheet's."""
        with own_terms(self.village_data):
            return resource_title(resource)

    def _scanned_html(self, resource: Resource, view: PosterView, paper: str) -> str:
        with use_language(self.language):
            html = poster_html(view, self.renderer, paper)
        # Remove the hashes before the scan: printed in groups of four, they can look like phone or card
        # numbers.
        scanned = html.replace(view.log_head, "").replace(view.proof.short if view.proof else "", "")
        file = File(f"{self._file_stem(resource, paper)}.html", scanned.encode("utf-8"))
        if self.guard.leaks_of_files(self.village_data.village, [file]):
            raise SetupError(
                _(
                    "{title} contains personal information that must not be disclosed and was not printed"
                ).format(title=self._title(resource))
            )
        return html

    def _file_stem(self, resource: Resource, paper: str) -> str:
        stem = f"{self.village_data.village.slug}-{resource.item.name}-{resource.stem}-{paper}"
        if self.language == main_language(self.village_data.config.languages):
            return stem
        # Expired posters are recognised by the name before the last hyphen, so the tag must have none.
        code = self.language.code if self.language else SOURCE
        return f"{stem}.{code.replace('-', '_')}"


def open_posters(root: Path, village: str, as_of: date, today: date | None = None) -> Posters:
    """Load ``village`` (slug, code or name) for printing posters as of a date; raises SetupError.

    A list of persons may be printed before its display period, but not if that period has ended by the real
    date ``today``.
    """
    config = current_config(root)
    require_valid_checks(config.catalogue)
    county = walk_county(config)
    chosen = county.village_named(village)
    if chosen is None:
        raise SetupError(_("Village “{village}” not found").format(village=village))
    with lazy_messages():
        records = read_with_receipts(PackageReader(config), chosen, config)
        village_data = load_village(
            records, config, as_of, read_history(chosen, config), today=max(as_of, today or as_of)
        )
    return next(posters_of([village_data], root, PrivacyGate(config, county.townships, as_of)))


def posters_of(villages: Iterable[VillageData], root: Path, guard: PrivacyGate) -> Iterator[Posters]:
    """Yield the posters of each loaded village of the county at ``root``, in the site's main language."""
    renderer = Renderer(root / "site_config" / "theme")
    log_head = _log_head(root)
    for village_data in villages:
        leaks = [leak for leak in guard.leaks_of_records(village_data.village) if leak.is_error]
        language = main_language(village_data.config.languages)
        yield Posters(village_data, tuple(map(finding_of, leaks)), renderer, guard, log_head, language)


def try_poster_templates(root: Path, as_of: date) -> None:
    """Render and discard the poster of each item's last record in every village; raises SetupError."""
    renderer = Renderer(root / "site_config" / "theme")
    if renderer.is_stock:
        return
    config = current_config(root)
    reader = PackageReader(config)
    for village in walk_county(config).villages:
        records = read_with_receipts(reader, village, config)
        village_data = load_village(records, config, as_of, read_history(village, config))
        for resources in village_data.items.values():
            for resource in resources[-1:]:
                poster_html(poster_view(village_data, resource), renderer, "a4")


def _log_head(root: Path) -> str:
    """Return the SHA-256 of the newest log entry, or "" if the publication log is missing or invalid."""
    try:
        entries, faults = read_log((root / LOG).read_bytes())
    except OSError:
        return ""
    return entries[-1].digest if entries and not faults else ""
