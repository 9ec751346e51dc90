"""Combines an imported ledger with its village's records, so that its entries can be linked to them.

A *thing* is a project or a contract.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from generator.check.cross_checks.meetings import MEETING_ITEMS
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Package
from generator.importer.links.link_entries import LinkOffer
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import path_of
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.importer.staging.table_csv import csv_content
from generator.read.grids.cell_findings import CellFinding
from generator.subjects.finance.citations import ITEM_OF

LINKED_ITEMS = frozenset((*ITEM_OF.values(), *MEETING_ITEMS))


def linkable_package(
    ledger: ParsedTable, others: Iterable[ParsedTable], package: Package, config: CountyConfig
) -> Package | None:
    """Return ``ledger`` with the things and meetings, stored or among ``others``; None if none matter."""
    stored = tuple(resource for resource in package.resources if resource.item.name in LINKED_ITEMS)
    drafts = list(others)
    columns = [ledger.item.schema.name_of(role) or "" for role in ("link", "meeting")]
    if not (stored or drafts or any(record.cells.get(name) for record in ledger.records for name in columns)):
        return None
    staged = []
    for table in (ledger, *drafts):
        if path := path_of(table, config):
            content = csv_content(table.item.schema, table.rows, ())
            staged.append(
                StagedTable(table.item, table.period, table.slug, config.display_path(path), content)
            )
    return with_staged(replace(package, resources=stored), staged, ())


def offer_findings(ledger: ParsedTable, offers: Iterable[LinkOffer], language: str) -> Iterator[CellFinding]:
    """Yield the open guesses, as the command line shows them."""
    for offer in offers:
        record, choice = offer.record, offer.choice
        column = ledger.item.schema.name_of(choice.role)
        if column and offer.is_accepted is None and choice.is_likely:
            finding = Finding.of(
                "sheet-link-likely",
                Place(record.file, record.row + 1),
                column=column,
                value=choice.cell(language),
            )
            yield CellFinding(finding, record.sheet, is_routine=True)
