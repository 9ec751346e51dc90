"""Runs the ordinary checks on a document draft and locates each finding at a form field."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date

from generator.checks.check_village import check_village
from generator.config.county_config import CountyConfig
from generator.importer.cell_findings import CellFinding
from generator.importer.documents.document_yaml import DocumentText, document_text, fields_of
from generator.importer.import_results import HELD, REPLACED, ImportedTable, ImportReport
from generator.importer.prove.preview_checks import (
    StagedTable,
    leak_finding,
    package_with,
    public_phone_numbers,
)
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.write.import_target import DIFFERENT, NEW, SAME, TargetFile, is_outside
from generator.importer.write.register_entry import entry_for
from generator.model.finding import Place
from generator.model.item import DisclosureItem
from generator.model.period import Period
from generator.model.village import Village
from generator.privacy.allowlist import load_allowances
from generator.privacy.detect_personal_data import detect
from generator.privacy.extractors.extract import read_file
from generator.privacy.leak_scanner import LeakScanner
from generator.readers.find_files import County
from generator.readers.package_reader import PackageReader


@dataclass(frozen=True, slots=True)
class DocumentDraft:
    """A document that is being filled in; ``fields`` are keyed by their names in the form."""

    village: Village
    item: DisclosureItem
    period: Period
    slug: str
    fields: Mapping[str, str]


def check_document(draft: DocumentDraft, config: CountyConfig, as_of: date, county: County) -> ImportReport:
    """Return the import report of a draft; the ``cell`` of each finding names a form field."""
    document = document_text(draft.item, draft.fields)
    table = ParsedTable("", draft.item, draft.village, draft.period, draft.slug, (), ())
    target = _target(table, document, config)
    offices = public_phone_numbers(draft.village, county.townships, config)
    remarks = [
        *_leak_findings(draft.item, document, target, offices, config, as_of),
        *_check_findings(table, document, target, config, as_of),
    ]
    imported = ImportedTable("", table, target, target.state, remarks)
    if any(remark.finding.is_error for remark in remarks):
        # The build would hold back a document with an error, so it must not be submitted.
        imported.state = HELD
    elif target.state == DIFFERENT:
        imported.state = REPLACED
    if imported.is_sound:
        lines = PackageReader(config).read_publications(draft.village)
        imported.entry = entry_for(
            table,
            lines,
            is_correction=imported.state == REPLACED,
            config=config,
            hides=lambda text: bool(detect(text, offices=offices)),
        )
    return ImportReport(placed=[imported])


def _target(table: ParsedTable, document: DocumentText, config: CountyConfig) -> TargetFile:
    base = config.settings.content
    path = base / table.village.folder / table.item.name / f"{table.stem}.yaml"
    existing = path.read_bytes() if path.is_file() and not is_outside(path, base) else None
    state = NEW if existing is None else DIFFERENT
    if existing is not None and fields_of(table.item, existing) == fields_of(table.item, document.content):
        state = SAME
    return TargetFile(path, config.shown(path), document.content, state)


def _leak_findings(
    item: DisclosureItem,
    document: DocumentText,
    target: TargetFile,
    offices: frozenset[str],
    config: CountyConfig,
    day: date,
) -> Iterator[CellFinding]:
    leaks = LeakScanner(offices).judge(
        target.shown, read_file(target.shown, document.content), is_content=True
    )
    for leak in load_allowances(config.root).keep(leaks, day):
        finding = leak_finding(leak, Place(target.shown, leak.line, leak.column))
        yield CellFinding(finding, cell=document.field_at(leak.line, leak.column, item))


def _check_findings(
    table: ParsedTable, document: DocumentText, target: TargetFile, config: CountyConfig, as_of: date
) -> Iterator[CellFinding]:
    staged = StagedTable(table.item, table.period, table.slug, target.shown, document.content)
    package = package_with(table.village, (staged,), (), config)
    for resource in check_village(package, config, as_of).package.resources:
        if resource.path == target.shown:
            for finding in sorted(resource.findings, key=lambda finding: finding.place.sort_key):
                place = finding.place
                yield CellFinding(finding, cell=document.field_at(place.line, place.column, table.item))
