"""Converts a table that is written as a YAML list of entries to the CSV text of the same table.

Everything that reads a table works on that text, so the two formats cannot give different rows or verdicts.
The content decides what is converted, because git's history and the desk pass tables without their file
names. ``read/tables/yaml_file.py`` makes sure that a record's suffix agrees with its content.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import islice
from typing import Any, NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_edit import with_entries
from generator.core.config.strict_yaml.yaml_result import YamlPath, YamlProblem, YamlText
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.size_limits import LIMITS, ReadLimits
from generator.read.formats.cells.normalise_label import folded, plain_heading
from generator.read.formats.cells.text_file import COLUMN_LIMIT, ROW_LIMIT
from generator.read.formats.csv_text import format_csv
from generator.read.formats.yaml_sides import are_sides, is_unclear, side_heading, with_side
from generator.read.formats.yaml_titles import TitleLine, title_lines

# Any blank lines, comments and markers of a document, then perhaps one key, then the beginning of a list.
_PREAMBLE = r"(?:\s++|[#%][^\r\n]*+|---(?=\s))*+"
# A key in quotation marks may contain a colon, as "Unit: 10,000 yuan" does.
_KEY = r"""(?:"[^\r\n"]*+" *|'[^\r\n']*+' *|[^\r\n:]++):"""
_LIST_START = lazy_regex(rf"\ufeff?{_PREAMBLE}(?:{_KEY}{_PREAMBLE})?(?:-\s|\[)")
_KEY_START = lazy_regex(rf"\ufeff?{_PREAMBLE}{_KEY}")
_LATER_LIST = lazy_regex(rf"[\r\n](?![\s#%]){_KEY}{_PREAMBLE}(?:-\s|\[)")
_FIRST_LINE = 1_000
# The reader looks for the headings only in a table's first rows.
_MOST_TITLE_LINES = 18
_SIZE_CODES = ("rows-too-many", "columns-too-many")


class YamlTable(NamedTuple):
    """A list of entries. Its keys are the headings, and ``list_key`` is the key above the list, if any.

    A key that the file spells in several ways has its first spelling in ``keys`` and in all ``entries``.
    A ledger may have a list of income and one of expenses. ``list_key`` is then the first of their keys, and
    the first of ``keys`` is a column of sides, which the file does not have.
    """

    document: YamlText
    list_key: str | None
    keys: tuple[str, ...]
    entries: tuple[Mapping[str, str], ...]
    # The rows of the CSV text above its headings.
    titles: tuple[TitleLine, ...] = ()
    # The key of the second list, if income and expenses each have one.
    second_key: str | None = None

    @property
    def other_keys(self) -> dict[str, object]:
        """Return the keys beside the list, with their values. Documents and settings have such keys too."""
        if self.list_key is None:
            return {}
        lists = (self.list_key, self.second_key)
        return {key: value for key, value in self.document.value.items() if key not in lists}

    @property
    def header_row(self) -> int:
        """Return the number, from 1, of the row of the CSV text that has the headings."""
        return len(self.titles) + 1

    @property
    def key_row(self) -> int | None:
        """Return the index of the row of the CSV text that has the key above the list, if one does."""
        return next((row for row, title in enumerate(self.titles) if title.path == (self.list_key,)), None)

    def csv_text(self, blank_header: Sequence[str] = ()) -> str:
        """Return the table as CSV. A list without entries has no keys, and gets ``blank_header``."""
        rows: list[Sequence[str]] = [title.cells for title in self.titles]
        rows.append(self.keys or blank_header)
        for entry in self.entries:
            rows.append([entry.get(key, "") for key in self.keys])
        return format_csv(rows)

    def entry_path(self, index: int) -> YamlPath:
        """Return the path of an entry in the document."""
        if self.list_key is None:
            return (index,)
        if self.second_key is not None:
            first_length = len(self.document.value[self.list_key])
            if index >= first_length:
                return (self.second_key, index - first_length)
        return (self.list_key, index)

    def entry_line(self, index: int) -> int:
        """Return the line on which an entry begins."""
        return self.document.line_of(*self.entry_path(index))

    def written_key(self, index: int, key: str) -> str:
        """Return ``key`` as an entry spells it in the file; unchanged if the entry lacks that key."""
        entry = self.document.value
        for step in self.entry_path(index):
            entry = entry[step]
        if key in entry:
            return key
        return next((entry_key for entry_key in entry if folded_key(entry_key) == folded_key(key)), key)

    def as_written(self, index: int, cells: Mapping[str, str]) -> dict[str, str]:
        """Return new ``cells`` for an entry, with the keys as that entry spells them."""
        return {self.written_key(index, key): cell for key, cell in cells.items()}

    def with_edits(self, text: str, edits: Mapping[int, Mapping[str, str]]) -> str:
        """Return the file's ``text`` with other cells in the entries at the indexes of ``edits``."""
        if self.list_key is None or self.second_key is None:
            return with_entries(text, self.list_key, edits)
        first_length = len(self.document.value[self.list_key])
        in_first = {index: cells for index, cells in edits.items() if index < first_length}
        in_second = {index - first_length: cells for index, cells in edits.items() if index >= first_length}
        return with_entries(with_entries(text, self.list_key, in_first), self.second_key, in_second)

    def line_of(self, row: int, key: str = "") -> int:
        """Return the YAML line for a ``row`` of the CSV text: that of ``key``, or else of the entry.

        A heading is on the line where its key first appears.
        """
        if 0 < row < self.header_row:
            return self.document.line_of(*self.titles[row - 1].path)
        index = row - self.header_row - 1
        if index == -1 and key in self.keys:
            index = next(number for number, entry in enumerate(self.entries) if key in entry)
        if not 0 <= index < len(self.entries):
            return self.document.line_of(self.list_key or 0)
        return self.document.line_of(*self.entry_path(index), self.written_key(index, key))


