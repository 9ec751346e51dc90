"""Publishes a site: checks it, logs it and switches to it, or changes nothing.

A "record" here is one data file, and a "list" is a list of persons, which is public for a limited time. A
village "tree" is the folder of one village's published files, shared between releases. ``target`` is the
folder of releases.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.county_erasures import (
    REDONE,
    county_erasures,
    purged_lists,
    stale_lists_problem,
)
from generator.core.config.county_config import CountyConfig
from generator.core.git.proved_authors import Push
from generator.core.git.queries import reaches
from generator.core.git.repository_health import require_git
from generator.core.git.ssh_signatures import Signer
from generator.core.language import _
from generator.core.system.file_lock import file_lock
from generator.core.system.verbose import log_step
from generator.core.values.finding import Finding, HaltError, Place, SetupError
from generator.core.values.manifest import HELD, KEPT, RULES, Manifest
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.period import read_stem
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, state_after
from generator.core.values.shown_records import shown_after
from generator.core.values.village import Village
from generator.publish.display_periods import PublicationRegisters
from generator.publish.log.log_file import LogFile, open_log, purge_lines
from generator.publish.releases.check_release import ReleaseProblems, Scan, leaking_parts, precompress_portal
from generator.publish.releases.fill_release import ReleaseRules, fill_release
from generator.publish.releases.kept_villages import SiteChange
from generator.publish.releases.last_days import link_last_days
from generator.publish.releases.pipeline_site import PipelineSite
from generator.publish.releases.plan_release import NO_NOTICE, ReleaseNotice, plan_release
from generator.publish.releases.record_hashes import (
    committed_tree,
    hashes_from_log,
    record_hashes,
    save_logged_tree,
)
from generator.publish.releases.release_notice import loss_refusal
from generator.publish.releases.release_size import staged_size
from generator.publish.releases.release_sources import (
    logged_manifest,
    require_replaced_versions,
    site_comparison,
    source_at,
)
from generator.publish.releases.remove_expired_lists import expired_lists, remove_expired_lists
from generator.publish.releases.rollback_hold import has_other_config
from generator.publish.releases.shown_changes import with_shown_changes
from generator.publish.releases.source_guard import guard_sources
from generator.publish.releases.stage_release import (
    ReleaseDiff,
    StagedRelease,
    change_between,
    manifest_in,
    part_at,
    place_staged,
    stage,
)
from generator.publish.releases.stricter_rules import carry_scans
from generator.publish.site_size import HostUsage, host_usage, size_limit
from generator.publish.storage.release_folders import (
    KEEP,
    LOCK,
    activate,
    current_release,
    name_of,
    open_target,
    prepare_symlink,
    remove_older,
)
from generator.publish.storage.village_trees import (
    TREES,
    VillageTree,
    garbage_collect,
    read_tree,
    tree_in,
    tree_reader,
)
from generator.read.folders.find_files import County, walk_county
from generator.read.folders.stored_files import COMMITMENT_SUFFIX


class PublishOptions(NamedTuple):
    """How a site is published."""

    # Finds personal data.
    scan: Scan
    # Today's date, which decides which lists of persons have expired.
    day: date
    # Identifies the rules of ``scan``. Unless it is "", files that passed these rules are not scanned again.
    rules_digest: str = ""
    # Signs the new log entry.
    signer: Signer | None = None
    # The authority that time-stamps the new log entry.
    tsa_url: str = ""
    # The number of releases kept for rollbacks.
    keep: int = KEEP
    # Whether to reuse nothing from earlier releases.
    is_whole: bool = False
    # Whether to skip the publication if the site equals the live one.
    only_changes: bool = False
    # Called if another publisher holds the lock.
    waiting: Callable[[], None] = lambda: None
    # Saves reading the villages again.
    county: County | None = None
    # Which account pushed which commits.
    pushes: Sequence[Push] = ()
    # The slugs of the villages that may lose published pages.
    dropped: tuple[str, ...] = ()
    # Returns the folders whose records changed after the build, or None if that is unknown.
    outdated: Callable[[SiteChange], list[str] | None] = lambda change: None
    # Which files have already passed the scan, in a pipeline, which has no earlier release on disk.
    # If it is given, the manifest records ``rules_digest``.
    pipeline: PipelineSite | None = None
    # Identifies stricter rules; files that passed those are not scanned again either.
    stricter_digest: str | None = None
    # The name of the main branch; if it is "", it is looked up.
    branch: str = ""
    # The code host whose Pages will serve the site. A site beyond its size limit is refused.
    pages_host: str = ""
    # Whether the publication only removes expired lists or personal data, and so ignores all size limits.
    is_takedown: bool = False
    # False for a host that would not serve the assets' .gz and .br files.
    has_compressed_copies: bool = True

    def find_leaking(self, release: Path) -> set[str]:
        """Return the ``leaking_parts`` of an earlier release."""
        return leaking_parts(release, self.scan, self.rules_digest)


class PublishResult(NamedTuple):
    """A finished publication: its log entry, what changed, and the folder of the release."""

    entry: LogEntry
    change: ReleaseDiff
    folder: Path
    signer: str = ""  # "" if the entry is unsigned
    timestamp_error: str = ""  # why a requested time stamp is missing
    is_early: bool = False  # whether the previous log entry has a later time
    notice: ReleaseNotice = NO_NOTICE
    usage: HostUsage | None = None  # None for a site without a size limit

    @property
    def number(self) -> int:
        """Return the number of the release's log entry."""
        return self.entry.number


