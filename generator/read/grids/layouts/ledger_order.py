"""Puts a ledger's rows in order: the opening balance first, and a newest-first ledger reversed.

``reading`` holds the parsed rows of a table. An opening is the row with the balance brought forward.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import pairwise

from generator.core.language import _
from generator.core.values.item import TableSchema
from generator.core.values.period import Period
from generator.read.formats.cells.grid import Cell
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.header_rows import BY_CAPTION
from generator.read.grids.layouts.sheet_openings import put_sheet_openings_first
from generator.read.grids.row_data.book_balances import fill_balances
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.schema_roles import account_columns
from generator.read.grids.table_reading import TableReading

# How many days a date may precede that of the row above before it is reported. The lower limit applies if the
# row's month cell is empty.
_MAX_DAYS_BACK_NO_MONTH = 10
_MAX_DAYS_BACK = 200


def put_in_order(
    reading: TableRows,
    plan: ColumnPlan,
    schema: TableSchema,
    reporter: FindingFactory,
    *,
    moves_rows: bool = True,
) -> None:
    """Fill in missing dates, reverse a newest-first ledger, and move a sole opening balance to the top.

    ``reading`` is changed in place. Opening balances are moved only with ``moves_rows``. One that is among
    the entries is moved only in a ledger of one account, and not if it is between two months. Nothing is done
    if the schema has no date column.
    """
    day = schema.name_of("date")
    records = reading.records
    if day is None:
        return
    if not reading.keeps_empty_dates:
        _fill_days(reading, day, reporter)
    before = list(records)
    if reading.is_backwards:
        records.reverse()
        reading.findings.append(reporter.finding("sheet-newest-first"))
    is_split_by_side = len(plan.blocks) > 1 or plan.blocks[0].sides == BY_CAPTION
    if moves_rows:
        put_sheet_openings_first(records, schema, is_split_by_side=is_split_by_side)
    openings = [record for record in records if record.is_opening]
    names = account_columns(schema)
    accounts = {tuple(map(record.cells.get, names)) for record in records if not record.is_opening}
    if not (openings and _parts_months(openings[0], records, day)):
        reading.findings += _late_openings(reading, schema, reporter)
    if openings and len(accounts) == 1 and _parts_months(openings[0], records, day):
        _derive_earlier_balances(reading, openings[0], schema=schema, day=day)
    elif moves_rows and len(openings) == 1 and len(accounts) == 1:
        is_moved = records[0] is not openings[0]
        records.sort(key=lambda record: not record.is_opening)
        openings[0].cells.update(_missing_account_cells(openings[0], records[-1], schema))
        if is_moved:
            openings[0].cells[day] = ""
    _date_openings(records, day, schema)
    # If income and expense are listed separately, each list is numbered from 1, so row numbers may clash.
    is_moved = any(first is not other for first, other in zip(before, records, strict=True))
    if plan.serial is not None and (is_split_by_side or is_moved):
        _clear_unordered_numbers(records, plan.serial.name)


def lists_sides_apart(entries: Sequence[Record], schema: TableSchema) -> bool:
    """Return whether all income comes before all expenses, or all expenses before all income."""
    income = schema.name_of("income") or ""
    sides = [bool(entry.cells.get(income)) for entry in entries]
    return sum(first != other for first, other in pairwise(sides)) == 1


def _derive_earlier_balances(reading: TableRows, opening: Record, *, schema: TableSchema, day: str) -> None:
    """Work back from a balance brought forward in mid-table to the balances of the rows above it."""
    above = reading.records[: reading.records.index(opening) + 1]
    # An undated opening balance was given the period's first day, which is wrong for a later month.
    if above[-1].cells[day] <= above[0].cells[day]:
        above[-1].cells[day] = ""
    is_read = not any(finding.finding.is_error for finding in reading.findings)
    if is_read and reading.opening is None and fill_balances(above, schema, None):
        reading.opening = above[0].balance_before


def _clear_unordered_numbers(records: list[Record], serial: str) -> None:
    """Clear the row numbers in the column ``serial``, unless they are in ascending order."""
    numbers = [record.cells[serial] for record in records]
    if all(map(str.isdecimal, numbers)) and all(
        int(above) < int(below) for above, below in pairwise(numbers)
    ):
        return
    for record in records:
        record.cells[serial] = ""


def _parts_months(opening: Record, records: list[Record], day: str) -> bool:
    """Return whether a balance is brought forward between two months of one ledger."""
    if records[0] is opening:
        return False
    index = records.index(opening)
    above = {record.cells[day][:7] for record in records[:index]} - {""}
    below = {record.cells[day][:7] for record in records[index + 1 :]} - {""}
    return bool(above and below) and max(above) < min(below)


def days_turning_back(reading: TableReading) -> Iterator[CellFinding]:
    """Yield a finding at the first date that jumps so far back that a new month or year seems omitted."""
    schema, plan = reading.schema, reading.plan
    day = schema.name_of("date") or ""
    income = schema.name_of("income") or ""
    entries = [record for record in reading.records if record.cells.get(day) and not record.is_opening]
    if _runs_back_over_years([entry.cells[day] for entry in entries]):
        return
    side_changes = sum(
        bool(first.cells.get(income)) != bool(other.cells.get(income)) for first, other in pairwise(entries)
    )
    for first, other in pairwise(entries):
        if (first.block, first.book) != (other.block, other.book):
            continue
        before, after = (date.fromisoformat(record.cells[day]) for record in (first, other))
        is_run = other.has_balance or bool(first.cells.get(income)) == bool(other.cells.get(income))
        split = plan.blocks[other.block].split_date
        lacks_month = split is not None and reading.grid.rows[other.row][split.month].is_blank
        # If income and expense are listed separately, the dates may restart once, where the second list
        # begins.
        may_restart = not is_run and side_changes <= 1
        limit = _MAX_DAYS_BACK_NO_MONTH if lacks_month else _MAX_DAYS_BACK
        if may_restart or (before - after).days <= limit:
            continue
        column = plan.blocks[other.block].column_of(day)
        index = column.index if column else None
        if split:
            index = split.day
        elif index is not None and _states_year(reading.grid.rows[other.row][index], after):
            yield reading.reporter.finding(
                "not-ascending",
                other.row,
                index,
                under=day,
                column=day,
                value=after,
                less=_("earlier"),
                previous=before,
                line=first.row + 1,
            )
            continue
        yield reading.reporter.finding(
            "sheet-days-turn-back", other.row, index, under=day, before=before, after=after
        )
        return


def _states_year(cell: Cell, day: date) -> bool:
    """Return whether a date's year was typed. A spreadsheet adds the current year to a date cell unasked."""
    return cell.day is None and str(day.year) in cell.text


