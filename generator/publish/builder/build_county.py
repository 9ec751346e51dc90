"""Runs the incremental build of a whole county, from source files to static sites.

The "portal" is the county's own site, which leads to the villages. The "audit site" shows auditors the "red
flags", which are questions about suspicious records. A village is "withheld" if it was not built because
personal data was found.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Protocol

from generator.check.reports.finding_json import masked
from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import engine_of, engine_version, is_older
from generator.core.config.settings import Settings, lists_folder
from generator.core.git.repository_health import require_git
from generator.core.language import _
from generator.core.system.cache_database import (
    CacheDatabase,
    DamagedCacheError,
    delete_database,
    open_database,
)
from generator.core.system.cache_file import write_bytes_atomic
from generator.core.system.disk_errors import build_disk_errors
from generator.core.system.file_stats import digest, racy_threshold
from generator.core.system.loaded_program import ProgramState, require_unchanged_program, reread_engine_state
from generator.core.system.verbose import log_step
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.privacy.scan.private_folders import require_private_root, require_receipt_store
from generator.publish.builder.audit_step import AuditStep
from generator.publish.builder.build_lock import LOCK_TIMEOUT, build_lock
from generator.publish.builder.build_paths import HASHED, BuildPaths
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.built_sites import AUDIT, NEVER_BUILT, PORTAL, BuiltSites
from generator.publish.builder.config_cache import (
    LoadedConfig,
    cached_config,
    cached_villages,
    layout_digest,
)
from generator.publish.builder.find_changes import find_changed_villages, open_roots
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.forget_purged import PurgedListsError, forget_purged, predates_erasure
from generator.publish.builder.frame_cache_guard import discard_foreign_cache
from generator.publish.builder.jobs import BuildContext, BuildResult, VillageJob
from generator.publish.builder.portal.build_portal import PortalVillage, write_portal
from generator.publish.builder.portal.page_groups import SiteTarget, adopt_unrecorded_files
from generator.publish.builder.portal.portal_context import PortalContext
from generator.publish.builder.scan_other_files import has_stray_folders, other_file_leaks
from generator.publish.builder.village_output import manifest_at, village_files
from generator.publish.builder.workers.executors import BuildExecutor, ProcessPool
from generator.publish.builder.write_output import WriteResult, require_own_output, write_files
from generator.read.folders.find_files import County

__all__ = ["BuildPaths", "run_build"]


class AuditWithWorklist(AuditStep, Protocol):
    """An audit step that also writes the worklist: the pages that list red flags for the auditor."""

    def write_worklist(
        self, config: CountyConfig, county: County, context: PortalContext, flags: FlagCache, lists_head: str
    ) -> tuple[list[str], WriteResult]:
        """Return the worklist's front page in each edition, and write its other pages to disk.

        The result's paths are all those pages, including the unchanged ones.
        """


def run_build(
    root: Path,
    paths: BuildPaths,
    *,
    as_of: date | Callable[[Settings], date],
    audit_step: AuditWithWorklist,
    executor: BuildExecutor | None = None,
    workers: int = 1,
    is_whole: bool = False,
    progress: Callable[[int, int, str], None] = lambda done, total, name: None,
    lock_timeout: float = LOCK_TIMEOUT,
    notify: Callable[[str], None] = lambda text: None,
    today: date | None = None,
    has_audit_site: bool = True,
    is_audit_next: bool = False,
    has_closed_pages: bool = True,
    first_pages: Callable[[Iterable[str]], None] | None = None,
) -> BuildReport:
    """Build all sites of the county at ``root`` for the date ``as_of``; raises SetupError.

    The pages of unchanged villages are trusted, unless ``is_whole`` asks to hash every record and page.
    ``executor`` builds the villages; the default uses ``workers`` processes on this machine. If another build
    is writing to the same folder, this one waits for up to ``lock_timeout`` seconds. ``notify`` receives
    notices for the operator.

    ``today`` is the real date. Except in a demo county, a list of persons that has expired by then is not
    published, whatever ``as_of`` says. If ``has_audit_site`` is False, the audit site and its red flags are
    left out. ``is_audit_next`` says that a build with them follows the publication.

    A preview with one worker passes ``first_pages``. ``BuildContext`` explains it, and ``has_closed_pages``.
    """

    def run_steps() -> BuildReport:
        with build_disk_errors(str(paths.flags)):
            paths.flags.parent.mkdir(parents=True, exist_ok=True)
        program = reread_engine_state()
        require_unchanged_program(program)
        with open_database(paths.cache, program) as cache, ExitStack() as stack:
            log_step(_("Reading the settings and the villages' names"))
            build = _Build(
                root=root,
                paths=paths,
                as_of=as_of,
                notify=notify,
                cache=cache,
                stack=stack,
                today=today,
                audit_step=audit_step,
                program=program,
                has_audit_site=has_audit_site,
                is_audit_next=is_audit_next,
                has_closed_pages=has_closed_pages,
            )
            if not build.finds_leaks_beside_villages():
                log_step(_("Finding the villages that changed"))
                jobs = build.find_jobs(is_whole=is_whole)
                build.remove_gone_villages()
                log_step(_("Building the villages that changed"))
                build.write_villages(jobs, executor or ProcessPool(workers), progress, first_pages)
                # Free the jobs before building the portal, to keep peak memory low.
                del jobs
                build.collect_findings()
                log_step(_("Building the county's portal and the audit pages"))
                build.write_portal()
            return build.report

    with build_lock(paths.states, lock_timeout=lock_timeout, notify=notify):
        require_own_output(root, (paths.site, paths.audit, paths.states.parent))
        forget_purged(root, paths)
        try:
            return run_steps()
        except PurgedListsError as purged:
            forget_purged(root, paths, purged.folder)
        except DamagedCacheError:
            # There is only one retry, so handle any purge of the private repository now: it would otherwise
            # interrupt the retry with PurgedListsError.
            forget_purged(root, paths, lists_folder(root))
            delete_database(paths.cache)
            delete_database(paths.flags)
        try:
            return run_steps()
        except DamagedCacheError as error:
            # A newly created cache failed too, so the cause is either the disk or a bug.
            if not error.is_disk_fault:
                raise
            with build_disk_errors(str(paths.cache)):
                raise OSError(0, str(error)) from error


class _Build:
    """The steps of one build, and what they share: the county, the cache and the report."""

    def __init__(
        self,
        root: Path,
        paths: BuildPaths,
        as_of: date | Callable[[Settings], date],
        notify: Callable[[str], None],
        cache: CacheDatabase,
        stack: ExitStack,
        today: date | None,
        audit_step: AuditWithWorklist,
        *,
        program: ProgramState,
        has_audit_site: bool,
        is_audit_next: bool,
        has_closed_pages: bool,
    ) -> None:
        """Load the configuration and list the villages, while git looks for changes in the background."""
        self._paths = paths
        self._cache = cache
        self._audit_step = audit_step
        # A file that was modified after this time is too recent for its size and time to be trusted.
        before = racy_threshold()
        self._loaded = _checked_config(root, cache, before, program, notify)
        self._config = config = self._loaded.config
        # A purge of the private repository can be detected only now, because its folder is named in the
        # settings, which were just loaded.
        if predates_erasure(root, paths, config.settings.lists.folder):
            raise PurgedListsError(config.settings.lists.folder)
        self._roots = open_roots(config.settings, before, stack)
        self._layout = layout_digest(self._loaded, before)
        self._county = cached_villages(self._loaded, cache, self._layout)
        self._sites = BuiltSites(cache)
        day = as_of if isinstance(as_of, date) else as_of(config.settings)
        self._context = BuildContext(
            config,
            self._loaded.digest,
            day,
            paths.site,
            paths.states,
            self._county.townships,
            has_audit_site=has_audit_site,
            is_audit_next=is_audit_next,
            has_closed_pages=has_closed_pages,
            audit_step=audit_step,
        )
        if today != day and not config.settings.is_demo:
            self._context = replace(self._context, today=today)
        self._flags = FlagCache(
            stack.enter_context(open_database(paths.flags, program)), day, config, self._county.villages
        )
        self.report = BuildReport()

    def finds_leaks_beside_villages(self) -> bool:
        """Return whether a file outside the villages' folders has personal data, which stops the build."""
        key = digest((self._layout, self._context.as_of))
        if not self._cache.get_json("clean scan", key):
            self.report.errors = other_file_leaks(self._config, self._county, self._context.as_of)
            if self._layout and not self.report.errors and not has_stray_folders(self._config, self._county):
                self._cache.replace_json("clean scan", key, True)
        return bool(self.report.errors)

    def find_jobs(self, *, is_whole: bool) -> list[VillageJob]:
        """Return a job for each village that may have changed, or whose red flags are out of date.

        Every village gets a job with ``is_whole``, and when the pages on disk are not marked as trusted, as
        after a refused publication.
        """
        is_whole = is_whole or not self._paths.overview.is_file()
        if not is_whole and self._paths.overview.read_bytes() == HASHED:
            self._context = replace(self._context, are_pages_hashed=True)
        jobs = list(
            find_changed_villages(
                self._county,
                self._context,
                self._roots,
                self._sites,
                self._cache,
                is_whole=is_whole,
                has_flags=self._flags.is_current,
            )
        )
        self.report.unchanged = len(self._county.villages) - len(jobs)
        # Clearing the cached file stats makes the worker hash the pages instead of trusting them.
        return [replace(job, former=replace(job.former, stats={})) for job in jobs] if is_whole else jobs

    def write_villages(
        self,
        jobs: Sequence[VillageJob],
        executor: BuildExecutor,
        progress: Callable[[int, int, str], None],
        first_pages: Callable[[Iterable[str]], None] | None,
    ) -> None:
        """Run the jobs on ``executor``, and save a cache entry for each village that succeeds."""
        discard_foreign_cache(self._context.templates, self._cache.program)
        by_slug = {job.village.slug: job for job in jobs}
        # Clear each village's cached input digest first. If its job fails or is killed, the next build then
        # sees it as changed.
        self._sites.save({slug: replace(job.former, inputs="", stats={}) for slug, job in by_slug.items()})
        self._flags.forget(by_slug)
        write_bytes_atomic(str(self._paths.overview), b"")
        context = replace(self._context, first_pages=first_pages)
        for done, result in enumerate(executor.run_jobs(jobs, context), start=1):
            self.report.add(result)
            if isinstance(result, BuildResult):
                job = by_slug[result.slug]
                # A file that was modified during or just before the build may differ from what ``job.inputs``
                # describes. Cache no input digest in that case.
                is_stable = all(content_root.stat_digest(job.village.folder) for content_root in self._roots)
                site = replace(result.site, inputs=job.inputs if is_stable else "")
                self._sites.save({result.slug: site})
                if result.flags:
                    self._flags.save(result.slug, site, result.flags)
            progress(done, len(jobs), result.slug if isinstance(result, BuildResult) else result.name)
        self.report.failures.sort(key=lambda failure: failure.slug)
        self.report.withheld.sort(key=lambda withheld: withheld.slug)

    def remove_gone_villages(self) -> None:
        """Remove the sites of villages whose folders no longer exist."""
        output = self._paths.site
        built = self._sites.names() - {PORTAL, AUDIT}
        if self._sites.get(PORTAL) is NEVER_BUILT:
            # The cache is empty, but an earlier build may have left a site. Its manifest lists the villages.
            manifests = manifest_at(output / MANIFEST).parts
            built |= {part.partition("/")[0] for part in manifests if part[:1].isalnum()}
        for slug in built - {village.slug for village in self._county.villages}:
            files = village_files(output, slug, self._config.settings.languages)
            self.report.removed += write_files(output, [], files).removed
            self._sites.forget(slug)
        self._flags.forget(self._flags.digests().keys() - {village.slug for village in self._county.villages})

    def collect_findings(self) -> None:
        """Report the findings of the county's folders and of every village, built now or earlier.

        The cached findings of a village that could not be built this time are left out.
        """
        findings, report = self._county.findings, self.report
        report.errors = [masked(finding) for finding in findings if finding.is_error]
        report.warnings = len(findings) - len(report.errors)
        report.errors += [error for withheld in report.withheld for error in withheld.errors]
        # Skip the cached findings of a village that could not be built: they may have been fixed since.
        stale = report.unbuilt
        for village in self._county.villages:
            if village.slug in stale:
                continue
            site = self._sites.get(village.slug)
            report.errors += site.errors
            report.warnings += site.warnings
            report.reminders += site.reminders

    def write_portal(self) -> None:
        """Write the county's portal and the audit site."""
        # The first root is the public content folder, and the last is the private one if there is any.
        paths, state = self._paths, self._roots[0].state
        context = PortalContext(
            site=paths.site,
            audit=paths.audit,
            work=paths.states / "downloads",
            cache=self._context.templates,
            as_of=self._context.as_of,
            setup=self._loaded.digest,
            engine=self._loaded.engine,
            head=state.head if state else "",
            is_shallow=bool(state and state.is_shallow),
            unbuilt=tuple(sorted(self.report.unbuilt)),
            audit_step=self._audit_step,
        )
        villages = list(self._portal_villages())
        lists = self._roots[-1].state
        lists_head = lists.head if lists and lists.head != context.head else ""
        front = None
        flags = WriteResult(set(), 0, 0)
        if self._context.has_audit_site:
            front, flags = self._audit_step.write_worklist(
                self._config, self._county, context, self._flags, lists_head
            )
            adopt_unrecorded_files(SiteTarget(AUDIT, paths.audit, self._sites), others=flags.paths)
        written = write_portal(
            config=self._config,
            county=self._county,
            villages=villages,
            context=context,
            sites=self._sites,
            cache=self._cache,
            worklists=front,
            note=self.report.notes.append,
        )
        self.report.changed += written.changed + flags.changed
        self.report.removed += written.removed + flags.removed

    def _portal_villages(self) -> Iterator[PortalVillage]:
        """Yield each village that has a site; one that could not be built now keeps its earlier pages."""
        output, languages = self._paths.site, self._config.settings.languages
        stale = self.report.unbuilt
        for village in self._county.villages:
            slug = village.slug
            site = self._sites.get(village.slug)
            leftovers = ""
            if slug in stale:
                files = village_files(output, slug, languages)
                leftovers = digest(sorted(name for name in files if (output / name).is_file()))
            if site.summary:
                yield PortalVillage(slug, site.summary, site.root, leftovers)


def _checked_config(
    root: Path, cache: CacheDatabase, before: int, program: ProgramState, notify: Callable[[str], None]
) -> LoadedConfig:
    """Return the configuration of a county that is safe to build; raises SetupError."""
    try:
        loaded = cached_config(root, cache, before, program)
    except SetupError:
        _warn_of_old_engine(root, engine_version(), notify)
        raise
    _warn_of_old_engine(root, loaded.engine, notify)
    for warning in loaded.warnings:
        notify(warning)
    if loaded.config.settings.lists.is_missing:
        notify(_("The private repository is not available, so lists of people are neither checked nor shown"))
    require_git(root, loaded.config.settings.content)
    require_private_root(loaded.config)
    require_receipt_store(loaded.config)
    return loaded


def _warn_of_old_engine(root: Path, engine: str, notify: Callable[[str], None]) -> None:
    """Warn if the repository was made for a newer cunwu, whose settings this version may not know."""
    wanted = engine_of(root)
    if is_older(engine, wanted):
        warning = _(
            "Note: version {engine} is installed, but the repository is for version {made}. "
            "Upgrade cunwu before you build and publish"
        )
        notify(warning.format(engine=engine, made=wanted))
