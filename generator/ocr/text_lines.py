"""Recognised lines of text, their boxes, and the mapping back to the original picture."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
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

    @classmethod
    def around(cls, boxes: Collection[Box]) -> Box:
        """Return the smallest box that holds all ``boxes``."""
        left = min(box.left for box in boxes)
        top = min(box.top for box in boxes)
        return cls(left, top, max(box.right for box in boxes), max(box.bottom for box in boxes))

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

    def turned(self, size: tuple[int, int], quarters: int) -> Box:
        """Return the box after its picture of ``size`` was turned to the left by ``quarters``."""
        box, (wide, high) = self, size
        for _turn in range(quarters):
            box = Box(box.top, wide - box.right, box.bottom, wide - box.left)
            wide, high = high, wide
        return box

    def overlaps(self, other: Box) -> bool:
        """Return whether two boxes share more than a quarter of the smaller one."""
        wide = min(self.right, other.right) - max(self.left, other.left)
        high = min(self.bottom, other.bottom) - max(self.top, other.top)
        smaller = min(self.width * self.height, other.width * other.height)
        return wide > 0 and high > 0 and wide * high > smaller / 4


@dataclass(frozen=True, slots=True)
class TextLine:
    """A stretch of text on one line.

    For each character, ``centres`` has its horizontal centre and ``sure`` its confidence from 0 to 1.
    ``is_red`` means red ink: a stamp or a negative amount. In a line that ``stands``, the characters are
    one below the other and ``centres`` are their vertical centres.
    """

    text: str
    box: Box
    centres: tuple[float, ...]
    sure: tuple[float, ...]
    is_red: bool = False
    stands: bool = False

    @property
    def sureness(self) -> float:
        """Return the mean confidence of the characters."""
        return sum(self.sure) / len(self.sure) if self.sure else 0.0

    def part(self, start: int, end: int) -> Box:
        """Return the box of the characters from ``start`` to ``end``, with a small margin."""
        if self.stands:
            top = self.centres[start] - self.box.width * 0.6 if start else self.box.top
            bottom = (
                self.centres[end - 1] + self.box.width * 0.6 if end < len(self.centres) else self.box.bottom
            )
            return Box(self.box.left, top, self.box.right, bottom)
        margin = self.box.height * 0.4
        left = self.centres[start] - margin if start else self.box.left
        right = self.centres[end - 1] + margin if end < len(self.centres) else self.box.right
        return Box(left, self.box.top, right, self.box.bottom)


@dataclass(frozen=True, slots=True)
class Code:
    """A QR code or barcode with its corners in the original picture; ``text`` is "" if it was not read."""

    text: str
    corners: tuple[Corner, ...]
    is_linear: bool = False


@dataclass(frozen=True, slots=True)
class Shape:
    """A dark or light area that a PDF paints, as the outlines of its parts and holes."""

    outlines: tuple[tuple[Corner, ...], ...]
    is_dark: bool


@dataclass(frozen=True, slots=True)
class PictureText:
    """The text recognised in a picture of ``width`` and ``height``.

    The boxes refer to the straightened picture of size ``straight``: the original, rotated about its centre
    by ``quarters`` right angles and ``slant`` radians. ``spaced`` are second readings of characters that
    stand apart, and ``turned`` holds what runs in other directions. ``codes`` is None where none can be read.
    """

    lines: tuple[TextLine, ...]
    width: int
    height: int
    quarters: int = 0
    slant: float = 0.0
    straight: tuple[int, int] = (0, 0)
    spaced: tuple[TextLine, ...] = ()
    turned: tuple[PictureText, ...] = ()
    codes: tuple[Code, ...] | None = ()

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
        x = x - self.straight[0] / 2
        y = y - self.straight[1] / 2
        cosine = math.cos(self.slant)
        sine = math.sin(self.slant)
        x, y = x * cosine - y * sine + wide / 2, x * sine + y * cosine + high / 2
        for _turn in range(self.quarters):
            # Undo one quarter turn to the left.
            x, y = high - y, x
            wide, high = high, wide
        return x, y


def picture_text_facts(text: PictureText) -> dict[str, object]:
    """Return the recognised text as JSON values."""
    return asdict(text)


def picture_text_from(facts: Mapping[str, Any]) -> PictureText:
    """Return the recognised text that ``picture_text_facts`` stored."""
    codes = facts.get("codes", ())
    converted = {
        "lines": tuple(map(_line_from, facts["lines"])),
        "straight": tuple(facts["straight"]),
        "spaced": tuple(map(_line_from, facts.get("spaced", ()))),
        "turned": tuple(map(picture_text_from, facts.get("turned", ()))),
        "codes": None if codes is None else tuple(map(_code_from, codes)),
    }
    return PictureText(**{**facts, **converted})


def _line_from(stored: Mapping[str, Any]) -> TextLine:
    converted = {
        "box": Box(**stored["box"]),
        "centres": tuple(stored["centres"]),
        "sure": tuple(stored["sure"]),
    }
    return TextLine(**{**stored, **converted})


def _code_from(stored: Mapping[str, Any]) -> Code:
    return Code(stored["text"], tuple((x, y) for x, y in stored["corners"]), stored["is_linear"])
