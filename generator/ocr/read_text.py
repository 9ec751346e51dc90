"""Detects and recognises the lines of text in a picture, with two models of the PP-OCR family.

The whole picture is straightened by one angle, that of its longest lines, so every line is an upright box.
What cannot be read that way is read again, turned or set close together.

A *turn* is a number of quarter turns to the left, and *sureness* is a confidence from 0 to 1. ``find_lines``
defines *stretch*.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from pathlib import Path

import numpy as np
import onnxruntime as onnx
from numpy.typing import NDArray
from PIL import Image, ImageChops

from generator.ocr.find_lines import Stretches, find_stretches
from generator.ocr.spaced_characters import find_spaced, set_close
from generator.ocr.text_lines import Box, PictureText, TextLine

Pixels = NDArray[np.float32]
# How the models were trained: sides in multiples of 32, lines 48 pixels high.
_STEP = 32
_LINE_HEIGHT = 48
_WIDEST = 2_400
_NARROWEST = 48
_MIN_SIDE = 640
_LONGEST_SIDE = 1_280
# Lines are detected in horizontal bands of this many pixels, which overlap.
_BAND = 256
_OVERLAP = 64
# A picture with a smaller slant is not rotated.
_STRAIGHT = math.radians(0.15)
_MIN_CONFIDENCE = 0.85
_SAMPLES = 4
_BATCH = 2
_BATCH_WIDTH_RATIO = 1.15
# Grow the memory arena only as requested: doubling it each time would take more than 300 MB.
_PROVIDERS = [("CPUExecutionProvider", {"arena_extend_strategy": "kSameAsRequested"})]
# In a stamp's ink, red exceeds green by this much.
_RED_EXCESS = 40
# A stamp covers at least this share of a page.
_MIN_STAMP_SHARE = 0.002
# A line with a character below this confidence is also read in other directions.
_CERTAIN = 0.9
# The confidence that a reading in another direction needs.
_LEGIBLE = 0.6
_WELL_READ = 0.96
_CLOSE_SPACING = 0.56
_INK_THRESHOLD = 200
# A box counts as a line if one side is this many times longer than the other.
_OBLONG = 1.3
_MAX_SLANTS = 6
_MIN_SINGLE_CHARS = 6


class TextReader:
    """Reads pictures on ``threads`` cores: the model ``finder`` detects lines, ``reader`` recognises them."""

    def __init__(self, finder: Path, reader: Path, threads: int = 1) -> None:
        options = onnx.SessionOptions()
        options.intra_op_num_threads = threads
        options.inter_op_num_threads = 1
        options.enable_mem_pattern = False  # the runtime would keep a pattern for each line length
        options.log_severity_level = 4
        self._finder, self._reader = (
            onnx.InferenceSession(str(path), options, providers=_PROVIDERS) for path in (finder, reader)
        )
        letters = self._reader.get_modelmeta().custom_metadata_map["character"].split("\n")
        self._letters = ("", *letters, " ")

    def read(self, picture: Image.Image) -> PictureText:
        """Return the lines of text in an RGB picture, from top to bottom, however it is turned.

        Red ink is read separately, so that text under a stamp stays readable.
        """
        width, height = picture.size
        quarters = 0
        stretches = self._find(without_red(picture))
        if stretches.stands:
            picture = picture.transpose(Image.Transpose.ROTATE_90)
            quarters = 1
            stretches = self._find(without_red(picture))
        if self._is_upside_down(picture, stretches):
            picture = picture.transpose(Image.Transpose.ROTATE_180)
            quarters = quarters + 2
            stretches = stretches.upside_down()
        slant = stretches.slant if abs(stretches.slant) > _STRAIGHT else 0.0
        straight = _straightened(picture, slant)
        boxes = stretches.boxes(picture.size, straight.size, slant)
        black = without_red(straight)
        lines = list(self._read_boxes(black, boxes))
        # Beside the straight view, each set of stretches with the picture on which it is read.
        extra_passes = [(without_red(picture), aslant) for aslant in islice(stretches.aslant(), _MAX_SLANTS)]
        ink = None
        if black is not straight:
            ink = _only_red(picture)
            red = replace(self._find(ink, is_sparse=True), slant=slant)
            # The edge of the paper is often taken for one huge line, which must not hide what it encloses.
            taken = [line.box for line in lines if not _is_page_edge(line, straight)]
            free = [
                box
                for box in red.boxes(picture.size, straight.size, slant)
                if not any(map(box.overlaps, taken))
            ]
            lines += (replace(line, is_red=True) for line in self._read_boxes(straight, free))
            extra_passes += ((ink, group) for group in (red, *islice(red.aslant(), _MAX_SLANTS)))
        text = PictureText(tuple(lines), width, height, quarters, slant, straight.size)
        upright, *turned = self._read_all_rotations(text, black)
        for source, group in extra_passes:
            turned += self._read_aslant(text, source, group, is_red=source is ink)
        return replace(upright, turned=tuple(view for view in turned if view.lines or view.spaced))

    def _read_all_rotations(self, text: PictureText, black: Image.Image) -> list[PictureText]:
        """Return the text of a straightened picture as it is, and after one, two and three quarter turns."""
        lines: list[list[TextLine]] = [list(text.lines), [], [], []]
        spaced: list[list[TextLine]] = [[], [], [], []]
        for line in text.lines:
            if not line.is_red and not _is_page_edge(line, black):
                turn, best = self._best_turn(black, line)
                if turn and best.sureness >= _LEGIBLE:
                    lines[turn].append(best)
        text_lines = list(self._spaced_lines(text, black))
        if not text_lines and sum(len(line.text) == 1 for line in text.lines) >= _MIN_SINGLE_CHARS:
            # A screen may show them light on dark.
            text_lines = list(self._spaced_lines(text, ImageChops.invert(black)))
        for turn, line in text_lines:
            spaced[turn].append(line)
        return [replace(_view(text, lines[turn], turn), spaced=tuple(spaced[turn])) for turn in range(4)]

    def _read_aslant(
        self, text: PictureText, picture: Image.Image, aslant: Stretches, *, is_red: bool
    ) -> list[PictureText]:
        """Return the lines of one slant, each read in the direction in which it makes most sense."""
        straight = _straightened(picture.convert("L"), aslant.slant)
        lines: list[list[TextLine]] = [[], [], [], []]
        boxes = aslant.boxes(picture.size, straight.size, aslant.slant)
        # Single characters of a stamp's ring are many, and hold no number.
        oblong = [box for box in boxes if max(box.width / box.height, box.height / box.width) > _OBLONG]
        for line in self._read_boxes(straight, oblong):
            turn, best = self._best_turn(straight, line)
            if best.sureness >= _LEGIBLE:
                lines[turn].append(replace(best, is_red=is_red))
        text = replace(text, slant=aslant.slant, straight=straight.size)
        return [_view(text, lines[turn], turn) for turn in range(4)]

    def _best_turn(self, straight: Image.Image, line: TextLine) -> tuple[int, TextLine]:
        """Return the quarter turns after which a line makes most sense, and its reading there."""
        box = line.box
        readings = [(0, line)]
        is_doubtful = box.width > _OBLONG * box.height and min(line.sure, default=0) < _CERTAIN
        turns: tuple[int, ...] = ()
        if box.height > _OBLONG * box.width:
            turns = (1, 3)
        elif is_doubtful:
            turns = (2,)
        for turn in turns:
            crop = _turned(straight.crop((box.left, box.top, box.right, box.bottom)), turn)
            (read,) = self._read_boxes(crop, [Box(0, 0, *crop.size)])
            place = box.turned(straight.size, turn)
            centres = tuple(place.left + centre for centre in read.centres)
            readings.append((turn, replace(read, box=place, centres=centres)))
        return max(readings, key=lambda reading: _weight(reading[1]))

    def _spaced_lines(self, text: PictureText, picture: Image.Image) -> Iterator[tuple[int, TextLine]]:
        """Yield each line of digits that stand apart, with the quarter turns that set them upright."""
        for spaced in find_spaced(picture):
            if any(_is_ordinary_text(line, Box.around(spaced.boxes)) for line in text.lines):
                continue
            readings = [(turn, self._read_spaced(picture, spaced.boxes, turn)) for turn in spaced.turns]
            turn, best = max(readings, key=lambda reading: _weight(reading[1]))
            if best.sureness >= _LEGIBLE and sum(map(str.isdigit, best.text)) > len(spaced.boxes) / 2:
                yield turn, best

    def _read_spaced(self, picture: Image.Image, boxes: Sequence[Box], turn: int) -> TextLine:
        strip = set_close(picture, boxes, turn)
        return strip.line_of(next(self._read_boxes(strip.picture, [Box(0, 0, *strip.picture.size)])))

    def _find(self, picture: Image.Image, *, is_sparse: bool = False) -> Stretches:
        longest = max(picture.size)
        least = min(picture.size)
        scale = min(max(1.0, _MIN_SIDE / least), _LONGEST_SIDE / longest)
        size = tuple(max(_STEP, round(side * scale / _STEP) * _STEP) for side in picture.size)
        small = picture.resize((size[0], size[1]), Image.Resampling.BILINEAR)
        probabilities = np.zeros((size[1], size[0]), np.float32)
        # Band by band: a whole page at once would take three times the memory.
        for top in range(0, size[1], _BAND):
            first = max(0, top - _OVERLAP)
            last = min(size[1], top + _BAND + _OVERLAP)
            left, right = (
                _inked(small.crop((0, top, size[0], min(size[1], top + _BAND))))
                if is_sparse
                else (0, size[0])
            )
            if left < right:
                (output,) = self._finder.run(
                    None, {"x": _pixels(small.crop((left, first, right, last)))[None]}
                )
                probabilities[top : top + _BAND, left:right] = output[0, 0, top - first : top - first + _BAND]
        return find_stretches(probabilities)

    def _is_upside_down(self, picture: Image.Image, stretches: Stretches) -> bool:
        """Return whether the longest lines are read with more confidence after a rotation by 180 degrees."""
        boxes = stretches.boxes(picture.size, picture.size, 0.0)
        longest = sorted(boxes, key=lambda box: -box.width)[:_SAMPLES]
        crops = [_line_crop(picture, box) for box in longest]
        upright = [_mean(self._read_crops([crop])[0][2]) for crop in crops]
        if not upright or sum(upright) / len(upright) >= _MIN_CONFIDENCE:
            return False
        turned = (crop.transpose(Image.Transpose.ROTATE_180) for crop in crops)
        return sum(_mean(self._read_crops([crop])[0][2]) for crop in turned) > sum(upright)

    def _read_boxes(self, straight: Image.Image, boxes: Sequence[Box]) -> Iterator[TextLine]:
        """Yield the text in each box; boxes of similar width are read in one batch."""
        ordered = sorted(boxes, key=lambda box: box.width / box.height)
        start = 0
        while start < len(ordered):
            first = ordered[start]
            end = start + 1
            while end < min(len(ordered), start + _BATCH) and (
                ordered[end].width / ordered[end].height < _BATCH_WIDTH_RATIO * first.width / first.height
            ):
                end += 1
            batch = ordered[start:end]
            results = self._read_crops([_line_crop(straight, box) for box in batch])
            for box, (text, centres, confidences) in zip(batch, results, strict=True):
                places = tuple(box.left + centre * box.height / _LINE_HEIGHT for centre in centres)
                yield TextLine(text, box, places, tuple(confidences))
            start = end

    def _read_crops(self, crops: Sequence[Image.Image]) -> list[tuple[str, list[float], list[float]]]:
        width = max(crop.width for crop in crops)
        block = np.zeros((len(crops), 3, _LINE_HEIGHT, width), np.float32)
        for number, crop in enumerate(crops):
            block[number, :, :, : crop.width] = _pixels(crop)
        (output,) = self._reader.run(None, {"x": block})
        return [self._decoded(steps, width / len(steps)) for steps in output]

    def _decoded(self, steps: Pixels, step: float) -> tuple[str, list[float], list[float]]:
        """Return text, character centres and confidences by CTC decoding: repeats merge, 0 is blank."""
        best = steps.argmax(axis=1)
        chosen = np.flatnonzero((best != 0) & np.concatenate(([True], best[1:] != best[:-1])))
        text = "".join(self._letters[index] for index in best[chosen])
        centres = [float(index + 0.5) * step for index in chosen]
        confidences = [float(steps[index, best[index]]) for index in chosen]
        return text, centres, confidences


def without_red(picture: Image.Image) -> Image.Image:
    """Return a picture without the red ink of stamps; the same object if it has no stamp."""
    red, green, _blue = (np.asarray(channel, np.int16) for channel in picture.reduce(4).split())
    if np.mean(red - green > _RED_EXCESS) < _MIN_STAMP_SHARE:
        return picture
    # A stamp is almost white in the red channel; lighten its remains to match the paper.
    faint = ImageChops.subtract(picture.getchannel("R"), picture.getchannel("G"), scale=4)
    light = ImageChops.add(picture.getchannel("R"), faint)
    return Image.merge("RGB", (light, light, light))


def _only_red(picture: Image.Image) -> Image.Image:
    """Return the red ink of a picture as black on white, without the print that it lies on."""
    red = ImageChops.subtract(picture.getchannel("R"), picture.getchannel("G"))
    paper = float(np.median(np.asarray(red.reduce(4)))) + _RED_EXCESS / 4
    return red.point(lambda excess: 255 - min(255, max(0, 3 * (excess - paper)))).convert("RGB")


def _inked(band: Image.Image) -> tuple[int, int]:
    """Return the columns between which a band that is mostly white has ink, in the model's steps."""
    columns = np.flatnonzero(np.asarray(band.convert("L")).min(axis=0) < _INK_THRESHOLD) // _STEP
    if not len(columns):
        return 0, 0
    return max(0, int(columns[0]) - 1) * _STEP, min(band.width, (int(columns[-1]) + 2) * _STEP)


