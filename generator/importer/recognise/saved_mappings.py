"""Combines the saved column mappings of county, township and village with newly confirmed ones."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from generator.config.county_config import CountyConfig
from generator.importer.recognise.mapping_file import confirmed_text, load_confirmed, merged
from generator.model.village import Village
from generator.readers.find_files import COUNTY, TOWNSHIP
from generator.readers.header_names import ColumnMapping


class SavedMappings:
    """The confirmed column mappings; each file is loaded on first use."""

    def __init__(self, config: CountyConfig, new: ColumnMapping) -> None:
        self._config, self._new = config, new
        self._loaded: dict[str, dict[str, ColumnMapping]] = {}

    def of(self, village: Village | None, item: str) -> ColumnMapping:
        """Return the mapping for a village and item; for an unknown village only the new mapping."""
        if village is None:
            return self._new
        found = ColumnMapping()
        for folder in (COUNTY, f"{village.township}/{TOWNSHIP}", village.folder):
            found = merged(found, self._load(folder).get(item, ColumnMapping()))
        return merged(found, self._new)

    def file_with_new(self, village: Village, items: Iterable[str]) -> str | None:
        """Return the village's mapping file with the new mapping for ``items``, or None if unchanged."""
        saved = self._load(village.folder)
        versions = self._config.catalogue.versions
        after = dict(saved)
        for item in items:
            columns = {column.name for version in versions[item] for column in version.schema.fields}
            applicable = ColumnMapping(
                {heading: name for heading, name in self._new.columns.items() if not name or name in columns},
                {place: word for place, word in self._new.values.items() if place[0] in columns},
                {name: word for name, word in self._new.constants.items() if name in columns},
            )
            if applicable != ColumnMapping():
                after[item] = merged(saved.get(item, ColumnMapping()), applicable)
        return None if after == saved else confirmed_text(after)

    def _load(self, folder: str) -> Mapping[str, ColumnMapping]:
        if folder not in self._loaded:
            found = load_confirmed(self._config.root, folder, self._config.catalogue.versions)
            self._loaded[folder] = found
        return self._loaded[folder]
