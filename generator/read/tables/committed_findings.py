"""Turns the table reader's questions into findings about a committed CSV file.

During an import, the clerk can answer a question directly. For a committed file, the finding must explain how
to edit the file instead.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.core.language import join_list
from generator.core.values.finding import Finding, Place
from generator.read.formats.cells.damaged_text import CELL_LIMIT
from generator.read.formats.cells.grid import parse_cell_name
from generator.read.formats.cells.row_words import ANSWERS
from generator.read.formats.cells.units import amounts_in_words
from generator.read.formats.cells.year_end_names import listed_name
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.row_data.claim import wrong_counts
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import is_ledger, is_needed, ledger_sides
from generator.read.grids.table_reading import TableReading
from generator.read.tables.row_doubts import OF_A_COLUMN, filled_sides, row_doubt

_HEADING_CODES = ("header-duplicate", "header-unit", "key-unknown")
_WRONG_TOTALS = ("sheet-total", "sheet-total-balance")
_UNPLACED = ("sheet-row-unplaced", "sheet-table-above", "sheet-total-unread")


def heading_findings(readings: Sequence[TableReading]) -> list[Finding]:
    """Return the findings about headers that prevent the rows from being read, such as a missing column."""
    findings: list[Finding] = []
    for reading in readings[:1] if are_accounts(readings) else readings:
        schema = reading.schema
        place = Place(reading.reporter.file, reading.table.heading.row + 1)
        of_headings = [
            finding.finding
            for finding in reading.plan.findings
            if finding.finding.code.startswith(("header-", "key-"))
        ]
        missing = dict.fromkeys(
            field.name for field in reading.plan.added.values() if is_needed(field, schema)
        )
        if reading.plan.numbered and is_needed(reading.plan.numbered, schema):
            missing = {reading.plan.numbered.name: None, **missing}
        if reading.other_currency and missing and not is_ledger(schema):
            # Another heading would not help. A ledger may still be given the currency by a mapping.
            findings += (
                finding.finding
                for finding in reading.rows.findings
                if finding.finding.code == "currency-other"
            )
        elif any(finding.code in _HEADING_CODES for finding in of_headings):
            findings += of_headings
        elif lacking := [finding for finding in of_headings if finding.code == "header-missing"]:
            findings.append(lacking[0])
        elif missing:
            place = replace(place, column=next(iter(missing)))
            findings += [Finding.of("header-missing", place, column=join_list(missing)), *of_headings]
    if len(readings) > 1 and not findings and not (are_accounts(readings) or _are_two_sides(readings)):
        findings.append(
            Finding.of("row-unread", Place(readings[1].reporter.file, readings[1].table.heading.row + 1))
        )
    return findings


def are_accounts(readings: Sequence[TableReading]) -> bool:
    """Return whether the readings are the accounts of one table, which share its header."""
    return len(readings) > 1 and len({reading.table.heading.row for reading in readings}) == 1


def _are_two_sides(readings: Sequence[TableReading]) -> bool:
    """Return whether a file has exactly two tables, one for a ledger's income and one for its expenses."""
    sides = ledger_sides(readings[0].schema) or ()
    filled = [
        side
        for reading in readings
        for side in sides
        if any(record.cells[side] for record in reading.records)
    ]
    return len(readings) == len(sides) and len(filled) == len(set(filled))


def file_findings(readings: Sequence[TableReading], records: Sequence[Record]) -> list[Finding]:
    """Return the findings about a file's tables, except those that cell validation will report later."""
    by_key: dict[object, Finding] = {}
    asked = [
        (reading, cell_finding) for reading in readings for cell_finding in _questions(reading, len(records))
    ]
    # Report a wrong total only if everything was read: an unread row or column could explain the mismatch.
    is_whole = not any(
        cell_finding.is_unread or cell_finding.finding.code in ("row-cells", *_UNPLACED)
        for _reading, cell_finding in asked
    )
    shifted = {
        cell_finding.finding.place.line
        for _reading, cell_finding in asked
        if cell_finding.finding.code == "row-cells"
    }
    for reading, cell_finding in asked:
        code, place = cell_finding.finding.code, cell_finding.finding.place
        is_explained = code != "row-cells" and place.line in shifted
        if is_explained or (code in _WRONG_TOTALS and not is_whole):
            continue
        if finding := _worded(reading, cell_finding, records):
            key = place.column if code in OF_A_COLUMN else place.line
            by_key.setdefault((finding.code, key), finding)
    # A note that has a more specific finding does not need the general one too.
    reported = {kept.place.line for kept in by_key.values() if kept.code != "sheet-note"}
    return [kept for kept in by_key.values() if kept.code != "sheet-note" or kept.place.line not in reported]


