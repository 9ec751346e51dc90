"""Plans a release: the built site, with the served pages of the villages that must keep theirs.

``Manifest.parts`` maps the path of each village's manifest to its root hash, and ``Manifest.facts`` is its
metadata. A "record" here is one data file. A village is "held" while a rollback stays in force for it.
"""

from __future__ import annotations

import shutil
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.public_versions import is_record, record_of
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import HaltError
from generator.core.values.manifest import HELD, KEPT, Manifest
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.publication_log import LogKind
from generator.core.values.shown_records import (
    UNSEALED,
    ShownState,
    has_unreached,
    read_aspects,
    shown_after,
)
from generator.publish.display_periods import PublicationRegisters
from generator.publish.log.log_file import LogFile
from generator.publish.releases.kept_villages import KeepReason, KeptVillage, SiteChange
from generator.publish.releases.remove_expired_lists import remove_expired_lists
from generator.publish.releases.rollback_hold import still_held
from generator.publish.storage.release_folders import (
    RELEASES,
    begin_release,
    log_line_number,
    remove_unfinished,
)
from generator.publish.storage.village_trees import TREES, link_tree, tree_in
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, book_path, possible_paths, record_key
from generator.read.record_path import in_other_folder
from generator.read.stems.standing_files import path_on_disk

_ASSETS = "assets/"


class ReleaseNotice(NamedTuple):
    """The warnings that a publication prints in addition to its file counts."""

    # The villages that keep their old pages.
    kept: tuple[KeptVillage, ...] = ()
    # The villages that should have kept their old pages, but could not.
    lost: tuple[KeptVillage, ...] = ()
    # The unreadable files whose earlier version is used.
    stand_ins: tuple[str, ...] = ()
    # The published records that were deleted.
    withdrawn: tuple[str, ...] = ()
    # Whether a rollback ends for all villages.
    ends_rollback: bool = False
    # The villages for which a rollback ends.
    released: tuple[str, ...] = ()
    # The published records that an error now keeps off the site.
    hidden: tuple[str, ...] = ()
    # The slugs of the villages in ``kept`` that have no old pages, and so are not on the site at all.
    absent: tuple[str, ...] = ()
    # The records whose latest change has an error, so that their published version stays online.
    waiting: tuple[str, ...] = ()
    # The notices about lists that went online after their registered first day.
    late: tuple[str, ...] = ()


NO_NOTICE = ReleaseNotice()


class ReleasePlan(NamedTuple):
    """A release's manifest and record hashes; the ``carried`` files are taken from the live release."""

    manifest: Manifest
    records: dict[str, str]
    carried: frozenset[str]
    notice: ReleaseNotice


