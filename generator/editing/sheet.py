"""The cells of a table's file while they are edited, and the text that they give."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from generator.read.formats.csv_text import format_csv, rows_as_written


@dataclass(eq=False)
class EditedRow:
    """One row. ``cells`` are keyed by a column's id, which does not change when columns are added.

    ``origin`` is the row's index in the stored file, or None for a new row.
    """

    cells: dict[int, str]
    origin: int | None = None

    def cell(self, column: int | None) -> str:
        """Return the text in a column, without the spaces around it."""
        return "" if column is None else self.cells.get(column, "").strip()


class Sheet(ABC):
    """The ``rows`` of a file, and the ids of its ``columns`` from left to right."""

    def __init__(self, rows: Sequence[Sequence[str]]) -> None:
        self._stored = rows
        self.rows = [EditedRow(dict(enumerate(cells)), index) for index, cells in enumerate(rows)]
        self.columns = list(range(max(map(len, rows), default=0)))

    def add_column(self, heading: str, heading_rows: Iterable[EditedRow], position: int) -> int:
        """Insert a column at ``position``, and return its id."""
        column = max(self.columns) + 1
        filled = [row for row in self.rows if self.columns[max(position - 1, 0)] in row.cells]
        self.columns.insert(position, column)
        for row in filled:
            row.cells[column] = ""
        for row in heading_rows:
            row.cells[column] = heading
        return column

    def remove_column(self, column: int) -> None:
        """Remove a column with its heading."""
        self.columns.remove(column)
        for row in self.rows:
            row.cells.pop(column, None)

    def _columns_of(self, row: EditedRow) -> list[int]:
        """Return the ids of a row's columns up to its last cell; a title may be shorter than the table."""
        columns = list(self.columns)
        while columns and columns[-1] not in row.cells:
            columns.pop()
        return columns

    def _is_unchanged(self, row: EditedRow) -> bool:
        return row.origin is not None and row.cells == dict(enumerate(self._stored[row.origin]))

    def can_be_written(self) -> bool:
        """Return whether the file's layout can hold the rows as they are now."""
        return True

    @abstractmethod
    def csv_text(self) -> str:
        """Return the CSV text that the reader sees, which has a line for each row."""

    @abstractmethod
    def text(self) -> str:
        """Return the text of the file."""


class CsvSheet(Sheet):
    """A CSV file. An unchanged cell keeps its quotation marks and spaces. Raises csv.Error."""

    def __init__(self, text: str, separator: str) -> None:
        written = list(rows_as_written(text, separator))
        super().__init__([cells for cells, _source in written])
        self._separator = separator
        self._sources = [source.rstrip("\r\n") for _cells, source in written]
        self._ends = [source[len(source.rstrip("\r\n")) :] for _cells, source in written]
        self._usual_end = next(filter(None, self._ends), "\n")
        escaped = re.escape(separator)
        # One cell as it is written, with or without quotation marks, and the separator after it.
        self._cell_pattern = re.compile(rf'( *"(?:[^"]|"")*+"|[^{escaped}]*){escaped}')

    def csv_text(self) -> str:
        """Return the rows as they will be stored."""
        lines = []
        for row in self.rows:
            end = "" if row.origin is None else self._ends[row.origin]
            lines.append(self._line(row) + (end or self._usual_end))
        return "".join(lines)

    def text(self) -> str:
        """Return the text of the file."""
        return self.csv_text()

    def _line(self, row: EditedRow) -> str:
        stored: Sequence[str] = ()
        sources: Sequence[str] = ()
        if row.origin is not None:
            source = self._sources[row.origin]
            if self._is_unchanged(row):
                return source
            stored = self._stored[row.origin]
            sources = self._cell_pattern.findall(source + self._separator)
        cells = []
        for column in self._columns_of(row):
            cell = row.cells.get(column, "")
            # Reuse the written form only if the line split into the stored cells, and this cell is unchanged.
            is_kept = len(sources) == len(stored) > column and stored[column] == cell
            cells.append(sources[column] if is_kept else self._quoted(cell))
        return self._separator.join(cells)

    def _quoted(self, cell: str) -> str:
        if not cell:
            return ""
        return format_csv([[cell]], "\r\n", separator=self._separator).removesuffix("\r\n")
