"""Groups the pixels that the detection model marks as text into oriented boxes.

A "stretch" is a connected component of such pixels, and a "run" is a horizontal sequence of them in one row.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from generator.ocr.text_lines import Box

_PIXEL_THRESHOLD = 0.3
_LINE_THRESHOLD = 0.5
# The model marks only the core of a line: each box grows by this factor times area over perimeter.
_GROWTH = 1.6
_MIN_SIDE = 3
_MAX_STRETCHES = 3_000
# A stretch has a clear direction only if it is this many times longer than it is thick.
_MIN_ASPECT = 4
_SLANT_TOLERANCE = math.radians(2.5)
_MAX_RUNS = 300_000
Numbers = NDArray[np.float64]


@dataclass(frozen=True, slots=True)
class Stretches:
    """Connected stretches of text on a map of ``width`` and ``height``, as their runs of pixels row by row.

    ``slant`` is the angle by which lines descend to the right, in radians; ``stands`` is
    set for vertical lines. ``owner`` holds the number of each run's stretch.
    """

    owner: NDArray[np.int64]
    rows: Numbers
    starts: Numbers
    ends: Numbers
    width: int
    height: int
    slant: float
    stands: bool

    def upside_down(self) -> Stretches:
        """Return the stretches rotated by 180 degrees."""
        rows = self.height - 1 - self.rows
        starts = self.width - self.ends
        ends = self.width - self.starts
        return replace(self, rows=rows, starts=starts, ends=ends)

    def aslant(self) -> Iterator[Stretches]:
        """Yield the long stretches that run neither along nor across the others, grouped by their slant."""
        if not len(self.owner):
            return
        angles, lengths, is_long = _axes(self.owner, self.rows, self.starts, self.ends)
        # The angle to the nearer of two axes: along the lines, or across them.
        deviation = (angles - self.slant + math.pi / 4) % (math.pi / 2) - math.pi / 4
        is_remaining = is_long & (np.abs(deviation) > _SLANT_TOLERANCE)
        while is_remaining.any():
            slant = float(angles[np.argmax(lengths * is_remaining)])
            is_alike = is_remaining & (np.abs(angles - slant) <= _SLANT_TOLERANCE)
            is_remaining &= ~is_alike
            runs = is_alike[self.owner]
            owner = (np.cumsum(is_alike) - 1)[self.owner[runs]]
            rows = self.rows[runs]
            starts = self.starts[runs]
            ends = self.ends[runs]
            yield replace(self, owner=owner, rows=rows, starts=starts, ends=ends, slant=slant)

    def boxes(self, size: tuple[int, int], straight: tuple[int, int], slant: float) -> list[Box]:
        """Return the box of each stretch in a picture of ``size`` that was turned by ``slant``."""
        if not len(self.owner):
            return []
        scale_x = size[0] / self.width
        scale_y = size[1] / self.height
        count = int(np.max(self.owner)) + 1
        lefts = np.full(count, np.inf)
        tops = np.full(count, np.inf)
        rights = np.full(count, -np.inf)
        bottoms = np.full(count, -np.inf)
        cosine = math.cos(slant)
        sine = math.sin(slant)
        for xs in (self.starts, self.ends):
            for ys in (self.rows, self.rows + 1):
                x = xs * scale_x - size[0] / 2
                y = ys * scale_y - size[1] / 2
                turned_x = x * cosine + y * sine + straight[0] / 2
                turned_y = y * cosine - x * sine + straight[1] / 2
                np.minimum.at(lefts, self.owner, turned_x)
                np.maximum.at(rights, self.owner, turned_x)
                np.minimum.at(tops, self.owner, turned_y)
                np.maximum.at(bottoms, self.owner, turned_y)
        boxes = []
        for left, top, right, bottom in zip(lefts, tops, rights, bottoms, strict=True):
            width = right - left
            height = bottom - top
            margin = width * height * _GROWTH / (2 * (width + height))
            box = Box(
                max(0.0, float(left - margin)),
                max(0.0, float(top - margin)),
                min(float(straight[0]), float(right + margin)),
                min(float(straight[1]), float(bottom + margin)),
            )
            if box.width >= _MIN_SIDE and box.height >= _MIN_SIDE:
                boxes.append(box)
        return boxes


def find_stretches(likely: NDArray[np.float32]) -> Stretches:
    """Return the stretches of text in a map of how likely each pixel is text."""
    height, width = likely.shape
    rows, starts, ends = _runs(likely > _PIXEL_THRESHOLD)
    owner = _connected(rows, starts, ends)
    sums = np.concatenate((np.zeros((height, 1)), np.cumsum(likely, axis=1, dtype=np.float64)), axis=1)
    area = np.bincount(owner, ends - starts)
    mean = np.bincount(owner, sums[rows, ends] - sums[rows, starts]) / np.maximum(area, 1)
    is_line = (mean >= _LINE_THRESHOLD) & (area >= _MIN_SIDE * _MIN_SIDE)
    if is_line.sum() > _MAX_STRETCHES:
        is_line &= area >= np.sort(area[is_line])[-_MAX_STRETCHES]
    numbers = np.cumsum(is_line) - 1
    runs = is_line[owner] if len(owner) else np.zeros(0, bool)
    owner = numbers[owner[runs]]
    rows = rows[runs]
    starts = starts[runs]
    ends = ends[runs]
    places = rows.astype(float), starts.astype(float), ends.astype(float)
    return Stretches(owner, *places, width, height, *_direction(owner, *places))


def blots_of(ink: NDArray[np.bool_]) -> Numbers:
    """Return left, top, right and bottom of each connected component of ink; none in a picture of noise."""
    rows, starts, ends = _runs(ink)
    if not 0 < len(rows) <= _MAX_RUNS:
        return np.zeros((0, 4))
    owner = _connected(rows, starts, ends)
    order = np.argsort(owner, kind="stable")
    firsts = np.flatnonzero(np.diff(owner[order], prepend=-1))
    least = [np.minimum.reduceat(side[order], firsts) for side in (starts, rows)]
    most = [np.maximum.reduceat(side[order], firsts) for side in (ends, rows + 1)]
    return np.stack([*least, *most], axis=1).astype(float)


def _runs(is_set: NDArray[np.bool_]) -> tuple[NDArray[np.int64], NDArray[np.int64], NDArray[np.int64]]:
    """Return row, start and end of each run of set pixels."""
    edges = np.diff(np.pad(is_set, ((0, 0), (1, 1))).astype(np.int8), axis=1)
    rows, starts = np.nonzero(edges == 1)
    return rows, starts, np.nonzero(edges == -1)[1]


def _connected(
    rows: NDArray[np.int64], starts: NDArray[np.int64], ends: NDArray[np.int64]
) -> NDArray[np.int64]:
    """Return for each run of pixels the number of the stretch that it belongs to."""
    # Rows laid end to end, so that the runs which touch a run from above are found by bisection.
    stride = int(np.max(ends, initial=0)) + 2
    first = np.searchsorted(rows * stride + ends, (rows - 1) * stride + starts)
    counts = np.searchsorted(rows * stride + starts, (rows - 1) * stride + ends, "right") - first
    lower = np.repeat(np.arange(len(rows)), counts)
    upper = np.repeat(first - np.cumsum(counts) + counts, counts) + np.arange(len(lower))
    # Union-find: merge each pair of touching runs until both point to the same root.
    root = np.arange(len(rows))
    while (root[lower] != root[upper]).any():
        np.minimum.at(root, np.maximum(root[lower], root[upper]), np.minimum(root[lower], root[upper]))
        while (root[root] != root).any():
            root = root[root]
    return np.unique(root, return_inverse=True)[1].astype(np.int64)


def _axes(
    owner: NDArray[np.int64], rows: Numbers, starts: Numbers, ends: Numbers
) -> tuple[Numbers, Numbers, NDArray[np.bool_]]:
    """Return the angle and the spread of each stretch's long axis, and whether it is long enough to tell."""
    lengths = (ends - starts).astype(float)
    middle = (starts + ends - 1) / 2
    area = np.bincount(owner, lengths)
    x = np.bincount(owner, lengths * middle) / area
    y = np.bincount(owner, lengths * rows) / area
    # The long axis is the principal component of the stretch's pixels.
    variance_x = np.bincount(owner, lengths * (middle**2 + (lengths**2 - 1) / 12)) / area - x**2 + 1e-6
    variance_y = np.bincount(owner, lengths * rows.astype(float) ** 2) / area - y**2 + 1e-6
    covariance = np.bincount(owner, lengths * middle * rows) / area - x * y
    spread = np.sqrt((variance_x - variance_y) ** 2 + 4 * covariance**2)
    larger = (variance_x + variance_y + spread) / 2
    smaller = np.maximum((variance_x + variance_y - spread) / 2, 1e-6)
    angles = np.arctan2(2 * covariance, variance_x - variance_y) / 2
    return angles, np.sqrt(larger), larger > _MIN_ASPECT**2 * smaller


def _direction(owner: NDArray[np.int64], rows: Numbers, starts: Numbers, ends: Numbers) -> tuple[float, bool]:
    """Return the median slant of the lines, weighted by length, and whether most lines are vertical."""
    if not len(owner):
        return 0.0, False
    angles, weights, is_long = _axes(owner, rows, starts, ends)
    if not is_long.any():
        return 0.0, False
    angles, weights = angles[is_long], weights[is_long]
    is_vertical = bool(weights[np.abs(angles) > math.pi / 4].sum() > weights.sum() / 2)
    is_horizontal = np.abs(angles) <= math.pi / 4
    if is_vertical or not is_horizontal.any():
        return 0.0, is_vertical
    order = np.argsort(angles[is_horizontal])
    total = np.cumsum(weights[is_horizontal][order])
    return float(angles[is_horizontal][order][np.searchsorted(total, total[-1] / 2)]), False
