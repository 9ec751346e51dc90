"""Reads reconciled.csv, a village's public record of the months that agreed with the bank."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator._internal.formats.cells.date_parser import read_month, read_stored_day
from generator._internal.formats.csv_text import named_cells
from generator._internal.model.finding import Finding, Place

HEADER = ("期间", "主体", "对账日期", "校验值", "以后入账")


class Mark(NamedTuple):
    """An entity's ``month`` agreed with the bank on ``day``, when its rows had this ``digest``."""

    month: str
    entity: str
    day: date
    digest: str
    later: str


def read_marks(content: bytes) -> dict[tuple[str, str], Mark]:
    """Return the marks by month and entity; what cannot be read marks nothing."""
    rows = named_cells(content, HEADER) if content else None
    marks = (_mark(cells) for _line, cells in rows or ())
    return {(mark.month, mark.entity): mark for mark in marks if isinstance(mark, Mark)}


def mark_findings(content: bytes, file: str) -> Iterator[Finding]:
    """Yield a reminder for each line that cannot be read, or one for the whole file."""
    rows = named_cells(content, HEADER)
    if rows is None:
        yield Finding.of("mark-unreadable", Place(file))
    for line, cells in rows or ():
        if isinstance(column := _mark(cells), str):
            yield Finding.of("mark-unreadable", Place(file, line, column))


def _mark(cells: list[str]) -> Mark | str:
    """Return a line's mark, or the column that cannot be read."""
    period, entity, written, digest, later = cells
    try:
        day = read_stored_day(written)
    except ValueError:
        day = None
    month = read_month(period)
    if month and entity and day and digest:
        return Mark(month, entity, day, digest, later)
    return HEADER[[bool(cell) for cell in (month, entity, day, digest)].index(False)]
