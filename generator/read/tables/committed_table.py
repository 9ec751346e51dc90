"""Reads a committed CSV file in whatever layout it was saved.

This uses the same table reader as the importer. Nobody is there to answer the reader's questions, so they are
reported as errors.

A *reading* (``TableReading``) is the result for one table of the file, or for one of its accounts. The
``grids`` package defines *claim*, *block* and *book*.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Collection, Sequence
from dataclasses import replace
from decimal import Decimal
from heapq import merge
from itertools import takewhile

from generator.core.values.conflict_markers import MARKERS
from generator.core.values.finding import Finding, Place
from generator.core.values.item import Field, TableSchema
from generator.core.values.list_people import names_recipients
from generator.core.values.period import Period
from generator.core.values.size_limits import LIMITS, ReadLimits
from generator.core.values.table import TableTitles
from generator.core.values.village import Village
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.grid import Grid, parse_cell_name
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.quoting import is_long_number
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.text_file import TextProblem, swallowing_lines
from generator.read.grids.accounts.account_numbers import book_numbers
from generator.read.grids.accounts.split_accounts import finish_account
from generator.read.grids.answers import Answers, TableTime
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.mapped_headings import mapping_for, top_lines
from generator.read.grids.columns.named_columns import NamedColumns
from generator.read.grids.columns.sheet_units import unit_in_headings
from generator.read.grids.heading.header_rows import BY_CAPTION, BY_SIGN
from generator.read.grids.heading.split_tables import SheetTable, has_own_heading
from generator.read.grids.layouts.ledger_order import lists_sides_apart, put_in_order
from generator.read.grids.read_table import read_table
from generator.read.grids.row_data.book_balances import by_account, fill_balances
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import is_ledger, ledger_sides, reports_accounts
from generator.read.grids.sums.ledger_claims import LedgerClaims
from generator.read.grids.table_reading import TableReading
from generator.read.grids.titles.owner_titles import owner_titles
from generator.read.grids.titles.sheet_book import SheetBook
from generator.read.grids.titles.table_texts import table_texts
from generator.read.grids.titles.title_conflicts import labelled_period_findings, period_findings, title_texts
from generator.read.grids.titles.worded_periods import worded_period_findings
from generator.read.grids.village_columns import village_columns
from generator.read.tables.committed_findings import are_accounts, file_findings, heading_findings
from generator.read.tables.committed_grid import (
    account_sheets,
    committed_tables,
    lines_with_inner_markers,
    unmerged_rows,
)
from generator.read.tables.idle_opening import idle_opening
from generator.read.tables.row_doubts import MISTAKES
from generator.read.tables.saved_table import (
    SavedTable,
    canonical_table,
    period_of,
    respell_periods,
    with_row_numbers,
)
from generator.read.tables.table_reader import TableReader


def read_committed(
    text: str,
    file: str,
    reader: TableReader,
    village: Village | None = None,
    entries: Collection[int] = (),
    limits: ReadLimits = LIMITS,
) -> SavedTable:
    """Return the table in ``text``, with the findings about its layout.

    The period is taken from the name ``file``. ``entries`` are the line numbers of rows that must be read as
    ordinary entries, even if they look like totals.
    """
    mapping = mapping_for(top_lines(text), reader.mappings, reader.vocabulary)
    vocabulary = Vocabulary(reader.schema, mapping.columns) if mapping.columns else reader.vocabulary
    try:
        grid, tables = committed_tables(text, vocabulary, limits)
        sheets = account_sheets(grid, tables, vocabulary)
    except TextProblem as problem:
        return SavedTable(findings=[Finding.of(problem.code, Place(file, problem.line), **problem.facts)])
    schema = reader.schema
    period = period_of(file)
    time = TableTime(period, None, period.start.year if period else None)
    given = {str(line): Role.ENTRY for line in entries}
    reporter = FindingFactory(file, "", is_long_number, reader.hides_values)
    has_markers = any(marker in text for marker in MARKERS)
    unmerged = unmerged_rows(grid) if has_markers else []
    book_titles, of_owner = _book_titles(tables, reader)
    readings = []
    for sheet in sheets:
        answers = Answers(
            village_name=village.name if village else "",
            confirmed=mapping,
            rows=RowAnswers(given, proved_entries=sheet.proved_entries),
            book_titles=book_titles,
            owner_titles=of_owner,
            has_earlier_units=reader.has_earlier_units,
            is_published=reader.allows_partial_matches,
            obeys_labels=reader.obeys_labels,
            layout_account=sheet.layout_account,
        )
        readable_rows = [row for row in sheet.table.rows if row not in unmerged]
        reading = read_table(
            grid=sheet.grid,
            table=replace(sheet.table, rows=readable_rows),
            vocabulary=vocabulary,
            time=time,
            answers=answers,
            reporter=reporter,
            adviser=NamedColumns(village),
            neighbours=[other for other in tables if other.heading.row != sheet.table.heading.row],
        )
        readings.append(reading)
    titles = _table_titles(grid, tables, readings)
    findings = [
        *period_findings(title_texts(grid, tables), file, period, must_reach_end=is_ledger(schema)),
        *(Finding.of("row-unmerged", Place(file, row + 1)) for row in unmerged),
    ]
    if heading_errors := heading_findings(readings):
        return SavedTable(findings=[*findings, *heading_errors], titles=titles)
    for reading, sheet in zip(readings, sheets, strict=True):
        finish_account(reading, sheet)
    records = _ledger_records(readings, period) if ledger_sides(schema) else readings[0].records
    if not records and _carries_balances(reader) and (opening := idle_opening(grid, readings[0], period)):
        readings[0].records.append(opening)
        records = [opening]
    states_closing = _check_claims(readings, records) if ledger_sides(schema) else None
    findings += file_findings(readings, records)
    _renumber_groups(readings[0])
    columns = _columns(readings, records)
    lines = [record.row + 1 for record in records]
    spelt = _as_written(text, grid, list(columns))
    saved = canonical_table(columns, lines, schema, period, spelt)
    unit = readings[0].unit.name or unit_in_headings(readings[0].plan)
    swallowed = swallowing_lines(text, grid.separator)
    findings += (Finding.of("row-swallowed", Place(file, line)) for line in swallowed)
    marked_lines = lines_with_inner_markers(grid) if has_markers else []
    markers = [Finding.of("row-unmerged", Place(file, line)) for line in marked_lines]
    cited = {finding.place.line for finding in findings}
    labelled = labelled_period_findings(title_texts(grid, tables), file, period)
    worded = worded_period_findings(titles.texts, file, period, must_reach_end=is_ledger(schema))
    by_line = {finding.place.line: finding for finding in (*worded, *labelled)}
    other_periods = [finding for line, finding in by_line.items() if line not in cited]
    states_opening = any(account_reading.rows.opening is not None for account_reading in readings)
    places = village_columns(readings[0], records, village) if village else ()
    saved = replace(
        saved,
        mistakes=[finding for finding in findings if finding.code in MISTAKES] + markers + other_periods,
        unconfirmed_unit="" if states_closing else unit,
        has_scale_word=any(reading.unit.has_scale_word for reading in readings),
        other_currency=max(reading.other_currency for reading in readings),
        signed_amount=readings[0].signed_amount,
        titles=titles,
        lookalikes=frozenset(row for row, record in enumerate(records) if record.is_lookalike),
        summed_rows=frozenset(row for row, record in enumerate(records) if record.is_summed),
        inferred=frozenset(readings[0].plan.inferred),
        undated_openings=_undated_openings(readings[0], records),
        book_numbers=book_numbers(records, schema, has_opening=states_opening),
        names_recipients=names_recipients(schema, readings[0].plan.headings),
        village_columns={label.text: cells for label, cells in places},
        written_accounts={row: record.account for row, record in enumerate(records) if record.account},
    )
    findings = [finding for finding in findings if finding.code not in MISTAKES]
    claims = [claim for reading in readings for claim in reading.rows.claims]
    has_figures = records or states_opening or any(claim.amount for claim in claims)
    is_idle = _carries_balances(reader) and not has_figures
    return replace(
        saved,
        findings=findings,
        states_opening=states_opening,
        states_closing=states_closing,
        has_closing_row=any(claim.role in (Role.CLOSING, Role.BALANCE) for claim in claims),
        is_idle=is_idle,
        depends_on_village=_depends_on_village(tables, readings, saved),
        readings=readings,
        records=records,
    )


def _depends_on_village(
    tables: Sequence[SheetTable], readings: Sequence[TableReading], saved: SavedTable
) -> bool:
    """Return whether a title, a label, a list's groups or a column may have been read by a village's name."""
    if any(table.titles for table in tables) or saved.village_columns or readings[0].schema.name_of("person"):
        return True
    return any(reading.plan.labelled or reading.plan.findings for reading in readings)


def _renumber_groups(reading: TableReading) -> None:
    """Clear the row numbers of a list that numbers each group from 1, so that new ones are assigned."""
    counter = reading.schema.rows.counter
    if not counter or all(len(block.groups) < 2 for block in reading.plan.blocks):
        return
    numbers = [record.cells[counter] for record in reading.records]
    if len(set(numbers)) < len(numbers):
        for record in reading.records:
            record.cells[counter] = ""


def _undated_openings(reading: TableReading, records: Sequence[Record]) -> int:
    """Return the number of opening rows at the top of a ledger that have no date in the file."""
    column = reading.plan.blocks[0].column_of(reading.schema.name_of("date") or "")
    if column is None or column.index >= reading.grid.width:
        return 0
    openings = takewhile(lambda record: record.is_opening, records)
    return sum(reading.grid.rows[record.row][column.index].is_blank for record in openings)


def _book_titles(tables: Sequence[SheetTable], reader: TableReader) -> tuple[list[str], list[str]]:
    """Return the titles that may name a ledger's account, and those that may name its owner."""
    if not is_ledger(reader.schema) or not reader.reads_titled_books:
        return [], []
    titles = [title for table in tables for title in table.titles]
    of_owner = titles if reader.reads_owner_in_any_title else owner_titles(titles)
    if len(tables) == 1:
        return titles, of_owner
    # A table of income and one of expenses share one book.
    return [" ".join(titles)], [" ".join(of_owner)]


