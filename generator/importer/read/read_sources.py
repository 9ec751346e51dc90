"""Opens the files of an import, and parses each of their tables into a *draft* (an unsaved table)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.core.system.shown_names import printable
from generator.core.values.finding import Finding, Place
from generator.importer.import_options import ImportOptions
from generator.importer.import_run import ImportRun
from generator.importer.read.cell_edits import with_cells, with_edits
from generator.importer.read.following_balances import following_balances, has_edited_balances
from generator.importer.read.yaml_lists import payments_workbook
from generator.importer.recognise.identity.own_words import own_words
from generator.importer.recognise.join_tables import closings_before
from generator.importer.recognise.last_balances import (
    closings_after,
)
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.recognise_tables import recognise_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.recognise.trial_sheets import TrialSheet
from generator.importer.workbooks.open_file import holds_anything, open_workbook
from generator.privacy.file_names import without_maskable
from generator.read.formats.cells.grid import Grid, Workbook, parse_cell_name
from generator.read.formats.cells.row_words import Role
from generator.read.formats.decode_text import decode_or_none, encoded_like
from generator.read.formats.text_encodings import is_foreign
from generator.read.grids.cell_findings import CellFinding
from generator.read.tables.csv_file import encoding_finding

_SUBSIDY = "subsidy"


@dataclass(slots=True)
class ParsedSources:
    """The drafts found so far, each with the name of its file.

    ``pictures`` are the sheets that were read by OCR and that no person has compared with the original yet,
    keyed by file and sheet name.
    """

    drafts: list[tuple[str, ParsedTable]] = field(default_factory=list)
    pictures: dict[tuple[str, str], Grid] = field(default_factory=dict)
    # The sheets with the clerk's edits, and her answers about their rows, by file and sheet.
    grids: dict[tuple[str, str], Grid] = field(default_factory=dict)
    answers: dict[tuple[str, str], dict[str, Role]] = field(default_factory=dict)
    trial_sheets: list[TrialSheet] = field(default_factory=list)
    # By file, the amounts by which the clerk's edits change closing balances.
    shifts: dict[str, set[Decimal]] = field(default_factory=dict)


def read_sources(sources: Iterable[tuple[str, bytes | Finding]], run: ImportRun) -> ParsedSources:
    """Return the drafts of all files, and add the findings on files and sheets to the report."""
    parsed = ParsedSources()
    sources = list(sources)
    run = replace(run, context=replace(run.context, has_several_sheets=len(sources) > 1))
    for name, content in sources:
        file = printable(name if run.options.keeps_folders else name.replace("\\", "/").rpartition("/")[2])
        if isinstance(content, Finding):
            run.report.findings.append((file, CellFinding(content)))
            continue
        workbook = _open(file, content, run)
        _parse_workbook(file, workbook, parsed, run)
    return parsed


def _open(file: str, content: bytes, run: ImportRun) -> Workbook:
    """Return a file's workbook, and record it in the report."""
    if run.options.has_own_files and (text := decode_or_none(content)):
        # A published file keeps its encoding, even if the same bytes in a new file would be ambiguous.
        content = encoded_like(text, content)
    payments = _yaml_payments(file, content, run)
    workbook, findings = (payments, []) if payments else open_workbook(content, file)
    if is_foreign(workbook.form, run.config.settings) and not run.options.has_own_files:
        workbook = Workbook(file, "")
        findings = [CellFinding(encoding_finding(content, file))]
    if workbook.form:
        run.report.forms[file] = workbook.form
    run.report.workbooks[file] = workbook
    if item := run.options.files.get(file, run.options.asked).item:
        run.report.items[file] = run.context.directory.items[item][-1]
    run.report.findings += [(file, finding) for finding in findings]
    return workbook


def _yaml_payments(file: str, content: bytes, run: ImportRun) -> Workbook | None:
    """Return the lists in a YAML file that is not one table. Unless an item is named, they are subsidies."""
    name = run.options.files.get(file, run.options.asked).item or _SUBSIDY
    versions = run.config.catalogue.versions.get(name)
    return payments_workbook(content, file, versions[-1]) if versions else None


