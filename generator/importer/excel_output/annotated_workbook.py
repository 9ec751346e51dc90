"""Writes a copy of a clerk's workbook in which every cell to correct is coloured and explained."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from generator.core.language import N_, _, for_user, translate_message
from generator.core.language.counts import finding_counts
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.names import names_in
from generator.importer.excel_output.workbook import (
    LIST_LIMIT,
    Alignment,
    Cell,
    DataValidation,
    Font,
    PatternFill,
    Workbook,
    Worksheet,
    link,
    note,
    open_workbook,
    sheet_name,
    to_reproducible_bytes,
    write_text,
)
from generator.read.formats.cells import grid
from generator.read.grids.cell_findings import TO_CORRECT, CellFinding

_MARKER = "cunwu import"
# Keyed by ``is_error``: red for errors, yellow for warnings.
_FILLS = {
    True: PatternFill("solid", fgColor="FFFFC7CE"),
    False: PatternFill("solid", fgColor="FFFFEB9C"),
}
_SEVERITIES = {True: N_("Error"), False: N_("Warning")}
_CELL_REFERENCE = lazy_regex(r"([A-Z]*)([0-9]*)")
_HEADINGS: tuple[tuple[str, int], ...] = (
    (N_("Severity"), 8),
    (N_("Sheet"), 16),
    (N_("Cell"), 8),
    (N_("Column"), 12),
    (N_("What is wrong"), 46),
    (N_("How to fix it"), 46),
)
# Findings that a clerk cannot fix in the sheet.
_NOT_IN_SHEET = frozenset(
    {"seal-missing", "seal-stale", "seal-form", "sheet-register-open", "mapping-proposed"}
)


def marked_copy(
    content: bytes, book: grid.Workbook, findings: Sequence[CellFinding], language: str = ""
) -> bytes:
    """Return a copy of the workbook ``content``, read as ``book``, with all ``findings`` at their cells.

    Columns that ``book`` adds to a sheet are written on its right, with drop-down lists. An .xls, a text file
    and any workbook that openpyxl cannot edit are rebuilt from the cells of ``book``.

    Findings are in the user's language. Columns and the added sheet are named in the county's ``language``.
    """
    findings = [finding for finding in findings if is_of_sheet(finding)]
    if book.form == "xlsx":
        try:
            copy = open_workbook(content)
            for source in book.grids:
                if source.name in copy.sheetnames:
                    _write_added(copy[source.name], source)
            return _annotate(copy, {source.name: source.name for source in book.grids}, findings, language)
        except Exception:  # noqa: S110 (see below)
            # Calamine reads the files of WPS and others, but openpyxl fails on their odd styles, names and
            # pictures with any kind of error. The clerk needs a copy all the same.
            pass
    return _annotate(*_rebuilt(book.grids), findings, language)


def _annotate(
    copy: Workbook, names: Mapping[str, str], findings: Sequence[CellFinding], language: str
) -> bytes:
    """Return ``copy`` annotated; ``names`` maps the original sheet names to those in the copy."""
    for title in set(TO_CORRECT.values()).intersection(copy.sheetnames):
        del copy[title]
    sheets = {name: copy[title] for name, title in names.items() if title in copy.sheetnames}
    for sheet in sheets.values():
        _unmark(sheet)
    targets = [_mark(sheets.get(finding.sheet), finding) for finding in findings]
    _write_findings_sheet(copy, findings, targets, names, language)
    return to_reproducible_bytes(copy)


def _rebuilt(grids: Sequence[grid.Grid]) -> tuple[Workbook, dict[str, str]]:
    """Return a workbook with the cells of ``grids``, and its sheet names by their original names."""
    workbook = Workbook()
    del workbook[workbook.sheetnames[0]]
    names: dict[str, str] = {}
    for source in grids:
        names[source.name] = sheet_name(source.name, workbook.sheetnames)
        sheet: Any = workbook.create_sheet(names[source.name])
        for row, cells in enumerate(source.rows, start=1):
            for column, cell in enumerate(cells, start=1):
                if not cell.is_blank or cell.number is not None:
                    _write_cell(sheet.cell(row, column), cell)
        for merge in source.merges:
            sheet.merge_cells(
                start_row=merge.top + 1,
                start_column=merge.left + 1,
                end_row=merge.bottom + 1,
                end_column=merge.right + 1,
            )
        for column in range(source.width):
            sheet.column_dimensions[grid.column_name(column)].width = 14
        _write_added(sheet, source)
        if source.is_hidden:
            sheet.sheet_state = "hidden"
    return workbook, names


def _write_added(sheet: Worksheet, source: grid.Grid) -> None:
    """Write the columns that a sheet lacks beside it, each with a list to choose from where it has one."""
    for column, words in source.added.items():
        rows = [row for row, cells in enumerate(source.rows) if not cells[column].is_blank]
        for row in rows:
            write_text(sheet.cell(row + 1, column + 1), source.rows[row][column].text)
        letters = grid.column_name(column)
        joined = ",".join(words)
        if rows and joined and len(joined) <= LIST_LIMIT and '"' not in joined:
            choice = DataValidation(type="list", formula1=f'"{joined}"', allow_blank=True)
            choice.add(f"{letters}{rows[0] + 2}:{letters}{len(source.rows) + 1}")
            sheet.add_data_validation(choice)
        sheet.column_dimensions[letters].width = 14


def _write_cell(target: Cell, cell: grid.Cell) -> None:
    if cell.day is not None:
        target.value = cell.day
        target.number_format = "yyyy-mm-dd"
    elif cell.number is not None or (cell.stored is not None and not cell.exact):
        target.value = cell.number if cell.stored is None else cell.stored
        if cell.text.isdigit() and cell.text.startswith("0"):
            target.number_format = "0" * len(cell.text)
    elif cell.exact:
        write_text(target, cell.exact)
        target.number_format = "@"
    else:
        write_text(target, cell.text)
        target.number_format = "@"


def _unmark(sheet: Worksheet) -> None:
    """Remove the annotations of an earlier copy, so that corrected cells look correct."""
    colours = {fill.fgColor.rgb for fill in _FILLS.values()}
    for row in sheet.iter_rows():
        for cell in row:
            comment = getattr(cell, "comment", None)
            if comment is not None and comment.author == _MARKER:
                cell.comment = None
            if cell.has_style and cell.fill.fill_type == "solid" and cell.fill.fgColor.rgb in colours:
                cell.fill = PatternFill()


def _mark(sheet: Any, cell_finding: CellFinding) -> str:
    """Colour and explain the cell, row or column of a finding; return the cell to link to, or ""."""
    match = _CELL_REFERENCE.fullmatch(cell_finding.cell)
    if sheet is None or match is None or not cell_finding.cell:
        return ""
    letters, digits = match.groups()
    cells = _cells(sheet, letters, int(digits) if digits else 0)
    for cell in cells:
        if cell_finding.finding.is_error or not _is_marked(cell):
            cell.fill = _FILLS[cell_finding.finding.is_error]
    finding = cell_finding.finding
    severity = translate_message(_SEVERITIES[finding.is_error])
    problem = _("{severity}: {message}").format(severity=severity, message=finding.message)
    note(cells[0], [for_user(problem), for_user(finding.sheet_hint)], _MARKER)
    return str(cells[0].coordinate)


def _is_marked(cell: Cell) -> bool:
    return bool(cell.fill.fill_type == "solid" and cell.fill.fgColor.rgb == _FILLS[True].fgColor.rgb)


def _cells(sheet: Worksheet, letters: str, row: int) -> list[Cell]:
    """Return the cells to colour: the cell, the filled cells of the row, or the top of the column."""
    if letters and row:
        cells = [sheet[f"{letters}{row}"]]
    elif row:
        cells = [cell for cell in sheet[row] if cell.value is not None] or [sheet.cell(row, 1)]
    else:
        filled = [cell for cell in sheet[letters] if cell.value is not None]
        cells = filled[:1] or [sheet[f"{letters}1"]]
    return [_top_left(sheet, cell) for cell in cells]


def _top_left(sheet: Any, cell: Cell) -> Any:
    """Return the top left cell of a merged range: only that cell can carry a note."""
    for merged in sheet.merged_cells.ranges:
        if cell.coordinate in merged:
            return sheet.cell(merged.min_row, merged.min_col)
    return cell


def _write_findings_sheet(
    copy: Workbook,
    findings: Sequence[CellFinding],
    targets: Sequence[str],
    names: Mapping[str, str],
    language: str,
) -> None:
    sheet: Any = copy.create_sheet(TO_CORRECT.get(language, TO_CORRECT[""]), 0)
    copy.active = 0
    for other_sheet in copy.worksheets[1:]:
        other_sheet.sheet_view.tabSelected = False
    errors = sum(1 for cell_finding in findings if cell_finding.finding.is_error)
    write_text(sheet.cell(1, 1), for_user(finding_counts(errors=errors, warnings=len(findings) - errors)))
    sheet.cell(1, 1).font = Font(size=14, bold=True)
    guide = _(
        "Click “Cell” to go to that cell; red is an error, yellow a warning. "
        "When fixed, save and import this file again; this page need not be deleted."
    )
    write_text(sheet.cell(2, 1), for_user(guide))
    for index, (heading, width) in enumerate(_HEADINGS, start=1):
        write_text(sheet.cell(3, index), for_user(translate_message(heading)))
        sheet.cell(3, index).font = Font(bold=True)
        sheet.column_dimensions[grid.column_name(index - 1)].width = width
    for row, (cell_finding, target) in enumerate(zip(findings, targets, strict=True), start=4):
        finding = cell_finding.finding
        texts = (
            translate_message(_SEVERITIES[finding.is_error]),
            cell_finding.sheet,
            cell_finding.cell,
            names_in(language).column(finding.place.column or ""),
            finding.message,
            finding.sheet_hint,
        )
        for index, text in enumerate(texts, start=1):
            cell = sheet.cell(row, index)
            write_text(cell, for_user(text))
            cell.alignment = Alignment(vertical="top", wrap_text=True)
        sheet.cell(row, 1).fill = _FILLS[finding.is_error]
        if target:
            link(sheet.cell(row, 3), names[cell_finding.sheet], target)
    sheet.freeze_panes = "A4"
    sheet.page_setup.orientation = "landscape"
    sheet.page_setup.paperSize = sheet.PAPERSIZE_A4
    sheet.page_setup.fitToHeight = 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True


def is_of_sheet(finding: CellFinding) -> bool:
    """Return whether a clerk can fix a finding in the sheet."""
    return finding.finding.code not in _NOT_IN_SHEET
