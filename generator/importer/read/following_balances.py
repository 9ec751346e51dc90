"""Lets the running balances of a ledger's sheet follow the amounts that a clerk edits at the desk.

A book's closing balance never follows. It is what proves the entries, so the clerk takes it from the
passbook. If the sheet states it several times, she is asked only for the last.

A balance *follows* an edit when it is recomputed: if an expense changes from 100 to 120, the later balances
fall by 20. The *desk* is the clerks' web application.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from string import digits
from typing import cast

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _, join_texts
from generator.core.values.finding import Finding
from generator.importer.import_results import ImportedTable
from generator.importer.read.cell_edits import result_cell
from generator.importer.recognise.last_balances import Closings
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.workbooks.sheets.formula_values import Address
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Cell, Grid, Workbook
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.units import money_factor
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.row_records import Record

_WRONG_CLOSING = "sheet-total-balance"
# The names of the stated and the expected amount among the facts of each error about a balance.
_COMPARED_FACTS = {
    _WRONG_CLOSING: ("stated", "counted"),
    "running-balance": ("stated", "computed"),
    "continuity": ("opening", "closing"),
}
# A record's sheet, row and block.
_RecordPlace = tuple[str, int, int]


@dataclass(slots=True)
class FollowingBalances:
    """A workbook's new ``cells``, and the ``shifts`` by which the edits change its closing balances."""

    cells: dict[Address, Cell] = field(default_factory=dict)
    shifts: set[Decimal] = field(default_factory=set)


def has_edited_balances(drafts: Sequence[ParsedTable], workbook: Workbook) -> bool:
    """Return whether a cell was edited in a row of a ledger that states a balance after an entry."""
    edited_rows = {(grid.name, row) for grid in workbook.grids for row, _column in grid.typed}
    for draft in _ledgers(drafts):
        has_balances = any(record.has_balance and not record.is_opening for record in draft.records)
        is_edited = any((draft.sheet, record.row) in edited_rows for record in draft.records)
        if is_edited and (has_balances or draft.claims):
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
    former_drafts = {(draft.sheet, draft.village, draft.period): draft for draft in _ledgers(uploaded)}
    grids = {grid.name: grid for grid in workbook.grids}
    result = FollowingBalances()
    for draft in _ledgers(edited):
        former = former_drafts.get((draft.sheet, draft.village, draft.period), draft)
        result.shifts.add(_sum_of(draft.records) - _sum_of(former.records))
        former_books = by_account(former.records)
        for book, records in by_account(draft.records).items():
            result.shifts.add(_sum_of(records) - _sum_of(former_books.get(book, ())))
            result.cells |= _followed_cells(draft, records, agreed, former.claims, grids[draft.sheet])
    return result


def ask_for_passbook(table: ImportedTable, shifts: Collection[Decimal]) -> None:
    """Reword each error about a closing balance that is off by one of the ``shifts``, to ask for it."""
    hint = _(
        "This is the closing balance, so it does not follow your change. Compare it with the passbook. "
        "If the passbook has the new balance, type that here; otherwise look for another mistake"
    )
    for index, located in enumerate(table.findings):
        finding = located.finding
        if not shifts or finding.code not in _COMPARED_FACTS:
            continue
        stated, counted = (
            Decimal(str(finding.facts[name]).replace(",", "")) for name in _COMPARED_FACTS[finding.code]
        )
        shift = counted - stated
        if shift not in shifts:
            continue
        place = finding.place
        if finding.code != _WRONG_CLOSING:
            last = _closing_behind(located, table.draft)
            if last is None or last.balance is None:
                continue
            stated = last.balance
            place = replace(place, line=last.row + 1)
        word = join_texts("", (cast("str", finding.facts.get("series", "")), _("The sheet")))
        facts = {"word": word, "column": place.column, "stated": stated, "counted": stated + shift}
        request = Finding.of(_WRONG_CLOSING, place, own_hint=hint, is_closing=True, **facts)
        table.findings[index] = located._replace(
            finding=request, cell=f"{located.cell.rstrip(digits)}{place.line}"
        )


def _closing_behind(error: CellFinding, draft: ParsedTable) -> Record | None:
    """Return the row with a book's last balance, if an error is about that balance.

    If a book states no other balance, its opening is derived from that one, so an error there counts too.
    """
    line = error.finding.place.line
    for records in by_account(draft.records).values():
        stated = [record for record in records if record.has_balance]
        if not stated or stated[-1].is_opening:
            continue
        if error.finding.code == "running-balance" and stated[-1].row + 1 == line:
            return stated[-1]
        if error.finding.code == "continuity" and len(stated) == 1 and records[0].row + 1 == line:
            return stated[0]
    return None


def _sum_of(records: Sequence[Record]) -> Decimal:
    """Return what rows add to the closing balance, including an opening balance among them."""
    amounts = (record.balance if record.is_opening else record.net_amount for record in records)
    return sum(filter(None, amounts), Decimal(0))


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


def _followed_cells(
    draft: ParsedTable,
    records: Sequence[Record],
    agreed: Mapping[_RecordPlace, Record],
    claims: Sequence[Claim],
    grid: Grid,
) -> dict[Address, Cell]:
    """Return the new balances of one book. ``claims`` are those of the sheet as it was uploaded."""
    cells: dict[Address, Cell] = {}
    last = next((record for record in reversed(records) if record.has_balance), None)
    running = agreed.get(_place(draft, records[0]), records[0]).balance_before
    for record in records:
        if running is not None:
            running += record.net_amount
        if record.balance is None or not record.has_balance or record.balance == running:
            continue
        column = draft.columns[record.block].get(draft.item.schema.ledger_columns.balance)
        former = agreed.get(_place(draft, record))
        if running is None or column is None or former is None or former.balance != record.balance:
            running = record.balance
            continue
        positions = [(record.row, column)]
        if record is last:
            positions += _repetitions(record, claims, grid)
            # The clerk types the last of them.
            positions.pop()
        for row, index in positions:
            cell = _new_cell(grid.rows[row][index], draft, record.balance, running)
            if cell is not None and (row, index) not in grid.typed:
                cells[grid.name, row, index] = cell
        if (grid.name, record.row, column) not in cells:
            running = record.balance
    return cells


def _repetitions(last: Record, claims: Sequence[Claim], grid: Grid) -> list[tuple[int, int]]:
    """Return the cells below a book's ``last`` row that repeat its balance, and are not formulas."""
    positions = {
        (claim.row, claim.column)
        for claim in claims
        if claim.role is Role.CLOSING and claim.amount == last.balance and claim.row > last.row
    }
    return sorted(positions - grid.formulas.keys())


def _new_cell(saved: Cell, draft: ParsedTable, former: Decimal, balance: Decimal) -> Cell | None:
    """Return the cell ``saved`` with another balance; None unless it has ``former`` as a plain number."""
    number = saved.number
    if number is None and (amount := read_amount(saved.text)) and not amount.has_unit:
        number = amount.number
    factor = money_factor(draft.unit or draft.column_unit) or Decimal(1)
    if number is None or number * factor != former:
        return None
    return result_cell(balance / factor, saved)
