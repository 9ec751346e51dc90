"""Serves an earlier release again, after removing the lists that have expired since."""

from __future__ import annotations

import html
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cache, partial
from itertools import islice
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.county_erasures import county_erasures
from generator.compare.versions.public_versions import is_record, record_of
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list, use_language
from generator.core.system.file_lock import file_lock
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import CHINA, LogEntry, LogKind, state_after
from generator.core.values.shown_records import VILLAGE
from generator.publish.display_periods import PublicationRegisters
from generator.publish.log.log_file import LogFile, open_log
from generator.publish.releases.check_release import ReleaseProblems, leaks_of_reused
from generator.publish.releases.publish_site import (
    PublishOptions,
    PublishResult,
    UnchangedSite,
    activate_release,
    missing_signer,
    prune_releases,
)
from generator.publish.releases.release_sources import (
    is_unchanged_since_rollback,
    save_rollback_source,
    site_comparison,
)
from generator.publish.releases.remove_expired_lists import (
    RemovedLists,
    edited_tree,
    language_of,
    remove_expired_lists,
    with_parts,
)
from generator.publish.releases.rollback_hold import note_rollback
from generator.publish.releases.stage_release import StagedRelease, copy_release
from generator.publish.storage.release_folders import (
    LOCK,
    RELEASES,
    UNFINISHED,
    begin_release,
    current_release,
    kept_releases,
    log_line_number,
    name_of,
    open_target,
    remove_unfinished,
)
from generator.publish.storage.village_trees import (
    TREES,
    VillageTree,
    link_tree,
    list_trees,
    tree_in,
    tree_reader,
    trees_of,
)
from generator.read.folders.find_files import County, walk_county
from generator.read.record_path import shown_subject

_PAGE = "corrections/index.html"
# The most villages that get a rollback notice. Each needs a copy of its files, and a rollback must be fast.
_MOST_VILLAGES = 50


@dataclass(frozen=True, slots=True)
class RollbackResult:
    """A finished rollback: its publication, the number of the restored log entry, and the removed lists."""

    publication: PublishResult
    number: int
    withdrawal: RemovedLists


def roll_back(
    config: CountyConfig, target: Path, wanted: int | None, moment: datetime, options: PublishOptions
) -> RollbackResult | ReleaseProblems:
    """Serve the release of log entry ``wanted`` again, or the last different release if that is None.

    The rollback gets a log entry, and stays in force for each village until that village changes. Raises
    SetupError if there is no such release, or if personal data was purged since.
    """
    return _serve_again(config, target, partial(_choose_release, config, target, wanted), moment, options)


def keep_rollback(
    config: CountyConfig, target: Path, moment: datetime, options: PublishOptions
) -> RollbackResult | UnchangedSite | ReleaseProblems | None:
    """Keep a rollback in force while records and settings are unchanged; otherwise return None.

    Lists of persons that expired meanwhile are removed from the live release, with a new log entry.

    The result is also None if the live release is not a rollback, if personal data was erased since, or if
    today's rules find some in it.
    """
    served = current_release(target)
    if served is None or not is_unchanged_since_rollback(config, target):
        return None
    with file_lock(target / LOCK, options.waiting):
        log = open_log(config.root, served)
        number = log_line_number(served)
        erased = {note.digest for note in county_erasures(config.root, config.settings.lists.folder)}
        is_purged = not erased <= {entry.record for entry in log.entries}
        if log.entries[number - 1].kind != LogKind.ROLLBACK or is_purged or options.find_leaking(served):
            return None
        # Copy into the repository any log entry that only the live site has.
        log.write(config.root)
    all_lists = [displayed for tree in trees_of(served).values() for displayed in tree.metadata.lists]
    if any(displayed.is_over(options.day, None) for displayed in all_lists):
        return _serve_again(config, target, lambda served, _log: served, moment, options)
    return UnchangedSite(served, number, is_held=True)


def _serve_again(
    config: CountyConfig,
    target: Path,
    choose: Callable[[Path, LogFile], Path],
    moment: datetime,
    options: PublishOptions,
) -> RollbackResult | ReleaseProblems:
    if problems := missing_signer(config, options):
        return problems
    open_target(target)
    with file_lock(target / LOCK, options.waiting):
        served = current_release(target)
        if served is None:
            raise SetupError(_("no site was ever published in {folder}").format(folder=target))
        log = open_log(config.root, served)
        chosen = choose(served, log)
        for location in (RELEASES, TREES):
            remove_unfinished(target / location)
        number = len(log.entries) + 1
        draft = begin_release(target, "draft")
        copy_release(chosen, draft)
        registers = PublicationRegisters(config, county=options.county)
        read = tree_reader()
        withdrawal = remove_expired_lists(target, draft, options.day, registers, read)
        manifest = withdrawal.manifest
        if chosen != served:
            origin = _original_line(chosen, log)
            skipped = SkippedLines(origin, moment.astimezone(CHINA).date(), log.entries[origin:])
            county = options.county or walk_county(config)
            manifest = with_rollback_notices(config, county, draft, manifest, skipped)
        # Name the folder only now: the name contains the root hash, which notices and removed lists change.
        folder = draft.rename(draft.with_name(f"{UNFINISHED}{name_of(number, manifest.root)}"))
        trees = tuple(trees_of(folder, read).values())
        staged = StagedRelease(
            target=target,
            folder=folder,
            manifest=manifest,
            fresh=(),
            known=trees,
            copied=frozenset(),
            linked=frozenset(manifest.files),
            former=chosen,
        )
        with staged:
            leaks = tuple(leaks_of_reused(staged, options.scan, options.rules_digest))
            if leaks:
                return ReleaseProblems((), leaks)
            entry = log.entry_for(manifest, state_after(log.entries[: log_line_number(chosen)]), moment)
            entry = replace(entry, kind=LogKind.ROLLBACK, record=log.digest_of(log_line_number(chosen)))
            save_rollback_source(config, target)
            if chosen != served:
                note_rollback(config, target, manifest)
            publication = activate_release(config, staged, log, entry, options, log.is_ahead_of(moment))
        prune_releases(target, log, options, registers, read)
    return RollbackResult(publication, log_line_number(chosen), withdrawal)


