"""Decides whether a flag's records have changed since a reply that an earlier release stored.

That release's rules cited different rows, so its digests cannot be recomputed.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from generator.core.config.folder_names import item_of_folder
from generator.core.git.run_git import git_output
from generator.core.values.flag import Flag
from generator.core.values.publication_log import CHINA
from generator.read.folders.find_files import INVOICES
from generator.read.folders.stored_files import record_stem


class _Days(NamedTuple):
    added: date
    changed: date = date.min


_UNKNOWN = _Days(date.max, date.max)


@dataclass(frozen=True)
class ChangeDays:
    """The dates of the files in a village's ``folders``. Git is run only if a stored digest differs."""

    folders: tuple[Path, ...] = ()

    def is_unchanged(self, flag: Flag, since: date) -> bool:
        """Return whether the cited files, with their payees and invoices, are unchanged ``since``."""
        village_rows = [row for row in flag.rows if row.village == flag.village]
        cited = [self._files.get(_record_name(Path(row.file)), [_UNKNOWN]) for row in village_rows]
        # A reply may be backdated, but cannot be older than the first of its records.
        since = max(since, min(file.added for files in cited for file in files))
        cited += (self._files.get(f"{INVOICES}/{row.item}-{row.stem}", []) for row in village_rows)
        # A reply has no time of day, and may have come before a change of the same day.
        return all(file.added <= since and file.changed < since for files in cited for file in files)

    @cached_property
    def _files(self) -> dict[str, list[_Days]]:
        by_folder: dict[str, list[_Days]] = {}
        for folder in filter(Path.is_dir, self.folders):
            for path, days in _days_of_files(folder).items():
                by_folder.setdefault(_record_name(path), []).append(days)
        return by_folder


def _record_name(path: Path) -> str:
    return f"{item_of_folder(path.parent.name)}/{record_stem(path.name) or path.name.partition('.')[0]}"


def _days_of_files(folder: Path) -> dict[Path, _Days]:
    """Return when each file was added and last changed; of one outside git, only its time is known."""
    listing = ("--relative", "--no-renames", "--name-status")
    history = ("--reverse", "--first-parent", "--format=%cI")
    log = git_output(folder, "log", *history, *listing, "--", ".") or ""
    edited = git_output(folder, "diff", *listing, "HEAD", "--", ".") or ""
    known = dict[Path, _Days]()
    day = date.max
    for first, _tab, name in (line.partition("\t") for line in log.splitlines() if line):
        if not name:
            day = datetime.fromisoformat(first).astimezone(CHINA).date()
        elif former := known.get(folder / name):
            known[folder / name] = former._replace(changed=day)
        else:
            known[folder / name] = _Days(day)
    known |= {folder / line.partition("\t")[2]: _UNKNOWN for line in edited.splitlines()}
    for path in folder.glob("*/*.*"):
        written = datetime.fromtimestamp(path.lstat().st_mtime, CHINA).date()
        known.setdefault(path, _Days(written, written))
    return known
