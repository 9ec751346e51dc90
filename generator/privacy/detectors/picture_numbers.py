"""Reads the numbers on a picture by its layout: beside or below their labels, in pieces, or in codes.

A "code" is a QR code or a barcode, a "view" is the picture as read in one direction, and a ``Phrase`` is a
sequence of neighbouring digit groups in one row.

A line ``stands`` if it runs vertically. ``view.spaced`` are the lines that were read a second time because
their digits are far apart, as in the boxes of a form.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple
from urllib.parse import unquote

from generator.core.system.lazy_regex import lazy_regex
from generator.ocr.text_lines import Box, Code, PictureText, TextLine
from generator.privacy.detectors.check_digits import is_mobile
from generator.privacy.detectors.detect_personal_data import detect, detect_row
from generator.privacy.detectors.joined_numbers import (
    GROUP,
    MOST_DIGITS,
    NOT_PERSONAL,
    is_proven,
    is_serial,
    joined_number,
    label_alone,
)
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.number_labels import NumberLabel, label_before
from generator.privacy.leaks import Match

# In heights of a line: the widest gap between groups of one number, and the farthest next line.
_MAX_GAP = 2.5
_MAX_LINE_STEP = 2.4
_MAX_RULED_LINE_STEP = 4.0
_MAX_LINES = 5
_MAX_CONTINUATIONS = 4
_FULL_LINE = 4
_MIN_SERIAL_LENGTH = 7
_MIN_CONFIDENCE = 0.6
# A letter among digits, which OCR has read in place of 0 or 1.
_MISREAD = lazy_regex(r"(?<=[0-9]{2})[OIL](?=[0-9]{2})")
_NUMERALS = str.maketrans("〇○零一二三四五六七八九壹贰叁肆伍陆柒捌玖", "000" + "123456789" * 2)
_CHINESE_DIGITS = lazy_regex(f"[{''.join(map(chr, _NUMERALS))}]{{11,}}")
# An invoice's own code: version, kind, code, number, amount, day, check code, checksum.
_INVOICE = lazy_regex(
    r"01,[0-9]{2},(?:[0-9]{10}|[0-9]{12})?,(?:[0-9]{8}|[0-9]{20}),-?[0-9]{0,10}\.?[0-9]{0,2},20[0-9]{6},"
    r"(?:[0-9]{5,6}|[0-9]{20})?(?:,[0-9A-F]{0,4}){0,2}"
)
# A code that is an address, or the record of a fiscal receipt, is full of serial numbers.
_SERIALS = lazy_regex(r"[A-Z]{2,10}://|CZ-EI-")


@dataclass(frozen=True, slots=True)
class Group:
    """Adjacent digits on a line, from ``start`` to ``end``."""

    line: TextLine
    start: int
    end: int
    digits: str
    box: Box

    @property
    def is_as_read(self) -> bool:
        """Return whether no letter in the group was taken for a digit."""
        return self.digits == normalise(self.line.text[self.start : self.end])


Phrase = tuple[Group, ...]


class ShownRow(NamedTuple):
    """Lines on one ``view`` of a picture that the detectors read together.

    A number that was put together from ``groups`` is one line, which is not on the picture as such.
    """

    view: PictureText
    lines: tuple[TextLine, ...]
    groups: Phrase = ()

    def numbers(self, offices: frozenset[str]) -> Iterator[tuple[int, Match, list[Box]]]:
        """Yield each personal number with the index of its line, and the boxes that show it."""
        for index, hit in detect_row([("", line.text) for line in self.lines], offices=offices):
            if hit.is_error:
                boxes = [group.box for group in self.groups]
                yield index, hit, boxes or [self.lines[index].part(hit.start, hit.end)]


def shown_rows(text: PictureText) -> list[ShownRow]:
    """Return all that was read on a picture in any direction; numbers with a check digit come first."""
    joined: list[ShownRow] = []
    plain: list[ShownRow] = []
    for view in (text, *text.turned):
        rows = [*([line] for line in view.spaced), *view.rows()]
        numbers = list(_numbers_by_layout(view, rows))
        joined += numbers
        groups = [group for number in numbers for group in number.groups]
        for row in rows:
            if not row[0].stands:
                lines = (_without_serials(view, _without_groups(line, groups)) for line in row)
                plain.append(ShownRow(view, tuple(lines)))
    return [*sorted(joined, key=lambda row: not row.lines[0].text[0].isdigit()), *plain]


def blanked(line: TextLine, start: int, end: int) -> TextLine:
    """Return a line with spaces for the characters from ``start`` to ``end``."""
    return replace(line, text=line.text[:start] + " " * (end - start) + line.text[end:])


def _without_groups(line: TextLine, groups: Sequence[Group]) -> TextLine:
    for group in groups:
        if group.line.box == line.box:
            line = blanked(line, group.start, group.end)
    return line


def _without_serials(view: PictureText, line: TextLine) -> TextLine:
    """Return a line without its number if a neighbouring label calls that a document's."""
    # Most lines are ruled out without a search for their label.
    if len(line.text) < _MIN_SERIAL_LENGTH or not is_serial(line.text, NumberLabel.DOCUMENT):
        return line
    return blanked(line, 0, len(line.text)) if is_serial(line.text, _label_near(view, line)) else line


