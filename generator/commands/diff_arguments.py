"""Resolves the arguments of cunwu diff: commits, tags, days, folders, and paths within them."""

from __future__ import annotations

import itertools
import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path

import click

from generator.config.county_config import CountyConfig
from generator.config.settings import load_settings
from generator.diff.snapshots import Snapshot, as_published, commit_on, state_at_commit, state_of_folder
from generator.git.cat_file import BlobReader
from generator.git.git_log import has_commits, is_shallow
from generator.git.queries import resolve_commit
from generator.messages import _
from generator.model.period import Period
from generator.model.publication_log import NAME as LOG
from generator.model.publication_log import read_log

_ONE_DAY = timedelta(days=1)
DAY = re.compile(r"[12][0-9]{3}-[0-9]{2}-[0-9]{2}")


@dataclass(frozen=True, slots=True)
class DiffArguments:
    """The snapshots to compare, and the display paths (``below``) that restrict the diff."""

    states: tuple[Snapshot, ...]
    below: tuple[str, ...]


class SnapshotResolver:
    """Finds a county's snapshots by commit, tag, day or folder."""

    def __init__(self, config: CountyConfig, reader: BlobReader) -> None:
        self._config, self._reader = config, reader
        self._content = config.settings.content
        self._shown = config.shown(self._content)

    def asked(self, names: Sequence[str], most: int) -> DiffArguments:
        """Read ``names`` as up to ``most`` snapshots followed by paths; raises UsageError.

        If fewer snapshots are named, the working folder is added as the last one.
        """
        snapshots: list[Snapshot] = []
        rest = list(names)
        while rest and len(snapshots) < most:
            snapshot = self._snapshot(rest[0])
            if snapshot is None:
                break
            snapshots.append(snapshot)
            rest.pop(0)
        if len(snapshots) < most:
            snapshots.append(state_of_folder(self._content, self._shown, _("现在的文件夹")))
        below = tuple(self._path(name, snapshots) for name in rest)
        return DiffArguments(tuple(snapshots), tuple(path for path in below if path))

    def _snapshot(self, name: str) -> Snapshot | None:
        """Return the snapshot ``name``, None for a path; raises UsageError for a day without records."""
        commit = None if name.startswith("-") else resolve_commit(self._content, name)
        if commit is not None:
            return state_at_commit(self._content, self._shown, commit, name, self._reader)
        if DAY.fullmatch(name):
            return self._day(name)
        folder = Path(name).resolve()
        if not folder.is_dir() or folder.is_relative_to(self._content.resolve()):
            return None
        if (folder / "site_config" / "county.yaml").is_file():
            return state_of_folder(load_settings(folder, needs_private=False).content, self._shown, name)
        below = folder / self._content.name
        if folder.is_relative_to(self._config.root) and not below.is_dir():
            return None
        return state_of_folder(below if below.is_dir() else folder, self._shown, name)

    def _day(self, name: str) -> Snapshot:
        day = _parse_day(name)
        commit = commit_on(self._content, day) if has_commits(self._content) else None
        if commit is None:
            why = (
                _("这份克隆只有最近一段历史（浅克隆）") if is_shallow(self._content) else _("那时还没有记录")
            )
            raise click.UsageError(_("找不到 {day} 的版本：{why}").format(day=name, why=why))
        snapshot = state_at_commit(self._content, self._shown, commit, name, self._reader)
        log = self._config.root / LOG
        entries = read_log(log.read_bytes())[0] if log.is_file() else []
        return as_published(snapshot, self._content, self._shown, entries, day, self._reader)

    def _path(self, name: str, snapshots: Sequence[Snapshot]) -> str:
        """Return a display path, "" for everything; raises UsageError for an unknown path."""
        root = self._config.root
        for base in (root, Path.cwd()):
            path = (base / name).resolve()
            if path.exists():
                private = self._config.settings.private_content
                if private is not None and path.is_relative_to(private.resolve()):
                    raise click.UsageError(
                        _("不公开的名单不逐行比较；户数和合计的变动看公开目录里的承诺文件")
                    )
                shown = path.relative_to(root).as_posix() if path.is_relative_to(root) else ""
                return "" if shown in ("", ".") else shown
        shown = name.strip("/")
        if any(
            file == shown or file.startswith(f"{shown}/") for snapshot in snapshots for file in snapshot.marks
        ):
            return shown
        raise click.UsageError(
            _("「{name}」不是提交、标签、日期（2026-06-30）、文件夹，也不是记录的路径").format(name=name)
        )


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
            raise click.UsageError(_("前一个日子要早于后一个"))
        return (days[0] + _ONE_DAY, last), list(names[len(days) :])
    try:
        period = Period.parse(names[0]) if names else None
    except ValueError:
        period = None
    if period is not None:
        return (period.start, period.end), list(names[1:])
    before = Period.holding(Period.holding(as_of, "quarter").start - _ONE_DAY, "quarter")
    return (before.start, before.end), list(names)


def _parse_day(name: str) -> date:
    try:
        return date.fromisoformat(name)
    except ValueError:
        raise click.UsageError(_("没有「{day}」这一天").format(day=name)) from None


def asked_path(name: str, root: Path) -> str:
    """Return a display path, "" for the whole county; raises UsageError for a path outside it."""
    for base in (root, Path.cwd()):
        path = (base / name).resolve()
        if path.exists() and path.is_relative_to(root):
            shown = path.relative_to(root).as_posix()
            return "" if shown == "." else shown
    problem = _("「{name}」不是日期（2026-06-30）、期间（2026Q3），也不是记录的路径")
    raise click.UsageError(problem.format(name=name))
