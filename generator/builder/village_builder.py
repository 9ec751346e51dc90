"""Village builder: what one worker process needs to turn a village's folder into its site on disk."""

from __future__ import annotations

import hashlib
import json
import traceback
from collections.abc import Iterable, Iterator, Mapping
from contextlib import nullcontext
from dataclasses import replace
from datetime import date, timedelta
from itertools import chain
from typing import Any

from generator.builder.build_cache import BuildCache, BuiltSite
from generator.builder.jobs import (
    BlockedByPrivacy,
    BuildContext,
    BuildFailure,
    BuildResult,
    Result,
    VillageJob,
    manifest_path,
)
from generator.builder.write_output import write_files
from generator.checks.balances import clear_balance_cache
from generator.checks.check_village import CheckedVillage
from generator.checks.obligations import ObligationStatus
from generator.checks.receipt_checks import read_with_receipts
from generator.engine.page_renderer import PageRenderer
from generator.engine.public_receipts import receipt_file
from generator.messages import use_language
from generator.messages.languages import Language
from generator.messages.translate import lazy_messages
from generator.model.finding import SetupError
from generator.model.manifest import Manifest, manifest_of
from generator.model.receipt import Stored
from generator.model.site import File, Site
from generator.model.village import Village
from generator.pages.atom.correction_feeds import correction_news
from generator.pages.audit.correction_flags import correction_facts
from generator.pages.downloads.data_zip import NAME as ZIP
from generator.pages.household_comparison import household_facts
from generator.pages.renderer import Renderer
from generator.pages.search_index.village_search import TITLES, search_url
from generator.pages.village.receipt_list import receipt_paths
from generator.pages.village.village_site import village_sites
from generator.pages.village_data import VillageData, load_village
from generator.privacy.jpeg_metadata import is_bare_jpeg
from generator.privacy.leaks import Leak
from generator.privacy.privacy_gate import PrivacyGate, finding_of
from generator.readers.find_files import list_files
from generator.readers.package_reader import PackageReader
from generator.reports.finding_json import finding_as_dict
from generator.system.gc_pause import gc_paused


class VillageBuilder:
    """Builds villages, one after the other; made once per process."""

    def __init__(self, order: BuildContext) -> None:
        self._order = order
        self._intake = PackageReader(order.config)
        root, cache = order.config.root, order.templates
        self._renderer = Renderer(root / "site_config" / "theme", cache)
        self._shell = PageRenderer(root, order.config.settings, cache, order.setup)
        self._states = BuildCache(order.states, order.writer)
        self._guard = PrivacyGate(order.config, order.townships, order.as_of)

    def build(self, task: VillageJob) -> BuildResult | BlockedByPrivacy:
        """Read, judge, draw and write one village; nothing is written before all of it is drawn.

        Nor is it before the records and the finished pages were looked through for personal data.
        """
        order = self._order
        listing = list_files(task.village, order.config)
        leaks = self._guard.leaks_of_records(task.village, listing)
        if any(leak.is_error for leak in leaks):
            return self._withhold(task.village, leaks)
        # Judged once; what was said is told again in each further language.
        with lazy_messages() if order.config.languages else nullcontext():
            records = read_with_receipts(self._intake, task.village, order.config, listing)
            book = load_village(records, order.config, order.as_of, task.past.part())
        sites = village_sites(book, self._renderer, tuple(kin.line() for kin in task.villages))
        files = print_sites(self._shell, sites)
        self._shell.keep()
        site = sites[0][1]
        receipts = receipt_paths(book)
        # In the ZIP is nothing but what was looked at as a file of its own.
        looked_at = (file for file in files if not file.path.endswith(ZIP))
        shown = self._guard.leaks_of_files(task.village, chain(looked_at, self._doubtful(receipts)))
        if shown:
            return self._withhold(task.village, shown)
        slug, findings = task.village.slug, book.checked_village.findings
        manifest = _manifest(files, receipts)
        root = manifest.root
        files.append(File(manifest_path(slug), manifest.content(root)))
        left = self._states.begin(slug, chain((file.path for file in files), receipts), order.output)
        written = write_files(order.output, chain(files, self._receipts(receipts)), left, order.writer)
        state = BuiltSite(
            fingerprint=task.fingerprint.text,
            as_of=order.as_of,
            valid_until=_valid_until(book),
            stamps=written.stamps,
            summary=summary_of(book)
            | {"titles": titles_digest(site), "flagged": correction_facts(book)}
            | {"news": correction_news(book), "per_household": household_facts(book)},
            errors=[finding_as_dict(finding) for finding in findings if finding.is_error],
            warnings=len(leaks) + sum(not finding.is_error for finding in findings),
            receipts=task.fingerprint.receipts,
            root=root,
            history=task.past.told(),
        )
        self._states.save(slug, state)
        return BuildResult(
            slug, sum(len(made.pages) for _language, made in sites), written.changed, written.removed
        )

    def attempt(self, task: VillageJob) -> Result:
        """Build one village; its trouble must not cost the others their pages, and is reported whole.

        Raises SetupError: that is everybody's trouble.
        """
        try:
            with gc_paused():
                try:
                    return self.build(task)
                finally:
                    # Tables that are still known would be looked through, cell by cell.
                    clear_balance_cache()
        except SetupError:
            raise
        except Exception:
            return BuildFailure(task.village.slug, task.village.name, traceback.format_exc())

    def _receipts(self, paths: Mapping[str, Stored]) -> Iterator[File]:
        """Yield receipts one by one: a village may have more of them than should be in memory at once."""
        for path, stored in paths.items():
            yield receipt_file(self._order.config, path, stored)

    def _doubtful(self, paths: Mapping[str, Stored]) -> Iterator[File]:
        """Yield those receipts in which anything can be written: in pictures as we write them nothing can."""
        for file in self._receipts(paths):
            if not is_bare_jpeg(file.content):
                yield file

    def _withhold(self, village: Village, leaks: Iterable[Leak]) -> BlockedByPrivacy:
        output = self._order.output
        state = self._states.load(village.slug)
        names = sorted(state.stamps) if state is not None else []
        leaking = self._guard.leaking_files(village, output, names)
        removed = write_files(output, [], leaking).removed
        errors = [finding_as_dict(finding_of(leak)) for leak in leaks if leak.is_error]
        return BlockedByPrivacy(village.slug, village.name, errors, removed)


