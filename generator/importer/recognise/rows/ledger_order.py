"""Puts a ledger's records in order: oldest first, each with its day, the opening before them."""

from __future__ import annotations

from datetime import date
from itertools import pairwise

from generator.importer.cell_findings import FindingFactory
from generator.importer.recognise.columns.header_rows import BY_CAPTION
from generator.importer.recognise.columns.map_columns import ColumnPlan
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.rows.row_records import Record, TableRows
from generator.model.item import DisclosureItem
from generator.model.period import Period


def put_in_order(
    reading: TableRows, plan: ColumnPlan, item: DisclosureItem, reporter: FindingFactory
) -> None:
    """Date every record, turn a ledger round that runs newest first, and put a lone opening on top."""
    day, records = item.schema.name_of("date"), reading.records
    if day is None:
        return
    _fill_days(reading, day, reporter)
    before = list(records)
    if reading.is_backwards:
        records.reverse()
        reading.remarks.append(reporter.remark("sheet-newest-first"))
    openings = [record for record in records if record.is_opening]
    accounts = {tuple(r.cells[name] for name in series_columns(item)) for r in records if not r.is_opening}
    if len(openings) == 1 and len(accounts) == 1:
        is_moved = records[0] is not openings[0]
        records.sort(key=lambda record: not record.is_opening)
        openings[0].cells.update(_lacking_account(openings[0], records[-1], item))
        if is_moved:
            openings[0].cells[day] = ""
    _date_openings(records, day, item)
    serial = plan.serial
    # Income and expense that are listed apart are each numbered from 1.
    is_apart = len(plan.blocks) > 1 or plan.blocks[0].sides == BY_CAPTION
    is_moved = any(one is not other for one, other in zip(before, records, strict=True))
    if serial is not None and (is_apart or is_moved):
        numbers = [record.cells[serial.name] for record in records]
        if not all(map(str.isdecimal, numbers)) or any(int(a) >= int(b) for a, b in pairwise(numbers)):
            for record in records:
                record.cells[serial.name] = ""


def _lacking_account(opening: Record, entry: Record, item: DisclosureItem) -> dict[str, str]:
    return {name: entry.cells[name] for name in series_columns(item) if not opening.cells[name]}


def _date_openings(records: list[Record], day: str, item: DisclosureItem) -> None:
    """Give an opening without a date the first day of the period of the entry that follows it."""
    following = ""
    for record in reversed(records):
        if record.is_opening and not record.cells[day] and following and item.period_kind:
            record.cells[day] = Period.holding(
                date.fromisoformat(following), item.period_kind
            ).start.isoformat()
        following = record.cells[day] or following


def _fill_days(reading: TableRows, day: str, reporter: FindingFactory) -> None:
    """Copy each date down to the following rows of its block that have none."""
    unread = {r.finding.place.line for r in reading.remarks if r.finding.place.column == day}
    last: dict[int, str] = {}
    filled = 0
    for record in reading.records:
        if record.is_opening:
            # The balance brought forward is dated the first day, which says nothing of the next entry.
            last[record.block] = ""
        elif record.cells[day]:
            last[record.block] = record.cells[day]
        elif last.get(record.block) and record.row + 1 not in unread:
            record.cells[day] = last[record.block]
            filled += 1
    if filled:
        facts = {"column": day, "count": filled}
        reading.remarks.append(reporter.remark("sheet-group-continued", None, under=day, **facts))
