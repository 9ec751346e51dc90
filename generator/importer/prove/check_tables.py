"""Runs the privacy scan and the schema checks on imported tables, and blocks those that fail.

A *draft* is a parsed table that is not written yet; it is *sound* if it may be written.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from generator.check.arithmetic.continuity import awaits_later_part
from generator.compare.changes.rows.row_updates import adds_receipts
from generator.core.config.county_config import CountyConfig
from generator.core.values.fixed_reasons import FixedReason
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.prove.given_figures import with_reasons
from generator.importer.staging.final_content import final_content
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.preview_checks import (
    check_drafts,
    locate_in_sheet,
    privacy_findings,
    public_phone_numbers,
)
from generator.importer.staging.register_entry import (
    DraftRegisterLine,
    entry_for,
    open_finding,
    register_line_text,
    register_path,
)
from generator.privacy.allowlist import load_allowances
from generator.read.folders.find_files import County
from generator.read.grids.cell_findings import CellFinding


def check_tables(
    report: ImportReport,
    county: County,
    config: CountyConfig,
    as_of: date,
    hides: Callable[[str], bool],
    read_package: Callable[[Village], Package],
) -> None:
    """Scan the drafts for personal data, then run the ordinary checks on the valid ones."""
    allowlist = load_allowances(config.root)
    for table in report.placed:
        office_phones = public_phone_numbers(table.draft.village, county.townships, config)
        for finding, index, column in privacy_findings(
            table.draft, table.target, office_phones, allowlist, as_of
        ):
            table.findings.append(finding)
            if finding.finding.is_error:
                table.hidden.add((index, column))
                table.state = ImportState.HELD
    for village, group in sound_by_village(report).items():
        pairs = [(table.draft, table.target) for table in group]
        package = read_package(village)
        waiting = report.waiting.get(village, ())
        package, findings, changes = check_drafts(village, pairs, config, as_of, package, waiting)
        for table, all_findings in zip(group, findings, strict=True):
            cell_findings = [finding for finding in all_findings if not _is_settled_later(finding, table)]
            if not any(cell_finding.finding.is_error for cell_finding in (*table.findings, *cell_findings)):
                differences = changes[table.target.display_path]
                content, errors = final_content(
                    table.draft, table.target, differences, config.settings.language
                )
                table.target = replace(table.target, content=content)
                if errors and table.state != ImportState.SAME:
                    cell_findings.extend(locate_in_sheet(errors, table.draft))
            table.findings += cell_findings
            if table.state != ImportState.SAME and any(map(_blocks_writing, cell_findings)):
                table.state = ImportState.HELD
                continue
            changed = table.receipt_changes
            if changed and all(adds_receipts(table.draft.item.schema, cell) for cell in changed):
                table.update = FixedReason.RECEIPTS_ADDED.text
            is_correction = table.state == ImportState.REPLACED and not table.update
            lines = package.publications
            entry = entry_for(table.draft, lines, is_correction=is_correction, config=config, hides=hides)
            if entry is not None:
                _register(table, with_reasons(entry, table, config.root), config)


def sound_by_village(report: ImportReport) -> dict[Village, list[ImportedTable]]:
    """Return the tables that may be written, grouped by village."""
    tables: dict[Village, list[ImportedTable]] = {}
    for table in report.placed:
        if table.is_sound:
            tables.setdefault(table.draft.village, []).append(table)
    return tables


def _is_settled_later(finding: CellFinding, table: ImportedTable) -> bool:
    """Return whether a finding goes away once the next file of a split period has followed a correction."""
    return table.state == ImportState.REPLACED and awaits_later_part(finding.finding)


def _blocks_writing(finding: CellFinding) -> bool:
    """Return whether a finding keeps a table from being written; list commitments are renewed later."""
    return finding.finding.is_error and not finding.finding.code.startswith("seal-")


def _register(table: ImportedTable, entry: DraftRegisterLine, config: CountyConfig) -> None:
    table.entry = entry
    table.register = register_line_text(entry)
    table.is_registered = entry.is_complete
    if entry.is_demanded and not entry.is_complete:
        display_path = config.display_path(register_path(table.draft, config))
        table.findings.append(CellFinding(open_finding(entry, display_path), table.draft.sheet))
