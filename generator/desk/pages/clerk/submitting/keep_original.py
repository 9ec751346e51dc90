"""Takes from an upload the part that one village's submission was made from, and stores it.

That part is the submission's "original", which reviewers and auditors compare the tables with. A township's
workbook may hold other villages' sheets, rows and hidden sheets: those are never copied into what the village
is shown. Nor are identity, account and phone numbers.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from generator.core.language import _
from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.build_submission import register_of
from generator.desk.pages.views.disposition_view import negated_cells
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.original_store import (
    Original,
    OriginalCell,
    OriginalRow,
    OriginalSheet,
)
from generator.desk.stores.source_account import read_document_source
from generator.desk.web.app_context import AppContext
from generator.importer.dispositions.source_lines import LEFT_OUT, TAKEN
from generator.importer.import_results import ImportedTable
from generator.read.formats.cells.grid import Grid, cell_name, parse_cell_name
from generator.read.grids.cell_findings import HIDDEN

# The name of the field that each cell filled, by row and column.
_Fields = Mapping[int, Mapping[int, str]]


@dataclass(frozen=True, slots=True)
class _Source:
    """An upload as seen from one village, with the tests for a text that is personal or names another."""

    imported: ImportedUpload
    village: Village
    is_personal: Callable[[str], bool]
    other_villages: re.Pattern[str]

    def shown(self, text: str, *, is_personal: bool = False) -> str:
        """Return a text, or a placeholder if it is personal."""
        if text and (is_personal or self.is_personal(text)):
            return HIDDEN
        return text


def keep_original(
    context: AppContext, imported: ImportedUpload, submission: str, paths: Sequence[str], *, is_whole: bool
) -> None:
    """Store the original of the tables at ``paths``, under the name of their ``submission``.

    If the submission ``is_whole``, that is all of its upload, the upload is kept too, to be opened again.
    """
    upload = imported.upload
    tables = [table for table in imported.tables if table.target.display_path in paths]
    if not tables or not upload.files or upload.is_taken_up:
        return
    village = tables[0].draft.village
    source = _Source(imported, village, context.hides(imported.snapshot), _others(imported, village))
    sheets = {} if upload.document is not None else dict(_sheets(source, tables))
    texts = [] if upload.document is None else [_text(context, source, tables[0])]
    contents = context.uploads.contents(upload)
    files = [file for file in contents if _is_all_shown(source, file[0], sheets)]
    village_tables = [table for table in imported.report.placed if table.draft.village == village]
    # Outside git, the desk would never learn that a payee was erased by hand, so no such original is kept for
    # audit.
    is_erasable = context.office.is_all_in_git() or not any(table.parties for table in village_tables)
    village_paths = tuple(table.target.display_path for table in village_tables)
    posted_to = max(register_of(table, upload.form).get("张贴止", "") for table in tables)
    has_list = any(table.draft.item.is_private for table in village_tables)
    original = Original(
        submission=submission,
        begun=upload.begun,
        paths=village_paths,
        posted_to=posted_to,
        files=tuple(name for name, _content in files),
        is_for_audit=is_erasable and not has_list,
        stored=context.clock(),
    )
    # A copy of the draft would include the bank's unredacted export.
    has_statement = any(
        finding.finding.code == "sheet-bank-statement" for _file, finding in imported.report.findings
    )
    # A trial balance may name debtors, and nothing of it is kept but the ledger's balances.
    may_be_copied = not has_statement and not imported.report.trial_files
    store = context.originals
    try:
        store.begin(submission)
        if is_whole and may_be_copied and len(village_tables) == len(imported.report.placed):
            copy = store.drafts_of(submission).copy(upload, contents, upload.begun)
            original = replace(original, draft=copy.key)
        store.keep(original, [*sheets.values(), *texts], [content for _name, content in files])
    except OSError:
        # The submission is still made, and its page says that it has no original.
        store.drop(submission)


def _others(imported: ImportedUpload, village: Village) -> re.Pattern[str]:
    """Return the pattern of the other villages' names, also without 村 or 社区."""
    # Offices are left out, because a sheet's title may name the township and the county of its own village.
    others = (
        other for other in imported.snapshot.county.villages if other.kind not in ("township", "county")
    )
    names = {re.sub("(?<=..)(村|社区)$", "", other.name) for other in others}
    return re.compile(
        # "(?!)" matches nothing, whereas an empty pattern would match every text.
        "|".join(re.escape(name) for name in sorted(names) if name not in village.name) or "(?!)"
    )


def _text(context: AppContext, source: _Source, table: ImportedTable) -> OriginalSheet:
    lines = read_document_source(
        context.uploads, source.imported.upload, table.draft.item, table.draft.village
    ).lines
    rows = []
    for line in lines:
        if line.disposition == TAKEN or not source.other_villages.search(line.text):
            remark = _("left out") if line.disposition == LEFT_OUT else ""
            rows.append(OriginalRow(line.number, (OriginalCell(source.shown(line.text)),), remark))
    return OriginalSheet(_("Original"), tuple(rows), len(rows) < len(lines))


