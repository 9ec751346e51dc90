"""Removes erased data from the publishing server and its mirrors.

An erasure is a purge or the deletion of a receipt, known by its digest in the publication log.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path

from generator.compare.versions.county_erasures import county_erasures, purged_lists
from generator.core.config.settings import lists_folder
from generator.core.git.queries import find_top
from generator.core.git.remote.submission_refs import WAITING_FOLDER
from generator.core.git.run_git import git_output, run_git
from generator.core.language import _
from generator.core.system.console import Console
from generator.core.system.file_lock import file_lock
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.privacy.purge.erased_history import (
    git_folder,
    proved_records,
    prune,
    stale_refs,
    stored_remains,
    unseen_refs,
)
from generator.privacy.purge.purge_record import PurgeRecord, record_digests
from generator.privacy.purge.replaced_commits import readable_records
from generator.privacy.purge.replacements import Replacements
from generator.publish.builder.build_lock import build_lock
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.forget_purged import forget_purged
from generator.publish.builder.write_output import require_own_output
from generator.publish.mirrors.known_mirrors import (
    is_before,
    known_mirrors,
    known_targets,
    without_credentials,
)
from generator.publish.mirrors.mirror_access import copies_command
from generator.publish.mirrors.update_mirrors import mirror_updater
from generator.publish.storage.release_folders import (
    LOCK,
    current_release,
    log_line_number,
    remove_older,
)
from generator.publish.storage.village_trees import garbage_collect

# Ends each warning, so that a client can recognise an incomplete purge in the output of the server's hook.
LEFT_OVER = "[purge-left]"
# A file in the git folder that lists the purges for which the repository has been cleaned.
_MARKER_FILE = "cunwu-swept"


def sweep_county(root: Path, target: Path, console: Console) -> bool:
    """Remove everything from before the erasures of the county at ``root``; return whether nothing stays."""
    problems: list[str] = []
    if erasures := _erasures(root):
        forget_output(root)
        branches: list[str] = []
        problems += _sweep_sites(root, target, erasures, branches, console)
        problems += sweep_other_folders(root, target, branches, console)
        # Erased lists and receipts are in the public repository only as pages on branches of built sites.
        state = [*erasures, *branches] if branches else list(record_digests(root))
        store = _bare_repository(root)
        if state:
            for top_folder in (root, store) if store else (root,):
                problems += _sweep_repository(top_folder, state, console, is_server=store is not None)
    lists = purged_lists(root, lists_folder(root))
    if lists is not None and find_top(lists) == lists:
        problems += _sweep_repository(lists, list(record_digests(lists)), console, is_server=False)
        problems += _sweep_private_store(root, lists, console)
    for problem in problems:
        console.warn(_("Not fully purged: {problem}").format(problem=problem) + f" {LEFT_OVER}")
    return not problems


def _erasures(root: Path) -> list[str]:
    return [note.digest for note in county_erasures(root, lists_folder(root))]


def forget_output(root: Path) -> None:
    """Delete the pages, caches and posters that the county at ``root`` made before its last erasure."""
    paths = BuildPaths.below(root)
    if paths.states.parent.is_dir() or paths.site.is_dir():
        require_own_output(root, (paths.site, paths.audit, paths.states.parent))
        with build_lock(paths.states):
            forget_purged(root, paths, lists_folder(root))


def sweep_other_folders(
    root: Path, target: Path | None, branches: list[str], console: Console
) -> Iterator[str]:
    """Yield a message for each publishing folder other than ``target`` that still has purged data.

    Such a folder is reported and not republished: each publication adds to the log, so a person must decide.
    """
    purges = _erasures(root)
    if not purges:
        return
    for folder in known_targets(root):
        if folder == target:
            continue
        if is_before(folder, purges):
            yield _old_folder_message(root, folder)
        else:
            yield from _sweep_sites(root, folder, purges, branches, console)


def _old_folder_message(root: Path, folder: Path) -> str:
    return _(
        "{folder} still holds the site from before the purge. In {root}, "
        "run cunwu build and cunwu publish {folder} --push; if the folder is no longer used, delete all of it"
    ).format(folder=folder, root=root)


def _keep_only(target: Path, served: Path) -> None:
    with file_lock(target / LOCK):
        remove_older(target, 1, log_line_number(served))
        garbage_collect(target)


def _sweep_sites(
    root: Path, target: Path, purges: Sequence[str], branches: list[str], console: Console
) -> Iterator[str]:
    """Remove the releases from before the purges and update the mirrors; yield a message for each failure.

    The names of the mirror branches that are now up to date are appended to ``branches``.
    """
    served = current_release(target)
    if served is None:
        return
    lines = {entry.record: entry.number for entry in read_log((served / LOG).read_bytes())[0]}
    if not lines.keys() >= set(purges):
        _keep_only(target, served)
        yield _(
            "The site being served is still the one from before the purge. "
            "Fix the problem above and publish again at once"
        )
        return
    yield from _renew_mirrors(root, target, max(lines[purge] for purge in purges), branches, console)


def _renew_mirrors(
    root: Path, target: Path, last: int, branches: list[str], console: Console
) -> Iterator[str]:
    """Update each mirror that shows a log entry before ``last``; yield a message for each failure."""
    for mirror, line in known_mirrors(target).items():
        try:
            if line < last:
                with mirror_updater(root, target, console) as updater:
                    updater.update(mirror)
        except SetupError as problem:
            command = copies_command(root, target, "--forget", mirror)
            yield _(
                "{name} still has the site from before the purge ({problem}). Publish there again as usual. "
                "If you have removed that copy, run {command}"
            ).format(name=mirror.name, problem=without_credentials(str(problem)), command=command)
        else:
            if mirror.branch:
                branches.append(mirror.name)


def _bare_repository(root: Path) -> Path | None:
    """Return the bare repository whose hooks publish from the working clone ``root``, or None."""
    origin = git_output(root, "config", "--get", "remote.origin.url")
    if not origin or not (root / origin).is_dir():
        return None
    work = git_output(root / origin, "config", "--get", "cunwu.work")
    return root / origin if work and Path(work).resolve() == root.resolve() else None


def _sweep_private_store(root: Path, lists: Path, console: Console) -> Iterator[str]:
    """Sweep a server's bare private repository, whose clone is ``lists``; yield what is left.

    Its hook does this when a purge arrives, but git accepts the push even if that hook fails.
    """
    store = _bare_repository(root)
    private_store = git_output(store, "config", "--get", "cunwu.lists") if store else None
    if not private_store or not Path(private_store).is_dir():
        return
    # The private repository lists no signers, so its hooks accept unsigned records too.
    records = list(readable_records(lists).values())
    purges = list(record_digests(lists))
    yield from _sweep_repository(Path(private_store), purges, console, is_server=False, trusted=records)


def _sweep_repository(
    top_folder: Path,
    purges: Sequence[str],
    console: Console,
    *,
    is_server: bool,
    trusted: Sequence[PurgeRecord] = (),
) -> Iterator[str]:
    """Delete the erased objects of one repository, once for each state of ``purges``; yield what is left.

    On a server, the branches and tags that lead to them are deleted too. In a clone they are kept, because
    they may be someone's work.
    The purge records are ``trusted``, or else those in the repository that have a valid signature.
    """
    folder = git_folder(top_folder)
    state = "\n".join(purges)
    marker = folder / _MARKER_FILE
    if marker.is_file() and marker.read_text("utf-8") == state:
        return
    records = trusted or proved_records(top_folder, "HEAD", "HEAD")
    main = git_output(top_folder, "symbolic-ref", "--quiet", "HEAD")
    # A submission that arrived while the purge ran may hold the value.
    unseen = unseen_refs(top_folder, records, WAITING_FOLDER) if is_server and records else []
    is_bare = folder == top_folder
    for ref in dict.fromkeys([*stale_refs(top_folder, stored_remains(top_folder, records)), *unseen]):
        if ref != main and (is_server or is_bare or ref.startswith("refs/remotes/")):
            run_git(top_folder, "update-ref", "--no-deref", "-d", ref)
            if is_bare:
                console.say(
                    _("Deleted {ref}: it still pointed to the history from before the purge").format(ref=ref)
                )
    prune(top_folder)
    if "CUNWU_NIGHT" not in os.environ:
        # Delete the last nightly report, because its findings quote cells.
        (folder / "cunwu-night.txt").unlink(missing_ok=True)
    if any(record.removed for record in records):
        from generator.ocr.reader import ocr_cache_folder

        shutil.rmtree(ocr_cache_folder().parent, ignore_errors=True)
    remains = stored_remains(top_folder, records)
    if any(map(Replacements(records).is_replaced, remains)):
        yield _(
            "{folder} still holds commits from before the purge: "
            "delete the branches and tags that point to them, and run this again"
        ).format(folder=top_folder)
        return
    marker.write_text(state, "utf-8")
    console.say(_("Deleted the commits from before the purge: {folder}").format(folder=top_folder))
