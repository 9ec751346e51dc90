"""Computes the readings of a village's records from the data that feeds its pages.

A "reading" is the summary that shows a file's author how the file was understood. A money table's reading is
its "equation": opening + money in − money out = closing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from generator.check.arithmetic.own_words import category_column
from generator.check.check_village import CheckedVillage
from generator.check.reports.sub_accounts import sub_account_findings
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import NO_VERSIONS
from generator.core.language import in_user_language, join_texts
from generator.core.values.reading import Reading
from generator.core.values.resource import MAPPING_FILE, WORDS, Resource, WordLine, publishable
from generator.read.record_path import parse_record_path
from generator.render.data.ledger_summary import LedgerSummary, is_money_table, summarise_all
from generator.render.data.mask_records import masked_village
from generator.render.readings.encoding_note import encoding_note
from generator.render.readings.money_reading import money_reading

if TYPE_CHECKING:
    from generator.render.data.village_data import VillageData


class _ReadVillage(NamedTuple):
    """A village with its names masked, and the readings of some of its records by path."""

    masked: CheckedVillage
    readings: dict[str, Reading]


class Readings:
    """Reads the records at some paths, village by village. Can be sent to a worker process.

    A path may have any spelling of the record's name, or be that of a list's commitment. The path of a
    words.csv stands for the ledgers and statements that use its words. ``read`` replaces ``reading_of``.
    """

    def __init__(
        self,
        paths: Iterable[str],
        config: CountyConfig,
        read: Callable[[VillageData, Resource], Reading] | None = None,
    ) -> None:
        self._read = read
        self._config = config
        paths = list(paths)
        self._wanted = set(map(self.identity, paths))
        mapping_files = (path for path in paths if path.endswith(f"/{MAPPING_FILE}"))
        self._remapped = {parse_record_path(path, config).village for path in mapping_files}
        word_files = (path for path in paths if path.endswith(f"/{WORDS}"))
        self._with_words = {parse_record_path(path, config).village for path in word_files}

    def of_village(self, checked: CheckedVillage) -> list[Reading]:
        """Return the readings with their warnings. The records must have passed the privacy scan.

        A file with an error has no reading, even if its published version stays on the site.
        """
        paths = {
            resource.path
            for resource in publishable(checked.package.resources)
            if not resource.waiting and self._is_wanted(resource, checked.package.words)
        }
        if not paths:
            return []
        needed = _needed_part(checked, paths)
        masked, readings = self._equations(needed, paths) or self._readings(needed, paths)
        warnings = [finding for finding in masked.findings if not finding.is_error]
        warnings += sub_account_findings(checked.package)
        return [
            reading._replace(warnings=tuple(warning for warning in warnings if warning.place.file == path))
            for path, reading in readings.items()
        ]

    def _equations(self, checked: CheckedVillage, paths: set[str]) -> _ReadVillage | None:
        """Read money tables from their summaries alone; None if any record needs the data of pages."""
        resources = [resource for resource in checked.package.resources if resource.path in paths]
        if self._read is not None or not all(map(is_money_table, resources)):
            return None
        masked = masked_village(checked, self._config.root)
        summaries = summarise_all(masked.package)
        wanted = {path: summary for path, summary in summaries.items() if path in paths}
        if not all(map(_has_equation, wanted.values())):
            return None
        with in_user_language():
            return _ReadVillage(masked, {path: _equation(summary) for path, summary in wanted.items()})

    def _readings(self, checked: CheckedVillage, paths: set[str]) -> _ReadVillage:
        """Read records of any kind."""
        # Most commits bring a ledger, and need not wait for the modules behind a village's pages.
        from generator.render.data.village_data import village_data

        village = village_data(checked, self._config, NO_VERSIONS)
        masked = village.checked_village
        read = self._read or reading_of
        # The sentences of pages cannot be translated afterwards, as findings can.
        with in_user_language():
            readings = {
                resource.path: read(village, resource)
                for resource in masked.package.resources
                if resource.path in paths
            }
        return _ReadVillage(masked, readings)

    def _is_wanted(self, resource: Resource, words: Iterable[WordLine]) -> bool:
        if self.identity(resource.path) in self._wanted:
            return True
        if resource.mappings and resource.village.folder in self._remapped:
            return True
        if resource.village.folder not in self._with_words or not is_money_table(resource):
            return False
        name, _field = category_column(resource.item)
        used = set(resource.table.written_words(name)) if name else set()
        used.update(account.text for account in resource.table.written_accounts.values())
        return any(line.word in used for line in words)

    def identity(self, path: str) -> tuple[str, str, str]:
        """Return what all spellings of a record's path have in common."""
        record = parse_record_path(path, self._config)
        return record.village, record.name, record.stem


def _needed_part(checked: CheckedVillage, paths: set[str]) -> CheckedVillage:
    """Leave out the other items if only money tables are read. Other readings may quote any record."""
    wanted = [resource for resource in checked.package.resources if resource.path in paths]
    if not all(map(is_money_table, wanted)):
        return checked
    items = {resource.item.name for resource in wanted}
    resources = tuple(resource for resource in checked.package.resources if resource.item.name in items)
    package = replace(checked.package, resources=resources, publications=())
    return checked._replace(package=package, obligations=())


def _has_equation(summary: LedgerSummary) -> bool:
    return bool(summary.accounts) and not summary.resource.item.is_private


def _equation(summary: LedgerSummary) -> Reading:
    resource = summary.resource
    reading = money_reading(join_texts(" ", (resource.village.name, resource.title)), summary)
    return reading._replace(encoding_note=encoding_note(resource))


def reading_of(village: VillageData, resource: Resource) -> Reading:
    """Return the reading of a record that is not held back, without its warnings."""
    summary = village.summaries.get(resource.path)
    if summary and _has_equation(summary):
        return _equation(summary)
    # Most commits bring a ledger, and need not wait for the modules that answer questions.
    from generator.render.answers.later_votes import record_name, vote_kind
    from generator.render.readings.main_figures import main_figures

    name = record_name(resource) if vote_kind(resource) else resource.title
    title = join_texts(" ", (resource.village.name, name))
    stays_public = resource.item.is_plain and not resource.item.is_private
    figures = main_figures(village, resource)
    note = encoding_note(resource)
    return Reading(resource.path, title, figures, stays_public=stays_public, encoding_note=note)
