"""Turns the keys beside a YAML table's list into the lines that the same CSV has above its headings.

The reader of tables already finds the balances, the unit, the village and the period in such lines.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_edit import with_cells
from generator.core.config.strict_yaml.yaml_result import YamlPath, YamlText
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.meanings.matcher import MeaningWords

_NOT_OF_MONEY = MeaningWords("title_label")


class TitleLine(NamedTuple):
    """A line of the title, made from the ``value`` at ``path``. The list's own key has no value."""

    path: YamlPath
    label: str
    value: str = ""

    @property
    def text(self) -> str:
        """Return the line as one text."""
        return f"{self.label}: {self.value}" if self.value else self.label

    @property
    def is_amount(self) -> bool:
        """Return whether the value is a number that may be money."""
        return bool(self.value) and read_amount(self.value) is not None and not self.is_reference

    @property
    def is_reference(self) -> bool:
        """Return whether the key names something other than money, such as a year."""
        return _NOT_OF_MONEY.is_all_of(_label(self.path[-1:]))

    @property
    def cells(self) -> list[str]:
        """Return the line's cells. An amount has its own cell, where the reader never overlooks it."""
        return [f"{self.label}:", self.value] if self.is_amount else [self.text]


def title_lines(document: YamlText, list_keys: Sequence[str]) -> Iterator[TitleLine]:
    """Yield a line for the key of a single list, and for each value beside the lists, in the file's order."""
    for key, value in document.value.items():
        if key not in list_keys:
            yield from _lines_of(document, (key,), value)
        elif key and len(list_keys) == 1:
            yield TitleLine((key,), key)


def with_title_cells(text: str, line: TitleLine, cells: Sequence[str]) -> str:
    """Return the YAML ``text`` with the value that ``line`` has once its cells are ``cells``."""
    *parents, key = line.path
    if not isinstance(key, str):
        return text
    written = " ".join(filter(None, cells))
    return with_cells(text, {key: written.partition(": ")[2]}, tuple(parents))


def _lines_of(document: YamlText, path: YamlPath, value: object) -> Iterator[TitleLine]:
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _lines_of(document, (*path, key), inner)
    elif isinstance(value, list):
        for index, inner in enumerate(value):
            yield from _lines_of(document, (*path, index), inner)
    elif not value or path in document.nulls:
        # A key without a value may itself be a title.
        yield TitleLine(path, _label(path))
    else:
        yield TitleLine(path, _label(path), str(value))


def _label(path: YamlPath) -> str:
    """Return the keys of a path as a title spells them, such as "Opening balance" for opening_balance."""
    words = " ".join(key for key in path if isinstance(key, str)).replace("_", " ")
    return words[:1].upper() + words[1:]
