"""The view model of an uploaded sheet: rows, column letters, findings and edits."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from generator.core.language import N_, join_statements, translate_message, translate_term
from generator.core.values.item import Field
from generator.core.values.names import names_in
from generator.core.values.receipt import receipts_in
from generator.importer.import_results import ImportedTable
from generator.read.formats.cells.grid import Cell, Grid, Kind, cell_name, column_name, parse_cell_name
from generator.read.grids.cell_findings import HIDDEN, CellFinding

PAGE_ROWS = 200
PAGE_COLUMNS = 40
_AROUND_LIMIT = 100
_HEAD_ROWS = 6
_PLACEHOLDERS = {
    Kind.UNCOUNTED: N_("(formula without a result)"),
    Kind.LOST: N_("(number too long, last digits lost)"),
}


@dataclass(frozen=True, slots=True)
class CellView:
    """One cell of the grid."""

    name: str
    text: str
    typed: str  # the initial value of its input
    state: str  # "error", "warning" or ""
    messages: tuple[str, ...]
    was: str | None  # the text before the clerk's edit; None without an edit
    is_open: bool
    is_personal: bool
    is_number: bool
    choices: tuple[str, ...] = ()  # the enum values of its column
    followed: str | None = None  # the former value, if it was recomputed after an edit
    looks: tuple[str, ...] = ()  # see ``Grid.looks_of``


@dataclass(frozen=True, slots=True)
class RowView:
    """One row of the grid."""

    number: int
    cells: tuple[CellView, ...]
    is_hidden: bool
    state: str
    left_out: str  # why it is not a record
    before: int  # how many rows directly above it are not listed


@dataclass(frozen=True, slots=True)
class SheetView:
    """One page of a sheet."""

    columns: tuple[tuple[str, bool], ...]  # each column's letter, and whether it is hidden
    rows: tuple[RowView, ...]
    pages: tuple[tuple[int, int], ...]  # the first and last row of each page
    first: int  # the first row of this page; 0 for the excerpt around the findings
    after: int  # how many rows come after the last listed one
    height: int
    findings_left: int  # how many rows with findings the excerpt omits
    wider: tuple[int, ...]  # the first column of each page of columns
    left: int  # the first column that is shown
    words: tuple[tuple[str, tuple[str, ...]], ...] = ()  # the values of the enum columns, by letter


@dataclass(frozen=True, slots=True)
class Viewport:
    """The requested part of a sheet: first row (0: around the findings) and column, open cell or row.

    The page with the row ``focus`` is shown, but that row is not opened.
    """

    first: int = 0
    left: int = 0
    cell: str = ""
    row: int = 0
    focus: int = 0


def view_sheet(
    grid: Grid,
    edits: Mapping[str, str],
    findings: Sequence[CellFinding],
    imported_tables: Sequence[ImportedTable],
    left_out: Mapping[int, str],
    wanted: Viewport,
    hides: Callable[[str], bool],
    recalculated: Grid | None = None,
    language: str = "",
) -> SheetView:
    """Return the view of the uploaded ``grid`` with the clerk's edits, and its formulas ``recalculated``.

    A choice goes into the clerk's sheet, so it is offered in the county's ``language``.
    """
    uploaded = grid
    grid = recalculated or grid
    height, width = _extent(grid)
    by_cell, by_row = _by_place(findings)
    choices = _enum_values(imported_tables, language)
    records = {
        record.row for table in imported_tables for record in table.draft.records if record.sheet == grid.name
    }
    sheet_cells = _SheetCells(
        grid=grid,
        uploaded=uploaded,
        edits=edits,
        findings=by_cell,
        personal_columns=_personal_columns(findings),
        choices=choices,
        record_rows=records,
        hides=hides,
    )
    opened = parse_cell_name(wanted.cell)
    open_row = wanted.row or (opened[0] + 1 if opened else wanted.focus)
    chosen, first, missing = _chosen_rows(height, sorted(by_row), wanted, open_row)
    visible_columns = range(wanted.left, min(width, wanted.left + PAGE_COLUMNS))
    rows = []
    last = -1
    for row in chosen:
        cells = tuple(sheet_cells.view(row, column, wanted) for column in visible_columns)
        rows.append(
            RowView(
                number=row + 1,
                cells=cells,
                is_hidden=row in grid.hidden_rows,
                state=_worst_severity(by_row.get(row, ())),
                left_out=left_out.get(row + 1, ""),
                before=row - last - 1,
            )
        )
        last = row
    columns = tuple((column_name(column), column in grid.hidden_columns) for column in visible_columns)
    pages = tuple((start + 1, min(height, start + PAGE_ROWS)) for start in range(0, height, PAGE_ROWS))
    words = tuple((column_name(column), choices[column]) for column in visible_columns if column in choices)
    return SheetView(
        columns=columns,
        rows=tuple(rows),
        pages=pages,
        first=first,
        after=height - last - 1,
        height=height,
        findings_left=missing,
        wider=tuple(range(0, width, PAGE_COLUMNS)),
        left=wanted.left,
        words=words,
    )


@dataclass(frozen=True, slots=True)
class _SheetCells:
    """The cells of a sheet. ``grid`` is the ``uploaded`` grid with its formulas recalculated."""

    grid: Grid
    uploaded: Grid
    edits: Mapping[str, str]
    findings: Mapping[str, Sequence[CellFinding]]
    personal_columns: set[int]
    choices: Mapping[int, tuple[str, ...]]
    record_rows: set[int]
    hides: Callable[[str], bool]

    def view(self, row: int, column: int, wanted: Viewport) -> CellView:
        """Return one cell with the clerk's edit and its findings; personal data is hidden."""
        name = cell_name(row, column)
        cell_findings = self.findings.get(name, ())
        cell = self.grid.rows[row][column]
        is_personal = column in self.personal_columns or any(
            cell_finding.finding.code.startswith("private-") for cell_finding in cell_findings
        )
        raw = _text(cell)
        is_hidden = bool(raw.strip()) and (is_personal or self.hides(raw))
        before = translate_message(HIDDEN) if is_hidden else raw
        text = before
        typed = "" if is_hidden else _editable_text(cell)
        was = None
        if name in self.edits:
            is_hidden = is_personal or self.hides(self.edits[name])
            text = translate_message(HIDDEN) if is_hidden and self.edits[name] else self.edits[name]
            typed = "" if is_hidden else self.edits[name]
            was = before
        state = _worst_severity(cell_findings)
        saved = self.uploaded.rows[row][column]
        messages = tuple(dict.fromkeys(cell_finding.finding.desk_message for cell_finding in cell_findings))
        followed = None if saved is cell or is_hidden or self.hides(saved.text) else _text(saved)
        return CellView(
            name=name,
            text=text,
            typed=typed,
            state=state,
            messages=messages,
            was=was,
            is_open=state == "error" or name == wanted.cell or row + 1 == wanted.row,
            is_personal=text == HIDDEN,
            is_number=cell.kind is Kind.NUMBER,
            choices=self.choices.get(column, ()) if row in self.record_rows else (),
            followed=followed,
            looks=self.grid.looks_of(row, column) if was is None else (),
        )


