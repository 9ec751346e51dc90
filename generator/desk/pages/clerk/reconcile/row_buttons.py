"""The answers that a question about a row offers, on the sheet's page and in the township's packet.

Only the clerk knows which answer is right, and some of them drop a row, so none is the main button.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.language import _
from generator.desk.pages.views.row_choices import answer_titles, row_of
from generator.desk.pages.views.upload_view import Tab
from generator.importer.import_results import ImportedTable
from generator.importer.prove.marked_cells import RED_FIGURE
from generator.importer.prove.reading_doubts import covered_rows
from generator.read.formats.cells.grid import cell_name
from generator.read.formats.cells.row_words import ANSWERS, Role, answer_word
from generator.read.grids.cell_findings import CellFinding

_MOST_REVERSALS = 6
# By finding code, the only answers that the clerk may give to what the row is.
ALLOWED_ANSWERS = {
    "sheet-households": (Role.OTHER,),
    "sheet-month-differs": (Role.ENTRY,),
    "sheet-opening-earlier": (Role.OPENING,),
    "sheet-note-meaning": (Role.OTHER,),
    "sheet-total-name": (Role.TOTAL,),
    "remark-differs": (Role.ENTRY,),
    "party-is-village": (Role.ENTRY,),
    "debt-side": (Role.ENTRY, Role.OTHER),
}


class RowButton(NamedTuple):
    """An answer, and the ``fields`` of its form."""

    label: str
    fields: Mapping[str, str]


def row_buttons(question: CellFinding, tab: Tab, tables: Sequence[ImportedTable]) -> list[RowButton]:
    """Return the answers to a question about a row. An answer that covers several rows says how many."""
    rows = covered_rows(question)
    if question.finding.code == RED_FIGURE:
        ordinary = _("These {count} are ordinary amounts") if len(rows) > 1 else _("It is an ordinary amount")
        confirm = answer_button(ordinary.format(count=len(rows)), question.cell, Role.ENTRY)
        return [*list(_reversals(rows, tab, tables))[:_MOST_REVERSALS], confirm]
    titles = {ANSWERS[word]: title for word, title in answer_titles(tables).items()}
    if len(rows) > 1:
        titles[Role.ENTRY] = _("Publish these {count} rows").format(count=len(rows))
        titles[Role.OTHER] = _("Leave out only row {row}").format(row=row_of(question.cell))
    roles = likely_roles(question) or titles
    return [answer_button(titles[role], question.cell, role) for role in roles if role in titles]


def likely_roles(question: CellFinding) -> tuple[Role, ...]:
    """Return the roles to which the importer has narrowed down a row; none if the row may have any."""
    finding = question.finding
    likely = ANSWERS.get(str(finding.facts.get("answer")))
    return ALLOWED_ANSWERS.get(finding.code, (likely, Role.ENTRY) if likely else ())


def answer_button(label: str, cell: str, role: Role, **fields: str) -> RowButton:
    """Return the button that gives a cell (C5) or a row (5) its role."""
    return RowButton(label, {"answer": f"{cell}={answer_word(role)}", **fields})


def _reversals(rows: Sequence[int], tab: Tab, tables: Sequence[ImportedTable]) -> Iterator[RowButton]:
    """Yield a button for the red amount in each of ``rows``, which types a minus sign before it."""
    assert tab.grid is not None
    for draft in (table.draft for table in tables):
        for record in draft.records:
            is_here = (record.file, record.sheet) == (tab.file, tab.sheet)
            if is_here and record.is_reversible and record.row in rows:
                column = draft.columns[record.block][record.red_column]
                cell = tab.grid.rows[record.row][column]
                amount = f"{cell.number:f}" if cell.number else cell.exact or cell.text
                label = _("Row {row} is a reversal").format(row=record.row + 1)
                name = cell_name(record.row, column)
                # The row is confirmed too, because an unexplained negative amount would be asked about.
                yield answer_button(label, name, Role.ENTRY, with_cells="1", **{f"cell.{name}": f"-{amount}"})
