"""Brings one village's site on disk up to date, and returns its new cache entry.

``reuse`` decides which work can be skipped, and ``make_site`` does the rest.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date, timedelta
from itertools import chain

from generator.check.check_village import CheckedVillage
from generator.check.reports.finding_json import masked
from generator.check.reports.record_forms import with_record_forms
from generator.compare.corrections.correction_kinds import CorrectionHistory
from generator.compare.corrections.published_corrections import harmless_first_line
from generator.compare.versions.first_line import NO_HARMLESS_LINE
from generator.compare.versions.online_days import may_begin_today
from generator.compare.versions.timeline import Timeline
from generator.core.language.translate import lazy_messages
from generator.core.system.gc_pause import gc_paused
from generator.core.system.packed_text import digest_of
from generator.core.values.finding import SetupError
from generator.core.values.manifest import Manifest, manifest_of
from generator.core.values.per_village import forget_village
from generator.core.values.receipt import Stored
from generator.core.values.site import File
from generator.core.values.village import Village
from generator.privacy.leaks import Leak
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.publish.builder.built_sites import BuiltSite
from generator.publish.builder.config_cache import pickled_values
from generator.publish.builder.data_digest import data_digest
from generator.publish.builder.digests import VillageDigest, village_digest
from generator.publish.builder.flag_cache import PackedFlags, pack_flags
from generator.publish.builder.flag_inputs import flag_inputs, hash_files
from generator.publish.builder.jobs import (
    BlockedByPrivacy,
    BuildContext,
    BuildFailure,
    BuildResult,
    Result,
    VillageJob,
    manifest_path,
)
from generator.publish.builder.make_site import (
    ComparedVillage,
    Leaks,
    SiteMaker,
    VillageSite,
    VillageSources,
    receipt_files,
)
from generator.publish.builder.reuse import PreviousBuild, source_digest
from generator.publish.builder.summarise_village import summary_details, with_audit_texts
from generator.publish.builder.village_output import village_files
from generator.publish.builder.write_output import file_stats, write_files
from generator.read.registers.receipt_store import store_of
from generator.read.stems.village_files import list_files
from generator.render.data.load_village import check_with_corrections
from generator.render.data.lookups.guides_in_force import next_change_of_guides
from generator.render.data.village_data import VillageData
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.village_summaries import SummaryDetails, pack_summary

# A build prints only the number of warnings, except for these, which explain why something is missing from
# the site.
_PRINTED_WARNINGS = ("display-endless", "shown-withdrawn", "list-waiting")
# With these findings, pages depend on the private repository's history. No digest covers that history, and a
# purge or a deeper fetch can change it without changing a file.
_NEED_PRIVATE_HISTORY = ("list-waiting", "seal-stale")


class VillageBuilder:
    """Builds villages, one after the other; made once per process."""

    def __init__(self, context: BuildContext) -> None:
        config = context.config
        self._context = context
        self._page_renderer = PageRenderer(config.root, config.settings, context.templates, context.setup)
        self._gate = PrivacyGate(config, context.townships, context.as_of)
        self._maker = SiteMaker(context, self._gate, self._page_renderer)
        self._attempts = 0

    def attempt(self, job: VillageJob) -> Result:
        """Build one village; an exception becomes a BuildFailure, so that the other villages go on.

        Raises SetupError, which concerns every village.
        """
        self._attempts += 1
        try:
            # Skip garbage collection for the first village. Most builds have only one, and the first
            # collection is slow because it visits everything that was loaded.
            with gc_paused(collects=self._attempts > 1):
                try:
                    return self.build(job)
                finally:
                    # The garbage collector would otherwise visit every cell of the cached tables.
                    forget_village()
        except SetupError:
            raise
        except Exception:
            return BuildFailure(job.village.slug, job.village.name, traceback.format_exc())

    def build(self, job: VillageJob) -> BuildResult | BlockedByPrivacy:
        """Make and write one village's site, unless the site on disk is up to date.

        Writes only after every page is rendered, and records and pages have passed the privacy scan.
        """
        sources = self._sources(job)
        slug = job.village.slug
        if job.is_current:
            # No pages were made, and no files changed or removed.
            return BuildResult(slug, 0, 0, 0, site=job.former, flags=self._flags_alone(sources))
        previous = self._previous_build(job, sources)
        if previous.nothing_changed():
            return self._keep_pages(slug, previous.site, self._flags_alone(sources))
        if previous.records_were_scanned():
            return self._rebuild(sources, previous, previous.site.privacy_warnings)
        leaks = self._gate.leaks_of_records(job.village, sources.files)
        if any(leak.is_error for leak in leaks):
            return self._withhold(job.village, leaks, previous.on_disk)
        return self._rebuild(sources, previous, privacy_warnings=len(leaks))

    def _sources(self, job: VillageJob) -> VillageSources:
        files = list_files(job.village, self._context.config)
        commits, timeline = job.past.part()
        return VillageSources(job.village, files, commits, timeline, job.superiors, job.villages)

    def _previous_build(self, job: VillageJob, sources: VillageSources) -> PreviousBuild:
        context = self._context
        settings = context.config.settings
        git_history = sources.timeline._replace(logged="")
        digest = village_digest(
            job.village,
            sources.files,
            context.inputs_digest,
            sources.commits,
            f"{job.villages!r}{job.superiors!r}{git_history.digest}",
            store_of(settings),
        )
        on_disk = village_files(context.output, job.village.slug, settings.languages)
        return PreviousBuild(job.former, context, job.village.slug, digest, sources.timeline.logged, on_disk)

    def _rebuild(
        self, sources: VillageSources, previous: PreviousBuild, privacy_warnings: int
    ) -> BuildResult | BlockedByPrivacy:
        """Make the site of a village whose records have passed the privacy scan, and act on the outcome."""
        rendered_from = ""

        def needs_pages(village_data: VillageData) -> bool:
            nonlocal rendered_from
            self._write_first_pages(sources, village_data)
            # A first build skips this slow digest, and relies on ``BuiltSite.first_line`` instead.
            if previous.site.root:
                rendered_from = previous.digest.text + data_digest(village_data)
            return not previous.rendered_the_same(rendered_from)

        outcome = self._maker.make_site(sources, needs_pages)
        self._page_renderer.keep()
        if isinstance(outcome, Leaks):
            return self._withhold(sources.village, outcome.found, previous.on_disk)
        if isinstance(outcome, ComparedVillage):
            digest = source_digest(previous.digest, previous.logged)
            entry = replace(previous.site, source_digest=digest, first_line=NO_HARMLESS_LINE)
            flags = self._flags(outcome.unmasked, sources) if self._context.has_audit_site else None
            return self._keep_pages(previous.slug, entry, flags)
        return self._write(outcome, sources, previous, privacy_warnings, rendered_from)

    def _write_first_pages(self, sources: VillageSources, village_data: VillageData) -> None:
        """Write the pages that somebody at the preview is waiting for."""
        context = self._context
        if context.first_pages is None:
            return
        for pages in self._maker.first_pages(sources, village_data):
            write_files(context.output, pages, (), context.writer)
            context.first_pages([page.path for page in pages])

    def _keep_pages(self, slug: str, entry: BuiltSite, flags: PackedFlags | None) -> BuildResult:
        return BuildResult(slug, 0, 0, 0, site=self._with_manifest_stat(slug, entry), flags=flags)

    def _write(
        self,
        site: VillageSite,
        sources: VillageSources,
        previous: PreviousBuild,
        privacy_warnings: int,
        rendered_from: str,
    ) -> BuildResult:
        """Write a site with its manifest and receipts, and delete the village's other output files."""
        context = self._context
        slug = previous.slug
        village_data = site.compared.village_data
        manifest = _manifest(site.files, site.receipts)
        details = summary_details(village_data, site.editions[0])
        details = with_audit_texts(details, village_data, context.audit_step)
        entry = _built_site(
            village_data, details, previous.digest, sources.timeline, manifest.root, privacy_warnings
        )

        manifest_file = File(manifest_path(slug), manifest.content(entry.root))
        files = chain(site.files, [manifest_file], receipt_files(context.config, site.receipts))
        written = write_files(context.output, files, previous.on_disk, context.writer)
        entry = self._with_manifest_stat(slug, replace(entry, rendered_from=rendered_from))

        # The files are on disk now, so the audit can reuse their memory.
        site.files.clear()
        village_data.forget()
        flags = None
        # The build after the expected log entry would otherwise read the village again only for its flags.
        if context.has_audit_site or (context.is_audit_next and entry.first_line.certain_digest):
            flags = self._flags(site.compared.unmasked, sources)
        pages = sum(len(edition.pages) for edition in site.editions)
        return BuildResult(slug, pages, written.changed, written.removed, site=entry, flags=flags)

    def _flags(
        self, checked: tuple[CheckedVillage, CorrectionHistory], sources: VillageSources
    ) -> PackedFlags:
        context = self._context
        timeline = sources.timeline
        # The desk shows these flags to each auditor in their own language.
        with lazy_messages():
            flags, summary, index = context.audit_step.flags(checked, timeline, context.config)
            files = hash_files(sources.village, sources.files, context.config)
        inputs = flag_inputs(files, timeline, context.config, context.setup, context.as_of)
        return PackedFlags(
            pack_flags(flags), pack_flags(summary), pickled_values(index), inputs, digest_of(timeline.logged)
        )

    def _flags_alone(self, sources: VillageSources) -> PackedFlags | None:
        """Return the packed red flags of a village whose pages are reused; None if no audit site is built.

        Flags can change while the pages do not, because they also depend on the date and on private files.
        """
        context = self._context
        if not context.has_audit_site:
            return None
        package, _receipts = self._maker.read_records(sources)
        checked = check_with_corrections(package, context.config, context.as_of, sources.timeline)
        return self._flags(checked, sources)

    def _with_manifest_stat(self, slug: str, site: BuiltSite) -> BuiltSite:
        return replace(site, stats=file_stats(self._context.output, [manifest_path(slug)]))

    def _withhold(self, village: Village, leaks: Iterable[Leak], on_disk: set[str]) -> BlockedByPrivacy:
        """Leave the village's earlier pages in place, except those that show personal data."""
        output = self._context.output
        leaking = self._gate.leaking_files(village, output, sorted(on_disk))
        removed = write_files(output, [], leaking).removed
        errors = [masked(finding_of(leak)) for leak in leaks if leak.is_error]
        return BlockedByPrivacy(village.slug, village.name, errors, removed)


