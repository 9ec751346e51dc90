"""Names the columns and choices of a compared table, for the reports that programs read.

A "choice" is one of the fixed values that a schema allows in a column.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.compare.changes.rows.file_diff import TableChange
from generator.core.values.item import TableSchema
from generator.core.values.names import names_in


class TableNames:
    """The names of a ``table`` in the county's ``language``. ``record_schema`` is that of its record."""

    def __init__(self, table: TableChange, record_schema: TableSchema, language: str) -> None:
        self._is_of_fields = table.is_of_fields
        self._columns = table.difference.columns.names
        self.names = names_in(language, record_schema if table.is_of_fields else table.schema)
        self.headings = self.names.columns(self._columns)

    def heading(self, column: str) -> str:
        """Return the name of one of the table's columns."""
        return self.headings[self._columns.index(column)]

    def cell(self, row: Sequence[str], column: str, text: str) -> str:
        """Return ``text``, which is or was in a ``column`` of ``row``, with a choice named."""
        if not self._is_of_fields:
            return self.names.cell(column, text)
        # Each row of such a table is the name of a field, followed by its value.
        if column == self._columns[0]:
            return self.names.column(text)
        return self.names.cell(row[0], text)

    def cells(self, row: Sequence[str]) -> list[str]:
        """Return a whole row with its choices named."""
        return [self.cell(row, column, text) for column, text in zip(self._columns, row, strict=True)]
