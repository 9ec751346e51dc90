"""Rewords an import's findings, so that they name columns by the headings of the clerk's English sheets."""

from __future__ import annotations

from collections.abc import Sequence

from generator.check.reports.file_words import FileWords
from generator.importer.import_results import ImportReport
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Grid
from generator.read.grids.cell_findings import SkippedCells, SkippedKind


def reword_findings(report: ImportReport) -> None:
    """Reword the findings of each table of ``report`` that has English headings."""
    for table in report.placed:
        workbook = report.workbooks.get(table.file)
        if workbook is None or not table.findings:
            continue
        grid = next((sheet for sheet in workbook.grids if sheet.name == table.draft.sheet), None)
        if grid is None:
            continue
        # Of the months of one sheet, only the first lists the header among its skipped rows.
        skipped = table.draft.skipped or [
            skipped_cells for file, skipped_cells in report.skipped if file == table.file
        ]
        words = _sheet_words(table.draft, grid, skipped)
        if not words.is_empty:
            table.findings[:] = [
                finding._replace(finding=words.reword(finding.finding)) for finding in table.findings
            ]


def _sheet_words(draft: ParsedTable, grid: Grid, skipped: Sequence[SkippedCells]) -> FileWords:
    schema = draft.item.schema
    words = FileWords(schema, {})
    headers = (
        skipped_cells
        for skipped_cells in skipped
        if skipped_cells.kind == SkippedKind.HEADING and skipped_cells.sheet == grid.name
    )
    line = next((heading.row for heading in headers), None)
    if line is None or line > len(grid.rows):
        return words
    header = grid.rows[line - 1]
    # The import adds the columns that a sheet lacks, with Chinese headings.
    added = {index for record in draft.records for index in record.added}
    for block in draft.columns:
        for field in schema.fields:
            index = block.get(field.name)
            if index is not None and index < len(header) and index not in added:
                words.add_heading(field.name, header[index].text)
                words.add_cells(field, (row[index].text for row in grid.rows[line:]))
    return words
