"""Rewrites some cells of a CSV table and leaves all others unchanged."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import field

from generator._internal.config.catalogue.chart import DETAIL_HEADING, OTHER_SIDE_HEADING
from generator._internal.formats.csv_text import format_csv
from generator._internal.formats.decode_text import decode_or_none
from generator._internal.formats.yaml_table import yaml_table
from generator._internal.model.column_mapping import ColumnMapping
from generator._internal.model.frozen import frozen
from generator._internal.model.item import TableSchema
from generator._internal.model.receipt import ROLE
from generator._internal.model.table import WrittenAccount
from generator._internal.records.csv_file import canonical_csv, saved_table
from generator._internal.records.stored_files import format_of
from generator._internal.records.table_reader import TableReader

_BOM = "\ufeff"


@frozen
class StoredFile:
    """The bytes of a table's file, its path, and the mappings with which it is read.

    If it ``stays_english``, a CSV file keeps its English headings instead of getting the canonical ones.
    """

    content: bytes
    path: str
    mappings: Sequence[ColumnMapping] = ()
    stays_english: bool = False


@frozen
class EditableCsv:
    """A table as text, with the line ending of its file and whether that has a byte order mark."""

    schema: TableSchema
    header: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    has_mark: bool = False
    end: str = "\n"
    # By row, the accounts that the file has in columns of their own, which the canonical form lacks.
    accounts: Mapping[int, WrittenAccount] = field(default_factory=dict)
    # The file that the rows were read from, if it is YAML and must stay so.
    yaml_file: StoredFile | None = None

    @property
    def column(self) -> str:
        """Return the name of the column of receipts."""
        return self.schema.name_of(ROLE) or ""

    def cell(self, index: int, name: str) -> str:
        """Return a cell, or "" for a column that the table does not have."""
        return self.rows[index][self.header.index(name)] if name in self.header else ""

    def line_of(self, index: int) -> int:
        """Return the line on which a row begins in its YAML file, or else in the canonical form."""
        if stored := self.yaml_file:
            saved = saved_table(stored.content, self.schema, stored.path, stored.mappings)
            if saved is not None:
                return saved.lines[index]
        return index + 2

    def index_of(self, cells: Mapping[str, str]) -> int | None:
        """Return the index of the only row that matches ``cells``, or None for none or several."""
        found = [
            index
            for index in range(len(self.rows))
            if all(self.cell(index, name) == text for name, text in cells.items())
        ]
        return found[0] if len(found) == 1 else None


def _with_written_accounts(
    rows: tuple[tuple[str, ...], ...], column: int, accounts: Mapping[int, WrittenAccount]
) -> tuple[tuple[str, ...], ...]:
    """Give categories their codes and sub-accounts back, because words.csv may refer to those."""
    restored = list(map(list, rows))
    for row, account in accounts.items():
        if not (account.is_beside or account.detail):
            restored[row][column] = account.text
    return tuple(map(tuple, restored))


def read_rows(
    content: bytes, schema: TableSchema, file: str = "", mappings: Sequence[ColumnMapping] = ()
) -> EditableCsv | None:
    """Return the table in ``content`` in its canonical form; None if it does not match ``schema``."""
    try:
        text = canonical_csv(content, schema, file, mappings).decode("utf-8")
        found = list(csv.reader(io.StringIO(text.removeprefix(_BOM), newline=""), strict=True))
    except (UnicodeDecodeError, csv.Error):
        return None
    header = tuple(found[0]) if found else ()
    if not header or header != tuple(field.name for field in schema.columns_of(header)):
        return None
    rows = tuple(map(tuple, found[1:]))
    if any(len(row) != len(header) for row in rows):
        return None
    beside = {}
    column = schema.account_field
    if column and text.encode() != content and (saved := saved_table(content, schema, file, mappings)):
        rows = _with_written_accounts(rows, header.index(column.name), saved.written_accounts)
        beside = {row: one for row, one in saved.written_accounts.items() if one.is_beside or one.detail}
    is_yaml = yaml_table(decode_or_none(content) or "") is not None
    yaml_file = StoredFile(content, file, mappings) if is_yaml else None
    end = "\r\n" if "\r\n" in text else "\n"
    return EditableCsv(schema, header, rows, text.startswith(_BOM), end, beside, yaml_file)


def set_receipts(rows: EditableCsv, cells: Mapping[int, str]) -> bytes:
    """Return the bytes of a table with new receipts ``cells``, given by row index.

    The receipts column is written only if some row names a receipt.
    """
    column = rows.column
    named = [cells.get(index, rows.cell(index, column)) for index in range(len(rows.rows))]
    names = [field.name for field in rows.schema.columns_of({*rows.header, column})]
    if not any(named):
        names.remove(column)
    place = {name: rows.header.index(name) for name in names if name in rows.header}
    lines = (
        [text if name == column else row[place[name]] for name in names]
        for row, text in zip(rows.rows, named, strict=True)
    )
    return edited_rows(rows, names, lines)


def edited_rows(rows: EditableCsv, header: Sequence[str], lines: Iterable[Iterable[str]]) -> bytes:
    """Encode one new line for each of ``rows``, and keep the file's separate column of accounts.

    Lines of words.csv, the ids of flags and reconciled months depend on how the accounts were written.
    """
    if not rows.accounts:
        return written_rows(rows, [header, *lines])
    category = header.index(rows.schema.name_of("category"))
    widened = [[*line, ""] for line in lines]
    for row, account in rows.accounts.items():
        widened[row][category] = "" if account.is_beside else account.text
        widened[row][-1] = account.text if account.is_beside else account.detail
    is_other_side = any(account.is_other_side for account in rows.accounts.values())
    return written_rows(rows, [[*header, OTHER_SIDE_HEADING if is_other_side else DETAIL_HEADING], *widened])


def written_rows(rows: EditableCsv, lines: Iterable[Iterable[str]]) -> bytes:
    """Encode ``lines`` (header first) in the format, line ending and byte order mark of ``rows``."""
    content = f"{_BOM if rows.has_mark else ''}{format_csv(lines, rows.end)}".encode()
    return content if rows.yaml_file is None else in_stored_format(content, rows.yaml_file, rows.schema)


def in_stored_format(
    canonical: bytes, stored: StoredFile, schema: TableSchema, closing: Mapping[str, str] | None = None
) -> bytes:
    """Return a table in the format of the file that it replaces, with ``closing`` as its last row."""
    is_yaml = format_of(stored.path) == "yaml"
    if not is_yaml and not stored.stays_english:
        return canonical
    # Imported late, because most tables are canonical CSV.
    from generator._internal.records.edit_yaml import as_yaml
    from generator._internal.records.own_wording import as_english_csv

    convert = as_yaml if is_yaml else as_english_csv
    reader = TableReader(schema, mappings=stored.mappings)
    return convert(canonical, stored.content, closing or {}, stored.path, reader)