def _is_ordinary_text(line: TextLine, spaced: Box) -> bool:
    """Return whether spaced characters are only part of a line that is set close and was read well."""
    is_close = len(line.centres) > 5 and np.median(np.diff(line.centres)) < _CLOSE_SPACING * line.box.height
    is_inside = line.box.top < spaced.middle < line.box.bottom and spaced.height < line.box.height
    shared = min(line.box.right, spaced.right) - max(line.box.left, spaced.left)
    return bool(is_close and is_inside and line.sureness > _WELL_READ and shared > spaced.width / 2)


def _straightened(picture: Image.Image, slant: float) -> Image.Image:
    if not slant:
        return picture
    return picture.rotate(math.degrees(slant), Image.Resampling.BICUBIC, expand=True, fillcolor="white")


def _turned(picture: Image.Image, quarters: int) -> Image.Image:
    return picture.rotate(90 * quarters, expand=True) if quarters else picture


def _view(text: PictureText, lines: Sequence[TextLine], turn: int) -> PictureText:
    """Return ``lines`` as the text of a picture that is turned ``turn`` quarters further than ``text``."""
    filled = [line for line in lines if line.text.strip()]
    filled.sort(key=lambda line: (line.box.middle, line.box.left))
    size = (text.straight[1], text.straight[0]) if turn % 2 else text.straight
    return replace(text, lines=tuple(filled), quarters=(text.quarters + turn) % 4, straight=size)


