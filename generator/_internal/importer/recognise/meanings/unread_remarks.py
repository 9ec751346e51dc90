"""Warns the clerk about notes (备注) that will be published but were not interpreted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.importer.cell_findings import CellFinding
from generator._internal.importer.recognise.meanings.household_rows import ListRows
from generator._internal.importer.recognise.meanings.payment_states import is_done
from generator._internal.importer.recognise.meanings.remark_meanings import REMARKS
from generator._internal.model.item import DisclosureItem


def unread_remarks(
    rows: ListRows, item: DisclosureItem, earlier: Sequence[Mapping[str, str]]
) -> Iterator[CellFinding]:
    """Yield one reminder for the new remarks of a list or register, if its rows have figures."""
    name = next((column.name for column in item.schema.fields if column.name in REMARKS), None)
    is_counted = any(column.unit in ("元", "亩") for column in item.schema.fields)
    if name is None or not is_counted or item.has_check(RunningBalance):
        return
    known = {"", *(row.get(name, "") for row in earlier)}
    remarked = [record for record in rows.records if record.row not in rows.answered]
    remarked = [
        record for record in remarked if (text := record.cells[name]) not in known and not is_done(text)
    ]
    if remarked:
        column = rows.plan.blocks[remarked[0].block].column_of(name)
        index = column.index if column is not None else None
        yield rows.reporter.finding("sheet-remarks-unread", remarked[0].row, index, count=len(remarked))
