"""Carries an allowance for a record over to the pages, search and downloads that show the record."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from fnmatch import fnmatchcase

from generator._internal.config.county_config import CountyConfig
from generator._internal.model.village import Village
from generator._internal.privacy.allowlist import Allowlist
from generator._internal.privacy.leaks import Leak

# The files of the portal that quote records.
_QUOTING = ("downloads/", "search/", "feed.xml", "corrections/")
_RECORD_ENDS = (".csv", ".yaml", "*")


@dataclass(frozen=True, slots=True)
class PageAllowances:
    """The kinds of leak that some record of a village may hold, by its slug.

    Records are scanned before their pages are made, so any other value of such a kind is stopped there.
    """

    kinds: Mapping[str, frozenset[str]]
    languages: tuple[str, ...] = ()

    def keep(self, leaks: Iterable[Leak]) -> Iterator[Leak]:
        """Yield the leaks in files of a site that no allowance for a record explains."""
        for leak in leaks:
            top, _slash, rest = leak.file.partition("/")
            path = rest if top in self.languages else leak.file
            own = [self.kinds.get(path.partition("/")[0], frozenset())]
            if not any(
                leak.kind in kinds for kinds in (self.kinds.values() if path.startswith(_QUOTING) else own)
            ):
                yield leak


def page_allowances(
    allowlist: Allowlist, config: CountyConfig, villages: Iterable[Village], day: date
) -> PageAllowances:
    """Return what ``allowlist`` lets the pages of ``villages`` hold on ``day``."""
    settings = config.settings
    roots = [config.shown(root) for root in (settings.content, settings.private_content) if root is not None]
    entries = [
        one for one in allowlist.entries if (one.until or day) >= day and one.file.endswith(_RECORD_ENDS)
    ]
    kinds = {
        village.slug: frozenset(
            one.kind
            for one in entries
            if any(_reaches(one.file, f"{root}/{village.folder}") for root in roots)
        )
        for village in (villages if entries else ())
    }
    return PageAllowances({slug: own for slug, own in kinds.items() if own}, settings.languages)


def _reaches(pattern: str, folder: str) -> bool:
    """Return whether ``pattern`` can match a file below ``folder``."""
    parts, names = pattern.split("/"), folder.split("/")
    for position, (part, name) in enumerate(zip(parts, names, strict=False)):
        if "**" in part:
            # Of "**/qingshi/finance/*.csv" the folders behind the stars still name one village.
            named = [one for one in parts[position + 1 : -2] if "*" not in one]
            return set(named) <= set(names)
        if not fnmatchcase(name, part):
            return False
    return len(parts) > len(names)
