"""Completes short dates (10.9, 10/12, 20日) where the table's period allows only one meaning.

A *lost zero* is a trailing zero that a spreadsheet dropped: 10.20 (20 October) is shown as 10.2.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.formats.cells.date_orders import date_readings, day_in_order
from generator.read.formats.cells.date_parser import MONTHS, STOPS, UNORDERED_DAY, plain_day, read_day
from generator.read.formats.cells.grid import Cell, Grid, Kind, day_cell
from generator.read.formats.cells.header_names import DAY_FIRST, MONTH_FIRST
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, balance_role, proposed_role
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.header_rows import MappedColumn, TableBlock
from generator.read.grids.schema_roles import is_ledger
from generator.read.grids.table_reading import TableReading

_MONTH_AND_DAY = lazy_regex(r"([0-9]{1,2})([./-])([0-9]{1,2})[日号]?")
# Matches a date with a two-digit year (26.10.9), or with the year last as in English locales (10/9/2026).
_SHORT_YEAR = lazy_regex(r"([0-9]{1,2})([./-])([0-9]{1,2})\2([0-9]{4}|[0-9]{2}|[0-9])")
# The positions of the year, the month and the day among a date's three numbers.
_NAMED_ORDERS = {DAY_FIRST: (2, 1, 0), MONTH_FIRST: (2, 0, 1)}
_TRAILING_ZERO_DAY = lazy_regex(r"[0-9]{1,2}\.[1-3]0")
_LEADING_ZERO_DAY = lazy_regex(r"[0-9]{1,2}\.0[1-9]")
_DAY = lazy_regex(r"([0-9]{1,2})[日号]?")


def complete_dates(reading: TableReading) -> Iterator[CellFinding]:
    """Complete the short dates that have only one meaning within the table's period.

    Warn if a lost trailing zero was assumed, as when 9.3 is read as 30 September. A committed file is read
    so only if the other dates confirm the zero. The dates are written to ``reading.filled``.
    """
    reading.filled = reading.filled.with_cells(dict(_days_in_one_order(reading)))
    if (span := reading.span) is None:
        yield from _ask_about_order(reading)
        return
    days = list(whole_days(reading.filled, reading.table.rows, reading.plan.blocks, span))
    if reading.answers.is_record:
        confirmed = set(_confirmed_zeros(reading, days))
        certain_days = []
        for row, column, day, text in days:
            is_certain = not text or (row, column.index) in confirmed
            if is_certain and span[0] <= day <= span[1]:
                certain_days.append((row, column, day, ""))
        days = certain_days
    day_cells = {(row, column.index): day_cell(day) for row, column, day, _text in days}
    reading.filled = reading.filled.with_cells(day_cells)
    for row, column, day, text in days:
        if text:
            facts = {"value": text, "month": day.month, "day": day.day, "other": str(day.day // 10)}
            yield reading.reporter.finding(
                "sheet-day-guessed", row, column.index, under=column.field.name, **facts
            )


def _ask_about_order(reading: TableReading) -> Iterator[CellFinding]:
    """Ask for the order of day and month if that would make a ledger's remaining dates readable."""
    if reading.answers.confirmed.dates or not is_ledger(reading.schema):
        return
    columns = (column for column in reading.plan.columns if column.field.role == "date")
    texts = (reading.filled.rows[row][column.index].text for column in columns for row in reading.table.rows)
    if any(possible_orders(texts, None)):
        yield reading.reporter.finding("notation-unconfirmed", reading.table.heading.row)