def _valid_until(book: VillageData) -> date | None:
    """Return the first later day on which the same records would make other pages."""
    later = book.checked_village.next_change
    tomorrow = book.checked_village.as_of + timedelta(days=1)
    return min(later or tomorrow, tomorrow) if book.corrections.has_undated else later


def _manifest(files: Iterable[File], receipts: Mapping[str, Stored]) -> Manifest:
    made = manifest_of(files)
    # A receipt is named by its hash, and was held against it a moment ago.
    return replace(made, files=made.files | {path: stored.sha256 for path, stored in receipts.items()})


def print_site(shell: PageRenderer, site: Site) -> list[File]:
    """Return the finished pages of a site as files."""
    return [File(page.path, shell.print(site, page)) for page in site.pages]


def print_sites(shell: PageRenderer, sites: Iterable[tuple[Language | None, Site]]) -> list[File]:
    """Return the pages of a site in all its languages, and its files."""
    files: list[File] = []
    for language, site in sites:
        with use_language(language):
            files += print_site(shell, site)
        files += site.files
    return files


def titles_digest(site: Site) -> str:
    """Return what changes with the titles of a village's pages: the portal must then be written anew.

    What a page's download holds is told there too, but not to the portal.
    """
    path = f"{search_url(site.url)}{TITLES}"
    kept = json.loads(next(file.content for file in site.files if file.path == path))
    told = [kept["name"], [page[:3] for page in kept["pages"]]]
    return hashlib.sha256(json.dumps(told).encode()).hexdigest()[:16]


def summary_of(book: VillageData) -> dict[str, Any]:
    """Return what the portal and the audit board say about a village."""
    checked_village, village = book.checked_village, book.village
    counts = {state.value: 0 for state in ObligationStatus}
    for obligation in checked_village.obligations:
        counts[obligation.state.value] += 1
    return {
        "slug": village.slug,
        "name": village.name,
        "kind": village.kind,
        "township": village.township,
        "closed": village.valid_to is not None,
        "households": village.households,
        "counts": counts,
        "held": sum(1 for resource in checked_village.package.resources if resource.is_held_back),
        "short": sum(
            1
            for obligation in checked_village.obligations
            if obligation.display is not None and obligation.display.is_short
        ),
        "corrected": len(book.corrections.entries),
        "late": [
            _late_facts(obligation) for obligation in checked_village.obligations if obligation.days_late
        ],
        "newest": _newest(checked_village),
    }


def _newest(checked_village: CheckedVillage) -> dict[str, list[str]]:
    """Return for each item that is owed period by period the newest period and how it stands."""
    newest: dict[str, list[str]] = {}
    for obligation in checked_village.obligations:
        if obligation.item.period_kind is not None:
            newest.setdefault(obligation.item.name, [obligation.period.title, obligation.state.value])
    return newest


def _late_facts(obligation: Any) -> Mapping[str, str]:
    posted = obligation.publication.posted_from if obligation.publication is not None else None
    return {
        "item": obligation.item.title,
        "period": obligation.period.title,
        "due": obligation.due.day.isoformat(),
        "posted": posted.isoformat() if posted else "",
        "days": str(obligation.days_late) if posted else "",
        "basis": obligation.basis,
    }