def _choose_release(
    config: CountyConfig, target: Path, wanted: int | None, served: Path, log: LogFile
) -> Path:
    """Return the release to go back to; raises SetupError."""
    others = [folder for folder in kept_releases(target) if folder != served]
    if wanted is None:
        origin = _original_line(served, log)
        is_same = site_comparison(config)
        older = (folder for folder in others if log_line_number(folder) < origin)
        others = list(islice((folder for folder in older if not is_same(folder, served)), 1))
    available = join_list(str(log_line_number(folder)) for folder in others)
    chosen = next((folder for folder in others if wanted is None or log_line_number(folder) == wanted), None)
    if chosen is None and available:
        raise SetupError(
            _("the site of publication {wanted} was not kept; you can roll back to: {kept}").format(
                wanted=wanted, kept=available
            )
        )
    if chosen is None:
        raise SetupError(
            _(
                "No earlier version of the site that differs from the current one was kept, "
                "so it cannot be rolled back and is unchanged. To undo changes to records, use git revert. "
                "To keep more versions, use cunwu publish --keep"
            )
        )
    if log_line_number(chosen) <= log.last_purge:
        raise SetupError(
            _("personal data was purged after publication {wanted}, so you cannot roll back to it").format(
                wanted=log_line_number(chosen)
            )
        )
    return chosen


def _original_line(served: Path, log: LogFile) -> int:
    """Return the number of the log entry that first published a release, following rollbacks back."""
    numbers = {log.digest_of(entry.number): entry.number for entry in log.entries}
    entry = log.entries[log_line_number(served) - 1]
    while entry.kind == LogKind.ROLLBACK:
        entry = log.entries[numbers[entry.record] - 1]
    return entry.number


class SkippedLines(NamedTuple):
    """The log entries (``lines``) that are undone by rolling back to entry ``number`` on ``day``."""

    number: int
    day: date
    lines: Sequence[LogEntry]


def with_rollback_notices(
    config: CountyConfig, county: County, release: Path, manifest: Manifest, skipped: SkippedLines
) -> Manifest:
    """Put a notice on the corrections page of each village that ``skipped`` changed; return the manifest.

    At most ``_MOST_VILLAGES`` villages get a notice, so that a rollback stays fast.
    """
    target = release.parents[1]
    base = config.display_path(config.settings.content)
    trees = cache(list_trees)
    slugs = {f"{base}/{village.folder}": village.slug for village in county.villages}
    changed = _changed_records(skipped.lines)
    parts = {}
    for folder in [folder for folder in changed if folder in slugs][:_MOST_VILLAGES]:
        tree = tree_in(release, f"{slugs[folder]}/{MANIFEST}")
        paths = sorted(f"{folder}/{record}" for record in changed[folder])
        if tree is not None and (pages := dict(_pages(tree, paths, skipped, config))):
            noted, parts[tree.metadata.part] = edited_tree(target, trees(target), tree, pages, tree.metadata)
            link_tree(release, noted)
    return with_parts(release, manifest, parts) if parts else manifest


def _changed_records(lines: Sequence[LogEntry]) -> Mapping[str, set[str]]:
    """Return the records whose files or pages changed, by village; villages with changed files come first."""
    changed: dict[str, set[str]] = {}
    for path in (path for line in lines for path in line.changes if is_record(path)):
        changed.setdefault(path.rsplit("/", 2)[0], set()).add(record_of(path))
    for line in lines:
        for folder, records in line.shown.items():
            if names := records.keys() - {VILLAGE}:
                changed.setdefault(folder, set()).update(names)
    return changed


def _pages(
    tree: VillageTree, records: Sequence[str], skipped: SkippedLines, config: CountyConfig
) -> Iterator[tuple[str, bytes]]:
    """Yield the village's corrections page in each language, with the notice below its heading."""
    from generator.render.parts.number_text import day as in_words

    for path in (f"{top_folder}/{_PAGE}" for top_folder in tree.metadata.tops):
        if not (tree.files / path).is_file():
            continue
        with use_language(language_of(path, config)):
            titles = dict.fromkeys(shown_subject(record, config).title for record in records)
            notice = _(
                "On {day} the site was rolled back to publication {number}. Published or changed after that "
                "publication, and not yet listed on this page: {titles}. The publication log records them all"
            ).format(day=in_words(skipped.day), number=skipped.number, titles=join_list(titles))
            # Remove the sentence "no corrections". The second wording is that of releases built by cunwu 0.3.
            denials = (_("No corrections so far"), _("Nothing was changed after publication."))
        page = (tree.files / path).read_text("utf-8")
        for denial in denials:
            page = page.replace(f"<p>{html.escape(denial)}</p>", "")
        head, heading, rest = page.partition("</h1>")
        yield path, f'{head}{heading}\n<div class="fix">{html.escape(notice)}</div>{rest}'.encode()
