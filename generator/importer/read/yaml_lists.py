"""Reads payments that a YAML file gives as names with amounts, or in several lists, as a workbook.

Each list becomes a sheet, whose title lines are the keys above the list and the values beside it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import PurePath
from typing import Any, NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.names.english_dictionary import Usage, usage_of
from generator.core.values.item import DisclosureItem
from generator.core.values.schemes import without_words
from generator.core.values.surnames import SURNAMES
from generator.importer.recognise.row_batches import OF_ANY_PERIOD, OF_PAID_PERIOD
from generator.importer.workbooks.open_file import SHEET_LIMIT
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid, Workbook
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.text_file import TextProblem, new_text, read_text_grid
from generator.read.formats.csv_text import format_csv
from generator.read.formats.yaml_table import YamlTable, with_one_spelling, yaml_table
from generator.read.formats.yaml_titles import TitleLine
from generator.read.grids.titles.scheme_labels import heads_schemes

_TOTAL = MeaningWords("total")


class _PaymentList(NamedTuple):
    titles: tuple[Sequence[str], ...]
    entries: Sequence[Mapping[str, str]] = ()
    # The key directly above the list, if no other list is beside it. It may be any word, such as "rows".
    only_key: str = ""
    # Whether the first title is a key that may be a person's name instead of a scheme's.
    is_title_doubtful: bool = False


def payments_workbook(content: bytes, file: str, item: DisclosureItem) -> Workbook | None:
    """Return the lists of ``item`` in a YAML file; None for any other file, and for a plain YAML table."""
    if format_of(file) != "yaml" or not item.schema.name_of("person"):
        return None
    try:
        encoding, text = new_text(content)
        finder = _ListFinder(item)
        table = yaml_table(text)
        if table and not finder.has_other_shape(table):
            return None
        document = read_yaml(text.removeprefix("\ufeff"))
        if document.problems:
            return None
        lists = list(finder.lists(document.value, _PaymentList(())))
        if not 0 < len(lists) <= SHEET_LIMIT:
            return None
        names = map(str, range(1, len(lists) + 1)) if lists[1:] else [PurePath(file).stem]
        return Workbook(file, encoding, tuple(map(_grid, lists, names)))
    except TextProblem:
        # The reader of YAML tables reports the problem, and shows the usual form.
        return None


def _grid(payments: _PaymentList, name: str) -> Grid:
    entries = with_one_spelling(payments.entries)
    headings = list(dict.fromkeys(key for entry in entries for key in entry))
    rows = [[entry.get(heading, "") for heading in headings] for entry in entries]
    key_line = [[payments.only_key]] if payments.only_key else []
    grid = read_text_grid(format_csv([*payments.titles, *key_line, headings, *rows]), name)
    if payments.is_title_doubtful:
        return replace(grid, key_row=0)
    return replace(grid, key_row=len(payments.titles)) if key_line else grid


class _ListFinder:
    """Finds the lists in a YAML value. Raises TextProblem rather than leave any value out."""

    def __init__(self, item: DisclosureItem) -> None:
        self._item = item
        self._vocabulary = Vocabulary(item.schema)

    def lists(self, value: Any, outer: _PaymentList) -> Iterator[_PaymentList]:
        """Yield the lists in ``value``. ``outer`` has the titles that the keys around it give."""
        if isinstance(value, dict):
            yield from self._in_mapping(value, outer)
        elif not isinstance(value, list) or not all(isinstance(entry, dict) for entry in value):
            raise TextProblem("yaml-table")
        elif not all(map(_is_flat, value)):
            for entry in value:
                yield from self._in_mapping(entry, outer)
        elif self._are_pairs(value):
            yield outer._replace(entries=self._payments([pair for entry in value for pair in entry.items()]))
        elif value and not any(map(self._is_person_heading, value[0])) and outer.titles:
            # The rows name nobody, so a key or a value above them may be a person's name.
            raise TextProblem("yaml-table")
        elif value:
            yield outer._replace(entries=value, is_title_doubtful=False)

    def has_other_shape(self, table: YamlTable) -> bool:
        """Return whether a table's entries, or the values of a key beside it, are names with amounts."""
        for value in table.other_keys.values():
            if isinstance(value, dict) and _is_flat(value):
                names = (key for key in value if not self._is_label(key) and not _is_plain_key(key))
                if any(read_amount(value[name]) is not None for name in names):
                    return True
        return self._are_pairs(table.entries)

    def _are_pairs(self, entries: Sequence[Mapping[str, str]]) -> bool:
        """Return whether each entry is only a name with its amount."""
        return bool(entries) and all(len(entry) == 1 and not self._is_label(*entry) for entry in entries)

    def _in_mapping(self, mapping: Mapping[str, Any], outer: _PaymentList) -> Iterator[_PaymentList]:
        nested = {key: value for key, value in mapping.items() if not isinstance(value, str)}
        texts = {key: value for key, value in mapping.items() if key not in nested}
        labels = [key for key in texts if self._is_label(key) or _is_plain_key(key)]
        if nested:
            labels = [key for key in texts if key in labels or read_amount(texts[key]) is None]
        for key in labels:
            if not nested and not self._is_label(key) and any(map(str.isdigit, texts[key])):
                # Among payments, "wang: 350" may be one of them, and "budget: 5000" may not.
                raise TextProblem("yaml-table")
        outer = outer._replace(titles=(*outer.titles, *(self._title(key, texts[key]) for key in labels)))
        payments = self._payments([pair for pair in texts.items() if pair[0] not in labels])
        if payments and not nested:
            yield outer._replace(entries=payments)
        elif payments or not nested:
            raise TextProblem("yaml-table")
        elif all(map(self._is_one_payment, nested.values())):
            yield outer._replace(entries=[{_headings(key)[0]: key, **cells} for key, cells in nested.items()])
        else:
            for key, value in nested.items():
                if len(nested) == 1:
                    yield from self.lists(value, outer._replace(only_key=f"{outer.only_key} {key}".strip()))
                else:
                    yield from self.lists(value, self._below(key, outer))

    def _below(self, key: str, outer: _PaymentList) -> _PaymentList:
        """Return the titles of a list whose key tells it from other lists."""
        # A key may be a known scheme's slug, such as "farmland".
        name = self._item.schemes.get(key) or key.replace("_", " ")
        if self._is_label(name) or not self._is_scheme(name):
            return outer._replace(titles=([name], *outer.titles), is_title_doubtful=True)
        return outer._replace(titles=([name], _scheme_line(name), *outer.titles))

    def _is_scheme(self, key: str) -> bool:
        """Return whether a key names a scheme in known words."""
        schemes = self._item.open_schemes
        if key in self._item.schemes.values():
            return True
        return schemes is not None and schemes.is_harmless(key) and bool(without_words(key, schemes.general))

    def _payments(self, pairs: Sequence[tuple[str, str]]) -> list[dict[str, str]]:
        """Return a row for each name with its amount."""
        names = [name for name, _amount in pairs]
        if any(map(self._is_scheme, names)):
            # The file lists schemes below each person, and a person's name must not become a scheme's.
            raise TextProblem("yaml-table")
        if any(_is_unlike_name(name, names) for name in (*names[:1], *names[-1:])):
            # A figure above or below the payments, such as a budget, must not be published as one of them.
            raise TextProblem("yaml-table")
        return [dict(zip(_headings(pair[0]), pair, strict=True)) for pair in pairs]

    def _is_person_heading(self, key: str) -> bool:
        field = self._vocabulary.field_called(key)
        return field is not None and field.role == "person"

    def _is_one_payment(self, value: object) -> bool:
        """Return whether the value below a key has the cells of a row, so that the key is a person's name."""
        if not isinstance(value, dict) or not _is_flat(value):
            return False
        fields = filter(None, map(self._vocabulary.field_called, value))
        has_headings = all(self._is_label(key) or _is_plain_key(key) for key in value)
        return has_headings and any(field.role == "amount" for field in fields)

    def _is_label(self, key: str) -> bool:
        """Return whether a key is known not to be a person's name."""
        if OF_ANY_PERIOD.search(key) or OF_PAID_PERIOD.search(key) or TitleLine((key,), key).is_reference:
            return True
        return bool(self._vocabulary.field_called(key)) or heads_schemes(key, self._item)

    def _title(self, key: str, value: str) -> list[str]:
        if self._is_person_heading(key):
            # Beside a list, "name" is the name of the list.
            return _scheme_line(value) if self._is_scheme(value) else [value]
        return TitleLine((key,), key.replace("_", " ").capitalize(), value).cells


def _scheme_line(name: str) -> list[str]:
    return [f"Scheme: {name}" if name.isascii() else f"补贴项目: {name}"]


def _is_unlike_name(key: str, keys: Sequence[str]) -> bool:
    """Return whether a key has only ordinary English words, or lacks the surname that most keys have."""
    if _TOTAL.find(key):
        # The reader of tables compares a total with the rows.
        return False
    if not key.isascii():
        return key[:1] not in SURNAMES and 2 * sum(other[:1] in SURNAMES for other in keys) >= len(keys)
    words = key.lower().split()
    # A short word, such as "he" or "an", may be a syllable of a Chinese name.
    return all(usage_of(word) is Usage.ORDINARY for word in words) and any(len(word) > 3 for word in words)


def _is_flat(mapping: Mapping[str, object]) -> bool:
    return all(isinstance(value, str) for value in mapping.values())


def _is_plain_key(key: str) -> bool:
    """Return whether a key is written as YAML's keys usually are, and as names are not."""
    return key.isascii() and key.islower() and " " not in key


def _headings(name: str) -> tuple[str, str]:
    """Return the headings of the names and of the amounts, in the script of a name."""
    return ("name", "amount") if name.isascii() else ("姓名", "金额")
