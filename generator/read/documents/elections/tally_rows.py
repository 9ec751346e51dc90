"""Sorts the rows of a tally into those with votes and the notes, for CSV files, workbooks and Word tables."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import N_
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, main_list, outer_field, row_of
from generator.read.documents.elections.ballot_breakdown import find_breakdown
from generator.read.documents.elections.count_rows import count_label
from generator.read.documents.elections.named_winners import names_in
from generator.read.documents.elections.tally_cells import split_votes_and_result
from generator.read.documents.elections.tally_columns import TallyBlock, tally_blocks
from generator.read.documents.elections.tally_labels import is_bare_name
from generator.read.documents.elections.tally_notes import has_colon
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.layouts.ditto_marks import with_dittos_resolved

_Parts = Mapping[str, TableSchema]


class Note(NamedTuple):
    """The filled cells of a row that has no votes, and its number from 1."""

    cells: list[str]
    line: int


def read_tally_grid(
    grid: Grid, head: TableSchema, parts: _Parts
) -> list[tuple[TallyBlock, list[KeyedRow | Note]]]:
    """Return each list of candidates in a grid, with its rows; raises TextProblem."""
    blocks = list(tally_blocks(grid, Vocabulary(parts[main_list(parts)])))
    body = sorted({row for block in blocks for row in block.table.rows})
    grid = with_dittos_resolved(grid, body, range(grid.width))
    return [(block, list(_rows(grid, block, head, parts))) for block in blocks]


def names_without_votes(
    grid: Grid, block: TallyBlock, rows: Sequence[KeyedRow | Note], schema: TableSchema
) -> Iterator[YamlProblem]:
    """Ask about each name directly below a candidate that is read as a note because it has no votes."""
    columns = {key: column for column, key in block.keys.items()}
    name = schema.name_of("candidate") or ""
    if name not in columns or schema.name_of("votes") not in columns:
        return
    for above, row in pairwise(rows):
        if not isinstance(row, Note) or not isinstance(above, KeyedRow) or row.line != above.line + 1:
            continue
        text = grid.rows[row.line - 1][columns[name]].text.strip()
        if row.cells == [text] and is_bare_name(text):
            facts = {
                "what": N_("a signature"),
                "remedy": N_("write the signer's role first, as in “Tellers: Zhou Jia”"),
                "answer": N_("write the candidate's votes"),
            }
            yield YamlProblem("row-doubt", row.line, facts)


def _rows(grid: Grid, block: TallyBlock, head: TableSchema, parts: _Parts) -> Iterator[KeyedRow | Note]:
    schema = parts[main_list(parts)]
    width = max(block.keys) + 1
    # Only the rightmost list can have cells beyond its header.
    end = grid.width if block.columns.last == grid.width - 1 else width
    breakdown = find_breakdown(grid, block, schema)
    for index in block.table.rows:
        if breakdown and index in breakdown.rows:
            if index == breakdown.rows[0]:
                yield Note([head.name_of("text") or "", breakdown.text], index + 1)
            continue
        cells = [cell.text.strip() for cell in grid.rows[index][:end]]
        filled = list(filter(None, cells[block.columns.first :]))
        if not filled:
            continue
        written = {key: cells[column] for column, key in block.keys.items() if cells[column]}
        row = row_of(written, {}, index + 1, schema)
        split_votes_and_result(row.cells, schema)
        row = _with_label_as_name(row, head, parts)
        if _is_note(row, filled, head, parts) and not _is_lone_name(row, block, schema):
            yield Note(filled, row.line)
        elif any(cells[width:]):
            raise TextProblem("row-cells", row.line, {"cells": grid.widths[index], "columns": width})
        else:
            yield row._replace(cells=block.given | row.cells)


def _is_lone_name(row: KeyedRow, block: TallyBlock, schema: TableSchema) -> bool:
    """Return whether a row of a list without votes has only a name, because its post is in a merged cell."""
    name = schema.name_of("candidate") or ""
    if schema.name_of("votes") in block.keys.values() or list(row.cells) != [name]:
        return False
    # A line that begins in the first column may be a caption or a signature.
    return block.keys.get(block.columns.first) != name and bool(names_in(row.cells[name]))


def _with_label_as_name(row: KeyedRow, head: TableSchema, parts: _Parts) -> KeyedRow:
    """Move a count's label and number under the name and the votes. Clerks write them in any column."""
    label = count_label(row, head, parts)
    if not label:
        return row
    schema = parts[main_list(parts)]
    cells = {key: cell for key, cell in row.cells.items() if cell != label}
    if len(cells) == 1 and read_amount(*cells.values()):
        cells = {schema.name_of("votes") or "": cells.popitem()[1]}
    return row._replace(cells=cells | {schema.name_of("candidate") or "": label})


def _is_note(row: KeyedRow, filled: Sequence[str], head: TableSchema, parts: _Parts) -> bool:
    """Return whether a row below a header is a note. A row with a name and votes is never one."""
    schema = parts[main_list(parts)]
    name = row.cells.get(schema.name_of("candidate") or "", "")
    has_votes = read_amount(row.cells.get(schema.name_of("votes") or "", "")) is not None
    label = outer_field(filled[0], head, parts)
    if filled[0].lower() in head.unshown:
        return True
    if label and label.role == "outcome":
        # The word 当选 (elected) is a candidate's result in the column of results, and elsewhere a label.
        return not has_votes and not (name and schema.name_of("outcome") in row.cells)
    if has_votes:
        # Pairs of a label and a value may reach into the column of votes by chance.
        is_pairs = all(outer_field(text, head, parts) for text in filled[::2])
        return is_pairs and (len(filled) > 3 or not count_label(row, head, parts))
    has_data = len(filled) > 1 and (name or any(map(str.isdecimal, filled)))
    return bool(label) or has_colon(filled[0]) or not has_data
