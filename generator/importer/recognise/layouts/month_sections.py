"""Checks that each transaction's date matches the month section in which the sheet lists it.

A divider is a row with a total or a balance between transactions. A side is income or expense. A month is
written as "2026-03", so ``month[5:]`` is its number.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.importer.recognise.item_reading import ItemReading
from generator.importer.recognise.last_balances import series_columns
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.layouts.ledger_order import days_turning_back
from generator.read.grids.row_data.row_records import Divider, Record

_THIS_MONTH = lazy_regex("[本当]月|^月[计结]")
_SEVERAL_MONTHS = lazy_regex("[0-9一二三四五六七八九十]月?[-—~至到、]")
_MONTH_HEADING = re.compile("(?:期间|账期|月份|年月|月度|^月)$")
_ONLY_MONTH = lazy_regex(r"(?:[12][0-9]{3}[年./-]?第?)?(0?[1-9]|1[0-2])期?")


@dataclass(frozen=True, slots=True, eq=False)
class _DatedEntry:
    """An entry with the month of its date, its account, and the side that it is on."""

    record: Record
    month: str
    account: tuple[str, ...]
    is_income: bool


# An entry that the sheet puts in another month than its date does, and the row that says so.
_Misplaced = tuple[_DatedEntry, int]


def ask_about_months(reading: ItemReading) -> list[CellFinding]:
    """Return a question for each transaction whose date is in another month than the sheet lists it in."""
    item = reading.item
    if reading.period is not None or not item.has_check(RunningBalance):
        return []
    if turning_back := list(days_turning_back(reading)):
        return turning_back
    day = item.schema.name_of("date") or ""
    income = item.schema.name_of("income") or ""
    names = series_columns(item)
    doubtful: list[_Misplaced] = []
    for number in range(len(reading.plan.blocks)):
        entries = []
        for record in sorted(reading.records, key=lambda record: record.row):
            if record.block != number or not record.cells.get(day) or record.is_opening:
                continue
            account = (record.village, *(record.cells[name] for name in names))
            entries.append(
                _DatedEntry(record, record.cells[day][:7], account, bool(record.cells.get(income)))
            )
        block_dividers = [divider for divider in reading.rows.dividers if divider.block == number]
        contradicted = [*_against_columns(reading, entries), *_against_totals(entries, block_dividers)]
        doubtful += contradicted or _across_dividers(entries, block_dividers)
    questions: dict[_DatedEntry, CellFinding] = {}
    for entry, row in doubtful:
        if entry.record.row not in reading.answered and entry not in questions:
            source = (
                _("the month in this row")
                if row == entry.record.row
                else _("the total or balance in row {line}")
            )
            message_args = {"month": int(entry.month[5:]), "source": source.format(line=row + 1)}
            questions[entry] = reading.ask("sheet-month-differs", entry.record, day, **message_args)
    return list(questions.values())


def _month_in(text: str) -> int | None:
    """Return the one month that a label or a cell names."""
    if bare := _ONLY_MONTH.fullmatch(text):
        return int(bare[1])
    mentions = find_dates(text)
    months = {day.month for span in mentions.spans for day in span}
    months |= {int(part[1:]) for part in mentions.parts if part[0] == "-"}
    return months.pop() if len(months) == 1 else None


def _against_columns(reading: ItemReading, entries: Sequence[_DatedEntry]) -> Iterator[_Misplaced]:
    """Yield the entries whose own row names another month: 会计期间, or 月 without 日."""
    for entry in entries:
        split = reading.plan.blocks[entry.record.block].split_date
        texts = list(reading.texts(entry.record, _MONTH_HEADING).values())
        if split:
            texts.append(normalise_label(reading.grid.rows[entry.record.row][split.month].text))
        if any(text and _month_in(text) not in (None, int(entry.month[5:])) for text in texts):
            yield entry, entry.record.row


def _against_totals(entries: Sequence[_DatedEntry], dividers: Sequence[Divider]) -> Iterator[_Misplaced]:
    """Yield the entries of other months that a month's total includes, and that month's that it omits."""
    by_row = {entry.record.row: entry for entry in entries}
    by_month: dict[str, list[_DatedEntry]] = defaultdict(list)
    for entry in entries:
        by_month[entry.month].append(entry)
    totals = [
        divider for divider in dividers if "月" in divider.label and not _SEVERAL_MONTHS.search(divider.label)
    ]
    for total in totals:
        counted = [by_row[row] for row in total.counted if row in by_row]
        named = _month_in(total.label)
        if not counted or not (named or _THIS_MONTH.search(total.label)):
            continue
        month = _main_month(counted)
        expected = named or int(month[5:])
        if mismatched := [entry for entry in counted if int(entry.month[5:]) != expected]:
            yield from ((entry, total.row) for entry in mismatched)
            continue
        kinds = {(entry.account, entry.is_income) for entry in counted}
        inside = set(counted)
        uncounted = (
            entry
            for entry in by_month[month]
            if entry not in inside and (entry.account, entry.is_income) in kinds
        )
        yield from ((entry, total.row) for entry in uncounted)


def _main_month(entries: Sequence[_DatedEntry]) -> str:
    """Return the month of most entries; of two, the later, since entries are booked late and never early."""
    counts = Counter(entry.month for entry in entries)
    return max(counts, key=lambda month: (counts[month], month))


def _across_dividers(entries: Sequence[_DatedEntry], dividers: Sequence[Divider]) -> list[_Misplaced]:
    """Return the entries whose month also occurs on the other side of a total or a balance.

    No label is needed for this: a section may hold whole months, or a part of one month, but not both.
    """
    rows = sorted(divider.row for divider in dividers)
    sections: dict[tuple[str, ...], dict[int, list[_DatedEntry]]] = defaultdict(lambda: defaultdict(list))
    for entry in entries:
        sections[entry.account][bisect_left(rows, entry.record.row)].append(entry)
    return [shared for section in sections.values() for shared in _shared_months(section, rows)]


def _shared_months(
    sections: Mapping[int, Sequence[_DatedEntry]], rows: Sequence[int]
) -> Iterator[_Misplaced]:
    sides = {number: {entry.is_income for entry in entries} for number, entries in sections.items()}
    # Income and expense that are listed apart each run through all months.
    is_split_by_side = all(len(month_sides) == 1 for month_sides in sides.values())
    sections_by_month: dict[tuple[str, bool], set[int]] = defaultdict(set)
    for number, entries in sections.items():
        for entry in entries:
            sections_by_month[entry.month, is_split_by_side and entry.is_income].add(number)
    for number, entries in sections.items():
        if len({entry.month for entry in entries}) > 1:
            for entry in entries:
                if others := sections_by_month[entry.month, is_split_by_side and entry.is_income] - {number}:
                    yield entry, rows[number - 1 if min(others) < number else number]
