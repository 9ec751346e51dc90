"""Proposes the black bars that cover the personal numbers in a picture."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.ocr.reader import read_picture
from generator.ocr.text_lines import Box, Corner
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.picture_numbers import ShownRow, shown_rows, text_in
from generator.privacy.extractors.picture_text import holds_doubtful_number
from generator.privacy.leaks import UNREADABLE
from generator.privacy.redact.receipt_format import Bar
from generator.read.formats.text_piece import UNREAD_CODE


def proposed_bars(content: bytes, offices: frozenset[str]) -> list[tuple[str, Bar]]:
    """Return the kind of each personal number in the picture ``content``, and the bar that covers it.

    A labelled number that could not be read is covered whole, as ``unreadable``, and such a QR code as
    ``unread-code``. Call ``ocr_problem`` first; raises
    PictureUnreadableError.
    """
    text = read_picture(content)
    boxes_by_view: dict[int, list[tuple[str, Box]]] = {}
    for row in shown_rows(text):
        boxes_by_view.setdefault(id(row.view), []).extend(_boxes_to_cover(row, offices))
    bars: list[tuple[str, Sequence[Corner]]] = []
    for view in (text, *text.turned):
        bars += ((kind, view.corners(box)) for kind, box in _merged(boxes_by_view.get(id(view), ())))
    for code in text.codes or ():
        kinds = [hit.kind for hit in detect(text_in(code), offices=offices) if hit.is_error]
        if kinds or not code.text:
            bars.append((kinds[0] if kinds else UNREAD_CODE, code.corners))
    return [(kind, tuple((x / text.width, y / text.height) for x, y in corners)) for kind, corners in bars]


def _boxes_to_cover(row: ShownRow, offices: frozenset[str]) -> Iterator[tuple[str, Box]]:
    covered = set()
    for index, hit, boxes in row.numbers(offices):
        covered.add(index)
        yield from ((hit.kind, box) for box in boxes)
    for index, line in enumerate(row.lines):
        if index not in covered and holds_doubtful_number(line):
            yield UNREADABLE, line.box


def _merged(kinds_and_boxes: Iterable[tuple[str, Box]]) -> list[tuple[str, Box]]:
    """Return one box for the groups and readings of a number that appear in one row."""
    merged: list[tuple[str, Box]] = []
    for kind, box in sorted(kinds_and_boxes, key=lambda pair: pair[1].left):
        for index, (known, other) in enumerate(merged):
            height = min(box.height, other.height, max(box.width, other.width))
            # Boxes of one kind are joined across a small gap; boxes of different kinds only if they
            # overlap.
            is_near = box.left - other.right < (2 * height if kind == known else -height)
            if is_near and abs(box.middle - other.middle) < height / 2:
                merged[index] = (kind if known == UNREADABLE else known, Box.around((box, other)))
                break
        else:
            merged.append((kind, box))
    return sorted(merged, key=lambda pair: pair[1].middle)
