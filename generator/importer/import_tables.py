"""Runs an import: reads spreadsheets, validates them and writes CSV files.

A *draft* is a ParsedTable that is not written yet.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.proof import is_unsettled
from generator.importer.check_batches import hold_wrong_batches
from generator.importer.dispositions.cell_dispositions import Disposition
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_run import ImportRun, start_import
from generator.importer.place_tables import place_tables
from generator.importer.prove.check_tables import check_tables, sound_by_village
from generator.importer.prove.given_figures import compare_given
from generator.importer.prove.marked_cells import ask_about_marked_rows
from generator.importer.prove.reading_doubts import judged_findings, note_proofs
from generator.importer.prove.row_questions import RowQuestions
from generator.importer.prove.trial_balances import (
    proved_by_trials,
    with_opening_advice,
    with_trial_openings,
)
from generator.importer.prove.unpaid_entries import ask_about_unpaid
from generator.importer.read.following_balances import ask_for_passbook
from generator.importer.read.read_sources import ParsedSources, read_sources
from generator.importer.recognise.bank_statements import without_statements
from generator.importer.recognise.group_files import with_group_slugs
from generator.importer.recognise.join_tables import joined_tables
from generator.importer.recognise.last_balances import (
    carried_over,
)
from generator.importer.recognise.list_directions import mappings_to_save, with_direction_questions
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.quiet_months import with_quiet_months
from generator.importer.recognise.shared_answers import with_shared_answers
from generator.importer.recognise.stored_groups import with_stored_groups
from generator.importer.sheet_words import reword_findings
from generator.importer.staging.import_target import ImportState
from generator.importer.write.edit_files import edit_files
from generator.importer.write.follow_corrections import follow_corrections
from generator.importer.write.keep_parties import keep_parties
from generator.importer.write.whole_sheets import hold_refused_sheets
from generator.importer.write.write_tables import write_tables
from generator.ocr.reader import use_models
from generator.read.folders.find_files import LEDGER, County, walk_county
from generator.read.grids.cell_findings import CellFinding, SkippedCells


def import_tables(
    sources: Iterable[tuple[str, bytes | Finding]],
    config: CountyConfig,
    options: ImportOptions,
    as_of: date,
    county: County | None = None,
) -> ImportReport:
    """Import ``sources``, each a file name with its bytes or a read error, and return the report.

    ``county`` is that of ``config`` when the caller has walked it already. Raises SetupError for a broken
    file of mappings.
    """
    use_models(config.settings.ocr_models)
    county = walk_county(config) if county is None else county
    run = start_import(config, options, as_of, county)
    report = run.report

    parsed = read_sources(sources, run)
    drafts = _leave_out_statements(parsed.drafts, report)
    drafts = with_direction_questions(drafts, run.context)
    drafts = list(with_shared_answers(drafts))
    drafts = with_stored_groups(drafts, run.stored_package)
    drafts = with_group_slugs(drafts, run.full_package)
    drafts = with_trial_openings(drafts, parsed.trial_sheets)
    drafts = with_quiet_months(drafts, run.full_package, as_of)
    joined = joined_tables(
        drafts, run.context.closings, lambda finished: carried_over(finished, run.full_package)
    )
    joined, unused = proved_by_trials(joined, parsed.trial_sheets)
    joined = with_opening_advice(joined, run.stored_package)
    report.findings += unused
    report.trial_files = {sheet.reporter.file for sheet in parsed.trial_sheets}
    place_tables(joined, parsed.pictures, run)

    _hold_unfinished(report)
    hold_wrong_batches(run)
    compare_given(report.placed, options.figures)
    _ask_about_rows(report, parsed)
    report.workbooks = {file: report.completed_workbook(file) for file in report.workbooks}
    check_tables(report, county, config, as_of, run.context.hides, run.stored_package)
    for table in report.placed:
        ask_for_passbook(table, parsed.shifts.get(table.file, ()))
    edit_files(report, config.settings.language, are_own_files=options.has_own_files)
    hold_refused_sheets(report, options)
    follow_corrections(report, run.stored_package, config, as_of, replaces=options.replaces)
    hold_refused_sheets(report, options)  # the step above may have held back more tables

    _add_party_files(run)
    report.confirmed = _confirmed_files(drafts, run)
    report.new_mappings = {
        (file, parsed_table.sheet): parsed_table.mapping
        for file, parsed_table in drafts
        if parsed_table.mapping
    }
    if options.keeps_packages:
        villages = {table.draft.village for table in report.placed}
        report.packages = {village: run.stored_package(village) for village in villages}
    if options.writes:
        write_tables(report, config)
    reword_findings(report)
    return report


def _leave_out_statements(
    file_drafts: list[tuple[str, ParsedTable]], report: ImportReport
) -> list[tuple[str, ParsedTable]]:
    """Return the drafts without the bank statements that came with their ledgers, and report those."""
    drafts, warnings = without_statements(file_drafts)
    report.findings += warnings
    in_use = {(file, draft.sheet) for file, draft in drafts}
    left_out = {(file, warning.sheet) for file, warning in warnings} - in_use
    why = _("Bank statement")
    for file, draft in file_drafts:
        if (file, draft.sheet) in left_out:
            lines = (record.row + 1 for record in draft.records)
            report.skipped += [(file, SkippedCells(draft.sheet, line, None, why)) for line in lines]
    for index, (file, span) in enumerate(report.dispositions):
        if (file, span.sheet) in left_out:
            report.dispositions[index] = (file, replace(span, disposition=Disposition.LEFT_OUT, why=why))
    return drafts


def _hold_unfinished(report: ImportReport) -> None:
    """Hold back every table of a sheet that has an error: the unread part may hold more of their rows."""
    broken = {(file, finding.sheet) for file, finding in report.findings if finding.finding.is_error}
    for table in report.placed:
        if any((file, name) in broken for file, sheet in table.sheets for name in (sheet, "")):
            table.hold()


def _ask_about_rows(report: ImportReport, parsed: ParsedSources) -> None:
    """Hold back the tables with doubtful, void, unpaid, hidden or struck-out rows that no figure settles."""
    for table in report.placed:
        questions = RowQuestions(table, parsed.grids, parsed.answers)
        note_proofs(questions)
        findings = list(ask_about_unpaid(questions))
        for question in ask_about_marked_rows(questions):
            if questions.has_answer(question):
                table.answered.append(question)
            else:
                findings.append(question)
        table.findings += findings
        # A specific question comes first, because its answer may settle the general doubts too.
        if table.state != ImportState.HELD and not findings:
            table.findings = list(judged_findings(questions))
            findings = [asked for asked in table.findings if is_unsettled(asked.finding)]
        if any(asked.finding.is_error for asked in findings):
            table.hold()


def _add_party_files(run: ImportRun) -> None:
    """Give each valid ledger its private file of payees, handlers and approvers, if that file changes."""
    options = run.options
    for table in run.report.placed:
        if table.is_sound and table.draft.item.name == LEDGER:
            keep_parties(
                table,
                run.config,
                run.stored_package,
                replaces=options.replaces,
                is_own_file=options.has_own_files,
            )


def _confirmed_files(file_drafts: list[tuple[str, ParsedTable]], run: ImportRun) -> dict[Path, bytes]:
    """Return the new contents of the files that save the clerk's mappings and answers."""
    report = run.report
    mappings = run.mappings
    files: dict[Path, bytes] = {}
    for village, tables in sound_by_village(report).items():
        changed, is_lost = mappings.files_with_new(village, {table.draft.item.name for table in tables})
        files |= changed | mappings.word_file(village, [line for table in tables for line in table.words])
        # The drafts are taken from before they were joined, when each still had its own mapping.
        sheets = {sheet for table in tables for sheet in table.sheets}
        drafts = (
            table for file, table in file_drafts if table.village == village and (file, table.sheet) in sheets
        )
        headed = mappings_to_save(drafts, run.stored_package(village), run.context)
        files |= mappings.file_with_headed(village, headed)
        if is_lost:
            finding = Finding.of("sheet-answers-forgotten", Place(tables[0].file))
            report.findings.append((tables[0].file, CellFinding(finding)))
    return files