def _parse_workbook(file: str, workbook: Workbook, parsed: ParsedSources, run: ImportRun) -> None:
    """Add the drafts of one workbook to ``parsed``."""
    options = run.options
    report = run.report
    rows, unplaced = _answers_for(workbook, options.rows)
    report.findings += [(file, finding) for finding in unplaced]
    parsed.answers |= rows
    context = replace(run.context, rows=rows)
    if not options.asked.sheet and sum(map(holds_anything, workbook.grids)) > 1:
        context = replace(context, has_several_sheets=True)
    for edited, identity in _edited_workbooks(workbook, options):
        closings = run.context.closings
        if any(grid.seen for grid in edited.grids):
            # The next page of a photographed print-out begins where the one before it ended.
            closings = closings_after(parsed.drafts, closings)
        closings = closings_before([draft for _file, draft in parsed.drafts], closings)
        sheet_context = replace(context, closings=closings)
        recognised = recognise_tables(edited, identity, sheet_context)
        followed = edited
        if has_edited_balances(recognised.drafts, edited):
            uploaded = recognise_tables(_same_sheets(workbook, edited), identity, sheet_context)
            following = following_balances(uploaded.drafts, recognised.drafts, edited, closings)
            parsed.shifts.setdefault(file, set()).update(following.shifts)
            if following.cells:
                report.followed.setdefault(file, {}).update(following.cells)
                followed = with_cells(edited, following.cells)
                recognised = recognise_tables(followed, identity, sheet_context)
        parsed.grids |= {(file, grid.name): grid for grid in followed.grids}
        if not options.has_compared:
            parsed.pictures |= {(file, grid.name): grid for grid in followed.grids if grid.seen}
        report.dispositions += [(file, span) for span in recognised.dispositions]
        report.findings += [(file, finding) for finding in recognised.findings]
        report.skipped += [(file, skipped) for skipped in recognised.skipped]
        parsed.trial_sheets += recognised.trial_sheets
        for draft in recognised.drafts:
            report.skipped += [(file, skipped) for skipped in draft.skipped]
            parsed.drafts.append((file, _with_checked_identity(draft, edited, identity, options)))


def _same_sheets(workbook: Workbook, edited: Workbook) -> Workbook:
    """Return the sheets of ``edited`` as they are in the unedited ``workbook``."""
    names = {grid.name for grid in edited.grids}
    return workbook._replace(grids=tuple(grid for grid in workbook.grids if grid.name in names))


def _edited_workbooks(workbook: Workbook, options: ImportOptions) -> Iterator[tuple[Workbook, GivenIdentity]]:
    """Yield the edited workbook, or each sheet separately when single sheets have a given identity."""
    edits = {
        (sheet, cell): text
        for (file, sheet, cell), text in options.cell_edits.items()
        if file == workbook.file
    }
    workbook = with_edits(workbook, edits) if edits else workbook
    identity = options.files.get(workbook.file, options.asked)
    if not any(file == workbook.file for file, _sheet in options.sheets):
        yield workbook, identity
        return
    for grid in workbook.grids:
        yield workbook._replace(grids=(grid,)), options.sheets.get((workbook.file, grid.name), identity)


def _with_checked_identity(
    draft: ParsedTable, workbook: Workbook, identity: GivenIdentity, options: ImportOptions
) -> ParsedTable:
    if options.check_identity is None:
        return draft
    errors = options.check_identity(workbook.file, draft, own_words(draft, workbook, len(identity.folders)))
    return replace(draft, findings=(*draft.findings, *(CellFinding(error, draft.sheet) for error in errors)))


def _answers_for(
    workbook: Workbook, answers: Mapping[tuple[str, str, str], Role]
) -> tuple[dict[tuple[str, str], dict[str, Role]], list[CellFinding]]:
    """Return the answers about ``workbook`` by file and sheet, and a finding for each that names no cell."""
    filled = {
        grid.name: grid
        for grid in workbook.grids
        if any(not sheet_cell.is_blank for row in grid.rows for sheet_cell in row)
    }
    by_sheet: dict[tuple[str, str], dict[str, Role]] = {}
    findings = []
    for (file, sheet, cell), role in answers.items():
        if file != workbook.file:
            continue
        grid = filled.get(_sheet_meant(sheet, filled))
        position = parse_cell_name(f"A{cell}" if cell.isdigit() else cell)
        if grid is None or position is None or position[0] >= len(grid.rows) or position[1] >= grid.width:
            name = f"{sheet}:{cell}".lstrip(":")
            findings.append(CellFinding(Finding.of("sheet-row-answer", Place(file), cell=name)))
        else:
            by_sheet.setdefault((file, grid.name), {})[cell] = role
    return by_sheet, findings


def _sheet_meant(given: str, names: Collection[str]) -> str:
    """Return the name of the sheet that an answer refers to; "" unless exactly one sheet fits.

    An answer may leave out the sheet, or write its name with the stars that a report prints in it.
    """
    if given in names:
        return given
    fitting = [name for name in names if given in ("", without_maskable(name))]
    return fitting[0] if len(fitting) == 1 else ""
