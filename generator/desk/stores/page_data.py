"""Loads the data of a village's public pages, with its corrections, for messages and posters."""

from __future__ import annotations

import threading
from datetime import date

from generator.compare.versions.kept_histories import KeptHistories
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.load_village import load_village
from generator.render.data.village_data import VillageData


class PageDataLoader:
    """Caches the county's history, so that twenty villages do not read the git log twenty times."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._histories = KeptHistories()

    def load(self, village: Village, whole_county: CountySnapshot, day: date) -> VillageData:
        """Return the data from which a build would make the village's pages; raises SetupError."""
        config = whole_county.config
        folders = [place.folder for place in whole_county.county.villages]
        with self._lock:
            history = self._histories.of(village.folder, folders, config)
        records = read_with_receipts(PackageReader(config), village, config)
        return load_village(records, config, day, history)
