"""Fills in the group where a list names it only once, above the group's rows or in the first of them.

A group is a villagers' group (村民小组), the subdivision of a village.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.book_names import title_label
from generator.read.formats.cells.group_titles import numbered_groups
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.heading.header_rows import GroupStart

_GROUP_NAME = lazy_regex(
    r"(?:第?[一二三四五六七八九十0-9]{1,3}|[\u3400-\u9fff]{1,4})(?:村民小组|居民小组|小组|组|社|队|屯|湾|院落)"
)
_ANY_GROUP = lazy_regex("第?[一二三四五六七八九十0-9]{1,3}(?:村民)?小?组")


def group_in_titles(texts: Sequence[str], village: str = "", schemes: Collection[str] = ()) -> str:
    """Return the villagers' group named by the first text that mentions any, or "" if it names several.

    The names of the list's ``village`` and of its possible ``schemes`` are not part of a group's name.
    """
    for label in map(title_label, texts):
        if mentions := set(_ANY_GROUP.findall(label)):
            groups = numbered_groups(label, village, schemes)
            return groups.pop() if len(mentions) == len(groups) == 1 else ""
    return ""


def is_group_name(text: str) -> bool:
    """Return whether a text is the name of a villagers' group."""
    return _GROUP_NAME.fullmatch(text) is not None


def is_place_name(text: str) -> bool:
    """Return whether a text is the name of a group, a village or a township."""
    return is_group_name(text) or (len(text) > 2 and text.endswith(("村", "社区", "镇", "乡")))


class GroupNames:
    """Fills in the villagers' group of rows that omit it. Use a new instance for each table."""

    def __init__(
        self, schema: TableSchema, reporter: FindingFactory, starts: Sequence[GroupStart] = ()
    ) -> None:
        # Fill down only in lists of persons. In other tables the group is what a row is about, and never
        # repeats.
        self._column = schema.name_of("group") if schema.name_of("person") else None
        self.is_required = self._column is not None and schema.field_named(self._column).is_required
        self._reporter = reporter
        self._starts = list(reversed(starts))
        self._name = ""
        self._is_caption = False
        self._filled = 0

    def reach(self, row: int) -> None:
        """Use the group of the block that ``row`` is in. Rows must be reached from top to bottom."""
        while self._starts and self._starts[-1].row <= row:
            self._name = self._starts.pop().group
            self._is_caption = True

    def is_name(self, text: str) -> bool:
        """Return whether a text names a villagers' group; False unless the table lists persons by group."""
        return self._column is not None and _GROUP_NAME.fullmatch(text) is not None

    def open(self, name: str) -> bool:
        """Use the villagers' group ``name`` for the next rows. Return False if it is not a group's name."""
        if self.is_name(name):
            self._name = name
            self._is_caption = True
        return self.is_name(name)

    def fill(self, cells: dict[str, str]) -> None:
        """Write the last villagers' group seen into ``cells`` if they have none; else remember theirs."""
        if self._column is None:
            return
        if cells[self._column]:
            self._name = cells[self._column]
            self._is_caption = False
        elif self._name:
            cells[self._column] = self._name
            self._filled += not self._is_caption

    def findings(self) -> Iterator[CellFinding]:
        """Yield one finding for all rows that took their group from the row above, not from a heading."""
        if self._filled and self._column is not None:
            message_args = {"column": self._column, "count": self._filled}
            yield self._reporter.finding("sheet-group-continued", None, under=self._column, **message_args)
