"""Normalises ledgers that run newest first, write each date once, or use the bank's view of debit."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from itertools import pairwise

from generator.importer.cell_findings import FindingFactory
from generator.importer.recognise.columns.map_columns import ColumnPlan
from generator.importer.recognise.rows.row_records import Record, TableRows, opening_words
from generator.model.item import DisclosureItem

_DEBIT = re.compile("借方?|贷方?")


def put_in_order(
    reading: TableRows, plan: ColumnPlan, item: DisclosureItem, reporter: FindingFactory
) -> None:
    """Reverse a ledger's records, or swap income and expense, where its balances prove that necessary."""
    schema = item.schema
    names = [schema.name_of(role) for role in ("date", "income", "expense", "balance")]
    if None in names or len(plan.blocks) != 1:
        return
    day, income, expense, balance = (str(name) for name in names)
    records = reading.records
    if plan.numbered is not None and _breaks_balance(records, income, expense, balance):
        backwards = records[::-1]
        if (
            not _breaks_balance(backwards, income, expense, balance)
            and records[0].cells[day] >= records[-1].cells[day]
        ):
            records[:] = backwards
            reading.remarks.append(reporter.remark("sheet-newest-first"))
    _fill_days(reading, day, item, reporter)
    headings = [column.heading for column in plan.blocks[0].columns if column.field.name in (income, expense)]
    is_of_bank = len(headings) == 2 and all(map(_DEBIT.match, headings))
    if (
        is_of_bank
        and _breaks_balance(records, income, expense, balance)
        and not _breaks_balance(records, expense, income, balance)
    ):
        for record in records:
            record.cells[income], record.cells[expense] = record.cells[expense], record.cells[income]
        reading.remarks.append(reporter.remark("sheet-bank-sides"))


def _breaks_balance(records: Sequence[Record], income: str, expense: str, balance: str) -> bool:
    """Return whether a balance does not follow from the one before; False if any balance is missing."""
    if len(records) < 2 or any(not record.cells[balance] for record in records):
        return False
    amounts = [[Decimal(r.cells[name] or 0) for name in (income, expense, balance)] for r in records]
    return any(before[2] + now[0] - now[1] != now[2] for before, now in pairwise(amounts))


def _fill_days(reading: TableRows, day: str, item: DisclosureItem, reporter: FindingFactory) -> None:
    """Copy each date down to the following rows that have none."""
    kind, openings = item.schema.name_of("category") or "", opening_words(item)
    unread = {r.finding.place.line for r in reading.remarks if r.finding.place.column == day}
    last, filled = "", 0
    for record in reading.records:
        if record.cells[day]:
            # The balance brought forward is dated the first day, which says nothing of the next entry.
            last = "" if record.cells.get(kind) in openings else record.cells[day]
        elif last and record.row + 1 not in unread:
            record.cells[day] = last
            filled += 1
    if filled:
        facts = {"column": day, "count": filled}
        reading.remarks.append(reporter.remark("sheet-group-continued", None, under=day, **facts))
