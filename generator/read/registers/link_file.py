"""Reads and writes the private links.csv, which links published entries to contracts or meetings.

The links are kept outside the ledger, because editing a published ledger counts as a correction. The file is
append-only, and the last row about an entry wins.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.names import names_in
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.date_parser import read_stored_day
from generator.read.formats.csv_text import format_csv, headed_rows
from generator.read.formats.side_files import known_headings

# Row number, date, amount, linked contract, meeting's resolution, who entered the link, and when.
HEADER = ("序号", "日期", "金额", "关联", "决议", "填写人", "填写日")


class LinkedEntry(NamedTuple):
    """Identifies a ledger entry in links.csv. Correcting any of these values invalidates the link."""

    number: str
    day: date
    amount: Decimal


def read_links(content: bytes) -> dict[LinkedEntry, dict[str, str]]:
    """Return the "link" and "meeting" values that the file gives for each ledger entry."""
    return {entry: {"link": row[3], "meeting": row[4]} for _line, entry, row in _lines(content) if entry}


def link_findings(content: bytes, file: str) -> Iterator[Finding]:
    """Yield a warning for each line that cannot be read."""
    for line, entry, _row in _lines(content):
        if entry is None:
            yield Finding.of("links-unread", Place(file, line), columns=join_list(HEADER))


def with_line(
    content: bytes, entry: LinkedEntry, cells: dict[str, str], *, by: str, day: date, language: str = ""
) -> bytes | None:
    """Return the file with one link appended; None if the existing content has no valid header.

    A new file is headed in ``language``.
    """
    rows = _rows(content) if content.strip() else [names_in(language).columns(HEADER)]
    line = (*entry, cells.get("link", ""), cells.get("meeting", ""), by, day)
    return format_csv([*rows, line]).encode() if rows else None


def _is_heading(row: list[str]) -> bool:
    return tuple(known_headings(row[: len(HEADER)], HEADER)) == HEADER


def _rows(content: bytes) -> list[list[str]]:
    headed = headed_rows(content, _is_heading)
    if headed is None:
        return []
    return [[cell.strip() for cell in row] for row in headed[0]]


def _lines(content: bytes) -> Iterator[tuple[int, LinkedEntry | None, list[str]]]:
    rows = _rows(content) if content else []
    if content.strip() and not rows:
        yield 1, None, []
    for line, row in enumerate(rows, start=1):
        if any(row) and known_headings(row[:1], HEADER) != [HEADER[0]]:
            cells = row + [""] * len(HEADER)
            yield line, _entry(*cells[:3]), cells


def _entry(number: str, written: str, money: str) -> LinkedEntry | None:
    try:
        day = read_stored_day(written)
        amount = read_amount(money)
    except ValueError:
        return None
    return LinkedEntry(number.lstrip("0"), day, amount.number) if day and amount else None
