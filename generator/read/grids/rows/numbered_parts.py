"""Decides by their sum whether rows indented or numbered 2.1, (1) or ① break down the row above.

A part is a row whose amount is already included in the row above, so it must not be imported again.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import FigureLine, Likeness

# The start of a sub-item: ①, (1), 1), a., a bullet, or a dash before a word.
_SUBITEM_MARK = lazy_regex(
    r"\s*(?:[①-⒇]|[(（][0-9]{1,2}[)）]|[0-9]{1,2}[)）]|[a-h][.、)）]|[·•]|[-—－]+\s*[^\W0-9])"
)
# A number such as 2.1 or 2-1. The group is the number of the row that it belongs to.
_SUBNUMBER = lazy_regex(r"([^.-]+)[.-]0*[^0]")


class NumberedLine(NamedTuple):
    """A row's amounts, with its row number and its label exactly as they were typed."""

    line: FigureLine
    number: str
    label: str
    has_indent: bool = False

    @property
    def is_indented(self) -> bool:
        """Return whether the label is indented, by the cell's style or by more than one stray space."""
        return self.has_indent or self.label.startswith(("  ", "\u3000"))


@dataclass(slots=True)
class _Breakdown:
    """A row and its sub-items. ``is_subordinate`` is set if any is indented or numbered like 2.1 or 2-1."""

    whole: NumberedLine
    parts: list[FigureLine] = field(default_factory=list)
    is_subordinate: bool = False


def mark_numbered_parts(lines: Sequence[NumberedLine]) -> None:
    """Mark sub-items that add up to the row above as its breakdown.

    There must be at least two, and the row above must have a row number or a date. A sub-item that is
    indented or numbered like 2-1, but does not add up, is marked as ambiguous.
    """
    for breakdown in _breakdowns(lines):
        whole, parts = breakdown.whole.line, breakdown.parts
        # Only a data row has a breakdown. A heading such as 一、支出 (I. Expenses) is the total of the rows
        # below it.
        is_entry = normalise_label(breakdown.whole.number).isdigit() or bool(whole.day)
        if not (whole.figure and is_entry):
            continue
        sum_of_parts = sum(part.figure or 0 for part in parts)
        is_same_side = all(part.flow * whole.flow >= 0 for part in parts)
        is_exact = len(parts) > 1 and sum_of_parts == whole.figure and is_same_side
        if is_exact or breakdown.is_subordinate:
            for part in parts:
                part.may_be_entry = not is_exact and part.hint is not Role.PART
                part.hint = Role.PART
                part.likeness = Likeness.NONE


def _breakdowns(lines: Sequence[NumberedLine]) -> list[_Breakdown]:
    """Return the rows that are followed by rows numbered or indented as their sub-items."""
    breakdowns: list[_Breakdown] = []
    if not lines:
        return breakdowns
    whole = lines[0]
    for line in lines[1:]:
        is_subordinate = bool(line.number) and _is_subnumber(line.number, whole.number)
        is_subordinate = is_subordinate or (line.is_indented and _is_indented_below(line, whole))
        if not (is_subordinate or _SUBITEM_MARK.match(line.number) or _SUBITEM_MARK.match(line.label)):
            whole = line
            continue
        if not breakdowns or breakdowns[-1].whole is not whole:
            breakdowns.append(_Breakdown(whole))
        breakdowns[-1].parts.append(line.line)
        breakdowns[-1].is_subordinate |= is_subordinate
    return breakdowns


def _is_indented_below(line: NumberedLine, whole: NumberedLine) -> bool:
    """Return whether an indented row is below ``whole``, is not larger, and lacks its own number or date."""
    if whole.is_indented:
        return False
    is_independent = (
        bool(line.number.strip()) or line.line.day not in ("", whole.line.day) or line.line.worded
    )
    part, figure = (abs(numbered.line.figure or Decimal(0)) for numbered in (line, whole))
    is_less = part <= figure and line.line.flow * whole.line.flow >= 0
    return is_less and not (is_independent or whole.line.worded)


def _is_subnumber(number: str, whole: str) -> bool:
    """Return whether ``number`` is a sub-number of ``whole``: 2.1 and 2-1 belong to 2, but 2.0 does not."""
    match = _SUBNUMBER.match(normalise_label(number))
    return match is not None and match[1].isdigit() and match[1] == normalise_label(whole)
