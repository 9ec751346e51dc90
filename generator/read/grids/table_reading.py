"""The state of one table while it is being read, which is passed to each step."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import date

from generator.core.values.item import TableSchema
from generator.core.values.period import Period
from generator.core.values.table import SignedAmount
from generator.read.formats.cells.cell_parser import ParseOptions
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.answers import Answers
from generator.read.grids.cell_findings import CellFinding, FindingFactory, answer_address
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.columns.sheet_units import SheetUnit
from generator.read.grids.heading.header_rows import HeadingLabel, MappedColumn
from generator.read.grids.heading.split_tables import SheetTable, row_texts
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.titles.sheet_book import SheetBook


@dataclass
class TableReading:
    """A table being read. ``grid`` is the clerk's sheet, and ``filled`` the copy that steps normalise.

    ``rows`` are read from ``filled``. ``span`` is the first and last date of the table's period or periods.
    """

    grid: Grid
    filled: Grid
    table: SheetTable
    titles: Sequence[str]
    schema: TableSchema
    period: Period | None
    span: tuple[date, date] | None
    plan: ColumnPlan
    answers: Answers
    reporter: FindingFactory
    options: ParseOptions
    unit: SheetUnit
    book: SheetBook
    rows: TableRows = field(default_factory=TableRows)
    # The currency that the sheet states for all its amounts, if the fields have another.
    other_currency: str = ""
    # By block and row, the column of an amount that is or may be red, and so may be a reversal.
    red_doubts: dict[tuple[int, int], MappedColumn] = field(default_factory=dict)

    @property
    def records(self) -> list[Record]:
        """Return the records read so far."""
        return self.rows.records

    @property
    def answered(self) -> Collection[int]:
        """Return the rows that the clerk has confirmed."""
        return self.answers.answered

    @property
    def signed_amount(self) -> SignedAmount | None:
        """Return the single amount column whose signs were read by convention, if there is one."""
        label = self.plan.signed_amount
        if label is None:
            return None
        row = self.table.heading.row
        has_opening = self.rows.opening is not None or any(record.is_opening for record in self.records)
        return SignedAmount(label.written, tuple(row_texts(self.grid, row)), row + 1, has_opening)

    def texts(self, record: Record, heading: re.Pattern[str]) -> dict[HeadingLabel, str]:
        """Return the texts in a record's sheet row, for the columns whose heading matches ``heading``."""
        block, cells = self.plan.blocks[record.block], self.grid.rows[record.row]
        labels = (label for label in self.table.heading.labels if block.first <= label.column <= block.last)
        return {
            label: normalise_label(cells[label.column].text) for label in labels if heading.search(label.text)
        }

    def ask(self, code: str, record: Record, name: str, **facts: object) -> CellFinding:
        """Return a finding at a record's cell in column ``name``, or its first cell if the sheet lacks it."""
        block = self.plan.blocks[record.block]
        column = block.column_of(name)
        index = column.index if column is not None and column.index <= block.last else block.first
        cell = answer_address(self.reporter.sheet, record.row, index)
        return self.reporter.finding(code, record.row, index, under=None, cell=cell, **facts)
