"""Describes the cells that a correction changed, quoting the old and new values if they are public."""

from __future__ import annotations

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.flagged_rows import quoted
from generator.compare.changes.amounts import changed_cells
from generator.compare.changes.rows.changed_parties import PARTIES
from generator.compare.changes.rows.file_diff import LIST_DIGEST
from generator.compare.changes.rows.manual_changes import weight_of
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.diff.diff_phrases import column_lines
from generator.core.language import (
    _,
    join_clauses,
    join_list,
    join_statements,
    join_texts,
    translate_message,
    translate_term,
    with_note,
)
from generator.core.values.item import DisclosureItem
from generator.core.values.receipt import ROLE

DECISION = "决议"
_MOST_ROWS = 8
_LONGEST_QUOTE = 60


def changed_figures(correction: Correction, books: CorrectedBooks) -> str:
    """Return the sentences on the changed rows, and on columns that came or went; "" if there are none."""
    kept = (table.difference for table in correction.changes.tables if table.difference.columns.common)
    columns = join_clauses(
        redact_text(line) for table_diff in kept for line in column_lines(table_diff.columns)
    )
    sentence = ""
    if columns:
        sentence = _("{columns}; a whole column is not listed row by row. ").format(columns=columns)
    return _changed_rows(correction, books) + sentence


def _changed_rows(correction: Correction, books: CorrectedBooks) -> str:
    """Return the sentence on the largest changed rows, or on a list's totals; "" if there are none."""
    item = correction.subject.item
    if item is None or not any(change.entered.changed for change in correction.changes.tables):
        return ""
    sentences: list[str] = []
    rest: list[list[CellChange]] = []
    for table in books.masked(correction).tables:
        for row in sorted(
            table.entered.changed, key=lambda row: -weight_of(row, table.difference, table.schema)
        ):
            cells = [
                cell
                for cell in changed_cells(row, table)
                if cell.column not in (LIST_DIGEST, translate_message(LIST_DIGEST))
            ]
            if cells and len(sentences) == _MOST_ROWS:
                rest.append(cells)
            elif words := join_clauses(_change_of(cell, item, books) for cell in cells):
                place = translate_term(table.part) or _("formerly line {line}").format(line=row.before.line)
                is_head = not (table.part or table.schema.fields)
                sentences.append(words if is_head else with_note(place, words))
    listed = join_statements(sentences)
    others = ""
    if rest:
        listed = _("{rows} and others, {count} in total").format(
            rows=listed, count=len(sentences) + len(rest)
        )
        columns = dict.fromkeys(_column_of(cell) for cells in rest for cell in cells)
        others = _("Columns changed in the others: {columns}.").format(columns=join_list(columns))
    if not sentences:
        return ""
    return _("Changed: {rows}. ").format(rows=listed) + others


def _is_quoted(cell: CellChange, item: DisclosureItem) -> bool:
    """Return whether a changed cell may be quoted. A private list is compared only by its public totals."""
    if item.is_private or cell.column in (DECISION, *PARTIES):
        return True
    fields = [field for field in item.all_fields if field.name == cell.column]
    if not fields or any(field.privacy or field.role in ("person", ROLE) for field in fields):
        return False
    return max(len(cell.before), len(cell.after)) <= _LONGEST_QUOTE


def _column_of(cell: CellChange) -> str:
    return translate_term(redact_text(cell.column))


def _change_of(cell: CellChange, item: DisclosureItem, books: CorrectedBooks) -> str:
    if not _is_quoted(cell, item):
        return _("{column} changed").format(column=_column_of(cell))
    texts = (redact_text(text, cell.column) for text in (cell.before, cell.after))
    old, new = (quoted(books, text, ()) or _("(empty)") for text in texts)
    return join_texts(" ", (_column_of(cell), old, "→", new))
