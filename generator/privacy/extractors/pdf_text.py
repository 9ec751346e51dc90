"""Extracts the text, properties, notes, form fields and attachments of a PDF with pypdf."""

from __future__ import annotations

import io
import logging
import math
import re
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from typing import Any

from pypdf import PageObject, PdfReader
from pypdf.generic import DictionaryObject, IndirectObject, StreamObject

from generator.core.values.finding import SetupError
from generator.ocr.reader import codes_drawn, ocr_problem, qr_texts, reads_codes
from generator.ocr.text_lines import Box, Corner, Shape
from generator.privacy.detectors.joined_numbers import rejoined_lines
from generator.privacy.extractors.image_metadata import read_packet
from generator.privacy.extractors.picture_text import code_pieces, read_shown_text
from generator.read.formats.cells.look_alikes import without_look_alikes
from generator.read.formats.invoices.invoice_text import PlacedText
from generator.read.formats.raw_runs import raw_runs
from generator.read.formats.text_piece import (
    DAMAGED,
    ENCRYPTED,
    FORMAT,
    NO_TEXT,
    TOO_LARGE,
    UNSEEN,
    Extracted,
    Notice,
    Piece,
    ReadingLimits,
    unreadable,
    with_location,
)

_GARBLED_SHARE = 0.3
# A page whose shapes have fewer corners than these is not searched for a drawn barcode or QR code.
_MIN_BARCODE_CORNERS = 80
_MIN_QR_CORNERS = 400
_MAX_PICTURES = 8
_ANNOTATION_KEYS = ("/Contents", "/T", "/V", "/DV", "/RC", "/Subj", "/TU", "/NM")
# PDF's operators that fill a path, stroke it, and set a colour.
_FILLS = (b"f", b"F", b"f*", b"B", b"B*", b"b", b"b*")
_STROKES = (b"S", b"s")
_COLOURS = (b"g", b"rg", b"k", b"sc", b"scn")
_MAX_SHAPES = 50_000
# The widths of a font's characters, of which a few in a row may pass for the number of a card.
_WIDTHS = re.compile(rb"\[ ?\d{1,4}(?:\.\d{1,8})?(?:[\s\[\]]{1,8}\d{1,4}(?:\.\d{1,8})?\b){11,}")
# pypdf logs every oddity of a file to the terminal, values included.
logging.getLogger("pypdf").setLevel(logging.CRITICAL)


def read_pdf(
    content: bytes, limits: ReadingLimits, read_member: Callable[[str, bytes], Iterator[Extracted]]
) -> Iterator[Extracted]:
    """Yield the texts of a PDF, and a notice for each page whose text cannot be read."""
    try:
        reader = PdfReader(io.BytesIO(content), strict=False)
        if reader.is_encrypted and not reader.decrypt(""):
            yield unreadable(ENCRYPTED)
            return
        yield from _document(reader, limits, read_member)
    except SetupError:
        raise  # a broken OCR model does not mean that the file is damaged
    except Exception as error:  # pypdf may raise any exception on a broken file
        yield unreadable(ENCRYPTED if "crypt" in f"{type(error).__name__} {error}".lower() else DAMAGED)
    yield from raw_runs(_WIDTHS.sub(b"[", content))


def _document(
    reader: PdfReader, limits: ReadingLimits, read_member: Callable[[str, bytes], Iterator[Extracted]]
) -> Iterator[Extracted]:
    for name, value in (reader.metadata or {}).items():
        yield Piece(str(value), where=f"property:{str(name).lstrip('/')}")
    packet = _resolved(reader.root_object.get("/Metadata"))
    if isinstance(packet, StreamObject):
        yield from read_packet(packet.get_data())
    pages = len(reader.pages)
    for number, page in enumerate(reader.pages[: limits.pages], start=1):
        location = f"page:{number}"
        page_shapes = PageShapes()
        text = page.extract_text(visitor_operand_before=None if ocr_problem() else page_shapes.visit)
        is_readable = _is_readable(text)
        if is_readable:
            lines = rejoined_lines(without_look_alikes(text))
            yield from (Piece(line, line_number, where=location) for line_number, line in lines)
        yield from with_location(location, _picture_texts(page, is_readable=is_readable))
        yield from with_location(location, _vector_barcodes(page, page_shapes.shapes))
        for note in _resolved(page.get("/Annots")) or ():
            yield from with_location(location, _annotation(_resolved(note)))
    if pages > limits.pages:
        yield unreadable(TOO_LARGE)
    for name, field in (reader.get_fields() or {}).items():
        yield Piece(f"{name} {_resolved(field.get('/V', ''))}", where="form-field")
    for bookmark in _titles(reader.outline):
        yield Piece(bookmark, where="bookmark")
    for name, files in reader.attachments.items():
        yield Piece(name, where="member-name")
        for attached in files:
            yield from with_location(f"member:{name}", read_member(name, attached))


