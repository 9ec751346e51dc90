"""Writes the rows of a changed table in its file's own words, and verifies them by reading them back."""

from __future__ import annotations

import csv
import io
from collections.abc import Collection, Iterator, Mapping, Sequence

from generator._internal.formats.cells.normalise_label import listed_word
from generator._internal.formats.csv_text import format_csv, split_table
from generator._internal.formats.decode_text import decode_or_none
from generator._internal.formats.yaml_table import yaml_table
from generator._internal.model.english_names import english_columns, offered_choice
from generator._internal.records.csv_file import read_csv
from generator._internal.records.table_reader import TableReader
from generator._internal.records.yaml_file import column_keys

Entry = dict[str, str]


class WantedTable:
    """The table that a file must read as. ``closing`` is the row of a closing balance to state, if any."""

    def __init__(self, canonical: bytes, closing: Mapping[str, str], file: str, reader: TableReader) -> None:
        self._file = file
        self._reader = reader
        header, *cells = csv.reader(io.StringIO(canonical.decode("utf-8-sig"), newline=""))
        self.rows = [dict(zip(header, row, strict=True)) for row in cells]
        self.table, findings = read_csv(canonical, file, reader)
        self._errors = {finding.code for finding in findings if finding.is_error}
        self.closing: Mapping[str, str] = {}
        if closing:
            closing_line = format_csv([[closing.get(name, "") for name in header]])
            closed, findings = read_csv(canonical + closing_line.encode(), file, reader)
            # One row cannot close a ledger that has several accounts.
            if closed.states_closing and not any(finding.is_error for finding in findings):
                self.table = closed
                self.closing = closing

    def is_in(self, text: str) -> bool:
        """Return whether ``text`` reads as this table, without further errors."""
        table, findings = read_csv(text.encode(), self._file, self._reader)
        if any(finding.is_error and finding.code not in self._errors for finding in findings):
            return False
        if self.closing and not table.states_closing:
            return False
        names = list(self.table.values)
        has_same_rows = table.keys(names) == self.table.keys(names)
        return has_same_rows and table.written_accounts == self.table.written_accounts


class OwnWording:
    """Turns canonical rows into entries with a file's own ``headings``, and in English if those are."""

    def __init__(self, headings: Sequence[str], reader: TableReader) -> None:
        self._schema = reader.schema
        self._is_english = are_english(headings)
        self.own_keys = column_keys(headings, reader)
        self._keys = (english_columns(reader.schema) if self._is_english else {}) | self.own_keys
        counter = reader.schema.rows.counter
        # The reader numbers the entries of a file that has no numbers.
        self.implied = "" if counter in self.own_keys else counter

    def key(self, name: str) -> str:
        """Return the heading of the column ``name``."""
        return self._keys.get(name, name)

    def cell(self, name: str, text: str) -> str:
        """Return a cell of the column ``name``, with a choice in the language of the file."""
        if not self._is_english or text.isascii():
            return text
        english = offered_choice(text)
        field = next((field for field in self._schema.fields if field.name == name), None)
        return english if field and listed_word(english, field) == text else text

    def entry(self, row: Mapping[str, str], left_out: Collection[str] = ()) -> Entry:
        """Return the filled cells of a row, except those of the columns ``left_out``."""
        names = [name for name in row if row[name] and name not in left_out]
        return {self.key(name): self.cell(name, row[name]) for name in names}

    def versions(self, wanted: WantedTable) -> Iterator[list[Entry]]:
        """Yield a table's entries, first without the cells that the reader may fill in, then with them."""
        rows = [*wanted.rows, wanted.closing] if wanted.closing else wanted.rows
        for left_out in (self.implied, ""):
            if self._is_english:
                yield [self.entry(row, {left_out, *self._opening_marks(row)}) for row in rows]
            yield [self.entry(row, {left_out}) for row in rows]

    def _opening_marks(self, row: Mapping[str, str]) -> list[str]:
        """Return the columns whose cell only marks an opening balance, as its description usually does."""
        return [name for name, cell in row.items() if cell in self._schema.rows.openings]


def are_english(headings: Sequence[str]) -> bool:
    """Return whether a table has headings, and none of them is Chinese."""
    return bool(headings) and all(map(str.isascii, headings))


def headings_of(content: bytes) -> Sequence[str]:
    """Return the headings of a table in either format, or nothing if it cannot be read."""
    text = (decode_or_none(content) or "").removeprefix("\ufeff")
    if source := yaml_table(text):
        return source.keys
    split = split_table(text)
    if split is None or not split[1]:
        return ()
    _separator, rows, position = split
    return rows[max(position, 0)]


def as_english_csv(
    canonical: bytes, stored: bytes, closing: Mapping[str, str], file: str, reader: TableReader
) -> bytes:
    """Return the table ``canonical`` with the English headings of the CSV file whose bytes are ``stored``."""
    wanted = WantedTable(canonical, closing, file, reader)
    wording = OwnWording(headings_of(stored), reader)
    for entries in wording.versions(wanted):
        used_keys = (key for entry in entries for key in entry)
        header = list(dict.fromkeys([*wording.own_keys.values(), *used_keys]))
        rows = ([entry.get(key, "") for key in header] for entry in entries)
        text = format_csv([header, *rows])
        if wanted.is_in(text):
            return text.encode()
    return canonical
