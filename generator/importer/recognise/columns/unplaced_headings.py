"""Decides whether an unknown heading needs the clerk's answer or its column is left out."""

from __future__ import annotations

from collections.abc import Collection

from generator.importer.cell_findings import CellFinding, FindingFactory
from generator.importer.recognise.columns.column_plan import BlockDraft
from generator.importer.recognise.columns.header_rows import HeadingLabel
from generator.importer.recognise.split_tables import SheetTable
from generator.model.item import Field
from generator.readers.amounts import read_amount
from generator.readers.grid import Grid
from generator.readers.header_names import Vocabulary, is_serial
from generator.readers.normalise_label import normalise_label
from generator.readers.quoting import typed
from generator.system.lazy_regex import lazy_regex

_MONEY = ("income", "expense", "amount", "balance")
_VOUCHER = lazy_regex(r"[^\W\d_]{0,3}[-第]?[0-9]{1,6}号?")


def unplaced_heading(
    grid: Grid,
    label: HeadingLabel,
    table: SheetTable,
    vocabulary: Vocabulary,
    reporter: FindingFactory,
    taken: Collection[str],
) -> CellFinding:
    """Return a question if the heading may be that of a missing column, else a note that it is left out."""
    heading = reporter.heading(label.text, vocabulary.schema)
    row = table.heading.row + table.heading.depth - 1
    if _may_be_free(grid, label, table, vocabulary, taken):
        names = "、".join(column.name for column in vocabulary.schema.fields)
        facts = {"heading": heading, "typed": typed(heading), "columns": names}
        return reporter.remark("sheet-heading-unknown", row, label.column, **facts)
    return reporter.remark("sheet-heading-left", row, label.column, heading=heading)


def may_be_missing(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether an unknown heading may be that of a column which the table lacks."""
    taken = {column.field.name for column in draft.columns} | draft.supplied
    return _may_be_free(draft.grid, label, draft.table, draft.vocabulary, taken)


def _may_be_free(
    grid: Grid, label: HeadingLabel, table: SheetTable, vocabulary: Vocabulary, taken: Collection[str]
) -> bool:
    free = [c for c in vocabulary.schema.fields if c.name not in taken and not is_serial(c)]
    cells = [grid.rows[place][label.column] for place in table.rows]
    is_number = any(cell.number is not None or read_amount(cell.text) is not None for cell in cells)
    is_voucher = all(_VOUCHER.fullmatch(normalise_label(cell.text)) for cell in cells if not cell.is_blank)
    return any(
        _may_be(column, is_number=is_number, is_ledger=bool(vocabulary.sides))
        or (is_voucher and column.role == "voucher")
        for column in free
    )


def _may_be(column: Field, *, is_number: bool, is_ledger: bool) -> bool:
    """Return whether an unknown heading may stand for the missing ``column``."""
    if column.is_numeric:
        return is_number and (column.is_required or (is_ledger and column.role in _MONEY))
    return column.is_required and not column.constraints.get("enum") and not is_number
