"""Extends an allowlist entry for a data file to the pages and downloads generated from it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from fnmatch import fnmatchcase
from pathlib import Path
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
    """Decides which leaks in a site's files repeat a value that the allowlist permits in a record.

    ``kinds`` has the kinds of leak that are allowed in some record of a village, and ``folders`` its folders
    of records, each with its path in the county. Both are by the village's slug.
    """

    allowlist: Allowlist
    day: date
    kinds: Mapping[str, frozenset[str]]
    folders: Mapping[str, list[tuple[Path, str]]]
    languages: tuple[str, ...]

    def keep(
        self, leaks: Sequence[Leak], read: Callable[[str], bytes], offices: frozenset[str]
    ) -> list[Leak]:
        """Return the leaks that no allowance for a record explains; ``read`` returns a file of the site."""
        files: dict[tuple[tuple[str, ...], str], set[str]] = {}
        for leak in leaks:
            if slugs := self._villages_allowing(leak):
                files.setdefault((slugs, leak.kind), set()).add(leak.file)
        if not files:
            return list(leaks)
        # The detectors are slow to import, and most publications have no allowance to examine.
        from generator.privacy.allowed_values import identifiers_in, not_in_allowed_records

        explained: set[tuple[str, str]] = set()
        for (slugs, kind), names in files.items():
            # A leak's path is redacted if it contains an identifier. Such a file cannot be read, so nothing
            # explains its leaks.
            by_file = {
                name: identifiers_in(name, content, kind, offices)
                for name in names
                if (content := read(name))
            }
            shown = {identifier for identifiers in by_file.values() for identifier in identifiers}
            folders = [folder for slug in slugs for folder in self.folders[slug]]
            refused = not_in_allowed_records(shown, kind, folders, self.allowlist, self.day)
            explained.update((name, kind) for name in by_file if refused.isdisjoint(by_file[name]))
        return [leak for leak in leaks if (leak.file, leak.kind) not in explained]

    def _villages_allowing(self, leak: Leak) -> tuple[str, ...]:
        """Return the villages whose records the leak's file may quote, and which allow its kind."""
        top_folder, _slash, rest = leak.file.partition("/")
        path = rest if top_folder in self.languages else leak.file
        quotes_all = path.startswith(_PORTAL_FILES_WITH_RECORDS)
        slugs = list(self.kinds) if quotes_all else [path.partition("/")[0]]
        return tuple(slug for slug in slugs if leak.kind in self.kinds.get(slug, ()))


def page_allowances(
    allowlist: Allowlist, config: CountyConfig, villages: Iterable[Village], day: date
) -> PageAllowances:
    """Return what ``allowlist`` lets the pages of ``villages`` hold on ``day``."""
    settings = config.settings
    roots = [root for root in (settings.content, settings.private_content) if root is not None]
    entries = [entry for entry in allowlist.in_force(day) if entry.file.lower().endswith(_RECORD_SUFFIXES)]
    kinds = {}
    folders = {}
    for village in villages if entries else ():
        own = [(root / village.folder, f"{config.display_path(root)}/{village.folder}") for root in roots]
        allowed = {
            entry.kind for entry in entries for _path, name in own if _can_match_below(entry.file, name)
        }
        if allowed:
            kinds[village.slug] = frozenset(allowed)
            folders[village.slug] = own
    return PageAllowances(allowlist, day, kinds, folders, settings.languages)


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
