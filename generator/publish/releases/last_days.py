"""Writes marker files with which the web server itself stops serving expired lists of persons.

A list of persons is public only until its "last day". A village "tree" is the folder of one village's
published files, which releases link to.
"""

from __future__ import annotations

import hashlib
import os
import shutil
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from pathlib import Path

from generator.publish.storage.release_folders import LAST_DAYS
from generator.publish.storage.village_trees import TREES, VillageTree

# For each file that lists persons, the folder PATHS has a symlink to a folder named after the list's last
# date. That folder has empty marker files for each date on which the list may be served.
PATHS = "paths"
DAYS_SUFFIX = ".until"
# The suffix of the marker for the hours from 16:00 GMT, when the next day has already begun in China.
EVENING = "-16"
_DAYS = "days"
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
# A list that is on display longer than this gets new markers from a later publication.
_LONGEST = timedelta(days=400)
_DAY = timedelta(days=1)


def link_last_days(release: Path, trees: Sequence[VillageTree], since: date, former: Path | None) -> None:
    """Link ``release`` to the marker files that tell the web server when its lists of persons expire.

    The markers of the release ``former`` are reused if the lists and the date are the same. Their folder is
    stored among the village trees, and is likewise removed when no release links to it.

    Nothing is done if no village in ``trees`` has such a list.
    """
    lists = sorted((displayed.end, displayed.paths) for tree in trees for displayed in tree.metadata.lists)
    if not lists:
        return
    digest = hashlib.sha256(ascii((since, lists)).encode()).hexdigest()[:32]
    former_link = former / LAST_DAYS if former is not None else None
    if former_link is not None and former_link.is_dir() and digest in str(former_link.resolve()):
        destination = former_link.readlink()
    else:
        folder = Path(TREES, f"{LAST_DAYS}-{release.name}-{digest}", "files")
        write_last_days(release.parents[1] / folder, trees, since)
        destination = "../.." / folder / LAST_DAYS
    (release / LAST_DAYS).symlink_to(destination, target_is_directory=True)


def write_last_days(release: Path, trees: Iterable[VillageTree], since: date) -> None:
    """Write the marker files for the dates on which the lists of persons in ``trees`` may be served.

    ``since`` is the date for which the site was built. The markers start one day earlier, in case the
    server's clock is behind.

    The markers cover at most the span ``_LONGEST``.
    """
    folder = release / LAST_DAYS
    shutil.rmtree(folder, ignore_errors=True)
    written_ends: set[str] = set()
    parents: set[str] = set()
    for displayed in (displayed for tree in trees for displayed in tree.metadata.lists):
        if displayed.end not in written_ends:
            written_ends.add(displayed.end)
            _write_day(folder / _DAYS / displayed.end, since - _DAY, date.fromisoformat(displayed.end))
        for path in displayed.paths:
            # Use strings because pathlib is slow, and thousands of pages list persons.
            link = f"{folder}/{PATHS}/{path}{DAYS_SUFFIX}"
            parent = link.rpartition("/")[0]
            if parent not in parents:
                os.makedirs(parent, exist_ok=True)  # noqa: PTH103
                parents.add(parent)
            up = "../" * (path.count("/") + 1)
            os.symlink(f"{up}{_DAYS}/{displayed.end}", link, target_is_directory=True)  # noqa: PTH211


def _write_day(folder: Path, first: date, last: date) -> None:
    folder.mkdir(parents=True)
    day = first
    while day <= min(last, first + _LONGEST):
        for name in names_of_day(day):
            os.close(os.open(folder / name, os.O_CREAT | os.O_WRONLY, 0o644))
        day += _DAY


def names_of_day(day: date) -> tuple[str, str]:
    """Return the two marker file names that cover one date in China, for a web server that uses GMT.

    In GMT that date begins at 16:00 on the day before.
    """
    return _day_name(day), f"{_day_name(day - _DAY)}{EVENING}"


def _day_name(day: date) -> str:
    return f"{day.day:02}-{_MONTHS[day.month - 1]}-{day.year}"
