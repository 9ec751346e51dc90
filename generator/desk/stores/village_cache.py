"""Keeps the villages that are being worked on, so that the pages of one step read and check each once."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date

from generator.check.check_village import CheckedVillage, check_village
from generator.core.config.county_config import CountyConfig
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot, village_stats
from generator.desk.stores.keyed_cache import KeyedCache
from generator.desk.stores.preview_site import DraftChange
from generator.importer.staging.preview_checks import with_staged

_KEPT_VILLAGES = 8
_Read = Callable[[Village, CountyConfig], Package]


@dataclass(slots=True)
class _Kept:
    """A village as it was read, and its last check with what was staged for that."""

    package: Package
    check: tuple[object, CheckedVillage] | None = None


class VillageCache:
    """The last villages that were read, until one of their files changes. It holds lists of persons."""

    def __init__(self) -> None:
        self._cache: KeyedCache[_Kept] = KeyedCache(_KEPT_VILLAGES, lambda _kept: 1)

    def package(self, village: Village, snapshot: CountySnapshot, read: _Read) -> Package:
        """Return a village's records."""
        return self._kept(village, snapshot, read).package

    def checked_with(
        self, change: DraftChange, snapshot: CountySnapshot, day: date, read: _Read
    ) -> CheckedVillage:
        """Return a village checked with a change in place."""
        kept = self._kept(change.village, snapshot, read)
        staged = (change, day)
        check = kept.check
        if check is None or check[0] != staged:
            package = with_staged(kept.package, (*change.waiting, *change.tables), change.lines)
            check = kept.check = staged, check_village(package, snapshot.config, day)
        return check[1]

    def _kept(self, village: Village, snapshot: CountySnapshot, read: _Read) -> _Kept:
        made_from = (village, snapshot.generation, village_stats(village, snapshot.config))
        return self._cache.get(village.folder, made_from, lambda: _Kept(read(village, snapshot.config)))