def _table_titles(grid: Grid, tables: Sequence[SheetTable], readings: Sequence[TableReading]) -> TableTitles:
    """Return what the titles and notes of a file say."""
    entries = {record.row for reading in readings for record in reading.records}
    has_other_subjects = is_ledger(readings[0].schema) and any(
        owner_titles(table.titles) != list(table.titles) for table in tables
    )
    book = readings[0].book if reports_accounts(readings[0].schema) else SheetBook()
    names = dict(book.by_titles)
    if book.likely_owner:
        names[readings[0].schema.name_of("entity") or ""] = book.likely_owner
    return TableTitles(
        texts=tuple(text for table in tables for text in table_texts(grid, table, entries)),
        book=names,
        likely_owner=book.likely_owner,
        has_other_subjects=has_other_subjects,
        has_labels=any(reading.plan.labelled for reading in readings),
    )


def _carries_balances(reader: TableReader) -> bool:
    """Return whether the table is a public ledger whose balances can be derived from the previous period."""
    schema = reader.schema
    return is_ledger(schema) and not reader.hides_values and any(field.is_derived for field in schema.fields)


def _ledger_records(readings: Sequence[TableReading], period: Period | None) -> list[Record]:
    """Return a ledger's records, oldest first."""
    schema = readings[0].schema
    for reading in readings:
        is_in_order = has_own_heading(reading.grid, reading.table, schema)
        put_in_order(reading.rows, reading.plan, schema, reading.reporter, moves_rows=not is_in_order)
    records = [record for reading in readings for record in reading.records]
    blocks = [block for reading in readings for block in reading.plan.blocks]
    if len(blocks) > 1 or blocks[0].sides == BY_CAPTION:
        # Each list covers the whole month. Merge the lists by date, and clear the row numbers so that new
        # ones are assigned.
        day = schema.name_of("date") or ""
        if are_accounts(readings):
            # The rows of one account must keep their order, on which its running balance depends.
            lists = (reading.records for reading in readings)
            records = list(merge(*lists, key=lambda row: (not row.is_opening, row.cells.get(day), row.row)))
        else:
            records.sort(key=lambda record: (not record.is_opening, record.cells.get(day)))
        if schema.rows.counter:
            for record in records:
                record.cells[schema.rows.counter] = ""
    elif blocks[0].sides not in (None, BY_SIGN):
        _merge_sides(records, schema, period)
    return records


