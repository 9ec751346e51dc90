"""Finds the rows of a ledger or a list of payments that have an amount, but say that no money moved.

The rows are judged once they are read, so the result does not depend on a file's format or layout.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.entry_mark import REMARKS, has_mark
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.formats.cells.meanings.payment_marks import (
    DESCRIPTIONS,
    HOUSEHOLD_NAMES,
    HOUSEHOLD_REMARKS,
    LEDGER_LABELS,
    LEDGER_REMARKS,
    MarkReader,
    PaymentMark,
)
from generator.read.tables.row_doubts import as_note

Columns = Mapping[str, Sequence[str]]


class UnpaidRow(NamedTuple):
    """A row, counted from 0, and the column in which it has the ``mark``."""

    row: int
    column: str
    mark: PaymentMark


def with_unpaid_questions(resource: Resource, shown: Container[Resource]) -> Resource:
    """Return a record with an error for each such row, or with a note if the record is already published."""
    rows = unanswered_rows(resource.table)
    if not rows:
        return resource
    places = (Place(resource.path, resource.table.lines[unpaid.row], unpaid.column) for unpaid in rows)
    findings = [Finding.of("row-unpaid", place) for place in places]
    if resource.matches_commitment or resource in shown:
        findings = list(map(as_note, findings))
    return replace(resource, findings=(*resource.findings, *findings))


def unanswered_rows(table: Table) -> list[UnpaidRow]:
    """Return the ``unpaid_rows`` of a stored table, except those that the file's own figures prove."""
    rows = unpaid_rows(table.texts, table.schema)
    return [unpaid for unpaid in rows if unpaid.mark.is_explicit or not _is_proved(table, unpaid.row)]


def unpaid_rows(columns: Columns, schema: TableSchema) -> list[UnpaidRow]:
    """Return the rows that are marked as void or unpaid, and that the clerk has not confirmed in writing."""
    descriptions = columns.get(schema.name_of("lead") or "")
    by_row: dict[int, UnpaidRow] = {}
    for name, reader in _mark_readers(schema):
        texts = columns.get(name, ())
        candidates = reader.candidates(set(texts)) if any(texts) else ()
        if not candidates:
            continue
        for row, text in enumerate(texts):
            if text not in candidates or (row in by_row and by_row[row].mark.is_explicit):
                continue
            mark = reader.mark_in(text, descriptions[row] if descriptions else "")
            if mark is not None and _is_open(columns, schema, row, text):
                by_row[row] = UnpaidRow(row, name, mark)
    return [by_row[row] for row in sorted(by_row)]


def _mark_readers(schema: TableSchema) -> Iterator[tuple[str, MarkReader]]:
    """Yield each column that may hold a mark, with its reader."""
    if schema.rows.accounts is not None:
        by_role = {"lead": DESCRIPTIONS, "category": LEDGER_LABELS, "voucher": LEDGER_LABELS}
        remarks = LEDGER_REMARKS
    elif schema.name_of("person") and schema.name_of("amount"):
        by_role = {"person": HOUSEHOLD_NAMES}
        remarks = HOUSEHOLD_REMARKS
    else:
        return
    for field in schema.fields:
        reader = by_role.get(field.role) if field.role else remarks
        if reader is not None and field.type == "string":
            yield field.name, reader


def _is_open(columns: Columns, schema: TableSchema, row: int, text: str) -> bool:
    """Return whether a row has an amount, and is neither confirmed nor the reversal of another entry."""
    # The parsers of spreadsheet cells are slow to load, and few tables have a marked row.
    from generator.read.formats.cells.grid import text_cell
    from generator.read.grids.columns.column_contents import figure_in
    from generator.read.grids.heading.row_kinds import says_reversal

    if REMARKS in columns and has_mark(columns[REMARKS][row]):
        return False

    def amount_in(cell: str) -> Decimal:
        return figure_in(text_cell(cell)) or Decimal(0)

    for role in ("income", "expense", "amount"):
        cells = columns.get(schema.name_of(role) or "")
        if not cells or not (amount := amount_in(cells[row])):
            continue
        return amount > 0 or not (says_reversal(text) or -amount in map(amount_in, cells))
    return False


def _is_proved(table: Table, row: int) -> bool:
    """Return whether a total or a balance that the file states includes a row."""
    if row in table.summed_rows or table.balances.states_closing:
        return True
    balances = table.texts.get(table.schema.name_of("balance") or "", ())
    accounts = [table.column(name) for name in table.schema.rows.accounts or ()]
    later_rows = (later for later in range(row, len(balances)) if balances[later])
    return any(all(names[later] == names[row] for names in accounts) for later in later_rows)
