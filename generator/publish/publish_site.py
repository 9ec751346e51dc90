"""Publish site: a site that holds is put out, and the log tells of it; or nothing happens."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path

from generator.config.county_config import CountyConfig
from generator.git.repository_health import require_git
from generator.git.ssh_signatures import Signer
from generator.messages import _
from generator.model.finding import Finding, Place, SetupError
from generator.model.manifest import NAME as MANIFEST
from generator.model.manifest import Manifest
from generator.model.publication_log import NAME as LOG
from generator.model.publication_log import LogEntry
from generator.publish.check_release import ReleaseProblems, Scan, inspect, precompress_release
from generator.publish.display_periods import PublicationRegisters, lists_on_display
from generator.publish.last_days import link_last_days
from generator.publish.log_file import LogFile, open_logbook, purge_lines
from generator.publish.record_hashes import committed_tree, hashes_from_log, record_hashes, save_logged_tree
from generator.publish.release_folders import (
    KEEP,
    LOCK,
    activate,
    current_release,
    name_of,
    open_target,
    prepare_symlink,
    remove_older,
)
from generator.publish.release_sources import require_replaced_versions, site_comparison
from generator.publish.remove_expired_lists import expired_lists, withdraw
from generator.publish.stage_release import (
    ReleaseDiff,
    StagedRelease,
    change_between,
    manifest_in,
    part_at,
    place_staged,
    stage,
)
from generator.publish.village_trees import (
    TREES,
    VillageTree,
    garbage_collect,
    read_tree,
    tree_in,
    tree_reader,
)
from generator.publish.web_server import passing_lists
from generator.readers.find_files import County
from generator.system.file_lock import file_lock


@dataclass(frozen=True, slots=True)
class PublishOptions:
    """On what terms a site is put out.

    ``signer`` signs the new line of the log, ``authority`` (an address) is asked to stamp it. ``rules`` name
    those by which ``scan`` looks for personal data: what they passed before is not looked at again, unless
    they are "". ``day`` is today: which lists may be seen. ``keep`` releases are kept to go back to.
    ``is_whole`` trusts nothing of before. With ``only_changes`` nothing is put out where the site that is
    served shows the same already. ``waiting`` is called with the number of another publisher's process that
    is waited for.
    """

    scan: Scan
    day: date
    rules: str = ""
    signer: Signer | None = None
    authority: str = ""
    keep: int = KEEP
    is_whole: bool = False
    only_changes: bool = False
    waiting: Callable[[str], None] = lambda process: None
    county: County | None = None


@dataclass(frozen=True, slots=True)
class PublishResult:
    """What was put out: the line of the log, what changed, and where it is served from.

    ``signer`` is who signed the line, "" when nobody did; ``unstamped`` says why an authority that was asked
    for the time did not give it. ``is_early`` tells that the log's line before says a later time.
    """

    entry: LogEntry
    change: ReleaseDiff
    folder: Path
    signer: str = ""
    unstamped: str = ""
    is_early: bool = False

    @property
    def number(self) -> int:
        """Return the number of its line in the log."""
        return self.entry.number


@dataclass(frozen=True, slots=True)
class UnchangedSite:
    """What goes on being served from ``folder``, of which line ``number`` of the log tells.

    ``is_held`` tells that it was put back, and that neither records nor settings have changed since.
    """

    folder: Path
    number: int
    is_held: bool = False


def publish_site(
    config: CountyConfig, site: Path, target: Path, moment: datetime, terms: PublishOptions
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Put ``site`` out below ``target`` and append to the log below the county's root.

    What is looked at is the copy that will be served, before it is. Raises SetupError when the log does not
    hold, the target is not ours or the key does not sign, OSError when a disk is full or does not let us
    write; what is served is then what it was.
    """
    if problems := missing_signer(config, terms):
        return problems
    require_git(config.root, config.settings.content)
    manifest = _manifest_of(site)
    open_target(target)
    with file_lock(target / LOCK, terms.waiting):
        opened = open_logbook(config.root, current_release(target))
        book = opened.with_lines(purge_lines(config.root, opened, moment, manifest))
        git_tree = committed_tree(config.settings.content)
        if not git_tree and (problems := _uncommitted_records(config)):
            return problems
        entry = _next_line(config, target, book, manifest, moment, "" if terms.is_whole else git_tree)
        registers = PublicationRegisters(config, book.records, terms.county)
        name = name_of(entry.number, entry.site)
        with stage(site, manifest, target, name, is_whole=terms.is_whole) as staged:
            if problems := inspect(staged, terms.scan, terms.rules):
                return problems
            if problems := _expired_lists(staged, registers, entry.as_of, terms):
                return problems
            done: PublishResult | UnchangedSite | None = None
            if terms.only_changes and book == opened:
                done = _keep_unchanged(config, staged, book, entry)
            if done is None:
                precompress_release(staged)
                done = activate_release(config, staged, book, entry, terms, opened.is_ahead_of(moment))
                book = book.with_lines([entry])
        if git_tree:
            with suppress(OSError):  # the site is served; without the note all records are read next time
                save_logged_tree(config, target, book, git_tree, moment)
        prune_releases(target, book, terms, registers, tree_reader(staged.known))
        return done


