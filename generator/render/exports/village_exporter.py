"""Reads one village for an export, and turns its records into rows. Each worker process has one exporter."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.config.translations import load_language, with_usual_title
from generator.core.git.queries import NO_VERSIONS
from generator.core.language import use_language
from generator.core.language.languages import ENGLISH, Language
from generator.core.language.translate import lazy_messages
from generator.core.system.gc_pause import gc_paused
from generator.core.values.per_village import forget_village
from generator.core.values.village import Township, Village
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.load_village import load_village
from generator.render.data.village_data import VillageData
from generator.render.exports.export_rows import village_data_rows, village_rows
from generator.render.exports.export_tables import ItemTables, Row, item_tables


class ExportLanguage(NamedTuple):
    """An export's language: its ``code``, the ``wording`` of titles and notes, and the items' tables."""

    code: str
    wording: Language | None
    tables: ItemTables

    @classmethod
    def of(cls, config: CountyConfig, code: str) -> ExportLanguage:
        """Return the language ``code``. Titles and notes are English or simplified Chinese, as names are."""
        wording = None
        if code == ENGLISH:
            wording = with_usual_title(load_language(config.root, ENGLISH), config.settings.county_name)
        with use_language(wording):
            return cls(code, wording, item_tables(config.catalogue, code))


@dataclass(frozen=True, slots=True)
class ExportedVillage:
    """A village's ``rows`` by language, each with its table's name, and the count of its ``held`` tables.

    A village that ``has_leak`` has no rows.
    """

    rows: dict[str, list[tuple[str, Row]]] = field(default_factory=dict)
    held: int = 0
    has_leak: bool = False


class VillageExporter:
    """Exports villages in each of the languages ``codes``, and reads their records once for all of these."""

    def __init__(
        self, config: CountyConfig, townships: Sequence[Township], as_of: date, codes: Sequence[str]
    ) -> None:
        self._config = config
        self._as_of = as_of
        self._privacy_gate = PrivacyGate(config, townships, as_of)
        self._package_reader = PackageReader(config)
        self._languages = [ExportLanguage.of(config, code) for code in codes]

    def export(self, task: tuple[Village, Timeline]) -> ExportedVillage:
        """Return the rows of a village and of its history, unless its records leak personal data."""
        village, timeline = task
        if any(leak.is_error for leak in self._privacy_gate.leaks_of_records(village)):
            return ExportedVillage(has_leak=True)
        with gc_paused():
            exported = self._read(village, timeline)
            # The records are freed first, or the garbage collector would visit every cell.
            forget_village()
        return exported

    def _read(self, village: Village, timeline: Timeline) -> ExportedVillage:
        with lazy_messages():
            records = read_with_receipts(self._package_reader, village, self._config)
            village_data = load_village(records, self._config, self._as_of, (NO_VERSIONS, timeline))
        rows = {language.code: _rows_of(village_data, language) for language in self._languages}
        resources = village_data.checked_village.package.resources
        return ExportedVillage(rows, held=sum(resource.is_held_back for resource in resources))


def _rows_of(village_data: VillageData, language: ExportLanguage) -> list[tuple[str, Row]]:
    with use_language(language.wording):
        rows = list(village_rows(village_data.village))
        rows += village_data_rows(village_data, language.tables, language.code)
    return rows
