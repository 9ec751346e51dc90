"""Asks about the texts beside a row's figures that ``check.remark_doubts`` cannot judge.

``draft`` is the column mapping in progress. A register is a table of assets, debts or contracts, as opposed
to a ledger or a list of payments.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.arithmetic.balances import RunningBalance
from generator.check.remark_doubts import contradicts_row
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.item_reading import ItemReading
from generator.importer.recognise.meanings.payment_states import is_done
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.row_data.row_records import Record

_REMARKS = ("备注", "说明")


def report_remarks(draft: BlockDraft, label: HeadingLabel) -> None:
    """Report each text that contradicts its row, in a column that is not stored as the remarks."""
    numeric = [field.name for field in draft.vocabulary.schema.fields if field.is_numeric]
    columns = {name: draft.cells.figures(heading) for name in numeric for heading in draft.labels_of(name)}
    for row, text in draft.cells.texts(label).items():
        figures = {name: column.get(row) for name, column in columns.items()}
        if contradicts_row(text, figures, draft.vocabulary.schema, draft.span):
            draft.report("remark-differs", row, label.column)


def note_unread_remarks(reading: ItemReading) -> Iterator[CellFinding]:
    """Yield one doubt for the new remarks of a list or register, if its rows have figures."""
    name = next((column.name for column in reading.item.schema.fields if column.name in _REMARKS), None)
    is_counted = any(column.unit in ("元", "亩") for column in reading.item.schema.fields)
    if (
        reading.options.keeps_plain
        or name is None
        or not is_counted
        or reading.item.has_check(RunningBalance)
    ):
        return
    known = {"", *(row.get(name, "") for row in reading.earlier)}
    remarked = [
        record
        for record in reading.records
        if record.cells[name] not in known and not _is_understood(reading, record, name)
    ]
    if remarked:
        column = reading.plan.blocks[remarked[0].block].column_of(name)
        index = column.index if column is not None else None
        rows = [record.row for record in remarked]
        yield reading.reporter.finding("sheet-remarks-unread", rows[0], index, count=len(rows), covers=rows)


def _is_understood(reading: ItemReading, record: Record, name: str) -> bool:
    """Return whether a remark says that all is well, names its row's batch, or gets a doubt of its own."""
    remark = record.cells[name]
    figures = {field.name: record.amount(field.name) for field in reading.schema.fields if field.is_numeric}
    if contradicts_row(remark, figures, reading.schema, reading.span):
        return True
    is_in_batch = reading.batches is not None and record.row in reading.batches.words
    return is_done(remark) or (is_in_batch and batch_words(remark).kind is not None)
