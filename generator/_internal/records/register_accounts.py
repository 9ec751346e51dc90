"""Finds the cells in which a committed voucher register or trial balance names its accounts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from generator._internal.formats.cells.grid import Grid
from generator._internal.formats.cells.header_names import Vocabulary
from generator._internal.formats.cells.text_file import TextProblem
from generator._internal.model.item import TableSchema
from generator._internal.records.committed_grid import committed_tables
from generator._internal.records.committed_trial_balance import trial_balance_in
from generator._internal.tables.answers import Answers
from generator._internal.tables.cell_findings import FindingFactory
from generator._internal.tables.columns.map_columns import plan_columns
from generator._internal.tables.columns.named_columns import NamedColumns
from generator._internal.tables.heading.header_rows import HeadingLabel


class AccountCell(NamedTuple):
    """An account with its sub-accounts, which may name a person. ``line`` counts from 1."""

    line: int
    heading: str
    text: str


def register_accounts(text: str, schema: TableSchema) -> Iterator[AccountCell]:
    """Yield the accounts in a CSV text, if the reader takes it for a voucher register or a trial balance."""
    if found := trial_balance_in(text):
        grid, trial = found
        yield from _cells(grid, range(trial.heading.row + 1, len(grid.rows)), trial.account_columns)
        return
    vocabulary = Vocabulary(schema)
    if not vocabulary.sides:
        return
    try:
        grid, tables = committed_tables(text, vocabulary)
    except TextProblem:
        return
    reporter = FindingFactory("", "", bool)
    for table in tables:
        plan = plan_columns(grid, table, vocabulary, None, Answers(), reporter, NamedColumns(None))
        labels = [label for label in table.heading.labels if label.column in plan.register_accounts]
        yield from _cells(grid, table.rows, labels)


def _cells(grid: Grid, rows: Iterable[int], labels: Sequence[HeadingLabel]) -> Iterator[AccountCell]:
    for row in rows:
        for label in labels:
            yield AccountCell(row + 1, label.text, grid.rows[row][label.column].text)
