"""Reads the arguments of cunwu diff as snapshots, spans of days and paths."""

from __future__ import annotations

import itertools
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from pathlib import Path

import click

from generator.commands.common_options import (
    typed_path,
)
from generator.compare.changes.snapshots import (
    Snapshot,
    as_published,
    commit_on,
    state_at_commit,
    state_of_folder,
    with_deleted_files,
)
from generator.core.config.county_config import CountyConfig
from generator.core.config.schema_files import own_schemas
from generator.core.config.settings import load_settings
from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import has_commits, is_shallow
from generator.core.git.queries import resolve_commit
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.values.period import Period
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import days_of, read_log
from generator.core.values.shown_records import SCHEMAS, VILLAGE, read_aspects
from generator.read.folders.schema_versions import catalogue_of, committed_catalogue, logged_catalogue

_ONE_DAY = timedelta(days=1)
DAY = re.compile(r"[12][0-9]{3}-[0-9]{2}-[0-9]{2}")
# A range as git writes it: A..B or A...B, where either end may be missing.
_RANGE = re.compile(r"(.*?)(\.{2,3})(.*)")


@dataclass(frozen=True, slots=True)
class DiffArguments:
    """The snapshots to compare, and the display paths (``below``) that restrict the diff."""

    states: tuple[Snapshot, ...]
    below: tuple[str, ...]


