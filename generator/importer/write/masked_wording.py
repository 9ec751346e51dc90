"""Masks sensitive names in imported tables, at the clerk's request."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from itertools import groupby

from generator.core.config.county_config import CountyConfig
from generator.core.language import translate_message
from generator.core.values.finding import Finding, Place
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import path_of
from generator.importer.staging.title_cells import title_cells
from generator.privacy.allowlist import load_allowances
from generator.privacy.county_context import offices_at
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.masking import IsAllowed, masked_cells
from generator.read.formats.cells.grid import cell_name
from generator.read.formats.cells.quoting import quoted
from generator.read.grids.cell_findings import HIDDEN, CellFinding


def with_masked_names(draft: ParsedTable, config: CountyConfig, day: date) -> ParsedTable:
    """Return the table with sensitive names masked, and a finding at each changed cell."""
    path = path_of(draft, config)
    display_path = config.display_path(path) if path else ""
    is_allowed = load_allowances(config.root).of_file(display_path, day)
    offices = offices_at(config.root)
    records = []
    findings = list(draft.findings)
    for record in draft.records:
        row = [*record.cells.items(), *title_cells(record, display_path)]
        masked = masked_cells(row, is_allowed, offices)[: len(record.cells)]
        cells = dict(zip(record.cells, masked, strict=True))
        records.append(replace(record, cells=cells))
        for column in (name for name in cells if cells[name] != record.cells[name]):
            cell = cell_name(record.row, draft.columns[record.block].get(column))
            finding = masked_finding(cells[column], Place("", record.row + 1, column))
            findings.append(CellFinding(finding, record.sheet or draft.sheet, cell, record.file))
    return replace(draft, records=tuple(records), findings=tuple(findings))


def masked_fields(
    fields: Mapping[str, str], is_allowed: IsAllowed, offices: frozenset[str]
) -> dict[str, str]:
    """Return a document's form fields with sensitive names masked; each row of a list is one record."""
    masked = dict(fields)
    for _row, group in groupby(sorted(fields, key=_row_of), key=_row_of):
        names = list(group)
        cells = [(name.rpartition(".")[2], fields[name]) for name in names]
        masked.update(zip(names, masked_cells(cells, is_allowed, offices), strict=True))
    return masked


def masked_finding(text: str, place: Place) -> Finding:
    """Return the reminder that a text now reads as ``text``."""
    return Finding.of(
        "sheet-names-masked", place, text=translate_message(HIDDEN) if detect(text) else quoted(text)
    )


def _row_of(name: str) -> str:
    return name.rpartition(".")[0]
