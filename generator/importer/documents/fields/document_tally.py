"""Takes the candidates from a table inside a document's text, with the reader of committed tallies.

A *tally* is an election's result, with a row for each candidate. It is *committed* if it is put directly
into the records, without an import.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, TableSchema
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, UNDERSTOOD
from generator.importer.documents.fields.document_candidates import post_above, question_text, round_at
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.document_keys import KeyedRow, main_list
from generator.read.documents.elections.count_rows import count_label
from generator.read.documents.elections.named_winners import announces_winners, has_figures
from generator.read.documents.elections.other_villages import rows_of_other_villages
from generator.read.documents.elections.tally_rows import names_without_votes, read_tally_grid
from generator.read.documents.elections.village_groups import is_group_heading
from generator.read.documents.prose.days import is_signers
from generator.read.formats.cells.grid import BLANK, Grid, text_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.text_file import TextProblem
from generator.read.formats.office.text_blocks import DocumentTable, row_text
from generator.read.tables.posts import ELECTED

ROW_NUMBERS = ("序号", "编号", "名次", "序")
_MOST_HEADING_ROWS = 2
_PERSONS = lazy_regex("(?i)姓名|候选人|name|candidate")
_VOTES = lazy_regex("(?i)票(?![站点箱员人])|赞成|votes")


def take_tally(reading: DocumentReading, table: DocumentTable, first: int) -> bool:
    """Take a table whose rows are the blocks from ``first`` on; return False if it is not a tally."""
    item = reading.item
    schema = item.parts.get(main_list(item.parts))
    if schema is None or not schema.name_of("votes"):
        return False
    width = max(map(len, table.rows), default=0)
    grid = Grid("", [[*map(text_cell, row), *[BLANK] * (width - len(row))] for row in table.rows])
    try:
        lists = read_tally_grid(grid, item.schema, item.parts)
    except TextProblem as problem:
        finding = Finding.of(problem.code, Place(""), **problem.facts)
        reading.dispositions[first + (problem.line or 1) - 1] = (OPEN, finding.message)
        return True
    for block, rows in lists:
        heading = block.table.heading
        for index in range(heading.row, heading.row + heading.depth):
            reading.dispositions.setdefault(first + index, (UNDERSTOOD, _("heading")))
        signatures = {row.line for row in rows if is_signers(row_text(table.rows[row.line - 1]))}
        for line in signatures:
            reading.dispositions[first + line - 1] = (LEFT_OUT, _("signatures are not published"))
        for voteless in names_without_votes(grid, block, rows, schema):
            reading.dispositions[first + voteless.line - 1] = (OPEN, question_text(voteless))
        # The notes remain for the readers of running text.
        entries = [row for row in rows if isinstance(row, KeyedRow) and row.line not in signatures]
        others = rows_of_other_villages([row.cells for row in entries], schema, reading.village)
        for position, cell_text in others.items():
            finding = Finding.of("title-village", Place(""), village=cell_text)
            reading.dispositions[first + entries[position].line - 1] = (OPEN, finding.message)
        entries = [row for position, row in enumerate(entries) if position not in others]
        _take_rows(reading, entries, schema, first)
        if lost := _lost_columns(entries, schema):
            reading.note_header(first + heading.row, lost)
    return bool(lists)


def resembles_tally(item: DisclosureItem, table: DocumentTable) -> bool:
    """Return whether an election's table has headings for persons and for votes, whatever its layout."""
    if item.layout != "election":
        return False
    headings = simplified(" ".join(text for row in table.rows[:_MOST_HEADING_ROWS] for text in row))
    return bool(_PERSONS.search(headings) and _VOTES.search(headings))


def _take_rows(reading: DocumentReading, rows: Sequence[KeyedRow], schema: TableSchema, first: int) -> None:
    """Add the rows, each with the round and the post from the row above or from the table's caption."""
    item = reading.item
    caption = {}
    for field in schema.fields:
        if field.role == "round":
            caption[field.name] = round_at(reading, first, field)
        elif field.role == "post":
            caption[field.name] = post_above(reading, first)
    above = [line.text for index, line in reading.paragraphs() if index < first and line.text]
    outcome = schema.name_of("outcome") or ""
    says_nothing = not any(has_figures(row.cells, schema) or outcome in row.cells for row in rows)
    if says_nothing and above and announces_winners(above[-1]):
        caption[outcome] = ELECTED
    inherited = dict(caption)
    for row in rows:
        cells = {key: cell for key, cell in row.cells.items() if _is_kept(key, schema)}
        if count_label(row, item.schema, item.parts):
            # A count below the last candidate need not belong to that candidate's post.
            given = {key: cell for key, cell in caption.items() if inherited[key] == cell}
        else:
            inherited |= {key: cells[key] for key in caption if key in cells}
            given = inherited
        reading.add_row(first + row.line - 1, main_list(item.parts), given | cells)


def _is_kept(key: str, schema: TableSchema) -> bool:
    return is_group_heading(key) or any(field.name == key for field in schema.fields)


def _lost_columns(rows: Sequence[KeyedRow], schema: TableSchema) -> list[str]:
    """Return the heading, or else the number, of each filled column that has no field."""
    keys = dict.fromkeys(key for row in rows for key in row.cells if not _is_kept(key, schema))
    return [key.removeprefix("#") for key in keys if normalise_label(key) not in ROW_NUMBERS]
