"""Asks about the imported rows whose own words say that they are void or were not paid."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.values.entry_mark import REMARKS, has_mark, without_mark
from generator.importer.import_results import ImportedTable
from generator.importer.prove.row_questions import RowQuestions
from generator.read.formats.cells.quoting import quoted_heading, typed
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from generator.read.tables.unpaid_rows import UnpaidRow, unpaid_rows

_IDENTIFYING_ROLES = ("date", "lead", "person", "income", "expense", "amount")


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
        if not _was_confirmed(record, table):
            yield _question(questions, record, unpaid)


def _question(questions: RowQuestions, record: Record, unpaid: UnpaidRow) -> CellFinding:
    """Return the question about a marked row. Only a column of remarks can be left out as an answer."""
    draft = questions.table.draft
    name = unpaid.column
    state = unpaid.mark.words
    if draft.item.schema.field_named(name).role:
        return questions.ask("sheet-summary-state", record, name, state=state)
    heading = quoted_heading(questions.heading_above(record, name))
    return questions.ask("sheet-state", record, name, state=state, heading=heading, typed=typed(heading))


def _was_confirmed(record: Record, table: ImportedTable) -> bool:
    """Return whether the stored file has the same row, with the mark that an earlier answer gave it."""
    target = table.target
    schema = table.draft.item.schema
    if not target.path.is_file():
        return False
    reader = TableReader(schema, mappings=target.mappings)
    texts = read_csv(target.path.read_bytes(), target.display_path, reader)[0].texts
    names = [name for name in map(schema.name_of, _IDENTIFYING_ROLES) if name and name in texts]
    for row, remark in enumerate(texts.get(REMARKS, ())):
        is_marked_copy = has_mark(remark) and without_mark(remark) == record.cells[REMARKS]
        if is_marked_copy and all(texts[name][row] == record.cells[name] for name in names):
            return True
    return False
