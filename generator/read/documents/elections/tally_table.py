"""Converts the grid of a CSV tally to the keys and values that the same election would have in YAML.

``tally_rows`` reads the grid, and ``election_rows`` then decides what each row means.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from generator.core.config.strict_yaml.yaml_result import Lines, YamlProblem, YamlText
from generator.core.values.item import TableSchema
from generator.core.values.size_limits import ReadLimits
from generator.read.documents.document_grid import damaged_rows, document_grid, unread_document
from generator.read.documents.document_keys import KeyedRow, main_list
from generator.read.documents.elections.count_rows import count_label
from generator.read.documents.elections.stated_seats import seats_part, stated_seats
from generator.read.documents.elections.station_table import read_station_tables
from generator.read.documents.elections.tally_columns import TallyBlock
from generator.read.documents.elections.tally_notes import TallyNotes
from generator.read.documents.elections.tally_rows import Note, names_without_votes, read_tally_grid
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.layouts.split_amounts import split_cells

_Parts = Mapping[str, TableSchema]


def tally_document(text: str, head: TableSchema, parts: _Parts, limits: ReadLimits) -> YamlText:
    """Return the election in a CSV text, or the first problem that prevents reading its rows."""
    main = main_list(parts)
    schema = parts[main]
    notes = TallyNotes(head, parts)
    try:
        grid = document_grid(text, schema, limits)
        rows = list(_rows(grid, notes, head, parts))
    except TextProblem as problem:
        return unread_document(problem)
    if not rows:
        return YamlText(None, {}, (YamlProblem("rows-missing", 1),))
    _fill_first_round(rows, schema)
    notes.doubts += damaged_rows(text, grid)
    lines: Lines = {(key,): line for key, line in notes.top.lines.items()}
    for index, row in enumerate(rows):
        lines[main, index] = row.line
    record = notes.top.cells | {main: [row.cells for row in rows]}
    candidates = [row for row in rows if not count_label(row, head, parts)]
    total = notes.top.cells.get(notes.total_seats_key, "")
    if seats := stated_seats(notes.seat_lines, candidates, total, parts):
        record[seats_part(parts)] = seats
        lines[(seats_part(parts),)] = notes.seat_lines[0].line
    return YamlText(record, lines, (), tuple(notes.doubts))


def _fill_first_round(rows: Sequence[KeyedRow], schema: TableSchema) -> None:
    """If a tally names only its later rounds, assign the rows above those to the first round."""
    for name, first in schema.short.defaults.items():
        named = [index for index, row in enumerate(rows) if name in row.cells]
        if named and all(row.cells.get(name) != first for row in rows):
            for row in rows[: named[0]]:
                row.cells[name] = first


def _rows(grid: Grid, notes: TallyNotes, head: TableSchema, parts: _Parts) -> Iterator[KeyedRow]:
    """Yield the candidates and the counts, and pass all other rows to ``notes``; raises TextProblem."""
    lists = read_tally_grid(grid, head, parts)
    if not lists:
        read = list(read_station_tables(grid, head, parts))
        notes.doubts += (entry for entry in read if isinstance(entry, YamlProblem))
        entries = [entry for entry in read if not isinstance(entry, YamlProblem)]
        if not any(isinstance(entry, KeyedRow) for entry in entries):
            rows_with_cells = (entry.line for entry in entries if len(entry.cells) > 1)
            raise TextProblem("tally-layout", next(rows_with_cells, 1))
        yield from _with_notes_read(entries, notes, head, parts, may_have_title=True)
        return
    first_block, _first_rows = lists[0]
    for index in range(first_block.table.heading.row):
        if filled := [text.strip() for text in row_texts(grid, index)]:
            notes.read(filled, index + 1, may_be_title=True)
    for block, rows in lists:
        notes.doubts += _split_votes(grid, block, [row.line - 1 for row in rows if isinstance(row, KeyedRow)])
        notes.doubts += names_without_votes(grid, block, rows, parts[main_list(parts)])
        yield from _with_notes_read(rows, notes, head, parts, may_have_title=False)


def _with_notes_read(
    entries: Sequence[KeyedRow | Note],
    notes: TallyNotes,
    head: TableSchema,
    parts: _Parts,
    *,
    may_have_title: bool,
) -> Iterator[KeyedRow]:
    """Yield the rows with what the notes above them state."""
    for entry in entries:
        if isinstance(entry, Note):
            notes.read(entry.cells, entry.line, may_be_title=may_have_title)
            continue
        may_have_title = False
        yield notes.in_opening_round(entry) if count_label(entry, head, parts) else notes.completed(entry)


def _split_votes(grid: Grid, block: TallyBlock, rows: list[int]) -> Iterator[YamlProblem]:
    """Yield a problem for each count such as 1,200 that has left its last digits in the next column."""
    for row, _column, halves in split_cells(grid, replace(block.table, rows=rows), block.columns):
        yield YamlProblem("amount-split", row + 1, {"typed": ",".join(halves), "amount": "".join(halves)})