def _picture_texts(page: PageObject, *, is_readable: bool) -> Iterator[Extracted]:
    """Yield the text in the pictures of a page. A scanned page has no other text."""
    is_scan = not is_readable and "/Contents" in page
    pictures = list(page.images.keys())
    if ocr_problem() or not pictures:
        if is_scan:
            yield unreadable(NO_TEXT)
        elif pictures:
            yield Notice(UNSEEN, "")
        return
    for name in pictures:
        try:
            content = page.images[name].data
        except Exception:  # pypdf may raise any exception on an unusual picture
            content = None
        if content is None:
            yield unreadable(FORMAT)
        else:
            yield from read_shown_text(content)


def _vector_barcodes(page: PageObject, shapes: Sequence[Shape]) -> Iterator[Extracted]:
    box = Box(*map(float, page.mediabox))
    corners = sum(len(outline) for shape in shapes for outline in shape.outlines)
    if corners >= _MIN_BARCODE_CORNERS and min(box.width, box.height) > 0:
        yield from code_pieces(codes_drawn(shapes, box), lambda _code: "")


def scanned_pages(content: bytes, most: int) -> list[bytes]:
    """Return the largest picture on each of the first ``most`` pages; none for an encrypted PDF."""
    try:
        reader = PdfReader(io.BytesIO(content), strict=False)
        if reader.is_encrypted and not reader.decrypt(""):
            return []
        pictures = ([image.data for image in page.images if image.data] for page in reader.pages[:most])
        return [max(page_pictures, key=len) for page_pictures in pictures if page_pictures]
    except Exception:  # pypdf may raise any exception on a broken file
        return []


def placed_pages(content: bytes, most: int) -> list[tuple[list[PlacedText], list[str]]]:
    """Return each page's runs of text and what its QR codes say; none if it is unreadable or has too many."""
    try:
        reader = PdfReader(io.BytesIO(content), strict=False)
        if (reader.is_encrypted and not reader.decrypt("")) or len(reader.pages) > most:
            return []
        return [_placed_page(page) for page in reader.pages]
    except SetupError:
        raise
    except Exception:  # pypdf may raise any exception on a broken file
        return []


def _placed_page(page: PageObject) -> tuple[list[PlacedText], list[str]]:
    texts = list[PlacedText]()
    drawn = PageShapes()
    codes = list[str]()

    def visit(
        text: str, matrix: Sequence[float], text_matrix: Sequence[float], _font: object, size: float
    ) -> None:
        x, y = _transformed(text_matrix[4:], matrix)
        across, up = _transformed(text_matrix[:2], (*matrix[:4], 0, 0))
        # The text of a form comes piece by piece, and then once more as a whole.
        if (scale := math.hypot(across, up)) and len(text.strip().splitlines()) == 1:
            left = (x * across + y * up) / scale
            top = (x * up - y * across) / scale
            texts.append(PlacedText(without_look_alikes(text.strip()), left, top, size * scale))

    page.extract_text(visitor_operand_before=drawn.visit, visitor_text=visit)
    if reads_codes():
        for name in list(page.images.keys())[:_MAX_PICTURES]:
            try:
                content = page.images[name].data
            except Exception:  # noqa: S112 (whatever pypdf raises: the privacy scan names the picture)
                continue
            codes += qr_texts(content) if content else []
    box = Box(*map(float, page.mediabox))
    corners = sum(len(outline) for shape in drawn.shapes for outline in shape.outlines)
    if not codes and corners >= _MIN_QR_CORNERS and min(box.width, box.height) > 0:
        codes += (code.text for code in codes_drawn(drawn.shapes, box) or () if code.text)
    return texts, codes