def _numbers_by_layout(view: PictureText, rows: Sequence[Sequence[TextLine]]) -> Iterator[ShownRow]:
    """Yield the personal numbers in a view whose digits or labels appear on several lines."""
    phrases = [phrase for row in rows for phrase in _phrases(row)]
    edges = {row[0].box for row in rows}, {row[-1].box for row in rows}
    below = {id(phrase): list(_below(phrase, phrases, *edges)) for phrase in phrases}
    above = {id(lower): (phrase,) for phrase in phrases for lower in below[id(phrase)]}
    numbers: list[tuple[str, Phrase]] = []
    for phrase in phrases:
        first = phrase[0]
        words = normalise(first.line.text[: first.start])
        label = _label_of(view, first.line, words)
        for lines in _continuations((phrase,), below):
            groups = tuple(group for part in lines for group in part)
            is_prose = bool(words.strip()) and len(lines) == 2 and lines[1][0].box.right < first.box.left
            is_running = is_prose or (first.line in view.spaced and len(lines) == 1)
            # A whole number behind its label is left to the detectors, which see the words around it.
            if len(groups) == 1 and words.strip() and first.line not in view.spaced and first.is_as_read:
                continue
            digits = [_digits(part) for part in lines]
            if first.line in view.spaced and len(lines) == 1:
                digits = [_without_box_edges(digits[0])]
            around = (*above.get(id(phrase), ()), *below[id(lines[-1])])
            is_column = any(len(_digits(other)) == len(digits[0]) for other in around)
            if text := joined_number(digits, label, is_running=is_running, is_column=is_column):
                numbers.append((text, groups))
    yield from _best_readings(view, numbers)


def _label_of(view: PictureText, line: TextLine, words: str) -> NumberLabel:
    """Return a number's label, from the ``words`` before it on its line or else from a nearby line."""
    label = label_alone(words)
    if label is NumberLabel.NONE and not any(map(str.isdigit, words)):
        label = _label_near(view, line)
    return label


def _best_readings(view: PictureText, numbers: list[tuple[str, Phrase]]) -> Iterator[ShownRow]:
    """Yield a row for each of ``numbers``. Of those that share a digit group, only the most certain stays."""
    # A valid check digit outweighs a label, because a label would also accept extra digits.
    numbers.sort(key=lambda number: (not number[0][0].isdigit(), -len(number[0])))
    taken: set[Group] = set()
    for text, groups in numbers:
        if taken.isdisjoint(groups):
            taken.update(groups)
            yield ShownRow(view, (TextLine(text, groups[0].line.box, (), (1.0,) * len(text)),), groups)


def _without_box_edges(digits: str) -> str:
    """Return digits read in boxes without a first or last 1 that can only be the side of a box."""
    first = digits.removeprefix("1")
    last = digits.removesuffix("1")
    readings = (digits, first, last, first.removesuffix("1"))
    return next((reading for reading in readings if is_proven(reading) or is_mobile(reading)), digits)


def _digits(phrase: Phrase) -> str:
    return "".join(group.digits for group in phrase)


def _phrases(row: Sequence[TextLine]) -> Iterator[Phrase]:
    """Yield each group of digits in a row, and each sequence of groups with only space between them."""
    sequences: list[list[Group]] = []
    for line in row:
        text = _MISREAD.sub(lambda letter: "0" if letter[0] == "O" else "1", normalise(line.text))
        text = _CHINESE_DIGITS.sub(lambda run: run[0].translate(_NUMERALS), text)
        for match in GROUP.finditer(text):
            group = Group(line, *match.span(), match[0], line.part(*match.span()))
            if sequences and _follows(sequences[-1][-1], group):
                sequences[-1].append(group)
            else:
                sequences.append([group])
    for groups in sequences:
        yield tuple(groups)
        # A neighbouring cell's figure may have been taken into the sequence.
        if len(groups) > 1:
            yield from ((group,) for group in groups if len(group.digits) > 4)
        if len(groups) > 2:
            yield from (part for part in (tuple(groups[1:]), tuple(groups[:-1])) if is_proven(_digits(part)))


