"""The one writer of stored tables: it gives a CSV or YAML file new rows, and keeps all else that it says.

It asks the reader where each entry and total is, pairs the old rows with the new, changes the cells that
differ, and updates the totals. It then reads the result back, and writes out any cell that the reader
inferred wrongly. If the file still does not read as the new rows, it raises ``EditError``.
"""

from __future__ import annotations

import csv

from generator.core.language import _
from generator.core.values.finding import Finding
from generator.core.values.names import names_in
from generator.editing.layout import read_layout
from generator.editing.next_version import EditError, NextVersion
from generator.editing.sheet import CsvSheet, Sheet
from generator.editing.table_editor import TableEditor
from generator.editing.yaml_sheet import YamlSheet
from generator.read.formats.decode_text import encoded_like
from generator.read.tables.committed_grid import committed_separator
from generator.read.tables.csv_file import decode_csv, decode_table, read_csv
from generator.read.tables.table_reader import TableReader


def edited_table(
    stored: bytes, version: NextVersion, file: str, reader: TableReader, language: str = ""
) -> bytes:
    """Return the bytes of ``file`` once it reads as ``version``. Raises EditError if that would lose text.

    The file keeps its format, encoding, headings, titles, notes and comments, and the cells that the reader
    ignores. Its totals follow the rows. An empty YAML list gets its keys in ``language``.
    """
    sheet = sheet_of(stored, file, reader, language)
    layout = None if sheet is None else read_layout(sheet, file, reader)
    if sheet is None or layout is None or not layout.lists:
        raise EditError(file, _("its rows cannot be read"))
    before = sheet.text()
    result = TableEditor(sheet, layout, version, file, reader).edit()
    misfit = _("the new rows do not fit the layout of its titles and columns")
    if not sheet.can_be_written():
        raise EditError(file, misfit)
    text = sheet.text()
    if text == before:
        return stored
    content = encoded_like(text, stored)
    # The editor has read its cells as UTF-8 CSV, which is not necessarily how they are stored.
    table, findings = read_csv(content, file, reader)
    names = [field.name for field in reader.schema.fields]
    errors = {finding.code for finding in findings if finding.is_error}
    if table.keys(names) != result.table.keys(names) or errors - {error.code for error in result.errors}:
        raise EditError(file, misfit)
    return content


def language_of_table(stored: bytes, file: str, reader: TableReader) -> str | None:
    """Return the language of a table's headings; None if they cannot be read."""
    sheet = sheet_of(stored, file, reader)
    layout = None if sheet is None else read_layout(sheet, file, reader)
    return layout.language if layout is not None and layout.lists else None


def has_only_entries(stored: bytes, file: str, reader: TableReader) -> bool:
    """Return whether a file has nothing but its headings and the cells that are read from its entries."""
    sheet = sheet_of(stored, file, reader)
    if sheet is None:
        return False
    layout = read_layout(sheet, file, reader)
    read = {(entry_list.heading, column) for entry_list in layout.lists for column in entry_list.span}
    for entry in layout.entries:
        entry_list = entry.entry_list
        columns = (*entry_list.columns.values(), *(entry_list.month_and_day or ()), entry_list.side_column)
        read |= {(entry.row, column) for column in columns if column is not None}
    return all((row, column) in read for row in sheet.rows for column in row.cells if row.cell(column))


def sheet_of(stored: bytes, file: str, reader: TableReader, language: str = "") -> Sheet | None:
    """Return a stored table as a sheet that can be edited; None if it cannot be decoded."""
    text = decode_csv(stored, file)
    decoded = decode_table(stored, file, reader, None)
    if isinstance(text, Finding) or isinstance(decoded, Finding):
        return None
    if decoded.source is not None:
        columns = (field.name for field in reader.schema.columns_of(()))
        return YamlSheet(text, decoded.source, names_in(language, reader.schema).columns(columns))
    try:
        return CsvSheet(text, committed_separator(text, reader.vocabulary))
    except csv.Error:
        return None
