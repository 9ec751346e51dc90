"""A YAML table as a sheet. Each entry keeps its style, and its comments move with it."""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.core.config.strict_yaml.yaml_edit import entry_text
from generator.core.config.strict_yaml.yaml_reader import read_spans
from generator.core.config.strict_yaml.yaml_result import Span
from generator.editing.sheet import EditedRow, Sheet
from generator.read.formats.csv_text import format_csv
from generator.read.formats.yaml_table import YamlTable
from generator.read.formats.yaml_titles import TitleLine, with_title_cells


class YamlSheet(Sheet):
    """The title, the keys and the entries of a YAML table, as rows. An empty list gets ``header``."""

    def __init__(self, text: str, table: YamlTable, header: Sequence[str]) -> None:
        keys = table.keys or header
        titles = [title.cells for title in table.titles]
        entries = [[entry.get(key, "") for key in keys] for entry in table.entries]
        super().__init__([*titles, keys, *entries])
        self._end = "\r\n" if "\r\n" in text else "\n"
        self._text = text if text.endswith("\n") else text + self._end
        self._table = table
        self._first = table.header_row
        self._keys = self.rows[self._first - 1]
        self._list_path = () if table.list_key is None else (table.list_key,)

    def csv_text(self) -> str:
        """Return the table as CSV."""
        return format_csv([row.cell(column) for column in self._columns_of(row)] for row in self.rows)

    def text(self) -> str:
        """Return the text of the file."""
        rows = self.rows[self._first :]
        edits = {}
        for row in rows:
            if row.origin is not None and not self._is_unchanged(row):
                edits[row.origin - self._first] = self._changed_cells(row, row.origin)
        text = self._table.with_edits(self._text, edits)
        if self._is_rearranged():
            text = self._rearranged(text, rows)
        for title, row in zip(self._table.titles, self.rows, strict=False):
            cells = list(filter(None, row.cells.values()))
            if cells != title.cells:
                text = self._with_title(text, title, cells)
        return text

    def can_be_written(self) -> bool:
        """Return False if entries came, went or changed their side in a file with a list for each side."""
        if self._table.second_key is None:
            return True
        if self._is_rearranged():
            return False
        sides = [row.cell(0) for row in self.rows[self._first :]]
        return sides == [cells[0] for cells in self._stored[self._first :]]

    def _is_rearranged(self) -> bool:
        origins = [row.origin for row in self.rows[self._first :]]
        return origins != list(range(self._first, len(self._stored)))

    def _with_title(self, text: str, title: TitleLine, cells: Sequence[str]) -> str:
        """Return ``text`` with other ``cells`` in a line of the title, such as a new closing balance."""
        if title.value:
            return with_title_cells(text, title, cells)
        start = read_spans(text)[0][title.path].start
        return text[:start] + text[start:].replace(title.label, cells[0], 1)

    def _changed_cells(self, row: EditedRow, origin: int) -> dict[str, str]:
        stored = dict(enumerate(self._stored[origin]))
        cells = {
            self._keys.cells[column]: row.cell(column)
            for column in self.columns
            if row.cells.get(column, "") != stored.get(column, "")
        }
        # A column that was removed is empty in every entry.
        stored_keys = self._stored[self._first - 1]
        for column in stored.keys() - set(self.columns):
            cells[stored_keys[column]] = ""
        return self._table.as_written(origin - self._first, cells)

    def _rearranged(self, text: str, rows: Sequence[EditedRow]) -> str:
        """Return ``text`` with the entries of ``rows``, in their order."""
        spans, comments = read_spans(text)
        whole = spans[self._list_path]
        entries = [spans[self._table.entry_path(index)] for index in range(len(self._table.entries))]
        if not entries:
            return self._first_entries(text, whole, rows)
        bounds = [text.rfind("\n", 0, entries[0].start) + 1]
        bounds += [text.index("\n", entry.end) + 1 for entry in entries]
        indent = re.split("[^ ]", text[bounds[0] :])[0]
        # Each piece is an entry with the comments above it.
        pieces = []
        for entry, start, end in zip(entries, bounds, bounds[1:], strict=False):
            lacks_comma = not whole.is_block and not text[entry.end : end].lstrip().startswith(",")
            pieces.append(text[start : entry.end] + ("," if lacks_comma else "") + text[entry.end : end])
        kept = {row.origin - self._first for row in rows if row.origin is not None}
        notes = {}
        for index in set(range(len(entries))) - kept:
            # A comment on a line of its own may be about the entries that follow.
            above = (
                text for place, text in comments.items() if bounds[index] <= place < entries[index].start
            )
            notes[index] = "".join(f"{indent}{comment}{self._end}" for comment in above)
        parts = [text[: bounds[0]]]
        for row in rows:
            if row.origin is None:
                parts.append(
                    self._new_entry(row, indent, is_block=entries[0].is_block, has_dash=whole.is_block)
                )
                continue
            index = row.origin - self._first
            parts += [notes.pop(earlier) for earlier in sorted(notes) if earlier < index]
            parts.append(pieces[index])
        parts += [notes[index] for index in sorted(notes)]
        if whole.is_block and not rows:
            parts.append(f"{indent or ' ' * len(self._list_path)}[]{self._end}")
        return "".join([*parts, text[bounds[-1] :]])

    def _first_entries(self, text: str, empty_list: Span, rows: Sequence[EditedRow]) -> str:
        """Return the text of a list without entries, in which ``rows`` replace the brackets."""
        start = text.rindex("[", 0, empty_list.end)
        end = text.index("\n", empty_list.end) + 1
        indent = "  " * len(self._list_path)
        entries = "".join(self._new_entry(row, indent, is_block=True, has_dash=True) for row in rows)
        line_start = text.rfind("\n", 0, start) + 1
        rest = text[line_start:start].rstrip(" ") + text[empty_list.end : end]
        return text[:line_start] + (rest if rest.strip() else "") + entries + text[end:]

    def _new_entry(self, row: EditedRow, indent: str, *, is_block: bool, has_dash: bool) -> str:
        cells = {self._keys.cells[column]: row.cell(column) for column in self.columns if row.cell(column)}
        entry = entry_text(cells, f"{self._end}{indent}  " if is_block else None)
        return f"{indent}- {entry}{self._end}" if has_dash else f"{indent}{entry},{self._end}"