def _confirmed_zeros(
    reading: TableReading, days: Sequence[tuple[int, MappedColumn, date, str]]
) -> Iterator[tuple[int, int]]:
    """Yield the row and column of each date whose lost zero is confirmed by the other dates.

    The column must be in order, and an entry with a certain date must follow, because a forgotten entry of
    the 2nd is often added at the end. A column that writes the 5th as 10.05 needs no such entry.
    """
    rows = reading.filled.rows
    for index in {column.index for _row, column, _day, text in days if text}:
        dates = {row: day for row in reading.table.rows if (day := rows[row][index].day)}
        dates |= {row: day for row, column, day, _text in days if column.index == index}
        if [dates[row] for row in sorted(dates)] != sorted(dates.values()):
            continue
        assumed = {row for row, column, _day, text in days if text and column.index == index}
        entries = (row for row in dates.keys() - assumed if not _is_summary(rows[row]))
        last_entry = max(entries, default=0)
        is_padded = any(_LEADING_ZERO_DAY.fullmatch(rows[row][index].text) for row in dates)
        yield from ((row, index) for row in assumed if is_padded or row < last_entry)


def _days_in_one_order(reading: TableReading) -> Iterator[tuple[tuple[int, int], Cell]]:
    """Yield the dates of each column in which only one order of year, month and day fits all cells."""
    grid = reading.filled
    for column in reading.plan.columns:
        if column.field.type != "date":
            continue
        matches = {}
        for row in reading.table.rows:
            cell = grid.rows[row][column.index]
            if cell.kind is Kind.TEXT and (match := UNORDERED_DAY.fullmatch(cell.text.strip())):
                matches[row] = match
        if not matches:
            continue
        # Only the row's main date must be within the table's period, so only that date may omit its year.
        span = reading.span if column.field.role == "date" else None
        if stated := reading.answers.confirmed.dates:
            for row, match in matches.items():
                with suppress(ValueError):
                    yield (row, column.index), day_cell(_day_as_stated(match, stated, span))
            continue
        fitting = date_readings(list(matches.values()), span)
        if len(fitting) == 1:
            yield from (
                ((row, column.index), day_cell(day)) for row, day in zip(matches, *fitting, strict=True)
            )


def possible_orders(texts: Iterable[str], span: tuple[date, date] | None) -> list[str]:
    """Return the orders of day and month that fit a column, or just "" if no order needs to be saved."""
    matches = [match for text in texts if (match := UNORDERED_DAY.fullmatch(text))]
    if all(int(match[1]) == int(match[2]) for match in matches):
        return [""]
    orders = []
    for name in _NAMED_ORDERS:
        with suppress(ValueError):
            days = [_day_as_stated(match, name, span) for match in matches]
            if span is None or all(span[0] <= day <= span[1] for day in days):
                orders.append(name)
    if not orders or (span is None and _may_begin_with_year(matches)):
        return [""]
    return orders


def _may_begin_with_year(dates: Sequence[re.Match[str]]) -> bool:
    """Return whether dates such as 26.10.09 may be year-first, which only the table's period can show."""
    first_numbers = {match[1] for match in dates}
    last_number = dates[0][3] or ""
    if len(first_numbers) != 1 or len(last_number) != len("26"):
        return False
    return all(int(match[2]) <= len(MONTHS) for match in dates)


def _day_as_stated(match: re.Match[str], name: str, span: tuple[date, date] | None) -> date:
    order = _NAMED_ORDERS[name]
    year, month, day = (match[index + 1] or "" for index in order)
    if len(year) == len("26"):
        return date(2000 + int(year), int(month), int(day))
    return day_in_order(match, order, span)


def whole_days(
    grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock], span: tuple[date, date]
) -> Iterator[tuple[int, MappedColumn, date, str]]:
    """Yield the row, column and full date of each short date, and its text if a lost zero was assumed."""
    for column in (column for block in blocks for column in block.columns if column.field.role == "date"):
        index = column.index
        cells = [grid.rows[row][index] for row in rows]
        options = _candidates_by_row(cells, span)
        for row, day, option in zip(rows, _choose_days([*map(list, options)], span), options, strict=True):
            if day is not None and grid.rows[row][index].day is None:
                yield row, column, day, option[day]
            elif day is None and span[0] in option and len(blocks) == 1 and _is_opening(grid.rows[row]):
                yield row, column, span[0], ""


