"""Look-ups for the questions about an imported table's rows that remain after its figures are verified."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from generator.importer.import_results import ImportedTable
from generator.importer.staging.verdict import TableSums, Witness
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedKind, answer_address
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import Record


@dataclass(frozen=True, slots=True)
class RowQuestions:
    """A ``table``, with the import's ``grids`` and the clerk's ``answers`` by file and sheet."""

    table: ImportedTable
    grids: Mapping[tuple[str, str], Grid]
    answers: Mapping[tuple[str, str], Mapping[str, Role]]

    def is_answered(self, record: Record) -> bool:
        """Return whether the clerk said in this import what a row is."""
        return record.row in RowAnswers(self.answers.get((record.file, record.sheet), {})).rows

    def sums_of(self, record: Record) -> TableSums | None:
        """Return the sums of the account or the list that a row belongs to."""
        tallies = self.table.verdict.tallies
        if len(tallies) == 1 and tallies[0].opening is None:
            return tallies[0]
        return next((sums for sums in tallies if sums.names == record.book), None)

    def witnesses(self, record: Record) -> tuple[Witness, ...]:
        """Return the kinds of figure that confirm a row's amount."""
        sums = self.sums_of(record)
        return sums.witnesses if sums else ()

    def is_witnessed(self, record: Record) -> bool:
        """Return whether a total, a balance or a figure from outside agrees with a row's amount."""
        return record.is_summed or bool(self.witnesses(record))

    def heading_above(self, record: Record, name: str) -> str:
        """Return the sheet's own heading of the column ``name``, or ``name`` if the sheet has none."""
        draft = self.table.draft
        grid = self.grids.get((record.file, record.sheet))
        column = draft.columns[record.block].get(name)
        if grid is None or column is None or column >= grid.width:
            return name
        headers = (skipped for skipped in draft.skipped if skipped.kind is SkippedKind.HEADING)
        lines = [header.row for header in headers if header.sheet == record.sheet and header.row]
        texts = [grid.rows[line - 1][column].text.strip() for line in lines if line <= record.row]
        return next(filter(None, reversed(texts)), name)

    def ask(self, code: str, record: Record, name: str, **facts: object) -> CellFinding:
        """Return a question at a row's cell in the column ``name``, or else at its first cell."""
        columns = self.table.draft.columns[record.block]
        grid = self.grids.get((record.file, record.sheet))
        column = columns.get(name)
        if column is None or (grid is not None and column >= grid.width):
            column = min(columns.values(), default=0)
        reporter = FindingFactory(record.file, record.sheet, bool)
        cell = answer_address(record.sheet, record.row, column)
        question = reporter.finding(code, record.row, column, under=None, cell=cell, **facts)
        return question._replace(file=record.file)