def _sheets(
    source: _Source, tables: Sequence[ImportedTable]
) -> Iterator[tuple[tuple[str, str], OriginalSheet]]:
    """Yield each sheet that ``tables`` were read from, with its file and name."""
    fields: dict[tuple[str, str], dict[int, dict[int, str]]] = {}
    for table in tables:
        draft = table.draft
        for record in draft.records:
            rows = fields.setdefault((record.file or table.file, record.sheet or draft.sheet), {})
            rows.setdefault(record.row, {}).update(
                {
                    column: name
                    for name, column in draft.columns[record.block].items()
                    if column not in record.added
                }
            )
    for file, workbook in source.imported.report.workbooks.items():
        for grid in workbook.grids:
            if (file, grid.name) in fields:
                yield (file, grid.name), _sheet(source, file, grid, fields[file, grid.name])


def _sheet(source: _Source, file: str, grid: Grid, fields: _Fields) -> OriginalSheet:
    report, edits = source.imported.report, source.imported.upload.edits
    is_shared = _is_shared(source, file, grid, fields)
    personal = _personal_columns(source, file, grid)
    remarks = {
        entry.row: entry.why for name, entry in report.skipped if (name, entry.sheet) == (file, grid.name)
    }
    headings = {column: name for row in fields.values() for column, name in row.items()}
    added = {*grid.added, *_added_columns(source, file, grid)}
    first = min(fields)
    negated = negated_cells(report, file, grid.name)

    def cell(row: int, column: int) -> OriginalCell:
        is_hidden = row in grid.hidden_rows or column in grid.hidden_columns
        if column in added or ((is_shared or is_hidden) and column not in fields.get(row, ())):
            return OriginalCell("")
        stored_cell = grid.rows[row][column]
        edit = edits.get((file, grid.name, cell_name(row, column)))
        is_named = row in fields or (row > first and stored_cell.number is not None)
        looks = grid.looks_of(row, column)
        if is_hidden:
            looks += ("hid",)
        if cell_name(row, column) in negated:
            looks += ("negated",)
        return OriginalCell(
            source.shown(stored_cell.text, is_personal=column in personal),
            headings.get(column, "") if is_named else "",
            edit and source.shown(edit, is_personal=column in personal),
            looks,
        )

    table = {row: [cell(row, column) for column in range(grid.width)] for row in range(len(grid.rows))}
    rows = tuple(
        OriginalRow(row + 1, cells, "" if row in fields else remarks.get(row + 1, ""))
        for row, cells in _without_empty(table, grid.width).items()
    )
    return OriginalSheet(file if grid.is_text_file else f"{file} · {grid.name}", rows, is_shared)


def _personal_columns(source: _Source, file: str, grid: Grid) -> set[int]:
    """Return the indexes of the columns that the importer reported as personal data."""
    columns = set()
    for name, cell_finding in source.imported.report.all_findings():
        is_here = (name, cell_finding.sheet) == (file, grid.name)
        if is_here and cell_finding.finding.code == "sheet-personal-column":
            position = parse_cell_name(f"{cell_finding.cell}1")
            if position:
                columns.add(position[1])
    return columns


def _without_empty(
    table: Mapping[int, Sequence[OriginalCell]], width: int
) -> dict[int, tuple[OriginalCell, ...]]:
    """Return ``table`` without the rows and columns in which no cell has a text or an edit."""
    rows = {}
    for row, cells in table.items():
        if any(cell.text or cell.edit for cell in cells):
            rows[row] = cells
    filled = []
    for column in range(width):
        if any(cells[column].text or cells[column].edit for cells in rows.values()):
            filled.append(column)
    return {row: tuple(cells[column] for column in filled) for row, cells in rows.items()}


def _added_columns(source: _Source, file: str, grid: Grid) -> Iterator[int]:
    """Yield the columns that the sheet lacked, and that the import has filled."""
    for table in source.imported.report.placed:
        for record in table.draft.records:
            if (record.file or table.file, record.sheet or table.draft.sheet) == (file, grid.name):
                yield from record.added


def _is_shared(source: _Source, file: str, grid: Grid, fields: _Fields) -> bool:
    """Return whether a sheet may hold something of another village outside the cells of ``fields``."""
    report = source.imported.report
    key = (file, grid.name)
    drafts = [table.draft for table in report.placed if key in table.sheets]
    drafts += [empty.draft for empty in report.nothing if (empty.file, empty.draft.sheet) == key]
    if any(draft.village != source.village for draft in drafts):
        return True
    # A table that could not be read may belong to any village.
    for name, cell_finding in report.findings:
        if (name, cell_finding.sheet) == key and cell_finding.finding.is_error:
            return True
    return any(
        source.other_villages.search(cell.text)
        for row, cells in enumerate(grid.rows)
        for column, cell in enumerate(cells)
        if cell.text and column not in fields.get(row, ())
    )


def _is_all_shown(source: _Source, file: str, sheets: Mapping[tuple[str, str], OriginalSheet]) -> bool:
    """Return whether a file holds nothing but what ``sheets`` show, so that it may be handed out."""
    workbook = source.imported.report.workbooks.get(file)
    if workbook is None or workbook.has_macros or workbook.has_pictures:
        return False
    grids = [grid for grid in workbook.grids if any(cell.text for row in grid.rows for cell in row)]
    for grid in grids:
        sheet = sheets.get((file, grid.name))
        if sheet is None or sheet.is_excerpt or grid.hidden_rows or grid.hidden_columns or grid.noted_rows:
            return False
        if any(cell.text == HIDDEN for row in sheet.rows for cell in row.cells):
            return False
    return bool(grids)
