"""Exports one SQLite file, byte-identical for the same records and SQLite version.

Numbers are stored as text, as they were written, because SQLite would convert them to floats. Each column of
money has a computed column in 分 (fen) beside it, which is exact and can be added up. The English views have
numbers.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from pathlib import Path

from generator.core.system.disk_errors import raise_if_database_is_full
from generator.read.formats.cells.amounts import MOST_DECIMALS
from generator.render.exports.export_tables import INTEGER, NUMBER, Cell, ExportColumn, ExportTable, Row
from generator.render.exports.sqlite_views import quoted, view_statements

NAME = "county.sqlite"
_BATCH = 500
_YUAN = "元"
_FEN = "_分"
_ENGLISH_FEN = "_fen"
_MONEY_PLACES = 2
_INTEGER_LIMIT = 2**63


class SqliteWriter:
    """Writes ``county.sqlite`` below a folder."""

    def __init__(self, folder: Path) -> None:
        self._target = folder / NAME
        self._temp_path = folder / f".{NAME}"
        self._database = sqlite3.connect(self._temp_path, isolation_level=None)
        for pragma in ("page_size = 4096", "encoding = 'UTF-8'", "journal_mode = OFF", "synchronous = OFF"):
            self._database.execute(f"PRAGMA {pragma}")
        self._database.execute("BEGIN")
        self._tables: list[ExportTable] = []
        self._inserts: dict[str, str] = {}
        self._pending: dict[str, list[tuple[str | int | None, ...]]] = {}

    def open_table(self, table: ExportTable) -> None:
        """Create a table with its keys and references."""
        lines = []
        for definition in table.columns:
            sql_type = "INTEGER" if definition.kind == INTEGER else "TEXT"
            constraint = " NOT NULL" if definition.name in table.key else ""
            lines.append(f"{quoted(definition.name)} {sql_type}{constraint}")
        taken = {column.name.lower() for column in table.columns}
        suffix = _ENGLISH_FEN if table.names.is_english else _FEN
        for money in filter(_is_money, table.columns):
            if money.name.lower() + suffix not in taken:
                lines.append(_in_fen(money, suffix))
        lines.append(f"PRIMARY KEY ({', '.join(map(quoted, table.key))})")
        for column, other, target in table.refers:
            lines.append(f"FOREIGN KEY ({quoted(column)}) REFERENCES {quoted(other)} ({quoted(target)})")
        self._database.execute(f"CREATE TABLE {quoted(table.name)} (\n  " + ",\n  ".join(lines) + "\n)")
        names = ", ".join(quoted(column.name) for column in table.columns)
        placeholders = ", ".join("?" * len(table.columns))
        # Table and column names cannot be SQL parameters, so they are quoted instead.
        self._inserts[table.name] = f"INSERT INTO {quoted(table.name)} ({names}) VALUES ({placeholders})"  # noqa: S608
        self._pending[table.name] = []
        self._tables.append(table)

    def add(self, name: str, row: Row) -> None:
        """Add a row; rows are written in batches."""
        pending = self._pending[name]
        pending.append(tuple(map(_stored, row)))
        if len(pending) >= _BATCH:
            self._flush(name)

    def close(self) -> None:
        """Vacuum into the final file, so that its bytes do not depend on the order of writing."""
        for name in self._inserts:
            self._flush(name)
        with self._writing():
            for statement in view_statements(self._tables):
                self._database.execute(statement)
            self._database.execute("COMMIT")
            self._database.execute("VACUUM INTO ?", (str(self._target),))
        self._database.close()
        self._temp_path.unlink()

    def _flush(self, name: str) -> None:
        with self._writing():
            self._database.executemany(self._inserts[name], self._pending[name])
        self._pending[name].clear()

    @contextmanager
    def _writing(self) -> Iterator[None]:
        """Report a full disk as an OSError. Any other failure of SQLite is a bug, and passes unchanged."""
        try:
            yield
        except sqlite3.OperationalError as error:
            raise_if_database_is_full(error, self._target)
            raise


def _is_money(column: ExportColumn) -> bool:
    is_exact = column.places is not None and (
        column.places <= _MONEY_PLACES or column.places == MOST_DECIMALS
    )
    return column.kind == NUMBER and column.unit == _YUAN and is_exact


def _in_fen(column: ExportColumn, suffix: str) -> str:
    # The intermediate float keeps two decimals exactly for any amount below 90 billion 元.
    amount = f"CAST(round(CAST({quoted(column.name)} AS REAL) * 100) AS INTEGER)"
    is_unknown = f"{quoted(column.name)} IS NULL"
    if column.places == MOST_DECIMALS:
        # A rate with a fraction of a fen has no value in whole fen.
        # The pattern matches a digit other than 0 after the second decimal place, as in 1.005.
        is_unknown = f"{quoted(column.name)} GLOB '*.??*[1-9]*'"
    fen = f"CASE WHEN {is_unknown} THEN NULL ELSE {amount} END"
    return f"{quoted(column.name + suffix)} INTEGER GENERATED ALWAYS AS ({fen}) VIRTUAL"


def _stored(cell: Cell) -> str | int | None:
    if isinstance(cell, Decimal):
        return format(cell, "f")
    if isinstance(cell, date):
        return cell.isoformat()
    return str(cell) if isinstance(cell, int) and abs(cell) >= _INTEGER_LIMIT else cell
