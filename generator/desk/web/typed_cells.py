"""Takes the cells that a clerk typed into her sheet, with whichever form of the page they come."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.core.language import _
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import CELL_LIMIT, BadFormError
from generator.importer.read.cell_edits import with_cells, with_following
from generator.read.formats.cells.grid import Grid, parse_cell_name


def recalculated_grid(imported: ImportedUpload, file: str, name: str) -> Grid:
    """Return a sheet with the formulas and balances that follow from the edits; raises BadFormError."""
    workbook = imported.report.workbooks.get(file)
    edits = {key[1:]: text for key, text in imported.upload.edits.items() if key[0] == file}
    balances = imported.report.followed.get(file, {})
    grids = with_cells(with_following(workbook, edits), balances).grids if workbook else ()
    grid = next((entry for entry in grids if entry.name == name), None)
    if grid is None:
        raise BadFormError(_("There is no such sheet. Go back to the home page and enter from the list."))
    return grid


def with_typed_cells(context: AppContext, shown: Upload, upload: Upload, form: Mapping[str, str]) -> Upload:
    """Return ``upload`` with the cells that ``form`` changes in a sheet of ``shown``; raises BadFormError."""
    file = form.get("file", "")
    name = form.get("sheet", "")
    grid = recalculated_grid(context.read(shown), file, name)
    edits = dict(upload.edits)
    reverted = form.get("revert", "")
    cleared = form.get("clear", "")
    for field, typed in form.items():
        kind, _dot, cell = field.partition(".")
        position = parse_cell_name(cell)
        if kind != "cell" or position is None or position[0] >= len(grid.rows) or position[1] >= grid.width:
            continue
        text = typed.replace("\r", " ").replace("\n", " ").replace("\0", " ")
        if len(text) > CELL_LIMIT:
            raise BadFormError(
                _("{cell} is too long: at most {limit} characters.").format(cell=cell, limit=CELL_LIMIT)
            )
        if text == form.get(f"was.{cell}", ""):
            continue
        edits[file, name, cell] = text
        if text == grid.rows[position[0]][position[1]].text:
            del edits[file, name, cell]
    if parse_cell_name(cleared) is not None:
        edits[file, name, cleared] = ""
    edits.pop((file, name, reverted), None)
    return replace(upload, edits=edits)
