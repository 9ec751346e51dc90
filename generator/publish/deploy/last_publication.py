"""Checks out the last published commit in a temporary clone, for a takedown while newer ones are refused.

A served manifest names that commit. A code host has only the log, so there the log's commit names it.
"""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import load_config
from generator.core.config.engine_version import engine_version
from generator.core.git.queries import reaches
from generator.core.git.run_git import git_lines, git_output, git_text, run_git, try_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import HaltError, SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES, LogKind, read_log, state_after
from generator.core.values.shown_records import UNREACHED_NOTE
from generator.privacy.allowlist import FILE as ALLOWLIST
from generator.privacy.allowlist import load_allowances
from generator.privacy.purge.id_digest import id_digest
from generator.privacy.purge.purge_record import list_records, read_purge_record, record_digests
from generator.privacy.purge.replacements import Replacements, by_digest
from generator.publish.deploy.lists_clone import fetch_lists, named_lists_folder
from generator.publish.display_periods import PublicationRegisters
from generator.publish.log.log_file import ENTRY_TRAILER, SKIP_CI, LogFile, open_log
from generator.publish.releases.plan_release import shows_ended_list
from generator.publish.releases.remove_expired_lists import expired_lists
from generator.publish.releases.stage_release import manifest_in
from generator.publish.storage.village_trees import trees_of
from generator.read.registers.receipt_store import ERASED

# The trailers of a commit of the publication log.
SOURCE = "Source"  # the commit of the records that was built
# A purge of the lists cannot edit these messages, so this trailer has a digest. Up to 0.6.0 it had the id.
LISTS = "Lists"  # the commit of the lists of persons that was built
REFUSED = "Refused"  # the commit that was refused, if any
_TRAILER = re.compile(r"^(\w+): ([0-9a-f]{40,64})$", re.MULTILINE)


def built_commits(root: Path) -> dict[str, str]:
    """Return the trailers that name what the county at ``root`` and its lists have checked out."""
    trailers = {SOURCE: git_text(root, "rev-parse", "HEAD")}
    lists = named_lists_folder(root)
    if (
        lists
        and lists.parent != root
        and (lists.parent / ".git").is_dir()
        and not (root / UNREACHED_NOTE).exists()
    ):
        commit = git_output(lists.parent, "rev-parse", "HEAD")
        trailers[LISTS] = id_digest(commit) if commit else ""
    return trailers


class LastPublication(NamedTuple):
    """The county as it was published, at ``root`` in ``scratch``, with the log and erasures of ``tip``."""

    scratch: Path
    root: Path
    tip: str
    served: Path | None
    log: LogFile
    trailers: Mapping[str, str]

    def has_expired_list(self, today: date) -> bool:
        """Return whether the site names persons whose display is over."""
        config = load_config(self.root)
        registers = PublicationRegisters(config)
        day = config.settings.as_of or today
        if self.served is None:
            return shows_ended_list(self.log, state_after(self.log.entries), registers, day)
        return any(expired_lists(tree, day, registers) for tree in trees_of(self.served).values())

    def end_allowances(self, today: date) -> bool:
        """Return whether an allowance has expired or was withdrawn since; if so, use the newest allowlist."""
        from generator.privacy.scan.scan_git import allowances_at

        published = load_allowances(self.root)
        try:
            newest = allowances_at(self.root, self.tip)
        except SetupError:
            # A typo in the allowlist withdraws nothing.
            newest = published
        if set(published.in_force(self.log.entries[-1].as_of)) <= set(newest.in_force(today)):
            return False
        if newest != published:
            run_git(self.root, "restore", "--source", self.tip, "--", ALLOWLIST)
        return True

    def is_of_other_version(self) -> bool:
        """Return whether another version of the program scanned the site, and may have missed a leak."""
        return self.log.entries[-1].engine != engine_version()

    def restore_lists(self, address: str, branch: str) -> bool:
        """Check the lists out as they were published, and return whether that worked.

        The current lists may belong to refused commits. Without lists, villages keep their served pages or
        show only totals.
        """
        lists = named_lists_folder(self.root)
        commit = self.trailers.get(LISTS)
        # Leave a folder with an absolute path alone, because it is outside the temporary clone.
        if lists and lists.resolve().is_relative_to(self.scratch):
            with suppress(SetupError):
                if commit and address and self.served is None:
                    list(fetch_lists(self.root, lists, address=address, branch=branch, is_server=False))
                    commit = _commits_by_digest(lists.parent).get(commit, commit)
                    if not run_git(lists.parent, "diff", "--name-only", commit, "HEAD", "--", PURGES):
                        run_git(lists.parent, "-c", "core.symlinks=false", "reset", "--hard", commit)
                        lists.mkdir(exist_ok=True)
                        return True
            shutil.rmtree(lists, ignore_errors=True)
            lists.mkdir(parents=True)
        (self.root / UNREACHED_NOTE).parent.mkdir(exist_ok=True)
        (self.root / UNREACHED_NOTE).touch()
        return False


