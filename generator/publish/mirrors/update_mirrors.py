"""Updates all mirrors of a publishing folder to its served release, even if some of them fail."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path

from generator.core.config.county_language import county_language
from generator.core.git.remote.copy_to_branch import branch_head, has_held
from generator.core.language import _, ngettext
from generator.core.system.console import Console
from generator.core.values.finding import SetupError
from generator.publish.mirrors.bucket_keys import environment_keys, stored_keys
from generator.publish.mirrors.bucket_ownership import versions_problem
from generator.publish.mirrors.copy_release import copy_to_bucket, copy_to_machine, put_on_branch
from generator.publish.mirrors.known_mirrors import (
    KnownMirror,
    find_mirror,
    known_mirrors,
    mirrors_lock,
    note_failure,
    note_mirror,
    without_credentials,
)
from generator.publish.mirrors.list_items import list_items
from generator.publish.mirrors.mirror_access import copies_command, open_bucket
from generator.publish.mirrors.rsync import has_releases
from generator.publish.private_pages import files_with_persons
from generator.publish.serving_rules import LIST_ROBOTS
from generator.publish.storage.release_folders import CURRENT, log_line_number


@dataclass(frozen=True, slots=True)
class MirrorUpdate:
    """Whether a mirror now equals the release, and which paths were written or deleted in a bucket."""

    is_complete: bool
    touched: tuple[str, ...] = ()


def update_mirrors(
    root: Path, target: Path, named: Sequence[KnownMirror], console: Console
) -> dict[KnownMirror, MirrorUpdate]:
    """Update the mirrors that this run has ``named`` and all noted ones, and report each failure."""
    updates = {}
    with mirror_updater(root, target, console, named) as updater:
        identities = {mirror.identity for mirror in named}
        noted = [mirror for mirror in known_mirrors(target) if mirror.identity not in identities]
        for mirror in (*named, *noted):
            try:
                if mirror in noted:
                    _require_present(root, mirror)
                updates[mirror] = updater.update(mirror)
            except (SetupError, OSError) as error:
                console.warn(updater.failure_message(mirror, error))
                updates[mirror] = MirrorUpdate(is_complete=False)
                with suppress(OSError):  # a full disk must not stop the other mirrors
                    note_failure(target, mirror)
    return updates


def _require_present(root: Path, mirror: KnownMirror) -> None:
    """Raise SetupError for a deleted branch or folder, so that a site that was taken down stays down."""
    if mirror.branch and not branch_head(root, mirror.branch, mirror.remote):
        raise SetupError(_("The branch no longer exists. If you still need it, publish again with --branch"))
    if mirror.machine and not has_releases(mirror.machine, mirror.ssh):
        raise SetupError(
            _("The site there no longer exists. If you still need it, publish again with --rsync")
        )


@contextmanager
def mirror_updater(
    root: Path, target: Path, console: Console, named: Sequence[KnownMirror] = ()
) -> Iterator[MirrorUpdater]:
    """Yield an updater under the mirrors' lock, so that an older release never overwrites a newer one."""
    with mirrors_lock(target):
        yield MirrorUpdater(root, target, console, named)


class MirrorUpdater:
    """Copies the served release of ``target`` to mirrors; ``named`` are those that this run was given."""

    def __init__(self, root: Path, target: Path, console: Console, named: Sequence[KnownMirror]) -> None:
        self._root = root
        self._target = target
        self._console = console
        self._named = named
        self._release = (target / CURRENT).resolve()
        self._line = log_line_number(self._release)
        self._lists = list_items(root, self._release)

    def update(self, mirror: KnownMirror) -> MirrorUpdate:
        """Copy the release to ``mirror`` and note that; raises SetupError."""
        if mirror.bucket:
            return self._update_bucket(mirror)
        if mirror.branch:
            return self._update_branch(mirror)
        copy_to_machine(self._release, mirror.machine, mirror.ssh, self._console)
        note_mirror(self._target, mirror, self._line)
        return MirrorUpdate(is_complete=True)

    def failure_message(self, mirror: KnownMirror, error: Exception) -> str:
        """Return why ``mirror`` was not updated, and what to do."""
        problem = str(error)
        if isinstance(error, SetupError) and error.file in ("", mirror.bucket):
            problem = error.problem
        message = _("{name} is not up to date: {problem}").format(
            name=mirror.name, problem=without_credentials(problem)
        )
        if mirror in self._named:
            return message
        if mirror.bucket:
            command = copies_command(self._root, self._target, "--store-keys", mirror)
            message += "\n  " + _("To store or replace its keys: {command}").format(command=command)
        command = copies_command(self._root, self._target, "--forget", mirror)
        return message + "\n  " + _("If you no longer use this copy: {command}").format(command=command)

    def _update_bucket(self, mirror: KnownMirror) -> MirrorUpdate:
        # The environment's keys are meant for the named bucket, so other buckets prefer their stored keys.
        given = environment_keys() if mirror in self._named else None
        bucket = open_bucket(mirror, given or stored_keys(self._root, mirror))
        if find_mirror(self._target, mirror) is None:
            # An upload that fails halfway leaves lists in the bucket, so later runs must know about it.
            note_mirror(self._target, mirror, 0)
        # Upload no lists to a bucket that has begun to keep versions, but still delete its expired lists.
        keeps_versions = bucket.keeps_versions()
        withheld = self._list_files() if keeps_versions else frozenset()
        result = copy_to_bucket(self._release, bucket, self._lists.pattern, self._console, withheld)
        if keeps_versions:
            problem = _("Only pages without lists of people were uploaded. {problem}")
            raise SetupError(problem.format(problem=versions_problem()))
        note_mirror(self._target, mirror, self._line)
        return MirrorUpdate(is_complete=True, touched=result.touched)

    def _update_branch(self, mirror: KnownMirror) -> MirrorUpdate:
        release = self._release
        forgets = self._forgets_history(mirror)
        omitted = frozenset() if forgets else self._list_files()
        with county_language(self._root):
            subject = _("Publication no. {number}").format(number=self._line)
        copy = put_on_branch(
            self._root, release, mirror.branch, mirror.remote, subject, forgets=forgets, omitted=omitted
        )
        note_mirror(self._target, replace(mirror, forgets=forgets), self._line)
        summary = ngettext(
            "Branch {branch}: commit {commit}, {count} file changed",
            "Branch {branch}: commit {commit}, {count} files changed",
            copy.changed,
        )
        self._console.say(summary.format(branch=mirror.branch, commit=copy.commit[:7], count=copy.changed))
        if omitted:
            message = _(
                "Lists of people were left out of the branch {name}, because its history would keep them. "
                "Publish to this branch once with --forget, which is then remembered"
            )
            self._console.warn(message.format(name=mirror.name))
        return MirrorUpdate(is_complete=not omitted)

    def _list_files(self) -> frozenset[str]:
        """Return the paths of the release's files that name people for a limited time."""
        files = files_with_persons(self._release, self._lists.names)
        return frozenset(path.relative_to(self._release).as_posix() for path in files)

    def _forgets_history(self, mirror: KnownMirror) -> bool:
        """Return whether a branch was ever given ``--forget``; earlier versions did not note that."""
        noted = find_mirror(self._target, mirror)
        if mirror.forgets or (noted is not None and noted.forgets):
            return True
        tip = branch_head(self._root, mirror.branch, mirror.remote)
        pages = [f"*/{item}/*/index.html" for item in self._lists.names]
        return bool(tip and pages) and has_held(self._root, tip, LIST_ROBOTS, pages)
