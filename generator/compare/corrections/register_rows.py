"""Reads many versions of one publications.csv, without reading again the lines that they share.

A register gains a version with every posting, so reading each version whole takes quadratic time.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import islice

from generator.compare.changes.rows.text_table import CompareProblem, parse_text_table
from generator.core.values.item import TableSchema
from generator.read.formats.csv_layout import SEPARATORS
from generator.read.formats.decode_text import decode_or_none
from generator.read.tables.canonical_form import plain_columns, read_canonical
from generator.read.tables.csv_file import saved_table
from generator.read.tables.table_reader import TableReader

Row = Mapping[str, str]
# The rows of one version by line number; None where that version is lost or unreadable.
Rows = Mapping[int, Row] | None

# A version with more new lines than this is quicker to read whole.
_MOST_NEW_LINES = 8
_BLANK = f"{SEPARATORS} "


class RegisterRows:
    """Reads the versions of one register into rows in the canonical spelling."""

    def __init__(self, schema: TableSchema) -> None:
        self._schema = schema
        self._versions: dict[bytes, Rows] = {}
        self._layouts: dict[tuple[str, ...], _KnownLines] = {}
        # The first version that was read, if it is in the canonical form. That is usually the current one.
        self._canonical = b""

    def of(self, content: bytes | None) -> Rows:
        """Return the rows of the version ``content``."""
        if content is None:
            return None
        if content not in self._versions:
            self._versions[content] = self._read(content)
        return self._versions[content]

    @cached_property
    def _reader(self) -> TableReader:
        return TableReader(self._schema)

    def _read(self, content: bytes) -> Rows:
        if not self._versions and (rows := _canonical_rows(content, self._reader)):
            self._canonical = content
            return rows
        if content.endswith(b"\n") and self._canonical.startswith(content):
            # Each posting appends a line, so most versions are the beginning of the current one.
            known = self._versions[self._canonical] or {}
            # Every line but the header is one row.
            return dict(islice(known.items(), content.count(b"\n") - 1))
        return self._read_any_form(content)

    def _read_any_form(self, content: bytes) -> Rows:
        # The full table reader is slow to load, and a register in the canonical form may not need it.
        from generator.read.tables.committed_grid import committed_lines

        text = decode_or_none(content)
        if text is None:
            return None
        lines = committed_lines(text, self._reader.vocabulary)
        for head, known in self._layouts.items():
            if lines[: len(head)] == head and (rows := known.rows_of(lines)) is not None:
                return rows
        rows = _respelt_rows(text, self._schema)
        if rows is None:
            return _literal_rows(text)
        if rows and lines:
            head = lines[: min(rows) - 1]
            self._layouts.setdefault(head, _KnownLines(head, self._schema)).learn(lines, rows)
        return rows


class _KnownLines:
    """What the table reader made of each line below one ``head``, which is the titles and the header.

    A line can take values from the row above it, as with a ditto mark. A parsed row is therefore cached
    under the values of the row above, together with the text that follows that row.
    """

    def __init__(self, head: Sequence[str], schema: TableSchema) -> None:
        self._head = head
        self._schema = schema
        # A line that is not a record, such as a signature, has an empty row.
        self._rows: dict[tuple[str, ...], Row] = {}

    def learn(self, lines: Sequence[str], rows: Mapping[int, Row]) -> None:
        """Remember the ``rows`` of a version that was read whole."""
        key: tuple[str, ...] = ()
        for number, text in self._body(lines):
            key = (*key, text)
            row = rows.get(number, {})
            self._rows[key] = row
            if row:
                key = tuple(row.values())

    def rows_of(self, lines: Sequence[str]) -> Rows:
        """Return the rows of a version, or None if the version has to be read whole."""
        rows: dict[int, Row] = {}
        key: tuple[str, ...] = ()
        above: Row = {}
        start = len(self._head)
        most_known = len(self._rows) + _MOST_NEW_LINES
        for number, text in self._body(lines):
            key = (*key, text)
            row = self._rows.get(key)
            if row is None and len(self._rows) < most_known:
                row = self._read_last(lines[start:number], above)
            if row is None:
                return None
            self._rows[key] = row
            if row:
                rows[number] = row
                key = tuple(row.values())
                above = row
                start = number - 1
        return rows

    def _body(self, lines: Sequence[str]) -> list[tuple[int, str]]:
        """Return the number and text of each filled line below the head."""
        numbered = enumerate(lines[len(self._head) :], len(self._head) + 1)
        return [(number, text) for number, text in numbered if text.strip(_BLANK)]

    def _read_last(self, excerpt: Sequence[str], above: Row) -> Row | None:
        """Read the last line of ``excerpt``, which starts at the row ``above``.

        Returns None unless that row reads as it did in its file, because more of the file is then needed.
        """
        lines = [*self._head, *excerpt]
        rows = _respelt_rows("\n".join((*lines, "")), self._schema)
        if rows is None:
            return None
        earlier = [row for number, row in rows.items() if number < len(lines)]
        if earlier != ([above] if above else []):
            return None
        return rows.get(len(lines), {})


def _canonical_rows(content: bytes, reader: TableReader) -> Rows:
    """Return the rows of a version that has one row on each line, in the canonical form; otherwise None."""
    try:
        text = content.decode()
    except UnicodeDecodeError:
        return None
    columns = None if '"' in text else plain_columns(text, reader)
    if columns is None or read_canonical(columns, "", reader) is None:
        return None
    records = zip(*columns.values(), strict=True)
    return {number: dict(zip(columns, cells, strict=True)) for number, cells in enumerate(records, 2)}


def _respelt_rows(text: str, schema: TableSchema) -> Rows:
    """Return the rows as the table reader reads them, or None if it refuses the text."""
    saved = saved_table(text.encode(), schema)
    if saved is None:
        return None
    if saved.is_canonical:
        return _literal_rows(text)
    records = zip(*saved.columns.values(), strict=True)
    rows = [dict(zip(saved.columns, cells, strict=True)) for cells in records]
    return dict(zip(saved.lines, rows, strict=True))


def _literal_rows(text: str) -> Rows:
    table = parse_text_table(text)
    if isinstance(table, CompareProblem):
        return None
    rows = [dict(zip(table.columns, cells, strict=True)) for cells in table.rows()]
    return dict(zip(table.lines, rows, strict=True))