def plan_release(
    change: SiteChange,
    target: Path,
    log: LogFile,
    registers: PublicationRegisters,
    *,
    day: date,
    keeps_rollback: bool,
    find_leaking: Callable[[Path], Collection[str]],
    dropped: Collection[str] = (),
) -> ReleasePlan:
    """Return what to publish on ``day``; the villages ``dropped`` may lose pages.

    Expired lists of persons are removed from kept pages. No page from before a purge is kept, because it may
    contain the erased data. Nor is a village or portal in which ``find_leaking`` finds personal data; that
    also ends a rollback.

    Raises HaltError if the private repository is unreachable, this machine has no old pages to keep, and
    publishing would needlessly leave out lists or receipts.
    """
    line = log_line_number(change.served) if change.served is not None else 0
    is_rollback = 0 < line <= len(log.entries) and log.entries[line - 1].kind == LogKind.ROLLBACK
    was_held = set(change.slugs if is_rollback else change.former.named(HELD))
    may_keep = line > log.last_purge
    held = still_held(change.config, target, was_held) if was_held and keeps_rollback and may_keep else set()
    unreached = list(change.unreached())
    if unreached and change.served is None and _may_stay(log, change.records, registers, day):
        raise HaltError(
            _(
                "Without the private repository, the new site would lack lists or receipts. "
                "No list is due for removal, so publication is postponed until the repository is available"
            )
        )
    wanted = {village.slug: village for village in (*unreached, *change.losses())}
    leaking = find_leaking(change.served) if change.served and may_keep and (wanted or held) else ()
    if leaking:
        held = set()
    for folder in sorted(held & change.slugs.keys()):
        wanted[change.slugs[folder]] = KeptVillage(change.slugs[folder], folder, KeepReason.ROLLBACK)
    kept: list[KeptVillage] = []
    lost: list[KeptVillage] = []
    for village in wanted.values():
        if may_keep and village.slug not in dropped and village.part not in leaking:
            kept.append(village)
        else:
            lost.append(village)
    # For a village that failed to build, the build folder can hold only outdated pages. Never publish those.
    left_out = [*kept, *(village for village in lost if village.reason is KeepReason.UNBUILT)]
    roots = _built_roots(change, left_out)
    # Pages that a rollback restored stay marked as rolled back, even if they are now kept for another reason.
    rolled_back = [village.folder for village in kept if is_rollback or village.folder in was_held]
    kept_roots = _kept_roots(change, target, kept, day, registers)
    roots |= kept_roots
    files, carried = _portal_files(change, kept, is_back=bool(rolled_back), has_leak=MANIFEST in leaking)
    records = change.served_records(left_out)
    new_parts = [manifest_path for manifest_path in roots if manifest_path not in kept_roots]
    notice = ReleaseNotice(
        kept=tuple(kept),
        lost=tuple(village for village in lost if village.part in change.former.parts),
        stand_ins=change.county.stand_ins,
        withdrawn=tuple(_withdrawn(change, records)),
        hidden=tuple(change.newly_held(new_parts)),
        absent=tuple(village.slug for village in kept if village.part not in kept_roots),
        waiting=tuple(path_on_disk(change.config.root, path) for path in sorted(change.waiting)),
        ends_rollback=bool(was_held) and not rolled_back,
        released=tuple(_released(change, was_held - held, roots)),
    )
    return ReleasePlan(
        Manifest(files, roots, {**change.built.facts, **_kept_metadata(notice, rolled_back)}),
        records,
        carried.union(kept_roots),
        notice,
    )


def _built_roots(change: SiteChange, left_out: Sequence[KeptVillage]) -> dict[str, str]:
    """Return the root hash of each newly built village, by manifest path, except those ``left_out``."""
    roots = dict(change.built.parts)
    for village in left_out:
        roots.pop(village.part, None)
        # A village appears at one address only, so a changed slug is not published while its old pages are
        # kept.
        roots.pop(f"{change.slugs.get(village.folder)}/{MANIFEST}", None)
    return roots


def _released(change: SiteChange, folders: Collection[str], roots: Mapping[str, str]) -> Iterator[str]:
    """Yield the slug of each village in ``folders`` whose records changed and that gets new pages."""
    for folder, slug in change.slugs.items():
        if folder not in folders:
            continue
        manifest_path = f"{slug}/{MANIFEST}"
        has_new_pages = roots.get(manifest_path) != change.former.parts.get(manifest_path)
        if has_new_pages and folder in change.changes:
            yield slug


def _may_stay(log: LogFile, records: Collection[str], registers: PublicationRegisters, day: date) -> bool:
    """Return whether the last published site, on a host such as GitHub Pages, may stay online as it is.

    That requires that none of its lists or receipts are missing, and that it has no purged data and no
    expired list of persons.
    """
    if log.entries and log.last_purge == len(log.entries):
        return False
    is_whole = not has_unreached(shown_after(entry.shown for entry in log.entries))
    return is_whole and not shows_ended_list(log, records, registers, day)


def shows_ended_list(
    log: LogFile, records: Collection[str], registers: PublicationRegisters, day: date
) -> bool:
    """Return whether the last published site has a list of persons that must not be public on ``day``."""
    for folder, shown in shown_after(entry.shown for entry in log.entries).items():
        spans = registers.spans(registers.slug_at(folder), day)
        running = {
            f"{item}/{stem}{COMMITMENT_SUFFIX}" for (item, stem), span in spans.items() if day <= span[1]
        }
        for record, text in shown.items():
            aspects = read_aspects(text)
            has_names = record.endswith(COMMITMENT_SUFFIX) and aspects.get("state") in (None, ShownState.CUT)
            is_wanted = record in running and (UNSEALED in aspects or f"{folder}/{record}" in records)
            if has_names and not is_wanted:
                return True
    return False