def _follows(before: Group, group: Group) -> bool:
    if before.line is group.line:
        return not normalise(group.line.text[before.end : group.start]).strip(" -|[]·")
    between = normalise(before.line.text[before.end :] + group.line.text[: group.start])
    return not between.strip(" -|[]·") and group.box.left - before.box.right < _MAX_GAP * group.box.height


def _continuations(
    lines: tuple[Phrase, ...], below: Mapping[int, Sequence[Phrase]]
) -> Iterator[tuple[Phrase, ...]]:
    """Yield ``lines``, and ``lines`` with each way in which they may go on."""
    if sum(len(_digits(part)) for part in lines) > MOST_DIGITS:
        return
    yield lines
    # Only the first line and the last are partly filled.
    if len(lines) > 1 and (len(lines) >= _MAX_LINES or len(_digits(lines[-1])) < _FULL_LINE):
        return
    for phrase in below[id(lines[-1])]:
        yield from _continuations((*lines, phrase), below)


def _below(
    phrase: Phrase, phrases: Sequence[Phrase], firsts: Container[Box], lasts: Container[Box]
) -> Iterator[Phrase]:
    """Yield what may continue a phrase below; ``firsts`` and ``lasts`` are the rows' outer lines."""
    first = phrase[0]
    last = phrase[-1]
    middle = last.box.middle
    height = last.box.height
    # The lines of a ruled form are far apart. On such a form, words precede the number.
    has_words = bool(first.line.text[: first.start].strip())
    reach = (_MAX_RULED_LINE_STEP if has_words or len(phrase) > _FULL_LINE else _MAX_LINE_STEP) * height
    near = [other for other in phrases if 0.5 * height < other[0].box.middle - middle < reach]
    near = [other for other in near if not (first.line.stands or other[0].line.stands)]
    under = [
        other for other in near if other[0].box.left < last.box.right and other[-1].box.right > first.box.left
    ]
    # Running text goes on at the left edge of its paragraph.
    is_prose = last.line.box in lasts or has_words
    wrapped = []
    if is_prose and not last.line.text[last.end :].strip(" -"):
        for other in near:
            head = other[0]
            if head.box.left >= last.box.right or head.line.text[: head.start].strip():
                continue
            if head.line.box in firsts or other[-1].line.box.right > first.line.box.left:
                wrapped.append(other)
    for others in (under, [other for other in wrapped if other not in under]):
        nearest = min((other[0].box.middle for other in others), default=0)
        on_next_line = [other for other in others if other[0].box.middle < nearest + height / 2]
        yield from on_next_line[:_MAX_CONTINUATIONS]


def _label_near(view: PictureText, line: TextLine) -> NumberLabel:
    """Return the label on the left of a line, or else the one that heads its column."""
    box = line.box
    size = box.width if line.stands else box.height
    others = [other for other in view.lines if other.box != box and other.sureness > _MIN_CONFIDENCE]
    # The label of a cell of two lines is level with the space between them.
    left = [
        other
        for other in others
        if other.box.left < box.left - size and abs(other.box.middle - box.middle) < 0.9 * size
    ]
    above = [
        other
        for other in others
        if other.box.top < box.top - size / 2 and other.box.left < box.right and other.box.right > box.left
    ]
    if left and not line.stands:
        beside = max(left, key=lambda other: other.box.right)
        # A second reading of boxed digits overlaps the first reading, which begins with the label.
        words = beside.text.partition(next(filter(str.isdigit, beside.text), "\0"))[0]
        if (label := label_alone(words if beside.box.overlaps(box) else beside.text)) is not NumberLabel.NONE:
            return label
    top = box.top
    for other in sorted(above, key=lambda other: -other.box.bottom):
        if top - other.box.bottom > _MAX_LINE_STEP * size:
            break
        if (label := label_alone(other.text)) is not NumberLabel.NONE:
            return label
        if not re.fullmatch("[0-9X -]+", normalise(other.text)):
            break
        top = other.box.top
    return NumberLabel.NONE


def text_in(code: Code) -> str:
    """Return what a code says, without the numbers of invoices and orders that codes are made for."""
    text = unquote(code.text)
    normalised = normalise(text).strip()
    if _INVOICE.fullmatch(normalised):
        return ""
    if not code.is_linear and not _SERIALS.match(normalised):
        return text
    for hit in detect(text):
        is_labelled = label_before(normalise(text), hit.start) not in (NumberLabel.NONE, *NOT_PERSONAL)
        digits = text[hit.start : hit.end].upper()
        if not (is_labelled or is_proven(digits) or hit.kind in ("mobile", "bank-card", "plate")):
            text = text[: hit.start] + " " * (hit.end - hit.start) + text[hit.end :]
    return text
