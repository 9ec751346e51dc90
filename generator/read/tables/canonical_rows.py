"""The rows of a stored table as canonical text, from which commands compute its next version."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE
from generator.core.values.table import WrittenAccount
from generator.read.formats.csv_text import format_csv
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import yaml_table
from generator.read.tables.csv_file import canonical_csv, saved_table

_BOM = "\ufeff"


@dataclass(frozen=True, slots=True)
class CanonicalRows:
    """A table as text. ``yaml_lines`` are the lines on which its rows begin, if its file is YAML."""

    schema: TableSchema
    header: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    yaml_lines: Sequence[int] = ()

    @property
    def column(self) -> str:
        """Return the name of the column of receipts."""
        return self.schema.name_of(ROLE) or ""

    def cell(self, index: int, name: str) -> str:
        """Return a cell, or "" for a column that the table does not have."""
        return self.rows[index][self.header.index(name)] if name in self.header else ""

    def line_of(self, index: int) -> int:
        """Return the line on which a row begins in its YAML file, or else in the canonical form."""
        return self.yaml_lines[index] if self.yaml_lines else index + 2

    def by_column(self) -> list[dict[str, str]]:
        """Return a copy of each row, with its cells by column."""
        return [dict(zip(self.header, row, strict=True)) for row in self.rows]

    def index_of(self, cells: Mapping[str, str]) -> int | None:
        """Return the index of the only row that matches ``cells``, or None for none or several."""
        matching = [
            index
            for index in range(len(self.rows))
            if all(self.cell(index, name) == text for name, text in cells.items())
        ]
        return matching[0] if len(matching) == 1 else None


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
) -> CanonicalRows | None:
    """Return the table in ``content`` in its canonical form; None if it does not match ``schema``."""
    try:
        text = canonical_csv(content, schema, file, mappings).decode("utf-8")
        csv_rows = list(csv.reader(io.StringIO(text.removeprefix(_BOM), newline=""), strict=True))
    except (UnicodeDecodeError, csv.Error):
        return None
    header = tuple(csv_rows[0]) if csv_rows else ()
    if not header or header != tuple(field.name for field in schema.columns_of(header)):
        return None
    rows = tuple(map(tuple, csv_rows[1:]))
    if any(len(row) != len(header) for row in rows):
        return None
    saved = saved_table(content, schema, file, mappings) if text.encode() != content else None
    if saved is None:
        return CanonicalRows(schema, header, rows)
    if column := schema.account_field:
        rows = _with_written_accounts(rows, header.index(column.name), saved.written_accounts)
    is_yaml = yaml_table(decode_or_none(content) or "") is not None
    return CanonicalRows(schema, header, rows, saved.lines if is_yaml else ())


def rows_by_column(canonical: bytes) -> tuple[list[str], list[dict[str, str]]]:
    """Return the header of a table in the canonical form, and its rows with their cells by column."""
    header, *rows = csv.reader(io.StringIO(canonical.decode("utf-8-sig", "replace"), newline=""))
    return header, [dict(zip(header, row, strict=False)) for row in rows if row]


def canonical_bytes(header: Sequence[str], rows: Iterable[Mapping[str, str]]) -> bytes:
    """Return rows in the canonical form. To change a stored file, use ``editing/`` instead."""
    return format_csv([header, *([row.get(name, "") for name in header] for row in rows)]).encode()
