"""Finds the opening balances that belong to a whole sheet, wherever the clerk wrote them.

A notice board often has its opening balance in the summary at the foot. If income and expenses are listed
apart, the row that is read after it is merely the first of the other list, and says nothing about its month.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.item import TableSchema
from generator.read.grids.row_data.row_records import Record


def put_sheet_openings_first(records: list[Record], schema: TableSchema, *, is_split_by_side: bool) -> None:
    """Move such openings to the top of ``records``, and date them before the earliest entry, in place."""
    day = schema.name_of("date") or ""
    openings = [record for record in records if record.is_opening]
    if not openings or _is_in_place(openings, records, day):
        return
    days = [record.cells[day] for record in records if not record.is_opening and record.cells[day]]
    if not days or schema.rows.period_kind != "month":
        return
    days += (record.month.start.isoformat() for record in records if record.month)
    first_day = f"{min(days)[:7]}-01"
    books = [opening.book for opening in openings]
    # A book with several openings has a section for each month, and a later date is the clerk's own.
    of_sheet = [
        opening
        for opening in openings
        if books.count(opening.book) == 1
        and opening.cells[day] <= first_day
        and _is_outside_lists(opening, records, is_split_by_side=is_split_by_side)
    ]
    for opening in of_sheet:
        # The reader has already dated the opening if the sheet is one period, such as a committed quarter.
        if not opening.cells[day].endswith("-01"):
            opening.cells[day] = first_day
            opening.inferred.add(day)
    moved = set(map(id, of_sheet))
    records.sort(key=lambda record: id(record) not in moved)


def _is_in_place(openings: Sequence[Record], records: Sequence[Record], day: str) -> bool:
    """Return whether the only opening is already at the top, and dated the first of a month."""
    return len(openings) == 1 and records[0] is openings[0] and openings[0].cells[day].endswith("-01")


def _is_outside_lists(opening: Record, records: Sequence[Record], *, is_split_by_side: bool) -> bool:
    """Return whether an opening is below its book's entries, or at an end of the income or expense list."""
    position = next(index for index, record in enumerate(records) if record is opening)
    above = [record for record in records[:position] if not record.is_opening]
    below = [record for record in records[position + 1 :] if not record.is_opening]
    if is_split_by_side:
        return _sides(above).isdisjoint(_sides(below))
    return not below and any(entry.book == opening.book for entry in above)


def _sides(entries: Sequence[Record]) -> set[bool]:
    return {bool(entry.income) for entry in entries if entry.income or entry.expense}
