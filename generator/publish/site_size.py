"""Measures a site against the size that its host allows, and estimates when the host will be full."""

from __future__ import annotations

import math
import os
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

from generator.core.config.settings import Settings
from generator.core.language import N_, _, join_texts, translate_message
from generator.core.values.finding import Finding, Place
from generator.publish.storage.precompress import is_worth_compressing

MB = 1 << 20
# The bytes that a village of the benchmark adds to each language's pages in a year.
_VILLAGE_YEAR = 1.2 * MB
_YEAR_DAYS = 365
# A new county attaches the receipts of earlier months all at once, so a shorter period overstates growth.
_FEWEST_DAYS = 90
_HORIZON_YEARS = 20


class SizeLimit(NamedTuple):
    """The largest site that a host or the county allows."""

    megabytes: int
    name: str  # untranslated
    # False if the host's administrator may have raised the limit; then the county can set a higher one.
    is_fixed: bool = True
    # The host's default limit on files and folders, or 0. It never refuses a site.
    entries: int = 0


HOST_LIMITS = {
    "github": SizeLimit(1024, N_("the GitHub Pages limit")),
    # GitLab's 100 MB must also hold the compressed copy of each page.
    "gitlab": SizeLimit(
        85,
        N_("the default GitLab Pages limit (after allowing for compressed copies)"),
        is_fixed=False,
        entries=200_000,
    ),
}


@dataclass(frozen=True, slots=True)
class SiteSize:
    """The bytes of a site without compressed copies, and how many of them are pictures of receipts.

    ``entries`` estimates the files and folders that GitLab counts, which include the compressed copies.
    """

    total: int = 0
    receipts: int = 0
    entries: int = 0

    def __add__(self, other: SiteSize) -> SiteSize:
        return SiteSize(
            self.total + other.total, self.receipts + other.receipts, self.entries + other.entries
        )

    @property
    def megabytes(self) -> int:
        """Return the total, rounded up so that a site beyond a limit never seems to equal it."""
        return math.ceil(self.total / MB)


class HostUsage(NamedTuple):
    """The size of a site on the date ``day``, its limit, and the bytes that it gains in a year."""

    size: SiteSize
    limit: SizeLimit
    day: date
    growth: float

    @property
    def is_over(self) -> bool:
        """Return whether the site is beyond the limit."""
        return self.size.megabytes > self.limit.megabytes

    @property
    def years_left(self) -> float:
        """Return the estimated time until the limit is reached."""
        if self.is_over:
            return 0
        free = self.limit.megabytes * MB - self.size.total
        return free / self.growth if self.growth else math.inf

    @property
    def is_short_of_entries(self) -> bool:
        """Return whether the site will have too many entries in a year, if they grow as its bytes do."""
        if not self.limit.entries or not self.size.total:
            return False
        return self.size.entries * (1 + self.growth / self.size.total) > self.limit.entries

    @property
    def message(self) -> str:
        """Return the size, the limit, and the month in which the limit will be reached."""
        figures = {
            "size": self.size.megabytes,
            "name": translate_message(self.limit.name),
            "limit": self.limit.megabytes,
        }
        state = _("The site is {size} MB, and {name} is {limit} MB").format(**figures)
        return join_texts(N_("; "), (state, self._forecast()))

    @property
    def advice(self) -> str:
        """Return what to do if less than a year is left, otherwise ""."""
        sentences = []
        if self.years_left < 1:
            sentences.append(
                _(
                    "Move to a bucket or your own server, as the hosting guide describes. "
                    "If the limit can be raised, raise it and set size_limit_mb"
                )
            )
        if self.is_short_of_entries:
            text = _(
                "The site has about {entries:,} files and folders, including compressed copies, and by "
                "default GitLab Pages accepts no more than {limit:,}. Ask GitLab's administrator to raise "
                "pages_file_entries, or move to a bucket"
            )
            sentences.append(text.format(entries=self.size.entries, limit=self.limit.entries))
        return join_texts(N_(". "), sentences)

    def refusal(self) -> Finding:
        """Return the finding with which a site beyond the limit is refused."""
        return Finding.of(
            "site-too-large", Place("site"), size=self.size.megabytes, limit=self.limit.megabytes
        )

    def _forecast(self) -> str:
        if self.is_over:
            return _("the limit is exceeded")
        if self.years_left > _HORIZON_YEARS:
            return _("it is not expected to reach the limit within {years} years").format(
                years=_HORIZON_YEARS
            )
        full = self.day + timedelta(days=self.years_left * _YEAR_DAYS)
        text = _("at an estimated growth of {growth:.1f} MB a year, it will reach the limit around {month}")
        return text.format(growth=self.growth / MB, month=f"{full:%Y-%m}")


def size_limit(settings: Settings, host: str) -> SizeLimit | None:
    """Return the size limit for a site on the Pages service of ``host``; "" means any other hosting."""
    of_host = HOST_LIMITS.get(host)
    if not settings.size_limit_mb:
        return of_host
    if of_host and of_host.is_fixed and of_host.megabytes <= settings.size_limit_mb:
        return of_host
    entries = of_host.entries if of_host else 0
    return SizeLimit(settings.size_limit_mb, N_("the county's limit (size_limit_mb)"), entries=entries)


def host_usage(
    size: SiteSize, limit: SizeLimit, *, settings: Settings, villages: int, day: date
) -> HostUsage:
    """Return the site's usage, assuming typical growth of pages and the county's past rate of receipts."""
    pages = _VILLAGE_YEAR * villages * max(len(settings.languages), 1)
    days = max((day - settings.disclosure_start).days, _FEWEST_DAYS)
    return HostUsage(size, limit, day, pages + size.receipts * _YEAR_DAYS / days)


def size_of(folder: Path, paths: Iterable[str]) -> SiteSize:
    """Return the size of the files ``paths`` below ``folder``."""
    total = 0
    receipts = 0
    files = 0
    folders = set()
    for path in paths:
        # Verification reports a missing file.
        with suppress(FileNotFoundError):
            size = os.stat(f"{folder}/{path}").st_size  # noqa: PTH116 (a million files)
            total += size
            if "/receipts/" in path:
                receipts += size
            files += 2 if is_worth_compressing(path, size) else 1
            folders.add(path.rpartition("/")[0])
    return SiteSize(total, receipts, files + len(folders))
