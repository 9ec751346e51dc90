"""Extracts the text in a picture by OCR, with its position.

A "code" is a QR code or a barcode. A "view" is the picture as read in one direction.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Sequence

from generator.ocr.reader import PictureUnreadableError, ocr_problem, read_picture
from generator.ocr.text_lines import Code, Corner, PictureText, TextLine
from generator.privacy.detectors.detect_personal_data import detect_row
from generator.privacy.detectors.number_labels import NumberLabel, label_of_heading
from generator.privacy.detectors.picture_numbers import blanked, shown_rows, text_in
from generator.read.formats.text_piece import (
    DAMAGED,
    NO_CODE_READER,
    TOO_LARGE,
    UNCLEAR,
    UNREAD_CODE,
    UNSEEN,
    Extracted,
    Notice,
    Piece,
    PieceRow,
    joined,
    unreadable,
)

Area = tuple[Corner, ...]
# Below these confidences, a line with digits may have been misread.
_MIN_LINE_CONFIDENCE = 0.7
_MIN_CHAR_CONFIDENCE = 0.5
_NUMBER_LENGTH = 6
_MIN_DIGITS = 4
_HIGH_CONFIDENCE = 0.9
# A label for a phone, identity, account or card number with at most six digits after it: a cut-off number.
_BROKEN_OFF = re.compile(r"(?:手机|电话|身份证|账号|卡号)(?:号码|号)?[:：\s]*(?:[0-9][ -]?){1,6}(?![0-9 -])")
# What is left of a mobile, a citizen's or a card's number whose middle a stamp hides.
_INCOMPLETE = re.compile(
    r"(?:(?:手机|电话)(?:号码|号)?[:：\s]*1[3-9][0-9]{5,8}|身份证(?:号码|号)?[:：\s]*[0-9]{7,16}"
    r"|(?:账号|卡号)[:：\s]*62[0-9]{5,13})(?![ -]?[0-9*＊xX×])"
)
_PERSONAL_LABELS = (
    NumberLabel.ID,
    NumberLabel.SOCIAL,
    NumberLabel.ACCOUNT,
    NumberLabel.PASSPORT,
    NumberLabel.PHONE,
)


def read_shown_text(content: bytes) -> Iterator[Extracted]:
    """Yield the rows of text in a picture, and a notice when some text is too faint to read.

    A machine without OCR yields the notice that the picture was not read.
    """
    if ocr_problem():
        yield Notice(UNSEEN, "")
        return
    try:
        text = read_picture(content, _is_harmless)
    except PictureUnreadableError as problem:
        yield unreadable(TOO_LARGE if problem.is_too_large else DAMAGED)
        return
    yield from pieces_of(text)


def pieces_of(text: PictureText) -> Iterator[Extracted]:
    """Yield the rows, rejoined numbers and codes of a picture, and notices of what could not be read."""
    reported: list[Area] = []
    unclear: list[str] = []
    for row in shown_rows(text):
        lines = list(row.lines)
        for index, hit, boxes in row.numbers(frozenset()):
            areas = [row.view.corners(box) for box in boxes]
            # One number is reported once, however many readings show it.
            if all(any(_is_centred_in(area, known) for known in reported) for area in areas):
                lines[index] = blanked(lines[index], hit.start, hit.end)
            reported += areas
        pieces = tuple(Piece(line.text, where=_place(row.view, line)) for line in lines)
        yield PieceRow(pieces) if len(pieces) > 1 else pieces[0]
        for line in filter(is_unclear if row.view is text else holds_doubtful_number, lines):
            area = row.view.corners(line.box)
            is_reported = any(_is_centred_in(area, known) for known in reported)
            if not is_reported and not (row.view is text and _is_read_turned(text, area)):
                unclear.append(_place(row.view, line))
    if unclear:
        yield unreadable(f"{unclear[0]};{UNCLEAR}")
    yield from code_pieces(text.codes, lambda code: _position(text, code.corners[0]))


def code_pieces(codes: Sequence[Code] | None, place_of: Callable[[Code], str]) -> Iterator[Extracted]:
    """Yield what each code says, or the notice that it was not read; ``codes`` is None without a reader."""
    if codes is None:
        yield unreadable(NO_CODE_READER)
    for code in codes or ():
        if code.text:
            yield Piece(text_in(code), where=joined(place_of(code), "code"))
        else:
            yield unreadable(joined(place_of(code), UNREAD_CODE))


def _is_read_turned(text: PictureText, area: Area) -> bool:
    """Return whether a line that made no sense was read with confidence in another direction."""
    for view in text.turned:
        for line in view.lines:
            if line.sureness <= _HIGH_CONFIDENCE:
                continue
            corners = view.corners(line.box)
            if all(min(math.dist(corner, other) for other in area) < 1 for corner in corners):
                return True
    return False


def _is_centred_in(area: Area, other: Area) -> bool:
    """Return whether the centre of an area is inside another."""
    x, y = (sum(axis) / len(area) for axis in zip(*area, strict=True))
    edges = zip(other, (*other[1:], other[0]), strict=True)
    # The centre is inside if it is on the same side of every edge.
    sides = {
        (end[0] - start[0]) * (y - start[1]) > (end[1] - start[1]) * (x - start[0]) for start, end in edges
    }
    return len(sides) == 1


def is_unclear(line: TextLine) -> bool:
    """Return whether a line may hold an unread number: the line is faint, or its number is doubtful."""
    if len(line.text) >= _NUMBER_LENGTH and line.sureness < _MIN_LINE_CONFIDENCE:
        return True
    return holds_doubtful_number(line)


def holds_doubtful_number(line: TextLine) -> bool:
    """Return whether a line has a labelled or stamped number whose digits are cut off or uncertain."""
    if _BROKEN_OFF.search(line.text) or _INCOMPLETE.search(line.text):
        return True
    digits = [
        confidence for character, confidence in zip(line.text, line.sure, strict=True) if character.isdigit()
    ]
    # The number on a red stamp has no label, and the print beneath the stamp obscures some of its digits.
    if line.is_red and len(digits) > _NUMBER_LENGTH and min(line.sure) < _HIGH_CONFIDENCE:
        return True
    is_doubtful = len(digits) >= _MIN_DIGITS and min(line.sure) < _MIN_CHAR_CONFIDENCE
    return is_doubtful and label_of_heading(line.text) in _PERSONAL_LABELS


def _place(text: PictureText, line: TextLine) -> str:
    """Return where in the picture a line begins, in hundredths from the left and from the top."""
    return _position(text, text.corners(line.box)[0])


def _position(text: PictureText, corner: Corner) -> str:
    x, y = corner
    return f"across:{_hundredths(x, text.width)};down:{_hundredths(y, text.height)}"


def _hundredths(place: float, size: int) -> int:
    return min(99, max(0, round(100 * place / size)))


def _is_harmless(text: PictureText) -> bool:
    """Return whether an OCR result may be cached; personal data is never written to disk."""
    for extracted in pieces_of(text):
        if isinstance(extracted, Notice):
            # What is too faint to judge may be most of a number.
            if extracted.where.endswith(UNCLEAR):
                return False
            continue
        pieces = extracted.pieces if isinstance(extracted, PieceRow) else (extracted,)
        cells = [("", piece.text) for piece in pieces]
        if any(hit.is_error for _index, hit in detect_row(cells)):
            return False
    return True
