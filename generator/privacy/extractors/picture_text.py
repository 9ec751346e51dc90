"""Extracts the text in a picture by OCR, with its position."""

from __future__ import annotations

import re
from collections.abc import Iterator

from generator.ocr.reader import PictureUnreadableError, read_picture, why_not
from generator.ocr.text_lines import PictureText, TextLine
from generator.privacy.detect_personal_data import detect_row
from generator.privacy.extractors.text_piece import (
    DAMAGED,
    TOO_LARGE,
    UNCLEAR,
    UNSEEN,
    Extracted,
    Notice,
    Piece,
    Row,
    unreadable,
)
from generator.privacy.number_labels import NumberLabel, label_of_heading

# Below these confidences, a line with digits may have been misread.
_UNSURE, _DOUBTFUL, _FIGURES, _DIGITS = 0.7, 0.5, 6, 4
_BROKEN_OFF = re.compile(r"(?:手机|电话|身份证|账号|卡号)(?:号码|号)?[:：\s]*(?:[0-9][ -]?){1,6}(?![0-9 -])")
_PERSONAL = (NumberLabel.ID, NumberLabel.SOCIAL, NumberLabel.ACCOUNT, NumberLabel.PASSPORT, NumberLabel.PHONE)


def read_shown_text(content: bytes) -> Iterator[Extracted]:
    """Yield the rows of text in a picture, and a notice when some text is too faint to read.

    A machine without OCR yields the notice that the picture was not read.
    """
    if why_not():
        yield Notice(UNSEEN, "")
        return
    try:
        text = read_picture(content, _is_harmless)
    except PictureUnreadableError as problem:
        yield unreadable(TOO_LARGE if problem.is_too_large else DAMAGED)
        return
    yield from pieces_of(text)


def pieces_of(text: PictureText) -> Iterator[Extracted]:
    """Yield each row of a picture's text, and one notice for all that could not be read."""
    for row in text.rows():
        pieces = tuple(Piece(line.text, where=_place(text, line)) for line in row)
        yield Row(pieces) if len(pieces) > 1 else pieces[0]
    unclear = next((line for line in text.lines if is_unclear(line)), None)
    if unclear is not None:
        yield unreadable(f"{_place(text, unclear)};{UNCLEAR}")


def is_unclear(line: TextLine) -> bool:
    """Return whether a line may hold an unread number: the line is faint, or its number is doubtful."""
    return (len(line.text) >= _FIGURES and line.sureness < _UNSURE) or holds_doubtful_number(line)


def holds_doubtful_number(line: TextLine) -> bool:
    """Return whether a line has the label of a personal number whose digits are cut off or uncertain."""
    if _BROKEN_OFF.search(line.text):
        return True
    digits = [sure for mark, sure in zip(line.text, line.sure, strict=True) if mark.isdigit()]
    is_doubtful = len(digits) >= _DIGITS and min(line.sure) < _DOUBTFUL
    return is_doubtful and label_of_heading(line.text) in _PERSONAL


def _place(text: PictureText, line: TextLine) -> str:
    """Return where in the picture a line begins, in hundredths from the left and from the top."""
    x, y = text.corners(line.box)[0]
    return f"across:{_hundredths(x, text.width)};down:{_hundredths(y, text.height)}"


def _hundredths(place: float, size: int) -> int:
    return min(99, max(0, round(100 * place / size)))


def _is_harmless(text: PictureText) -> bool:
    """Return whether an OCR result may be cached; personal data is never written to disk."""
    rows = ([("", line.text) for line in row] for row in text.rows())
    return not any(hit.is_error for row in rows for _index, hit in detect_row(row))
