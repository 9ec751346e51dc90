"""Tells whether a flag's records have changed since a reply that an earlier release noted.

That release's rules cited other rows, so its digests cannot be computed again.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import cached_property
from pathlib import Path

from generator._internal.git.run_git import git_output
from generator._internal.model.flag import Flag
from generator._internal.model.publication_log import CHINA


@dataclass(frozen=True)
class ChangeDays:
    """A village's public and private ``folders``; git is asked only when a digest does not fit."""

    folders: tuple[Path, ...] = ()

    def is_unchanged(self, flag: Flag, since: date) -> bool:
        """Return whether each file that ``flag`` cites, with its payees and invoices, is as it was then."""
        for row in flag.rows:
            name = _record_name(Path(row.file))
            if row.village == flag.village and self._settled.get(name, date.max) > since:
                return False
            if self._settled.get(f"_invoices/{row.item}-{row.stem}", date.min) > since:
                return False
        return True

    @cached_property
    def _settled(self) -> dict[str, date]:
        """Return for each record the first day on which a reply can have seen it as it is."""
        days: dict[str, date] = {}
        for folder in filter(Path.is_dir, self.folders):
            for path, day in _settled_files(folder):
                days[_record_name(path)] = max(day, days.get(_record_name(path), day))
        return days


def _record_name(path: Path) -> str:
    return f"{path.parent.name}/{path.stem}"


def _settled_files(folder: Path) -> Iterator[tuple[Path, date]]:
    """Yield the day on which each file was added, or the day after its last change.

    A reply has no time of day, and may have come before a change of the same day.
    """
    listing = ("--relative", "--no-renames", "--name-status")
    log = git_output(folder, "log", "--first-parent", "--format=%cs", *listing, "--", ".") or ""
    edited = git_output(folder, "diff", *listing, "HEAD", "--", ".") or ""
    known = {folder / line.partition("\t")[2]: date.max for line in edited.splitlines()}
    day = date.max
    for status, _tab, name in (line.partition("\t") for line in log.splitlines() if line):
        if name:
            known.setdefault(folder / name, day + timedelta(status != "A"))
        else:
            day = date.fromisoformat(status)
    yield from known.items()
    for path in folder.glob("*/*.*"):
        if path not in known:
            yield path, datetime.fromtimestamp(path.lstat().st_mtime, CHINA).date()
