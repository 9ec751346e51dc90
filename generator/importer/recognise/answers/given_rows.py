"""Places the answers that a clerk gives about rows in the sheets of her workbook."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from generator.core.values.finding import Finding, Place
from generator.privacy.file_names import without_maskable
from generator.read.formats.cells.grid import Workbook, parse_cell_name
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding


def answers_for(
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
