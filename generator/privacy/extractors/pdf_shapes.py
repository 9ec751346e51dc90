"""Collects the shapes that a page of a PDF paints, since a QR code is often drawn and no picture."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from generator.ocr.text_lines import Corner, Shape

_FILLS = (b"f", b"F", b"f*", b"B", b"B*", b"b", b"b*")
_STROKES = (b"S", b"s")
_COLOURS = (b"g", b"rg", b"k", b"sc", b"scn")
_MOST_SHAPES = 50_000


class PageShapes:
    """The shapes of one page in the order of painting, gathered while its text is extracted."""

    def __init__(self) -> None:
        self.shapes: list[Shape] = []
        self._path: list[list[Corner]] = []
        # Whether fill and stroke are dark, and the width of a stroke.
        self._states = [(True, True, 1.0)]

    def visit(self, operator: bytes, operands: Sequence[Any], matrix: Sequence[float], _text: Any) -> None:
        """Take one operation of the page's content, under the transformation ``matrix``."""
        numbers = [float(one) for one in operands if isinstance(one, int | float)] if operands else []
        fill, stroke, width = self._states[-1]
        if operator == b"q":
            self._states.append(self._states[-1])
        elif operator == b"Q" and len(self._states) > 1:
            self._states.pop()
        elif operator.lower() in _COLOURS and numbers:
            is_dark = _is_dark(numbers)
            self._states[-1] = (is_dark, stroke, width) if operator.islower() else (fill, is_dark, width)
        elif operator == b"w" and numbers:
            self._states[-1] = (fill, stroke, numbers[0])
        elif operator == b"re" and len(numbers) == 4:
            x, y, wide, high = numbers
            corners = ((x, y), (x + wide, y), (x + wide, y + high), (x, y + high))
            self._path.append([_placed(corner, matrix) for corner in corners])
        elif operator == b"m" and len(numbers) == 2:
            self._path.append([_placed(numbers, matrix)])
        elif operator in (b"l", b"c", b"v", b"y") and self._path and len(numbers) >= 2:
            self._path[-1].append(_placed(numbers[-2:], matrix))
        elif operator in (*_FILLS, *_STROKES, b"n"):
            if operator in _FILLS and len(self.shapes) < _MOST_SHAPES:
                self.shapes.append(Shape(tuple(tuple(part) for part in self._path if len(part) > 2), fill))
            elif operator in _STROKES and len(self.shapes) < _MOST_SHAPES:
                half = width * math.hypot(matrix[0], matrix[1]) / 2
                lines = (line for part in self._path for line in pairwise(part) if line[0] != line[1])
                self.shapes += (Shape((_stroked(*line, half),), stroke) for line in lines)
            self._path = []


def _is_dark(colour: Sequence[float]) -> bool:
    if len(colour) == 4:
        return sum(colour[:3]) / 3 + colour[3] > 0.4
    return sum(colour) / len(colour) < 0.6


def _placed(point: Sequence[float], matrix: Sequence[float]) -> Corner:
    x, y = point
    return x * matrix[0] + y * matrix[2] + matrix[4], x * matrix[1] + y * matrix[3] + matrix[5]


def _stroked(start: Corner, end: Corner, half: float) -> tuple[Corner, ...]:
    share = half / math.dist(start, end)
    x, y = (start[1] - end[1]) * share, (end[0] - start[0]) * share
    return (
        (start[0] + x, start[1] + y),
        (end[0] + x, end[1] + y),
        (end[0] - x, end[1] - y),
        (start[0] - x, start[1] - y),
    )