def _merge_sides(records: list[Record], schema: TableSchema, period: Period | None) -> None:
    """Sort a ledger by date if its column of sides makes two lists of it, as the two keys of YAML do.

    The entries are numbered first, so that each keeps the number under which it may have been published.
    """
    day = schema.name_of("date") or ""
    entries = [record for record in records if not record.is_opening]
    may_move = all(entry.cells.get(day) and not entry.has_balance for entry in entries)
    if not may_move or not lists_sides_apart(entries, schema):
        return
    if counter := schema.rows.counter:
        written_numbers = [record.cells[counter] for record in records]
        numbers = with_row_numbers(written_numbers, schema.field_named(counter), period)
        for record, number in zip(records, numbers, strict=True):
            record.cells[counter] = number
    records.sort(key=lambda record: (not record.is_opening, record.cells[day]))


def _check_claims(readings: Sequence[TableReading], records: Sequence[Record]) -> bool | None:
    """Check the totals and balances that a ledger states, and add the findings to the first reading.

    Return whether the ledger states its closing balance, or None if it has no such figures to check.
    """
    claims = [claim for reading in readings for claim in reading.rows.claims]
    if not records or not claims:
        return None
    openings = (reading.rows.opening for reading in readings)
    opening = next((amount for amount in openings if amount is not None), None)
    reading = readings[0]
    schema = reading.schema
    balance = schema.ledger_columns.balance
    books = by_account(records).values()
    if len(books) == 1 and all(record.balance is None for record in records):
        _enter_balance(records, claims, opening, reading)
    stated = [record.cells[balance] for record in records]
    unknown = [rows for rows in books if not fill_balances(rows, schema, None)]
    for rows in unknown:
        fill_balances(rows, schema, Decimal(0))
    ledger = LedgerClaims(records, claims, schema, opening, {})
    for claim in claims:
        for finding in ledger.check(claim):
            if unknown and claim.role not in (None, Role.TOTAL):
                reading.rows.findings.append(reading.reporter.finding("row-unread", claim.row, under=balance))
            else:
                reading.rows.findings.append(finding)
    # The computed balances served only to check the claims. The records keep what the file states.
    for record, text in zip(records, stated, strict=True):
        record.cells[balance] = text
    return not unknown and ledger.states_closing


