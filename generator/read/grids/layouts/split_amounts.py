"""Finds amounts such as 8,000 that were typed into a CSV file without quotes, and so became two cells."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from generator.read.formats.cells.amounts import COMMAS, may_be_split, read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.header_rows import MappedColumn, TableBlock
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.schema_roles import is_free_text, ledger_sides
from generator.read.grids.table_reading import TableReading

# The texts of a numeric cell and of the cell to its right, by row.
_Pairs = dict[int, tuple[str, str]]
_PROOFS = (Role.TOTAL, Role.CLOSING, Role.BALANCE)


def split_amounts(reading: TableReading) -> Iterator[CellFinding]:
    """Yield an error for each amount whose last three digits are in the next column."""
    reported = {
        finding.finding.place.line for finding in reading.rows.findings if finding.finding.code == "row-cells"
    }
    table = replace(reading.table, rows=[row for row in reading.table.rows if row + 1 not in reported])
    unproved = _unproved_entries(reading) if ledger_sides(reading.schema) else set()
    for block in reading.plan.blocks:
        for row, column, written in split_cells(reading.grid, table, block, unproved):
            yield _finding(reading, row, column, written)


def split_cells(
    grid: Grid, table: SheetTable, block: TableBlock, unproved: Container[int] = ()
) -> Iterator[tuple[int, int, tuple[str, str]]]:
    """Yield the row, the column and the two halves of each split number.

    ``unproved`` are the rows of a ledger that no balance or total checks.
    """
    if not grid.widths or grid.separator not in COMMAS:
        return
    for column in block.columns:
        if not column.field.is_numeric or not column.field.unit or column.index + 1 >= grid.width:
            continue
        pairs = {
            row: (grid.rows[row][column.index].text.strip(), grid.rows[row][column.index + 1].text)
            for row in table.rows
        }
        for row in _split_rows(table, block, column, pairs, unproved):
            yield row, column.index, pairs[row]


def split_between_accounts(
    reading: TableReading, foreign_amounts: Mapping[tuple[int, int], str]
) -> Iterator[CellFinding]:
    """Yield an error for each amount whose last three digits are in the column of another account."""
    grid = reading.grid
    if not grid.widths or grid.separator not in COMMAS:
        return
    amount_columns = {
        mapped.index for block in reading.plan.blocks for mapped in block.columns if mapped.field.unit
    }
    unproved = _unproved_entries(reading)
    for (row, column), right in foreign_amounts.items():
        if column - 1 not in amount_columns:
            continue
        left = grid.rows[row][column - 1].text.strip()
        # Equal amounts in two accounts are a deposit or a withdrawal.
        is_suspect = right.startswith("0") or (row in unproved and read_amount(left) != read_amount(right))
        if is_suspect and may_be_split(left, right):
            yield _finding(reading, row, column - 1, (left, right))


def _finding(reading: TableReading, row: int, column: int, pair: tuple[str, str]) -> CellFinding:
    # No cell of a list of persons is quoted, so its message shows an example.
    halves = ("8", "000") if reading.reporter.hides_all else pair
    facts = {"typed": ",".join(halves), "amount": "".join(halves)}
    return reading.reporter.finding("amount-split", row, column, under=None, **facts)


def _split_rows(
    table: SheetTable, block: TableBlock, column: MappedColumn, pairs: _Pairs, unproved: Container[int]
) -> list[int]:
    """Return the rows in which the three digits after an amount make no sense in their own column."""
    rows = [row for row, pair in pairs.items() if may_be_split(*pair)]
    if not rows:
        return []
    index = column.index + 1
    neighbour = next((other.field for other in block.columns if other.index == index), None)
    if neighbour is None:
        takes_words = not any(label.column == index and label.text for label in table.heading.labels)
    elif column.field.role == "votes":
        takes_words = not neighbour.is_numeric
    else:
        takes_words = (is_free_text(neighbour) and neighbour.role in ("", "lead")) or bool(neighbour.words)
    if takes_words and not _has_numbers_of_its_own(pairs, rows):
        return rows
    # No amount begins with a zero, and no serial number is 000.
    impossible = "0" if neighbour and neighbour.is_numeric and neighbour.unit else "000"
    split = {row for row in rows if pairs[row][1].startswith(impossible)}
    if neighbour and {column.field.role, neighbour.role} == {"income", "expense"}:
        split.update(row for row in rows if row in unproved)
    return sorted(split)


def _has_numbers_of_its_own(pairs: _Pairs, suspects: Sequence[int]) -> bool:
    """Return whether the clerk keeps numbers, such as those of receipts, in the text column on the right."""
    if any(read_amount(pairs[row][1]) for row in pairs.keys() - suspects):
        return True
    numbers = [int(pairs[row][1][:3]) for row in suspects]
    # A lone 001, or two consecutive numbers, look like the numbers of receipts.
    return numbers == [1] or any(second == first + 1 for first, second in pairwise(numbers))


def _unproved_entries(reading: TableReading) -> set[int]:
    """Return the rows of a ledger that change its balance, unless a written balance or total checks them."""
    if any(claim.role in _PROOFS for claim in reading.rows.claims):
        return set()
    if any(skipped_cells.role in _PROOFS for skipped_cells in reading.rows.skipped):
        return set()
    return {record.row for record in reading.records if record.net_amount and record.balance is None}
