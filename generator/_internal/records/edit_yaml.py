"""Writes a changed table into its YAML file, so that a command never changes the format of a record.

Commands compute a table as canonical CSV. Each way to write that as YAML is tried by reading it back, from
the one that changes least to the one that regenerates the file.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import takewhile

from generator._internal.config.yaml_edit import list_text, with_entries
from generator._internal.formats.decode_text import decode_or_none
from generator._internal.formats.yaml_table import YamlTable, yaml_table
from generator._internal.model.column_mapping import ColumnMapping
from generator._internal.model.english_names import english_columns
from generator._internal.model.item import TableSchema
from generator._internal.model.table import Table
from generator._internal.records.csv_file import read_csv
from generator._internal.records.table_reader import TableReader
from generator._internal.records.yaml_file import column_keys

_Entry = dict[str, str]


def as_yaml(
    canonical: bytes, stored: bytes, schema: TableSchema, file: str, mappings: Sequence[ColumnMapping]
) -> bytes:
    """Return the table ``canonical`` as the next version of the YAML file whose bytes are ``stored``."""
    if yaml_table(canonical.decode()) is not None:
        return canonical
    header, *cells = csv.reader(io.StringIO(canonical.decode("utf-8-sig"), newline=""))
    rows = [dict(zip(header, row, strict=True)) for row in cells]
    reader = TableReader(schema, mappings=mappings)
    text = (decode_or_none(stored) or "").removeprefix("\ufeff")
    if source := yaml_table(text):
        wanted, wanted_findings = read_csv(canonical, file, reader)
        wanted_errors = {finding.code for finding in wanted_findings if finding.is_error}
        old = read_csv(stored, file, reader)[0]
        for attempt in _Rewriter(text, source, reader).attempts(old, wanted, rows):
            table, findings = read_csv(attempt.encode(), file, reader)
            errors = {finding.code for finding in findings if finding.is_error}
            if errors <= wanted_errors and _is_same(table, wanted):
                return stored if attempt == text else attempt.encode()
    # The first entry has every column, so that the headings are exactly those of the CSV text.
    entries = [*rows[:1], *map(_filled, rows[1:])]
    return (_opening_comments(text) + list_text(entries)).encode()


class _Rewriter:
    """Proposes new texts for a YAML table that keep its keys."""

    def __init__(self, text: str, source: YamlTable, reader: TableReader) -> None:
        self._text = text
        self._source = source
        own_keys = column_keys(source, reader)
        is_english = all(map(str.isascii, source.keys))
        self._keys = (english_columns(reader.schema) if is_english else {}) | own_keys
        counter = reader.schema.rows.counter
        # The reader numbers the entries of a file that has no numbers.
        self._implied = "" if counter in own_keys else counter

    def attempts(self, old: Table, wanted: Table, rows: Sequence[_Entry]) -> Iterator[str]:
        """Yield the text with only the changed entries edited, then with all entries regenerated."""
        if len(wanted) == len(rows):
            yield with_entries(self._text, self._source.title, self._edited_entries(old, wanted, rows))
        for left_out in (self._implied, ""):
            entries = [self._entry(row, left_out) for row in rows]
            yield _opening_comments(self._text) + list_text(entries, self._source.title)

    def _edited_entries(self, old: Table, wanted: Table, rows: Sequence[_Entry]) -> dict[int, list[_Entry]]:
        """Return the entries that replace each changed entry, by its index."""
        source = self._source
        indexes = {source.entry_line(index): index for index in range(len(source.entries))}
        entry_of_row = [indexes[line] for line in old.lines]
        names = [name for name in wanted.values if name != self._implied]
        matcher = SequenceMatcher(None, old.keys(names), wanted.keys(names), autojunk=False)
        edits: dict[int, list[_Entry]] = {}
        for kind, first, last, begin, end in matcher.get_opcodes():
            if kind == "equal" or not entry_of_row:
                continue
            if last - first == end - begin:
                for was, now in zip(range(first, last), range(begin, end), strict=True):
                    changed = [name for name in names if old.values[name][was] != wanted.values[name][now]]
                    cells = {name: rows[now].get(name, "") for name in changed}
                    edits[entry_of_row[was]] = [self._with_cells(source.entries[entry_of_row[was]], cells)]
                continue
            added = [self._entry(row, self._implied) for row in rows[begin:end]]
            edits |= {entry_of_row[row]: [] for row in range(first, last)}
            neighbour = entry_of_row[max(last - 1, 0)]
            kept = edits.get(neighbour, [dict(source.entries[neighbour])])
            edits[neighbour] = [*kept, *added] if last else [*added, *kept]
        return edits

    def _with_cells(self, entry: Mapping[str, str], cells: Mapping[str, str]) -> _Entry:
        changed = dict(entry)
        for name, cell in cells.items():
            key = self._keys.get(name, name)
            if cell:
                changed[key] = cell
            else:
                changed.pop(key, None)
        return changed

    def _entry(self, row: Mapping[str, str], left_out: str) -> _Entry:
        return {self._keys.get(name, name): cell for name, cell in _filled(row).items() if name != left_out}


def _is_same(table: Table, wanted: Table) -> bool:
    names = list(wanted.values)
    return table.keys(names) == wanted.keys(names) and table.written_accounts == wanted.written_accounts


def _filled(row: Mapping[str, str]) -> _Entry:
    return {name: cell for name, cell in row.items() if cell}


def _opening_comments(text: str) -> str:
    return "".join(takewhile(lambda line: line.startswith("#"), text.splitlines(keepends=True)))
