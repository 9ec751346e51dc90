"""Look-ups for the questions about an imported table's rows that remain after its figures are verified."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from generator.core.values.entry_mark import REMARKS, has_mark, without_mark
from generator.importer.import_results import ImportedTable
from generator.importer.staging.verdict import TableSums, Witness
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory, answer_address
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import Record
from generator.read.tables.csv_file import read_csv
from generator.read.tables.published_rows import IDENTIFYING_ROLES
from generator.read.tables.table_reader import TableReader


@dataclass(frozen=True)
class RowQuestions:
    """A ``table``, with the import's ``grids`` and the clerk's ``answers`` by file and sheet."""

    table: ImportedTable
    grids: Mapping[tuple[str, str], Grid]
    answers: Mapping[tuple[str, str], Mapping[str, Role]]

    def is_answered(self, record: Record) -> bool:
        """Return whether the clerk said in this import what a row is."""
        return record.row in self.answered_rows(record.file, record.sheet)

    def has_answer(self, question: CellFinding) -> bool:
        """Return whether the clerk said in this import what the row of a question is."""
        rows = self.answered_rows(question.file or self.table.file, question.sheet)
        return (question.finding.place.line or 0) - 1 in rows

    def answered_rows(self, file: str, sheet: str) -> set[int]:
        """Return the rows of a sheet, from 0, that this import has an answer about."""
        return RowAnswers(self.answers.get((file, sheet), {})).rows

    def was_confirmed(self, record: Record) -> bool:
        """Return whether the stored file has the same row, with the mark that an earlier answer gave it."""
        return any(
            all(record.cells[name] == text for name, text in marked.items()) for marked in self._marked_rows
        )

    @cached_property
    def _marked_rows(self) -> list[dict[str, str]]:
        """Return the identifying cells of the stored file's marked rows, and their remarks before marking."""
        target = self.table.target
        schema = self.table.draft.item.schema
        if not target.path.is_file():
            return []
        reader = TableReader(schema, mappings=target.mappings)
        texts = read_csv(target.path.read_bytes(), target.display_path, reader)[0].texts
        names = [name for name in map(schema.name_of, IDENTIFYING_ROLES) if name and name in texts]
        return [
            {REMARKS: without_mark(remark), **{name: texts[name][row] for name in names}}
            for row, remark in enumerate(texts.get(REMARKS, ()))
            if has_mark(remark)
        ]

    @cached_property
    def proved_books(self) -> set[tuple[str, ...]]:
        """Return the books, or the one list, that a figure from outside or a typed closing balance proves.

        A total or a formula proves nothing here, because spreadsheets add up mistakes and hidden cells too.
        """
        last_records = {record.book: record for record in self.table.draft.records}
        proved = set()
        for book, last in last_records.items():
            witnesses = self.witnesses(last)
            is_closed = Witness.BALANCE in witnesses and self._has_typed_closing(last)
            if is_closed or Witness.GIVEN in witnesses:
                proved.add(book)
        return proved

    def _has_typed_closing(self, last: Record) -> bool:
        """Return whether the balance after a book's ``last`` row is in a cell without a formula."""
        draft = self.table.draft
        cells = [
            (claim.file, claim.sheet, claim.row, claim.column)
            for claim in draft.claims
            if claim.role in (Role.CLOSING, Role.BALANCE) and claim.amount == last.balance
        ]
        column = draft.columns[last.block].get(last.ledger_columns.balance)
        if last.has_balance and column is not None:
            cells.append((last.file, last.sheet, last.row, column))
        return any(
            (file, sheet) in self.grids and (row, column) not in self.grids[file, sheet].formulas
            for file, sheet, row, column in cells
        )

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
