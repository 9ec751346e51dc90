"""Makes the bytes that an import stores, and reads them back as ``check`` will.

The file lacks the sheet's totals and the clerk's answers. A row that only those showed to be an entry gets
the mark of ``core/values/entry_mark.py``. A computed balance is not stored for that purpose, because pages
would call it stated.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from generator.core.values.entry_mark import REMARKS, with_mark
from generator.core.values.finding import Finding
from generator.core.values.table import Table
from generator.editing.new_table import named_table
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, TargetFile
from generator.read.grids.schema_roles import ledger_sides
from generator.read.tables.canonical_rows import canonical_bytes
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from generator.read.tables.unpaid_rows import unanswered_rows

Cells = frozenset[tuple[str, int]]
# The line of a file's first record, below the header.
FIRST_LINE = 2


@dataclass(frozen=True, slots=True)
class DraftDifferences:
    """How a stored file differs from its draft. A cell is given by column and row.

    ``computed`` cells are left empty. So are the ``redundant`` ones, which the sheet states, unless the file
    needs them to be read correctly. The rows ``to_mark`` would be questioned by the checks.
    """

    computed: Cells
    redundant: Cells
    to_mark: frozenset[int]


def can_be_marked(draft: ParsedTable) -> bool:
    """Return whether a table is a ledger whose file has a column of remarks."""
    schema = draft.item.schema
    has_remarks = any(field.name == REMARKS and not field.is_optional for field in schema.fields)
    return has_remarks and ledger_sides(schema) is not None


def final_content(
    draft: ParsedTable, target: TargetFile, changes: DraftDifferences, language: str
) -> tuple[bytes, list[Finding]]:
    """Return the canonical table to store, and the errors that reading it still gives.

    A new file is written in the county's ``language``, so it must also be read correctly in that one.
    """
    emptied = changes.computed | changes.redundant
    marked = set(changes.to_mark)
    while True:
        content = _edited(target.content, draft, emptied, marked)
        errors, misread = _read_back(content, draft, target.display_path)
        if target.state == ImportState.NEW and not errors and not misread:
            named = named_table(content, draft.item.schema, language)
            if named != content:
                errors, misread = _read_back(named, draft, target.display_path)
        if (errors or misread) and emptied > changes.computed:
            emptied = changes.computed
        elif misread - marked:
            marked |= misread
        else:
            return content, errors


def _read_back(content: bytes, draft: ParsedTable, file: str) -> tuple[list[Finding], set[int]]:
    """Return the errors of a draft's file, and the rows that need a mark."""
    reader = TableReader(draft.item.schema, hides_values=draft.item.is_private)
    table, findings = read_csv(content, file, reader)
    errors = [finding for finding in findings if finding.is_error]
    misread = _misread_rows(draft, table, errors)
    if REMARKS in table.texts and not errors:
        # The import has asked about these rows, or proved them by a total that the file lacks.
        misread |= {unpaid.row for unpaid in unanswered_rows(table)}
    return errors, misread


def _misread_rows(draft: ParsedTable, stored: Table, errors: Sequence[Finding]) -> set[int]:
    """Return the rows of a draft that its file does not show to be entries, although a mark would."""
    if all(field.name != REMARKS for field in draft.item.schema.fields):
        return set()
    lines = set(range(FIRST_LINE, FIRST_LINE + len(draft.records)))
    misread = lines.intersection(error.place.line for error in errors if error.code == "row-doubt")
    if can_be_marked(draft):
        misread |= lines.difference(stored.lines)
    return {line - FIRST_LINE for line in misread}


def _edited(content: bytes, draft: ParsedTable, emptied: Cells, marked: Collection[int]) -> bytes:
    if not emptied and not marked:
        return content
    header, *rows = csv.reader(io.StringIO(content.decode(), newline=""))
    for name, row in emptied:
        if name in header:
            rows[row][header.index(name)] = ""
    schema = draft.item.schema
    by_column = [dict(zip(header, row, strict=True)) for row in rows]
    label = schema.name_of("lead") or schema.name_of("person") or ""
    for row in marked:
        cells = draft.records[row].cells
        by_column[row][REMARKS] = with_mark(cells[REMARKS], cells.get(label, ""))
    if marked:
        # A table may leave out its column of remarks.
        header = [field.name for field in schema.columns_of([*header, REMARKS])]
    return canonical_bytes(header, by_column)