def _runs_back_over_years(days: list[str]) -> bool:
    """Return whether ISO dates are of several years, and mostly newest first."""
    falls = sum(first > other for first, other in pairwise(days))
    rises = sum(first < other for first, other in pairwise(days))
    return falls > rises + 1 and days[0][:4] > days[-1][:4]


def _missing_account_cells(opening: Record, entry: Record, schema: TableSchema) -> dict[str, str]:
    return {name: entry.cells[name] for name in account_columns(schema) if not opening.cells[name]}


def _date_openings(records: list[Record], day: str, schema: TableSchema) -> None:
    """Date each undated opening balance to the first day of the period of the row that follows it."""
    following = ""
    for record in reversed(records):
        if record.is_opening and not record.cells[day] and following and schema.rows.period_kind:
            record.cells[day] = Period.holding(
                date.fromisoformat(following), schema.rows.period_kind
            ).start.isoformat()
            record.inferred.add(day)
        following = record.cells[day] or following


def _fill_days(reading: TableRows, day: str, reporter: FindingFactory) -> None:
    """Copy each date down to the following rows of its block that have none."""
    places = (cell_finding.finding.place for cell_finding in reading.findings)
    error_lines = {place.line for place in places if place.column == day}
    last: dict[int, str] = {}
    filled = 0
    for record in reading.records:
        if record.is_opening:
            # Do not copy an opening balance's date down: it is the period's first day, not a transaction's
            # date.
            last[record.block] = ""
        elif record.cells[day] or record.month:
            last[record.block] = record.cells[day]
        elif last.get(record.block) and record.row + 1 not in error_lines:
            record.cells[day] = last[record.block]
            filled += 1
    if filled:
        message_args = {"column": day, "count": filled}
        reading.findings.append(reporter.finding("sheet-group-continued", None, under=day, **message_args))


def _late_openings(rows: TableRows, schema: TableSchema, reporter: FindingFactory) -> Iterator[CellFinding]:
    """Yield an error for each opening balance that is dated after other entries of its book.

    The balance may or may not include those earlier entries. For example, a balance brought forward is dated
    15 March, but its book has an entry of 3 March.

    Any other balance of the book settles that by arithmetic, so the clerk is not asked then.
    """
    day = schema.name_of("date") or ""
    first_day = min(filter(None, (record.cells[day] for record in rows.records)), default="")
    for opening in (record for record in rows.records if record.is_opening and record.cells[day] > first_day):
        earlier = [record for record in rows.records if "" < record.cells[day] < opening.cells[day]]
        earlier = [record for record in earlier if _is_of_book(record, opening, schema)]
        if opening.cells[day].endswith("-01"):
            # An entry of the month before may be booked late, below the month's opening balance.
            earlier = [record for record in earlier if record.row < opening.row]
        if not earlier:
            continue
        others = [
            record
            for record in rows.records
            if record is not opening and _is_of_book(record, opening, schema)
        ]
        if not _has_other_balance(others, rows):
            first = min(record.cells[day] for record in earlier)
            yield reporter.finding("sheet-opening-late", opening.row, day=opening.cells[day], first=first)


def _is_of_book(record: Record, opening: Record, schema: TableSchema) -> bool:
    return all(opening.cells[name] in ("", record.cells[name]) for name in account_columns(schema))


def _has_other_balance(records: Sequence[Record], rows: TableRows) -> bool:
    if any(record.has_balance for record in records):
        return True
    return any(claim.role in (Role.CLOSING, Role.BALANCE) for claim in rows.claims)
