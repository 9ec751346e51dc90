"""Finds evenly spaced characters, as in the boxes of a form or in vertical text.

The detection model drops some of them, and the recognition model reads the boxes' sides as ones. So they are
found by their ink, and set close together for reading.

A "blot" is the bounding box of a connected component of ink, and a "chain" is a row of similar blots.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageFilter

from generator.ocr.find_lines import blots_of
from generator.ocr.text_lines import Box, TextLine

Mask = NDArray[np.bool_]
Numbers = NDArray[np.float64]
# Ink is darker than its paper by at least this share.
_FAINTEST = 0.1
# Ink also has at least this share of the darkness of the darkest ink near it.
_OF_DARKEST = 0.36
# The limits on a character's longer side, in pixels.
_SMALLEST = 9
_LARGEST = 120
_MAX_BLOTS = 6_000
_MIN_CHAIN_LENGTH = 4
_MIN_CHARACTERS = 6
_MAX_CHARACTERS = 60
# The limits on the space and the step between two characters, in character heights.
_MIN_GAP = 0.15
_MIN_STEP = 1.05
_MAX_STEP = 7.0
# How much two characters may differ, as a share of a character's size.
_SIZE_TOLERANCE = 0.24


@dataclass(frozen=True, slots=True)
class SpacedCharacters:
    """The boxes of characters along one axis; ``turns`` are the quarter turns that may set them upright."""

    boxes: tuple[Box, ...]
    turns: tuple[int, int]


def find_spaced(picture: Image.Image) -> Iterator[SpacedCharacters]:
    """Yield each row and column of spaced characters in a straightened picture."""
    ink = _ink(picture)
    blots = blots_of(ink)
    longer = (blots[:, 2:] - blots[:, :2]).max(axis=1)
    blots = blots[(longer >= _SMALLEST) & (longer <= _LARGEST)][:_MAX_BLOTS]
    for is_column in (False, True):
        # Swap x and y, so that a column is handled like a row.
        along = blots[:, [1, 0, 3, 2]] if is_column else blots
        for is_sideways in (False, True):
            for chain in _chains(along, is_sideways=is_sideways):
                boxes = _character_boxes(ink.T if is_column else ink, chain)
                if is_column:
                    boxes = [Box(box.top, box.left, box.bottom, box.right) for box in boxes]
                if _MIN_CHARACTERS <= len(boxes) <= _MAX_CHARACTERS:
                    yield SpacedCharacters(tuple(boxes), (0, 2) if is_column == is_sideways else (1, 3))


def _ink(picture: Image.Image) -> Mask:
    grey = picture.convert("L")
    background = np.asarray(_local_maximum(grey, 8), np.float32) + 1
    depth = np.clip(1 - np.asarray(grey, np.float32) / background, 0, 1)
    darkest = np.asarray(_local_maximum(Image.fromarray((depth * 255).astype(np.uint8)), 2), np.float32) / 255
    return np.asarray(depth > np.maximum(_FAINTEST, darkest * _OF_DARKEST))


def _local_maximum(grey: Image.Image, step: int) -> Image.Image:
    return grey.reduce(step).filter(ImageFilter.MaxFilter(3)).resize(grey.size, Image.Resampling.BILINEAR)


def _chains(blots: Numbers, *, is_sideways: bool) -> Iterator[Numbers]:
    """Yield the blots of each row of like shapes at even steps; sideways digits are wider than high."""
    wide = blots[:, 2] - blots[:, 0]
    high = blots[:, 3] - blots[:, 1]
    breadth, size = (high, wide) if is_sideways else (wide, high)
    middle = (blots[:, 1] + blots[:, 3]) / 2
    centre = (blots[:, 0] + blots[:, 2]) / 2
    is_unused = (breadth < size) & (breadth > 0.3 * size)
    for first in np.argsort(centre, kind="stable").tolist():
        if not is_unused[first]:
            continue
        chain = [first]
        slack = _SIZE_TOLERANCE * size[first]
        is_like = is_unused & (np.abs(size - size[first]) <= slack) & (centre > centre[first])
        like = np.flatnonzero(is_like & (np.abs(middle - middle[first]) < size[first]))
        for other in like[np.argsort(centre[like], kind="stable")].tolist():
            if centre[other] - centre[chain[-1]] > _MAX_STEP * size[first]:
                break
            if abs(middle[other] - middle[chain[-1]]) <= 1.3 * slack:
                chain.append(other)
        if len(chain) < _MIN_CHAIN_LENGTH:
            continue
        is_unused[chain] = False
        height = float(np.median(size[chain]))
        gaps = blots[chain[1:], 0] - blots[chain[:-1], 2]
        is_apart = np.quantile(gaps, 0.3) >= _MIN_GAP * height and _pitch(centre[chain]) >= _MIN_STEP * height
        # Chinese characters are about square.
        if not is_apart or np.median(breadth[chain]) > 0.85 * height:
            continue
        # The last digits of a column of amounts also stand one below the other, but none stands alone.
        if _is_even(centre[chain]) and _stands_alone(blots, blots[chain], height):
            yield blots[chain]


def _pitch(centres: Numbers) -> float:
    steps = np.diff(centres)
    # The usual step from one character to the next. Wider steps, as between groups, are left out.
    return float(np.median(steps[steps <= 1.4 * np.quantile(steps, 0.3)]))


def _is_even(centres: Numbers) -> bool:
    steps = np.diff(centres) / _pitch(centres)
    return bool(np.mean(np.abs(steps - np.round(steps)) < 0.22) >= 0.6)


def _stands_alone(blots: Numbers, chain: Numbers, height: float) -> bool:
    crowded = 0
    for left, top, right, bottom in chain:
        gap = np.maximum(blots[:, 1] - bottom, top - blots[:, 3])
        is_abreast = (blots[:, 0] < right) & (blots[:, 2] > left)
        crowded += bool((is_abreast & (gap > -2) & (gap < 0.4 * height)).any())
    return crowded < len(chain) / 2


def _character_boxes(ink: Mask, chain: Numbers) -> list[Box]:
    """Return the boxes of all characters along a chain, also of those that are broken or touch a line."""
    centres = (chain[:, 0] + chain[:, 2]) / 2
    pitch = _pitch(centres)
    height = float(np.quantile(chain[:, 3] - chain[:, 1], 0.7))
    width = float(np.quantile(chain[:, 2] - chain[:, 0], 0.7))
    # Each step is measured from the last whole character, since steps change between groups.
    places: list[float] = []
    for centre, after in zip(centres, [*centres[1:], centres[-1] + pitch], strict=True):
        steps = max(1, round((after - centre) / pitch))
        places += [centre + (after - centre) * step / steps for step in range(steps)]
    middles = (chain[:, 1] + chain[:, 3]) / 2

    def mark_at(place: float) -> Box | None:
        whole = chain[np.abs(centres - place) < 1]
        if (
            len(whole)
            and whole[0, 2] - whole[0, 0] > 0.8 * width
            and whole[0, 3] - whole[0, 1] > 0.8 * height
        ):
            return Box(*map(float, whole[0]))
        middle = float(np.interp(place, centres, middles))
        reach = min(pitch / 2 - 1, width / 2 + 0.2 * max(width, height))
        return _character_in(ink, Box(place - reach, middle - height / 2, place + reach, middle + height / 2))

    boxes = [box for box in map(mark_at, places) if box is not None]
    for step, end in ((-pitch, centres[0]), (pitch, centres[-1])):
        place = float(end)
        while len(boxes) <= _MAX_CHARACTERS and (box := mark_at(place := place + step)) is not None:
            boxes.append(box)
    return sorted(boxes, key=lambda box: box.left)


def _character_in(ink: Mask, cell: Box) -> Box | None:
    """Return the box of the ink in a cell without the ruled lines that cross it; None when it is empty."""
    margin = max(3, round(0.2 * cell.height))
    left = round(cell.left)
    top = round(cell.top) - margin
    if left < 0 or top < 0:
        return None
    patch = ink[top : round(cell.bottom) + margin, left : round(cell.right) + 1]
    if min(patch.shape) <= 2:
        return None
    is_rule_across = patch.mean(axis=1) > 0.97
    is_rule_down = patch.mean(axis=0) > 0.93
    patch = patch & ~is_rule_across[:, None] & ~is_rule_down
    rows = np.flatnonzero(patch.any(axis=1))
    columns = np.flatnonzero(patch[margin:-margin].any(axis=0))
    if not len(columns) or max(len(rows), len(columns)) < 0.5 * cell.height:
        return None
    return Box(
        float(left + columns[0]),
        float(top + rows[0]),
        float(left + columns[-1] + 1),
        float(top + rows[-1] + 1),
    )


@dataclass(frozen=True, slots=True)
class Strip:
    """Characters set close together on ``picture``, with their ``centres`` there and their real ``boxes``."""

    picture: Image.Image
    centres: tuple[float, ...]
    boxes: tuple[Box, ...]
    stands: bool

    def line_of(self, read: TextLine) -> TextLine:
        """Return the strip's reading at the characters' real places, with a space at each wider step."""
        places = [box.middle if self.stands else (box.left + box.right) / 2 for box in self.boxes]
        pitch = float(np.median(np.diff(places)))
        text = ""
        centres = list[float]()
        sure = list[float]()
        for letter, at, confidence in zip(read.text, read.centres, read.sure, strict=True):
            # Pieces of the label may have been taken along; it is read better on its own line.
            if letter.isspace() or not (text or self.stands or letter.isdigit()):
                continue
            place = places[int(np.argmin(np.abs(np.array(self.centres) - at)))]
            if centres and place - centres[-1] > 1.45 * pitch:
                text = f"{text} "
                centres = [*centres, place - pitch]
                sure = [*sure, 1.0]
            text = text + letter
            centres = [*centres, place]
            sure = [*sure, confidence]
        margin = 0.3 * float(np.median([box.height for box in self.boxes]))
        first = places.index(centres[0]) if centres else 0
        box = Box.around(self.boxes[max(0, first - 1) :])
        wider = Box(box.left - margin, box.top - margin, box.right + margin, box.bottom + margin)
        return TextLine(text, wider, tuple(centres), tuple(sure), stands=self.stands)


def set_close(picture: Image.Image, boxes: Sequence[Box], turn: int) -> Strip:
    """Return the characters in ``boxes`` side by side on white, after ``turn`` quarter turns."""
    turned = {box.turned(picture.size, turn): box for box in boxes}
    whole = Box.around(turned)
    stands = whole.height > whole.width
    ordered = sorted(turned, key=lambda box: box.top if stands else box.left)
    characters = [_cut_out(picture, turned[box]).rotate(90 * turn, expand=True) for box in ordered]
    height = max(character.height for character in characters)
    gap = max(2, height // 7)
    strip = Image.new(
        "L", (sum(character.width + gap for character in characters) + 3 * gap, height + 4 * gap), 255
    )
    left = 2 * gap
    centres = []
    for character in characters:
        strip.paste(character, (left, (strip.height - character.height) // 2))
        centres.append(left + character.width / 2)
        left += character.width + gap
    return Strip(strip, tuple(centres), tuple(ordered), stands)


def _cut_out(picture: Image.Image, box: Box) -> Image.Image:
    """Return one character as black on white, however its part of the paper is lit."""
    area = (box.left - 1, box.top - 1, box.right + 1, box.bottom + 1)
    grey = np.asarray(picture.crop(area).convert("L"), np.float32)
    dark = float(np.min(grey))
    background = float(np.quantile(grey, 0.85))
    return Image.fromarray((np.clip((grey - dark) / max(background - dark, 1), 0, 1) * 255).astype(np.uint8))