def _is_page_edge(line: TextLine, picture: Image.Image) -> bool:
    return line.sureness < _LEGIBLE and min(line.box.width, line.box.height) > max(picture.size) / 4


def _weight(line: TextLine) -> float:
    """Return the summed confidence of a line: text in the wrong direction gives little, and doubtful."""
    return sum(
        confidence**4 for char, confidence in zip(line.text, line.sure, strict=True) if not char.isspace()
    )


def _mean(confidences: Sequence[float]) -> float:
    return sum(confidences) / len(confidences) if confidences else 0.0


def _line_crop(straight: Image.Image, box: Box) -> Image.Image:
    """Return the crop of a box, scaled to the height that the recognition model takes."""
    width = round(box.width / box.height * _LINE_HEIGHT)
    size = (min(_WIDEST, max(_NARROWEST, width)), _LINE_HEIGHT)
    return straight.resize(
        size, Image.Resampling.BICUBIC, (box.left, box.top, box.right, box.bottom), reducing_gap=2.0
    )


def _pixels(picture: Image.Image) -> Pixels:
    """Return a picture as the models take it: blue, green, red, from -1 to 1."""
    pixels = np.asarray(picture.convert("RGB"), np.float32)[:, :, ::-1].transpose(2, 0, 1)
    return pixels / 127.5 - 1