def folded_key(key: str) -> str:
    """Return what all spellings of a key have in common, such as expense for Expense and EXPENSE."""
    return folded(plain_heading(key)) or key


def as_csv(text: str) -> str:
    """Return the CSV text of a YAML table. Any other text, such as CSV, is returned unchanged."""
    table = yaml_table(text)
    return text if table is None else table.csv_text()


def yaml_table(text: str) -> YamlTable | None:
    """Return the table in ``text``, or None unless the text is a valid YAML table."""
    # Most tables are CSV, and must not wait for a YAML parser.
    if not may_be_yaml_table(text):
        return None
    table = read_yaml_table(text)
    return table if isinstance(table, YamlTable) else None


def size_problem(text: str) -> YamlProblem | None:
    """Return the problem of a YAML table that has too many rows or columns; None for any other text."""
    problems = read_yaml_table(text) if may_be_yaml_table(text) else []
    if isinstance(problems, YamlTable):
        return None
    return next((problem for problem in problems if problem.code in _SIZE_CODES), None)


def too_many_keys(document: YamlText, limits: ReadLimits) -> YamlProblem | None:
    """Return the problem of a document with more top-level keys than it could have rows in CSV."""
    if not isinstance(document.value, dict) or len(document.value) <= limits.tally_rows:
        return None
    key = list(document.value)[limits.tally_rows]
    return YamlProblem("rows-too-many", document.line_of(key), {"limit": str(limits.tally_rows)})


def may_be_yaml_table(text: str) -> bool:
    """Return whether ``text`` is a YAML list at first sight, alone or under one of its keys."""
    # Most CSV files begin with a heading, and the commit hook then need not compile the pattern.
    first_line = text[:_FIRST_LINE].partition("\n")[0]
    if first_line.removeprefix("\ufeff")[:1].isalnum() and ":" not in first_line:
        return False
    if _LIST_START.match(text):
        return True
    return bool(":" in text and _KEY_START.match(text) and _LATER_LIST.search(text))


# One file is converted for the privacy scan, for the reader and for its download.
@lru_cache(maxsize=4)
def read_yaml_table(text: str) -> YamlTable | list[YamlProblem]:
    """Return the table in a YAML text, or the problems that prevent it from being read."""
    document = read_yaml(text.removeprefix("\ufeff"))
    if document.problems:
        return list(document.problems)
    list_key = None
    second_key = None
    entries = document.value
    list_keys = _list_keys(entries)
    titles = tuple(islice(title_lines(document, list_keys), _MOST_TITLE_LINES + 1)) if list_keys else ()
    may_be_table = list_keys and len(titles) <= _MOST_TITLE_LINES
    if not may_be_table and (problem := too_many_keys(document, LIMITS)):
        return [problem]
    if are_sides(list_keys):
        list_key, second_key = list_keys
        entries = entries[list_key] + entries[second_key]
    elif len(list_keys) > 1:
        return [_shape_problem(document.line_of(list_keys[1]), _("a second list of entries begins here"))]
    elif list_keys:
        list_key = list_keys[0]
        entries = entries[list_key]
    if not isinstance(entries, list) or not may_be_yaml_table(text):
        return [_shape_problem(document.line_of(list_key or ""), _("the file is not one list of entries"))]
    if len(titles) > _MOST_TITLE_LINES:
        line = document.line_of(*titles[_MOST_TITLE_LINES].path)
        return [_shape_problem(line, _("there are too many keys beside the list"))]
    if len(entries) > ROW_LIMIT:
        return [YamlProblem("rows-too-many", 1, {"limit": str(ROW_LIMIT)})]
    # Count the columns first, because the search for problems reads a line once for each of its keys.
    if len({key for entry in entries if isinstance(entry, dict) for key in entry}) > COLUMN_LIMIT:
        return [YamlProblem("columns-too-many", 1, {"limit": str(COLUMN_LIMIT)})]
    table = YamlTable(document, list_key, (), (), titles, second_key)
    lines = re.split("\r\n?|\n", text)
    entries = [_with_bracketed_texts(entry, table, index, lines) for index, entry in enumerate(entries)]
    problems = list(_entry_problems(table, entries, lines))
    if problems:
        return problems
    entries = [_without_nulls(entry, table, index) for index, entry in enumerate(entries)]
    if second_key is not None:
        if problem := _side_problem(table, entries):
            return [problem]
        heading = side_heading(second_key)
        entries = [with_side(entry, _key_above(table, index), heading) for index, entry in enumerate(entries)]
    entries = with_one_spelling(entries)
    return table._replace(keys=_ordered_keys(entries), entries=tuple(entries))