def _is_readable(text: str) -> bool:
    """Return whether a page's text is real text. A font without a character map yields garbage."""
    stripped = text.strip()
    if not stripped:
        return False
    garbled = sum(1 for char in stripped if char == "\ufffd" or "\ue000" <= char <= "\uf8ff" or char < "\t")
    return garbled <= _GARBLED_SHARE * len(stripped)


def _annotation(note: Any) -> Iterator[Extracted]:
    if not isinstance(note, DictionaryObject):
        return
    for key in _ANNOTATION_KEYS:
        value = _resolved(note.get(key))
        if isinstance(value, (str, bytes)):
            yield Piece(
                value if isinstance(value, str) else value.decode("utf-8", "replace"), where="comment"
            )
    action = _resolved(note.get("/A"))
    if isinstance(action, DictionaryObject) and "/URI" in action:
        yield Piece(str(_resolved(action["/URI"])), where="link")


def _titles(outline: Any) -> Iterator[str]:
    for entry in outline:
        if isinstance(entry, list):
            yield from _titles(entry)
        elif entry.title:
            yield str(entry.title)


def _resolved(value: Any) -> Any:
    return value.get_object() if isinstance(value, IndirectObject) else value


class PageShapes:
    """The shapes of one page in the order of painting, gathered while its text is extracted."""

    def __init__(self) -> None:
        self.shapes: list[Shape] = []
        self._path: list[list[Corner]] = []
        # Whether fill and stroke are dark, and the width of a stroke.
        self._states = [(True, True, 1.0)]

    def visit(self, operator: bytes, operands: Sequence[Any], matrix: Sequence[float], _text: object) -> None:
        """Take one operation of the page's content, under the transformation ``matrix``."""
        numbers = (
            [float(operand) for operand in operands if isinstance(operand, int | float)] if operands else []
        )
        fill, stroke, width = self._states[-1]
        # q and Q save and restore the state, and w sets the line width. re, m, l, c, v and y build a path.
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
            self._path.append([_transformed(corner, matrix) for corner in corners])
        elif operator == b"m" and len(numbers) == 2:
            self._path.append([_transformed(numbers, matrix)])
        elif operator in (b"l", b"c", b"v", b"y") and self._path and len(numbers) >= 2:
            self._path[-1].append(_transformed(numbers[-2:], matrix))
        elif operator in (*_FILLS, *_STROKES, b"n"):
            if operator in _FILLS and len(self.shapes) < _MAX_SHAPES:
                self.shapes.append(
                    Shape(tuple(tuple(subpath) for subpath in self._path if len(subpath) > 2), fill)
                )
            elif operator in _STROKES and len(self.shapes) < _MAX_SHAPES:
                half = width * math.hypot(matrix[0], matrix[1]) / 2
                lines = (line for subpath in self._path for line in pairwise(subpath) if line[0] != line[1])
                self.shapes += (Shape((_stroke_outline(*line, half),), stroke) for line in lines)
            self._path = []


def _is_dark(colour: Sequence[float]) -> bool:
    if len(colour) == 4:
        return sum(colour[:3]) / 3 + colour[3] > 0.4
    return sum(colour) / len(colour) < 0.6


def _transformed(point: Sequence[float], matrix: Sequence[float]) -> Corner:
    x, y = point
    return x * matrix[0] + y * matrix[2] + matrix[4], x * matrix[1] + y * matrix[3] + matrix[5]


def _stroke_outline(start: Corner, end: Corner, half: float) -> tuple[Corner, ...]:
    share = half / math.dist(start, end)
    x = (start[1] - end[1]) * share
    y = (end[0] - start[0]) * share
    return (
        (start[0] + x, start[1] + y),
        (end[0] + x, end[1] + y),
        (end[0] - x, end[1] - y),
        (start[0] - x, start[1] - y),
    )
