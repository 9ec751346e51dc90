"""Proposes the black bars that cover the personal numbers in a picture."""

from __future__ import annotations

from collections.abc import Iterator

from generator.ocr.reader import read_picture
from generator.ocr.text_lines import Box, PictureText
from generator.privacy.clean_image import Bar
from generator.privacy.detect_personal_data import detect_row
from generator.privacy.extractors.picture_text import holds_doubtful_number


def proposed_bars(content: bytes, offices: frozenset[str]) -> list[tuple[str, Bar]]:
    """Return the kind of each personal number in the picture ``content``, and the bar that covers it.

    A line labelled as holding such a number that could not be read is covered whole, as ``unreadable``. Call
    ``generator.ocr.reader.why_not`` first; raises PictureUnreadableError.
    """
    text = read_picture(content)
    return [(kind, _bar(text, box)) for kind, box in _places(text, offices)]


def _places(text: PictureText, offices: frozenset[str]) -> Iterator[tuple[str, Box]]:
    for row in text.rows():
        covered = set()
        for index, hit in detect_row([("", line.text) for line in row], offices=offices):
            if hit.is_error:
                covered.add(index)
                yield hit.kind, row[index].part(hit.start, hit.end)
        for index, line in enumerate(row):
            if index not in covered and holds_doubtful_number(line):
                yield "unreadable", line.box


def _bar(text: PictureText, box: Box) -> Bar:
    return tuple((x / text.width, y / text.height) for x, y in text.corners(box))
