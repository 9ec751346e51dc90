"""Reads the tables of the SQLite file that a county offers for download, each as a table of text."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing

from generator.privacy.detectors.prefilter import may_match
from generator.read.formats.csv_text import format_csv, read_csv_cells
from generator.read.formats.text_piece import DAMAGED, Extracted, lines_of, unreadable, with_location

_ROWS_AT_ONCE = 2_000


def read_database(content: bytes) -> Iterator[Extracted]:
    """Yield the definitions and cells that may hold personal data.

    The raw bytes have no separator between cells, so two amounts would look like one long number.
    """
    try:
        with closing(sqlite3.connect(":memory:")) as database:
            database.deserialize(content)
            database.execute("PRAGMA trusted_schema = OFF")
            definitions = database.execute("SELECT type, name, sql FROM sqlite_master").fetchall()
            for kind, name, definition in definitions:
                yield from with_location("member", lines_of(definition or ""))
                if kind == "table":
                    yield from with_location("member", _cells(database, name))
    except sqlite3.Error:
        yield unreadable(DAMAGED)


def _cells(database: sqlite3.Connection, table: str) -> Iterator[Extracted]:
    # Computed columns are not listed here: they store nothing.
    columns = [name for (name,) in database.execute("SELECT name FROM pragma_table_info(?)", (table,))]
    selected = ", ".join(f"CAST({_quoted(column)} AS TEXT)" for column in columns)
    cursor = database.execute(f"SELECT {selected} FROM {_quoted(table)}")  # noqa: S608 (names are quoted)
    while rows := cursor.fetchmany(_ROWS_AT_ONCE):
        text = format_csv([columns, *rows], "\r\n")
        if may_match(text):
            yield from read_csv_cells(text)


def _quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'