def missing_signer(config: CountyConfig, terms: PublishOptions) -> ReleaseProblems:
    """Return what is wrong where the county wants its log signed and nobody does."""
    is_missing = config.settings.requires_signatures and terms.signer is None
    return ReleaseProblems((Finding.of("log-unsigned", Place(LOG)),) if is_missing else ())


def _uncommitted_records(config: CountyConfig) -> ReleaseProblems:
    """Return the records that are in no history: nobody could later prove them."""
    from generator.git.queries import uncommitted_paths

    content = config.settings.content
    paths = uncommitted_paths(content, config.shown(content))
    return ReleaseProblems(tuple(Finding.of("record-loose", Place(path)) for path in paths))


def _next_line(
    config: CountyConfig, target: Path, book: LogFile, manifest: Manifest, moment: datetime, git_tree: str
) -> LogEntry:
    """Return the log's line for the site of ``manifest``; raises SetupError where that lacks corrections."""
    records = hashes_from_log(config, target, book, git_tree, moment) if git_tree else None
    if records is None:
        records = record_hashes(config)
    served = manifest_in(current_release(target))
    require_replaced_versions(config, manifest, served, book.entries, records)
    return book.entry_for(manifest, records, moment)


def _keep_unchanged(
    config: CountyConfig, staged: StagedRelease, book: LogFile, entry: LogEntry
) -> UnchangedSite | None:
    """Return the site that is served, where it shows what is staged and no record changed; None elsewhere."""
    former = staged.former
    served = manifest_in(former)
    is_same = (served.files, served.parts) == (staged.manifest.files, staged.manifest.parts)
    if former is None or entry.changes or not is_same:
        return None
    book.write(config.root)
    return UnchangedSite(former, len(book.entries))


def activate_release(
    config: CountyConfig,
    staged: StagedRelease,
    book: LogFile,
    entry: LogEntry,
    terms: PublishOptions,
    is_early: bool,
) -> PublishResult:
    """Serve a staged release of which ``entry`` tells, its line signed and stamped."""
    served = current_release(staged.target)
    book, unstamped = book.with_lines([entry]).signed(entry, terms.signer).stamped(entry, terms.authority)
    book.write(staged.folder)
    folder = place_staged(staged, terms.rules)
    # The lists of a new tree were noted after staging, so its metadata is read back.
    trees = [*staged.known, *filter(None, (tree_in(folder, tree.about.part) for tree in staged.fresh))]
    link_last_days(folder, trees, entry.as_of, None if terms.is_whole else staged.former)
    link = prepare_symlink(staged.target, folder)
    change = change_between(served, folder, trees)
    # The log first: what is served without a line in it could never be proved. After it one name moves.
    book.write(config.root)
    activate(staged.target, link)
    signer = terms.signer.name if terms.signer is not None else ""
    return PublishResult(entry, change, folder, signer, unstamped, is_early)


def prune_releases(
    target: Path,
    book: LogFile,
    terms: PublishOptions,
    registers: PublicationRegisters,
    read: Callable[[Path], VillageTree | None] = read_tree,
) -> None:
    """Remove the releases that are too old, and from those that are kept whom nobody may see any more.

    What was purged from the history is in none of them.
    """
    served = current_release(target)
    releases = remove_older(target, terms.keep, book.last_purge, site_comparison(registers.config))
    # The releases share nearly all their trees, so each tree is asked once before any release is walked.
    trees = filter(None, map(read, (target / TREES).glob("[!.]*")))
    if any(expired_lists(tree, terms.day, registers) for tree in trees):
        for folder in releases:
            if folder != served:
                withdraw(target, folder, terms.day, registers, read)
    garbage_collect(target)


def _expired_lists(
    staged: StagedRelease, registers: PublicationRegisters, as_of: date, terms: PublishOptions
) -> ReleaseProblems:
    """Write down of each new tree until when it shows which list, and by which rules it was looked at.

    Return the pages, of trees that were known too, whose persons nobody may see any more: the site was made
    before their last day, and has to be made again.
    """
    items = passing_lists(registers.config)
    fresh = []
    for tree in staged.fresh:
        lists = lists_on_display(tree, items, as_of, registers)
        register = registers.digest(tree.about.part.rpartition("/")[0])
        fresh.append(tree.knowing(mark=terms.rules, lists=lists, register=register))
    shown = [one for tree in (*fresh, *staged.known) for one in tree.about.lists]
    return ReleaseProblems(
        tuple(
            Finding.of("list-over", Place(path), day=one.end)
            for one in shown
            if one.is_over(terms.day, None)
            for path in one.paths
            if path.endswith(".html")
        )
    )


def _manifest_of(site: Path) -> Manifest:
    manifest = part_at(site / MANIFEST)
    if manifest is None:
        raise SetupError(_("没有生成好的网站，请先运行 cunwu build"), file=f"{site.name}/{MANIFEST}")
    if not {"as_of", "engine"} <= set(manifest.facts):
        raise SetupError(_("清单不完整，请重新运行 cunwu build"), file=MANIFEST)
    return manifest
