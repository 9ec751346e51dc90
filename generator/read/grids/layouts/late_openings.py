"""Asks about an opening balance that is dated after other entries of its book.

For example, a balance brought forward is dated 15 March, but its book has an entry of 3 March.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.item import TableSchema
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.schema_roles import account_columns


def late_openings(rows: TableRows, schema: TableSchema, reporter: FindingFactory) -> Iterator[CellFinding]:
    """Yield an error for each such balance, which may or may not include the earlier entries.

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