class SnapshotResolver:
    """Finds a county's snapshots by commit, tag, day or folder."""

    def __init__(self, config: CountyConfig, reader: BlobReader, content: Path | None = None) -> None:
        self._config, self._reader = config, reader
        self._content = content or config.settings.content
        self._content_display_path = config.display_path(self._content)

    def two_versions(self, names: Sequence[str]) -> DiffArguments:
        """Read ``names`` as two snapshots, a range or a period, followed by paths; raises UsageError."""
        if names and (period := self._period(names[0])):
            ends = self._ends_of(period)
            below = (self._path(name, ends) for name in names[1:])
            return DiffArguments(ends, tuple(filter(None, below)))
        arguments = self.asked(_with_range_ends(names, self._config.root, self._content), 2)
        if len(arguments.states) < 2:
            raise click.UsageError(
                _("Give the two versions to compare: commits, tags, dates (2026-06-30) or folders")
            )
        return arguments

    def asked(self, names: Sequence[str], most: int) -> DiffArguments:
        """Read ``names`` as up to ``most`` snapshots followed by paths; raises UsageError.

        If fewer snapshots are named, the working folder is added as the last one, and HEAD as the first.
        """
        snapshots: list[Snapshot] = []
        rest = list(names)
        while rest and len(snapshots) < most:
            snapshot = self._snapshot(rest[0])
            if snapshot is None:
                break
            snapshots.append(snapshot)
            rest.pop(0)
        if most > 1 and not snapshots:
            snapshots += filter(None, [self._snapshot("HEAD")])
        if len(snapshots) < most:
            snapshots.append(
                state_of_folder(self._content, self._content_display_path, _("the working folder"))
            )
        if most == 1:
            snapshots = [self._with_all_periods(snapshots[0])]
        below = tuple(self._path(name, snapshots) for name in rest)
        return DiffArguments(tuple(snapshots), tuple(path for path in below if path))

    def _period(self, name: str) -> Period | None:
        """Return the period ``name``, unless that is also a day, a tag, a commit or a path."""
        period = _parse_period(name)
        if period is None or DAY.fullmatch(name) or Path(name).exists():
            return None
        return None if resolve_commit(self._content, name) else period

    def _ends_of(self, period: Period) -> tuple[Snapshot, Snapshot]:
        """Return the snapshots at the end of the day before a period, and of its last day."""
        last = self._day(period.end.isoformat())
        before = period.start - _ONE_DAY
        if commit_on(self._content, before) is None and not is_shallow(self._content):
            # The records began within the period, so all of them are new.
            return Snapshot(before.isoformat(), {}, lambda _path: None), last
        return self._day(before.isoformat()), last

    def _with_all_periods(self, snapshot: Snapshot) -> Snapshot:
        """Return the files among which two periods are looked for."""
        return snapshot

    def _snapshot(self, name: str) -> Snapshot | None:
        """Return the snapshot ``name``, None for a path; raises UsageError for a day without records."""
        commit = None if name.startswith("-") else resolve_commit(self._content, name)
        if commit is not None:
            return self._commit(commit, name)
        if DAY.fullmatch(name):
            return self._day(name)
        return self._folder(name)

    def _commit(self, commit: str, name: str) -> Snapshot:
        snapshot = state_at_commit(self._content, self._content_display_path, commit, name, self._reader)
        if self._content != self._config.settings.content:
            # The private repository has no schemas.
            return snapshot
        return replace(snapshot, catalogue=committed_catalogue(self._config, commit, self._reader))

    def _folder(self, name: str) -> Snapshot | None:
        folder = Path(name).resolve()
        if not folder.is_dir() or folder.is_relative_to(self._content.resolve()):
            return None
        if (folder / "site_config" / "county.yaml").is_file():
            snapshot = state_of_folder(load_settings(folder).content, self._content_display_path, name)
            return replace(snapshot, catalogue=catalogue_of(own_schemas(folder), self._config))
        below = folder / self._content.name
        if folder.is_relative_to(self._config.root) and not below.is_dir():
            return None
        return state_of_folder(below if below.is_dir() else folder, self._content_display_path, name)

    def _day(self, name: str) -> Snapshot:
        day = _parse_day(name)
        commit = commit_on(self._content, day) if has_commits(self._content) else None
        if commit is None:
            why = (
                _("This clone has only the most recent history (shallow clone)")
                if is_shallow(self._content)
                else _("No records existed at that time")
            )
            raise click.UsageError(_("No version was found for {day}: {why}").format(day=name, why=why))
        return self._on_day(self._commit(commit, name), day)

    def _on_day(self, snapshot: Snapshot, day: date) -> Snapshot:
        log = self._config.root / LOG
        entries = read_log(log.read_bytes())[0] if log.is_file() else []
        earlier = (entry for entry, written in zip(entries, days_of(entries), strict=True) if written <= day)
        villages = [shown.get(VILLAGE) for entry in earlier for shown in entry.shown.values()]
        # The digest of the schemas with which the site was last published by that day.
        digest = read_aspects(next(filter(None, reversed(villages)), "")).get(SCHEMAS)
        head = resolve_commit(self._content, "HEAD") if digest else None
        if digest and head and (catalogue := logged_catalogue(self._config, digest, head)):
            snapshot = replace(snapshot, catalogue=catalogue)
        return as_published(snapshot, self._content, self._content_display_path, entries, day, self._reader)

    def _path(self, name: str, snapshots: Sequence[Snapshot]) -> str:
        """Return a display path, "" for everything; raises UsageError for an unknown path."""
        root, private = self._config.root, self._config.settings.private_content
        path = typed_path(name, root)
        display_path = path.relative_to(root).as_posix() if root in path.parents else ""
        if path.exists():
            if private is not None and path.is_relative_to(private.resolve()):
                raise _mixed_paths()
            return display_path
        for gone in filter(None, (display_path, name.strip("/"))):
            if any(is_below(file, [gone]) for snapshot in snapshots for file in snapshot.content_ids):
                return gone
        raise _unknown_argument(name)