class UnchangedSite(NamedTuple):
    """The result when there is nothing new: the release in ``folder``, of log entry ``number``, stays live.

    ``is_held`` is true after a rollback, while neither records nor settings have changed.
    """

    folder: Path
    number: int
    is_held: bool = False
    notice: ReleaseNotice = NO_NOTICE
    usage: HostUsage | None = None


def publish_site(
    config: CountyConfig, site: Path, target: Path, moment: datetime, options: PublishOptions
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Publish ``site`` below ``target`` and append to the log in the county's root.

    The checks see the very bytes that will be served. Raises SetupError for a broken log, a foreign target or
    a key that does not sign, and OSError for a full or read-only disk; the served site then stays as it was.
    """
    if problems := missing_signer(config, options):
        return problems
    require_git(config.root, config.settings.content)
    manifest = built_manifest(site)
    if options.pipeline is not None:
        manifest = replace(manifest, facts={**manifest.facts, RULES: options.rules_digest})
    open_target(target)
    with file_lock(target / LOCK, options.waiting):
        log_step(_("Comparing the records with the publication log"))
        served = current_release(target)
        if served and options.stricter_digest:
            carry_scans(served, options.stricter_digest, options.rules_digest)
        stored_log = open_log(config.root, served)
        log = with_erasures(config, stored_log, moment, manifest, served, options.pushes)
        git_tree = committed_tree(config.settings.content)
        # A takedown repeats a commit that has passed the guard, and nothing may stop it.
        if not options.is_takedown and (
            problems := guard_sources(config, options.branch, are_records_committed=bool(git_tree))
        ):
            return problems
        records = _data_file_digests(
            config, target, log, manifest, moment, "" if options.is_whole else git_tree
        )
        county = options.county or walk_county(config)
        change = SiteChange(
            config=config,
            county=county,
            site=site,
            built=manifest,
            served=served,
            logged=state_after(log.entries),
            records=records,
        )
        if problems := outdated_site(change, options.outdated(change)):
            return problems
        pipeline = options.pipeline or PipelineSite()
        if pipeline.is_disposable and not options.is_takedown:
            _require_no_loss(change, log)
        registers = PublicationRegisters(config, county=county)
        plan = plan_release(
            change,
            target,
            log,
            registers,
            day=options.day,
            keeps_rollback=options.only_changes,
            find_leaking=options.find_leaking,
            dropped=options.dropped,
        )
        entry = log.entry_for(plan.manifest, plan.records, moment)
        require_due_lists(registers, county.villages, entry.as_of, options.day)
        # Whether the log's last entry can stand, without a new one, if the site turns out to be unchanged.
        may_repeat = options.only_changes and log == stored_log and not _needs_line(config, log, entry)
        # A CI pipeline starts with an empty target each time, so only the log shows whether anything changed.
        is_empty = may_repeat and change.served is None
        # The manifest of the log's last entry if the same files were built again, otherwise None.
        logged = logged_manifest(config, plan.manifest, log.entries[-1]) if is_empty else None
        line = log.entries[-1] if logged else entry
        name = name_of(line.number, line.site)
        log_step(_("Copying the files that changed"))
        with stage(
            site,
            logged or plan.manifest,
            target,
            name,
            is_whole=options.is_whole,
            carried=plan.carried,
            uploaded=pipeline.uploaded,
        ) as staged:
            log_step(_("Verifying the pages and scanning for personal data"))
            rules = ReleaseRules(config, county, options.scan, options.rules_digest, entry.as_of, pipeline)
            if problems := fill_release(staged, site, rules, options.day):
                return problems
            usage = _usage_of(staged, log, config, county, options)
            # Erased values and expired lists must leave the site, however large it is.
            is_removal = options.is_takedown or log != stored_log
            result: PublishResult | UnchangedSite
            if may_repeat and staged.former is not None and _is_served(staged):
                log.write(config.root)
                result = UnchangedSite(staged.former, len(log.entries))
            elif logged:
                log_step(_("Writing the log entry and switching to the new site"))
                if options.has_compressed_copies:
                    precompress_portal(staged)
                result = UnchangedSite(_switch_to(config, staged, log, entry.as_of, options)[0], line.number)
            elif usage and usage.is_over and not is_removal:
                return ReleaseProblems((usage.refusal(),), usage=usage)
            else:
                if options.has_compressed_copies:
                    precompress_portal(staged)
                result = activate_release(config, staged, log, entry, options, stored_log.is_ahead_of(moment))
                log = log.with_lines([result.entry])
        if git_tree and plan.records == records:
            # Ignore a failure: the site is already live, and without this cache file all records are hashed
            # next time.
            with suppress(OSError):
                save_logged_tree(config, target, log, git_tree, moment)
        prune_releases(target, log, options, registers, tree_reader(staged.known))
        late = _late_displays(log, registers) if isinstance(result, PublishResult) else ()
        return result._replace(notice=plan.notice._replace(late=late), usage=usage)


def _require_no_loss(change: SiteChange, log: LogFile) -> None:
    """Raise HaltError if a code host, which replaces its whole site, would lose pages by mistake.

    The previous site then stays online, and the run removes its expired lists and its leaks. After a purge
    it may not stay.
    """
    if log.last_purge == len(log.entries):
        return
    shown = shown_after(entry.shown for entry in log.entries)
    if village := next(change.logged_losses(shown), None):
        # The administrator publishes from a clone, which does not have the pipeline's target.
        raise HaltError(loss_refusal(village, Path("../www")))


def _late_displays(log: LogFile, registers: PublicationRegisters) -> tuple[str, ...]:
    changed = (record for records in log.entries[-1].shown.values() for record in records)
    if not any(record.endswith(COMMITMENT_SUFFIX) for record in changed):
        return ()
    # Imported late, because most publications change no list and need not load the checks.
    from generator.publish.releases.late_displays import late_displays

    return tuple(late_displays(log.entries, registers))


def _usage_of(
    staged: StagedRelease, log: LogFile, config: CountyConfig, county: County, options: PublishOptions
) -> HostUsage | None:
    """Return how much of its size limit the release uses; without a limit nothing is measured."""
    limit = size_limit(config.settings, options.pages_host)
    if limit is None:
        return None
    size = staged_size(staged, log)
    return host_usage(size, limit, settings=config.settings, villages=len(county.villages), day=options.day)


def missing_signer(config: CountyConfig, options: PublishOptions) -> ReleaseProblems:
    """Return a finding where the county requires a signed log and no signer is given."""
    is_missing = config.settings.signing.requires_signatures and options.signer is None
    return ReleaseProblems((Finding.of("log-unsigned", Place(LOG)),) if is_missing else ())


def _data_file_digests(
    config: CountyConfig, target: Path, log: LogFile, manifest: Manifest, moment: datetime, git_tree: str
) -> Mapping[str, str]:
    """Return the digest of every public record; raises SetupError if the site lacks corrections."""
    records = hashes_from_log(config, target, log, git_tree, moment) if git_tree else None
    if records is None:
        records = record_hashes(config)
    served = manifest_in(current_release(target))
    require_replaced_versions(config, manifest, served, log.entries, records)
    return records


def _needs_line(config: CountyConfig, log: LogFile, entry: LogEntry) -> bool:
    """Return whether ``entry`` must be logged even if no page changed.

    That is so for the first entry, if a data file changed, or if the last entry lacks a required signature.
    """
    newest = log.digest_of(len(log.entries)).encode()
    is_unsigned = config.settings.signing.requires_signatures and newest not in log.signatures
    return not log.entries or bool(entry.changes) or is_unsigned


def _is_served(staged: StagedRelease) -> bool:
    """Return whether the staged release equals the served one."""
    served = manifest_in(staged.former)
    new = staged.manifest
    is_same = (served.files, served.parts) == (new.files, new.parts)
    return is_same and all(served.named(key) == new.named(key) for key in (KEPT, HELD))


def activate_release(
    config: CountyConfig,
    staged: StagedRelease,
    log: LogFile,
    entry: LogEntry,
    options: PublishOptions,
    is_early: bool = False,
) -> PublishResult:
    """Sign, stamp and log ``entry``, then switch to the staged release."""
    entry = with_shown_changes(config, staged, log.entries, entry, options.pushes)
    log, timestamp_error = (
        log.with_lines([entry]).signed(entry, options.signer).timestamped(entry, options.tsa_url)
    )
    folder, change = _switch_to(config, staged, log, entry.as_of, options)
    signer = options.signer.name if options.signer is not None else ""
    return PublishResult(entry, change, folder, signer, timestamp_error, is_early)


def _switch_to(
    config: CountyConfig, staged: StagedRelease, log: LogFile, as_of: date, options: PublishOptions
) -> tuple[Path, ReleaseDiff]:
    """Make the staged release live; ``log`` ends with its entry. Return its folder and what changed."""
    served = current_release(staged.target)
    log.write(staged.folder)
    folder = place_staged(staged, options.rules_digest)
    # Worker processes added the lists of persons to each new village's metadata, so read it again from disk.
    trees = [*staged.known, *filter(None, (tree_in(folder, tree.metadata.part) for tree in staged.fresh))]
    # A demonstration has a fixed date, so the web server's clock must not expire its lists of persons.
    if config.settings.as_of is None:
        link_last_days(folder, trees, as_of, None if options.is_whole else staged.former)
    link = prepare_symlink(staged.target, folder)
    change = change_between(served, folder, trees)
    # Write the log first: a release served without its log entry could never be verified. The switch itself
    # is one atomic rename.
    log.write(config.root)
    activate(staged.target, link)
    return folder, change


def prune_releases(
    target: Path,
    log: LogFile,
    options: PublishOptions,
    registers: PublicationRegisters,
    read: Callable[[Path], VillageTree | None] = read_tree,
) -> None:
    """Remove old releases, and remove expired lists of persons from those kept for rollbacks.

    The live release is left alone. No other release from before a purge stays. ``read`` reads a village tree.
    """
    served = current_release(target)
    releases = remove_older(target, options.keep, log.last_purge, site_comparison(registers.config))
    # Releases share nearly all village trees. Check each tree once, and walk the releases only if a list has
    # expired.
    trees = filter(None, map(read, (target / TREES).glob("[!.]*")))
    if any(expired_lists(tree, options.day, registers) for tree in trees):
        for folder in releases:
            if folder != served:
                remove_expired_lists(target, folder, options.day, registers, read)
    garbage_collect(target)


def built_manifest(site: Path) -> Manifest:
    """Return the manifest of the built ``site``; raises SetupError where there is none."""
    manifest = part_at(site / MANIFEST)
    if manifest is None:
        raise SetupError(_("There is no built site; first run cunwu build"), file=f"{site.name}/{MANIFEST}")
    if not {"as_of", "engine"} <= set(manifest.facts):
        raise SetupError(_("The manifest is incomplete; run cunwu build again"), file=MANIFEST)
    return manifest


def require_due_lists(
    registers: PublicationRegisters, villages: Iterable[Village], built_for: date, today: date
) -> None:
    """Raise SetupError where a site that was built for another day lacks a list that is on display today.

    A demonstration county is exempt.
    """
    config = registers.config
    if built_for == today or config.settings.is_demo:
        return
    for village in villages:
        for (name, file_stem), (first, last) in registers.spans(village.slug, today).items():
            item = config.catalogue.governing(name, read_stem(file_stem)[0])
            if item is not None and item.is_private and today <= last and not first <= built_for <= last:
                message = _(
                    "Not published: the site was built for {day} and lacks a list of {village} "
                    "that is on display today. Run cunwu build again without --as-of"
                )
                raise SetupError(message.format(day=built_for, village=village.name))


def outdated_site(change: SiteChange, folders: Sequence[str] | None) -> ReleaseProblems:
    """Return findings if records or settings changed after the build, so that the log would not match it.

    ``folders`` are the outdated villages, None where they are unknown.
    """
    config = change.config
    commit = change.built.facts.get("commit", "")
    if folders is None:
        # Another machine built the site, so the commit in its manifest is all that is known about its
        # sources.
        is_outdated = bool(commit) and source_at(config, commit) != source_at(config)
    else:
        is_outdated = bool(commit) and has_other_config(config, commit)
        if commit and not is_outdated and not reaches(config.settings.content, "HEAD", commit):
            # The site was built on another branch.
            is_outdated = source_at(config, commit) != source_at(config)
    display_path = config.display_path(config.settings.content)
    village_paths = [f"{display_path}/{folder}" for folder in folders or ()]
    if is_outdated and not village_paths:
        village_paths = [MANIFEST]
    return ReleaseProblems(
        tuple(Finding.of("site-outdated", Place(village_path)) for village_path in village_paths)
    )


def with_erasures(
    config: CountyConfig,
    log: LogFile,
    moment: datetime,
    manifest: Manifest,
    served: Path | None,
    pushes: Sequence[Push],
) -> LogFile:
    """Return ``log`` with entries for new erasures; raises SetupError if the local lists predate a purge."""
    _require_purged_lists(config, log)
    private = config.settings.lists.folder
    commit = manifest_in(served).facts.get("commit", "")
    return log.with_lines(
        purge_lines(
            root=config.root,
            log=log,
            moment=moment,
            manifest=manifest,
            private=private,
            served=commit,
            pushes=pushes,
        )
    )


def _require_purged_lists(config: CountyConfig, log: LogFile) -> None:
    private = config.settings.lists.folder
    if private is None or not log.last_purge:
        return
    top_folder = purged_lists(config.root, private)
    redone = b""
    if top_folder is not None and (top_folder / REDONE).is_file():
        redone = (top_folder / REDONE).read_bytes()
    known_purges = {note.digest for note in county_erasures(config.root, private)}
    problem = stale_lists_problem(log.entries, known_purges, redone)
    if problem and any(private.rglob("*.[cC][sS][vV]")):
        raise SetupError(_("Not published: {problem}").format(problem=problem))
