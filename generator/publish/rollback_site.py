"""Rollback site: a release of before is served again, with what nobody may see any more taken out first."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from itertools import islice
from pathlib import Path

from generator.config.county_config import CountyConfig
from generator.messages import _
from generator.model.finding import SetupError
from generator.model.publication_log import ROLLBACK, state_after
from generator.publish.check_release import ReleaseProblems, leaks_of_known
from generator.publish.display_periods import PublicationRegisters
from generator.publish.log_file import LogFile, open_logbook
from generator.publish.publish_site import (
    PublishOptions,
    PublishResult,
    UnchangedSite,
    activate_release,
    missing_signer,
    prune_releases,
)
from generator.publish.release_folders import (
    LOCK,
    PART,
    RELEASES,
    begin_release,
    current_release,
    kept_releases,
    log_line_number,
    name_of,
    open_target,
    remove_unfinished,
)
from generator.publish.release_sources import hold, is_held, site_comparison
from generator.publish.remove_expired_lists import RemovedLists, withdraw
from generator.publish.stage_release import StagedRelease, copy_release
from generator.publish.village_trees import TREES, tree_reader, trees_of
from generator.system.file_lock import file_lock


@dataclass(frozen=True, slots=True)
class RollbackResult:
    """What was put back: which line of the log tells of that release, and what was taken out of it."""

    publication: PublishResult
    number: int
    withdrawal: RemovedLists


def roll_back(
    config: CountyConfig, target: Path, wanted: int | None, moment: datetime, terms: PublishOptions
) -> RollbackResult | ReleaseProblems:
    """Serve below ``target`` the release of line ``wanted`` of the log again; None: the last different one.

    A line in the log tells of it. It stays until records or settings change, as ``stay_back`` sees. Raises
    SetupError where there is no such release, or personal data was purged since.
    """
    return _serve_again(config, target, partial(_chosen, config, target, wanted), moment, terms)


def stay_back(
    config: CountyConfig, target: Path, moment: datetime, terms: PublishOptions
) -> RollbackResult | UnchangedSite | ReleaseProblems | None:
    """Return what goes on being served where a release was put back and nothing has changed since, else None.

    Lists whose display ended meanwhile are taken out of it, and a line in the log tells so.
    """
    served = current_release(target)
    if served is None or not is_held(config, target):
        return None
    with file_lock(target / LOCK, terms.waiting):
        book = open_logbook(config.root, served)
        number = log_line_number(served)
        if book.entries[number - 1].kind != ROLLBACK:
            return None
        # A line that was never registered in the repository is.
        book.write(config.root)
    shown = [one for tree in trees_of(served).values() for one in tree.about.lists]
    if any(one.is_over(terms.day, None) for one in shown):
        return _serve_again(config, target, lambda served, _book: served, moment, terms)
    return UnchangedSite(served, number, is_held=True)


def _serve_again(
    config: CountyConfig,
    target: Path,
    choose: Callable[[Path, LogFile], Path],
    moment: datetime,
    terms: PublishOptions,
) -> RollbackResult | ReleaseProblems:
    if problems := missing_signer(config, terms):
        return problems
    open_target(target)
    with file_lock(target / LOCK, terms.waiting):
        served = current_release(target)
        if served is None:
            raise SetupError(_("{folder} 里还没有发布过网站").format(folder=target))
        book = open_logbook(config.root, served)
        chosen = choose(served, book)
        for place in (RELEASES, TREES):
            remove_unfinished(target / place)
        number = len(book.entries) + 1
        draft = begin_release(target, "draft")
        copy_release(chosen, draft)
        registers, read = PublicationRegisters(config, book.records, terms.county), tree_reader()
        withdrawal = withdraw(target, draft, terms.day, registers, read)
        manifest = withdrawal.manifest
        # Only now that the lists are out is its root known.
        folder = draft.rename(draft.with_name(f"{PART}{name_of(number, manifest.root)}"))
        known = tuple(trees_of(folder, read).values())
        staged = StagedRelease(
            target, folder, manifest, (), known, frozenset(), frozenset(manifest.files), chosen
        )
        with staged:
            leaks = tuple(leaks_of_known(staged, terms.scan, terms.rules))
            if leaks:
                return ReleaseProblems((), leaks)
            entry = book.entry_for(manifest, state_after(book.entries[: log_line_number(chosen)]), moment)
            entry = replace(entry, kind=ROLLBACK, record=book.digest_of(log_line_number(chosen)))
            hold(config, target)
            publication = activate_release(config, staged, book, entry, terms, book.is_ahead_of(moment))
        prune_releases(target, book, terms, registers, read)
    return RollbackResult(publication, log_line_number(chosen), withdrawal)


def _chosen(config: CountyConfig, target: Path, wanted: int | None, served: Path, book: LogFile) -> Path:
    """Return the release to go back to; raises SetupError."""
    others = [folder for folder in kept_releases(target) if folder != served]
    if wanted is None:
        origin, is_same = _origin(served, book), site_comparison(config)
        older = (folder for folder in others if log_line_number(folder) < origin)
        others = list(islice((folder for folder in older if not is_same(folder, served)), 1))
    kept = "、".join(str(log_line_number(folder)) for folder in others)
    chosen = next((f for f in others if wanted is None or log_line_number(f) == wanted), None)
    if chosen is None and kept:
        raise SetupError(
            _("没有留着第 {wanted} 次公开的网站，可以退回到：{kept}").format(wanted=wanted, kept=kept)
        )
    if chosen is None:
        raise SetupError(
            _(
                "没有留着以前的网站（和现在不同的），不能退回，网站保持原样。"
                "要改回记录，请用 git revert；cunwu publish --keep 可以多留几次"
            )
        )
    if log_line_number(chosen) <= book.last_purge:
        raise SetupError(
            _("第 {wanted} 次公开以后清除过个人信息，不能退回到那以前").format(wanted=log_line_number(chosen))
        )
    return chosen


def _origin(served: Path, book: LogFile) -> int:
    """Return the line of the publication that is served: of one put back, the line that first told of it."""
    numbers = {book.digest_of(entry.number): entry.number for entry in book.entries}
    entry = book.entries[log_line_number(served) - 1]
    while entry.kind == ROLLBACK:
        entry = book.entries[numbers[entry.record] - 1]
    return entry.number
