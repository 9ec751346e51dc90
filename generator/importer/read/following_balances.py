"""Lets the running balances of a ledger's sheet follow the amounts that a clerk edits at the desk.

A book's last balance never follows. It is what proves the entries, so the clerk takes it from the passbook.

A balance *follows* an edit when it is recomputed: if an expense changes from 100 to 120, the later balances
fall by 20. The *desk* is the clerks' web application.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _
from generator.core.values.finding import Finding
from generator.importer.import_results import ImportedTable
from generator.importer.read.cell_edits import result_cell
from generator.importer.recognise.last_balances import Closings
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Cell, Grid, Workbook, cell_name
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.units import money_factor
from generator.read.formats.sheets.formula_values import Address
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.row_data.row_records import Record

# A record's sheet, row and block.
_RecordPlace = tuple[str, int, int]


@dataclass(slots=True)
class FollowingBalances:
    """A workbook's new ``cells``, and the sheet and cell of each last balance that is left behind."""

    cells: dict[Address, Cell] = field(default_factory=dict)
    left_behind: set[tuple[str, str]] = field(default_factory=set)


def has_edited_balances(drafts: Sequence[ParsedTable], workbook: Workbook) -> bool:
    """Return whether a cell was edited in a row of a ledger that states a balance beside an entry."""
    edited_rows = {(grid.name, row) for grid in workbook.grids for row, _column in grid.typed}
    for draft in _ledgers(drafts):
        has_balances = any(record.has_balance and not record.is_opening for record in draft.records)
        if has_balances and any((draft.sheet, record.row) in edited_rows for record in draft.records):
            return True
    return False


def following_balances(
    uploaded: Sequence[ParsedTable], edited: Sequence[ParsedTable], workbook: Workbook, closings: Closings
) -> FollowingBalances:
    """Return the balances that follow from the tables as ``uploaded`` to those of the ``edited`` workbook.

    A balance follows only if it agreed with its row before. Otherwise the edit may have fixed that row.
    """
    agreed = {
        _place(draft, record): record for draft in _ledgers(uploaded) for record in _agreeing(draft, closings)
    }
    grids = {grid.name: grid for grid in workbook.grids}
    result = FollowingBalances()
    for draft in _ledgers(edited):
        for records in by_account(draft.records).values():
            _follow_book(draft, records, agreed, grids[draft.sheet], result)
    return result


def ask_for_passbook(table: ImportedTable, left_behind: Container[tuple[str, str]]) -> None:
    """Give the finding at each last balance that is ``left_behind`` the advice to consult the passbook."""
    hint = _(
        "This is the closing balance, so it does not follow your change. Compare it with the passbook. "
        "If the passbook has the new balance, type that here; otherwise look for another mistake"
    )
    for index, located in enumerate(table.findings):
        finding = located.finding
        if finding.code == "running-balance" and (located.sheet, located.cell) in left_behind:
            advised = Finding.of(finding.code, finding.place, **{**finding.facts, "own_hint": hint})
            table.findings[index] = located._replace(finding=advised)


def _ledgers(drafts: Sequence[ParsedTable]) -> Iterator[ParsedTable]:
    return (draft for draft in drafts if draft.item.has_check(RunningBalance))


def _place(draft: ParsedTable, record: Record) -> _RecordPlace:
    return draft.sheet, record.row, record.block


def _agreeing(draft: ParsedTable, closings: Closings) -> Iterator[Record]:
    """Yield each entry whose stated balance is not contradicted by the figures before it."""
    last_closings = closings(draft.village, draft.item, draft.period)
    stated_openings = {claim.amount for claim in draft.claims if claim.role is Role.OPENING}
    for book, records in by_account(draft.records).items():
        openings = {*stated_openings, draft.opening, last_closings.get(book)} - {None}
        running = records[0].balance_before
        if openings and running not in openings:
            running = None
        for record in records:
            if running is not None:
                running += record.net_amount
            if record.has_balance:
                if record.balance == running and not record.is_opening:
                    yield record
                running = record.balance


def _follow_book(
    draft: ParsedTable,
    records: Sequence[Record],
    agreed: Mapping[_RecordPlace, Record],
    grid: Grid,
    result: FollowingBalances,
) -> None:
    """Add the balances of one book to ``result``."""
    last = next((record for record in reversed(records) if record.has_balance), None)
    first = agreed.get(_place(draft, records[0]), records[0])
    running = first.balance_before
    for record in records:
        if running is not None:
            running += record.net_amount
        if not record.has_balance or record.balance == running:
            continue
        column = draft.columns[record.block].get(draft.item.schema.ledger_columns.balance)
        former = agreed.get(_place(draft, record))
        is_untouched = former is not None and former.balance == record.balance
        cell = None
        if running is not None and column is not None and is_untouched:
            if record is last:
                result.left_behind.add((grid.name, cell_name(record.row, column)))
            elif (record.row, column) not in grid.typed:
                cell = _new_cell(grid.rows[record.row][column], draft, record, running)
        if cell is None or column is None:
            running = record.balance
        else:
            result.cells[grid.name, record.row, column] = cell


def _new_cell(saved: Cell, draft: ParsedTable, record: Record, balance: Decimal) -> Cell | None:
    """Return the cell ``saved`` with another balance; None unless it has a plain number."""
    number = saved.number
    if number is None and (amount := read_amount(saved.text)) and not amount.has_unit:
        number = amount.number
    factor = money_factor(draft.unit or draft.column_unit) or Decimal(1)
    if number is None or number * factor != record.balance:
        return None
    return result_cell(balance / factor, saved)
