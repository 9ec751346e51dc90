"""Asks before publishing rows and cells that the clerk has hidden, struck out or written in red."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from functools import cache, partial

from generator.core.language import _, join_list
from generator.importer.prove.row_questions import RowQuestions
from generator.importer.staging.preview_checks import unchanged_rows
from generator.read.formats.cells.grid import Grid, cell_name
from generator.read.formats.cells.row_words import Role, answer_word
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

RED_FIGURE = "sheet-red-figure"
_MAX_LISTED = 6


def ask_about_marked_rows(questions: RowQuestions) -> Iterator[CellFinding]:
    """Yield a question for each struck-out or invisible row, and one for a sheet's rows of each other mark.

    The questions that the clerk has answered are yielded too. A row that the stored file already has is not
    asked about, so an answer lasts as long as the row does.
    """
    all_records = questions.table.draft.records
    sheets_with_red = {(record.file, record.sheet) for record in all_records if record.red_column}
    for sheet in dict.fromkeys((record.file, record.sheet) for record in all_records):
        grid = questions.grids.get(sheet)
        if grid is None:
            continue
        is_marked = grid.hidden_rows or grid.struck or grid.struck_by_rule or grid.unseen
        if not is_marked and sheet not in sheets_with_red:
            continue
        records = [record for record in _new_records(questions) if (record.file, record.sheet) == sheet]
        proved = questions.proved_books
        unproved = [record for record in records if record.book not in proved]
        yield from _about_hidden(questions, records, grid)
        yield from _about_struck_by_rule(questions, unproved, grid)
        yield from _ask_once(questions, RED_FIGURE, [record for record in unproved if record.red_column])
        marked = (grid.struck | grid.unseen) - grid.typed
        for record in records:
            yield from _about_struck(questions, record, grid, marked)


def _new_records(questions: RowQuestions) -> list[Record]:
    """Return the records that the stored file lacks, or has with other cells."""
    draft = questions.table.draft
    stored = unchanged_rows(draft, questions.table.target)
    return [record for record, row in zip(draft.records, draft.rows, strict=True) if row not in stored]


def _about_hidden(questions: RowQuestions, records: Sequence[Record], grid: Grid) -> Iterator[CellFinding]:
    hidden = [record for record in records if record.row in grid.hidden_rows]
    yield from _ask_once(questions, "sheet-hidden-rows", hidden)


def _about_struck_by_rule(
    questions: RowQuestions, records: Sequence[Record], grid: Grid
) -> Iterator[CellFinding]:
    """Ask about the rows that a conditional format covers. Its formula is not evaluated."""
    columns = questions.table.draft.columns
    rows_in_column = cache(partial(grid.rows_in, grid.struck_by_rule))
    covered = [
        record
        for record in records
        if any(record.row in rows_in_column(column) for column in columns[record.block].values())
    ]
    yield from _ask_once(questions, "sheet-struck-by-rule", covered)


def _ask_once(questions: RowQuestions, code: str, records: Sequence[Record]) -> Iterator[CellFinding]:
    """Ask at the first of ``records`` about all of them, because a filter or a rule may cover hundreds."""
    if not records:
        return
    first = min(records, key=lambda record: (record.is_opening, record.row))
    covers = sorted({record.row for record in records})
    rows = _abbreviated_list([str(row + 1) for row in covers])
    column = first.red_column if code == RED_FIGURE else ""
    yield questions.ask(code, first, column, rows=rows, covers=covers, **_how_to_confirm(first))


def _about_struck(
    questions: RowQuestions, record: Record, grid: Grid, marked: Container[tuple[int, int]]
) -> Iterator[CellFinding]:
    """Ask about a row with struck-out or invisible cells, even if a control figure includes its amount."""
    draft = questions.table.draft
    columns = {
        name: column
        for name, column in draft.columns[record.block].items()
        if column < grid.width and not grid.rows[record.row][column].is_blank
    }
    names = [name for name, column in columns.items() if (record.row, column) in marked]
    if names:
        cells = _abbreviated_list([cell_name(record.row, columns[name]) for name in names])
        yield questions.ask("sheet-struck-cells", record, names[0], cells=cells, **_how_to_confirm(record))


def _how_to_confirm(record: Record) -> dict[str, str]:
    """Return the ``role`` for --row that publishes a row as it was read, and the desk's other ``answer``."""
    if record.is_opening:
        return {"role": "opening", "answer": answer_word(Role.OPENING)}
    return {"role": "entry", "answer": answer_word(Role.OTHER)}


def _abbreviated_list(words: Sequence[str]) -> str:
    listed = join_list(words[:_MAX_LISTED])
    if len(words) <= _MAX_LISTED:
        return listed
    return _("{shown} and others ({count} in total)").format(shown=listed, count=len(words))
