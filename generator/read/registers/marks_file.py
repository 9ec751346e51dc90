"""Reads and writes reconciled.csv, a village's public list of the months that match the bank statement."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import NamedTuple

from generator.core.language.languages import ENGLISH
from generator.core.values.book_kinds import UNNAMED_OWNER
from generator.core.values.finding import Finding, Place
from generator.read.formats.cells.date_parser import read_month, read_stored_day
from generator.read.formats.side_files import language_of_file, named_cells, side_file

# The columns, in the order of the fields of ``Mark``.
HEADER = ("期间", "主体", "对账日期", "校验值", "以后入账", "靠说明的")


class Mark(NamedTuple):
    """States that an entity's ledger for ``month`` was reconciled with the bank on ``day``."""

    month: str
    entity: str
    day: date
    # The hash of the ledger's rows at that time.
    digest: str
    later: str
    # How many transactions were explained instead of matched. Older files lack that column.
    explained: int | None = None


def _rows(content: bytes) -> list[tuple[int, list[str]]] | None:
    rows = named_cells(content, HEADER) or named_cells(content, HEADER[:-1])
    if rows and language_of_file(content, HEADER[0], "") == ENGLISH:
        return [(line, [month, entity or UNNAMED_OWNER, *rest]) for line, (month, entity, *rest) in rows]
    return rows


def stored_owner(entity: str, language: str) -> str:
    """Return an owner's cell. An English file leaves an unnamed owner's empty, as a ledger does."""
    return "" if language == ENGLISH and entity == UNNAMED_OWNER else entity


def marks_content(marks: Iterable[Mark], stored: bytes, county_language: str) -> bytes:
    """Return the file of ``marks``, in the language of the ``stored`` one if there is one."""
    language = language_of_file(stored, HEADER[0], county_language)
    rows = (mark._replace(entity=stored_owner(mark.entity, language)) for mark in marks)
    return side_file(HEADER, rows, language)


def read_marks(content: bytes) -> dict[tuple[str, str], Mark]:
    """Return the reconciliation marks by month and entity, skipping unreadable rows."""
    rows = _rows(content) if content else None
    marks = (_mark(cells) for _line, cells in rows or ())
    return {(mark.month, mark.entity): mark for mark in marks if isinstance(mark, Mark)}


def mark_findings(content: bytes, file: str) -> Iterator[Finding]:
    """Yield a warning for each line that cannot be read, or one for the whole file."""
    rows = _rows(content)
    if rows is None:
        yield Finding.of("mark-unreadable", Place(file))
    for line, cells in rows or ():
        if isinstance(column := _mark(cells), str):
            yield Finding.of("mark-unreadable", Place(file, line, column))


def _mark(cells: list[str]) -> Mark | str:
    """Parse one row into a ``Mark``, or return the name of the column that cannot be read."""
    period, entity, written, digest, later, count = (*cells, "")[: len(HEADER)]
    try:
        day = read_stored_day(written)
    except ValueError:
        day = None
    month = read_month(period)
    if count and not (count.isdecimal() and len(count) < 9):
        return HEADER[-1]
    if month and entity and day and digest:
        return Mark(month, entity, day, digest, later, int(count) if count else None)
    return HEADER[[bool(cell) for cell in (month, entity, day, digest)].index(False)]