class ListResolver(SnapshotResolver):
    """Finds the snapshots of the private folder, by the commits and dates of its own repository."""

    def _with_all_periods(self, snapshot: Snapshot) -> Snapshot:
        # Last month's list has usually expired by the time that this month's arrives.
        if not has_commits(self._content):
            return snapshot
        return with_deleted_files(snapshot, self._content, self._content_display_path, self._reader)

    def _folder(self, name: str) -> Snapshot | None:
        return None

    def _on_day(self, snapshot: Snapshot, day: date) -> Snapshot:
        # The publication log records no private files.
        return snapshot

    def _path(self, name: str, snapshots: Sequence[Snapshot]) -> str:
        path = private_path(name, self._config)
        if path is None:
            raise _mixed_paths() if typed_path(name, self._config.root).exists() else _unknown_argument(name)
        display_path = self._config.display_path(path)
        files = (file for snapshot in snapshots for file in snapshot.content_ids)
        if path.exists() or any(is_below(file, [display_path]) for file in files):
            return display_path
        raise _unknown_argument(name)


def private_path(name: str, config: CountyConfig) -> Path | None:
    """Return the path in the private folder that an argument names; its repository stands for all of it."""
    private = config.settings.private_content
    path = typed_path(name, config.root)
    if private is None or not (path.exists() or len(Path(name).parts) > 1):
        return None
    folder = private.resolve()
    if path == folder.parent and not config.root.is_relative_to(path):
        return private
    return private / path.relative_to(folder) if path.is_relative_to(folder) else None


def _mixed_paths() -> click.UsageError:
    return click.UsageError(_("Compare private lists and public records in separate commands"))


def _unknown_argument(name: str) -> click.UsageError:
    problem = _(
        "“{name}” is not a commit, a tag, a date (2026-06-30), a period (2026Q3), "
        "a folder, or the path of a record"
    )
    return click.UsageError(problem.format(name=name))


def asked_span(names: Sequence[str], as_of: date) -> tuple[tuple[date, date], list[str]]:
    """Return the first and last day of the span that ``names`` begin with, and the remaining names.

    The span is a period (2026Q3) or two days. Two days cover the changes after the first up to the
    second, like snapshots at their ends. A single day runs until ``as_of``. The default is the
    quarter before ``as_of``.
    """
    days = [_parse_day(name) for name in itertools.takewhile(DAY.fullmatch, names[:2])]
    if days:
        last = days[1] if len(days) > 1 else as_of
        if last < days[0]:
            raise click.UsageError(_("The first date must be before the second"))
        return (days[0] + _ONE_DAY, last), list(names[len(days) :])
    period = _parse_period(names[0]) if names else None
    if period is not None:
        return (period.start, period.end), list(names[1:])
    before = Period.holding(Period.holding(as_of, "quarter").start - _ONE_DAY, "quarter")
    return (before.start, before.end), list(names)


def _parse_period(name: str) -> Period | None:
    try:
        return Period.parse(name)
    except ValueError:
        return None


def _parse_day(name: str) -> date:
    try:
        return date.fromisoformat(name)
    except ValueError:
        raise click.UsageError(_("“{day}” is not a valid date").format(day=name)) from None


def asked_path(name: str, root: Path) -> str:
    """Return a display path, "" for the whole county; raises UsageError for a path outside it."""
    path = typed_path(name, root)
    if path.exists() and path.is_relative_to(root):
        return "" if path == root else path.relative_to(root).as_posix()
    problem = _("“{name}” is not a date (2026-06-30), a period (2026Q3) or the path of a record")
    raise click.UsageError(problem.format(name=name))


def _with_range_ends(names: Sequence[str], root: Path, content: Path) -> Sequence[str]:
    """Return ``names`` with a leading A..B or A...B as the two states that git compares."""
    if len(names) == 1 and Path(names[0]).resolve() == root:
        return ()
    match = _RANGE.fullmatch(names[0]) if names else None
    if match is None or ".." in Path(names[0]).parts or Path(names[0]).exists():
        return names
    first = match[1] or "HEAD"
    last = match[3] or "HEAD"
    if match[2] == "...":
        base = git_output(content, "merge-base", "--end-of-options", first, last)
        if base is None:
            raise click.UsageError(
                _("{first} and {last} have no common ancestor").format(first=first, last=last)
            )
        first = git_output(content, "rev-parse", "--short", base) or base
    return (first, last, *names[1:])