def _side_problem(table: YamlTable, entries: Sequence[Mapping[str, str]]) -> YamlProblem | None:
    """Return a problem for the first entry that may not be on the side of its list."""
    for index, entry in enumerate(entries):
        if is_unclear(entry, _key_above(table, index)):
            what = _("this entry may be income or an expense; write its amount after “income:” or “expense:”")
            return _shape_problem(table.entry_line(index), what)
    return None


def _key_above(table: YamlTable, index: int) -> str:
    return str(table.entry_path(index)[0])


def _list_keys(value: object) -> list[str]:
    """Return the top-level keys that hold entries. If none does, a table without entries has one list."""
    if not isinstance(value, dict):
        return []
    lists = [key for key, inner in value.items() if isinstance(inner, list)]
    of_entries = [key for key in lists if any(isinstance(entry, dict) for entry in value[key])]
    empty = [key for key in lists if not value[key]]
    return of_entries or empty[:1] or lists[:1]


def with_one_spelling(entries: Sequence[Mapping[str, str]]) -> list[dict[str, str]]:
    """Return ``entries`` with each key spelt as it is where it first appears."""
    first_spellings: dict[str, str] = {}
    spellings: dict[str, str] = {}
    for key in dict.fromkeys(key for entry in entries for key in entry):
        spellings[key] = first_spellings.setdefault(folded_key(key), key)
    return [{spellings[key]: cell for key, cell in entry.items()} for entry in entries]


def _ordered_keys(entries: Sequence[Mapping[str, str]]) -> tuple[str, ...]:
    """Return all keys. One that earlier entries left out comes before the key that follows it."""
    keys: list[str] = []
    for entry in entries:
        if set(keys).issuperset(entry):
            continue
        position = len(keys)
        for key in reversed(list(entry)):
            if key in keys:
                position = keys.index(key)
            else:
                keys.insert(position, key)
    return tuple(keys)


def _entry_problems(
    table: YamlTable, entries: Sequence[object], lines: Sequence[str]
) -> Iterator[YamlProblem]:
    """Yield a problem for each entry that is not a row, repeated key, and value that is not a cell."""
    previous_line = 0
    for index, entry in enumerate(entries):
        path = table.entry_path(index)
        line = table.document.line_of(*path)
        if line == previous_line:
            # Findings and pages identify a row by its line.
            yield _shape_problem(line, _("several entries begin on this line"))
            return
        previous_line = line
        if isinstance(entry, dict):
            seen_keys = set()
            for key, value in entry.items():
                key_line = table.document.line_of(*path, key)
                if folded_key(key) in seen_keys:
                    yield YamlProblem("yaml-duplicate-key", key_line, {"key": key})
                seen_keys.add(folded_key(key))
                yield from _cell_problems(key, value, key_line, lines[key_line - 1])
        else:
            yield _shape_problem(line, _("this entry has no keys"))


def _cell_problems(key: str, value: object, line: int, source: str) -> Iterator[YamlProblem]:
    if not isinstance(value, str):
        yield _shape_problem(line, _("this key has a list or further keys instead of one value"))
    elif not value and not _has_colon(key, source):
        # In {income: 1,200}, YAML ends the value at the comma, and reads 200 as another key.
        yield YamlProblem("yaml-quotes", line, {"what": _("the value contains a comma")})


def _with_bracketed_texts(entry: Any, table: YamlTable, index: int, lines: Sequence[str]) -> Any:
    """Return an entry in which a cell such as [separate entry] is text, although YAML reads it as a list."""
    if not isinstance(entry, dict):
        return entry
    cells = dict(entry)
    for key, value in entry.items():
        if isinstance(value, list) and len(value) == 1:
            text = f"[{value[0]}]"
            if text in lines[table.document.line_of(*table.entry_path(index), key) - 1]:
                cells[key] = text
    return cells


def _has_colon(key: str, source: str) -> bool:
    return re.search(rf"{re.escape(key)}[\"']?\s*:", source) is not None


def _without_nulls(entry: Mapping[str, str], table: YamlTable, index: int) -> dict[str, str]:
    """Return an entry in which an unquoted null, which programs write for an empty cell, is empty."""
    path = table.entry_path(index)
    return {key: "" if (*path, key) in table.document.nulls else value for key, value in entry.items()}


def _shape_problem(line: int, what: str) -> YamlProblem:
    return YamlProblem("yaml-table", line, {"what": what})
