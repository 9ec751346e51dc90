"""Reads the balance column of a ledger that lists income and expenses side by side.

Each figure there follows the two entries of its row, which may be weeks apart. The book never had such a
balance, so the figures only prove the entries, and give the opening and the closing.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.table_reading import TableReading


def read_row_balances(reading: TableReading) -> None:
    """Replace the entries' balances by a stated closing, if they follow the rows but not the dates."""
    if len(reading.plan.blocks) != 2 or not ledger_sides(reading.schema):
        return
    entries = [record for record in reading.records if not record.is_opening]
    stated = [record for record in entries if record.balance is not None]
    blocks_with_balance = {record.block for record in stated}
    books = {record.book for record in entries}
    if len(blocks_with_balance) != 1 or len(books) != 1:
        return
    day = reading.schema.name_of("date") or ""
    by_row = sorted(entries, key=lambda record: (record.row, record.block == stated[0].block))
    by_day = sorted(entries, key=lambda record: record.cells.get(day, ""))
    openings = _implied_openings(by_row)
    if len(openings) != 1 or _implied_openings(by_day) == openings or by_row[-1].balance is None:
        return

    last = by_row[-1]
    name = last.ledger_columns.balance
    column = reading.plan.blocks[last.block].column_of(name)
    assert column is not None
    closing = Claim(
        file=last.file,
        sheet=last.sheet,
        row=last.row,
        column=column.index,
        role=Role.CLOSING,
        amount=last.amount(name),
        label="",
        word=name,
    )
    rows = reading.rows
    rows.claims.append(closing)
    if rows.opening is None and len(entries) == len(rows.records):
        rows.opening = openings.pop()
    rows.records = [
        record if record.is_opening else replace(record, cells=record.cells | {name: ""}, has_balance=False)
        for record in rows.records
    ]


def _implied_openings(entries: Iterable[Record]) -> set[Decimal]:
    """Return the opening that each stated balance implies, if the entries are in this order."""
    openings = set()
    net_amount = Decimal(0)
    for record in entries:
        net_amount += record.net_amount
        if record.balance is not None:
            openings.add(record.balance - net_amount)
    return openings
