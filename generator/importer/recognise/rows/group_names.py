"""Fills in the group where a list names it only once, above the group's rows or in the first of them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.importer.cell_findings import CellFinding, FindingFactory
from generator.model.item import TableSchema
from generator.readers.grid import Cell
from generator.readers.normalise_label import normalise_label
from generator.system.lazy_regex import lazy_regex

_NAME = lazy_regex(
    r"(?:第?[一二三四五六七八九十0-9]{1,3}|[\u3400-\u9fff]{1,4})(?:村民小组|居民小组|小组|组|社|队|屯|湾|院落)"
)


def is_place_name(text: str) -> bool:
    """Return whether a text is the name of a group, a village or a township."""
    return _NAME.fullmatch(text) is not None or (len(text) > 2 and text.endswith(("村", "社区", "镇", "乡")))


class GroupNames:
    """Fills in the group of rows that do not repeat it; made anew for each table."""

    def __init__(self, schema: TableSchema, reporter: FindingFactory) -> None:
        # Only in lists of persons: in other tables the group is the subject of a row and never repeats.
        self._column = schema.name_of("group") if schema.name_of("person") else None
        self._speaker = reporter
        self._name, self._is_caption, self._filled = "", False, 0

    @property
    def current(self) -> str:
        """Return the group of the last record."""
        return self._name

    def opens(self, cells: Sequence[Cell]) -> bool:
        """Return whether a row holds only a group's name, and if so use that group for the next rows."""
        words = [normalise_label(cell.text).rstrip(":") for cell in cells if not cell.is_blank]
        return len(set(words)) == 1 and self.open(words[0])

    def is_name(self, text: str) -> bool:
        """Return whether a text is the name of a group, in a table that has groups."""
        return self._column is not None and _NAME.fullmatch(text) is not None

    def open(self, name: str) -> bool:
        """Use the group ``name`` for the next rows; return False if it is no group's name."""
        if self.is_name(name):
            self._name, self._is_caption = name, True
        return self.is_name(name)

    def fill(self, cells: dict[str, str]) -> None:
        """Fill in the group of a record that has none."""
        if self._column is None:
            return
        if cells[self._column]:
            self._name, self._is_caption = cells[self._column], False
        elif self._name:
            cells[self._column] = self._name
            self._filled += not self._is_caption

    def remarks(self) -> Iterator[CellFinding]:
        """Yield one finding for all rows whose group was filled in."""
        if self._filled and self._column is not None:
            facts = {"column": self._column, "count": self._filled}
            yield self._speaker.remark("sheet-group-continued", None, under=self._column, **facts)