def _built_site(
    village_data: VillageData,
    details: SummaryDetails,
    digest: VillageDigest,
    timeline: Timeline,
    root_hash: str,
    leaks: int,
) -> BuiltSite:
    """Return the cache entry of a rendered village; ``leaks`` counts the privacy scan's warnings."""
    findings = village_data.checked_village.findings
    errors = [finding for finding in findings if finding.is_error]
    return BuiltSite(
        source_digest=source_digest(digest, timeline.logged),
        as_of=village_data.checked_village.as_of,
        valid_until=_valid_until(village_data),
        summary=pack_summary(village_data.village, details, village_data.checked_village.as_of),
        errors=list(map(masked, with_record_forms(errors, village_data.config))),
        warnings=leaks + sum(not finding.is_error for finding in findings),
        reminders=[masked(finding) for finding in findings if finding.code in _PRINTED_WARNINGS],
        privacy_warnings=leaks,
        receipts=digest.receipts,
        root=root_hash,
        records=digest.records,
        first_line=harmless_first_line(
            village_data.checked_village,
            timeline,
            village_data.config,
            village_data.shown,
            has_corrections=bool(village_data.corrections.entries),
        ),
    )


def _valid_until(village_data: VillageData) -> date | None:
    """Return the first future date on which the pages would change although the records do not.

    Returns None if there is no such date, and today's date if every build must read the records again.
    """
    as_of = village_data.checked_village.as_of
    if any(finding.code in _NEED_PRIVATE_HISTORY for finding in village_data.checked_village.findings):
        return as_of
    awaits_log = village_data.corrections.has_undated or may_begin_today(village_data.checked_village)
    later = min(
        village_data.checked_village.next_change or date.max,
        as_of + timedelta(days=1) if awaits_log else date.max,
        *village_data.awaited,
        next_change_of_guides(village_data.config, village_data.village.kind, as_of),
    )
    return None if later == date.max else later


def _manifest(files: Iterable[File], receipts: Mapping[str, Stored]) -> Manifest:
    manifest = manifest_of(files)
    # Receipts need no hashing here: each was verified against its SHA-256 when it was read for the scan.
    return replace(
        manifest, files=manifest.files | {path: stored.sha256 for path, stored in receipts.items()}
    )
