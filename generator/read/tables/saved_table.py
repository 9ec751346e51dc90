"""Converts the cells of a CSV file to their canonical spelling."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import filterfalse
from typing import TYPE_CHECKING

from generator.core.values.finding import Finding
from generator.core.values.item import Field, TableSchema
from generator.core.values.period import Period, read_stem
from generator.core.values.table import NO_TITLES, BookNumber, SignedAmount, TableTitles, WrittenAccount
from generator.read.folders.stored_files import record_stem
from generator.read.formats.cells.amounts import is_money
from generator.read.formats.cells.cell_parser import ParseOptions
from generator.read.formats.cells.header_names import digits_asked, serial_text, serial_texts
from generator.read.grids.spellings import spell, spell_period, with_fen
from generator.read.tables.column_parsers import KEPT
from generator.read.tables.table_reader import TableReader

if TYPE_CHECKING:
    from generator.read.grids.row_data.row_records import Record
    from generator.read.grids.table_reading import TableReading

_OPTIONS = ParseOptions()


@dataclass(frozen=True, slots=True)
class SavedTable:
    """A file's ``columns`` in the schema's order and spelling, with the line numbers of its rows.

    ``findings`` are about the file's layout; the cells have not been validated yet. ``written`` holds the
    original cells, but only if the file has the schema's own header and no titles or notes.
    """

    columns: Mapping[str, Sequence[str]] = field(default_factory=dict)
    lines: Sequence[int] = ()
    findings: Sequence[Finding] = ()
    written: Mapping[str, Sequence[str]] | None = None
    states_opening: bool = False
    states_closing: bool | None = None
    has_closing_row: bool = False
    # True for a ledger that has a header but no figures. Its balances carry over unchanged.
    is_idle: bool = False
    # The errors about commas, quotation marks and conflict markers inside cells. They are kept apart from
    # ``findings``, because a table may have been published with them, and must then be read as it was.
    mistakes: Sequence[Finding] = ()
    # These are passed on to the ``Table``, which describes them.
    unconfirmed_unit: str = ""
    has_scale_word: bool = False
    other_currency: str = ""
    lookalikes: frozenset[int] = frozenset()
    summed_rows: frozenset[int] = frozenset()
    inferred: frozenset[str] = frozenset()
    undated_openings: int = 0
    signed_amount: SignedAmount | None = None
    titles: TableTitles = NO_TITLES
    written_accounts: Mapping[int, WrittenAccount] = field(default_factory=dict)
    book_numbers: Sequence[BookNumber] = field(default=(), repr=False)
    village_columns: Mapping[str, Sequence[str]] = field(default_factory=dict, repr=False)
    names_recipients: bool = False
    # False if the file is certain to be read alike without its village.
    depends_on_village: bool = True
    # Where the full reader found the tables and each row. Editing a file in place needs both.
    readings: Sequence[TableReading] = ()
    records: Sequence[Record] = ()

    @property
    def is_canonical(self) -> bool:
        """Return whether the file's original cells were already in the canonical form."""
        return self.columns == self.written


def period_of(file: str) -> Period | None:
    """Return the period in a file's name, or None if the name has none."""
    try:
        return read_stem(record_stem(file))[0]
    except ValueError:
        return None


def canonical_table(
    columns: dict[str, list[str]],
    lines: Sequence[int],
    schema: TableSchema,
    period: Period | None,
    written: Mapping[str, Sequence[str]] | None,
) -> SavedTable:
    """Finish converting ``columns`` to the canonical form, in place, and return them as a table.

    Default values are emptied and missing row numbers are filled in. If the result differs from the original
    cells, amounts are also padded to their full decimal places (8.5 becomes 8.50).
    """
    for column in schema.columns_of(columns):
        # Treat a default value like an empty cell. Downloads spell the defaults out, and a clerk may commit
        # an edited download as the next version.
        cells, default = columns[column.name], column.default
        is_account = column.name in (schema.rows.accounts or ())
        if default and default in cells and (not is_account or {default, ""} >= set(cells)):
            columns[column.name] = ["" if text == default else text for text in cells]
    if "" in columns.get(counter := schema.rows.counter, ()):
        columns[counter] = with_row_numbers(columns[counter], schema.field_named(counter), period)
    if columns != written:
        for column in schema.columns_of(columns):
            if column.is_foreign_money or is_money(column):
                columns[column.name] = with_fen(columns[column.name], column)
    return SavedTable(columns, lines, (), written)


def respelt_columns(
    texts: Mapping[str, Sequence[str]], reader: TableReader, period: Period | None
) -> SavedTable | None:
    """Normalise the cells from ``plain_columns``; return None if any cell needs the full table reader."""
    columns = {}
    for column in reader.schema.columns_of(texts):
        known = reader.spellings.setdefault(column.name, {})
        cells = texts[column.name]
        if len(known) > KEPT:
            known = reader.spellings[column.name] = {}
        for text in set(cells).difference(known):
            if not isinstance(spelt := spell(text, column, _OPTIONS), str):
                return None
            known[text] = spelt
        columns[column.name] = list(map(known.__getitem__, cells))
    respell_periods(columns, texts.get("期间", ()), reader.schema)
    return canonical_table(columns, range(2, len(cells) + 2), reader.schema, period, texts)


def respell_periods(columns: dict[str, list[str]], periods: Sequence[str], schema: TableSchema) -> None:
    """Normalise the period column in ``columns``, in place, if the table is publications.csv.

    A spreadsheet turns 2026-03 into 2026/3/1. That is read as a month only if the row's item is monthly.
    """
    if (monthly := schema.rows.monthly_items) is not None:
        pairs = zip(columns["项目"], periods, strict=True)
        columns["期间"] = [spell_period(text.strip(), is_month=item in monthly) for item, text in pairs]


def with_row_numbers(cells: list[str], counter: Field, period: Period | None) -> list[str]:
    """Fill in the missing row numbers. An unnumbered first row gets 0 if number 1 is already taken."""
    taken = set(cells)
    year = period.start.year if period else 0
    first = 0 if not cells[0] and digits_asked(counter) and serial_text(counter, 1, year) in taken else 1
    free = filterfalse(taken.__contains__, serial_texts(counter, first, year))
    return [cell or next(free) for cell in cells]
