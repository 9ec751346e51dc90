"""Finds what proves each imported row, and stops a table whose reading is still in doubt.

The checks report further doubts. ``check.reading_doubts`` judges those by the proofs that are found here.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import cast

from generator.core.values.entry_mark import REMARKS, has_mark
from generator.core.values.finding import Finding
from generator.core.values.proof import Proof, is_unsettled
from generator.importer.prove.row_questions import RowQuestions
from generator.importer.staging.preview_checks import as_question, unchanged_rows
from generator.read.formats.cells.grid import cell_name, parse_cell_name
from generator.read.grids.cell_findings import CellFinding


def note_proofs(questions: RowQuestions) -> None:
    """Set the ``proof`` of each record of a table."""
    for record in questions.table.draft.records:
        if questions.is_answered(record) or questions.was_confirmed(record):
            record.proof = Proof.ANSWER
        elif record.book in questions.proved_books:
            record.proof = Proof.CONTROL_FIGURE
        else:
            record.proof = Proof.TOTAL if record.is_summed else Proof.NONE


def judged_findings(questions: RowQuestions) -> Iterator[CellFinding]:
    """Yield a table's findings, with each unsettled doubt as an error, and without the answered ones."""
    table = questions.table
    draft = table.draft
    weakest = min((record.proof or Proof.NONE for record in draft.records), default=Proof.NONE)
    settled = _settled_rows(questions) if any(is_unsettled(asked.finding) for asked in table.findings) else ()
    for asked in table.findings:
        if not is_unsettled(asked.finding):
            yield asked
            continue
        rows = [row for row in covered_rows(asked) if (asked.sheet, row) not in settled]
        if not rows:
            continue
        doubt = _at_rows(asked, rows)
        if not questions.has_answer(doubt):
            yield as_question(doubt, draft.item) if is_unsettled(doubt.finding, weakest) else doubt
        elif len(rows) > 1:
            table.answered.append(doubt)


def covered_rows(doubt: CellFinding) -> Sequence[int]:
    """Return the rows, from 0, that a doubt covers. One answer at the first settles all of them."""
    own_row = (doubt.finding.place.line or 0) - 1
    return cast("Sequence[int]", doubt.finding.facts.get("covers", [own_row]))


def _at_rows(doubt: CellFinding, rows: Sequence[int]) -> CellFinding:
    """Return a doubt that covers several rows at the first of the ``rows`` that are still open."""
    finding = doubt.finding
    cell = parse_cell_name(doubt.cell)
    if cell is None or rows == covered_rows(doubt):
        return doubt
    facts = {**finding.facts, "count": len(rows), "covers": rows}
    moved = Finding.of(finding.code, replace(finding.place, line=rows[0] + 1), **facts)
    return doubt._replace(finding=moved, cell=cell_name(rows[0], cell[1]))


def _settled_rows(questions: RowQuestions) -> set[tuple[str, int]]:
    """Return the sheet and row of each record that has the clerk's mark, or is already stored.

    An answer therefore lasts as long as its row does.
    """
    draft = questions.table.draft
    stored = unchanged_rows(draft, questions.table.target)
    return {
        (record.sheet, record.row)
        for record, cells in zip(draft.records, draft.rows, strict=True)
        if cells in stored or has_mark(record.cells.get(REMARKS, ""))
    }
