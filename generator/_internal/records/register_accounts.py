"""Finds the cells in which a committed voucher register names its accounts, for the privacy guard."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator._internal.formats.cells.header_names import Vocabulary
from generator._internal.formats.cells.text_file import TextProblem
from generator._internal.model.item import TableSchema
from generator._internal.records.committed_grid import committed_tables
from generator._internal.tables.answers import Answers
from generator._internal.tables.cell_findings import FindingFactory
from generator._internal.tables.columns.map_columns import plan_columns
from generator._internal.tables.columns.named_columns import NamedColumns


class AccountCell(NamedTuple):
    """An account with its sub-accounts, which may name a person. ``line`` counts from 1."""

    line: int
    heading: str
    text: str


def register_accounts(text: str, schema: TableSchema) -> Iterator[AccountCell]:
    """Yield the accounts in a ledger's CSV text, if the reader takes the ledger for a voucher register."""
    vocabulary = Vocabulary(schema)
    try:
        grid, tables = committed_tables(text, vocabulary)
    except TextProblem:
        return
    reporter = FindingFactory("", "", bool)
    for table in tables:
        plan = plan_columns(grid, table, vocabulary, None, Answers(), reporter, NamedColumns(None))
        labels = [label for label in table.heading.labels if label.column in plan.register_accounts]
        for row in table.rows:
            for label in labels:
                yield AccountCell(row + 1, label.text, grid.rows[row][label.column].text)
