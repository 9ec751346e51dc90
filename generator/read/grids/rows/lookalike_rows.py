"""Finds the ledger rows that differ only in a column that is not read, such as the donors of equal gifts."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace

from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.table_reading import TableReading


def note_lookalikes(reading: TableReading) -> None:
    """Set ``is_lookalike`` on each such record, so that it is not called a duplicate."""
    sides = ledger_sides(reading.schema)
    if sides is None:
        return
    names = [*sides, *filter(None, map(reading.schema.name_of, ("date", "lead", "entity", "account")))]
    records = reading.rows.records
    for number, block in enumerate(reading.plan.blocks):
        read = {column.index for column in block.columns}.union(block.serials)
        columns = range(block.first, min(block.last + 1, reading.grid.width))
        unread = [column for column in columns if column not in read]
        if not unread:
            continue
        seen = defaultdict[tuple[str, ...], set[tuple[str, ...]]](set)
        for index, record in enumerate(records):
            if record.block != number:
                continue
            earlier = seen[tuple(record.cells[name] for name in names)]
            texts = tuple(reading.grid.rows[record.row][column].text.strip() for column in unread)
            if earlier and any(texts) and texts not in earlier:
                records[index] = replace(record, is_lookalike=True)
            earlier.add(texts)