def _text(cell: Cell) -> str:
    # A digest means nothing to a reader, and its digits look like a personal number.
    captions = join_statements(receipt.caption for receipt in receipts_in(cell.text))
    if captions:
        return captions
    if cell.kind in _PLACEHOLDERS:
        return translate_message(_PLACEHOLDERS[cell.kind])
    return translate_term(cell.text)


def _editable_text(cell: Cell) -> str:
    return "" if cell.kind in (Kind.UNCOUNTED, Kind.LOST, Kind.ERROR) else cell.text


def _extent(grid: Grid) -> tuple[int, int]:
    """Return the number of rows and columns to show: the filled ones, and one more of each."""
    height = width = 0
    for number, row in enumerate(grid.rows, start=1):
        filled = [index for index, cell in enumerate(row) if not cell.is_blank]
        if filled:
            height = number
            width = max(width, filled[-1] + 1)
    return min(len(grid.rows), height + 1), min(grid.width, width + 1)


def _by_place(
    findings: Sequence[CellFinding],
) -> tuple[dict[str, list[CellFinding]], dict[int, list[CellFinding]]]:
    by_cell: dict[str, list[CellFinding]] = {}
    by_row: dict[int, list[CellFinding]] = {}
    for finding in findings:
        position = parse_cell_name(finding.cell)
        if position is not None:
            by_cell.setdefault(finding.cell, []).append(finding)
            by_row.setdefault(position[0], []).append(finding)
        elif finding.cell.isdigit():
            by_row.setdefault(int(finding.cell) - 1, []).append(finding)
    return by_cell, by_row


def _personal_columns(findings: Sequence[CellFinding]) -> set[int]:
    letters = [finding.cell for finding in findings if finding.finding.code == "sheet-personal-column"]
    positions = (parse_cell_name(f"{name}1") for name in letters)
    return {position[1] for position in positions if position is not None}


def _enum_values(tables: Sequence[ImportedTable], language: str) -> dict[int, tuple[str, ...]]:
    """Return the values of each enum column, by its index in the sheet."""
    choices: dict[int, tuple[str, ...]] = {}
    for table in tables:
        names = names_in(language, table.draft.item.schema)
        for column in table.draft.item.schema.fields:
            for block in table.draft.columns:
                if column.name in block and (words := allowed_words(column)):
                    # The village's own books are offered too.
                    book_names = (
                        (record.cells[column.name] for record in table.draft.records)
                        if column.names_books
                        else ()
                    )
                    named = (name for name in book_names if name not in ("", column.default, *words))
                    offered = (names.cell(column.name, word) for word in words)
                    choices[block[column.name]] = tuple(dict.fromkeys((*offered, *named)))
    return choices


def allowed_words(column: Field) -> tuple[str, ...]:
    """Return the values of an enum column, or () for any other."""
    return tuple(str(word) for word in column.constraints.get("enum", ()))


def _worst_severity(findings: Sequence[CellFinding]) -> str:
    if not findings:
        return ""
    return "error" if any(finding.finding.is_error for finding in findings) else "warning"


def _chosen_rows(
    height: int, finding_rows: Sequence[int], viewport: Viewport, open_row: int
) -> tuple[list[int], int, int]:
    """Return the rows to show, their page's first row (0: an excerpt), and how many finding rows remain."""
    if height <= PAGE_ROWS:
        return list(range(height)), 1, 0
    if not viewport.first and not open_row and finding_rows:
        listed = list(finding_rows)[:_AROUND_LIMIT]
        neighbours = {row + step for row in listed for step in (-1, 0, 1)}
        rows = sorted({*range(_HEAD_ROWS), *neighbours} & set(range(height)))
        return rows, 0, len(finding_rows) - len(listed)
    start = (max(viewport.first or open_row, 1) - 1) // PAGE_ROWS * PAGE_ROWS
    return list(range(min(start, height), min(height, start + PAGE_ROWS))), start + 1, 0