def _kept_metadata(notice: ReleaseNotice, held: Sequence[str]) -> dict[str, str]:
    """Return manifest metadata naming the villages and files that are older than the manifest's commit."""
    kept = [village.slug for village in notice.kept if village.reason is not KeepReason.ROLLBACK]
    named = {HELD: held, KEPT: [*kept, *notice.stand_ins]}
    return {key: "\n".join(sorted(names)) for key, names in named.items() if names}


def _kept_roots(
    change: SiteChange, target: Path, kept: Sequence[KeptVillage], day: date, registers: PublicationRegisters
) -> dict[str, str]:
    """Return the root hashes of the ``kept`` villages' live files, after removing expired lists."""
    served = change.served
    if served is None:
        return {}
    trees = [tree for village in kept if (tree := tree_in(served, village.part))]
    if not trees:
        return {}
    for location in (RELEASES, TREES):
        remove_unfinished(target / location)
    temporary = begin_release(target, "kept")
    try:
        for tree in trees:
            link_tree(temporary, tree)
        roots = {tree.metadata.part: change.former.parts[tree.metadata.part] for tree in trees}
        (temporary / MANIFEST).write_bytes(Manifest({}, roots).content())
        return dict(remove_expired_lists(target, temporary, day, registers).manifest.parts)
    finally:
        shutil.rmtree(temporary)


def _portal_files(
    change: SiteChange, kept: Sequence[KeptVillage], *, is_back: bool, has_leak: bool
) -> tuple[dict[str, str], frozenset[str]]:
    """Return the files outside the villages, and those of them that come from the served release.

    Kept pages still need their old styles and scripts. The whole old portal is kept while any village is
    rolled back, because its search, feeds and downloads quote the villages. It is also kept while a village's
    slug has disappeared or was taken by another village, so that its links keep working. It is never kept
    if it ``has_leak``.
    """
    built, former = change.built.files, change.former.files
    is_wanted = is_back or any(village.reason in (KeepReason.GONE, KeepReason.TAKEN) for village in kept)
    if is_wanted and not has_leak:
        return {path: built[path] for path in built if path.startswith(_ASSETS)} | former, frozenset(former)
    carried = {
        path: former[path] for path in former if kept and path.startswith(_ASSETS) and path not in built
    }
    return built | carried, frozenset(carried)


def _withdrawn(change: SiteChange, records: Collection[str]) -> list[str]:
    """Return the published records that leave the site, but were not renamed, rearranged or moved."""
    paths = [path for paths in change.changes.values() for path in paths if is_record(path)]
    gone = [path for path in paths if path in change.logged and path not in records]
    new = [path for path in paths if gone and path in records and path not in change.logged]
    added = {(change.folder_of(path), change.records[path]) for path in new}
    # Match the records of a moved village by name, because they may have been edited during the move.
    of_new_folders = (path for path in new if f"{path.rsplit('/', 2)[0]}/village.yaml" not in change.logged)
    carried = {record_of(path) for path in of_new_folders}
    reformatted = set(map(record_key, new))

    def has_moved(path: str) -> bool:
        folder = change.folder_of(path)
        if (other := in_other_folder(path, change.config)) in new and change.had_page(other):
            return True
        if folder in change.slugs:
            return (folder, change.logged[path]) in added or record_key(path) in reformatted
        return record_of(path) in carried

    withdrawn = (path for path in gone if not (has_moved(path) or change.is_rearranged(path)))
    return sorted(_deleted_file(change.config.root, path) for path in withdrawn)


def _deleted_file(root: Path, path: str) -> str:
    """Return the name that a deleted record had in the repository. The log has only its canonical path."""
    village = path.rsplit("/", 2)[0]
    options = ("--diff-filter=D", "--no-renames", "--name-only", "--relative", "--format=", "-z")
    deleted = (git_output(root, "log", *options, "--", village) or "").split("\0")
    # A further book has a path of its own in the log, so prefer the file whose only path this is.
    files = sorted(deleted, key=lambda candidate: book_path(candidate) != path)
    file = next((file for file in files if path in possible_paths(file)), "")
    folder, _slash, name = file.rpartition("/")
    return f"{folder}/{mask_digits(name)}" if name else path
