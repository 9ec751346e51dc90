"""Writes a changed table into its YAML file, so that a command never changes the format of a record.

Commands compute a table as canonical CSV. Each way to write that as YAML is tried by reading it back, from
the one that changes least to the one that regenerates the file.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal, InvalidOperation
from difflib import SequenceMatcher
from itertools import takewhile

from generator._internal.config.yaml_edit import list_text, with_entries
from generator._internal.formats.decode_text import decode_or_none
from generator._internal.formats.yaml_table import YamlTable, yaml_table
from generator._internal.model.table import Table
from generator._internal.records.csv_file import read_csv
from generator._internal.records.own_wording import Entry, OwnWording, WantedTable
from generator._internal.records.table_reader import TableReader

# The entries that replace each changed entry, by its index.
_Edits = dict[int, list[Entry]]


def as_yaml(
    canonical: bytes, stored: bytes, closing: Mapping[str, str], file: str, reader: TableReader
) -> bytes:
    """Return the table ``canonical`` as the next version of the YAML file whose bytes are ``stored``."""
    if yaml_table(canonical.decode()) is not None:
        return canonical
    wanted = WantedTable(canonical, closing, file, reader)
    text = (decode_or_none(stored) or "").removeprefix("\ufeff")
    if source := yaml_table(text):
        old = read_csv(stored, file, reader)[0]
        for attempt in _Rewriter(text, source, old, reader).attempts(wanted):
            if wanted.is_in(attempt):
                return stored if attempt == text else attempt.encode()
    # The first entry has every column, so that the headings are exactly those of the CSV text.
    entries = [*wanted.rows[:1], *map(_filled, wanted.rows[1:])]
    return (_opening_comments(text) + list_text(entries)).encode()


class _Rewriter:
    """Proposes new texts for a YAML table that keep its keys. ``old`` is the table that the file reads as."""

    def __init__(self, text: str, source: YamlTable, old: Table, reader: TableReader) -> None:
        self._text = text
        self._source = source
        self._old = old
        self._wording = OwnWording(source.keys, reader)
        indexes = {source.entry_line(index): index for index in range(len(source.entries))}
        self._entry_of_row = [indexes[line] for line in old.lines]

    def attempts(self, wanted: WantedTable) -> Iterator[str]:
        """Yield the text with only the changed entries edited, then with all entries regenerated."""
        source = self._source
        if self._entry_of_row and len(wanted.table) == len(wanted.rows):
            for edits in self._with_closing(self._edited_entries(wanted), wanted):
                as_written = {
                    index: [source.as_written(index, entry) for entry in entries]
                    for index, entries in edits.items()
                }
                yield with_entries(self._text, source.title, as_written)
        for entries in self._wording.versions(wanted):
            yield _opening_comments(self._text) + list_text(entries, source.title)

    def _edited_entries(self, wanted: WantedTable) -> _Edits:
        old = self._old
        new = wanted.table
        entry_of_row = self._entry_of_row
        implied = self._wording.implied
        names = [name for name in new.values if name != implied]
        matcher = SequenceMatcher(None, old.keys(names), new.keys(names), autojunk=False)
        edits: _Edits = {}
        for kind, first, last, begin, end in matcher.get_opcodes():
            if kind == "equal":
                continue
            if last - first == end - begin:
                for was, now in zip(range(first, last), range(begin, end), strict=True):
                    changed = [name for name in names if old.values[name][was] != new.values[name][now]]
                    cells = {name: wanted.rows[now].get(name, "") for name in changed}
                    edits[entry_of_row[was]] = [self._with_cells(was, cells)]
                continue
            added = [self._wording.entry(row, {implied}) for row in wanted.rows[begin:end]]
            edits |= {entry_of_row[row]: [] for row in range(first, last)}
            neighbour = entry_of_row[max(last - 1, 0)]
            kept = edits.get(neighbour, [dict(self._source.entries[neighbour])])
            edits[neighbour] = [*kept, *added] if last else [*added, *kept]
        return edits

    def _with_cells(self, row: int, cells: Mapping[str, str]) -> Entry:
        """Return the entry of an old row with other ``cells``, which are given by column."""
        entry = self._source.entries[self._entry_of_row[row]]
        changed = dict(entry)
        for name, cell in cells.items():
            key = self._wording.key(name)
            if key not in entry:
                # An expense may be written as "amount", and an opening balance as "income".
                old_value = self._old.values[name][row]
                key = next((own for own, number in _numbers(entry).items() if number == old_value), key)
            if cell:
                changed[key] = self._wording.cell(name, cell)
            else:
                changed.pop(key, None)
        return changed

    def _with_closing(self, edits: _Edits, wanted: WantedTable) -> Iterator[_Edits]:
        """Yield ``edits`` with each way to treat the entries that are not rows, such as totals."""
        entries = self._source.entries
        yield edits
        others = sorted(set(range(len(entries))) - set(self._entry_of_row))
        if others and wanted.closing:
            last_entry = entries[others[-1]]
            amount = wanted.closing[self._old.schema.name_of("balance") or ""]
            for key in _numbers(last_entry):
                yield edits | {others[-1]: [{**last_entry, key: amount}]}
        edits = edits | {index: [] for index in others}
        if wanted.closing:
            last = max(self._entry_of_row)
            edits[last] = [*edits.get(last, [dict(entries[last])]), self._wording.entry(wanted.closing)]
        if others or wanted.closing:
            yield edits


def _numbers(entry: Mapping[str, str]) -> dict[str, Decimal]:
    """Return the values of an entry that are plain numbers, by key."""
    numbers = {}
    for key, cell in entry.items():
        try:
            number = Decimal(cell.replace(",", ""))
        except InvalidOperation:
            continue
        if number.is_finite():
            numbers[key] = number
    return numbers


def _filled(row: Mapping[str, str]) -> Entry:
    return {name: cell for name, cell in row.items() if cell}


def _opening_comments(text: str) -> str:
    return "".join(takewhile(lambda line: line.startswith("#"), text.splitlines(keepends=True)))
