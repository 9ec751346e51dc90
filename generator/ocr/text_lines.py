"""Recognised lines of text, their boxes, and the mapping back to the original picture."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any

Corner = tuple[float, float]
# Two lines share a row if their middles differ by less than this share of their height.
_ROW_TOLERANCE = 0.55


@dataclass(frozen=True, slots=True)
class Box:
    """An upright rectangle in the straightened picture, in pixels."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def width(self) -> float:
        """Return the width in pixels."""
        return self.right - self.left

    @property
    def height(self) -> float:
        """Return the height in pixels."""
        return self.bottom - self.top

    @property
    def middle(self) -> float:
        """Return the vertical centre."""
        return (self.top + self.bottom) / 2

    def overlaps(self, other: Box) -> bool:
        """Return whether two boxes share more than a quarter of the smaller one."""
        wide = min(self.right, other.right) - max(self.left, other.left)
        high = min(self.bottom, other.bottom) - max(self.top, other.top)
        smaller = min(self.width * self.height, other.width * other.height)
        return wide > 0 and high > 0 and wide * high > smaller / 4


@dataclass(frozen=True, slots=True)
class TextLine:
    """A stretch of text on one line.

    For each character, ``marks`` has its horizontal centre and ``sure`` its confidence from 0 to 1.
    ``is_red`` means red ink: a stamp or a negative amount.
    """

    text: str
    box: Box
    marks: tuple[float, ...]
    sure: tuple[float, ...]
    is_red: bool = False

    @property
    def sureness(self) -> float:
        """Return the mean confidence of the characters."""
        return sum(self.sure) / len(self.sure) if self.sure else 0.0

    def part(self, start: int, end: int) -> Box:
        """Return the box of the characters from ``start`` to ``end``, with a small margin."""
        margin = self.box.height * 0.4
        left = self.marks[start] - margin if start else self.box.left
        right = self.marks[end - 1] + margin if end < len(self.marks) else self.box.right
        return Box(left, self.box.top, right, self.box.bottom)


@dataclass(frozen=True, slots=True)
class PictureText:
    """The text recognised in a picture of ``width`` and ``height``.

    The boxes refer to the straightened picture of size ``straight``: the original, rotated about its centre
    by ``quarters`` right angles and ``slant`` radians.
    """

    lines: tuple[TextLine, ...]
    width: int
    height: int
    quarters: int = 0
    slant: float = 0.0
    straight: tuple[int, int] = (0, 0)

    def rows(self) -> list[list[TextLine]]:
        """Return the lines grouped into rows, each row from left to right."""
        rows: list[list[TextLine]] = []
        for line in sorted(self.lines, key=lambda line: line.box.left):
            nearest = min(rows, key=lambda row: abs(row[-1].box.middle - line.box.middle), default=None)
            if nearest is not None:
                last = nearest[-1].box
                reach = _ROW_TOLERANCE * min(last.height, line.box.height)
                if abs(last.middle - line.box.middle) < reach and line.box.left > last.right - reach:
                    nearest.append(line)
                    continue
            rows.append([line])
        return sorted(rows, key=lambda row: sum(line.box.middle for line in row) / len(row))

    def corners(self, box: Box) -> tuple[Corner, ...]:
        """Return the corners of a box in the original picture."""
        places = ((box.left, box.top), (box.right, box.top), (box.right, box.bottom), (box.left, box.bottom))
        return tuple(self._original_point(x, y) for x, y in places)

    def _original_point(self, x: float, y: float) -> Corner:
        wide, high = (self.height, self.width) if self.quarters % 2 else (self.width, self.height)
        x, y = x - self.straight[0] / 2, y - self.straight[1] / 2
        cosine, sine = math.cos(self.slant), math.sin(self.slant)
        x, y = x * cosine - y * sine + wide / 2, x * sine + y * cosine + high / 2
        for _turn in range(self.quarters):
            # Undo one quarter turn to the left.
            x, y, wide, high = high - y, x, high, wide
        return x, y


def picture_text_facts(text: PictureText) -> dict[str, Any]:
    """Return the recognised text as JSON values."""
    return asdict(text)


def picture_text_from(facts: Mapping[str, Any]) -> PictureText:
    """Return the recognised text that ``picture_text_facts`` stored."""
    lines = tuple(
        TextLine(line["text"], Box(**line["box"]), tuple(line["marks"]), tuple(line["sure"]), line["is_red"])
        for line in facts["lines"]
    )
    return PictureText(**{**facts, "lines": lines, "straight": tuple(facts["straight"])})