def _enter_balance(
    records: Sequence[Record], claims: Sequence[Claim], opening: Decimal | None, reading: TableReading
) -> None:
    """Fill in one entry's balance from the opening or closing balance that the file states.

    The checks can then compare that balance with the previous period.
    """
    schema = reading.schema
    balance = schema.ledger_columns.balance
    flows = [record.net_amount for record in records]
    if opening is not None:
        records[0].cells[balance] = _cell(opening + flows[0], schema.field_named(balance))
        return
    for claim in claims:
        if claim.role not in (Role.CLOSING, Role.BALANCE):
            continue
        # 本月结余 (this month's balance) can also mean income minus expenses for the month. That figure does
        # not reveal the opening balance.
        if claim.amount != sum(flows) or len(flows) == 1:
            record = next((record for record in records if record.row == claim.after), records[-1])
            if not reading.rows.is_backwards and record.row == max(other.row for other in records):
                # Below two lists, the balance is that after the latest entry of either.
                record = records[-1]
            record.cells[balance] = _cell(claim.amount, schema.field_named(balance))
            return


def _cell(amount: Decimal, field: Field) -> str:
    return written(amount, field) or f"{amount:f}"


def _columns(readings: Sequence[TableReading], records: Sequence[Record]) -> dict[str, list[str]]:
    """Return the cells by schema column. A cell that could not be parsed keeps its original text."""
    schema, grid = readings[0].schema, readings[0].grid
    mapped = {column.field.name: column.index for reading in readings for column in reading.plan.columns}
    for reading in readings:
        _restore_unread_cells(reading)
        _restore_merged_names(reading)
    names = (field.name for field in schema.columns_of(mapped))
    columns = {name: [record.cells[name] for record in records] for name in names}
    if "期间" in mapped:
        periods = [grid.rows[record.row][mapped["期间"]].text for record in records]
        respell_periods(columns, periods, schema)
    return columns


def _restore_unread_cells(reading: TableReading) -> None:
    """Give each cell that could not be parsed its original text, so that validation reports it."""
    unread = [finding for finding in reading.rows.findings if finding.is_unread]
    if not unread:
        return
    by_place = {(record.row, record.block): record for record in reading.records}
    for finding in unread:
        position = parse_cell_name(finding.cell)
        if position is None:
            continue
        row, column = position
        block_number = next(
            number for number, block in enumerate(reading.plan.blocks) if column <= block.last
        )
        if record := by_place.get((row, block_number)):
            name = finding.finding.place.column or ""
            record.cells[name] = reading.grid.rows[row][column].text.strip()


def _restore_merged_names(reading: TableReading) -> None:
    """Put back the names of two opened accounts that were read as one, such as those of two banks.

    Validation then reports the names, and not a wrong balance that the clerk might overwrite.
    """
    names = () if reading.schema.book_fields else reading.schema.rows.accounts or ()
    columns = [column for column in reading.plan.blocks[0].columns if column.field.name in names]
    books: dict[tuple[str, ...], dict[str, str]] = {}
    for record in (record for record in reading.records if record.is_opening):
        cells = reading.filled.rows[record.row]
        as_written = {column.field.name: cells[column.index].text.strip() for column in columns}
        book = tuple(record.cells[name] for name in names)
        if books.setdefault(book, as_written) != as_written:
            record.cells.update(as_written)


def _as_written(text: str, grid: Grid, names: list[str]) -> dict[str, Sequence[str]] | None:
    """Return the file's unmodified cells by column, or None unless the file is a bare table.

    A bare table uses commas, has the schema's header, and has no titles, notes or blank rows.
    """
    is_bare = grid.separator == "," and ', "' not in text and set(grid.widths) == {len(names)}
    if not is_bare or [cell.text for cell in grid.rows[0]] != names:
        return None
    _heading, *rows = csv.reader(io.StringIO(text, newline=""))
    if not all("".join(row).strip() for row in rows):
        return None
    return {name: [row[position] for row in rows] for position, name in enumerate(names)}
