"""Chooses the form to show for each sheet or document that an import cannot read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.check.reports.layout_errors import FormChoice, may_need_form, with_form
from generator.core.values.finding import Finding, Place
from generator.core.values.names import language_of_text, names_in, readers_language
from generator.importer.import_results import ImportReport
from generator.read.documents.document_yaml import named_field
from generator.read.folders.stored_files import format_of
from generator.read.grids.cell_findings import CellFinding

# With this many empty cells in a document's lists, it is the layout that was not understood.
_MANY_GAPS = 4


def with_sheet_forms(
    findings: Sequence[tuple[str, CellFinding]], report: ImportReport
) -> Iterator[tuple[str, CellFinding]]:
    """Yield an import's findings, with one error for each sheet that cannot be read."""
    by_sheet: dict[tuple[str, str], list[CellFinding]] = {}
    for file, located in findings:
        by_sheet.setdefault((file, located.sheet), []).append(located)
    for (file, sheet), of_sheet in by_sheet.items():
        if has_unread_lists(of_sheet):
            of_sheet.append(CellFinding(Finding.of("document-empty", Place(file)), sheet))
        needs_form = any(may_need_form(located.finding) for located in of_sheet)
        choice = _form_choice(file, sheet, report) if needs_form else None
        for located in _with_form(of_sheet, choice) if choice else of_sheet:
            yield file, located


def has_unread_lists(findings: Sequence[CellFinding]) -> bool:
    """Return whether so many cells of a document's lists are empty that its layout must be the cause."""
    gaps = [
        located for located in findings if located.finding.code == "cell-required" and "." in located.cell
    ]
    return len(gaps) >= _MANY_GAPS


def _form_choice(file: str, sheet: str, report: ImportReport) -> FormChoice | None:
    drafts = (table.draft for table in report.placed if (file, sheet) in table.sheets)
    draft = next(drafts, None)
    item = draft.item if draft else report.items.get(file)
    if item is None:
        return None
    workbook = report.workbooks.get(file)
    grids = [grid for grid in workbook.grids if grid.name == sheet] if workbook else []
    texts = (cell.text for grid in grids for row in grid.rows for cell in row)
    text = next((text for text in texts if any(map(str.isalpha, text))), "")
    language = language_of_text(text) if text else readers_language()
    return FormChoice(item, language, format_of(file), draft.period.start if draft else None)


def _with_form(findings: Sequence[CellFinding], choice: FormChoice) -> Iterator[CellFinding]:
    labelled = list(map(_labelled, findings))
    by_place = {finding.place: located for finding, located in zip(labelled, findings, strict=True)}
    for finding in with_form(labelled, choice):
        located = by_place.get(finding.place, CellFinding(finding, findings[0].sheet))
        yield located._replace(finding=finding)


def _labelled(located: CellFinding) -> Finding:
    """Return a finding whose place names its cell, for the error that stands for several."""
    label = "" if located.cell.isdigit() else named_field(located.cell, names_in(readers_language()))
    return replace(located.finding, place=replace(located.finding.place, label=label))
