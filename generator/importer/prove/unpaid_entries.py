"""Asks about the imported rows whose own words say that they are void or were not paid."""

from __future__ import annotations

from collections.abc import Iterator

from generator.importer.prove.row_questions import RowQuestions
from generator.importer.staging.preview_checks import as_question
from generator.read.grids.cell_findings import CellFinding
from generator.read.tables.unpaid_rows import unpaid_rows


def ask_about_unpaid(questions: RowQuestions) -> Iterator[CellFinding]:
    """Yield a question for each such row, unless it is answered, or only suspected and proved."""
    table = questions.table
    records = table.draft.records
    schema = table.draft.item.schema
    columns = {field.name: [record.cells[field.name] for record in records] for field in schema.fields}
    for unpaid in unpaid_rows(columns, schema):
        record = records[unpaid.row]
        is_proved = questions.is_witnessed(record)
        if questions.is_answered(record) or (is_proved and not unpaid.mark.is_explicit):
            continue
        if not questions.was_confirmed(record):
            yield as_question(questions.ask("row-unpaid", record, unpaid.column), table.draft.item)
