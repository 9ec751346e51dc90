"""Lists the main figures of each record in the next commit, without the advice that earlier commits gave.

Those figures are the record's "reading", and to print them is to "read back" the record.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from generator.check.arithmetic.own_words import category_column
from generator.check.check_village import CheckedVillage
from generator.check.reports.reading_text import readings_report
from generator.check.reports.staged_check import StagedCheck
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding
from generator.core.values.reading import Reading
from generator.core.values.resource import WORDS
from generator.read.record_path import parse_record_path
from generator.render.data.ledger_summary import is_money_table
from generator.render.readings.record_readings import Readings


def staged_readings(paths: Sequence[Path], staged: StagedCheck, config: CountyConfig) -> list[str]:
    """Return the lines that read the staged records back; those of unchecked villages are only counted."""
    names = list(map(config.display_path, paths))
    wanted = Readings(names, config)
    readings: list[Reading] = []
    for checked in staged.villages:
        village = checked.package.village
        village_readings = wanted.of_village(checked)
        before = staged.committed(village) if any(map(_has_advice, village_readings)) else None
        if before is not None:
            # Whoever edits words.csv wants to know which words are still unmapped.
            edits_words = config.settings.content / village.folder / WORDS in paths
            known_words = set() if edits_words else set(_categories_of(before))
            earlier = {reading.path: reading for reading in wanted.of_village(before)}
            village_readings = [
                _with_new_advice(reading, earlier.get(reading.path), known_words)
                for reading in village_readings
            ]
        readings += village_readings
    folders = {checked.package.village.folder for checked in staged.villages}
    records = (parse_record_path(name, config) for name in names)
    unread = sum(1 for record in records if record.item and record.village not in folders)
    return list(readings_report(readings, unread=unread, most=len(readings)))


def _has_advice(reading: Reading) -> bool:
    return bool(reading.unmapped_words or reading.warnings or reading.stays_public)


def _categories_of(checked: CheckedVillage) -> Iterator[str]:
    """Yield the categories of a village's money tables, as they are written."""
    for resource in filter(is_money_table, checked.package.resources):
        column, _field = category_column(resource.item)
        if column:
            yield from resource.table.written_words(column)


def _with_new_advice(reading: Reading, earlier: Reading | None, known_words: set[str]) -> Reading:
    """Return ``reading`` without the ``known_words``, and without what its ``earlier`` version advised."""
    new_words = (unmapped for unmapped in reading.unmapped_words if unmapped.word not in known_words)
    reading = reading._replace(unmapped_words=tuple(new_words))
    if earlier is None:
        return reading
    # Line numbers are not compared, because a row that is inserted moves every warning below it.
    added = _by_message(reading.warnings) - _by_message(earlier.warnings)
    warnings = tuple(warning for warning in reading.warnings if warning.message in added)
    return reading._replace(warnings=warnings, stays_public=reading.stays_public and not earlier.stays_public)


def _by_message(warnings: Iterable[Finding]) -> Counter[str]:
    return Counter(warning.message for warning in warnings)