def _candidates_by_row(cells: Sequence[Cell], span: tuple[date, date]) -> list[Mapping[date, str]]:
    """Return the ``_candidate_days`` of each cell of a column."""
    texts = {cell.text: cell for cell in cells if cell.kind is Kind.TEXT}
    has_zeros = any(map(_TRAILING_ZERO_DAY.fullmatch, texts))

    def candidates(cell: Cell) -> Mapping[date, str]:
        return dict(_candidate_days(cell, span, has_zeros=has_zeros))

    by_text = {text: candidates(cell) for text, cell in texts.items()}
    return [by_text[cell.text] if cell.kind is Kind.TEXT else candidates(cell) for cell in cells]


def _is_summary(cells: Sequence[Cell]) -> bool:
    return any(proposed_role(cell.text) for cell in cells)


def _is_opening(cells: Sequence[Cell]) -> bool:
    return any(balance_role(normalise_label(cell.text)) is Role.OPENING for cell in cells)


def _candidate_days(cell: Cell, span: tuple[date, date], *, has_zeros: bool) -> Iterator[tuple[date, str]]:
    """Yield the dates within ``span`` that a cell may mean, with its text if a lost zero is assumed.

    ``has_zeros`` means that the column contains a text such as 10.20, so its texts keep trailing zeros.
    """
    whole = cell.day
    if whole is None and cell.kind is Kind.TEXT:
        whole = plain_day(cell.text)
    if whole:
        yield whole, ""
        return
    text = normalise_label(cell.text).rstrip(STOPS)
    if cell.kind not in (Kind.TEXT, Kind.NUMBER) or not text:
        return
    parts = _MONTH_AND_DAY.fullmatch(text)
    candidates: list[tuple[int, int, int]] = []
    with_zero: list[tuple[int, int, int]] = []
    year = span[0].year
    years = range(span[0].year, span[1].year + 1)
    if with_year := _SHORT_YEAR.fullmatch(text):
        first, second, third = (int(with_year[group]) for group in (1, 3, 4))
        candidates = [
            (first + 2000, second, third),
            (third % 2000 + 2000, first, second),
            (third % 2000 + 2000, second, first),
        ]
    elif parts is not None:
        candidates = [(year, int(parts[1]), int(parts[3])) for year in years]
        if parts[2] == "." and parts[3] in ("1", "2", "3") and not (has_zeros and cell.kind is Kind.TEXT):
            # A spreadsheet that took 10.20 for a number shows 10.2.
            with_zero = [(year, int(parts[1]), 10 * int(parts[3])) for year in years]
    elif (day_only := _DAY.fullmatch(text)) and Period.holding(span[0], "month").end == span[1]:
        candidates = [(year, span[0].month, int(day_only[1]))]
    elif cell.kind is Kind.TEXT:
        try:
            days = dict.fromkeys(read_day(cell.text, year) for year in years)
        except ValueError:
            return
        yield from ((day, "") for day in days if len(days) == 1 or span[0] <= day <= span[1])
    for numbers in dict.fromkeys(candidates + with_zero):
        try:
            day = date(*numbers)
        except ValueError:
            continue
        if span[0] <= day <= span[1]:
            yield day, text if numbers in with_zero else ""


def _choose_days(options: Sequence[Sequence[date]], span: tuple[date, date]) -> list[date | None]:
    """Choose each row's date from its candidates, using the rows' date order. None means undecided."""
    certain = [candidates[0] for candidates in options if len(candidates) == 1]
    if len(certain) == len(options):
        return [*certain]
    if certain != sorted(certain):
        return [candidates[0] if len(candidates) == 1 else None for candidates in options]
    remaining = [list(candidates) for candidates in options]
    low, high = span
    for days in remaining:
        if len(days) > 1:
            days[:] = [day for day in days if day >= low] or days
        low = max(low, min(days, default=low))
    for days in reversed(remaining):
        if len(days) > 1:
            days[:] = [day for day in days if day <= high] or days
        high = min(high, max(days, default=high))
    return [days[0] if len(days) == 1 else None for days in remaining]