def may_need_takedown(root: Path, served: Path) -> bool:
    """Return whether ``served`` has lists, or may have passed other privacy rules than today's."""
    return (
        any(tree.metadata.lists for tree in trees_of(served).values())
        or manifest_in(served).facts.get("engine") != engine_version()
        or bool(git_output(root, "rev-list", "-1", "--all", "--", ALLOWLIST))
    )


@contextmanager
def last_publication(root: Path, tip: str, served: Path | None) -> Iterator[LastPublication | None]:
    """Yield what was last published of the history of ``tip``, None if it may stay; raises HaltError."""
    logged = _log_commit(root, tip)
    if not (may_need_takedown(root, served) if served else logged):
        yield None
        return
    trailers = dict(_TRAILER.findall(git_output(root, "log", "-1", "--format=%B", logged) or ""))
    top, tip = git_text(root, "rev-parse", "--show-toplevel", tip).split("\n")
    with tempfile.TemporaryDirectory() as scratch:
        # Repeat the original's whole path, so that a setting that begins with ../ stays inside the scratch.
        clone, copy = (Path(scratch, *Path(folder).parts[1:]).resolve() for folder in (top, root))
        options = ("--shared", "--no-checkout", "-c", "core.symlinks=false")
        run_git(root, "clone", *options, top, str(clone))
        run_git(clone, "checkout", "--detach", logged or tip)
        log = open_log(copy, served)
        # The parent is right unless the log's commit was rebased. A rollback's manifest is an older one.
        source = trailers.get(SOURCE, f"{logged}^")
        if served is not None and log.entries[-1].kind != LogKind.ROLLBACK:
            source = manifest_in(served).facts.get("commit", "")
        _check_out(copy, source, (logged, tip))
        purges = {entry.record for entry in log.entries if entry.kind == LogKind.PURGE}
        if not reaches(copy, tip, "HEAD") or not purges <= record_digests(copy).keys():
            raise HaltError(_("The last published commit is not in the history of the main branch"))
        log.write(copy)
        yield LastPublication(Path(scratch).resolve(), copy, tip, served, log, trailers)


def _log_commit(root: Path, tip: str) -> str:
    """Return the last commit of the log, skipping manual commits that added no entry to it."""

    def entry_count(commit: str) -> int:
        log = try_git(root, "cat-file", "blob", f"{commit}:./{LOG}").stdout
        return len(read_log(log)[0])

    ours = ("--fixed-strings", f"--grep={SKIP_CI}", f"--grep={ENTRY_TRAILER}")
    newest = ("-1", tip, "--", LOG)
    commits = (git_output(root, "rev-list", *only, *newest) for only in (ours, ()))
    return max(filter(None, commits), key=entry_count, default="")


def _commits_by_digest(root: Path, *tips: str) -> dict[str, str]:
    """Return the commits of HEAD and of ``tips`` by their digests."""
    return by_digest(git_lines(root, "rev-list", "HEAD", *filter(None, tips), "--"))


def _check_out(root: Path, source: str, later: tuple[str, ...]) -> None:
    """Check out ``source`` as purges have left it, with the erasures that the ``later`` commits record."""
    try_git(root, "checkout", later[-1], "--", PURGES)
    replacements = Replacements(map(read_purge_record, list_records(root)))
    source = replacements.current(source, _commits_by_digest(root, *later)) or source
    run_git(root, "checkout", "--force", "--detach", source)
    for commit in later:
        try_git(root, "checkout", commit, "--", PURGES)
    lines = (line for commit in (source, *later) for line in git_lines(root, "show", f"{commit}:./{ERASED}"))
    if erased := "".join(f"{line}\n" for line in dict.fromkeys(lines)):
        write_atomic(root / ERASED, erased.encode("utf-8", "surrogateescape"))