def _questions(reading: TableReading, count: int) -> Iterator[CellFinding]:
    yield from reading.rows.findings
    if not is_ledger(reading.schema):
        yield from wrong_counts(reading.rows.claims, count)
    for skipped in reading.rows.skipped:
        if skipped.row is not None and not skipped.is_understood and skipped.role is None:
            texts = row_texts(reading.grid, skipped.row - 1)
            if len(texts) > 1 or any(amounts_in_words(text[:CELL_LIMIT]) for text in texts):
                yield reading.reporter.finding("line-unread", skipped.row - 1)


def _worded(reading: TableReading, asked: CellFinding, records: Sequence[Record]) -> Finding | None:
    finding = asked.finding
    place = asked.finding.place
    facts = asked.finding.facts
    if finding.code in _WRONG_TOTALS:
        if name := _name_without_money(reading, place):
            return Finding.of("row-no-money", place, name=name)
        stated = Decimal(str(facts["stated"]))
        computed = Decimal(str(facts["counted"]))
        gap = f"{abs(stated - computed):,f}"
        form = f",.{len(gap.partition('.')[2])}f"
        return Finding.of(
            "total-wrong", place, gap=gap, stated=format(stated, form), computed=format(computed, form)
        )
    if finding.code == "sheet-row-doubt" and (cell := parse_cell_name(asked.cell)):
        cells = _ledger_cells_at(reading, cell, records)
        return row_doubt(
            place,
            str(facts["what"]),
            ANSWERS[str(facts["answer"])],
            sides=filled_sides(cells, reading.schema) if cells else 0,
            has_category=bool(cells.get(reading.schema.name_of("category") or "")),
            is_mapped=bool(reading.answers.confirmed.headings),
            offer=facts.get("first_hint", ""),
        )
    if finding.code in _UNPLACED or (finding.code == "sheet-above-heading" and _has_amount(reading, place)):
        return Finding.of("row-unread", place)
    if finding.code in ("sheet-figure-unplaced", "line-unread"):
        states_unit = (place.line or 0) - 1 in reading.unit.rows
        return None if states_unit else Finding.of("line-unread", place)
    if finding.code == "counter-account-unused":
        # The column may hold the sub-accounts of another one, which was understood.
        category = reading.schema.name_of("category") or ""
        is_understood = any(record.account and record.cells[category] for record in records)
        return None if is_understood else finding
    if finding.code == "extra-unshown":
        return finding
    if finding.code == "sheet-note" and is_ledger(reading.schema) and not asked.is_routine:
        return finding
    if not finding.is_error or (asked.is_unread and finding.code not in OF_A_COLUMN):
        return None
    if place.line is None:
        place = replace(place, line=reading.table.heading.row + 1)
    return replace(finding, place=place, hint=finding.sheet_hint)


def _name_without_money(reading: TableReading, place: Place) -> str:
    """Return the name of a sum for the whole year at ``place``, unless the file begins with the year."""
    if reading.period is None or reading.period.start.month == 1 or place.line is None:
        return ""
    texts = row_texts(reading.grid, place.line - 1)
    names = (listed_name(text[:CELL_LIMIT], reading.schema.moves_no_money) for text in texts)
    return next(filter(None, names), "")


def _has_amount(reading: TableReading, place: Place) -> bool:
    """Return whether a row above the header has a number in an amount column, and so may be an entry."""
    cells = reading.grid.rows[(place.line or 1) - 1]
    columns = (column for column in reading.plan.columns if column.index < len(cells))
    return any(column.field.unit and figure_in(cells[column.index]) for column in columns)


def _ledger_cells_at(
    reading: TableReading, cell: tuple[int, int], records: Sequence[Record]
) -> Mapping[str, str]:
    """Return the cells of the row at ``cell``; none if the table is not a ledger."""
    row, column = cell
    block_number = next(
        (number for number, block in enumerate(reading.plan.blocks) if column <= block.last), 0
    )
    record = next((record for record in records if (record.row, record.block) == (row, block_number)), None)
    if record is None or not ledger_sides(reading.schema):
        return {}
    return record.cells
