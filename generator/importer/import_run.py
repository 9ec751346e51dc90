"""The state that all steps of one import of tables share."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache

from generator.check.derived_cells import complete_package
from generator.core.config.county_config import CountyConfig
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import Package, Resource
from generator.core.values.village import Village
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.recognise.answers.saved_mappings import SavedMappings
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.last_balances import (
    closings_in,
    rows_in,
)
from generator.importer.recognise.published_rows import Cells, rows_by_day
from generator.importer.recognise.table_identity import CountyIndex
from generator.importer.staging.preview_checks import public_phone_numbers, with_staged
from generator.importer.write.row_references import referred_keys
from generator.privacy.detectors.detect_personal_data import detect
from generator.read.folders.find_files import County
from generator.read.folders.shown_files import ShownFiles
from generator.read.package_reader import PackageReader
from generator.read.registers.village_mappings import stored_mappings
from generator.read.tables.mapping_questions import (
    are_signs_settled,
    descriptions_by_side,
    is_currency_open,
)

_Packages = Callable[[Village], Package]


@dataclass(frozen=True, slots=True)
class ImportRun:
    """The settings and look-ups of one import, and its report so far.

    ``stored_package`` returns a village's records as they are on disk. ``full_package`` adds the tables that
    are waiting for approval, and fills in the derived cells.
    """

    config: CountyConfig
    options: ImportOptions
    as_of: date
    mappings: SavedMappings
    stored_package: _Packages
    full_package: _Packages
    context: ImportContext
    report: ImportReport


def start_import(config: CountyConfig, options: ImportOptions, as_of: date, county: County) -> ImportRun:
    """Return the state of a new import, with an empty report."""
    mappings = SavedMappings(config, options.confirmed)
    reader = PackageReader(config)

    # Each village is read once, and only on demand: nothing is written before the last check.
    @cache
    def stored_package(village: Village) -> Package:
        package = reader.read_package(village)
        return replace(package, words=(*package.words, *mappings.words))

    @cache
    def full_package(village: Village) -> Package:
        package = stored_package(village)
        waiting = options.waiting.get(village)
        return complete_package(with_staged(package, waiting, ()) if waiting else package)

    def may_set_currency(village: Village, item: str) -> bool:
        # A broken mappings.yaml is not written to, so the currency would be lost.
        is_broken = stored_mappings(config, village.folder)[1] is not None
        return not is_broken and is_currency_open(
            full_package(village).of_item(item), ShownFiles(config.root / LOG)
        )

    offices = public_phone_numbers(None, county.townships, config)
    index = CountyIndex(
        config.catalogue.versions, county.villages, config.settings.county_name, county.townships
    )
    stored = _StoredRecords(stored_package)
    context = ImportContext(
        directory=index,
        confirmed=mappings.of,
        renamed=_renamed_accounts(config),
        hides=lambda text: bool(detect(text, offices=offices)),
        closings=closings_in(full_package),
        earlier=rows_in(full_package),
        answers=mappings.answers.of,
        usual=mappings.usual,
        words=lambda village: stored_package(village).words,
        referred=lambda village, item, stem: referred_keys(stored_package(village), item, stem),
        stored=stored.by_slug,
        stored_slugs=stored.slugs,
        headed=mappings.headed,
        accepted=options.accepted,
        stored_proposals=options.stored_proposals,
        knows_signs=lambda village, item, headings: are_signs_settled(
            headings, stored_package(village).of_item(item), ShownFiles(config.root / LOG)
        ),
        is_currency_open=may_set_currency,
        descriptions=cache(lambda village, item: descriptions_by_side(stored_package(village).of_item(item))),
        today=as_of,
        is_unclassified=stored.is_unclassified,
        published=cache(stored.rows_by_date),
        names_books=stored.names_books,
        paid_totals=[figure.amount for figure in options.figures if not figure.names],
    )
    report = ImportReport(waiting=options.waiting)
    return ImportRun(
        config=config,
        options=options,
        as_of=as_of,
        mappings=mappings,
        stored_package=stored_package,
        full_package=full_package,
        context=context,
        report=report,
    )


@dataclass(frozen=True, slots=True)
class _StoredRecords:
    """Looks up facts about the records that a village already has."""

    package_of: _Packages

    def by_slug(self, village: Village, item: DisclosureItem, period: Period) -> dict[str, Resource]:
        """Return an item's records for one period, keyed by their slugs."""
        return {
            resource.slug: resource
            for resource in self.package_of(village).of_item(item.name)
            if resource.period == period
        }

    def slugs(self, village: Village, item: DisclosureItem) -> list[str]:
        """Return the slugs of an item's records, newest first."""
        return [resource.slug for resource in reversed(self.package_of(village).of_item(item.name))]

    def rows_by_date(self, village: Village, item: str) -> Mapping[str, Sequence[Cells]]:
        """Return all stored rows of an item, grouped by date."""
        return rows_by_day(resource.table for resource in self.package_of(village).of_item(item))

    def is_unclassified(self, village: Village, item: DisclosureItem, period: Period) -> bool:
        """Return whether a table of the period is stored without categories."""
        category = item.schema.name_of("category")
        return any(
            stored.period == period
            and category in stored.table.silent_columns
            and stored.table.has_default(category)
            for stored in self.package_of(village).of_item(item.name)
        )

    def names_books(self, village: Village, item: DisclosureItem) -> bool:
        """Return whether any stored ledger states both its entity and its account."""
        columns = item.schema.rows.accounts or ()
        return any(
            not any(map(stored.table.has_default, columns))
            for stored in self.package_of(village).of_item(item.name)
        )


def _renamed_accounts(config: CountyConfig) -> dict[str, str]:
    """Return the current name of each account by its former names."""
    return {former: account.name for account in config.codes.accounts for former in account.formerly}
