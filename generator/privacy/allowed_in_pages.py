"""Extends an allowlist entry for a data file to the pages and downloads generated from it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from fnmatch import fnmatchcase
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.values.item import FORMATS
from generator.core.values.village import Village
from generator.privacy.allowlist import Allowlist
from generator.privacy.leaks import Leak

# The files of the portal that quote records.
_PORTAL_FILES_WITH_RECORDS = ("downloads/", "search/", "feed.xml", "corrections/")
_RECORD_SUFFIXES = (*(f".{suffix}" for suffix in FORMATS), "*")


class PageAllowances(NamedTuple):
    """The kinds of leak that the allowlist permits in some record of a village, by the village's slug.

    Records are scanned before their pages are made, so any other value of such a kind is stopped there.
    """

    kinds: Mapping[str, frozenset[str]]
    languages: tuple[str, ...] = ()

    def keep(self, leaks: Iterable[Leak]) -> Iterator[Leak]:
        """Yield the leaks in files of a site that no allowance for a record explains."""
        for leak in leaks:
            top_folder, _slash, rest = leak.file.partition("/")
            path = rest if top_folder in self.languages else leak.file
            if path.startswith(_PORTAL_FILES_WITH_RECORDS):
                # These files quote the records of every village.
                is_allowed = any(leak.kind in kinds for kinds in self.kinds.values())
            else:
                slug = path.partition("/")[0]
                is_allowed = leak.kind in self.kinds.get(slug, ())
            if not is_allowed:
                yield leak


def page_allowances(
    allowlist: Allowlist, config: CountyConfig, villages: Iterable[Village], day: date
) -> PageAllowances:
    """Return what ``allowlist`` lets the pages of ``villages`` hold on ``day``."""
    settings = config.settings
    roots = [
        config.display_path(root) for root in (settings.content, settings.private_content) if root is not None
    ]
    entries = [entry for entry in allowlist.in_force(day) if entry.file.lower().endswith(_RECORD_SUFFIXES)]
    if not entries:
        return PageAllowances({}, settings.languages)
    kinds = {}
    for village in villages:
        village_kinds = set()
        for entry in entries:
            if any(_can_match_below(entry.file, f"{root}/{village.folder}") for root in roots):
                village_kinds.add(entry.kind)
        kinds[village.slug] = frozenset(village_kinds)
    return PageAllowances({slug: allowed for slug, allowed in kinds.items() if allowed}, settings.languages)


def _can_match_below(pattern: str, folder: str) -> bool:
    """Return whether ``pattern`` can match a file below ``folder``."""
    parts = pattern.split("/")
    names = folder.split("/")
    for position, (part, name) in enumerate(zip(parts, names, strict=False)):
        if "**" in part:
            # In "**/qingshi/finance/*.csv", the folders after the stars still name one village.
            named = [name for name in parts[position + 1 : -2] if "*" not in name]
            return set(named) <= set(names)
        if not fnmatchcase(name, part):
            return False
    return len(parts) > len(names)
