"""Looks up the clerk's answers about ambiguous rows, from this import or an earlier one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from string import ascii_letters
from typing import Protocol

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import cell_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import ANSWERS, Role, answer_word
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.row_data.figure_line import FigureLine, Likeness

# The topic ("row") under which these answers are saved.
_TOPIC = "行"
_VARIABLE_TEXT = lazy_regex(
    r"[0-9]+(?:[-~至到.,、][0-9]+)*(?:年度?|月份?|[日号元人个份户次笔天名]|季度)?"
    r"|第?[一二三四本上]季度?|(?:十[一二]?|[一二三四五六七八九元本上当])月份?|[上下]半年|[\W_]"
)


@lru_cache(maxsize=8192)
def wording_of(text: str) -> str:
    """Remove dates, counts and punctuation from a label, so that it matches from month to month.

    For example, 付护林员10月工资（2人）, "October's wages for 2 rangers", becomes 付护林员工资 (rangers'
    wages).
    """
    return _VARIABLE_TEXT.sub("", normalise_label(text).replace("第", ""))


class Memory(Protocol):
    """A village's saved answers, by topic and wording."""

    def answer(self, topic: str, wording: str) -> str | None:
        """Return what was answered about ``wording``, or None."""

    def learn(self, topic: str, wording: str, answer: str) -> None:
        """Record an answer."""


@dataclass(frozen=True, slots=True)
class RowAnswers:
    """The clerk's answers for one sheet.

    ``given`` are those of this import, by cell (C5) or row (5); ``remembered`` are saved ones, by a row's
    label. ``headings`` are the headings that the clerk has mapped to a field. ``proved_entries`` are the
    rows, from 0, that need no answer because another account has their other half.
    """

    given: Mapping[str, Role] = field(default_factory=dict)
    remembered: Memory | None = None
    headings: frozenset[str] = frozenset()
    proved_entries: frozenset[int] = frozenset()

    @property
    def is_empty(self) -> bool:
        """Return whether no row can have an answer."""
        return not self.given and self.remembered is None and not self.proved_entries

    @property
    def rows(self) -> set[int]:
        """Return the rows, from 0, that this import has an answer about."""
        return {int(cell.lstrip(ascii_letters)) - 1 for cell in self.given}

    def of_cell(self, row: int, column: int) -> Role | None:
        """Return the role, such as total or opening balance, that the user gave a cell or else its row.

        Return None if the user answered for neither. ``row`` and ``column`` count from 0.
        """
        return self.given.get(cell_name(row, column)) or self.given.get(cell_name(row, None))

    def of_row(self, row: int, block: TableBlock) -> Role | None:
        """Return the answer for any cell that ``block`` has in a row."""
        if not self.given:
            return None
        roles = (self.of_cell(row, column) for column in range(block.first, block.last + 1))
        return next(filter(None, roles), None)

    def apply(self, line: FigureLine, block: TableBlock) -> None:
        """Apply the clerk's answer about a row or its label, and save a new answer for later imports."""
        if role := self.of_row(line.row, block):
            line.worded = role
            line.is_answered = True
            # Do not remember that a payment was excluded: next month's payment with the same label may be
            # valid.
            if self.remembered and (role is Role.ENTRY or not line.likeness):
                self.remembered.learn(_TOPIC, _label_key(line), answer_word(role))
        elif line.worded is None and line.row in self.proved_entries:
            line.worded = Role.ENTRY
            line.is_answered = True
        elif line.worded is None and (role := self._recall(line)):
            if role is Role.ENTRY:
                line.is_recalled = True
                line.hint = None
                line.likeness = Likeness.CELLS
            elif role in (Role.TOTAL, Role.OPENING, Role.CLOSING) and line.likeness < Likeness.CELLS:
                line.worded = role
            else:
                line.hint = role

    def _recall(self, line: FigureLine) -> Role | None:
        if self.remembered is None:
            return None
        return ANSWERS.get(self.remembered.answer(_TOPIC, _label_key(line)) or "")


def _label_key(line: FigureLine) -> str:
    """Return the key under which an answer is saved. "Last month" and "this month" get different keys."""
    return wording_of(line.label.replace("上月", "上期").replace("本月", "本期"))
